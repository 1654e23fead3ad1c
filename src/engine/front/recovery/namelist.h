/* SPDX-License-Identifier: MIT */
/* namelist: names of people, each once, as a line of text.
 */
#ifndef P2P_ENGINE_NAMELIST_H
#define P2P_ENGINE_NAMELIST_H

struct map;

enum { NAMELIST_SHOWN = 24 /* the others are counted */ };

/* All zero: empty. */
struct namelist {
    struct map *seen;
    char *text;
};

void namelist_add(struct namelist *l, const char *name);

/* "ann, ben, +3" in new memory, or NULL for nobody. `l` is empty afterwards. */
char *namelist_take(struct namelist *l);

#endif /* P2P_ENGINE_NAMELIST_H */

/* SPDX-License-Identifier: MIT */
/* namelist: collects people's names, without duplicates, into a comma-separated
 * line. */
#ifndef P2P_ENGINE_NAMELIST_H
#define P2P_ENGINE_NAMELIST_H

struct map;

enum { NAMELIST_SHOWN = 24 /* further names are only counted */ };

/* A zeroed struct is an empty list. */
struct namelist {
    struct map *seen;
    char *text;
};

void namelist_add(struct namelist *l, const char *name);

/* Returns the line, such as "ann, ben, +3", or NULL if there are no names;
 * free() it. Leaves `l` empty. */
char *namelist_take(struct namelist *l);

#endif /* P2P_ENGINE_NAMELIST_H */

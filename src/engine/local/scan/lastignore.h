/* SPDX-License-Identifier: MIT */
/* lastignore: the last patterns of each shared or served directory, which go on
 * holding when its .p2pignore is lost. A sample of the directory's files tells
 * a loss from a deletion: after a deletion they are still the same inodes.
 * `top` is the directory's path. For workers, unless noted.
 */
#ifndef P2P_ENGINE_LASTIGNORE_H
#define P2P_ENGINE_LASTIGNORE_H

#include <stdbool.h>

struct exclusion;
struct item_record;
struct profiledb;

/* Stored: add at the end only. */
enum lastignore_state {
    LASTIGNORE_NONE,
    LASTIGNORE_PRESENT,
    LASTIGNORE_PENDING, /* it looks deleted, but its patterns still apply */
    LASTIGNORE_LOST,    /* they apply until there is a .p2pignore again */
    LASTIGNORE_DELETED, /* only as a result: they have just ended */
};

enum lastignore_mode {
    LASTIGNORE_LOOK,   /* as the last, but nothing is stored */
    LASTIGNORE_WAIT,   /* a deletion stays pending */
    LASTIGNORE_DECIDE, /* a deletion ends the patterns */
};

/* After exclusion_open(): store the patterns of `x`, or give it the last ones.
 * Without `db` nothing happens. */
enum lastignore_state lastignore_apply(struct profiledb *db, const char *top,
                                       enum lastignore_mode mode,
                                       struct exclusion *x);

/* What the last scan has stored. Any thread. */
enum lastignore_state lastignore_get_state(struct profiledb *db,
                                           const char *top);

/* Store patterns that no scan has read. `files` is the record of the copy at
 * `top`, and gives the sample; with NULL the patterns count as lost. */
void lastignore_put(struct profiledb *db, const char *top, const char *patterns,
                    const struct item_record *files);

/* As `group` below, with `top` as the name: a served directory. */
#define LASTIGNORE_SERVED ""

/* The item with this true name now lies at `top`. Any thread. */
void lastignore_set_place(struct profiledb *db, const char *group,
                          const char *name, const char *top);

/* Give `top` the patterns of the item's last place, if that is another one. */
bool lastignore_inherit(struct profiledb *db, const char *group,
                        const char *name, const char *top);

/* If no sampled file is left in `top`, detach the patterns from that path. The
 * items that had them get them back through lastignore_inherit(). */
void lastignore_release(struct profiledb *db, const char *top);

/* If `top` has none, give it those of a directory of which it is a copy. */
bool lastignore_inherit_from_source(struct profiledb *db, const char *top);

#endif /* P2P_ENGINE_LASTIGNORE_H */

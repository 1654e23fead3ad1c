/* SPDX-License-Identifier: MIT */
/* lastnested: remembers the last patterns of an item's nested .p2pignore files,
 * so that a watch still obeys them when such a file has vanished. A directory
 * is recognized by its inode, or else by its path. For worker threads. */
#ifndef P2P_ENGINE_LASTNESTED_H
#define P2P_ENGINE_LASTNESTED_H

#include <stdbool.h>

struct profiledb;

/* A zeroed struct is valid and has no patterns. Each value in the maps is
 * "PATH//PATTERNS". */
struct lastnested {
    /* By directory id: what was loaded from the database, and what this scan
     * has seen. */
    struct map *stored, *seen;
    struct map *paths; /* the values of `stored`, by path */
};

void lastnested_load(struct lastnested *n, struct profiledb *db,
                     const char *group, const char *name);
void lastnested_close(struct lastnested *n);

/* An ignore_files_recall_cb whose `arg` is a struct lastnested. */
const char *lastnested_recall(void *arg, const char *top, const char *directory,
                              const char *text);

/* Store the patterns that a scan of `top` has seen. With `forgets`, the item's
 * stored patterns are deleted first. */
void lastnested_store(const struct lastnested *n, struct profiledb *db,
                      const char *group, const char *name, const char *top,
                      bool forgets);

#endif /* P2P_ENGINE_LASTNESTED_H */

/* SPDX-License-Identifier: MIT */
/* lastnested: the last patterns of an item's nested .p2pignore files, which a
 * watch still obeys when such a file has vanished. A directory is recognized by
 * its inode, or else by its path. For workers. */
#ifndef P2P_ENGINE_LASTNESTED_H
#define P2P_ENGINE_LASTNESTED_H

#include <stdbool.h>

struct profiledb;

/* Zeroed, it knows no patterns. Each value is "PATH//PATTERNS". */
struct lastnested {
    struct map *stored, *seen; /* by the directory's id */
    struct map *paths;         /* `stored` by path */
};

void lastnested_load(struct lastnested *n, struct profiledb *db,
                     const char *group, const char *name);
void lastnested_close(struct lastnested *n);

/* An ignore_files_recall_cb, for a struct lastnested. */
const char *lastnested_recall(void *arg, const char *top, const char *directory,
                              const char *text);

/* Store what a scan of `top` has seen. With `forgets`, nothing else remains. */
void lastnested_store(const struct lastnested *n, struct profiledb *db,
                      const char *group, const char *name, const char *top,
                      bool forgets);

#endif /* P2P_ENGINE_LASTNESTED_H */

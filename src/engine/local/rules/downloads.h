/* SPDX-License-Identifier: MIT */
/* downloads: finds the downloads that lie inside a folder, so that a scan does
 * not publish them. Blocks. */
#ifndef P2P_ENGINE_RULES_DOWNLOADS_H
#define P2P_ENGINE_RULES_DOWNLOADS_H

#include <stdbool.h>

struct profiledb;

/* A zeroed struct has no downloads. */
struct downloads {
    struct map *paths;      /* set of relative paths */
    struct map *unresolved; /* on a disk that did not respond, by file name */
    char *real_top;
};

/* Add the entries of `list` (rules_list_download(); or NULL) whose directory
 * resolves to `top` or below it, each with its NAME.part. Unless `db` is NULL,
 * a single file that the user has edited is skipped; that may hash it. */
void downloads_open(struct downloads *x, struct profiledb *db, const char *top,
                    const char *list);
void downloads_close(struct downloads *x);

/* `name` is the last component of the relative `path`. */
bool downloads_has(const struct downloads *x, const char *path,
                   const char *name);

#endif /* P2P_ENGINE_RULES_DOWNLOADS_H */

/* SPDX-License-Identifier: MIT */
/* downloads: finds the downloads that lie inside a folder, so that a scan does
 * not publish them. Blocks. */
#ifndef P2P_ENGINE_RULES_DOWNLOADS_H
#define P2P_ENGINE_RULES_DOWNLOADS_H

#include <stdbool.h>

struct profiledb;

/* A zeroed struct has no downloads. */
struct downloads {
    struct profiledb *db;
    struct map *paths;      /* set of relative paths */
    struct map *folders;    /* those of folders -> their contents */
    struct map *unresolved; /* on a disk that did not respond, by file name */
    char *real_top;
};

/* Add the entries of `list` (rules_list_download(); or NULL) whose directory
 * resolves to `top` or below it, each with its NAME.part. With `detects_edits`,
 * a single file that the user has edited is skipped; that may hash it. */
void downloads_open(struct downloads *x, struct profiledb *db, const char *top,
                    const char *list, bool detects_edits);
void downloads_close(struct downloads *x);

/* Whether the relative `path` is a download, or belongs to a downloaded folder.
 * `name` is its last component. */
bool downloads_has(const struct downloads *x, const char *path,
                   const char *name);

#endif /* P2P_ENGINE_RULES_DOWNLOADS_H */

/* SPDX-License-Identifier: MIT */
/* downloads: finds the downloads that lie inside a folder. */
#ifndef P2P_ENGINE_RULES_DOWNLOADS_H
#define P2P_ENGINE_RULES_DOWNLOADS_H

#include "engine/local/rules/rules_internal.h"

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

/* Add the local paths of a folder's entries and directories to `set`. */
void downloads_collect_paths(const struct item_record *r, struct map *set);

#endif /* P2P_ENGINE_RULES_DOWNLOADS_H */

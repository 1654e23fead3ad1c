/* SPDX-License-Identifier: MIT */
/* serve_hidden: a served path cannot have a hidden or temporary name. This file
 * finds out whether a directory's patterns ask for such an entry anyway. */
#ifndef P2P_ENGINE_SERVE_HIDDEN_H
#define P2P_ENGINE_SERVE_HIDDEN_H

#include <stdatomic.h>

struct profiledb;

/* Returns the relative path of an entry below `directory` that a '!' line asks
 * for but that cannot be served, or NULL; free(). Errors are left for the scan
 * to report. Blocks, and stores nothing. */
char *serve_hidden_find(struct profiledb *db, const char *directory,
                        const atomic_bool *cancel);

#endif /* P2P_ENGINE_SERVE_HIDDEN_H */

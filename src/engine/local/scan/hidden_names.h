/* SPDX-License-Identifier: MIT */
/* hidden_names: lists the hidden names (those with a leading dot) in a folder's
 * paths, to tell the user that sharing it publishes them. No I/O. */
#ifndef P2P_ENGINE_HIDDEN_NAMES_H
#define P2P_ENGINE_HIDDEN_NAMES_H

#include <stdbool.h>

struct manifest;

/* Returns the first few hidden names in `m`, such as ".git, .vscode", or NULL
 * if there are none; free() it. Secrets are always listed, and come first. */
char *hidden_names_list(const struct manifest *m);

/* Whether `path`, relative to its item, lies below .git, .hg, .svn or .cache.
 * Tools rewrite those directories wholesale, so that is no sign of damage. */
bool hidden_names_is_tool_data(const char *path);

#endif /* P2P_ENGINE_HIDDEN_NAMES_H */

/* SPDX-License-Identifier: MIT */
/* hidden_path: which dotfiles need consent before they are downloaded.
 *
 * Users do not see such files, and programs take commands from some of them.
 * Junk, and files that hold only data, need no consent. */
#ifndef P2P_ENGINE_HIDDEN_PATH_H
#define P2P_ENGINE_HIDDEN_PATH_H

#include <stdbool.h>
#include <stddef.h>

/* Returns the length of `path` up to the end of its first component that needs
 * consent, or 0 if none does. */
size_t hidden_path_length(const char *path, bool is_link);

#endif /* P2P_ENGINE_HIDDEN_PATH_H */

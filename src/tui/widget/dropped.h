/* SPDX-License-Identifier: MIT */
/* dropped: the paths in what a terminal pastes when files are dropped on it:
 * plain, quoted or escaped as for a shell, or as file:// addresses. */
#ifndef P2P_TUI_DROPPED_H
#define P2P_TUI_DROPPED_H

#include <stdbool.h>

/* The next path, or NULL at the end; free(). `text` moves on to the one after
 * it. A line that `exists` as it stands is not taken apart. */
char *dropped_next(const char **text, bool (*exists)(const char *path));

#endif /* P2P_TUI_DROPPED_H */

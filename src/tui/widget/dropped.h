/* SPDX-License-Identifier: MIT */
/* dropped: extracts the paths from the text that a terminal pastes when files
 * are dropped on it. They may be plain, quoted or escaped as for a shell, or
 * file:// URLs. */
#ifndef P2P_TUI_DROPPED_H
#define P2P_TUI_DROPPED_H

#include <stdbool.h>

/* Return the next path and advance `*text` past it, or return NULL at the end.
 * The caller frees the path. If the whole rest of a line is a path for which
 * `exists` is true, it is not split or unescaped. */
char *dropped_next(const char **text, bool (*exists)(const char *path));

#endif /* P2P_TUI_DROPPED_H */

/* SPDX-License-Identifier: MIT */
/* userdirs: the user's directories, by the XDG specifications. Every result is
 * new memory; free() it. */
#ifndef P2P_TUI_USERDIRS_H
#define P2P_TUI_USERDIRS_H

/* The value of `variable` if it is an absolute path, else `fallback` below the
 * home directory. */
char *userdirs_base(const char *variable, const char *fallback);

/* The desktop's download folder, or ~/Downloads. */
char *userdirs_downloads(void);

#endif /* P2P_TUI_USERDIRS_H */

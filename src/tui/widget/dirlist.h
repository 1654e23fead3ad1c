/* SPDX-License-Identifier: MIT */
/* dirlist: directories of this computer, for the browser. */
#ifndef P2P_TUI_DIRLIST_H
#define P2P_TUI_DIRLIST_H

#include <stdbool.h>
#include <stdint.h>

struct err;

struct browser_entry {
    char *name;    /* owned */
    uint64_t size; /* bytes; of a file */
    int64_t time;  /* of the last change, seconds since 1970 */
    bool is_directory;
    bool is_other; /* a device, a socket: cannot be shared */
    bool is_link;  /* a symbolic one; the rest describes its target */
    bool is_up;    /* "..", the way up */
    bool is_self;  /* the first row, which stands for the open directory */
};

/* Where the entries come from. A listing is opened, read until 0, closed. */
struct browser_source {
    /* NULL with a sentence in `e`. */
    void *(*open)(const char *path, struct err *e);
    /* At most `max` entries, whose names become the caller's. 0 at the end, or
     * a negative code with a sentence. "." and ".." are left out. */
    int (*read)(void *listing, struct browser_entry *out, int max,
                struct err *e);
    void (*close)(void *listing);
    bool (*is_readable)(const char *path);
    bool (*is_directory)(const char *path);
};

/* A slice takes DIRLIST_SLICE_MS at most, however slow the disk is. */
enum { DIRLIST_SLICE_MS = 20 };

extern const struct browser_source dirlist;

#endif /* P2P_TUI_DIRLIST_H */

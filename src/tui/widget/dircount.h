/* SPDX-License-Identifier: MIT */
/* dircount: counts the files below a directory, one slice at a time, so that a
 * large tree never blocks the TUI. Symbolic links are not followed, and
 * unreadable directories count as empty.
 */
#ifndef P2P_TUI_DIRCOUNT_H
#define P2P_TUI_DIRCOUNT_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct browser_source;

struct dircount {
    uint64_t files, bytes; /* so far */
    const struct browser_source *source;
    void *listing; /* the open directory `path`, or NULL */
    char *path;
    char **queue; /* directories that are not read yet */
    size_t queued;
};

struct dircount *dircount_new(const struct browser_source *source,
                              const char *path);
void dircount_free(struct dircount *d); /* NULL allowed */

bool dircount_is_running(const struct dircount *d); /* NULL: false */

/* Open the next directory, or read one slice of its entries. Returns false if
 * the count was already complete. */
bool dircount_step(struct dircount *d);

#endif /* P2P_TUI_DIRCOUNT_H */

/* SPDX-License-Identifier: MIT */
/* open_writers: detects whether any process has a file open for writing. For
 * worker threads. */
#ifndef P2P_ENGINE_OPEN_WRITERS_H
#define P2P_ENGINE_OPEN_WRITERS_H

#include <stdbool.h>

enum open_writers_state {
    OPEN_WRITERS_UNKNOWN, /* the file is missing, remote or not ours */
    OPEN_WRITERS_NONE,
    OPEN_WRITERS_EXISTS,
};

/* Test by briefly taking a read lease. A program that opens the file for
 * writing at that moment is delayed, so test only files that are about to be
 * replaced or are being held back. `path` is as in beneath.h. */
enum open_writers_state open_writers_find(int dir, const char *path);

/* Whether the file has a writer and so must not be replaced. SQLite opens a
 * database for writing even to read it, so a writer does not count if
 * sidecar_is_standalone() holds. */
bool open_writers_is_active(int dir, const char *path);

#endif /* P2P_ENGINE_OPEN_WRITERS_H */

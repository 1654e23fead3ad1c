/* SPDX-License-Identifier: MIT */
/* open_writers: detects whether a file is open for writing. For workers. */
#ifndef P2P_ENGINE_OPEN_WRITERS_H
#define P2P_ENGINE_OPEN_WRITERS_H

#include <stdbool.h>

enum open_writers_state {
    OPEN_WRITERS_UNKNOWN, /* another user's file, a remote or missing one */
    OPEN_WRITERS_NONE,
    OPEN_WRITERS_EXISTS,
};

/* A program that opens the file just then waits for a moment, so ask only about
 * one that is to be replaced or is held back. `path` is as in beneath.h. */
enum open_writers_state open_writers_find(int dir, const char *path);

/* Whether a writer keeps the file from being replaced. SQLite opens a database
 * for writing even to read it, so there its journals decide. */
bool open_writers_is_active(int dir, const char *path);

#endif /* P2P_ENGINE_OPEN_WRITERS_H */

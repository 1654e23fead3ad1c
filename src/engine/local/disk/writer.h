/* SPDX-License-Identifier: MIT */
/* writer: does a program have a file open for writing? For workers. */
#ifndef P2P_ENGINE_WRITER_H
#define P2P_ENGINE_WRITER_H

#include <stdbool.h>

enum writer_state {
    WRITER_UNKNOWN, /* another user's file, a remote one, or none at all */
    WRITER_NONE,
    WRITER_EXISTS,
};

/* A program that opens the file just then waits for a moment, so ask only about
 * one that is to be replaced or is held back. `path` is as in beneath.h. */
enum writer_state writer_find(int dir, const char *path);

/* Whether a writer keeps the file from being replaced. SQLite opens a database
 * for writing even to read it, so there its journals decide. */
bool writer_is_active(int dir, const char *path);

#endif /* P2P_ENGINE_WRITER_H */

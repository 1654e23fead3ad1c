/* SPDX-License-Identifier: MIT */
/* sidecar: recognizes files that are valid only together, such as an SQLite
 * database NAME and its sidecar files NAME-wal, NAME-shm and NAME-journal. The
 * common NAME is called the stem. */
#ifndef P2P_ENGINE_SIDECAR_H
#define P2P_ENGINE_SIDECAR_H

#include <stdbool.h>
#include <stddef.h>

/* Returns the length of the stem: `path` without a suffix -wal, -shm or
 * -journal. */
size_t sidecar_stem(const char *path);

/* Whether `path` is a -shm file, which is written through mmap(). Such a write
 * changes the file's timestamps only if the page was clean, and never on
 * tmpfs. */
bool sidecar_is_mapped(const char *path);

/* Whether the stem of `name` in `dir` is an SQLite database. Blocks. */
bool sidecar_has_database(int dir, const char *name);
/* Whether that database is incomplete without the -wal or -journal file beside
 * it. Blocks. */
bool sidecar_is_needed(int dir, const char *name);

/* Returns the path of the file whose sidecar or "~" backup `path` is, or NULL;
 * free(). That file need not exist. Blocks. */
char *sidecar_main_file(int dir, const char *path);

/* Whether `path` is an SQLite database that is not in WAL mode, has no -wal or
 * -shm file, and has no data in a journal. Such a database can be replaced
 * while it is open, because SQLite then refuses to write to it. Blocks. */
bool sidecar_is_standalone(int dir, const char *path);

#endif /* P2P_ENGINE_SIDECAR_H */

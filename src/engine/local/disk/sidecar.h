/* SPDX-License-Identifier: MIT */
/* sidecar: files that are valid only together, such as an SQLite database and
 * its journals. They share a stem. */
#ifndef P2P_ENGINE_SIDECAR_H
#define P2P_ENGINE_SIDECAR_H

#include <stdbool.h>
#include <stddef.h>

/* The length of `path` without a suffix -wal, -shm or -journal. */
size_t sidecar_stem(const char *path);

/* Is it one that is written through mmap()? That changes the file's stamp only
 * if the page was clean, and on tmpfs never. */
bool sidecar_is_mapped(const char *path);

/* Is the stem of `name` in `dir` an SQLite database? And is that incomplete
 * without a journal that lies beside it? Workers. */
bool sidecar_has_database(int dir, const char *name);
bool sidecar_is_needed(int dir, const char *name);

/* Whether `path` is a database that is not in WAL mode, and has no -wal, no
 * -shm and no data in a journal. SQLite refuses to change one that was
 * replaced. */
bool sidecar_is_standalone(int dir, const char *path);

#endif /* P2P_ENGINE_SIDECAR_H */

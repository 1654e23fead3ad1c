/* SPDX-License-Identifier: MIT */
/* storage_room: can the disk hold a download? For workers. */
#ifndef P2P_ENGINE_STORAGE_ROOM_H
#define P2P_ENGINE_STORAGE_ROOM_H

#include <stddef.h>
#include <stdint.h>

struct err;
struct storage;

/* Free bytes on the disk of `directory`. A small disk lowers *reserve. One that
 * cannot tell has UINT64_MAX: it is written to until it refuses. */
uint64_t storage_free_space(const char *directory, uint64_t *reserve);

/* Wanted bytes that have no blocks on the disk yet: a file system without holes
 * gives a file all of them at once. What will stay a hole does not count. */
uint64_t storage_unallocated(struct storage *s);

/* Before the first byte: P2P_ETOOBIG when the disk cannot hold the largest file
 * to be downloaded. The staging exists; it is removed then, if it is empty. */
int storage_check_size(struct storage *s, int dir, struct err *e);
int storage_refuse_size(const struct storage *s, size_t file, struct err *e);

#endif /* P2P_ENGINE_STORAGE_ROOM_H */

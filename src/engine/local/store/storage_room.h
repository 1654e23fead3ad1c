/* SPDX-License-Identifier: MIT */
/* storage_room: checks whether the disk can hold a download. Functions block,
 * and are for workers. */
#ifndef P2P_ENGINE_STORAGE_ROOM_H
#define P2P_ENGINE_STORAGE_ROOM_H

#include <stddef.h>
#include <stdint.h>

struct err;
struct storage;

/* Returns the free bytes on the disk of `directory`, and caps `*reserve` at a
 * twentieth of the disk's size. Returns UINT64_MAX if the disk does not report
 * its space; it is then written to until a write fails. */
uint64_t storage_free_space(const char *directory, uint64_t *reserve);

/* Returns the wanted bytes that have no disk blocks yet. Blocks are counted,
 * not progress, because a file system without sparse files allocates a whole
 * file at once. Zeros that will stay a hole are not counted. */
uint64_t storage_unallocated(struct storage *s);

/* Call before the first write, when the staging exists in `dir`. Returns 0, or
 * P2P_ETOOBIG if the largest file to download exceeds the size limit of the
 * file system or of 'ulimit -f'. In that case the staging is removed if it is
 * empty. */
int storage_check_size(struct storage *s, int dir, struct err *e);
/* Put the message for such a file into `e`, and return P2P_ETOOBIG. */
int storage_refuse_size(const struct storage *s, size_t file, struct err *e);

#endif /* P2P_ENGINE_STORAGE_ROOM_H */

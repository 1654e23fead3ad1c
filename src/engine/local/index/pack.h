/* SPDX-License-Identifier: MIT */
/* pack: serialises the fields of a value in profile.db. A number is unsigned
 * LEB128. A byte string is preceded by its length. A text is a byte string that
 * includes its NUL, and length 0 stands for a NULL pointer. */
#ifndef P2P_ENGINE_PACK_H
#define P2P_ENGINE_PACK_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct bitfield;
struct buf;

enum { PACK_MAX = 1000 * 1000 * 1000 /* bytes: SQLite's limit for a value */ };

void pack_number(struct buf *out, uint64_t number);
void pack_numbers(struct buf *out, const uint64_t *numbers, size_t count);
void pack_bytes(struct buf *out, const void *data, size_t size);
void pack_text(struct buf *out, const char *text);
void pack_bits(struct buf *out, const struct bitfield *bits); /* or NULL */

/* A read cursor. Once a field runs past the end, `has_failed` is set, and that
 * field and all later ones read as empty. */
struct unpack {
    const uint8_t *at;
    size_t left;
    bool has_failed;
};

uint64_t unpack_number(struct unpack *u);
const uint8_t *unpack_bytes(struct unpack *u, size_t *size); /* borrowed */
const char *unpack_text(struct unpack *u);                   /* borrowed */

/* Copy the next text to `out`, truncated to fit `size`. NULL becomes "". */
void unpack_into(struct unpack *u, char *out, size_t size);

/* Returns a bitfield of `count` bits (bitfield_free()), or NULL if none was
 * packed or it is malformed. The latter sets `has_failed`. */
struct bitfield *unpack_bits(struct unpack *u, size_t count);

#endif /* P2P_ENGINE_PACK_H */

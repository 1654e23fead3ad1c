/* SPDX-License-Identifier: MIT */
/* pack: encodes the fields in a row's value. A number is unsigned LEB128. Bytes
 * follow their count. A text is bytes that include its NUL; zero bytes stand
 * for NULL. */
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

/* Once a field runs past the end, `has_failed` is set, and it and all later
 * fields read as empty. */
struct unpack {
    const uint8_t *at;
    size_t left;
    bool has_failed;
};

uint64_t unpack_number(struct unpack *u);
const uint8_t *unpack_bytes(struct unpack *u, size_t *size); /* borrowed */
const char *unpack_text(struct unpack *u);                   /* borrowed */

/* A text, cut to fit `size`; NULL gives "". */
void unpack_into(struct unpack *u, char *out, size_t size);

/* NULL for none, and after a failure; bitfield_free(). */
struct bitfield *unpack_bits(struct unpack *u, size_t count);

#endif /* P2P_ENGINE_PACK_H */

/* SPDX-License-Identifier: MIT */
/* patch: the bytes of a manifest as a difference from those of its base: one
 * zstd frame with its size and checksum, and the base as prefix. No I/O; a
 * large one takes a worker.
 */
#ifndef P2P_WIRE_PATCH_H
#define P2P_WIRE_PATCH_H

#include <stddef.h>
#include <stdint.h>

struct err;
struct manifest;

enum {
    PATCH_MAX = 1024 * 1024, /* bytes of one, and of all in an answer */
    PATCH_CHAIN_MAX = 32,    /* patches in an answer */
};

/* `data` is the owner's to free(). */
struct patch_bytes {
    uint8_t *data;
    size_t size;
};

/* As manifest_parse_bytes() takes them. */
struct patch_bytes patch_bytes_of(const struct manifest *m);

/* Empty when it would be longer than PATCH_MAX. */
struct patch_bytes patch_make(struct patch_bytes base, struct patch_bytes next);

/* The same, without copies of the two. */
struct patch_bytes patch_between(const struct manifest *base,
                                 const struct manifest *next);

/* The size that it claims for its result; 0 when it is no patch, or when that
 * is more than a manifest may have. */
size_t patch_result_size(struct patch_bytes patch);

/* Patch `number` of several in a row; borrowed. Empty when there is none, or
 * its result is longer than `most`. */
struct patch_bytes patch_at(struct patch_bytes all, size_t number, size_t most);

/* Replace the base in `bytes` by the result, which the caller checks against
 * its hash. 0, or P2P_EVERIFY with `bytes` unchanged. */
int patch_apply(struct patch_bytes *bytes, struct patch_bytes patch,
                struct err *e);

/* The same from a base that is only borrowed; `out` is freed and replaced. */
int patch_apply_to(struct patch_bytes base, struct patch_bytes patch,
                   struct patch_bytes *out, struct err *e);

#endif /* P2P_WIRE_PATCH_H */

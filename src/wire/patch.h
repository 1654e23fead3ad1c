/* SPDX-License-Identifier: MIT */
/* patch: encodes a manifest as a binary difference from its base, the previous
 * version. A patch is one zstd frame with content size and checksum, compressed
 * with the base as prefix. Without a base, it is a compressed manifest. No I/O,
 * but large manifests belong on a worker thread. */
#ifndef P2P_WIRE_PATCH_H
#define P2P_WIRE_PATCH_H

#include <stddef.h>
#include <stdint.h>

struct err;
struct manifest;

enum {
    PATCH_MAX = 1024 * 1024, /* most bytes of a patch, or of all in an answer */
    PATCH_CHAIN_MAX = 32,    /* most patches in an answer */
};

/* A byte string. Its owner frees `data` with free(). */
struct patch_bytes {
    uint8_t *data;
    size_t size;
};

/* A copy of the manifest's bytes, in the form that manifest_parse_bytes()
 * takes. */
struct patch_bytes patch_bytes_of(const struct manifest *m);

/* Make the patch from `base` to `next`. The result is empty if it would exceed
 * PATCH_MAX. */
struct patch_bytes patch_make(struct patch_bytes base, struct patch_bytes next);

/* Like patch_make(), but reads two manifests in place, without copying them. */
struct patch_bytes patch_between(const struct manifest *base,
                                 const struct manifest *next);

/* The size that a patch declares for its result. Returns 0 if it is not a valid
 * frame, or that size is more than a manifest may have. */
size_t patch_result_size(struct patch_bytes patch);

/* Patch `number` of the concatenated patches `all`; it points into `all`. Empty
 * if there is no such patch, or its result would exceed `most` bytes. */
struct patch_bytes patch_at(struct patch_bytes all, size_t number, size_t most);

/* Apply a patch to the base in `bytes`, which is freed and replaced by the
 * result. The caller must check that against the manifest's hash. Returns 0, or
 * P2P_EVERIFY with `bytes` unchanged. */
int patch_apply(struct patch_bytes *bytes, struct patch_bytes patch,
                struct err *e);

/* Like patch_apply(), but `base` is only borrowed. On success, the old data of
 * `out` is freed and replaced. */
int patch_apply_to(struct patch_bytes base, struct patch_bytes patch,
                   struct patch_bytes *out, struct err *e);

/* Compress a manifest of one part, or a part. TLS does not hide lengths, so the
 * result is padded like a compressed block. It is empty unless it is shorter.
 */
struct patch_bytes patch_compress(const void *part, size_t length);

/* Expand that into at most MANIFEST_PART bytes, which replace the data of
 * `out`. Returns 0, or P2P_EVERIFY with `out` unchanged. */
int patch_expand(struct patch_bytes compressed, struct patch_bytes *out);

#endif /* P2P_WIRE_PATCH_H */

/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/rpc/partpatch.h"

#include <stdlib.h>
#include <string.h>

#include "crypto/sha256.h"
#include "tracker/state/record.h"
#include "tracker/store/reader.h"
#include "util/hex.h"
#include "util/mem.h"
#include "wire/manifest.h"

/* Each version writes all patches, so they stay this fraction of the whole. */
enum { PATCH_SHARE = 64 };

int partpatch_load(struct reader *r, const struct record_item *item,
                   struct record_blob *out, struct err *e)
{
    struct record_blob layers = {.data = NULL};
    int rv;

    *out = layers;
    rv = item->info.size > 0 ? reader_item(r, item, out, &layers, e) : 0;
    record_drop_blob(&layers);
    return rv;
}

static int read_stored(struct reader *r, const struct record_blob *parts,
                       size_t number, struct patch_bytes *out, struct err *e)
{
    struct record_blob part = {.data = NULL};
    char hash[RECORD_HASH];
    int rv;

    hex_encode(parts->data + number * SHA256_SIZE, SHA256_SIZE, hash);
    rv = reader_part(r, hash, &part, e);
    *out = (struct patch_bytes){part.data, part.size};
    return rv;
}

int partpatch_read(struct reader *r, const struct record_blob *parts,
                   const struct record_blob *patches, size_t number,
                   struct record_blob *out, struct err *e)
{
    const struct patch_bytes all = {patches->data, patches->size};
    struct patch_bytes part;
    int rv = read_stored(r, parts, number, &part, e);

    if (rv == 0 && all.size > 0) {
        rv = patch_apply(&part, patch_at(all, number, MANIFEST_PART), e);
    }
    if (rv < 0) {
        free(part.data);
        return rv;
    }
    *out = (struct record_blob){.data = part.data, .size = part.size};
    return 0;
}

struct record_blob partpatch_make(struct reader *r,
                                  const struct record_blob *parts,
                                  struct patch_bytes manifest)
{
    const size_t share = manifest.size / PATCH_SHARE;
    const size_t room = share < PATCH_MAX ? share : PATCH_MAX;
    struct record_blob all = {.data = mem_alloc(room)};
    bool fits = parts->size / SHA256_SIZE ==
                (manifest.size + MANIFEST_PART - 1) / MANIFEST_PART;

    for (size_t at = 0; fits && at < manifest.size; at += MANIFEST_PART) {
        const size_t left = manifest.size - at;
        const struct patch_bytes next = {
            manifest.data + at, left < MANIFEST_PART ? left : MANIFEST_PART};
        struct patch_bytes base, patch = {NULL, 0};

        if (read_stored(r, parts, at / MANIFEST_PART, &base, NULL) == 0) {
            patch = patch_make(base, next);
        }
        fits = patch.size > 0 && patch.size <= room - all.size;
        if (fits) {
            memcpy(all.data + all.size, patch.data, patch.size);
            all.size += patch.size;
        }
        free(patch.data);
        free(base.data);
    }
    if (!fits) {
        free(all.data);
        return (struct record_blob){.data = NULL};
    }
    return all;
}

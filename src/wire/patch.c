/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "wire/patch.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <zstd.h>

#include "util/err.h"
#include "util/mem.h"
#include "wire/manifest.h"
#include "wire/peermsg_zstd.h"

enum {
    RESULT_MAX = MANIFEST_INFO_MAX + MANIFEST_LAYERS_MAX,
    WINDOW_LOG_MIN = 17,
    /* A renamed file's entry is short: zstd's defaults miss most of them. */
    MATCH_MIN = 20, /* bytes; fewer suit runs of renames, more scattered ones */
    MATCH_RATE_LOG = 3, /* at most every 8th position is indexed */
    QUICK_RATE_LOG = 8, /* enough for a few changes, */
    QUICK_MAX = 2048,   /* whose patch has at most so many bytes */
    MATCH_TABLE_LOG_MAX = 22,
    PART_LEVEL = 1, /* hashes are most of the result at any level */
};

struct patch_bytes patch_bytes_of(const struct manifest *m)
{
    struct patch_bytes b = {mem_alloc(manifest_size(m)), manifest_size(m)};

    manifest_copy(m, 0, b.size, b.data);
    return b;
}

/* The window must reach from the end of the result to the start of the base. */
static int window_log(size_t size)
{
    int log = WINDOW_LOG_MIN;

    while ((size_t)1 << log < size) {
        log++;
    }
    return log;
}

static struct patch_bytes make(struct patch_bytes base, struct patch_bytes next,
                               int rate_log, size_t most)
{
    size_t bound = ZSTD_compressBound(next.size);
    size_t room = bound < most ? bound : most;
    int window = window_log(base.size + next.size);
    int table = window - 1 - rate_log;
    ZSTD_CCtx *z = ZSTD_createCCtx();
    struct patch_bytes patch = {NULL, 0};

    if (z == NULL) {
        return patch;
    }
    ZSTD_CCtx_setParameter(z, ZSTD_c_compressionLevel, 1);
    ZSTD_CCtx_setParameter(z, ZSTD_c_checksumFlag, 1);
    ZSTD_CCtx_setParameter(z, ZSTD_c_enableLongDistanceMatching, 1);
    ZSTD_CCtx_setParameter(z, ZSTD_c_windowLog, window);
    ZSTD_CCtx_setParameter(z, ZSTD_c_ldmMinMatch, MATCH_MIN);
    table = table < MATCH_TABLE_LOG_MAX ? table : MATCH_TABLE_LOG_MAX;
    ZSTD_CCtx_setParameter(z, ZSTD_c_ldmHashLog, table);
    /* The table must span the whole base. */
    ZSTD_CCtx_setParameter(z, ZSTD_c_ldmHashRateLog, window - 1 - table);
    ZSTD_CCtx_refPrefix(z, base.data, base.size);
    patch.data = mem_alloc(room);
    patch.size = ZSTD_compress2(z, patch.data, room, next.data, next.size);
    ZSTD_freeCCtx(z);
    if (ZSTD_isError(patch.size)) {
        free(patch.data);
        return (struct patch_bytes){NULL, 0};
    }
    return patch;
}

struct patch_bytes patch_make(struct patch_bytes base, struct patch_bytes next)
{
    const struct patch_bytes quick =
        make(base, next, QUICK_RATE_LOG, QUICK_MAX);

    return quick.size > 0 ? quick : make(base, next, MATCH_RATE_LOG, PATCH_MAX);
}

/* manifest.c keeps the layers behind the info. */
struct patch_bytes patch_between(const struct manifest *base,
                                 const struct manifest *next)
{
    return patch_make((struct patch_bytes){base->info, manifest_size(base)},
                      (struct patch_bytes){next->info, manifest_size(next)});
}

size_t patch_result_size(struct patch_bytes patch)
{
    /* Its two errors are the largest numbers. */
    unsigned long long size = ZSTD_getFrameContentSize(patch.data, patch.size);

    return size <= RESULT_MAX && ZSTD_findFrameCompressedSize(
                                     patch.data, patch.size) == patch.size
               ? (size_t)size
               : 0;
}

struct patch_bytes patch_at(struct patch_bytes all, size_t number, size_t most)
{
    struct patch_bytes one = {all.data, 0};

    for (size_t i = 0; i <= number; i++) {
        one.data += one.size;
        all.size -= one.size;
        one.size = ZSTD_findFrameCompressedSize(one.data, all.size);
        if (ZSTD_isError(one.size)) {
            return (struct patch_bytes){all.data, 0};
        }
    }
    one.size = patch_result_size(one) <= most ? one.size : 0;
    return one;
}

int patch_apply(struct patch_bytes *bytes, struct patch_bytes patch,
                struct err *e)
{
    return patch_apply_to(*bytes, patch, bytes, e);
}

int patch_apply_to(struct patch_bytes base, struct patch_bytes patch,
                   struct patch_bytes *out, struct err *e)
{
    size_t size = patch_result_size(patch), got = 0;
    ZSTD_DCtx *z = size > 0 ? ZSTD_createDCtx() : NULL;
    uint8_t *data = NULL;

    if (z != NULL) {
        data = mem_alloc(size);
        ZSTD_DCtx_refPrefix(z, base.data, base.size);
        got = ZSTD_decompressDCtx(z, data, size, patch.data, patch.size);
        ZSTD_freeDCtx(z);
    }
    if (data == NULL || got != size) {
        free(data);
        return err_set(e, P2P_EVERIFY, "the patch does not fit its base");
    }
    free(out->data);
    *out = (struct patch_bytes){data, size};
    return 0;
}

struct patch_bytes patch_compress(const void *part, size_t length)
{
    const size_t room = ZSTD_compressBound(length);
    uint8_t *data = mem_alloc(room + PEERMSG_ZSTD_STEP);
    const size_t size = ZSTD_compress(data, room, part, length, PART_LEVEL);

    if (ZSTD_isError(size) || roundup(size, PEERMSG_ZSTD_STEP) >= length) {
        free(data);
        return (struct patch_bytes){NULL, 0};
    }
    /* zstd may have used the space behind the frame. */
    memset(data + size, 0, PEERMSG_ZSTD_STEP);
    return (struct patch_bytes){data, roundup(size, PEERMSG_ZSTD_STEP)};
}

int patch_expand(struct patch_bytes compressed, struct patch_bytes *out)
{
    return patch_apply_to((struct patch_bytes){NULL, 0},
                          patch_at(compressed, 0, MANIFEST_PART), out, NULL);
}

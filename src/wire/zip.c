/* SPDX-License-Identifier: MIT */
/* Numbers in comments are sections of APPNOTE. */
#include "config.h"

#include "wire/zip.h"

#include <assert.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "util/buf.h"
#include "util/clock.h"
#include "util/mem.h"

enum {
    VERSION_PLAIN = 20,
    VERSION_64 = 45,
    MADE_ON_UNIX = 3 << 8,
    FLAG_DESCRIPTOR = 1 << 3,
    FLAG_UTF8 = 1 << 11,
    DOS_DIRECTORY = 0x10,
    LOCAL_SIZE = 30,
    CENTRAL_SIZE = 46,
    TIME_EXTRA = 9,
    LOCAL_EXTRA_64 = 20,
    CENTRAL_EXTRA_64 = 28,
    END_SIZE = 22,
    END_SIZE_64 = 56,
    LOCATOR_SIZE = 20,
    SLICES = 16,
    METHOD_DEFLATE = 8,
    BLOCK_MAX = 0xffff, /* RFC 1951 3.2.4 */
    BLOCK_HEADER = 5,
};

struct zip {
    zip_describe *describe;
    void *arg;
    size_t count, next;
    uint32_t *crcs;
    uint64_t central_at, central_size;
    uint64_t offset; /* of the local header of entry `next` */
    uint64_t left;   /* bytes that zip_content() has yet to see */
    bool in_content, in_central;
    struct zip_entry entry; /* number `next` */
    uint64_t packed_size;   /* with the headers of its blocks */
    bool is_64;             /* in the central directory: for size or offset */
    bool is_local_64; /* for size alone, by which Java reads a descriptor */
    size_t name_size;
    char name[ZIP_NAME_MAX + 4];
};

/* table[n]: the CRC-32 of a byte that n more bytes follow. */
static uint32_t table[SLICES][256];
static pthread_once_t once = PTHREAD_ONCE_INIT;

static void make_table(void)
{
    for (uint32_t i = 0; i < 256; i++) {
        uint32_t value = i;

        for (int bit = 0; bit < 8 * SLICES; bit++) {
            value = (value >> 1) ^ (value & 1 ? UINT32_C(0xedb88320) : 0);
            table[bit / 8][i] = value;
        }
    }
}

static inline uint32_t slice(uint32_t crc, const uint8_t *from, size_t behind)
{
    return table[behind + 3][(crc ^ from[0]) & 0xff] ^
           table[behind + 2][((crc >> 8) ^ from[1]) & 0xff] ^
           table[behind + 1][((crc >> 16) ^ from[2]) & 0xff] ^
           table[behind][(crc >> 24) ^ from[3]];
}

static void add_to_crc(struct zip *z, const uint8_t *from, size_t size)
{
    uint32_t crc = ~z->crcs[z->next];

    for (; size >= SLICES; size -= SLICES, from += SLICES) {
        crc = slice(crc, from, 12) ^ slice(0, from + 4, 8) ^
              slice(0, from + 8, 4) ^ slice(0, from + 12, 0);
    }
    while (size-- > 0) {
        crc = (crc >> 8) ^ table[0][(crc ^ *from++) & 0xff];
    }
    z->crcs[z->next] = ~crc;
}

void *zip_content(struct zip *z, const void *data, size_t *size)
{
    const uint8_t *from = data, *end = from + *size;
    uint8_t *out = mem_alloc(*size + BLOCK_HEADER * (*size / BLOCK_MAX + 1));
    uint8_t *to = out;

    assert(*size <= z->left);
    add_to_crc(z, from, *size);
    while (from < end) {
        size_t room = BLOCK_MAX - (z->entry.size - z->left) % BLOCK_MAX;
        size_t part = room < (size_t)(end - from) ? room : (size_t)(end - from);

        if (room == BLOCK_MAX) {
            size_t length = z->left < BLOCK_MAX ? (size_t)z->left : BLOCK_MAX;

            *to++ = z->left == length; /* the last block */
            *to++ = (uint8_t)length;
            *to++ = (uint8_t)(length >> 8);
            *to++ = (uint8_t)~length;
            *to++ = (uint8_t)(~length >> 8);
        }
        memcpy(to, from, part);
        to += part;
        from += part;
        z->left -= part;
    }
    *size = (size_t)(to - out);
    return out;
}

static void load_entry(struct zip *z)
{
    struct zip_entry *e = &z->entry;
    int size;

    *e = (struct zip_entry){0};
    z->describe(z->arg, z->next, e);
    e->size = e->is_directory ? 0 : e->size;
    size = snprintf(z->name, ZIP_NAME_MAX + 2, "%s%s%s%s",
                    e->folder != NULL ? e->folder : "",
                    e->folder != NULL ? "/" : "", e->path,
                    e->is_directory ? "/" : "");
    assert(size > 0 && size <= ZIP_NAME_MAX + 1);
    z->name_size = (size_t)size;
    if (z->name[1] == ':') { /* 4.4.17.1: no drive letter */
        memmove(z->name + 4, z->name + 2, z->name_size - 2);
        memcpy(z->name + 1, (const char[]){'%', '3', 'A'}, 3);
        z->name_size += 2;
    }
    z->packed_size =
        e->size + BLOCK_HEADER * ((e->size + BLOCK_MAX - 1) / BLOCK_MAX);
    z->is_local_64 = z->packed_size > UINT32_MAX;
    z->is_64 = z->packed_size >= UINT32_MAX || z->offset >= UINT32_MAX;
}

/* Step over the local header, content and descriptor of the loaded entry. */
static void pass_entry(struct zip *z)
{
    z->offset += LOCAL_SIZE + z->name_size + TIME_EXTRA +
                 (z->is_local_64 ? LOCAL_EXTRA_64 : 0);
    if (z->entry.size > 0) {
        z->offset += z->packed_size + (z->is_local_64 ? 24 : 16);
    }
    z->next++;
}

struct zip *zip_new(size_t count, zip_describe *describe, void *arg)
{
    struct zip *z = mem_calloc(1, sizeof *z);

    pthread_once(&once, make_table);
    z->describe = describe;
    z->arg = arg;
    z->count = count;
    z->crcs = mem_calloc(count, sizeof *z->crcs);
    while (z->next < count) {
        load_entry(z);
        z->central_size += CENTRAL_SIZE + z->name_size + TIME_EXTRA +
                           (z->is_64 ? CENTRAL_EXTRA_64 : 0);
        pass_entry(z);
    }
    z->central_at = z->offset;
    z->offset = z->next = 0;
    return z;
}

void zip_free(struct zip *z)
{
    if (z != NULL) {
        free(z->crcs);
        free(z);
    }
}

static bool has_end_64(const struct zip *z)
{
    return z->count >= UINT16_MAX ||
           z->central_at + z->central_size >= UINT32_MAX;
}

uint64_t zip_size(const struct zip *z)
{
    return z->central_at + z->central_size + END_SIZE +
           (has_end_64(z) ? END_SIZE_64 + LOCATOR_SIZE : 0);
}

static void put(struct buf *out, size_t size, uint64_t value)
{
    uint8_t *to = buf_reserve(out, size);

    assert(to != NULL);
    for (size_t i = 0; i < size; i++, value >>= 8) {
        to[i] = (uint8_t)value;
    }
    buf_commit(out, size);
}

static int64_t clamp(int64_t value, int64_t least, int64_t most)
{
    return value < least ? least : value > most ? most : value;
}

/* 4.4.6: local time, from 1980 to 2107. */
static uint32_t dos_time(int64_t mtime)
{
    time_t when = (time_t)clamp(mtime, 315619200, INT64_C(4354732799));
    struct tm t = {.tm_year = 80, .tm_mday = 1};

    clock_localtime(&when, &t);
    return (uint32_t)(t.tm_year - 80) << 25 | (uint32_t)(t.tm_mon + 1) << 21 |
           (uint32_t)t.tm_mday << 16 | (uint32_t)t.tm_hour << 11 |
           (uint32_t)t.tm_min << 5 | (uint32_t)t.tm_sec >> 1;
}

/* 4.3.7 and 4.3.12. A local header has zeros for what its descriptor says. */
static void put_header(const struct zip *z, struct buf *out)
{
    const struct zip_entry *e = &z->entry;
    bool central = z->in_central;
    bool is_64 = central ? z->is_64 : z->is_local_64;
    uint64_t size = central ? e->size : 0;
    uint64_t packed_size = central ? z->packed_size : 0;
    uint32_t mode = e->is_directory    ? 040755
                    : e->is_executable ? 0100755
                                       : 0100644;
    unsigned extra = central ? CENTRAL_EXTRA_64 : LOCAL_EXTRA_64;

    put(out, 4, central ? 0x02014b50 : 0x04034b50);
    if (central) {
        put(out, 2, MADE_ON_UNIX | VERSION_64);
    }
    put(out, 2, z->is_64 ? VERSION_64 : VERSION_PLAIN);
    put(out, 2, FLAG_UTF8 | (e->size > 0 ? FLAG_DESCRIPTOR : 0));
    put(out, 2, e->size > 0 ? METHOD_DEFLATE : 0);
    put(out, 4, dos_time(e->mtime));
    put(out, 4, central ? z->crcs[z->next] : 0);
    put(out, 4, is_64 ? UINT32_MAX : packed_size);
    put(out, 4, is_64 ? UINT32_MAX : size);
    put(out, 2, z->name_size);
    put(out, 2, TIME_EXTRA + (is_64 ? extra : 0));
    if (central) {
        put(out, 6, 0); /* comment, disk, internal attributes */
        put(out, 4, mode << 16 | (e->is_directory ? DOS_DIRECTORY : 0));
        put(out, 4, is_64 ? UINT32_MAX : z->offset);
    }
    buf_append(out, z->name, z->name_size);
    if (is_64) { /* 4.5.3 */
        put(out, 2, 1);
        put(out, 2, extra - 4);
        put(out, 8, size);
        put(out, 8, packed_size);
        if (central) {
            put(out, 8, z->offset);
        }
    }
    put(out, 2, 0x5455); /* Info-ZIP's extended timestamp, in UTC */
    put(out, 2, TIME_EXTRA - 4);
    put(out, 1, 1);
    put(out, 4, (uint64_t)clamp(e->mtime, 0, UINT32_MAX));
}

/* 4.3.9 */
static void put_descriptor(const struct zip *z, struct buf *out)
{
    put(out, 4, 0x08074b50);
    put(out, 4, z->crcs[z->next]);
    put(out, z->is_local_64 ? 8 : 4, z->packed_size);
    put(out, z->is_local_64 ? 8 : 4, z->entry.size);
}

/* 4.3.14 to 4.3.16 */
static void put_end(const struct zip *z, struct buf *out)
{
    bool is_64 = has_end_64(z);

    if (is_64) {
        put(out, 4, 0x06064b50);
        put(out, 8, END_SIZE_64 - 12);
        put(out, 2, MADE_ON_UNIX | VERSION_64);
        put(out, 2, VERSION_64);
        put(out, 8, 0); /* disks */
        put(out, 8, z->count);
        put(out, 8, z->count);
        put(out, 8, z->central_size);
        put(out, 8, z->central_at);
        put(out, 4, 0x07064b50);
        put(out, 4, 0);
        put(out, 8, z->central_at + z->central_size);
        put(out, 4, 1);
    }
    put(out, 4, 0x06054b50);
    put(out, 4, 0);
    put(out, 2, is_64 ? UINT16_MAX : z->count);
    put(out, 2, is_64 ? UINT16_MAX : z->count);
    put(out, 4, is_64 ? UINT32_MAX : z->central_size);
    put(out, 4, is_64 ? UINT32_MAX : z->central_at);
    put(out, 2, 0);
}

enum zip_step zip_next(struct zip *z, struct buf *out, size_t *index)
{
    size_t enough = buf_length(out) + ZIP_STEP_MAX / 2;

    assert(z->left == 0);
    if (z->in_content) {
        put_descriptor(z, out);
        pass_entry(z);
        z->in_content = false;
    }
    while (buf_length(out) < enough) {
        if (z->next == z->count && z->in_central) {
            put_end(z, out);
            return ZIP_END;
        }
        if (z->next == z->count) {
            z->in_central = true;
            z->offset = z->next = 0;
            continue;
        }
        load_entry(z);
        put_header(z, out);
        if (!z->in_central && z->entry.size > 0) {
            z->in_content = true;
            z->left = z->entry.size;
            *index = z->next;
            return ZIP_CONTENT;
        }
        pass_entry(z);
    }
    return ZIP_MORE;
}

/* SPDX-License-Identifier: MIT */
/* Chunks have no reference counts, because each new version would have to
 * rewrite all of them. Unused chunks are found by a sweep of the lists
 * instead. */
#include "config.h"

#include "engine/local/index/dbchunks.h"

#include <stdlib.h>
#include <string.h>

#include "crypto/sha256.h"
#include "engine/local/disk/crc32c.h"
#include "util/buf.h"
#include "util/map.h"
#include "util/mem.h"

enum {
    CHUNK = 'x',
    LIST = 'y',
    ID = 20,
    CHUNK_MIN = 8 * 1024,
    CHUNK_MAX = 64 * 1024,
    CUT_BITS = 12, /* a cut follows CHUNK_MIN after 4 KiB on average */
};

/* Returns the length of the next chunk. Boundaries come from a rolling gear
 * hash, whose top bits depend on the last 32 bytes. They are not part of the
 * format: reading works wherever they are. */
static size_t chunk_size(const uint32_t gear[256], const uint8_t *data,
                         size_t size)
{
    const size_t most = size < CHUNK_MAX ? size : CHUNK_MAX;
    uint32_t hash = 0;

    for (size_t i = CHUNK_MIN - 32; i < most; i++) {
        hash = (hash << 1) + gear[data[i]];
        if (hash >> (32 - CUT_BITS) == 0 && i >= CHUNK_MIN) {
            return i;
        }
    }
    return most;
}

static bool find(const struct dbchunks *c, const uint8_t *key, size_t size,
                 struct profiledb_row *out)
{
    *out = (struct profiledb_row){.key = key, .key_size = size};
    return c->get(c->file, out);
}

/* Returns the key of the row's chunk list, of row->key_size + 2 bytes;
 * free(). */
static uint8_t *list_key(enum profiledb_table table,
                         const struct profiledb_row *row)
{
    uint8_t *key = mem_alloc(row->key_size + 2);

    key[0] = LIST;
    key[1] = (uint8_t)table;
    memcpy(key + 2, row->key, row->key_size);
    return key;
}

bool dbchunks_read(const struct dbchunks *c, enum profiledb_table table,
                   const struct profiledb_row *row, struct buf *out)
{
    uint8_t *key = list_key(table, row), name[1 + ID] = {CHUNK};
    struct profiledb_row list, chunk;
    bool is_whole = find(c, key, row->key_size + 2, &list) && !list.is_damaged;
    uint8_t *ids = is_whole ? mem_dup(list.value, list.size) : NULL;

    for (size_t at = 0; is_whole && at + ID <= list.size; at += ID) {
        memcpy(name + 1, ids + at, ID);
        is_whole = find(c, name, sizeof name, &chunk) && !chunk.is_damaged &&
                   buf_append(out, chunk.value, chunk.size) >= 0;
    }
    free(ids);
    free(key);
    return is_whole;
}

static bool release_chunk(void *released, const struct profiledb_row *row)
{
    const bool is_chunk = row->key_size == 1 + ID && row->key[0] == CHUNK;

    if (is_chunk) {
        (void)map_put(released, row->key + 1, ID, released);
    }
    return is_chunk || row->is_damaged;
}

void dbchunks_release_all(struct dbchunks *c)
{
    c->released = c->released != NULL ? c->released : map_new();
    c->scan(c->file, CHUNK, release_chunk, c->released);
}

void dbchunks_release(struct dbchunks *c, enum profiledb_table table,
                      const struct profiledb_row *row)
{
    uint8_t *key = list_key(table, row);
    struct profiledb_row list;

    if (find(c, key, row->key_size + 2, &list)) {
        c->released = c->released != NULL ? c->released : map_new();
        for (size_t at = 0; at + ID <= list.size; at += ID) {
            (void)map_put(c->released, list.value + at, ID, c);
        }
        c->write(c->file, &(struct profiledb_row){
                              .key = key, .key_size = row->key_size + 2});
        if (list.is_damaged) {
            dbchunks_release_all(c);
        }
    }
    free(key);
}

static void write_chunk(const struct dbchunks *c, const uint8_t *data,
                        size_t size, uint8_t id[ID])
{
    uint8_t name[1 + SHA256_SIZE] = {CHUNK};
    struct profiledb_row old;

    sha256_digest(data, size, name + 1);
    memcpy(id, name + 1, ID);
    if (map_put(c->whole, id, ID, c->whole) == NULL &&
        (!find(c, name, 1 + ID, &old) || old.is_damaged)) {
        c->write(c->file,
                 &(struct profiledb_row){name, data, 1 + ID, size, false});
    }
}

static void write_span(const struct dbchunks *c, const uint8_t *data,
                       size_t size, struct buf *ids)
{
    uint32_t gear[256];

    for (unsigned i = 0; i < 256; i++) {
        gear[i] = crc32c(0, &(uint8_t){(uint8_t)i}, 1);
    }
    for (size_t at = 0, length; at < size; at += length) {
        length = chunk_size(gear, data + at, size - at);
        write_chunk(c, data + at, length, buf_reserve(ids, ID));
        buf_commit(ids, ID);
    }
}

void dbchunks_write(struct dbchunks *c, enum profiledb_table table,
                    const struct profiledb_row *row,
                    const struct profiledb_insert *insert)
{
    const size_t head = insert != NULL ? insert->at : 0;
    uint8_t *key = list_key(table, row);
    struct buf ids;

    c->whole = c->whole != NULL ? c->whole : map_new();
    buf_init(&ids, SIZE_MAX);
    if (insert != NULL) {
        write_span(c, row->value, head, &ids);
        write_span(c, insert->data, insert->size, &ids);
    }
    write_span(c, row->value + head, row->size - head, &ids);
    c->write(c->file,
             &(struct profiledb_row){key, buf_head(&ids), row->key_size + 2,
                                     buf_length(&ids), false});
    buf_close(&ids);
    free(key);
}

static bool keep_listed(void *released, const struct profiledb_row *list)
{
    if (!list->is_damaged && list->key[0] != LIST) {
        return false;
    }
    for (size_t at = 0; at + ID <= list->size; at += ID) {
        (void)map_remove(released, list->value + at, ID);
    }
    return map_count(released) > 0;
}

void dbchunks_sweep(struct dbchunks *c)
{
    uint8_t name[1 + ID] = {CHUNK};
    size_t cursor = 0, size;
    const void *id;

    map_free(c->whole, NULL);
    c->whole = NULL;
    if (c->released == NULL) {
        return;
    }
    c->scan(c->file, LIST, keep_listed, c->released);
    while (map_next(c->released, &cursor, &id, &size) != NULL) {
        memcpy(name + 1, id, ID);
        c->write(c->file,
                 &(struct profiledb_row){.key = name, .key_size = sizeof name});
    }
    map_free(c->released, NULL);
    c->released = NULL;
}

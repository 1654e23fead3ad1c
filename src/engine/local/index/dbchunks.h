/* SPDX-License-Identifier: MIT */
/* dbchunks: stores a large value of profile.db as content-defined chunks, each
 * of which is stored once. The next version of a manifest or of its stamps then
 * writes only the chunks that differ. All I/O goes through the callbacks of
 * struct dbchunks. The keys are:
 *
 *    'x' ID          a chunk; ID is the start of its SHA-256
 *    'y' TABLE KEY   a chunk list: the IDs of that row's value, in order
 */
#ifndef P2P_ENGINE_DBCHUNKS_H
#define P2P_ENGINE_DBCHUNKS_H

#include "engine/local/index/dbrow.h"

struct buf;
struct dbfile;
struct map;

enum { DBCHUNKS_LEAST = 128 * 1024 /* bytes; a smaller value stays whole */ };

/* Access to the table that holds the chunks and the chunk lists. The callbacks
 * record their errors in `file`. */
struct dbchunks {
    struct dbfile *file;
    /* Look up row->key, and fill in `row`, which is valid until the next call.
     * Returns false if the row is missing or cannot be read. */
    bool (*get)(struct dbfile *f, struct profiledb_row *row);
    /* Pass the rows to `take` in key order, starting at the one-byte key
     * `first`, until `take` returns false. */
    void (*scan)(struct dbfile *f, uint8_t first,
                 bool (*take)(void *arg, const struct profiledb_row *row),
                 void *arg);
    /* Store `row`, or delete it if its value is NULL. */
    void (*write)(struct dbfile *f, const struct profiledb_row *row);
    /* Set of IDs that may have become unused since the last sweep; or NULL. */
    struct map *released;
    /* Set of IDs written or found intact since the last sweep; or NULL. */
    struct map *whole;
};

/* Append the chunked value that belongs to the key of `row` to `out`. Returns
 * false if its list or one of its chunks is damaged or missing. */
bool dbchunks_read(const struct dbchunks *c, enum profiledb_table table,
                   const struct profiledb_row *row, struct buf *out);

/* Call before a row is replaced or deleted. Deletes the row's chunk list, if it
 * has one, and leaves its chunks for dbchunks_sweep() to examine. */
void dbchunks_release(struct dbchunks *c, enum profiledb_table table,
                      const struct profiledb_row *row);

/* Make the next sweep examine every chunk. This is needed when a chunk list is
 * damaged or lost, because its chunks are then unknown. */
void dbchunks_release_all(struct dbchunks *c);

/* Store the value of `row` as chunks and a chunk list. A chunk that exists but
 * is damaged is rewritten, which also repairs other rows that share it. */
void dbchunks_write(struct dbchunks *c, enum profiledb_table table,
                    const struct profiledb_row *row,
                    const struct profiledb_insert *insert /* or NULL */);

/* Call before the commit. Deletes the released chunks that no list refers
 * to. */
void dbchunks_sweep(struct dbchunks *c);

#endif /* P2P_ENGINE_DBCHUNKS_H */

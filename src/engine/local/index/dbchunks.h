/* SPDX-License-Identifier: MIT */
/* dbchunks: a large value of profile.db as content-defined chunks, each stored
 * once. The next version of a manifest or of its stamps then writes only the
 * chunks that differ. No I/O of its own.
 *
 *   'x' ID          a chunk; ID is the start of its SHA-256
 *   'y' TABLE KEY   the IDs of that row's value, in order
 */
#ifndef P2P_ENGINE_DBCHUNKS_H
#define P2P_ENGINE_DBCHUNKS_H

#include "engine/local/index/dbrow.h"

struct buf;
struct dbfile;
struct map;

enum { DBCHUNKS_LEAST = 128 * 1024 /* bytes; a smaller value stays whole */ };

/* The table of those rows. `file` remembers errors. */
struct dbchunks {
    struct dbfile *file;
    /* Fill in the row with this key; it is valid until the next call. */
    bool (*get)(struct dbfile *f, struct profiledb_row *row);
    /* The rows from the key `first` on, until `take` returns false. */
    void (*scan)(struct dbfile *f, uint8_t first,
                 bool (*take)(void *arg, const struct profiledb_row *row),
                 void *arg);
    /* Without a value the row is deleted. */
    void (*write)(struct dbfile *f, const struct profiledb_row *row);
    struct map *released; /* a set of IDs, until dbchunks_sweep(); or NULL */
    struct map *whole;    /* likewise: those that were written or checked */
};

/* Append the value of `row`. False when some of it is damaged or missing. */
bool dbchunks_read(const struct dbchunks *c, enum profiledb_table table,
                   const struct profiledb_row *row, struct buf *out);

/* Before any row is replaced or deleted. */
void dbchunks_release(struct dbchunks *c, enum profiledb_table table,
                      const struct profiledb_row *row);

/* After damage to lists: the next sweep looks at every chunk. */
void dbchunks_release_all(struct dbchunks *c);

/* Store its value. That also mends damaged chunks which it shares. */
void dbchunks_write(struct dbchunks *c, enum profiledb_table table,
                    const struct profiledb_row *row,
                    const struct profiledb_insert *insert /* or NULL */);

/* Before the commit: delete the released chunks that no list names. */
void dbchunks_sweep(struct dbchunks *c);

#endif /* P2P_ENGINE_DBCHUNKS_H */

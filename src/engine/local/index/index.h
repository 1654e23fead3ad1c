/* SPDX-License-Identifier: MIT */
/* index: a row (indexrow.h) for each item that is here or is wanted, with maps
 * and lists. No I/O. One thread, but for index_find_offered().
 *
 * A hash has one row. A key (group id, by, name) may have several: the version
 * that is held, the one that is wanted, an older one at another place.
 */
#ifndef P2P_ENGINE_INDEX_H
#define P2P_ENGINE_INDEX_H

#include "engine/local/index/indexrow.h"

struct err;
struct index;

enum {
    INDEX_ROWS_MAX = 200000,
    INDEX_ID = 20, /* bytes of a hash that peers name */
};

struct index *index_new(void);
void index_free(struct index *x); /* NULL is allowed; observers are not told */

/* Adds a copy of `row`, or changes the one with its hash. A row keeps its
 * address until it is removed; its texts do so until they change. Only `givers`
 * and `left_out_summary` may be NULL. */
struct index_row *index_put(struct index *x, const struct index_row *row);
void index_remove(struct index *x, struct index_row *row);

/* Between these two an empty index is filled faster: all rows that are put have
 * different hashes, and none is looked up. */
void index_begin_load(struct index *x);
void index_end_load(struct index *x);

/* P2P_ETOOBIG, with a text that names the limit, when `more` new rows would
 * pass it. Who adds items asks first; stored rows are always taken. */
int index_check_room(const struct index *x, size_t more, struct err *e);

void index_set_transfer(struct index *x, struct index_row *row,
                        struct transfer *t);

/* A complete item that is announced, and that members of its group may ask for.
 * The thread that listens must know at once, and so looks here itself: it gets
 * the hash and the group's name (free()), or NULL. */
void index_set_offered(struct index *x, struct index_row *row, bool is_offered);
char *index_find_offered(struct index *x, const uint8_t id[INDEX_ID],
                         uint8_t hash[INDEX_HASH]);

/* ---- Maps. Those with `after` give the next match; begin with NULL. ---- */

/* The row of a version, also while it is only an order. */
struct index_row *index_wanted(const struct index *x,
                               const uint8_t hash[INDEX_HASH]);
struct index_row *index_wanted_hex(const struct index *x, const char *hash);

/* Only a row with a record; so do index_at() and index_version(). */
struct index_row *index_get(const struct index *x,
                            const uint8_t hash[INDEX_HASH]);
struct index_row *index_get_hex(const struct index *x, const char *hash);
struct index_row *index_listed(const struct index *x, const struct listing *l);

/* In any group. */
struct index_row *index_named(struct index *x, const char *name,
                              const struct index_row *after);
struct index_row *index_at(struct index *x, const char *directory,
                           const char *file_name,
                           const struct index_row *after);

bool index_is_at(const struct index_row *row, const char *directory,
                 const char *file_name);

/* The rows of one key. */
struct index_row *index_version(struct index *x, const char *group_id,
                                const char *by, const char *name,
                                const struct index_row *after);

/* Rows whose name has this spelling_name_key(). */
struct index_row *index_spelled(struct index *x, const char *key,
                                const struct index_row *after);

/* ---- Lists. A cursor begins at 0 and stays valid over any change; what is
 * added meanwhile may or may not be met. `group` NULL: all. ---- */

size_t index_count(const struct index *x, const char *group);
struct index_row *index_next(const struct index *x, const char *group,
                             size_t *cursor);
const char *index_next_group(const struct index *x, size_t *cursor);
size_t index_count_transfers(const struct index *x);
struct transfer *index_next_transfer(const struct index *x, size_t *cursor);

/* ---- The feed. An observer only takes a note: it must not change the index.
 * Rates and progress of a row with a transfer change without it. ---- */

typedef void (*index_observer)(void *arg, const struct index_row *row,
                               bool is_removed);
void index_observe(struct index *x, index_observer observer, void *arg);
void index_unobserve(struct index *x, const void *arg);

/* After numbers or flags of a row were changed in place. Put and remove do it
 * themselves. */
void index_changed(struct index *x, const struct index_row *row);

#endif /* P2P_ENGINE_INDEX_H */

/* SPDX-License-Identifier: MIT */
/* index: a row (indexrow.h) for each copy that is here or is wanted, with maps
 * and lists. No I/O. For one thread, except index_find_offered().
 *
 * A copy has one row, but two while another version is pending or opened at its
 * place. An item (group id, by, name) may have several copies. Maps, lists and
 * observers see only main copies, unless a function has "copy" in its name or
 * says otherwise. Every row but that of a pending download has a record
 * (store/item.h).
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

/* Add a duplicate of `row`, or update the row with its key, which keeps its
 * role. A row's address is valid until it is removed, and its strings until
 * they change. Only `givers` and `left_out_summary` may be NULL. */
struct index_row *index_put(struct index *x, const struct index_row *row);
void index_remove(struct index *x, struct index_row *row);
void index_set_key(struct index *x, struct index_row *row,
                   const struct index_key *key);

/* Between these two calls an empty index is filled faster. All rows that are
 * put must have different keys, and none may be looked up. */
void index_begin_load(struct index *x);
void index_end_load(struct index *x);

/* roles.h says which rows may be main together. */
void index_set_role(struct index *x, struct index_row *row,
                    enum index_role role);

/* P2P_ETOOBIG, with a text that names the limit, when `more` new rows would
 * pass it. Call it before adding items; rows from the database are exempt. */
int index_check_room(const struct index *x, size_t more, struct err *e);

void index_set_transfer(struct index *x, struct index_row *row,
                        struct transfer *t);

/* An offered item is complete and announced, and members of its group may ask
 * for it. A TLS handshake cannot wait for the engine, so the listening thread
 * calls index_find_offered() itself. That fills `hash`, and returns the group's
 * name (free()) or NULL. */
void index_set_offered(struct index *x, struct index_row *row, bool is_offered);
char *index_find_offered(struct index *x, const uint8_t id[INDEX_ID],
                         uint8_t hash[INDEX_HASH]);

/* Of the rows with one hash, only the active one is announced and has a swarm.
 * A new row is on standby if it is a further copy, or another row is active. */
void index_set_standby(struct index *x, struct index_row *row, bool is_standby);
struct index_row *index_active(const struct index *x,
                               const uint8_t hash[INDEX_HASH]);
struct index_row *index_active_hex(const struct index *x, const char *hash);

/* ---- Maps. Those with `after` give the next match; begin with NULL. ---- */

/* The row with this key, of any role; not that of a pending download. */
struct index_row *index_find(const struct index *x,
                             const struct index_key *key);

/* The rows with this hash, including further copies and pending downloads. */
struct index_row *index_with_hash(const struct index *x,
                                  const uint8_t hash[INDEX_HASH],
                                  const struct index_row *after);

/* The row of a version, or else of a pending download for it. */
struct index_row *index_wanted(const struct index *x,
                               const uint8_t hash[INDEX_HASH]);
struct index_row *index_wanted_hex(const struct index *x, const char *hash);

/* These never return the row of a pending download; nor do index_at() and
 * index_version(). */
struct index_row *index_get(const struct index *x,
                            const uint8_t hash[INDEX_HASH]);
struct index_row *index_get_hex(const struct index *x, const char *hash);
struct index_row *index_listed(const struct index *x, const struct listing *l);

/* The rows with this name or at this place, in any group. */
struct index_row *index_named(struct index *x, const char *name,
                              const struct index_row *after);
struct index_row *index_named_copy(struct index *x, const char *name,
                                   const struct index_row *after);
struct index_row *index_at(struct index *x, const char *directory,
                           const char *file_name,
                           const struct index_row *after);
struct index_row *index_at_copy(struct index *x, const char *directory,
                                const char *file_name,
                                const struct index_row *after);

bool index_is_at(const struct index_row *row, const char *directory,
                 const char *file_name);

/* The rows of one item. */
struct index_row *index_version(struct index *x, const char *group_id,
                                const char *by, const char *name,
                                const struct index_row *after);

/* Is `row` of the item of `l`? */
bool index_is_of(const struct index_row *row, const struct listing *l);

/* The copy of the item of `l` at this place, of any role. If the place has two
 * rows, that of the later version. */
struct index_row *index_copy_at(struct index *x, const struct listing *l,
                                const char *directory, const char *file_name);

/* The main copy of the item of `l`, if it is of one of these kinds. Of an
 * original and a download, or of two rows at one place, the newer. */
enum { INDEX_DOWNLOAD = 1, INDEX_ORIGINAL = 2, INDEX_ANY_KIND = 3 };
struct index_row *index_main(struct index *x, const struct listing *l,
                             unsigned kinds);

/* Rows of any role whose name has this spelling_name_key(). */
struct index_row *index_spelled(struct index *x, const char *key,
                                const struct index_row *after);

/* ---- Lists. A cursor begins at 0 and stays valid over any change; what is
 * added meanwhile may or may not be met. `group` NULL: all. ---- */

size_t index_count(const struct index *x, const char *group); /* of any role */
size_t index_count_further(const struct index *x);
struct index_row *index_next_copy(const struct index *x, const char *group,
                                  size_t *cursor);
struct index_row *index_next(const struct index *x, const char *group,
                             size_t *cursor);
const char *index_next_group(const struct index *x, size_t *cursor);
/* The transfers of all rows, of any role. */
size_t index_count_transfers(const struct index *x);
struct transfer *index_next_transfer(const struct index *x, size_t *cursor);

/* ---- Observers. An observer may only note a change, and must not change the
 * index. It is not called for the rates and progress of a transfer. ---- */

typedef void (*index_observer)(void *arg, const struct index_row *row,
                               bool is_removed);
void index_observe(struct index *x, index_observer observer, void *arg);
void index_observe_copies(struct index *x, index_observer observer, void *arg);
void index_unobserve(struct index *x, const void *arg);

/* Tell the observers that fields of a row were changed in place. index_put()
 * and index_remove() do that themselves. */
void index_changed(struct index *x, const struct index_row *row);

#endif /* P2P_ENGINE_INDEX_H */

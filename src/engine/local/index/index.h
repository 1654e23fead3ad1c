/* SPDX-License-Identifier: MIT */
/* index: the in-memory table of all copies on this computer and all pending
 * downloads. Each is a row (indexrow.h), which can be looked up by hash, name
 * or path. No I/O. For one thread, except index_find_offered().
 *
 * An item (group id, by, name) may have several copies: main ones and further
 * (secondary) ones. A copy has one row, or two while another version is pending
 * or being opened at its path. Lookups, lists and observers see only main
 * copies, unless a function has "copy" in its name or says otherwise. Every row
 * but that of a pending download has a stored record (store/item.h).
 */
#ifndef P2P_ENGINE_INDEX_H
#define P2P_ENGINE_INDEX_H

#include "engine/local/index/indexrow.h"

struct err;
struct index;

enum {
    INDEX_ROWS_MAX = 200000,
    INDEX_ID = 20, /* bytes of the truncated hash that peers send */
};

struct index *index_new(void);
void index_free(struct index *x); /* NULL is allowed; observers are not told */

/* Add a duplicate of `row`, or update the row that has its key; an update does
 * not change the role. Returns the row in the index. Its address is valid until
 * it is removed, and its strings until they change. Of the strings, only
 * `givers` and `left_out_summary` may be NULL. */
struct index_row *index_put(struct index *x, const struct index_row *row);
void index_remove(struct index *x, struct index_row *row);
void index_set_key(struct index *x, struct index_row *row,
                   const struct index_key *key);

/* Update `row` as index_put() would, but keep its key. */
void index_update(struct index *x, struct index_row *row,
                  const struct index_row *fields);

/* Fill an empty index faster between these two calls. Meanwhile all rows that
 * are put must have different keys, and none may be looked up. */
void index_begin_load(struct index *x);
void index_end_load(struct index *x);

/* Make `row` a main or a further copy; roles.h decides which rows may be main
 * together. Observers of main copies see a demotion as a removal. */
void index_set_role(struct index *x, struct index_row *row,
                    enum index_role role);

/* Returns 0, or P2P_ETOOBIG if `more` new rows would exceed INDEX_ROWS_MAX.
 * Call it before adding items; rows loaded from the database are exempt. */
int index_check_room(const struct index *x, size_t more, struct err *e);

/* Attach a transfer to a row that has none, or detach it with NULL. */
void index_set_transfer(struct index *x, struct index_row *row,
                        struct transfer *t);

/* An offered item is complete and announced, so members of its group may
 * request it. */
void index_set_offered(struct index *x, struct index_row *row, bool is_offered);
/* Find the offered, active row whose hash begins with `id`. Fills `hash` and
 * returns the group's name (free()), or returns NULL. The listening thread
 * calls this itself, because a TLS handshake cannot wait for the engine's
 * thread. */
char *index_find_offered(struct index *x, const uint8_t id[INDEX_ID],
                         uint8_t hash[INDEX_HASH]);

/* Of the rows with one hash, only the active one is announced and has a swarm;
 * the others are on standby. A new further copy starts on standby. So does a
 * new main copy, if the index has further copies and its hash has an active
 * row. */
void index_set_standby(struct index *x, struct index_row *row, bool is_standby);
/* Return the active row with this hash, of any role, or NULL. Pending downloads
 * are skipped. */
struct index_row *index_active(const struct index *x,
                               const uint8_t hash[INDEX_HASH]);
struct index_row *index_active_hex(const struct index *x, const char *hash);

/* ---- Lookups. Those with `after` return the next match after that row; begin
 * with NULL. ---- */

/* The row with this key, of any role. NULL if there is none, or it is a pending
 * download. */
struct index_row *index_find(const struct index *x,
                             const struct index_key *key);

/* The rows with this hash, including further copies and pending downloads. */
struct index_row *index_with_hash(const struct index *x,
                                  const uint8_t hash[INDEX_HASH],
                                  const struct index_row *after);

/* The main copy of this version, or else a pending download of it, or NULL. */
struct index_row *index_wanted(const struct index *x,
                               const uint8_t hash[INDEX_HASH]);
struct index_row *index_wanted_hex(const struct index *x, const char *hash);

/* The main copy of a version, given by its hash or its listing; or NULL. Like
 * index_at() and index_version(), these never return a pending download. */
struct index_row *index_get(const struct index *x,
                            const uint8_t hash[INDEX_HASH]);
struct index_row *index_get_hex(const struct index *x, const char *hash);
struct index_row *index_listed(const struct index *x, const struct listing *l);

/* The rows with this name or at this path, in any group. */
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

/* The rows of one item, of any version. */
struct index_row *index_version(struct index *x, const char *group_id,
                                const char *by, const char *name,
                                const struct index_row *after);

/* Whether `row` is a copy of the item that `l` lists, in any version. */
bool index_is_of(const struct index_row *row, const struct listing *l);

/* The copy of the item of `l` at this path, of any role; or NULL. If the path
 * has two rows, the one of the later version. */
struct index_row *index_copy_at(struct index *x, const struct listing *l,
                                const char *directory, const char *file_name);

/* The main copy of the item of `l`, if it is of one of these `kinds`; or NULL.
 * If several rows match (an original and a download, or two at one path), the
 * one of the latest version. */
enum { INDEX_DOWNLOAD = 1, INDEX_ORIGINAL = 2, INDEX_ANY_KIND = 3 };
struct index_row *index_main(struct index *x, const struct listing *l,
                             unsigned kinds);

/* Rows of any role whose name has this spelling_name_key(). */
struct index_row *index_spelled(struct index *x, const char *key,
                                const struct index_row *after);

/* ---- Lists. A cursor begins at 0 and stays valid over any change; rows added
 * meanwhile may or may not be returned. `group` NULL: all groups. ---- */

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

/* ---- Observers. An observer may only record a change, and must not modify the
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

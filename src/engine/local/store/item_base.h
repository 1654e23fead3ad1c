/* SPDX-License-Identifier: MIT */
/* item_base: stores the base of a copy: the record of the version that was last
 * complete at its path. It says what is on disk while the copy has no complete
 * row. An update starts from it, and it is all that remains of a forgotten
 * copy.
 *
 * A base is in the table `copies`, under the same key of item and path as the
 * copy's row. The copy's update plans (update/plan.h) use that key too. Any
 * thread may call.
 */
#ifndef P2P_ENGINE_ITEM_BASE_H
#define P2P_ENGINE_ITEM_BASE_H

#include <stdbool.h>
#include <stdint.h>

#include "engine/local/index/indexrow.h"

struct err;
struct index_row;
struct item_record;
struct listing;
struct xattr_tag;
struct profiledb;

enum { ITEM_COPY_KEY = 32, ITEM_PLAN = 'p', ITEM_PLAN_DONE = 'd' };

/* Compute the key of the item and path of `r`; see indexrow_copy_key(). */
void item_copy_key(const struct item_record *r, uint8_t out[ITEM_COPY_KEY]);

/* Fill in the xattr tag that identifies the item and version of `r`. */
void item_mark(const struct item_record *r, struct xattr_tag *out);

/* Load the base of `copy`; item_record_free(). With `out` NULL, only test that
 * it exists. Returns 0, P2P_ENOENT if it is missing or damaged, or P2P_EIO. */
int item_base_load(struct profiledb *db, const uint8_t copy[ITEM_COPY_KEY],
                   struct item_record **out);

/* Find a copy of `item` whose base is the version `hash`, and write its key to
 * `copy`. Returns false if there is none. */
bool item_base_find(struct profiledb *db, const struct listing *item,
                    const uint8_t hash[32], uint8_t copy[ITEM_COPY_KEY]);

/* Call `found` with the base of each other copy of the item of `r`, or of all
 * its copies if r->directory is NULL. `found` owns each record. */
typedef void (*item_base_cb)(void *arg, struct item_record *base);
void item_base_each(struct profiledb *db, const struct item_record *r,
                    item_base_cb found, void *arg);

/* Like item_base_each(), but passes the current record of each further
 * (secondary) copy of the item. */
void item_each_further(struct profiledb *db, const struct item_record *r,
                       item_base_cb found, void *arg);

void item_base_save(struct profiledb *db, const struct item_record *base);

/* Whether an update has begun to change the files at the path of `row`: a plan,
 * or steps that were carried out, are stored for it. */
bool item_base_has_plan(struct profiledb *db, const struct index_row *row);

/* Duplicate the plan and the finished steps of `from` under the key of `to`,
 * for a copy whose path has changed. */
void item_base_copy_plans(struct profiledb *db, const struct item_record *from,
                          const struct item_record *to);

/* Make `base` the current record of its copy again, with `row` as its row, and
 * delete it as a base. The copy's plan and finished steps stay. */
void item_base_restore(struct profiledb *db, const struct item_record *base,
                       const struct index_row *row);

/* Like item_base_each(), for the bases of all items. */
void item_base_each_of_all(struct profiledb *db, item_base_cb found, void *arg);

/* Delete the base at the path of `r`, with its plan and finished steps. */
void item_base_drop(struct profiledb *db, const struct item_record *r);

/* Store the unfinished download `r` in place of `previous` (may be NULL), which
 * becomes the base if it is complete. Both happen in one commit. Returns 0, or
 * a negative error code with nothing stored. */
int item_begin(struct profiledb *db, const struct item_record *previous,
               const struct item_record *r, struct err *e);

/* Like item_forget(), but a complete download is kept as the base of its
 * path. */
void item_forget_row(struct profiledb *db, struct index_key key);

/* Delete the bases that are 30 days old and whose path is missing. Those on an
 * unmounted disk stay. Worker. */
void item_base_expire(struct profiledb *db);

/* Record, or ask, whether the copy with this key has ever lost the main role.
 * This outlasts its row. */
void item_base_note_demotion(struct profiledb *db,
                             const uint8_t copy[ITEM_COPY_KEY]);
bool item_base_was_main(struct profiledb *db,
                        const uint8_t copy[ITEM_COPY_KEY]);

/* The key of a row about one copy, in a table with rows of other kinds: a short
 * prefix with its NUL, then the copy's key. */
struct copy_row_key {
    uint8_t bytes[16 + ITEM_COPY_KEY];
    size_t size;
};
struct copy_row_key item_base_row_key(const char *prefix,
                                      const uint8_t copy[ITEM_COPY_KEY]);

#endif /* P2P_ENGINE_ITEM_BASE_H */

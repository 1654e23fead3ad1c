/* SPDX-License-Identifier: MIT */
/* item_base: what a place holds of an item while no complete row says so. It is
 * the record of the version that was complete there last: a download starts
 * from it, and it is all that is kept of a forgotten copy.
 *
 * Its key in the table copies is that of its item and place, as for a row. The
 * plans of a copy (update/plan.h) have that key too. Any thread may call.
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

void item_copy_key(const struct item_record *r, uint8_t out[ITEM_COPY_KEY]);

void item_mark(const struct item_record *r, struct xattr_tag *out);

/* P2P_ENOENT when the copy has none. `out` may be NULL. */
int item_base_load(struct profiledb *db, const uint8_t copy[ITEM_COPY_KEY],
                   struct item_record **out);

/* The key of a copy of `item` whose base is this version. */
bool item_base_find(struct profiledb *db, const struct listing *item,
                    const uint8_t hash[32], uint8_t copy[ITEM_COPY_KEY]);

/* Those of the item's other copies; all if `r` has no place. `found` takes
 * each. */
typedef void (*item_base_cb)(void *arg, struct item_record *base);
void item_base_each(struct profiledb *db, const struct item_record *r,
                    item_base_cb found, void *arg);

/* The same for the rows of its further copies. */
void item_each_further(struct profiledb *db, const struct item_record *r,
                       item_base_cb found, void *arg);

void item_base_save(struct profiledb *db, const struct item_record *base);

/* Has an update begun to change the files at the place of `row`? */
bool item_base_has_plan(struct profiledb *db, const struct index_row *row);

/* For a folder that was renamed in its directory. */
void item_base_copy_plans(struct profiledb *db, const struct item_record *from,
                          const struct item_record *to);

/* It becomes the row of its copy; the steps stay. */
void item_base_restore(struct profiledb *db, const struct item_record *base,
                       const struct index_row *row);

/* The bases of all items. */
void item_base_each_of_all(struct profiledb *db, item_base_cb found, void *arg);

/* Together with the steps that were carried out on it. */
void item_base_drop(struct profiledb *db, const struct item_record *r);

/* In one commit, store the unfinished `r` in place of `previous` (may be NULL),
 * which becomes the base if it is complete. */
int item_begin(struct profiledb *db, const struct item_record *previous,
               const struct item_record *r, struct err *e);

/* item_forget(), but a complete download becomes the base of its place. */
void item_forget_row(struct profiledb *db, struct index_key key);

/* Drop those that are a month old and have nothing at their place. Worker. */
void item_base_expire(struct profiledb *db);

#endif /* P2P_ENGINE_ITEM_BASE_H */

/* SPDX-License-Identifier: MIT */
/* olddb: keeps the accounts and groups of the version before 0.1 until their
 * users reclaim them.
 *
 *   before-0.1.db    that version's tracker.db; kept, but not used
 *   old-accounts.db  its names, password hashes, roles and requests, and the
 *                    claims: new ids that may succeed an old one
 *
 * A claim is stored before the new account or group is written, and takes
 * effect once the registry has the new id. So a crash between the two loses
 * nothing. None of this is replicated.
 *
 * Queries return a new JSON array of rows, or NULL after an error, which is
 * logged.
 */
#ifndef P2P_TRACKER_OLDDB_H
#define P2P_TRACKER_OLDDB_H

#include <jansson.h>
#include <stdbool.h>

#include "tracker/state/record.h"

#define OLDDB_FILE "old-accounts.db"

struct err;
struct olddb;
struct registry;

/* Call before store_open(). If DIR/tracker.db is from before 0.1, extract its
 * data and rename it. *out is NULL if there are no old accounts; the other
 * functions accept NULL. Returns 0 or a negative error code. */
int olddb_open(const char *dir, struct olddb **out, struct err *e);
void olddb_close(struct olddb *o);

/* Whether olddb_open() converted the old database in this run. */
bool olddb_is_new(const struct olddb *o);

/* The row {id, password} of the old account with this name. The array is empty
 * if there is none, or its user has already returned. */
json_t *olddb_awaited(struct olddb *o, const struct registry *r,
                      const char *name);
/* Whether that account exists and still has a password to claim it with. */
bool olddb_is_awaited(struct olddb *o, const struct registry *r,
                      const char *name);
/* Record that `new_id` may succeed `old_id`. Returns 0 or P2P_EIO. */
int olddb_claim(struct olddb *o, const char *old_id, const char *new_id,
                struct err *e);

/* Check whether a new account or group may take `name`. Returns 0, P2P_EEXIST
 * if the name is reserved for an old one, or P2P_EIO. If `actor_id` succeeds
 * the owner of the old group, olddb_admit_group() records the claim. */
int olddb_admit_user(struct olddb *o, const struct registry *r,
                     const char *name, const char *id, struct err *e);
int olddb_admit_group(struct olddb *o, const struct registry *r,
                      const char *name, const char *id, const char *actor_id,
                      struct err *e);

/* Find the id of the old account that `u` succeeds; false if there is none. */
bool olddb_predecessor(struct olddb *o, const struct record_user *u,
                       char old_id[RECORD_ID]);
/* The group that succeeds an old group, or NULL. */
const struct record_group *olddb_successor(struct olddb *o,
                                           const struct registry *r,
                                           const char *old_group_id);

/* Erase the password hash of an old account whose user has returned. */
void olddb_drop_password(struct olddb *o, const char *old_user_id);

/* The rows {old_group_id, group, owner, role, message} of the groups that an
 * old user was in or had asked to join. */
json_t *olddb_groups(struct olddb *o, const char *old_user_id);
/* The rows {user, old_user_id, role} of an old group's members and
 * applicants. */
json_t *olddb_members(struct olddb *o, const char *old_group_id);

/* The rows {name, hash} of an old group's first 100 items, by name. */
json_t *olddb_items(struct olddb *o, const char *old_group_id);

/* Returns true only on the first call for this group since olddb_open(). */
bool olddb_is_news(struct olddb *o, const char *old_group_id);

#endif /* P2P_TRACKER_OLDDB_H */

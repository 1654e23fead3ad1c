/* SPDX-License-Identifier: MIT */
/* olddb: the accounts and groups of the version before 0.1, until their people
 * have returned.
 *
 *   before-0.1.db    that version's tracker.db; only kept
 *   old-accounts.db  its names, password hashes, roles and requests, and the
 *                    claims: new ids that may succeed an old one
 *
 * A claim is stored before the account or group is written, and counts once the
 * registry has that id. So a crash between the two loses nothing. None of this
 * is replicated. Results are arrays of rows, and NULL after an error (logged).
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

/* Before store_open(). Sets an old DIR/tracker.db aside. `out` is NULL when
 * there are no old accounts; all functions allow that. */
int olddb_open(const char *dir, struct olddb **out, struct err *e);
void olddb_close(struct olddb *o);

/* Has olddb_open() just set the old database aside? */
bool olddb_is_new(const struct olddb *o);

/* {id, password} of the account of this name, unless it has returned. */
json_t *olddb_awaited(struct olddb *o, const struct registry *r,
                      const char *name);
bool olddb_is_awaited(struct olddb *o, const struct registry *r,
                      const char *name);
int olddb_claim(struct olddb *o, const char *old_id, const char *new_id,
                struct err *e);

/* May this new account or group have the name? P2P_EEXIST if it is reserved.
 * The owner of an old group claims it with this call. */
int olddb_admit_user(struct olddb *o, const struct registry *r,
                     const char *name, const char *id, struct err *e);
int olddb_admit_group(struct olddb *o, const struct registry *r,
                      const char *name, const char *id, const char *actor_id,
                      struct err *e);

/* The old id of an account; false when it has none. */
bool olddb_predecessor(struct olddb *o, const struct record_user *u,
                       char old_id[RECORD_ID]);
const struct record_group *olddb_successor(struct olddb *o,
                                           const struct registry *r,
                                           const char *old_group_id);

/* Forget the password hash of an account that has returned. */
void olddb_drop_password(struct olddb *o, const char *old_user_id);

/* {old_group_id, group, owner, role, message} of each group that the user was
 * in, or had asked for; {user, old_user_id, role} of those of a group. */
json_t *olddb_groups(struct olddb *o, const char *old_user_id);
json_t *olddb_members(struct olddb *o, const char *old_group_id);

/* {name, hash} of its first 100 items. */
json_t *olddb_items(struct olddb *o, const char *old_group_id);

/* True at the first call for this group since the start. */
bool olddb_is_news(struct olddb *o, const char *old_group_id);

#endif /* P2P_TRACKER_OLDDB_H */

/* SPDX-License-Identifier: MIT */
/* upgrade_step: the contract of a migration step, and what steps share.
 *
 * A step runs once for each profile, also for a new one: with the profile
 * locked, before the engine starts, and after the changes of all earlier steps
 * are durable. It may block. upgrade.c commits the rows that it queues; files
 * it must sync itself.
 *
 * A step is repeated after a kill, after a failure, and if a repair of the
 * database loses its mark. So it must leave converted data as it is. */
#ifndef P2P_ENGINE_UPGRADE_STEP_H
#define P2P_ENGINE_UPGRADE_STEP_H

struct err;
struct profile;
struct profiledb;

/* Returns 0, or an error code with `e` set, and then the engine does not start.
 * Damage is no error, since no later start could do better. */
typedef int (*upgrade_step_fn)(struct profile *p, struct err *e);

/* Set `e` for a failed read of the database. Returns P2P_EIO. */
int upgrade_step_unreadable(struct profiledb *db, struct err *e);

#endif /* P2P_ENGINE_UPGRADE_STEP_H */

/* SPDX-License-Identifier: MIT */
/* pre01_groups: migrates groups from before release 0.1 by recreating them. The
 * owner's client writes the first entry of a new membership log, the others ask
 * to join, and the client of the owner or of an admin adds the former members.
 *
 * Only the tracker says who was a member, and that cannot be verified. So its
 * list is fetched once, kept in before-0.1/carried-USER_ID and shown to the
 * user, and only the computer that claimed the old account adds people. The
 * random value of the first entry is a hash of the old group's id, so that
 * nobody is added to a group that was not made as its successor.
 *
 * Each step follows from the membership logs, so the work may be interrupted at
 * any point.
 */
#ifndef P2P_ENGINE_PRE01_GROUPS_H
#define P2P_ENGINE_PRE01_GROUPS_H

#include <stdbool.h>

struct core;
struct err;
struct group;

/* Whether anybody has logged in with this profile since the upgrade. */
bool pre01_groups_has_had_account(const struct core *c);

/* Record that this computer is about to claim an old account at the tracker
 * `pin`. Returns 1 for the first claim, which pre01_groups_drop_claim() may
 * take back, 0 for a later one, or an error code. */
int pre01_groups_note_claim(struct core *c, const char *pin, struct err *e);
void pre01_groups_drop_claim(const struct core *c);

/* Take the migration steps that are due at the tracker `pin`. `cb` (may be
 * NULL) is called once, possibly before this returns. */
void pre01_groups_run(struct core *c, const char *pin, void (*cb)(void *arg),
                      void *arg);

/* If `g` is the successor of an old group, migrate that group's items into it
 * (pre01_items.h). Call this once the user is a member and the tracker has the
 * membership log. */
void pre01_groups_carry(struct core *c, struct group *g);

#endif /* P2P_ENGINE_PRE01_GROUPS_H */

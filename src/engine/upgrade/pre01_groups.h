/* SPDX-License-Identifier: MIT */
/* pre01_groups: migrates groups from before release 0.1 by recreating them. The
 * owner's client writes a first entry, the others ask to join, and the client
 * of the owner or of an admin adds the former members.
 *
 * Who was a member is only the tracker's word. So the list is taken once, kept
 * in before-0.1/carried-USER_ID and shown, and only the computer that claimed
 * the account adds people. The random value of the first entry is a hash of the
 * old group's id: so nobody is added to a group that was not made for it.
 *
 * Each step follows from the histories, so a round may be cut off anywhere.
 */
#ifndef P2P_ENGINE_PRE01_GROUPS_H
#define P2P_ENGINE_PRE01_GROUPS_H

#include <stdbool.h>

struct core;
struct err;
struct group;

/* Has anybody logged in here since the upgrade? */
bool pre01_groups_has_had_account(const struct core *c);

/* This computer is about to claim an account at that tracker. 1 for its first
 * claim, which may be dropped again; else 0 or a code. */
int pre01_groups_note_claim(struct core *c, const char *pin, struct err *e);
void pre01_groups_drop_claim(const struct core *c);

/* Do what is due at that tracker. `cb` (NULL allowed) comes once, perhaps
 * inside this call. */
void pre01_groups_run(struct core *c, const char *pin, void (*cb)(void *arg),
                      void *arg);

/* I am in `g`, and the tracker has its history: bring the old items. */
void pre01_groups_carry(struct core *c, struct group *g);

#endif /* P2P_ENGINE_PRE01_GROUPS_H */

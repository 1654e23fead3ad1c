/* SPDX-License-Identifier: MIT */
/* group: a group as this computer knows it: its history, checked and kept.
 *
 * Nothing else says who is a member, also not whether I am one. Everything but
 * changes works while no tracker answers. The history of a group that I am out
 * of is kept, too: else a tracker could show me an older one.
 *
 *   group.c       all groups, and finding those that are not here yet
 *   chores.c      what is done without being asked
 *   headcheck.c   when a host has to hear the members first
 *   act.c         signing a change, anew when somebody else was faster
 *   groupsync.c   making the tracker's history and ours equal
 *   groupstate.c  the object; taking entries, and noticing two histories
 *   groupnote.c   what only this computer knows of it
 *   groupdamage.c a stored history that is damaged
 *   groupplace.c  its tracker
 *   groupnews.c   what people are told of it
 *
 * A group lives until group_forget_all(); who waits for it is told then.
 */
#ifndef P2P_ENGINE_GROUP_H
#define P2P_ENGINE_GROUP_H

#include <jansson.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "engine/group/history/groupnote.h"
#include "engine/group/history/groupwait.h"

struct cert;
struct chronicle;
struct core;
struct entry;
struct group;
struct history;
struct membership;
struct roster;
struct roster_member;

/* ---- All groups ---------------------------------------------------------- */

/* Read what the profile keeps for who is logged in; and forget it again. */
void group_load_all(struct core *c);
void group_forget_all(struct core *c);

/* One that I am in, by its name or id; or NULL. */
struct group *group_find(struct core *c, const char *name);
struct group *group_find_id(struct core *c, const char *id);

/* Whether this computer has the history of a group called `name`, also of one
 * that the user has left or was removed from. */
bool group_was_known(const struct core *c, const char *name);

/* The same as group_find(), from the tracker when it is not here; `cb` may run
 * inside this call. P2P_EIO while its history is damaged. */
void group_need(struct core *c, const char *name, group_ready_cb cb, void *arg);

/* Forget what `arg` waits for with group_need() and group_sync(). */
void group_forget_waiter(struct core *c, const void *arg);

/* The group of a history that the tracker showed or took; `h` is taken over. */
struct group *group_adopt(struct core *c, const char *pin, struct history *h);

/* Find all my groups at the trackers, make them equal there, and put my newest
 * card into each. `cb` (NULL allowed) comes once, whatever went wrong. */
void group_sync_all(struct core *c, void (*cb)(void *arg), void *arg);

/* The same at a new connection, to a tracker that may have lost anything. */
void group_session_ready(struct core *c, const char *pin);

/* Trackers have come or gone: look for those that have other addresses. */
void group_follow_all(struct core *c);

/* The notice group.entry. */
void group_push(struct core *c, const char *pin, json_t *params);

/* ---- One of them --------------------------------------------------------- */

const char *group_name(const struct group *g); /* its label: route.h */
const char *group_pin(const struct group *g);  /* of its tracker */
const char *group_id(const struct group *g);   /* 32 digits */
/* "USER_ID/GROUP_ID": of its rows in profile.db, and its directory in groups/
 */
const char *group_key(const struct group *g);
const char *group_root_pem(const struct group *g);

/* All borrowed, until the group changes. */
const struct roster *group_roster(const struct group *g);
const struct history *group_history(const struct group *g);
struct chronicle *group_chronicle(const struct group *g);
struct membership *group_membership(const struct group *g);

/* Its roster is not to be relied on: groupdamage.h. */
bool group_is_damaged(const struct group *g);

/* The tracker has another history: nothing may be written to it. */
bool group_is_parted(const struct group *g);

/* Give this member nothing more, and take him out when the tracker answers.
 * False when there is no such member below me. */
bool group_suspend(struct group *g, const char *name);

/* The first entry of another history that somebody shows, and that no owner has
 * settled; or NULL. */
const char *group_quarrel(const struct group *g);

/* Ask the tracker what is new, and hand over what it lacks. `cb` may be NULL,
 * and may run inside this call. */
void group_sync(struct group *g, group_ready_cb cb, void *arg);

/* An unknown key was met, which may be new: the same, but not often. */
void group_doubt(struct group *g);

/* Entries of the member `who`, from number `from` on; they are taken over, the
 * array is not. P2P_EAGAIN: they follow nothing that is known here. */
int group_offer(struct group *g, const char *who, uint32_t from,
                struct entry **entries, size_t count);

/* Keep this, and show it to peers instead of a certificate of our own making.
 */
void group_set_certificate(struct group *g, const struct cert *own);

bool group_is_hidden(const struct group *g);

/* Be out of a group whose tracker will never take that as a change; or not any
 * more. */
void group_set_abandoned(struct group *g, bool is_abandoned);

#endif /* P2P_ENGINE_GROUP_H */

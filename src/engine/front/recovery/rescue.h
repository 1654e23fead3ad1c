/* SPDX-License-Identifier: MIT */
/* rescue: advises an owner or admin whose group has lost its tracker. It
 * suggests moving the group, and before the move shows a review: the members,
 * the last change, and who confirms that the membership log is current.
 *
 * Confirmations from the helper, or from people whom the helper admitted, do
 * not count. The review is no proof: a removed admin can invent members who
 * confirm each other, the helper can withhold addresses, and members behind NAT
 * cannot be asked. A move with an outdated log forks the group. */
#ifndef P2P_ENGINE_RESCUE_H
#define P2P_ENGINE_RESCUE_H

#include <stdbool.h>
#include <stdint.h>

struct card;
struct command;
struct core;
struct group;
struct rows;

/* Days without an answer from the tracker, after which a move is suggested. */
enum { RESCUE_DAYS = 3 };

/* Record that the membership log of `g` came from this member (the helper),
 * through the tracker `pin`. The helper does not count as confirming that
 * log. */
void rescue_set_helper(struct group *g, const char *user_id, const char *pin);
/* Returns the helper's card, or NULL if there was none or the group has moved
 * since. */
const struct card *rescue_helper(const struct group *g);

/* Returns why the group must not move to the tracker `pin`, namely that it
 * belongs to a helper who is no longer a member; free() it. NULL if the move is
 * allowed. */
char *rescue_refusal(const struct group *g, const char *pin);

/* Send `request` the review of `g` as a warning of the kind `word`, and record
 * it as seen. Call trackerless_poll() first. */
void rescue_warn(struct core *c, uint64_t request, const char *word,
                 struct group *g);

/* Whether the membership log came from a helper, and the user has not been
 * shown a review of its current state. */
bool rescue_is_unseen(const struct group *g);

/* The command `ask_members`: poll the members, and reply with the review as
 * fields. */
void rescue_ask_members(struct core *c, const struct command *command);

/* Returns a sentence that says what only the group's owners can do, or NULL if
 * the user is an owner; free() it. */
char *rescue_owner_limits(const struct group *g);

/* Whether to suggest a move: the group's tracker has not answered for
 * RESCUE_DAYS, and the user is an admin or owner. */
bool rescue_is_due(const struct core *c, const struct group *g);

/* Warn of each group for which rescue_is_due(), at most once a day. Call it
 * when trackers come or go. */
void rescue_offer(struct core *c);

/* If the user is an owner or admin of any group, add the field "recovery",
 * which says whether the recovery note works without the tracker, and
 * "recovery_holders" if any members can help. */
void rescue_describe(struct core *c, struct rows *rows);

#endif /* P2P_ENGINE_RESCUE_H */

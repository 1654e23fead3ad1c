/* SPDX-License-Identifier: MIT */
/* rescue: what an owner or admin is told of a group whose tracker is gone.
 */
#ifndef P2P_ENGINE_RESCUE_H
#define P2P_ENGINE_RESCUE_H

#include <stdbool.h>
#include <stdint.h>

struct card;
struct command;
struct core;
struct group;
struct rows;

enum { RESCUE_DAYS = 3 /* of silence, after which the move is offered */ };

/* This member has shown us the group, at the tracker `pin`, and so is no
 * witness for its history. */
void rescue_set_helper(struct group *g, const char *user_id, const char *pin);
const struct card *rescue_helper(const struct group *g); /* NULL after a move */

/* Why the group must not move to this tracker, in new memory; or NULL. */
char *rescue_refusal(const struct group *g, const char *pin);

/* After trackerless_poll(): a warning with the members, the last change and who
 * confirms it. */
void rescue_warn(struct core *c, uint64_t request, const char *word,
                 struct group *g);

/* It came from a helper, and has changed since it was reported last. */
bool rescue_is_unseen(const struct group *g);

/* The command ask_members: the same as fields. */
void rescue_ask_members(struct core *c, const struct command *command);

/* A sentence in new memory; NULL for an owner. */
char *rescue_owner_limits(const struct group *g);

/* Has its tracker been silent for so long, and may the user move it? */
bool rescue_is_due(const struct core *c, const struct group *g);

/* Trackers have come or gone: offer moves, once a day for a group. */
void rescue_offer(struct core *c);

/* For an owner or admin, add the fields "recovery" and "recovery_holders". */
void rescue_describe(struct core *c, struct rows *rows);

#endif /* P2P_ENGINE_RESCUE_H */

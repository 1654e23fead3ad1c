/* SPDX-License-Identifier: MIT */
/* headcheck: after a start or a resume from sleep, the host of a group's
 * tracker asks members for the heads of their membership logs before it signs
 * any entry automatically. The group may have moved to another tracker
 * meanwhile, which the host's own tracker cannot know. trackerless_poll.c
 * contacts the members. */
#ifndef P2P_ENGINE_HEADCHECK_H
#define P2P_ENGINE_HEADCHECK_H

#include <stdbool.h>

struct group;

/* Whether this computer has yet to do that check for `g`. */
bool headcheck_is_due(const struct group *g);

/* End the check, because the members have answered or timed out. Starts a sync
 * of the group, so that postponed work continues. */
void headcheck_end(struct group *g);

/* Require a new check, because this computer has changed networks and may reach
 * more members. */
void headcheck_reset(struct group *g);

#endif /* P2P_ENGINE_HEADCHECK_H */

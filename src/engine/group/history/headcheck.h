/* SPDX-License-Identifier: MIT */
/* headcheck: after a start or waking, the host of a group's tracker asks
 * members for the heads of their histories before it signs anything unasked.
 * The group may have moved meanwhile, which its own tracker cannot know.
 * trackerless_poll.c makes the calls.
 */
#ifndef P2P_ENGINE_HEADCHECK_H
#define P2P_ENGINE_HEADCHECK_H

#include <stdbool.h>

struct group;

bool headcheck_is_due(const struct group *g);

/* The members have answered, or had their time; what waited goes on. */
void headcheck_end(struct group *g);

/* This computer is in another network, where more of them may answer. */
void headcheck_reset(struct group *g);

#endif /* P2P_ENGINE_HEADCHECK_H */

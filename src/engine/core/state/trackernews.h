/* SPDX-License-Identifier: MIT */
/* trackernews: tells the user what happens to the trackers of the list: one is
 * lost, is back, shows another certificate, or has another time than this
 * computer. Each is told once.
 */
#ifndef P2P_ENGINE_TRACKERNEWS_H
#define P2P_ENGINE_TRACKERNEWS_H

#include "engine/core/session/uplink.h"

struct core;
struct trackernews;

/* Keeps `c`. */
struct trackernews *trackernews_new(struct core *c);
void trackernews_free(struct trackernews *n);

/* The session's state has changed: compare it with the last look. */
void trackernews_update(struct trackernews *n);

/* What a tracker says of the account. */
void trackernews_account(struct trackernews *n, const struct uplink *u,
                         const struct greeting *g);

/* The DHT is about to be used for the first time. */
void trackernews_tell_dht(void *core);

/* The same in advance, for a group whose tracker has a name: the first call may
 * come when nobody is at the computer. */
void trackernews_foretell_dht(struct core *c, const char *pin,
                              const char *group);

/* This computer is about to publish its own name there, for that group. */
void trackernews_tell_dht_name(struct core *c, const char *group);

#endif /* P2P_ENGINE_TRACKERNEWS_H */

/* SPDX-License-Identifier: MIT */
/* trackerless_poll: fetches the members' copies of a group's membership log
 * before a decision, while the tracker is offline. */
#ifndef P2P_ENGINE_TRACKERLESS_POLL_H
#define P2P_ENGINE_TRACKERLESS_POLL_H

#include <stdbool.h>

#include "engine/group/history/groupwait.h"

struct lan;

/* Calls up to TRACKERLESS_CANDIDATES members, admins first. `cb` comes once,
 * after TRACKERLESS_HOLD_MS at most; inside this call only when `l` is NULL. It
 * gets P2P_ECANCELED when the engine stops, P2P_EACCES when we are out. */
void trackerless_poll(struct lan *l, const struct group *g, group_ready_cb cb,
                      void *arg);

/* Is a talk open in which this key has shown the same history as ours? */
bool trackerless_poll_agrees(const struct lan *l, const struct group *g,
                             const char *key);

/* The talks were ended, so each poll gets its time anew. */
void trackerless_poll_restart(struct lan *l);

void trackerless_poll_open(struct lan *l);
void trackerless_poll_close(struct lan *l);

#endif /* P2P_ENGINE_TRACKERLESS_POLL_H */

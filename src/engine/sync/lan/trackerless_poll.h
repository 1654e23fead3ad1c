/* SPDX-License-Identifier: MIT */
/* trackerless_poll: fetches the members' copies of a group's membership log
 * before a decision, while the tracker is offline. */
#ifndef P2P_ENGINE_TRACKERLESS_POLL_H
#define P2P_ENGINE_TRACKERLESS_POLL_H

#include <stdbool.h>

#include "engine/group/history/groupwait.h"

struct lan;

/* Dial up to TRACKERLESS_CANDIDATES members of `g`, highest role first, and
 * call `cb` once when those who can be reached have sent their logs, or after
 * TRACKERLESS_HOLD_MS. `cb` runs inside this call only if `l` is NULL. Its code
 * is 0, P2P_ECANCELED if the engine stops, or P2P_EACCES if we have left the
 * group. */
void trackerless_poll(struct lan *l, const struct group *g, group_ready_cb cb,
                      void *arg);

/* Whether the member with this key is connected and has shown the same
 * membership log as ours. */
bool trackerless_poll_agrees(const struct lan *l, const struct group *g,
                             const char *key);

/* Restart the timeout of each poll, after all connections were closed. */
void trackerless_poll_restart(struct lan *l);

void trackerless_poll_open(struct lan *l);
void trackerless_poll_close(struct lan *l);

#endif /* P2P_ENGINE_TRACKERLESS_POLL_H */

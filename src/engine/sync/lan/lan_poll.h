/* SPDX-License-Identifier: MIT */
/* lan_poll: ask the members of a group for their histories, and wait for them.
 */
#ifndef P2P_ENGINE_LAN_POLL_H
#define P2P_ENGINE_LAN_POLL_H

#include <stdbool.h>

#include "engine/group/history/groupwait.h"

struct lan;

/* Calls up to LAN_CANDIDATES members, admins first. `cb` comes once, after
 * LAN_HOLD_MS at most; inside this call only when `l` is NULL. It gets
 * P2P_ECANCELED when the engine stops, P2P_EACCES when we are out. */
void lan_poll(struct lan *l, const struct group *g, group_ready_cb cb,
              void *arg);

/* Is a talk open in which this key has shown the same history as ours? */
bool lan_poll_agrees(const struct lan *l, const struct group *g,
                     const char *key);

/* The talks were ended, so each poll gets its time anew. */
void lan_poll_restart(struct lan *l);

void lan_poll_open(struct lan *l);
void lan_poll_close(struct lan *l);

#endif /* P2P_ENGINE_LAN_POLL_H */

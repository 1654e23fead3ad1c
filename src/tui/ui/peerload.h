/* SPDX-License-Identifier: MIT */
/* peerload: when the screen warns of a peer's load. */
#ifndef P2P_TUI_PEERLOAD_H
#define P2P_TUI_PEERLOAD_H

/* Percent. The engine's 100 is two seconds of others' requests (swarm_view.c),
 * and takers that fill a line keep one second queued (PACE_AHEAD_MS). */
enum { PEERLOAD_BUSY = 50 };

#endif /* P2P_TUI_PEERLOAD_H */

/* SPDX-License-Identifier: MIT */
/* busy: how busy we are with an item, told to those who want it (p2p_load), so
 * that they ask first who will bring it soonest.
 */
#ifndef P2P_ENGINE_BUSY_H
#define P2P_ENGINE_BUSY_H

struct swarm;

void busy_tick(struct swarm *s);

#endif /* P2P_ENGINE_BUSY_H */

/* SPDX-License-Identifier: MIT */
/* statusarchive: the note for a copy with --keep whose trash has grown large,
 * since its replaced files never expire. */
#ifndef P2P_ENGINE_STATUSARCHIVE_H
#define P2P_ENGINE_STATUSARCHIVE_H

struct core;
struct rows;

void statusarchive_add(struct core *c, struct rows *list);

#endif /* P2P_ENGINE_STATUSARCHIVE_H */

/* SPDX-License-Identifier: MIT */
/* statusarchive: the notes about files that --keep has archived in the trash:
 * that they take much room, and that a setting has deleted some. */
#ifndef P2P_ENGINE_STATUSARCHIVE_H
#define P2P_ENGINE_STATUSARCHIVE_H

struct core;
struct rows;

void statusarchive_add(struct core *c, struct rows *list);

#endif /* P2P_ENGINE_STATUSARCHIVE_H */

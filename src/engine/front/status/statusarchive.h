/* SPDX-License-Identifier: MIT */
/* statusarchive: the status notes about files that --keep has archived in the
 * trash: that they use a lot of disk space, or that a trash setting has deleted
 * some of them. */
#ifndef P2P_ENGINE_STATUSARCHIVE_H
#define P2P_ENGINE_STATUSARCHIVE_H

struct core;
struct rows;

void statusarchive_add(struct core *c, struct rows *list);

#endif /* P2P_ENGINE_STATUSARCHIVE_H */

/* SPDX-License-Identifier: MIT */
/* statusarchive: the status note that the files which --keep has archived in
 * the trash use a lot of disk space. */
#ifndef P2P_ENGINE_STATUSARCHIVE_H
#define P2P_ENGINE_STATUSARCHIVE_H

struct core;
struct rows;

void statusarchive_add(struct core *c, struct rows *list);

#endif /* P2P_ENGINE_STATUSARCHIVE_H */

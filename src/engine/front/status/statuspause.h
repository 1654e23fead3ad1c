/* SPDX-License-Identifier: MIT */
/* statuspause: the status notes for `pause --all` and for rate limits that are
 * set to paused. They explain why the affected transfers wait. */
#ifndef P2P_ENGINE_STATUSPAUSE_H
#define P2P_ENGINE_STATUSPAUSE_H

struct core;
struct rows;

void statuspause_add(const struct core *c, struct rows *list);

#endif /* P2P_ENGINE_STATUSPAUSE_H */

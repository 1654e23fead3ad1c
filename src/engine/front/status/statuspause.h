/* SPDX-License-Identifier: MIT */
/* statuspause: the notes for `pause --all`, and for the paused limits that are
 * in force. They explain every transfer that waits for them. */
#ifndef P2P_ENGINE_STATUSPAUSE_H
#define P2P_ENGINE_STATUSPAUSE_H

struct core;
struct rows;

void statuspause_add(const struct core *c, struct rows *list);

#endif /* P2P_ENGINE_STATUSPAUSE_H */

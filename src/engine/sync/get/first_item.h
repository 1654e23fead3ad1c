/* SPDX-License-Identifier: MIT */
/* first_item: lets `get` on a terminal wait while its group has no items. A
 * first `share` prints the friend's command before it has hashed its files. */
#ifndef P2P_ENGINE_FIRST_ITEM_H
#define P2P_ENGINE_FIRST_ITEM_H

struct command;
struct core;

/* Calls downloadcmd_run(), at once or after that wait. */
void first_item_get(struct core *c, const struct command *command);

/* Call when the file list of some group has changed. */
void first_item_check(struct core *c);

/* Call after a new connection to the group's tracker, whose notices may have
 * been missed. */
void first_item_refresh(struct core *c, const char *group);

#endif /* P2P_ENGINE_FIRST_ITEM_H */

/* SPDX-License-Identifier: MIT */
/* grouplist: the tables of groups, requests and members, for commands and for a
 * screen that watches.
 *
 * Who is in my groups, and as what, is taken from their histories. The tracker
 * adds what only it knows: who is online, who asks, and the groups of others.
 */
#ifndef P2P_ENGINE_GROUPLIST_H
#define P2P_ENGINE_GROUPLIST_H

#include <jansson.h>

struct core;
struct command;
struct group;
struct grouplist;

struct grouplist *grouplist_new(struct core *c);
void grouplist_free(struct grouplist *l);

void grouplist_groups(struct core *c,
                      const struct command *command); /* all, or mine */
void grouplist_requests(struct core *c, const struct command *command);
void grouplist_members(struct core *c, const struct command *command);

/* Post the tables soon, with what else changes meanwhile: as they are known, or
 * after the tracker was asked anew. */
void grouplist_show(struct grouplist *l);
void grouplist_refresh(struct grouplist *l);

/* The one or the other, as a change of this group needs. */
void grouplist_changed(struct grouplist *l, const struct group *g);

void grouplist_presence(struct grouplist *l,
                        json_t *notice); /* group.presence */

/* A screen shows this group now (NULL: none), and wants its members. */
void grouplist_watch(struct grouplist *l, const char *group);

#endif /* P2P_ENGINE_GROUPLIST_H */

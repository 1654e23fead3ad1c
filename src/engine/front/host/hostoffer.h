/* SPDX-License-Identifier: MIT */
/* hostoffer: brings together a group that meets at a laptop, and a member
 * whose computer is always on (group.hosts in p2p-protocol(7)).
 *
 * That member and the admins are told once of 'host start'. Its tracker is then
 * offered to the admins, who move the group with movecmd.h or decline.
 */
#ifndef P2P_ENGINE_HOSTOFFER_H
#define P2P_ENGINE_HOSTOFFER_H

struct core;
struct group;
struct hosting;
struct hostoffer;
struct rows;

struct hostoffer *hostoffer_new(struct core *c, const struct hosting *hosting);
void hostoffer_free(struct hostoffer *o); /* after the session */

/* The group, its tracker or ours may have changed. */
void hostoffer_look(struct hostoffer *o, struct group *g);

/* Ask again: for all groups, or whether the offer for this one still stands. */
void hostoffer_refresh(struct hostoffer *o, const char *group);

/* The notification group.hosts. */
void hostoffer_notified(struct hostoffer *o);

/* Add the field "offer", if there is something to say. */
void hostoffer_describe(const struct hostoffer *o, struct rows *rows);

#endif /* P2P_ENGINE_HOSTOFFER_H */

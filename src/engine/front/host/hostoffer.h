/* SPDX-License-Identifier: MIT */
/* hostoffer: brings together a group that meets at a laptop, and a member
 * whose computer is always on (group.hosts in p2p-protocol(7)).
 *
 * That member is told once of 'host start'. Its tracker is then offered to the
 * laptop's user, who moves the group with movecmd.h or declines.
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

/* Ask again for the groups that meet here: that of this name, or all. */
void hostoffer_refresh(struct hostoffer *o, const char *group);

/* Add the field "offer", if there is something to say. */
void hostoffer_describe(const struct hostoffer *o, struct rows *rows);

#endif /* P2P_ENGINE_HOSTOFFER_H */

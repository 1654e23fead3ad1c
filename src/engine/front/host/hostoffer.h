/* SPDX-License-Identifier: MIT */
/* hostoffer: finds a better host for a group whose tracker runs on a laptop,
 * namely a member whose computer is always on (group.hosts in p2p-protocol(7)).
 *
 * That member and the admins are each told once about `host start`. When the
 * member runs it, the new tracker is offered to the admins, who move the group
 * (movecmd.h) or decline.
 */
#ifndef P2P_ENGINE_HOSTOFFER_H
#define P2P_ENGINE_HOSTOFFER_H

struct core;
struct group;
struct hosting;
struct hostoffer;
struct rows;

struct hostoffer *hostoffer_new(struct core *c, const struct hosting *hosting);
void hostoffer_free(struct hostoffer *o); /* call after the session is freed */

/* Send this computer's offer for `g` to the group's tracker and ask for those
 * of others, if this computer is involved. Call it when the group, its tracker
 * or the tracker hosted here may have changed. */
void hostoffer_look(struct hostoffer *o, struct group *g);

/* Call hostoffer_look() for every group if `group` is NULL. Otherwise call it
 * for that group only, and only if advice about it is being shown. */
void hostoffer_refresh(struct hostoffer *o, const char *group);

/* Handle the notification group.hosts. */
void hostoffer_notified(struct hostoffer *o);

/* Add the field "offer" with the advice for the first group that has any. */
void hostoffer_describe(const struct hostoffer *o, struct rows *rows);

#endif /* P2P_ENGINE_HOSTOFFER_H */

/* SPDX-License-Identifier: MIT */
/* active_copy: chooses which local copy of a version joins the swarm (index.h).
 * Peers request a version by its infohash, so only one copy can. */
#ifndef P2P_ENGINE_ACTIVE_COPY_H
#define P2P_ENGINE_ACTIVE_COPY_H

struct core;
struct active_copy;

/* Open it after the rows are loaded. It observes the index by itself. */
struct active_copy *active_copy_open(struct core *c);
void active_copy_close(struct active_copy *s);

/* Choose again for items called `name`, whose entry in the group's file list
 * has changed. */
void active_copy_note(struct active_copy *s, const char *name);

#endif /* P2P_ENGINE_ACTIVE_COPY_H */

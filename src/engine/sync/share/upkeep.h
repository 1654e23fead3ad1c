/* SPDX-License-Identifier: MIT */
/* upkeep: what is on this computer stays in its group's list.
 *
 * A complete copy is signed anew when its signer has left or has another key,
 * and what a tracker has lost is brought back. Own files are seen to at once,
 * those of others after a random wait, so that mostly one holder does it.
 * Items that are away get their turn when they are back.
 */
#ifndef P2P_ENGINE_UPKEEP_H
#define P2P_ENGINE_UPKEEP_H

struct core;
struct upkeep;

enum {
    UPKEEP_MEMBER_MS = 1000, /* the longest wait grows so with each member */
    UPKEEP_WAIT_MS = 60000,  /* up to this; also after a busy tracker */
    UPKEEP_PARALLEL = 32,    /* writes under way for a group */
};

struct upkeep *upkeep_new(struct core *c);
void upkeep_free(struct upkeep *u); /* Before the filelist; NULL is allowed. */

/* The history of the group has changed, or the tracker may have. */
void upkeep_look(struct upkeep *u, const char *group);

/* `cb` runs once, when all is done that is done at once; perhaps inside. */
void upkeep_wait(struct upkeep *u, void (*cb)(void *arg), void *arg);

#endif /* P2P_ENGINE_UPKEEP_H */

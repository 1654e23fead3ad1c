/* SPDX-License-Identifier: MIT */
/* act: changing a group: sign an entry, and have the tracker take it.
 *
 * When somebody else was faster it is signed anew, as long as the person whom
 * it is about is what he was when it was decided. It counts here only when the
 * tracker has it, so that two who act at once make one history. Where there
 * are two already, removals, cards and settles count at once.
 */
#ifndef P2P_ENGINE_ACT_H
#define P2P_ENGINE_ACT_H

#include "engine/group/history/groupwait.h"
#include "trust/entry.h"

struct act_order {
    enum entry_act act;
    const char *argument[ENTRY_ARGUMENTS]; /* NULL after the last */
    const char *about;                     /* id of the person; or NULL */
    const struct key *key;                 /* NULL: my member key */
    const char *invitation; /* whose key that is, as a line names it; or NULL */
    const char *refuge; /* pin of a tracker to write to, instead of its own */
};

/* Acts of a group are done in their order; all of `order` is copied. `cb` may
 * be NULL, and may run inside this call. */
void act_start(struct group *g, const struct act_order *order,
               group_ready_cb cb, void *arg);

/* Put my newest card into the group, unless it is there. */
void act_renew_card(struct group *g, group_ready_cb cb, void *arg);

void act_cancel_all(struct group *g);

#endif /* P2P_ENGINE_ACT_H */

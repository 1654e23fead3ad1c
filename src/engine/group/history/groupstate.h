/* SPDX-License-Identifier: MIT */
/* groupstate: a group's life, and what follows from each new entry. */
#ifndef P2P_ENGINE_GROUPSTATE_H
#define P2P_ENGINE_GROUPSTATE_H

#include "engine/group/history/group_parts.h"
#include "engine/group/history/groupnote.h"

/* `h` is taken over; it is from the tracker with `pin`, or (NULL) from the
 * profile. Nobody else knows of the group before groupstate_publish(). */
struct group *groupstate_new(struct core *c, struct history *h,
                             const char *pin);
void groupstate_free(struct group *g);

/* Keep it, and let connections and lists follow. */
void groupstate_publish(struct group *g);

/* Ends the damage of a history that is whole again. `is_of_tracker`: the
 * tracker has just shown the same. False while it is damaged. */
bool groupstate_repair(struct group *g, bool is_of_tracker);

struct suspension groupstate_suspension(const struct group *g);

/* He gets nothing from here, and is taken out when the tracker answers. */
void groupstate_suspend(struct group *g, const struct card *whom);

/* As group_offer(); `who` is NULL for the tracker. HISTORY_PARTED when they are
 * of another history and ours stays. */
int groupstate_take(struct group *g, const char *who, uint32_t from,
                    struct entry **entries, size_t count, struct err *e);

#endif /* P2P_ENGINE_GROUPSTATE_H */

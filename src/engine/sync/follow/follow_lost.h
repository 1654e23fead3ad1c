/* SPDX-License-Identifier: MIT */
/* follow_lost: the copies that have vanished together with their directory.
 * `follow --into` has them downloaded again; a running rule never does. A copy
 * that was deleted from a directory that stayed is not lost. */
#ifndef P2P_ENGINE_FOLLOW_LOST_H
#define P2P_ENGINE_FOLLOW_LOST_H

#include "engine/sync/follow/follow_rule.h"

struct follow_losses;
struct profiledb;

/* List the main downloads of `item`, or with NULL of the group, that a rule
 * with the directory `top` may have lost. */
struct follow_losses *follow_lost_list(struct follows *all, const char *group,
                                       const struct listing *item,
                                       const char *top);
void follow_lost_free(struct follow_losses *losses); /* NULL is allowed */

/* Find out which of them are lost. None is while the disk of `top` is missing.
 * Blocks. */
void follow_lost_search(struct follow_losses *losses, struct profiledb *db);

/* Forget the lost copies, so that the new rule `r` downloads their items. */
void follow_lost_forget(struct follow_rule *r,
                        const struct follow_losses *losses);

#endif /* P2P_ENGINE_FOLLOW_LOST_H */

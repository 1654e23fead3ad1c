/* SPDX-License-Identifier: MIT */
/* follow_accepted: the served files that a screen has asked for, and that have
 * not arrived yet. Their --once rule (served_subtree.h) does not give up when
 * it has to wait, and is made again after a restart. It fetches each of these
 * files once, and no others. */
#ifndef P2P_ENGINE_FOLLOW_ACCEPTED_H
#define P2P_ENGINE_FOLLOW_ACCEPTED_H

#include "engine/sync/follow/follow_rule.h"

struct catalog;

/* Store the files of `k` that the rule covers, resume those that are paused,
 * and set `r->wanted` and `r->accepted`, which is for free(). */
void follow_accepted_store(struct follow_rule *r, const struct catalog *k,
                           bool adopts);
/* Store this entry of `r->wanted` again, or that it is gone. */
void follow_accepted_store_file(const struct follow_rule *r, const char *by,
                                const char *name);
/* Delete what is stored, before the rule ends for good. */
void follow_accepted_delete(struct follow_rule *r);

/* Make the rules for the stored files. They have no `events` yet. */
void follow_accepted_load_all(struct follows *all);

/* If a screen has asked for the pending download `row` as a served file,
 * returns the directory of that request. Otherwise, or for NULL, NULL. */
const char *follow_accepted_directory(const struct core *c,
                                      const struct index_row *row);

/* Tell the result of a rule whose command has been answered. `why` is NULL for
 * a success. */
void follow_accepted_tell(const struct follow_rule *r, const char *why);

#endif /* P2P_ENGINE_FOLLOW_ACCEPTED_H */

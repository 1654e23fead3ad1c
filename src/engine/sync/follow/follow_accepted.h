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
 * and set `r->accepted`. */
void follow_accepted_store(struct follow_rule *r, const struct catalog *k,
                           bool adopts);
/* Delete what is stored, before the rule ends for good. */
void follow_accepted_delete(struct follow_rule *r);
void follow_accepted_free(struct follow_accepted *a); /* NULL is allowed. */

/* Make the rules for the stored files. */
void follow_accepted_load_all(struct follows *all);

/* The next functions also take a rule without `accepted`. */

/* Whether the item has arrived before, or was never asked for. */
bool follow_accepted_excludes(const struct follow_item *i);
/* The item has arrived, or the user has removed it. */
void follow_accepted_finish(const struct follow_item *i);

/* Whether `row` is in the rule's directory, and of a file that it waits for. */
bool follow_accepted_awaits(const struct follow_rule *r,
                            const struct index_row *row);

/* Note that the user is removing `row`, or whether its pending download is
 * paused. Rows that the rule does not wait for are ignored. */
void follow_accepted_note_removal(struct follow_rule *r,
                                  const struct index_row *row);
void follow_accepted_note_pause(struct follow_rule *r,
                                const struct index_row *row);
bool follow_accepted_is_removed(const struct follow_item *i);
bool follow_accepted_is_paused(const struct follow_item *i);

/* Whether the user has removed a file before it arrived. */
bool follow_accepted_is_canceled(const struct follow_rule *r);

/* Tell the result of a rule whose command has been answered. `why` is NULL for
 * a success. */
void follow_accepted_tell(const struct follow_rule *r, const char *why);

#endif /* P2P_ENGINE_FOLLOW_ACCEPTED_H */

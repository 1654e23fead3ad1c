/* SPDX-License-Identifier: MIT */
/* rule_target: finds the copy that a rule is concerned with. Its public
 * functions are declared in local_copies.h. */
#ifndef P2P_ENGINE_RULE_TARGET_H
#define P2P_ENGINE_RULE_TARGET_H

#include <stdbool.h>

struct followed_copy;
struct index_row;
struct listing;
struct rule_request;
struct rule_terms;

/* Whether `row` lies where the rule would put it, or is its directory itself.
 */
bool rule_target_is_in_directory(const struct rule_terms *terms,
                                 const struct index_row *row);

/* The stored rule that is responsible for the item, or NULL. */
const struct rule_terms *rule_target_stored_rule(const struct rule_request *q);

/* Whether that rule is for another directory. */
bool rule_target_has_rule_elsewhere(const struct rule_request *q);

/* For a rule that stays in its directory: whether the download of `l` concerns
 * a secondary copy. `copy` is the one that is there, or NULL. */
bool rule_target_is_secondary(const struct rule_request *q,
                              const struct listing *l,
                              const struct index_row *copy);

/* Fills in what `row` itself says. `directory` is the rule's, or NULL. */
void rule_target_describe(const struct index_row *row, const char *directory,
                          struct followed_copy *copy);

#endif /* P2P_ENGINE_RULE_TARGET_H */

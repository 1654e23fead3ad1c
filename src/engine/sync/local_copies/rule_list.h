/* SPDX-License-Identifier: MIT */
/* rule_list: the rules that are in force, and which of them cover an item. Its
 * public functions are declared in local_copies.h. */
#ifndef P2P_ENGINE_RULE_LIST_H
#define P2P_ENGINE_RULE_LIST_H

#include <stdbool.h>

struct index_row;
struct local_copies;
struct rule_terms;

/* Whether any rule covers the item of `row`. */
bool rule_list_covers(const struct local_copies *all,
                      const struct index_row *row);

/* Whether a stored rule covers that item, and `directory` lies outside the
 * directories of all such rules. */
bool rule_list_is_outside(const struct local_copies *all,
                          const struct index_row *row, const char *directory);

/* The stored rule that is responsible for an item in the group of `terms`, or
 * NULL. A rule for the item overrides the rule for its group. */
const struct rule_terms *rule_list_find_stored(const struct local_copies *all,
                                               const struct rule_terms *terms,
                                               const char *by,
                                               const char *name);

#endif /* P2P_ENGINE_RULE_LIST_H */

/* SPDX-License-Identifier: MIT */
/* plan_target: which copy a request means, and which role a new copy gets. No
 * I/O. Each search returns one of `f->copies`, or NULL. */
#ifndef P2P_ENGINE_PLAN_TARGET_H
#define P2P_ENGINE_PLAN_TARGET_H

#include "engine/sync/local_copies/plan_facts.h"

/* Whether the request is for the copy at its destination, not the main copy. */
bool plan_target_names_path(enum copy_target target);

bool plan_target_is_at_destination(const struct copy_facts *copy);

/* The main copy that has the wanted version. It may be another author's. */
const struct copy_facts *plan_target_current(const struct item_facts *f);

/* The item's newest main copy that is not an original. */
const struct copy_facts *plan_target_main_download(const struct item_facts *f);

/* The main copy of another version that the request would update. */
const struct copy_facts *plan_target_older(const struct item_facts *f);

/* The main copy that the request concerns: the current or the older one, or
 * without a file list the one that has the typed name. */
const struct copy_facts *plan_target_main(const struct item_facts *f);

/* The secondary copy at a named destination. */
const struct copy_facts *plan_target_secondary(const struct item_facts *f);

/* The copy that the request means, given the role that it plans. */
const struct copy_facts *plan_target_copy(const struct item_facts *f,
                                          enum planned_role role);

/* The item's copy at the path that was chosen for a new one. */
const struct copy_facts *plan_target_in_the_way(const struct item_facts *f);

/* Whether a new copy must leave the main role with a followed copy, even if
 * that is missing. */
bool plan_target_spares_followed_copy(const struct item_facts *f,
                                      enum planned_role role);

/* Whether a new copy is secondary even if the item has no main copy. */
bool plan_target_stays_secondary(const struct item_facts *f,
                                 enum planned_role role);

/* Whether a new copy begins as the main one. */
bool plan_target_begins_as_main(const struct item_facts *f,
                                enum planned_role role);

/* The main download from which a new copy takes the role if its path is
 * missing. The second function says whether that is so. */
const struct copy_facts *plan_target_role_holder(const struct item_facts *f,
                                                 enum planned_role role);
bool plan_target_is_vacant(const struct item_facts *f, enum planned_role role);

#endif /* P2P_ENGINE_PLAN_TARGET_H */

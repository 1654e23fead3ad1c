/* SPDX-License-Identifier: MIT */
/* ruleset: creates and frees the rules of one folder. */
#ifndef P2P_ENGINE_RULES_RULESET_H
#define P2P_ENGINE_RULES_RULESET_H

#include "engine/local/rules/rules_internal.h"

/* rules_load() without the enclosing folders. */
struct rules *ruleset_load(const char *top, const struct rules_setup *setup);
/* The same for another folder that has a say. */
struct rules *ruleset_load_outer(struct profiledb *db, const char *top);

/* Frees the first of the list, and returns the rest. */
struct rules_outer *ruleset_drop_outer(struct rules_outer *o);

#endif /* P2P_ENGINE_RULES_RULESET_H */

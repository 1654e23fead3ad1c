/* SPDX-License-Identifier: MIT */
/* rule_facts: copies what plan_rule() needs into plain values. It also drops
 * what a request remembers about a state that has ended. */
#ifndef P2P_ENGINE_RULE_FACTS_H
#define P2P_ENGINE_RULE_FACTS_H

#include <stdbool.h>

#include "engine/sync/local_copies/plan_rule.h"
#include "trust/listing.h"

struct index_row;
struct rule_request;
struct rule_wish;

/* A request that is being planned, with what its consecutive steps share. */
struct rule_turn {
    struct rule_request *request;
    const struct rule_wish *wish;
    struct listing listing; /* of `wish->file` */
    bool cannot_open;
    /* Set with the facts. Each may be NULL. */
    struct index_row *copy, *job_copy;
};

void rule_facts_gather(struct rule_turn *turn, struct rule_facts *out);

#endif /* P2P_ENGINE_RULE_FACTS_H */

/* SPDX-License-Identifier: MIT */
/* rule_facts: copies what plan_rule() needs into plain values. On the way it
 * brings up to date what the request remembers about its copy and its cost. */
#ifndef P2P_ENGINE_RULE_FACTS_H
#define P2P_ENGINE_RULE_FACTS_H

#include <stdbool.h>

#include "engine/sync/local_copies/plan_rule.h"
#include "trust/listing.h"

struct index_row;
struct rule_request;
struct rule_inputs;

/* A request that is being planned, with what its consecutive steps share. */
struct rule_pass {
    struct rule_request *request;
    const struct rule_inputs *inputs;
    struct listing listing; /* of `inputs->file` */
    bool cannot_open;
    /* Set with the facts. Each may be NULL. */
    struct index_row *copy, *job_copy;
};

void rule_facts_gather(struct rule_pass *pass, struct rule_facts *out);

#endif /* P2P_ENGINE_RULE_FACTS_H */

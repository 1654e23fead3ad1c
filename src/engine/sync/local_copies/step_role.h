/* SPDX-License-Identifier: MIT */
/* step_role: the only code that makes a copy the main or a secondary one. The
 * rule is roles_assign(). */
#ifndef P2P_ENGINE_STEP_ROLE_H
#define P2P_ENGINE_STEP_ROLE_H

#include <stdbool.h>
#include <stdint.h>

struct core;
struct index_row;

struct role_change {
    const char *name;      /* of the item */
    struct index_row *row; /* the new or changed copy, or NULL */
    bool claims;           /* `row` asks to be the main copy */
    uint64_t request;      /* its reply reports any demotion; or 0 */
};

/* Give the copies named `change.name` their roles. A download that loses the
 * main role becomes secondary. An original that loses it is forgotten, which
 * may free its row. */
void step_role_assign(struct core *c, struct role_change change);

/* Give each item one main copy: a kill, or release 0.7, may have left two. Call
 * it when the rows have just been loaded. */
void step_role_assign_all(struct core *c);

#endif /* P2P_ENGINE_STEP_ROLE_H */

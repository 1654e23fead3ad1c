/* SPDX-License-Identifier: MIT */
/* obstacle_entry: the entries in which `status` reports the obstacles of a
 * follow rule's items. Several obstacles may share one entry. */
#ifndef P2P_ENGINE_OBSTACLE_ENTRY_H
#define P2P_ENGINE_OBSTACLE_ENTRY_H

#include <stdbool.h>

#include "msgq/rows_status.h"

/* The values from 1 to RULE_ENTRY_LAST are stored (follow_waits.h). */
enum rule_entry {
    RULE_ENTRY_NONE,
    RULE_ENTRY_AWAY,
    RULE_ENTRY_NO_HOLDER,
    RULE_ENTRY_MAX,
    RULE_ENTRY_OCCUPIED,
    RULE_ENTRY_ERROR,
    RULE_ENTRY_PAUSED,
    RULE_ENTRY_MOVED,
    RULE_ENTRY_REMOVED,
    RULE_ENTRY_ORIGINAL,
    RULE_ENTRY_HIDDEN,
    RULE_ENTRY_WAITING,
    RULE_ENTRY_LAST = RULE_ENTRY_WAITING,
};

struct rule_entry_type {
    const char *cause;
    enum status_kind kind;
    bool is_problem; /* at once, and not only after three days */
};

const struct rule_entry_type *obstacle_entry_type(enum rule_entry entry);

/* The entry that has this cause, or RULE_ENTRY_NONE. */
enum rule_entry obstacle_entry_find(const char *cause);

/* The key and the id of a rule's entry; free() them. `by` and `name` are NULL
 * in a rule for a whole group. */
char *obstacle_entry_key(const char *cause, const char *by, const char *name);
char *obstacle_entry_id(enum rule_entry entry, const char *group,
                        const char *by, const char *name);

#endif /* P2P_ENGINE_OBSTACLE_ENTRY_H */

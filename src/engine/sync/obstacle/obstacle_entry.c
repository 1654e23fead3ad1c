/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/obstacle/obstacle_entry.h"

#include <stdlib.h>

#include "msgq/status.h"
#include "util/mem.h"
#include "util/text.h"

static const struct rule_entry_type types[RULE_ENTRY_LAST + 1] = {
    [RULE_ENTRY_AWAY] = {"away", STATUS_STALLED, false},
    [RULE_ENTRY_NO_HOLDER] = {"no_holder", STATUS_STALLED, false},
    [RULE_ENTRY_MAX] = {"max", STATUS_STALLED, true},
    [RULE_ENTRY_OCCUPIED] = {"occupied", STATUS_STALLED, true},
    [RULE_ENTRY_ERROR] = {"error", STATUS_STALLED, true},
    [RULE_ENTRY_PAUSED] = {"paused", STATUS_BEHIND, false},
    [RULE_ENTRY_MOVED] = {"moved", STATUS_BEHIND, false},
    [RULE_ENTRY_REMOVED] = {"removed", STATUS_BEHIND, false},
    [RULE_ENTRY_ORIGINAL] = {"original", STATUS_BEHIND, false},
    [RULE_ENTRY_HIDDEN] = {"hidden", STATUS_BEHIND, false},
    [RULE_ENTRY_WAITING] = {"waiting", STATUS_BEHIND, false},
};

const struct rule_entry_type *obstacle_entry_type(enum rule_entry entry)
{
    return &types[entry];
}

enum rule_entry obstacle_entry_find(const char *cause)
{
    for (enum rule_entry entry = 1; entry <= RULE_ENTRY_LAST; entry++) {
        if (text_equal(cause, types[entry].cause)) {
            return entry;
        }
    }
    return RULE_ENTRY_NONE;
}

char *obstacle_entry_key(const char *cause, const char *by, const char *name)
{
    return mem_printf("rule %s %s/%s", cause, by != NULL ? by : "",
                      name != NULL ? name : "");
}

char *obstacle_entry_id(enum rule_entry entry, const char *group,
                        const char *by, const char *name)
{
    char *key = obstacle_entry_key(types[entry].cause, by, name);
    char *id = status_id(&(struct status_entry){
        .kind = types[entry].kind, .group = group, .key = key});

    free(key);
    return id;
}

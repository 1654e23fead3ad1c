/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/follow/follow_entry.h"

#include <stdlib.h>

#include "msgq/status.h"
#include "util/mem.h"
#include "util/text.h"

static const struct follow_entry entries[STALL_ENTRIES] = {
    [STALL_AWAY] = {"away", STATUS_STALLED, false},
    [STALL_NO_HOLDER] = {"no_holder", STATUS_STALLED, false},
    [STALL_MAX] = {"max", STATUS_STALLED, true},
    [STALL_OCCUPIED] = {"occupied", STATUS_STALLED, true},
    [STALL_ERROR] = {"error", STATUS_STALLED, true},
    [STALL_PAUSED] = {"paused", STATUS_BEHIND, false},
    [STALL_MOVED] = {"moved", STATUS_BEHIND, false},
    [STALL_REMOVED] = {"removed", STATUS_BEHIND, false},
    [STALL_ORIGINAL] = {"original", STATUS_BEHIND, false},
    [STALL_HIDDEN] = {"hidden", STATUS_BEHIND, false},
    [STALL_OTHER] = {"waiting", STATUS_BEHIND, false},
};

const struct follow_entry *follow_entry_get(enum follow_stall stall)
{
    return &entries[stall];
}

enum follow_stall follow_entry_find(const char *cause)
{
    for (enum follow_stall stall = 0; stall < STALL_ENTRIES; stall++) {
        if (text_equal(cause, entries[stall].cause)) {
            return stall;
        }
    }
    return STALL_NONE;
}

char *follow_entry_key(const char *cause, const char *by, const char *name)
{
    return mem_printf("rule %s %s/%s", cause, by != NULL ? by : "",
                      name != NULL ? name : "");
}

char *follow_entry_id(enum follow_stall stall, const char *group,
                      const char *by, const char *name)
{
    char *key = follow_entry_key(entries[stall].cause, by, name);
    char *id = status_id(&(struct status_entry){
        .kind = entries[stall].kind, .group = group, .key = key});

    free(key);
    return id;
}

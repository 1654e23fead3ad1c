/* SPDX-License-Identifier: MIT */
/* follow_entry: the reasons why a followed item is not up to date, and the
 * entries of `status` that report them. */
#ifndef P2P_ENGINE_FOLLOW_ENTRY_H
#define P2P_ENGINE_FOLLOW_ENTRY_H

#include <stdbool.h>

#include "msgq/rows_status.h"

/* A rule has at most one entry for each value below STALL_ENTRIES. Those values
 * are stored. */
enum follow_stall {
    STALL_AWAY,
    STALL_NO_HOLDER,
    STALL_MAX,
    STALL_OCCUPIED,
    STALL_ERROR,
    STALL_PAUSED,
    STALL_MOVED, /* the copy has vanished, or its directory cannot be used */
    STALL_REMOVED,
    STALL_ORIGINAL,
    STALL_HIDDEN,
    STALL_OTHER, /* any other state not known to be harmless */
    STALL_ENTRIES,
    STALL_FILED, /* a single file arrived, and the user moved or deleted it */
    /* These have no entry until the item is overdue. */
    STALL_QUEUED, /* it waits behind the user's other downloads */
    STALL_SILENT, /* it is progressing, or another entry covers it */
    STALL_NONE,   /* the item is not behind */
};

struct follow_entry {
    const char *cause;
    enum status_kind kind;
    bool is_problem; /* at once, and not only after three days */
};

/* For a value below STALL_ENTRIES. */
const struct follow_entry *follow_entry_get(enum follow_stall stall);

/* The value whose entry has this cause, or STALL_NONE. */
enum follow_stall follow_entry_find(const char *cause);

/* The key of a rule's entry with this cause; free() it. `by` and `name` are
 * NULL in a rule for a whole group. */
char *follow_entry_key(const char *cause, const char *by, const char *name);
/* The id of that entry, for a value below STALL_ENTRIES; free() it. */
char *follow_entry_id(enum follow_stall stall, const char *group,
                      const char *by, const char *name);

#endif /* P2P_ENGINE_FOLLOW_ENTRY_H */

/* SPDX-License-Identifier: MIT */
/* counters: how often the events of months.c and the checks of invariants 2 and
 * 4 have happened in a run. */
#include "config.h"

#include <stdio.h>

#include "sim/sim.h"

static const char *const labels[COUNTERS] = {
    [COUNT_REUSED_AT_ONCE] = "names reused in one version",
    [COUNT_REUSED_LATER] = "names reused in two versions",
    [COUNT_RENUMBERED] = "files renamed onto an old name",
    [COUNT_EDITED] = "edits of one block of several",
    [COUNT_CLEARED] = "deletions of most files",
    [COUNT_HIDDEN] = "hidden names added",
    [COUNT_NO_KEEP] = "downloads with --no-keep",
    [COUNT_EXCLUDED] = "excluded paths that an update left alone",
    [COUNT_JUMPS] = "jumps of the clock",
    [COUNT_EXPIRED] = "files expired from the trash",
    [COUNT_HELD] = "invariant 2: contents found",
    [COUNT_OUTLASTED] = "invariant 2: found only in the trash after a jump",
    [COUNT_EDIT_EXPIRED] = "invariant 2: edited revisions that expired",
    [COUNT_RESTS] = "invariant 4: lists checked at rest",
    [COUNT_NEWEST] = "invariant 4: items at their newest version",
    [COUNT_BEHIND] = "invariant 4: items behind, with an entry",
    [COUNT_NO_CONSENT] = "invariant 4: of those, waiting for consent",
    [COUNT_OVERDUE] = "invariant 4: problems after three days",
    [COUNT_EVENTS] = "invariant 4: single events",
    [COUNT_EVENT_ENTRIES] = "invariant 4: of those, with a new entry",
};

void counters_add(enum counter counter, unsigned count)
{
    world->tally.counts[counter] += count;
}

bool counters_print(bool expects_all)
{
    bool is_complete = true;

    for (enum counter i = 0; i < COUNTERS; i++) {
        const unsigned long count = world->tally.counts[i];

        if (count > 0 || expects_all) {
            printf("%8lu %s\n", count, labels[i]);
            is_complete &= count > 0;
        }
    }
    if (!is_complete) {
        puts("FAILED: an event or a check never happened");
    }
    return is_complete;
}

/* SPDX-License-Identifier: MIT */
/* counters: how often the events and checks of --months and --lab have happened
 * in a run. */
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
    [COUNT_REASONS] = "reasons that are the same in why, follows and status",
    [COUNT_NEWEST] = "invariant 4: items at their newest version",
    [COUNT_BEHIND] = "invariant 4: items behind, with an entry",
    [COUNT_NO_CONSENT] = "invariant 4: of those, waiting for consent",
    [COUNT_WITHHELD] = "consent: copies without their hidden file",
    [COUNT_OVERDUE] = "invariant 4: problems after three days",
    [COUNT_EVENTS] = "invariant 4: single events",
    [COUNT_EVENT_ENTRIES] = "invariant 4: of those, with a new entry",
    [COUNT_APART] = "apart: copies that stayed as they were",
    [COUNT_COMPLETE] = "complete: destinations after status 0",
    [COUNT_OFFERED] = "offered: complete copies of the newest version",
    [COUNT_REFUSED] = "complete: commands that failed",
    [COUNT_CLEANED] = "complete: destinations wholly deleted",
    [COUNT_UNNAMED] = "named: files whose content was there before",
    [COUNT_STRAYS] = "named: problems for a word that lost its files",
    [COUNT_LATE_OFF] = "overdue: with the seeder offline",
    [COUNT_LATE_WITHHELD] = "overdue: with a photo that nobody has",
    [COUNT_LATE_DUMP] = "overdue: with a nightly dump",
    [COUNT_LATE_UNPLUGGED] = "overdue: with the disk unplugged",
    [COUNT_LATE_UNWRITABLE] = "overdue: with an unwritable directory",
    [COUNT_LATE_VANISHED] = "overdue: with a vanished folder",
    [COUNT_LATE_NEW_DISK] = "overdue: with an empty new disk",
    [COUNT_PART_DELETED] = "healthy: partial data deleted",
    [COUNT_HEALTHY] = "healthy: lists without a problem",
    [COUNT_HEALTHY_SLOW] = "healthy: the same during a slow download",
    [COUNT_WEEKS] = "healthy: first downloads of over two weeks",
};

void counters_add(enum counter counter, unsigned count)
{
    world->tally.counts[counter] += count;
}

bool counters_print(enum counter first, enum counter end)
{
    bool is_complete = true;

    for (enum counter i = 0; i < COUNTERS; i++) {
        const unsigned long count = world->tally.counts[i];

        if (count > 0 || (i >= first && i < end)) {
            printf("# %8lu %s\n", count, labels[i]);
            is_complete &= count > 0;
        }
    }
    if (!is_complete) {
        puts("FAILED: an event or a check never happened");
    }
    return is_complete;
}

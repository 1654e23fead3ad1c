/* SPDX-License-Identifier: MIT */
/* verdicts: remembers what the engine has found at the paths of missing copies,
 * for the condition "verdict". */
#include "config.h"

#include <string.h>

#include "engine/sync/path_check/path_probe.h"
#include "sim/sim.h"

WRAP(path_probe_take);

static bool was_found[PATH_DISK_ABSENT + 1];

/* The monitor's sweeps tell only whether the disk is there. */
void wrap_path_probe_take(struct path_probe *p, struct profiledb *db)
{
    real_path_probe_take(p, db);
    idleness_note_probe();
    if (p->examines_directory || p->verdict == PATH_DISK_ABSENT) {
        sim_trace("  %s/%s: %s", p->directory, p->name,
                  path_verdict_word(p->verdict));
        was_found[p->verdict] = true;
    }
}

bool verdicts_are_only(const char *word)
{
    for (enum path_verdict v = PATH_DELETED; v <= PATH_DISK_ABSENT; v++) {
        if (was_found[v] != (strcmp(word, path_verdict_word(v)) == 0)) {
            return false;
        }
    }
    return true;
}

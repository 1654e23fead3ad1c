/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/cluster/outage.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "util/log.h"
#include "util/mem.h"
#include "util/package.h"
#include "util/spelling.h"

static bool is_down(const struct replica_member *m)
{
    return !m->is_up && !m->is_self;
}

char *outage_members(const struct replica_status *s)
{
    struct outage list;
    char *end = list.down;

    for (size_t i = 0; i < s->count; i++) {
        if (is_down(&s->members[i])) {
            end = stpcpy(end, end == list.down ? "" : ", ");
            end = stpcpy(end, s->members[i].address);
        }
    }
    return end == list.down ? NULL : mem_strdup(list.down);
}

char *outage_too_old(const char *address, uint64_t version)
{
    char text[PACKAGE_VERSION_SIZE];

    return mem_printf(
        "the tracker %s (version %s) is too old for this cluster; "
        "upgrade its p2p-tracker to %s or later",
        address, package_format_version(version, text),
        PACKAGE_OLDEST_SUPPORTED);
}

char *outage_advice(const struct replica_status *s, const char *data_dir)
{
    char *real, *word, *members, *advice;
    size_t down = 0;

    for (size_t i = 0; i < s->count; i++) {
        const struct replica_member *m = &s->members[i];

        if (m->is_too_old && m->is_up) {
            return outage_too_old(m->address, m->version);
        }
        down += is_down(m);
    }
    if (!s->lacks_majority || down == 0 || 2 * down < s->count) {
        return NULL;
    }
    real = realpath(data_dir, NULL);
    word = spelling_escaped(real != NULL ? real : data_dir);
    members = outage_members(s);
    advice = mem_printf("start the members that are down (%s). Only if they "
                        "are off and lost for good, continue alone: "
                        "p2p-tracker promote --data-dir %s",
                        members, word);
    free(members);
    free(word);
    free(real);
    return advice;
}

void outage_log(struct outage *o, const struct replica_status *s,
                const char *data_dir)
{
    /* While a cluster is being founded, its problem names who is missing. */
    char *down = s->is_founding ? NULL : outage_members(s);
    char *advice = outage_advice(s, data_dir);
    const bool is_due = advice != NULL && s->lacks_majority;

    if (down != NULL && strcmp(down, o->down) != 0) {
        log_warn("cluster", "members that are down: %s", down);
    } else if (down == NULL && o->down[0] != '\0') {
        log_info("cluster", "no member is down");
    }
    if (is_due && !o->has_advised) {
        log_warn("cluster", "no majority: %s", advice);
    }
    snprintf(o->down, sizeof o->down, "%s", down != NULL ? down : "");
    o->has_advised = is_due;
    free(advice);
    free(down);
}

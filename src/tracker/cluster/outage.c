/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/cluster/outage.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "util/log.h"
#include "util/mem.h"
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

char *outage_advice(const struct replica_status *s, const char *data_dir)
{
    char *real, *word, *members, *advice;
    size_t down = 0;

    for (size_t i = 0; i < s->count; i++) {
        down += is_down(&s->members[i]);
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

    if (down != NULL && strcmp(down, o->down) != 0) {
        log_warn("cluster", "members that are down: %s", down);
    } else if (down == NULL && o->down[0] != '\0') {
        log_info("cluster", "no member is down");
    }
    if (advice != NULL && !o->has_advised) {
        log_warn("cluster", "no majority: %s", advice);
    }
    snprintf(o->down, sizeof o->down, "%s", down != NULL ? down : "");
    o->has_advised = advice != NULL;
    free(advice);
    free(down);
}

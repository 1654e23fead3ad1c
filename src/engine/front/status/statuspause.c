/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/status/statuspause.h"

#include <stdlib.h>

#include "engine/core/state/core.h"
#include "engine/core/state/limits.h"
#include "engine/core/state/pause_text.h"
#include "msgq/status.h"
#include "util/intl.h"
#include "util/mem.h"

static void add_limit(struct rows *list, const struct budget_rule *r)
{
    char *text = pause_text_of_rule(r);

    status_add(list, (struct status_entry){
                         .kind = STATUS_PAUSED,
                         .key = text,
                         .cause = "limit",
                         .group = r->group,
                         .name = r->name,
                         .message = mem_printf(_("Transfers wait: %s."), text),
                         .command = mem_strdup("limits")});
    free(text);
}

void statuspause_add(const struct core *c, struct rows *list)
{
    const struct budget *b = limits_budget(c->limits);

    if (limits_is_paused(c->limits)) {
        status_add(list,
                   (struct status_entry){
                       .kind = STATUS_PAUSED,
                       .key = "all",
                       .cause = "all",
                       .message = mem_strdup(_("All downloads and uploads are "
                                               "paused until 'resume --all'.")),
                       .command = mem_strdup("resume --all")});
        return;
    }
    for (size_t i = 0; b != NULL && i < b->count; i++) {
        if (b->buckets[i].rule.speed.rate == SPEED_PAUSED) {
            add_limit(list, &b->buckets[i].rule);
        }
    }
}

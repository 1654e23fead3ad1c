/* SPDX-License-Identifier: MIT */
/* obstacles: `why`, `follows` and `status` give the same reason for a download
 * that stands still. With "hold obstacle", every download has an obstacle that
 * only this file knows, and that all of them must show. */
#include "config.h"

#include <stdlib.h>
#include <string.h>

#include "engine/sync/follow/follow_obstacle.h"
#include "engine/sync/follow/follow_rule.h"
#include "engine/sync/transfer/copy_describe.h"
#include "engine/sync/transfer/transfer_why.h"
#include "sim/story/play.h"
#include "util/map.h"
#include "util/text.h"

WRAP(obstacle_type);
WRAP(transfer_why_obstacle);

const struct obstacle_type *wrap_obstacle_type(enum obstacle kind)
{
    static const struct obstacle_type added = {.word = "moon",
                                               .sentence = "the moon is full"};

    return kind == OBSTACLES ? &added : real_obstacle_type(kind);
}

enum obstacle wrap_transfer_why_obstacle(const struct transfer *t)
{
    const enum obstacle real = real_transfer_why_obstacle(t);

    return real != OBSTACLE_NONE && holds_catch(HOLD_OBSTACLE) ? OBSTACLES
                                                               : real;
}

static void check_entries(const struct follow_item *i, const char *why,
                          const struct rows *list)
{
    for (size_t n = 0; n < list->count; n++) {
        const struct row_status *entry = &list->status[n];
        const bool is_of_rule =
            obstacle_entry_find(entry->cause) != RULE_ENTRY_NONE &&
            (entry->kind == STATUS_STALLED || entry->kind == STATUS_BEHIND);

        if (is_of_rule && text_equal(entry->name, i->name) &&
            strstr(entry->message, why) == NULL) {
            sim_fail("`why` says '%s', but `status` says '%s'", why,
                     entry->message);
        }
    }
}

static void check_item(const struct follow_item *i, const struct rows *list)
{
    const struct index_row *row = local_copies_rule_row(&i->request);
    char *why, *of_rule;

    if (i->request.obstacle != OBSTACLE_DOWNLOAD || row == NULL ||
        row->is_standby || local_copies_is_moving(&i->request) ||
        follow_obstacle_is_failing(i)) {
        return;
    }
    why = copy_describe(sim_core(), row).reason;
    of_rule = local_copies_explain(&i->request);
    if (why != NULL && of_rule != NULL) {
        if (strcmp(why, of_rule) != 0) {
            sim_fail("`why` says '%s', but `follows` says '%s'", why, of_rule);
        }
        check_entries(i, why, list);
        counters_add(COUNT_REASONS, 1);
    }
    free(of_rule);
    free(why);
}

void obstacles_check(const struct rows *list)
{
    const struct follow_rule *rule;

    TAILQ_FOREACH(rule, &sim_core()->follows->rules, link)
    {
        const struct follow_item *i;
        size_t cursor = 0;

        while (rule->terms.traits->is_standing &&
               (i = map_next(rule->terms.requests, &cursor, NULL, NULL)) !=
                   NULL) {
            check_item(i, list);
        }
    }
}

/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/follow/follow_end.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/group/catalog/catalog.h"
#include "engine/sync/follow/follow_rule.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/local_copies/rule_request.h"
#include "engine/sync/obstacle/obstacle.h"
#include "engine/sync/transfer/filelist.h"
#include "net/loop.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "util/text.h"

/* A copy that has changed on the disk is reported by other notices. A first
 * failure does not count, since the retry may succeed. */
static bool is_left_out(const struct rule_request *q)
{
    switch (q->obstacle) {
    case OBSTACLE_NONE:
    case OBSTACLE_IN_PROGRESS:
    case OBSTACLE_DOWNLOAD:
    case OBSTACLE_REMOVED:
    case OBSTACLE_AWAY:
    case OBSTACLE_DAMAGED:
        return false;
    case OBSTACLE_HIDDEN:
        return q->needs_consent; /* otherwise the rest has arrived */
    default:
        return q->obstacle != OBSTACLE_FAILED || q->retry.failures > 1;
    }
}

void follow_end_tell_left(struct follow_rule *r)
{
    struct follow_item *i, *first = NULL;
    size_t cursor = 0;
    unsigned count = 0;
    char *name, *why;

    while ((i = map_next(r->terms.requests, &cursor, NULL, NULL)) != NULL) {
        if (!i->is_told && is_left_out(&i->request)) {
            i->is_told = true;
            first = count++ == 0 ? i : first;
        }
    }
    if (first == NULL) {
        return;
    }
    name = spelling_shown(first->name);
    why = local_copies_explain(&first->request);
    if (count == 1) {
        core_notice(r->all->core, NOTICE_WARNING, r->terms.group, first->name,
                    _("%s is not downloaded: %s"), name, why);
    } else {
        core_notice(r->all->core, NOTICE_WARNING, r->terms.group, NULL,
                    ngettext("%u file is not downloaded; the first is %s: %s",
                             "%u files are not downloaded; the first is %s: %s",
                             count),
                    count, name, why);
    }
    free(name);
    free(why);
}

void follow_end_rule(struct follow_rule *r, int code, const char *text)
{
    struct follows *all = r->all;
    struct catalog *k = filelist_loaded(all->core->files, r->terms.group);
    struct follow_rule *other;

    if (r->events != NULL) {
        r->events->on_end(r, code, text);
    }
    follow_rule_show(r);
    filelist_forget(all->core->files, r);
    TAILQ_FOREACH(other, &all->rules, link)
    {
        if (other != r && strcmp(other->terms.key, r->terms.key) == 0) {
            other->is_walked = false; /* it takes over the ended rule's items */
            k = NULL;
        }
    }
    if (k != NULL) {
        catalog_remove_reader(k, CATALOG_FOR_FOLLOW);
    }
    follow_rule_free(r);
    timer_start(all->soon, 0);
}

void follow_end_group(struct core *c, const char *group)
{
    struct follow_rule *r, *next = follow_rule_next_stored(c->follows, NULL);

    while ((r = next) != NULL) {
        next = follow_rule_next_stored(c->follows, r);
        if (!text_equal(r->terms.group, group) ||
            follow_rule_group(r) != NULL) {
            continue;
        }
        if (r->is_leaving) {
            follow_rule_delete(r);
            follow_end_rule(r, 0, NULL);
        } else {
            follow_rule_drop_items(r);
            follow_rule_show(r);
        }
    }
}

/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/command/othercopy.h"

#include <jansson.h>
#include <stdlib.h>

#include "engine/core/state/core.h"
#include "engine/group/history/group.h"
#include "engine/group/history/route.h"
#include "engine/local/index/indexrow.h"
#include "engine/local/profile/profile.h"
#include "engine/sync/transfer/transfer.h"
#include "engine/sync/transfer/transfer_view.h"
#include "net/loop.h"
#include "trust/roster.h"
#include "util/hex.h"
#include "util/mem.h"
#include "util/text.h"

enum {
    ANSWER_MS = 3000, /* a silent tracker must not hold up the command */
    RECENT_S = 7 * 86400,
};

struct other_query {
    struct core *core;
    struct transfer *transfer; /* NULL once its removal has gone on */
    struct timer *timer;
};

static void go_on(struct other_query *q, bool has_other_copy)
{
    struct transfer *t = q->transfer;

    q->transfer = NULL;
    timer_stop(q->timer);
    transfer_continue_removal(t, has_other_copy);
}

static void on_timeout(void *query)
{
    go_on(query, false);
}

/* `copy` is an entry of the tracker's answer; see copylist_add(). */
static bool is_other_recent(struct core *c, const char *group, json_t *copy)
{
    const struct group *g = group_find(c, group);
    const char *user = json_string_value(json_object_get(copy, "user_id"));
    const char *computer = json_string_value(json_object_get(copy, "computer"));

    if (g == NULL || user == NULL || computer == NULL ||
        roster_find(group_roster(g), user) == NULL) {
        return false;
    }
    if (text_equal(computer, profile_computer(c->profile)) &&
        text_equal(user, profile_user_id(c->profile))) {
        return false;
    }
    return !json_is_false(json_object_get(copy, "online")) ||
           core_json_integer(copy, "heard") > route_time(c, group) - RECENT_S;
}

static bool has_other_copy(const struct other_query *q, json_t *result)
{
    json_t *copies = json_array_get(json_object_get(result, "copies"), 0);

    for (size_t i = 0; i < json_array_size(copies); i++) {
        if (is_other_recent(q->core, transfer_row(q->transfer)->group,
                            json_array_get(copies, i))) {
            return true;
        }
    }
    return false;
}

static void on_answer(void *query, int code, const char *text, json_t *result)
{
    struct other_query *q = query;

    (void)text;
    if (q->transfer != NULL) {
        go_on(q, code == 0 && has_other_copy(q, result));
    }
    timer_free(q->timer);
    free(q);
}

void othercopy_ask(struct core *c, struct transfer *t)
{
    const struct index_row *row = transfer_row(t);
    char hash[2 * INDEX_HASH + 1];
    struct other_query *q;

    if (transfer_is_going(t) ||
        !(route_is_open(c, row->group) || route_is_connecting(c, row->group))) {
        return;
    }
    q = mem_calloc(1, sizeof *q);
    *q = (struct other_query){c, t, timer_new(c->loop, on_timeout, q)};
    timer_start(q->timer, ANSWER_MS);
    transfer_delay_removal(t);
    hex_encode(row->hash, INDEX_HASH, hash);
    route_call(c, row->group, "copy.list",
               json_pack("{s:s,s:[s]}", "group", row->group, "hashes", hash),
               on_answer, q);
}

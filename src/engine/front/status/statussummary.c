/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/status/statussummary.h"

#include <stdlib.h>

#include "engine/core/session/session.h"
#include "engine/core/state/task.h"
#include "engine/front/copies/copylist.h"
#include "engine/front/status/statuscensus.h"
#include "engine/group/history/route.h"
#include "engine/sync/follow/follow_status.h"
#include "util/hex.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"

enum { PATIENCE_MS = 1000, HOLDERS_MAX = 100 /* that are named */ };

struct summary_call {
    struct status_summary *summary;
    char *group;
};

struct status_summary {
    struct task task;
    struct event *reply;
    char *followed; /* or NULL */
    uint32_t originals, watched;
    struct rows copies; /* one for each other computer */
    struct summary_call *calls;
    size_t count, answers;
};

/* "anna (nas), bob"; free(). */
static char *name_holders(const struct status_summary *s)
{
    char *names = NULL;

    for (size_t i = 0; i < s->copies.count; i++) {
        const struct row_copy *copy = &s->copies.copies[i];
        char *before = names;

        names = mem_printf(
            "%s%s%s (%s)", i > 0 ? before : "", i > 0 ? ", " : "", copy->user,
            copy->computer_name != NULL ? copy->computer_name : "?");
        free(before);
    }
    return names != NULL ? names
                         : mem_strdup(s->originals == 0 ? "-"
                                      : s->answers < s->count
                                          ? _("not known without the tracker")
                                          : _("nobody"));
}

static void finish(void *summary)
{
    struct status_summary *s = summary;
    char *holders = name_holders(s);
    char *shared =
        s->originals == 0
            ? mem_strdup(_("nothing"))
            : mem_printf(ngettext("%u item, %u auto-shared",
                                  "%u items, %u auto-shared", s->originals),
                         (unsigned)s->originals, (unsigned)s->watched);

    s->reply->text = mem_printf(
        _("Shared from here: %s\nAuto-download: %s\nWho else has what you "
          "share: %s"),
        shared, s->followed != NULL ? s->followed : _("nothing"), holders);
    core_post(s->task.core, s->reply);
    for (size_t i = 0; i < s->count; i++) {
        session_forget(s->task.core->session, &s->calls[i]);
        free(s->calls[i].group);
    }
    rows_close(&s->copies);
    free(s->calls);
    free(s->followed);
    task_free(&s->task);
    free(shared);
    free(holders);
}

/* The summary is given with what is known so far. */
static bool on_stop(void *summary)
{
    finish(summary);
    return true;
}

static const struct task_type summary_task = {
    .size = sizeof(struct status_summary), .on_stop = on_stop};

static bool has_computer(const struct rows *copies, json_t *copy)
{
    const char *computer = json_string_value(json_object_get(copy, "computer"));

    for (size_t i = 0; i < copies->count; i++) {
        if (text_equal(copies->copies[i].computer, computer)) {
            return true;
        }
    }
    return false;
}

static void on_copies(void *arg, int code, const char *text, json_t *result)
{
    const struct summary_call *call = arg;
    struct status_summary *s = call->summary;
    json_t *of_item, *copy;
    size_t i, k;

    (void)text;
    json_array_foreach(json_object_get(result, "copies"), i, of_item)
    {
        json_array_foreach(of_item, k, copy)
        {
            if (s->copies.count < HOLDERS_MAX &&
                !has_computer(&s->copies, copy)) {
                (void)copylist_add(s->task.core, &s->copies, call->group, NULL,
                                   copy);
            }
        }
    }
    s->answers += code == 0;
    if (s->answers == s->count) {
        rows_sort(&s->copies, "user");
        finish(s);
    }
}

static void ask(struct status_summary *s, const struct statuscensus_group *g)
{
    struct summary_call *call = &s->calls[s->count++];
    json_t *hashes = json_array();
    char hash[CARD_HASH_SIZE];

    *call = (struct summary_call){s, mem_strdup(g->name)};
    for (uint32_t i = 0; i < g->originals && i < STATUSCENSUS_SAMPLE; i++) {
        hex_encode(g->sample[i], sizeof g->sample[i], hash);
        json_array_append_new(hashes, json_string(hash));
    }
    route_call(s->task.core, g->name, "copy.list",
               json_pack("{s:s,s:o}", "group", g->name, "hashes", hashes),
               on_copies, call);
}

void statussummary_reply(struct core *c, const struct command *command,
                         const struct statuscensus *census,
                         struct rows *entries)
{
    struct status_summary *s = task_new(c, command, &summary_task);
    const struct statuscensus_group *g;
    size_t cursor = 0;

    s->reply = event_new(EVENT_REPLY);
    s->followed = follow_status_names(c, command->group);
    s->calls = mem_calloc(map_count(census->groups) + 1, sizeof *s->calls);
    s->reply->request = command->request;
    s->reply->rows = *entries;
    rows_init(&s->copies, ROWS_COPIES);
    while ((g = map_next(census->groups, &cursor, NULL, NULL)) != NULL) {
        if (g->originals > 0 &&
            (command->group == NULL || text_equal(g->name, command->group))) {
            s->originals += g->originals;
            s->watched += g->watched;
            if (c->session != NULL) {
                ask(s, g);
            }
        }
    }
    task_sleep(&s->task, s->count > 0 ? PATIENCE_MS : 0, finish);
}

/* SPDX-License-Identifier: MIT */
/* status: after each act the user asks for `status`, which must answer and
 * raise no false alarm. Its requests are numbered apart from the commands',
 * since they disturb nothing. */
#include "config.h"

#include <stdio.h>
#include <string.h>

#include "engine/core/diary/updatenews.h"
#include "engine/core/state/core.h"
#include "engine/front/status/status.h"
#include "engine/front/web/weblink.h"
#include "engine/group/history/groupstate.h"
#include "engine/group/history/suspension.h"
#include "engine/handlers.h"
#include "engine/local/index/index.h"
#include "msgq/status.h"
#include "sim/sim.h"
#include "util/mem.h"
#include "util/text.h"

enum { REST_MS = 30000 };

static unsigned asked, answered;
static bool has_continued, is_resting;
static enum status_kind last_kind;
static char last_id[256] = "none";
static char *problem; /* the first of the last answer, or NULL */

/* Not in played_group.c, since its header shows the real struct group. */
struct suspension groupstate_suspension(const struct group *g)
{
    (void)g;
    return (struct suspension){0};
}

void sim_status_open(struct core *c)
{
    static struct weblinks no_links;

    c->web = &no_links;
    status_open(c, NULL);
}

void sim_status_ask(void)
{
    handlers_run(sim_core(),
                 &(struct command){.kind = COMMAND_STATUS,
                                   .request = SIM_REQUESTS + asked++});
}

static void check_entry(const struct row_status *entry)
{
    const bool is_untouched = places_know_past() && !world->has_edited &&
                              !world->has_original && !world->has_stick;

    if (entry->kind == STATUS_DAMAGED && is_untouched) {
        sim_fail("status reports damage that nobody did: %s", entry->message);
    }
    if (text_equal(entry->cause, UPDATENEWS_CONFLICT) &&
        strstr(entry->message, " kept file") != NULL &&
        strstr(entry->message, " may be yours") == NULL && !world->has_edited &&
        places_know_past() && !places_keep_deletions()) {
        sim_fail("status calls a kept file a conflict: %s", entry->message);
    }
    if (entry->kind == STATUS_CONTINUED && has_continued) {
        sim_fail("status advises the user to give up her own continuation");
    }
    if (!is_resting) {
        (void)snprintf(last_id, sizeof last_id, "%s", entry->id);
        last_kind = entry->kind;
    }
}

void sim_status_take_reply(const struct event *e)
{
    if (e->code != 0 || e->rows.kind != ROWS_STATUS) {
        sim_fail("status fails with %d", e->code);
    }
    answered++;
    mem_set_string(&problem, NULL);
    for (size_t i = 0; i < e->rows.count; i++) {
        const struct row_status *entry = &e->rows.status[i];

        check_entry(entry);
        if (world->plays_lab) {
            sim_trace("%s: %s", entry->is_problem ? "problem" : "note",
                      entry->message);
        }
        if (entry->is_problem && problem == NULL) {
            problem = mem_strdup(entry->message);
        }
    }
    if (is_resting) {
        following_check(&e->rows);
    }
}

/* With an option, `status` answers without asking the tracker. */
void sim_status_check_rest(void)
{
    is_resting = true;
    handlers_run(sim_core(),
                 &(struct command){.kind = COMMAND_STATUS,
                                   .options = COMMAND_OPTION_ALL,
                                   .request = SIM_REQUESTS + asked++});
    sim_take_events();
    is_resting = false;
}

void sim_status_await(void)
{
    const int64_t until_ms = world->now_ms + REST_MS;

    while (answered < asked && sim_run_step(until_ms)) {
    }
    if (answered != asked) {
        sim_fail("status was asked %u times, and answered %u", asked, answered);
    }
}

const char *sim_status_problem(void)
{
    sim_status_ask();
    sim_status_await();
    return problem;
}

char *sim_status_choose_dismissal(void)
{
    following_note_dismissal(last_kind);
    return last_id;
}

static bool has_orphan(unsigned place)
{
    const struct index_row *row = apart_row(sim_core(), place);

    return row != NULL && row->role == INDEX_MAIN &&
           row->state == INDEX_COMPLETE &&
           strcmp(row->by, played_group_first_author()) == 0;
}

/* The tracker gives her manifest to nobody, so she must know it herself. */
bool sim_status_try_continuing(void)
{
    unsigned place = 0;

    while (place < SIM_PLACES && !has_orphan(place)) {
        place++;
    }
    if (place == SIM_PLACES) {
        return false;
    }
    apart_release_all();
    user_write(place);
    keeping_accept_changes();
    world->takes_namesake = true;
    (void)sim_send((struct command){.kind = COMMAND_UPLOAD_FILE,
                                    .path = place_top(place)});
    sim_run_for(REST_MS);
    has_continued = !world->takes_namesake;
    sim_status_ask();
    sim_status_await();
    return true;
}

/* SPDX-License-Identifier: MIT */
/* status: after each act the user asks for `status`, which must answer and
 * raise no false alarm. Its requests are numbered apart from the commands',
 * since they disturb nothing. */
#include "config.h"

#include <string.h>

#include "engine/core/diary/updatenews.h"
#include "engine/core/state/core.h"
#include "engine/front/status/status.h"
#include "engine/front/web/weblink.h"
#include "engine/group/history/groupstate.h"
#include "engine/group/history/suspension.h"
#include "engine/handlers.h"
#include "msgq/status.h"
#include "sim/sim.h"
#include "util/mem.h"
#include "util/text.h"

static unsigned asked, answered;
static bool has_continued, is_resting;
static const char *last_kind = "none";
static char *last_ids[STATUS_KINDS];
static struct rows last_answer;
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
    mem_set_string(&last_ids[entry->kind], entry->id);
    if (!is_resting) {
        last_kind = status_kind_word(entry->kind);
    }
}

void sim_status_take_reply(const struct event *e)
{
    if (e->code != 0 || e->rows.kind != ROWS_STATUS) {
        sim_fail("status fails with %d", e->code);
    }
    answered++;
    rows_close(&last_answer);
    rows_copy(&last_answer, &e->rows);
    mem_set_string(&problem, NULL);
    for (size_t i = 0; i < e->rows.count; i++) {
        const struct row_status *entry = &e->rows.status[i];

        check_entry(entry);
        if (entry->is_problem && problem == NULL) {
            problem = mem_strdup(entry->message);
        }
    }
    if (world->plays_lab) {
        sim_status_trace();
    }
    if (is_resting) {
        obstacles_check(&e->rows);
    }
    if (is_resting && !world->is_ordered) {
        following_check(&e->rows);
    }
}

/* With an option, `status` answers without asking the tracker. */
static void ask_at_once(void)
{
    handlers_run(sim_core(),
                 &(struct command){.kind = COMMAND_STATUS,
                                   .options = COMMAND_OPTION_ALL,
                                   .request = SIM_REQUESTS + asked++});
    sim_take_events();
}

void sim_status_check_rest(void)
{
    is_resting = true;
    ask_at_once();
    is_resting = false;
}

bool sim_status_has(bool takes_problems, bool takes_notes, const char *word)
{
    const unsigned before = answered;
    bool has = false;

    if (world->sends_all) {
        ask_at_once();
    }
    if (answered == before) {
        sim_fail("status gives no answer");
    }
    for (size_t i = 0; i < last_answer.count; i++) {
        const struct row_status *entry = &last_answer.status[i];

        has |= (entry->is_problem ? takes_problems : takes_notes) &&
               (word == NULL || text_equal(entry->cause, word) ||
                strcmp(status_kind_word(entry->kind), word) == 0 ||
                (strchr(word, ' ') != NULL &&
                 strstr(entry->message, word) != NULL));
    }
    return has;
}

void sim_status_trace(void)
{
    for (size_t i = 0; i < last_answer.count; i++) {
        const struct row_status *entry = &last_answer.status[i];

        sim_trace("%s %s, %s: %s", entry->is_problem ? "problem" : "note",
                  status_kind_word(entry->kind),
                  entry->cause != NULL ? entry->cause : "no cause",
                  entry->message);
    }
}

void sim_status_await(void)
{
    const int64_t until_ms = world->now_ms + SIM_REST_MS;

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

const char *sim_status_last_kind(void)
{
    return last_kind;
}

const char *sim_status_begin_dismissal(const char *word)
{
    for (enum status_kind kind = 0; kind < STATUS_KINDS; kind++) {
        if (last_ids[kind] != NULL &&
            strcmp(status_kind_word(kind), word) == 0) {
            following_note_dismissal(kind);
            return last_ids[kind];
        }
    }
    sim_fail("status has shown no entry of the kind %s", word);
}

/* The tracker gives her manifest to nobody, so she must know it herself. */
void sim_status_check_continuing(char *top)
{
    apart_release_all();
    world->takes_namesake = true;
    (void)sim_send((struct command){.kind = COMMAND_UPLOAD_FILE, .path = top});
    sim_run_for(SIM_REST_MS);
    has_continued = !world->takes_namesake;
    sim_status_ask();
    sim_status_await();
}

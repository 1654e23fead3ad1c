/* SPDX-License-Identifier: MIT */
/* sim_copy: the engine in one of its lives, and the commands that it gets. */
#include "config.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "engine/core/diary/diary.h"
#include "engine/core/state/core.h"
#include "engine/core/state/limits.h"
#include "engine/core/state/commit_wait.h"
#include "engine/core/state/task.h"
#include "engine/handlers.h"
#include "engine/local/index/index.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/update/dedup_sources.h"
#include "engine/sync/follow/follows.h"
#include "engine/sync/get/once_result.h"
#include "engine/sync/mirror/mirrors.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/path_check/path_monitor.h"
#include "engine/sync/transfer/dedup_access.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "engine/sync/transfer/transfer_row.h"
#include "engine/sync/transfer/transfer_view.h"
#include "engine/front/copies/undo.h"
#include "engine/sync/share/upkeep.h"
#include "lib/signin.h"
#include "msgq/link.h"
#include "net/loop.h"
#include "sim/story/play.h"
#include "util/err.h"
#include "util/map.h"
#include "util/mem.h"

enum {
    LIFE_S = 600, /* of real time, against an endless loop */
    NO_ANSWER = 1,
};

static struct core core;
static struct request {
    int code; /* or NO_ANSWER */
    enum command_kind kind;
    unsigned version, disturbances; /* when it was made */
    bool names_stick, is_once;
    unsigned place;    /* of its path */
    char *text, *json; /* of the answer */
} requests[SIM_REQUESTS];
static unsigned last_request, unanswered;
static char **notices;
static size_t notice_count;

/* ---- The engine --------------------------------------------------------- */

static void ignore_core(struct core *c)
{
    (void)c;
}

static void ignore_group(struct core *c, const char *group)
{
    (void)c, (void)group;
}

static void ignore_timer(void *arg)
{
    (void)arg;
}

/* As in engine.c. Without --lab no speed is played. */
static void on_tick(void *arg)
{
    struct core *c = arg;

    if (world->plays_lab) {
        c->tick_is_soon = false;
        if (transfer_tick_all(c, NULL, 0) == TRANSFER_MOVING) {
            core_stir(c);
        }
    }
}

static void open_profile(struct core *c)
{
    static const uint8_t pin[32] = {1};
    const bool is_author =
        world->takes_turns ? world->computer < 2 : world->role == ROLE_AUTHOR;
    struct err e = {0};

    c->state_dir = mem_join(world->root, "profile");
    c->download_dir = place_directory(0);
    if (profile_open(c->state_dir, &c->profile, &e) < 0 ||
        (profile_user(c->profile) == NULL &&
         signin(c->profile, is_author ? "bob" : "anna", pin) < 0)) {
        sim_fail("the profile does not open: %s", e.text);
    }
    if (world->sends_all) { /* it goes into manifests */
        profile_set_computer_name(c->profile, "laptop");
    }
}

/* The parts of engine_new() that a copy needs, in its order. */
static void start_engine(struct core *c)
{
    open_profile(c);
    c->loop = loop_new();
    c->link = link_new();
    c->session = (struct session *)(void *)c; /* only tested against NULL */
    c->groups = map_new();
    c->index = index_new();
    c->dedup_sources = dedup_sources_new(c->index, dedup_access_is_allowed, c);
    transfer_pool_open(c);
    c->shares = map_new();
    c->ended_reverts = map_new();
    c->on_ended = ignore_core;
    c->on_unsigned = ignore_group;
    STAILQ_INIT(&c->outbox);
    tasks_open(c);
    commit_wait_open(c);
    c->tick = timer_new(c->loop, on_tick, c);
    c->files_timer = timer_new(c->loop, ignore_timer, NULL);
    c->patience = timer_new(c->loop, ignore_timer, NULL);
    c->upkeep = upkeep_new(c);
    local_copies_open(c);
    c->undo = undo_new(c);
    c->diary = diary_new(c, ignore_core);
    c->limits = limits_new(c, &(struct limits_settings){0});
    c->mirrors = mirrors_new(c);
    played_group_open(c);
    local_copies_load(c, 0);
    places_note_start(c->index);
    follows_open(c, ignore_core);
    once_result_load(c);
    mirrors_load(c->mirrors);
    if (world->sends_all) {
        sim_status_open(c);
    }
    upkeep_look(c->upkeep, SIM_GROUP);
}

struct core *sim_core(void)
{
    return &core;
}

bool sim_is_running(void)
{
    return core.loop != NULL;
}

/* Unless something else has happened to the copy since the command. */
static void check_success(const struct request *r, const char *top)
{
    /* `remove` is one way to delete a single file, which --once excuses. */
    const bool has_deleted =
        world->has_edited || (world->has_removed && !world->is_folder);
    const bool may_lack =
        places_keep_deletions() || (r->is_once && has_deleted);
    const bool stays_away = r->is_once && world->is_folder &&
                            (world->has_removed || world->has_forgotten);
    unsigned version = r->version;

    if (r->disturbances != world->disturbances || stays_away) {
        return;
    }
    while (!place_has_except(top, version, may_lack, places_unselected())) {
        if (++version == world->version_count) {
            sim_fail("success, but %s is no version", top);
        }
    }
    world->successes++;
}

/* A `get` for the place of --once ends the excuse of a removed file. */
static void note_restored(const struct request *r, const char *top)
{
    char *home = place_top(0);

    if (r->disturbances == world->disturbances && strcmp(top, home) == 0) {
        world->has_removed = world->has_forgotten = false;
    }
    free(home);
}

static void take_reply(const struct event *e)
{
    struct request *r = &requests[e->request];

    sim_trace("answer %u: %s; %s", (unsigned)e->request,
              e->code != 0 ? err_text(e->code) : "done",
              e->text != NULL ? e->text : "");
    if (r->code != NO_ANSWER) {
        sim_fail("command %u is answered twice", (unsigned)e->request);
    }
    r->json = record_reply(r->kind, e);
    r->code = e->code;
    r->text = mem_strdup(e->text);
    unanswered--;
    world->open_removals -= r->kind == COMMAND_REMOVE;
    world->open_undos -= r->kind == COMMAND_UNDO;
    world->open_takes -= r->kind == COMMAND_TAKE_ADDED;
    world->tally.succeeded[r->kind] += e->code == 0;
    model_check_reply(&core, r->kind, e,
                      r->disturbances == world->disturbances);
    if (e->code == 0 && r->kind == COMMAND_DOWNLOAD_FILE) {
        world->is_stick_known |=
            r->names_stick && r->disturbances == world->disturbances;
    }
    /* A `get` of several names is answered at once, without a row. */
    if (e->code == 0 && r->kind == COMMAND_DOWNLOAD_FILE && e->rows.count > 0) {
        check_success(r, e->rows.transfers[0].path);
        note_restored(r, e->rows.transfers[0].path);
    }
    if (e->code == 0 && r->is_once && r->place < SIM_PLACES &&
        !world->plays_lab && world->orphan_versions == 0) {
        char *top = place_top(r->place);

        check_success(r, top);
        free(top);
    }
}

void sim_take_events(void)
{
    struct event *e;

    while ((e = link_receive(core.link)) != NULL) {
        if (e->kind == EVENT_REPLY && e->request >= SIM_REQUESTS) {
            sim_status_take_reply(e);
        } else if (e->kind == EVENT_REPLY && e->request != 0) {
            take_reply(e);
        } else if (e->text != NULL) {
            sim_trace("notice: %s", e->text);
            record_warning(e);
            notices = mem_resize(notices, notice_count + 1, sizeof *notices);
            notices[notice_count++] = mem_strdup(e->text);
            world->has_unpublished_additions |=
                strstr(e->text, "share it again to publish all") != NULL;
        }
        event_free(e);
    }
}

bool sim_run_step(int64_t until_ms)
{
    const bool has_moved = sim_step(until_ms);
    char *damage = profiledb_take_damage(profile_db(core.profile));

    if (damage != NULL && !world->has_lost_profile) {
        sim_fail("%s", damage);
    }
    free(damage);
    apart_check_roles(&core);
    if (schedule_chance(2)) {
        (void)profiledb_flush(profile_db(core.profile), NULL);
    }
    sim_take_events();
    return has_moved && world->now_ms < until_ms;
}

/* A held answer is a job that has not run yet. */
static bool has_work_left(void)
{
    return sim_has_jobs() || holds_has_caught(HOLD_MANIFESTS) ||
           holds_has_caught(HOLD_NOTICES);
}

void sim_run_for(int64_t ms)
{
    const int64_t until_ms = world->now_ms + ms;

    while (sim_run_step(until_ms)) {
    }
    if (world->sends_all && ms >= SIM_REST_MS && !has_work_left()) {
        archive_check_rest();
        sim_status_check_rest();
    }
    if (ms >= SIM_REST_MS) {
        record_rest();
    }
}

/* ---- Commands ----------------------------------------------------------- */

unsigned sim_send(struct command command)
{
    char group[] = SIM_GROUP;
    struct request *r = &requests[++last_request];

    if (last_request == SIM_REQUESTS) {
        sim_fail("too many commands");
    }
    world->tally.sent[command.kind]++;
    world->disturbances++;
    *r = (struct request){.code = NO_ANSWER,
                          .kind = command.kind,
                          .names_stick = command.path != NULL &&
                                         strstr(command.path, "/stick") != NULL,
                          .is_once = command_has(&command, COMMAND_OPTION_ONCE),
                          .place = place_of(command.path),
                          .version = world->version_count - 1,
                          .disturbances = unanswered == 0 && !world->plays_lab
                                              ? world->disturbances
                                              : 0};
    unanswered++;
    world->has_removed |= command.kind == COMMAND_REMOVE;
    world->has_forgotten |= command.kind == COMMAND_FORGET;
    world->open_removals += command.kind == COMMAND_REMOVE;
    world->open_undos += command.kind == COMMAND_UNDO;
    world->open_takes += command.kind == COMMAND_TAKE_ADDED;
    /* No base is stored of an original, so its files then count as edits. */
    world->has_dropped_original |=
        world->has_original &&
        (command.kind == COMMAND_REMOVE || command.kind == COMMAND_FORGET ||
         command.kind == COMMAND_CLEAR);
    world->has_reverted |= command.kind == COMMAND_REVERT;
    following_note_command(command.kind);
    world->has_imported |= command.kind == COMMAND_IMPORT;
    if (world->keeps && !world->has_original && command.version == NULL &&
        !command_has(&command, COMMAND_OPTION_NO_KEEP) &&
        (command.kind == COMMAND_DOWNLOAD_FILE ||
         command.kind == COMMAND_FOLLOW)) {
        command.options |= COMMAND_OPTION_KEEP;
    }
    command.request = last_request;
    command.group = group;
    sim_trace("command %u: %s", last_request, command_kind_name(command.kind));
    commit_wait_watch(&core, command.request);
    handlers_run(&core, &command);
    free(command.path);
    free(command.at);
    return last_request;
}

bool sim_awaits(enum command_kind kind)
{
    bool awaits = false;

    for (unsigned i = 1; i <= last_request; i++) {
        awaits |= requests[i].kind == kind && requests[i].code == NO_ANSWER;
    }
    return awaits;
}

unsigned sim_unanswered(void)
{
    unsigned i = last_request;

    while (i > 0 && requests[i].code != NO_ANSWER) {
        i--;
    }
    return i;
}

bool sim_is_open(unsigned request)
{
    return requests[request].code == NO_ANSWER;
}

const char *sim_answer_text(unsigned request)
{
    return requests[request].text != NULL ? requests[request].text : "";
}

const char *sim_answer_json(unsigned request)
{
    return requests[request].json;
}

bool sim_has_notice(const char *part)
{
    bool has = false;

    for (size_t i = 0; i < notice_count; i++) {
        has |= strstr(notices[i], part) != NULL;
    }
    return has;
}

void sim_trace_rows(void)
{
    const struct index_row *row;
    size_t cursor = 0;

    while ((row = index_next_copy(core.index, NULL, &cursor)) != NULL) {
        struct rows rows;
        struct row_transfer *shown;

        rows_init(&rows, ROWS_TRANSFERS);
        shown = rows_add(&rows);
        transfer_row_fill(&core, row, shown);
        sim_trace("%s row of version %u in %s: state %d, shown as %s; %s",
                  row->role == INDEX_MAIN ? "main" : "further",
                  (unsigned)row->serial - 1, row->directory, row->state,
                  transfer_state_word(shown->state),
                  shown->reason != NULL ? shown->reason : "");
        rows_close(&rows);
    }
}

void sim_await_all(void)
{
    const int64_t until_ms = world->now_ms + SIM_PATIENCE_MS;

    while (unanswered > 0 && sim_run_step(until_ms)) {
    }
    sim_trace_rows();
    for (unsigned i = 1; i <= last_request; i++) {
        if (requests[i].code == NO_ANSWER) {
            sim_fail("command %u, %s, is never answered", i,
                     command_kind_name(requests[i].kind));
        }
    }
}

int sim_await(unsigned request)
{
    const struct request *r = &requests[request];
    const int64_t until_ms = world->now_ms + SIM_PATIENCE_MS;

    while (r->code == NO_ANSWER && sim_run_step(until_ms)) {
    }
    if (r->code == NO_ANSWER) {
        sim_fail("command %u, %s, is held up", request,
                 command_kind_name(r->kind));
    }
    return r->code;
}

struct core *sim_start_engine(void)
{
    (void)alarm(LIFE_S);
    start_engine(&core);
    return &core;
}

int sim_command(const struct command *command)
{
    struct command named = *command;
    const struct request *r;

    named.name = model_item_name();
    r = &requests[sim_send(named)];
    world->disturbances++; /* turns.c has its own checks */
    sim_await_all();
    return r->code;
}

/* SPDX-License-Identifier: MIT */
/* sim_copy: one life of the engine, from its start to a kill or the last
 * checks. main.c plays the lives of a seed. */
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
#include "engine/sync/mirror/mirrors.h"
#include "engine/sync/pending/pending.h"
#include "engine/sync/location/location_monitor.h"
#include "engine/sync/location/dedup_access.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "engine/sync/transfer/transfer_row.h"
#include "engine/sync/transfer/transfer_view.h"
#include "engine/sync/location/undo.h"
#include "engine/sync/share/upkeep.h"
#include "lib/signin.h"
#include "msgq/link.h"
#include "net/loop.h"
#include "sim/sim.h"
#include "util/err.h"
#include "util/map.h"
#include "util/mem.h"

enum {
    PATIENCE_MS = 30 * 60 * 1000,
    REST_MS = 30000,
    LIFE_S = 600, /* of real time, against an endless loop */
    NO_ANSWER = 1,
};

static struct core core;
static struct request {
    int code; /* or NO_ANSWER */
    enum command_kind kind;
    unsigned version, disturbances; /* when it was made */
    bool names_stick, is_once;
} requests[SIM_REQUESTS];
static unsigned last_request, unanswered;

/* ---- The engine --------------------------------------------------------- */

static bool is_never_dismissed(struct core *c, const struct index_row *row)
{
    (void)c;
    (void)row;
    return false;
}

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
    pending_open(c);
    c->undo = undo_new(c);
    c->diary = diary_new(c, ignore_core);
    c->limits = limits_new(c, &(struct limits_settings){0});
    c->mirrors = mirrors_new(c);
    played_group_open(c);
    transfer_pool_load(c);
    places_note_start(c->index);
    (void)location_monitor_open(c, 0);
    pending_load(c);
    follows_open(c, ignore_core, is_never_dismissed);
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

/* Unless something else has happened to the copy since the command. */
static void check_success(const struct request *r, const char *top)
{
    /* `remove` is one way to delete a single file, which --once excuses. */
    const bool has_deleted =
        world->has_edited || (world->has_removed && !world->is_folder);
    const bool may_lack =
        places_keep_deletions() || (r->is_once && has_deleted);
    unsigned version = r->version;

    if (r->disturbances != world->disturbances) {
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
        world->has_removed = false;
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
    r->code = e->code;
    unanswered--;
    world->open_removals -= r->kind == COMMAND_REMOVE;
    world->open_undos -= r->kind == COMMAND_UNDO;
    world->open_takes -= r->kind == COMMAND_TAKE_ADDED;
    world->tally.succeeded[r->kind] += e->code == 0;
    commands_check_reply(&core, r->kind, e,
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
    if (e->code == 0 && r->is_once && world->orphan_versions == 0) {
        char *top = place_top(0); /* commands.c names no other */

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
    if (sim_chance(2)) {
        (void)profiledb_flush(profile_db(core.profile), NULL);
    }
    sim_take_events();
    return has_moved && world->now_ms < until_ms;
}

void sim_run_for(int64_t ms)
{
    const int64_t until_ms = world->now_ms + ms;

    while (sim_run_step(until_ms)) {
    }
    if (world->sends_all && ms >= REST_MS && !sim_has_jobs()) {
        archive_check_rest();
        sim_status_check_rest();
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
                          .version = world->version_count - 1,
                          .disturbances = unanswered == 0 && !world->plays_lab
                                              ? world->disturbances
                                              : 0};
    unanswered++;
    world->has_removed |= command.kind == COMMAND_REMOVE;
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
    sim_trace("command %u: %s %s %.8s %s, only %s, exclude %s, options %#llx",
              last_request, command_kind_name(command.kind),
              command.name != NULL ? command.name : "",
              command.version != NULL ? command.version : "",
              command.path != NULL ? command.path
              : command.at != NULL ? command.at
                                   : "",
              command.only != NULL ? command.only : "-",
              command.exclude != NULL ? command.exclude : "-",
              (unsigned long long)command.options);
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

static const struct request *send_command(struct command command)
{
    command.name = commands_item_name();
    return &requests[sim_send(command)];
}

static const struct request *download(unsigned place, bool adopts)
{
    apart_release(place);
    world->has_adopted |= adopts;
    return send_command(
        (struct command){.kind = COMMAND_DOWNLOAD_FILE,
                         .path = place_directory(place),
                         .options = adopts ? COMMAND_OPTION_ADOPT : 0});
}

static void download_some(void)
{
    char only[] = "d";

    apart_release(0);
    world->has_selected = true;
    (void)send_command(
        (struct command){.kind = COMMAND_DOWNLOAD_FILE, .only = only});
}

static void control(void)
{
    static const enum command_kind kinds[] = {COMMAND_PAUSE,  COMMAND_RESUME,
                                              COMMAND_RESUME, COMMAND_VERIFY,
                                              COMMAND_FORGET, COMMAND_REMOVE};
    const enum command_kind kind =
        kinds[sim_below(sizeof kinds / sizeof *kinds)];

    world->has_left_rule |= kind != COMMAND_RESUME && kind != COMMAND_VERIFY;
    (void)send_command((struct command){
        .kind = kind,
        .options = kind == COMMAND_VERIFY ? COMMAND_OPTION_REPAIR : 0});
}

static void publish(void)
{
    world->disturbances += world->is_following;
    album_publish();
    played_group_tell_version();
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
        sim_trace("%s row of version %u in %s: state %d, shown as %d; %s",
                  row->role == INDEX_MAIN ? "main" : "further",
                  (unsigned)row->serial - 1, row->directory, row->state,
                  shown->state, shown->reason != NULL ? shown->reason : "");
        rows_close(&rows);
    }
}

static void await_answers(void)
{
    const int64_t until_ms = world->now_ms + PATIENCE_MS;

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
    const int64_t until_ms = world->now_ms + PATIENCE_MS;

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
    const struct request *r = send_command(*command);

    world->disturbances++; /* turns.c has its own checks */
    await_answers();
    return r->code;
}

/* ---- A life ------------------------------------------------------------- */

static void touch_copy(void)
{
    const unsigned place = sim_chance(60) ? 0 : sim_below(SIM_PLACES);
    const unsigned kind = sim_below(14);
    const unsigned other =
        kind == 8 || kind == 9 ? sim_below(SIM_PLACES) : place;

    if (stick_is_absent(place) || stick_is_absent(other)) {
        return;
    }
    apart_release_all();
    world->disturbances++;
    if (kind < 6) {
        user_write(place);
    } else if (kind < 8) {
        user_delete(place);
    } else if (kind < 9) {
        user_move(place, other);
    } else if (kind < 10) {
        user_copy(place, other);
    } else {
        user_write_in_staging();
    }
}

/* A place with a complete further copy waits for a command that names it. But
 * the usual place is also named by default. */
static void hold_further_copies(void)
{
    if (unanswered > 0) {
        return;
    }
    world->open_shares = 0;
    for (unsigned place = 1; place < SIM_PLACES; place++) {
        const struct index_row *row = apart_row(&core, place);

        if (row != NULL && row->role == INDEX_FURTHER &&
            (world->killed_shares & 1U << place) == 0 &&
            strcmp(row->file_name, SIM_ITEM) == 0 &&
            row->state == INDEX_COMPLETE && row->transfer == NULL) {
            apart_hold(place);
        }
    }
}

static const struct request *name_place(unsigned place)
{
    static const enum command_kind kinds[] = {COMMAND_VERIFY, COMMAND_VERIFY,
                                              COMMAND_FORGET, COMMAND_REMOVE};
    const unsigned n = sim_below(3 * sizeof kinds / sizeof *kinds);
    const struct index_row *row = apart_row(&core, place);
    char only[] = "d";

    if (n >= 5) {
        return download(place, false);
    }
    apart_release(place);
    if (n == 4) {
        world->has_selected |= world->is_folder;
        return send_command(
            (struct command){.kind = COMMAND_DOWNLOAD_FILE,
                             .path = place_directory(place),
                             .only = world->is_folder ? only : NULL});
    }
    world->has_left_rule |=
        kinds[n] != COMMAND_VERIFY &&
        (unanswered > 0 || row == NULL || row->role == INDEX_MAIN);
    return send_command((struct command){
        .kind = kinds[n],
        .at = place_top(place),
        .options = kinds[n] == COMMAND_VERIFY ? COMMAND_OPTION_REPAIR : 0});
}

static bool is_at_rest(void)
{
    const struct index_row *row;
    size_t cursor = 0;

    while ((row = index_next_copy(core.index, NULL, &cursor)) != NULL) {
        if (row->state == INDEX_INCOMPLETE ||
            (row->role == INDEX_MAIN && world->is_following &&
             row->serial != album_newest_serial())) {
            return false;
        }
    }
    return unanswered == 0 && !world->is_holder_off &&
           (!world->is_following || !world->has_left_rule);
}

/* From rest, nothing but the command can change a place: the main one neither.
 */
static void name_place_alone(unsigned place)
{
    const struct index_row *home, *named;
    bool was_held[SIM_PLACES], stays_main, was_partial;

    sim_run_for(REST_MS);
    /* A command waits for the disk of a main copy. */
    if (!is_at_rest() || stick_is_absent(place)) {
        return;
    }
    home = apart_row(&core, 0);
    was_partial = home != NULL && home->is_partial;
    named = apart_row(&core, place);
    /* Of two main copies that get one version, one must yield. */
    stays_main = place == SIM_STICK &&
                 (named == NULL || named->role != INDEX_MAIN) && home != NULL &&
                 home->role == INDEX_MAIN && place_is_taken(0) &&
                 !world->has_moved;
    memcpy(was_held, world->is_held, sizeof was_held);
    for (unsigned other = 0; other < SIM_PLACES; other++) {
        apart_hold(other);
    }
    (void)name_place(place);
    await_answers();
    sim_run_for(REST_MS);
    home = apart_row(&core, 0);
    if (stays_main && (home == NULL || home->role != INDEX_MAIN ||
                       home->is_partial != was_partial)) {
        sim_fail("a command about the stick has changed the row at home");
    }
    for (unsigned other = 0; other < SIM_PLACES; other++) {
        if (!was_held[other]) {
            apart_release(other);
        }
    }
}

static void act_with_stick(void)
{
    const unsigned kind = sim_below(10), place = sim_below(SIM_PLACES);

    if (kind < 3) {
        stick_plug(world->is_unplugged || !world->is_stick_known);
    } else if (kind < 6) {
        (void)name_place(place);
    } else {
        name_place_alone(place);
    }
}

/* The bits of the seed leave kinds of acts out, so that the checks which these
 * excuse are made often enough. */
static void act(void)
{
    const unsigned kind = sim_below(20);
    const bool may_touch = (world->seed & 1) != 0;
    const bool may_control = (world->seed & 2) != 0;

    hold_further_copies();
    if (world->plays_months && sim_chance(50)) {
        months_act();
    } else if (world->sends_all && sim_chance(45)) {
        commands_send_some(&core);
    } else if (world->sends_all && sim_chance(2)) {
        listing_try_silence();
    } else if (world->has_stick && sim_chance(30)) {
        act_with_stick();
    } else if (kind < 5) {
        publish();
    } else if (kind < 7) {
        world->is_holder_off = sim_chance(30);
        sim_trace("the holder is %s", world->is_holder_off ? "off" : "on");
    } else if (kind < 9) {
        (void)send_command((struct command){.kind = COMMAND_DOWNLOAD_FILE});
    } else if (kind < 12) {
        const bool adopts = may_control && sim_chance(10);

        (void)download(sim_below(SIM_PLACES), adopts);
    } else if (kind < 16 && may_touch) {
        keeping_check();
        touch_copy();
        keeping_accept_changes();
    } else if (kind == 16 && may_control && world->is_folder) {
        download_some();
    } else if (kind > 16 && may_control) {
        control();
    }
}

static void check_rule(void)
{
    const int64_t until_ms = world->now_ms + PATIENCE_MS;
    const struct index_row *row;
    bool has_newest = false;

    while (!has_newest && world->now_ms < until_ms) {
        size_t cursor = 0;

        sim_run_for(REST_MS);
        world->now_ms += REST_MS;
        while ((row = index_next(core.index, NULL, &cursor)) != NULL) {
            char *top = mem_join(row->directory, row->file_name);

            has_newest |= row->serial == album_newest_serial() &&
                          place_has(top, world->version_count - 1,
                                    world->has_selected || world->has_edited);
            free(top);
        }
    }
    sim_trace_rows();
    if (!has_newest) {
        sim_fail("the rule does not catch up");
    }
}

static int download_and_wait(unsigned place, bool adopts)
{
    const struct request *r = download(place, adopts);

    await_answers();
    return r->code;
}

/* Sharing a download makes it an original, which nobody else may update. Nor
 * can its author, if a second original of his has that version already. */
static void forget_shared_download(unsigned place)
{
    char *directory = place_directory(place);
    const struct index_row *newest = index_listed(
        core.index, &world->versions[world->version_count - 1].listing);
    const bool is_updated = world->role == ROLE_AUTHOR &&
                            (newest == NULL || !newest->is_original ||
                             strcmp(newest->directory, directory) == 0);

    /* The first `forget` may only end an order for the place. */
    for (int i = 0; i < 2 && !is_updated; i++) {
        const struct index_row *row =
            index_at_copy(core.index, directory, SIM_ITEM, NULL);

        if (row != NULL && row->is_original) {
            apart_release(place);
            (void)send_command((struct command){.kind = COMMAND_FORGET,
                                                .at = place_top(place)});
            await_answers();
        }
    }
    free(directory);
}

static bool has_unknown_file(const char *top)
{
    return places_may_have_unknown_files() && place_has_other_content(top);
}

/* Whether the author has emptied "d", which every selection names. If he has
 * moved its files, a download fails until the user changes the words. */
static bool may_have_lost_word(void)
{
    const int *newest = world->versions[world->version_count - 1].contents;
    bool may = world->has_selected;

    for (unsigned i = 0; i < album_path_count(); i++) {
        may &= album_paths[i][0] != 'd' || newest[i] == CONTENT_NONE;
    }
    return may;
}

static int download_everything(unsigned place)
{
    char all[] = "*";
    const struct request *r =
        send_command((struct command){.kind = COMMAND_DOWNLOAD_FILE,
                                      .path = place_directory(place),
                                      .only = all});

    await_answers();
    return r->code;
}

/* A changed or once excluded file is named, and stays. A second download widens
 * a selection. */
static void check_place(unsigned place)
{
    char *top = place_top(place);
    int code;

    forget_shared_download(place);
    /* The first time may meet a rule's download, which brings its own. */
    for (int i = 0; world->has_excluded && i < 2; i++) {
        months_end_exclusions(place);
        await_answers();
    }
    code = download_and_wait(place, false);
    if (code == P2P_EOCCUPIED &&
        (world->has_dropped_original || world->has_lost_profile ||
         world->has_copied || world->has_edited || world->open_undos > 0 ||
         world->orphan_versions > 0 || places_have_open_revert())) {
        code = download_and_wait(place, true);
    }
    if (code == P2P_ENOENT && may_have_lost_word()) {
        code = download_everything(place);
    }
    if (code == 0 && world->has_selected) {
        code = download_and_wait(place, false);
    }
    if (code != 0 &&
        !((world->has_edited || world->has_excluded || has_unknown_file(top) ||
           place_is_obstructed(top, world->version_count - 1)) &&
          (code == P2P_EVERIFY || code == P2P_EEXIST)) &&
        !(places_keep_deletions() && code == P2P_EVERIFY)) {
        sim_fail("the last download to %s fails: %s", top, err_text(code));
    }
    if (code == 0 &&
        !place_has(top, world->version_count - 1, places_keep_deletions())) {
        sim_fail("%s is not the newest version", top);
    }
    sim_run_for(REST_MS);
    if (code == 0 && !world->has_excluded) { /* what was excluded stays */
        check_no_leftovers(place);
    }
    free(top);
}

/* Free the usual name at each place for the item that continues the orphan.
 * Beside the other, each of the two has its author in its name. */
static void forget_namesakes(void)
{
    char orphan[] = "carl/" SIM_ITEM;

    apart_release_all();
    (void)sim_send((struct command){.kind = COMMAND_UNFOLLOW, .name = orphan});
    (void)send_command((struct command){.kind = COMMAND_UNFOLLOW});
    for (unsigned place = 0; place < SIM_PLACES; place++) {
        char *top = place_top(place), *beside = mem_printf("%s (bob)", top);
        char *away = mem_printf("%s.away", beside);

        (void)send_command(
            (struct command){.kind = COMMAND_FORGET, .at = mem_strdup(beside)});
        (void)sim_send((struct command){.kind = COMMAND_FORGET,
                                        .name = orphan,
                                        .at = mem_printf("%s (carl)", top)});
        (void)sim_send((struct command){
            .kind = COMMAND_FORGET, .name = orphan, .at = top});
        sim_run_for(REST_MS);
        (void)rename(beside, away); /* or a download goes on there */
        free(away);
        free(beside);
    }
}

static void finish(void)
{
    sim_trace("the faults end");
    world->kill_in = 0;
    world->is_holder_off = false;
    stick_plug(true);
    sim_run_for(REST_MS);
    sim_status_await();
    if (world->orphan_versions > 0 && unanswered == 0 &&
        sim_status_try_continuing()) {
        return; /* her item now takes the name at that place */
    }
    if (world->orphan_versions > 0) {
        forget_namesakes();
        forget_namesakes(); /* the first may only have ended an update */
    }
    if (world->has_left_rule) { /* it may be paused */
        (void)send_command((struct command){.kind = COMMAND_RESUME});
    }
    await_answers();
    if (world->is_following && !world->has_left_rule) {
        check_rule();
    }
    publish();
    for (unsigned place = 0; place < SIM_PLACES; place++) {
        check_place(place);
        hold_further_copies();
    }
    apart_check();
    if (world->plays_months) {
        months_finish();
    }
}

static void follow(void)
{
    const struct request *r = send_command(
        (struct command){.kind = COMMAND_FOLLOW, .path = place_directory(0)});

    while (r->code == NO_ANSWER) {
        (void)sim_run_step(INT64_MAX);
    }
    world->is_following = r->code == 0;
}

void sim_live(void)
{
    static const unsigned pauses[] = {4, 30, 30, 300};

    (void)alarm(LIFE_S);
    world->kill_in = sim_chance(85) ? 1 + sim_below(800) : 0;
    start_engine(&core);
    sim_trace_rows();
    if (((world->seed & 4) != 0 || world->plays_months) &&
        !world->is_following) {
        follow();
    }
    while (world->acts_left > 0) {
        const int64_t until_ms = world->now_ms + REST_MS;

        world->acts_left--;
        if (world->sends_all) { /* a change of the engine keeps the next act */
            world->random = world->seed * SIM_ACTS + world->acts_left;
        }
        act();
        if (world->sends_all) {
            sim_status_ask();
        }
        for (unsigned n = sim_below(pauses[sim_below(4)]);
             n > 0 && sim_run_step(until_ms); n--) {
        }
    }
    finish();
}

void sim_live_scene(void)
{
    (void)sim_start_engine();
    scenes_play();
    finish();
}

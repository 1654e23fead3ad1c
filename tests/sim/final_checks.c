/* SPDX-License-Identifier: MIT */
/* final_checks: once the faults end, every command is answered, a rule catches
 * up by itself, and each place gives the same result, whatever its past. */
#include "config.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/local/index/index.h"
#include "sim/sim.h"
#include "util/err.h"
#include "util/mem.h"

/* Takes the `path` and `at` of `command`. */
static unsigned send_command(struct command command)
{
    unsigned request;

    command.name = command.name != NULL ? command.name : model_item_name();
    request = model_send(&command);
    free(command.path);
    free(command.at);
    return request;
}

static int download_with(unsigned place, struct command command)
{
    unsigned request;

    command.kind = COMMAND_DOWNLOAD_FILE;
    command.path = place_directory(place);
    request = send_command(command);
    sim_await_all();
    return sim_await(request);
}

static int download_and_wait(unsigned place, bool adopts)
{
    return download_with(
        place, (struct command){.options = adopts ? COMMAND_OPTION_ADOPT : 0});
}

static void check_rule(void)
{
    const int64_t until_ms = world->now_ms + SIM_PATIENCE_MS;
    const struct index_row *row;
    bool has_newest = false;

    while (!has_newest && world->now_ms < until_ms) {
        size_t cursor = 0;

        sim_run_for(SIM_REST_MS);
        world->now_ms += SIM_REST_MS;
        while ((row = index_next(sim_core()->index, NULL, &cursor)) != NULL) {
            char *top = mem_join(row->directory, row->file_name);

            has_newest |=
                row->serial == album_newest_serial() &&
                place_has_except(top, world->version_count - 1,
                                 world->has_selected || world->has_edited,
                                 delivery_hidden_paths());
            free(top);
        }
    }
    sim_trace_rows();
    if (!has_newest) {
        sim_fail("the rule does not catch up");
    }
}

/* Sharing a download makes it an original, which nobody else may update. Nor
 * can its author, if a second original of his has that version already. */
static void forget_shared_download(unsigned place)
{
    char *directory = place_directory(place);
    const struct index_row *newest = index_listed(
        sim_core()->index, &world->versions[world->version_count - 1].listing);
    const bool is_updated = world->role == ROLE_AUTHOR &&
                            (newest == NULL || !newest->is_original ||
                             strcmp(newest->directory, directory) == 0);

    /* The first `forget` may only end an order for the place. */
    for (int i = 0; i < 2 && !is_updated; i++) {
        const struct index_row *row =
            index_at_copy(sim_core()->index, directory, SIM_ITEM, NULL);

        if (row != NULL && row->is_original) {
            (void)send_command((struct command){.kind = COMMAND_FORGET,
                                                .at = place_top(place)});
            sim_await_all();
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

/* A changed or once excluded file is named, and stays. A second download widens
 * a selection. */
static void check_place(unsigned place)
{
    char *top = place_top(place), none[] = "", all[] = "*";
    int code;

    forget_shared_download(place);
    /* The first time may meet a rule's download, which brings its own. */
    for (int i = 0; world->has_excluded && i < 2; i++) {
        (void)download_with(place, (struct command){.exclude = none});
    }
    code = download_and_wait(place, false);
    if (code == P2P_EOCCUPIED &&
        (world->has_dropped_original || world->has_lost_profile ||
         world->has_copied || world->has_edited || world->open_undos > 0 ||
         world->orphan_versions > 0 || places_have_open_revert())) {
        code = download_and_wait(place, true);
    }
    if (code == P2P_ENOENT && may_have_lost_word()) {
        code = download_with(place, (struct command){.only = all});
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
    sim_run_for(SIM_REST_MS);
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
    (void)send_command(
        (struct command){.kind = COMMAND_UNFOLLOW, .name = orphan});
    (void)send_command((struct command){.kind = COMMAND_UNFOLLOW});
    for (unsigned place = 0; place < SIM_PLACES; place++) {
        char *top = place_top(place), *beside = mem_printf("%s (bob)", top);
        char *away = mem_printf("%s.away", beside);

        (void)send_command(
            (struct command){.kind = COMMAND_FORGET, .at = mem_strdup(beside)});
        (void)send_command(
            (struct command){.kind = COMMAND_FORGET,
                             .name = orphan,
                             .at = mem_printf("%s (carl)", top)});
        (void)send_command((struct command){
            .kind = COMMAND_FORGET, .name = orphan, .at = top});
        sim_run_for(SIM_REST_MS);
        (void)rename(beside, away); /* or a download goes on there */
        free(away);
        free(beside);
    }
}

void final_end_faults(void)
{
    world->kill_in = 0;
    world->is_holder_off = false;
    stick_plug(true);
    sim_run_for(SIM_REST_MS);
    sim_status_await();
}

void final_check_recovery(void)
{
    if (world->orphan_versions > 0) {
        forget_namesakes();
        forget_namesakes(); /* the first may only have ended an update */
    }
    if (world->has_left_rule) { /* it may be paused */
        (void)send_command((struct command){.kind = COMMAND_RESUME});
    }
    sim_await_all();
    if (world->has_rule && !world->has_left_rule) {
        check_rule();
    }
}

/* Every place has just been brought up to date. */
static void check_offered(void)
{
    char *top = place_top(SIM_PLACES - 1);
    const bool is_intact = !world->has_edited && !world->has_excluded &&
                           !world->has_original && places_know_past();

    if (is_intact && place_has(top, world->version_count - 1, false)) {
        delivery_check_offered(top);
        (void)sim_await(send_command((struct command){.kind = COMMAND_FORGET}));
        sim_run_for(SIM_REST_MS);
        delivery_check_offered(top);
    }
    free(top);
}

/* Without the tracker and members, nobody can say that a copy is current. */
static void check_unconfirmed(void)
{
    const struct command once = {.kind = COMMAND_FOLLOW,
                                 .options = COMMAND_OPTION_ONCE,
                                 .path = place_directory(SIM_PLACES - 1)};

    world->is_cut_off[world->computer] = true;
    if (sim_await(send_command(once)) == 0 ||
        download_and_wait(SIM_PLACES - 1, false) == 0) {
        sim_fail("status 0, but nobody has confirmed the version");
    }
    world->is_cut_off[world->computer] = false;
}

void final_check_copies(void)
{
    for (unsigned place = 0; place < SIM_PLACES; place++) {
        check_place(place);
        apart_hold_secondary_copies();
    }
    apart_check();
    check_offered();
    check_unconfirmed();
}

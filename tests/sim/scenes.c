/* SPDX-License-Identifier: MIT */
/* scenes: orders of events that chance seldom finds, most of them with a job
 * that hangs. The seed chooses the scene, and the moment within it. The usual
 * checks of a life follow each. */
#include "config.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "engine/core/state/core.h"
#include "engine/core/state/task.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/local/store/item.h"
#include "engine/local/store/removal.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/share/sharecmd.h"
#include "engine/sync/share/sharing.h"
#include "engine/sync/share/sharing_version.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "engine/sync/transfer/transfer_stage.h"
#include "engine/sync/transfer/transfer_view.h"
#include "sim/random/random.h"
#include "util/err.h"
#include "util/map.h"
#include "wire/manifest.h"

enum { HOME = 0, OTHER = 2 };

static unsigned moment; /* counts the seeds of one scene */

static void expect(bool is_true, const char *what)
{
    if (!is_true) {
        sim_fail("expected that %s", what);
    }
}

static unsigned ask(struct command command)
{
    command.name = model_item_name();
    return sim_send(command);
}

static unsigned ask_at(enum command_kind kind, unsigned place)
{
    return ask((struct command){.kind = kind, .at = place_top(place)});
}

static unsigned ask_download(unsigned place)
{
    return ask((struct command){.kind = COMMAND_DOWNLOAD_FILE,
                                .path = place_directory(place)});
}

static unsigned ask_revert(int64_t options)
{
    if (options != COMMAND_OPTION_LOCAL) {
        world->has_original = true;
        world->versions[0].open_reverts++;
    }
    return ask((struct command){.kind = COMMAND_REVERT,
                                .version = world->versions[0].listing.hash,
                                .options = options});
}

static unsigned ask_share(unsigned place)
{
    world->has_original = true;
    return sim_send((struct command){.kind = COMMAND_UPLOAD_FILE,
                                     .path = place_top(place),
                                     .options = COMMAND_OPTION_REPLACE});
}

static void download(unsigned place)
{
    expect(sim_await(ask_download(place)) == 0, "the download succeeds");
    sim_run_for(SIM_REST_MS);
}

static void download_two_versions(unsigned place)
{
    download(place);
    seed_publish();
    download(place);
}

static void run_steps(unsigned count)
{
    while (count-- > 0) {
        (void)sim_run_step(world->now_ms + SIM_REST_MS);
    }
}

static void begin_removal(unsigned place)
{
    (void)ask_at(COMMAND_REMOVE, place);
    while (!transfer_is_going(apart_row(sim_core(), place)->transfer)) {
        run_steps(1);
    }
}

static bool is_locked(unsigned place)
{
    return local_copies_lock_holder(sim_core(),
                                    apart_row(sim_core(), place)->copy,
                                    COPYLOCK_FILES) != NULL;
}

static void run_revert_until(unsigned place, bool has_lock)
{
    while (sim_awaits(COMMAND_REVERT) && is_locked(place) != has_lock) {
        run_steps(1);
    }
}

/* Unlike place_has(), this excuses no file while a revert is open. */
static bool is_first_version(const char *top)
{
    struct manifest *m = album_manifest(0);
    const bool is = place_equals(top, m);

    manifest_free(m);
    return is;
}

/* A revert has put the first version back, and the scan of its share hangs. */
static unsigned hang_publication(bool is_original)
{
    unsigned revert;

    download_two_versions(HOME);
    expect(!is_original || sim_await(ask_share(HOME)) == 0,
           "it becomes an original");
    revert = ask_revert(0);
    run_revert_until(HOME, true);
    run_revert_until(HOME, false);
    sim_hang_jobs();
    return revert;
}

static void finish_publication(unsigned revert, const char *what)
{
    char *top = place_top(HOME);

    sim_run_for(SIM_REST_MS);
    expect(is_first_version(top), what);
    sim_resume_jobs();
    expect(sim_await(revert) == 0, "the revert is published");
    free(top);
}

static int watch_result = 1; /* while its share runs */

static void on_watch_end(void *arg, int code, const char *text)
{
    (void)arg, (void)text;
    watch_result = code;
}

/* What a watch does after a change. The played tracker takes no other item. */
static void begin_watch_share(const char *name)
{
    char *top = place_top(HOME);
    const struct sharecmd_order order = {.group = SIM_GROUP,
                                         .path = top,
                                         .name = name,
                                         .refuses_changes =
                                             strcmp(name, SIM_ITEM) != 0,
                                         .on_end = on_watch_end};

    expect(sharecmd_order(sim_core(), &order) != 0, "the watch scans");
    free(top);
}

static unsigned ask_restore(void)
{
    world->has_edited = world->has_copied = true; /* old files come back */
    world->versions[0].open_reverts++;
    return sim_send(
        (struct command){.kind = COMMAND_RESTORE, .path = place_top(HOME)});
}

/* ---- The scenes ---------------------------------------------------------- */

static void undo_before_later_removal(void)
{
    unsigned undo;

    download(HOME);
    download(OTHER);
    begin_removal(OTHER);
    run_steps(moment % 4);
    undo = sim_send((struct command){.kind = COMMAND_UNDO});
    sim_hang_jobs();
    (void)ask_at(COMMAND_REMOVE, HOME);
    sim_run_for(SIM_REST_MS);
    expect(!place_is_taken(HOME), "no removal waits for another copy");
    sim_resume_jobs();
    expect(sim_await(undo) == 0 && place_is_taken(OTHER) &&
               !place_is_taken(HOME),
           "undo takes the removal before it");
}

static void undo_after_slow_removal(void)
{
    download(HOME);
    download(OTHER);
    begin_removal(OTHER);
    sim_hang_jobs();
    (void)sim_await(ask_at(COMMAND_REMOVE, HOME));
    sim_resume_jobs();
    sim_run_for(SIM_REST_MS);
    (void)sim_await(sim_send((struct command){.kind = COMMAND_UNDO}));
    expect(place_is_taken(HOME) && !place_is_taken(OTHER),
           "undo takes the removal that was asked for last");
}

static void expiry_during_removal(void)
{
    struct item_aside *list;

    download(HOME);
    begin_removal(HOME);
    sim_hang_jobs();
    sim_run_for(INT64_C(1500) * REMOVAL_KEEP_S);
    sim_resume_jobs();
    sim_run_for(INT64_C(1500) * REMOVAL_KEEP_S);
    expect(item_list_aside(profile_db(sim_core()->profile), &list) == 0,
           "what was removed expires");
}

static void download_during_revert(void)
{
    char *top = place_top(HOME);
    unsigned revert;

    download_two_versions(HOME);
    revert = ask_revert(0);
    run_revert_until(HOME, true);
    (void)ask_download(HOME);
    run_revert_until(HOME, false);
    sim_hang_jobs();
    sim_run_for(SIM_REST_MS);
    sim_resume_jobs();
    expect(sim_await(revert) == 0 && place_has(top, 0, false),
           "no download changes what a revert is publishing");
    free(top);
}

static void repair_during_publication(void)
{
    const unsigned revert = hang_publication(false);

    (void)ask((struct command){.kind = COMMAND_VERIFY,
                               .options = COMMAND_OPTION_REPAIR});
    finish_publication(revert, "no repair undoes a revert");
}

static void revert_again(bool is_original)
{
    const unsigned first = hang_publication(is_original);

    world->versions[1].open_reverts++;
    (void)ask((struct command){.kind = COMMAND_REVERT,
                               .version = world->versions[1].listing.hash});
    finish_publication(first, "a second revert waits");
}

static void revert_during_publication(void)
{
    revert_again(true);
}

static void revert_of_download_during_publication(void)
{
    revert_again(false);
}

static void rule_during_publication(void)
{
    const unsigned revert = hang_publication(false);

    seed_publish();
    (void)ask((struct command){.kind = COMMAND_FOLLOW,
                               .path = place_directory(HOME)});
    finish_publication(revert, "no rule updates what a revert is publishing");
}

/* By the old record, the files that the revert has removed are missing. */
static void get_of_original_during_publication(void)
{
    const unsigned revert = hang_publication(true);

    (void)ask_download(HOME);
    sim_run_for(SIM_REST_MS);
    expect(sim_awaits(COMMAND_DOWNLOAD_FILE), "the get waits for the share");
    finish_publication(revert, "no get brings removed files back");
}

static void new_download_during_publication(void)
{
    char *top = place_top(HOME);

    (void)hang_publication(false);
    (void)sim_await(ask_at(COMMAND_FORGET, HOME));
    world->has_adopted = true;
    (void)ask((struct command){.kind = COMMAND_DOWNLOAD_FILE,
                               .path = place_directory(HOME),
                               .options = COMMAND_OPTION_ADOPT});
    sim_run_for(SIM_REST_MS);
    expect(is_first_version(top), "a download without a row waits too");
    sim_resume_jobs();
    free(top);
}

static void restore_during_revert(void)
{
    unsigned restore;

    download_two_versions(HOME);
    (void)ask_revert(COMMAND_OPTION_LOCAL);
    run_revert_until(HOME, true);
    sim_hang_jobs();
    restore = ask_restore();
    sim_run_for(SIM_REST_MS);
    expect(sim_awaits(COMMAND_RESTORE) || sim_await(restore) == P2P_ENOENT,
           "restore waits for the lock, if the trash has a file");
    sim_resume_jobs();
}

static void revert_during_share(void)
{
    unsigned share, revert;

    download_two_versions(HOME);
    share = ask_share(HOME);
    sim_hang_jobs();
    revert = ask_revert(COMMAND_OPTION_LOCAL);
    sim_run_for(SIM_REST_MS);
    expect(sim_awaits(COMMAND_REVERT), "revert --local waits for the share");
    if (moment % 2 == 0) {
        (void)tasks_cancel(sim_core(), share);
    }
    sim_resume_jobs();
    expect((sim_await(share) == 0) != (sim_await(revert) == 0),
           "either the share or the revert succeeds");
}

/* The share must not scan files that the revert is about to replace. */
static void share_during_local_revert(void)
{
    char *top = place_top(HOME);
    struct manifest *published;
    unsigned share, revert;

    download_two_versions(HOME);
    revert = ask_revert(COMMAND_OPTION_LOCAL);
    run_revert_until(HOME, true);
    run_steps(moment);
    sim_hang_jobs();
    share = ask_share(HOME);
    sim_run_for(SIM_REST_MS);
    sim_resume_jobs();
    (void)sim_await(revert);
    expect(sim_await(share) == 0, "the share succeeds");
    sim_run_for(SIM_REST_MS);
    published = transfer_read_manifest(sim_core(), apart_row(sim_core(), HOME));
    expect(place_equals(top, published),
           "the original has the files that it has published");
    manifest_free(published);
    free(top);
}

/* An update must not replace files that the share has scanned. */
static void update_during_share(void)
{
    char *top = place_top(HOME);
    struct manifest *published;
    unsigned share;

    download(HOME);
    expect(sim_await(ask_share(HOME)) == 0, "it becomes an original");
    user_write(HOME);
    world->is_holder_off = true;
    seed_publish();
    (void)ask_download(HOME);
    sim_run_for(SIM_REST_MS);
    share = ask_share(HOME);
    run_steps(2 * moment);
    sim_hang_jobs();
    world->is_holder_off = false;
    sim_run_for(SIM_REST_MS);
    sim_resume_jobs();
    expect(sim_await(share) == 0, "the share succeeds");
    sim_run_for(SIM_REST_MS);
    published = transfer_read_manifest(sim_core(), apart_row(sim_core(), HOME));
    expect(place_equals(top, published),
           "the original has the files that it has published");
    manifest_free(published);
    free(top);
}

/* The watch is one of additions, and so shares another item from that place. */
static void local_revert_beside_watch(void)
{
    unsigned revert;

    download_two_versions(HOME);
    begin_watch_share("other");
    sim_hang_jobs();
    revert = ask_revert(COMMAND_OPTION_LOCAL);
    sim_run_for(SIM_REST_MS);
    expect(sim_awaits(COMMAND_REVERT), "revert --local waits for the scan");
    sim_resume_jobs();
    expect(sim_await(revert) == 0 && watch_result == P2P_ECANCELED,
           "the watch gives way to revert --local");
}

static void restore_beside_watch(void)
{
    unsigned restore;

    download_two_versions(HOME);
    expect(sim_await(ask_share(HOME)) == 0, "it becomes an original");
    begin_watch_share(SIM_ITEM);
    sim_hang_jobs();
    restore = ask_restore();
    sim_run_for(SIM_REST_MS);
    if (!sim_awaits(COMMAND_RESTORE)) {
        expect(sim_await(restore) == P2P_ENOENT,
               "restore waits for the scan, if the trash has a file");
    }
    sim_resume_jobs();
    expect(sim_await(restore) == P2P_ENOENT || watch_result == P2P_ECANCELED,
           "the watch gives way to restore");
}

static void restore_beside_silent_tracker(void)
{
    const struct copylock *share;

    download_two_versions(HOME);
    expect(sim_await(ask_share(HOME)) == 0, "it becomes an original");
    begin_watch_share(SIM_ITEM);
    share = local_copies_lock_holder(
        sim_core(), apart_row(sim_core(), HOME)->copy, COPYLOCK_SHARING);
    while (share->holds_up == COPYLOCK_FILES) {
        run_steps(1);
    }
    sim_hang_jobs();
    (void)sim_await(ask_restore());
    expect(watch_result == 1, "restore passes a share that awaits the tracker");
    sim_resume_jobs();
}

static void undo_beside_newer_copy(void)
{
    const bool is_original = moment % 2 == 0;

    download(HOME);
    expect(!is_original || sim_await(ask_share(HOME)) == 0, "it is shared");
    (void)sim_await(ask((struct command){
        .kind = COMMAND_REMOVE,
        .options = is_original ? COMMAND_OPTION_DELETE_ORIGINAL : 0}));
    seed_publish();
    download(OTHER);
    expect(!is_original || sim_await(ask_share(OTHER)) == 0, "it is shared");
    expect(sim_await(sim_send((struct command){.kind = COMMAND_UNDO})) == 0,
           "the removal is undone");
    sim_run_for(SIM_REST_MS);
    expect(place_is_taken(HOME) &&
               (apart_row(sim_core(), HOME) == NULL) == is_original &&
               apart_row(sim_core(), OTHER)->role == INDEX_MAIN,
           "the newer copy stays main, and no original becomes a download");
}

static void share_of_hung_backup(void)
{
    download_two_versions(HOME);
    download(OTHER);
    begin_removal(OTHER);
    sim_hang_jobs();
    (void)ask_share(OTHER);
    sim_run_for(SIM_REST_MS);
    expect(sim_await(ask_revert(COMMAND_OPTION_LOCAL)) == 0,
           "the main copy is reverted meanwhile");
    sim_resume_jobs();
}

/* A download takes the role of a changed main copy. writers.c has the check. */
static void new_main_copy_during_fetch(void)
{
    download_two_versions(OTHER);
    (void)sim_await(sim_send((struct command){
        .kind = COMMAND_TRASH, .options = COMMAND_OPTION_EMPTY}));
    for (unsigned i = 0; i < SIM_PATHS; i++) {
        user_write(OTHER);
    }
    world->has_past_holder = true;
    (void)ask_revert(COMMAND_OPTION_PARTIAL);
    run_revert_until(OTHER, true);
    run_revert_until(OTHER, false);
    sim_hang_jobs();
    (void)ask_download(HOME);
    sim_run_for(SIM_REST_MS);
    sim_trace_rows();
    sim_resume_jobs();
}

static void new_version_during_share(void)
{
    unsigned share;

    download(HOME);
    seed_publish();
    sim_run_for(SIM_REST_MS);
    share = ask_share(HOME);
    run_steps(moment);
    if (world->version_count == 2) { /* the share is not listed yet */
        seed_publish();
    }
    expect(sim_await(share) == 0,
           "share --replace builds on the newest version");
}

/* The swarm reports its renames to a transfer that has closed its files. */
static void unplug_after_renames(void)
{
    char *top = place_top(SIM_STICK);

    download(SIM_STICK);
    seed_publish();
    (void)ask_download(SIM_STICK);
    while (!place_has(top, 1, false)) {
        run_steps(1);
    }
    sim_hang_jobs();
    stick_plug(false);
    sim_run_for(SIM_REST_MS);
    sim_trace_rows();
    sim_resume_jobs();
    sim_run_for(SIM_REST_MS);
    expect(!transfer_was_complete(apart_row(sim_core(), SIM_STICK)->transfer),
           "no update completes while its disk is away");
    stick_plug(true);
    sim_run_for(SIM_REST_MS);
    download(SIM_STICK);
    free(top);
}

/* The restored copy takes the row of the paused download. */
static void undo_beside_paused_get(void)
{
    unsigned get;

    download(HOME);
    expect(sim_await(ask_at(COMMAND_REMOVE, HOME)) == 0, "it is removed");
    holds_begin(HOLD_LIST);
    get = ask_download(HOME);
    sim_run_for(SIM_REST_MS);
    holds_end(HOLD_LIST);
    while (index_wanted_hex(sim_core()->index,
                            world->versions[0].listing.hash) == NULL) {
        run_steps(1); /* until the get knows its version */
    }
    expect(sim_await(ask((struct command){.kind = COMMAND_PAUSE})) == 0,
           "the download is paused");
    expect(sim_await(sim_send((struct command){.kind = COMMAND_UNDO})) == 0,
           "the copy is restored");
    expect(sim_await(get) == 0, "the get finds the restored copy");
}

static void removal_during_share(void)
{
    unsigned share;

    download(HOME);
    share = ask_share(HOME);
    while (!sharing_is_at(sim_core(), apart_row(sim_core(), HOME))) {
        run_steps(1);
    }
    sim_hang_jobs();
    (void)ask_at(COMMAND_REMOVE, HOME);
    sim_run_for(SIM_REST_MS);
    sim_resume_jobs();
    expect(sim_await(share) == 0 && place_is_taken(HOME),
           "remove keeps the files that are being shared");
}

/* The played tracker would refuse it, so this share has its listing already. */
static void share_orphan(void)
{
    struct manifest *m = album_manifest(0);
    char *top = place_top(HOME);
    const struct sharecmd_order order = {.group = SIM_GROUP,
                                         .path = top,
                                         .model = m,
                                         .listing = &world->versions[0].listing,
                                         .on_end = on_watch_end};

    world->has_original = true;
    expect(sharecmd_order(sim_core(), &order) != 0, "the share begins");
    manifest_free(m);
    free(top);
}

/* The handover has the orphan's lock, and waits for the successor's. The first
 * life only fetches the folder; its author leaves while the engine is off. */
static void share_during_handover(void)
{
    unsigned follow;

    if (world->orphan_versions == 0) {
        download(HOME);
        _exit(SIM_KILLED);
    }
    download(OTHER);
    begin_removal(OTHER);
    sim_hang_jobs();
    world->is_following = true;
    follow = ask((struct command){.kind = COMMAND_FOLLOW,
                                  .path = place_directory(HOME),
                                  .options = COMMAND_OPTION_CONTINUE});
    sim_run_for(SIM_REST_MS);
    share_orphan();
    sim_run_for(SIM_REST_MS);
    expect(watch_result == 1, "the share waits for the handover");
    sim_resume_jobs();
    expect(sim_await(follow) == 0, "the handover passes the waiting share");
    sim_run_for(SIM_REST_MS);
    expect(watch_result != 1, "the share ends");
}

static void original_and_newer_download(unsigned original, unsigned newer)
{
    download(original);
    expect(sim_await(ask_share(original)) == 0, "it becomes an original");
    seed_publish();
    download(newer);
}

static void failed_removal_beside_new_original(void)
{
    unsigned removal, share;

    original_and_newer_download(SIM_STICK, HOME);
    removal = ask((struct command){.kind = COMMAND_REMOVE,
                                   .at = place_top(SIM_STICK),
                                   .options = COMMAND_OPTION_DELETE_ORIGINAL});
    while (!transfer_is_going(apart_row(sim_core(), SIM_STICK)->transfer)) {
        run_steps(1);
    }
    sim_hang_jobs();
    share = ask_share(HOME);
    sim_run_for(SIM_REST_MS);
    stick_plug(false);
    sim_resume_jobs();
    (void)sim_await(removal);
    expect(sim_await(share) == 0, "the newer copy is shared");
    sim_run_for(SIM_REST_MS);
    expect(apart_row(sim_core(), SIM_STICK) == NULL,
           "the older original is forgotten");
}

static bool opens_as_original(unsigned place)
{
    const struct transfer *t = apart_row(sim_core(), place)->transfer;

    return t != NULL && transfer_is_opening(t) && t->record->is_original;
}

static void new_original_fails_to_open(void)
{
    original_and_newer_download(HOME, SIM_STICK);
    (void)ask_share(SIM_STICK);
    while (!opens_as_original(SIM_STICK) && sim_awaits(COMMAND_UPLOAD_FILE)) {
        run_steps(1);
    }
    stick_plug(false);
    sim_run_for(SIM_REST_MS);
    expect(apart_row(sim_core(), HOME) == NULL,
           "the older original is forgotten");
}

static bool is_publishing(uint64_t request)
{
    const struct sharecmd *s =
        map_get(sim_core()->shares, &request, sizeof request);

    return s != NULL && s->publication != NULL;
}

static void backup_beside_silent_tracker(void)
{
    unsigned share;

    download(HOME);
    expect(sim_await(ask_share(HOME)) == 0, "it becomes an original");
    user_write(HOME);
    share = ask_share(HOME);
    while (!is_publishing(share) && sim_awaits(COMMAND_UPLOAD_FILE)) {
        run_steps(1);
    }
    sim_hang_jobs();
    download(OTHER);
    sim_resume_jobs();
    expect(sim_await(share) == 0, "the share succeeds after the backup");
}

static void (*const scenes[])(void) = {
    undo_before_later_removal,
    restore_during_revert,
    revert_during_share,
    share_of_hung_backup,
    new_main_copy_during_fetch,
    new_version_during_share,
    unplug_after_renames,
    undo_after_slow_removal,
    expiry_during_removal,
    download_during_revert,
    revert_during_publication,
    new_download_during_publication,
    undo_beside_paused_get,
    repair_during_publication,
    revert_of_download_during_publication,
    rule_during_publication,
    get_of_original_during_publication,
    local_revert_beside_watch,
    restore_beside_watch,
    restore_beside_silent_tracker,
    undo_beside_newer_copy,
    removal_during_share,
    share_during_handover,
    failed_removal_beside_new_original,
    new_original_fails_to_open,
    backup_beside_silent_tracker,
    share_during_local_revert,
    update_during_share,
};
enum { SCENES = sizeof scenes / sizeof *scenes, MOMENTS = 24 };

void scenes_prepare(struct story_setup *setup)
{
    const bool is_survivor =
        scenes[world->seed % SCENES] == share_during_handover;

    *setup = (struct story_setup){.is_author = !is_survivor,
                                  .is_survivor = is_survivor,
                                  .has_stick = true};
    world->plays_scenes = world->has_left_rule = true;
}

void scenes_play(void)
{
    moment = (unsigned)(world->seed / SCENES % MOMENTS);
    scenes[world->seed % SCENES]();
}

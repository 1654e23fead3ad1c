/* SPDX-License-Identifier: MIT */
/* commands: what `sim_copy --all` sends. Each row of the engine's table has a
 * way to be sent here, or a reason why it is not. */
#include "config.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* Its table is static. */
#include "engine/handlers.c" /* NOLINT(bugprone-suspicious-include) */
#include "engine/local/index/index.h"
#include "sim/random/random.h"

enum { BURST = 3, GAP_STEPS = 12, REMOVAL_STEPS = 60 };

static bool rests_between; /* the commands of one form */

static const char *choose_name(void)
{
    return world->orphan_versions > 0 && sim_chance(25) ? "carl/" SIM_ITEM
                                                        : model_item_name();
}

static const char *choose_place(void)
{
    const struct index_row *row = model_main_row();
    const bool wants_main = sim_chance(60);
    unsigned place = sim_below(SIM_PLACES);

    for (unsigned i = 0; wants_main && row != NULL && i < SIM_PLACES; i++) {
        place = apart_row(sim_core(), i) == row ? i : place;
    }
    return place_name(place);
}

/* Mostly one of the last two that the main copy had before. */
static unsigned choose_version(void)
{
    unsigned chosen = sim_below(world->version_count);
    unsigned left = sim_chance(90) ? 1 + sim_below(2) : 0;

    for (unsigned v = model_held_version(); v > 0 && left > 0; v--) {
        if (world->versions[v - 1].was_here) {
            chosen = v - 1;
            left--;
        }
    }
    return chosen;
}

static const char *perhaps(unsigned percent, const char *option)
{
    return sim_chance(percent) ? option : "";
}

static void run_steps(unsigned most)
{
    if (rests_between) {
        story_do("rest");
    } else {
        story_do("run up to %u steps", most);
    }
}

static void perhaps_move_stick(void)
{
    if (sim_chance(25) && world->has_stick && world->is_stick_known) {
        seed_plug(world->is_unplugged);
    }
}

/* ---- The forms of each command ------------------------------------------ */

/* Each function gets the command's first words, and the name of an item. */

static void send_plain(const char *verb, const char *name)
{
    story_do("$ %s %s &", verb, name);
}

static void send_nameless(const char *verb, const char *name)
{
    (void)name;
    story_do("$ %s &", verb);
}

static void send_zero(const char *verb, const char *name)
{
    story_do("$ %s %s 0 &", verb, name);
}

static void send_number(const char *verb, const char *name)
{
    story_do("$ %s %s 1 &", verb, name);
}

static void send_limit(const char *verb, const char *name)
{
    story_do("$ %s %s family %s &", verb, sim_chance(50) ? "1M" : "none", name);
}

static void send_sequential(const char *verb, const char *name)
{
    story_do("$ %s %s%s &", verb, name, perhaps(30, " --off"));
}

static void send_drop_peer(const char *verb, const char *name)
{
    story_do("$ %s %s bob &", verb, name);
}

static void send_look(const char *verb, const char *name)
{
    if (world->is_folder) {
        story_do("$ %s %s %s &", verb, name, album_paths[sim_below(SIM_PATHS)]);
    } else {
        send_plain(verb, name);
    }
}

static void send_of_version(const char *verb, const char *name)
{
    if (sim_chance(50)) {
        story_do("$ %s %s --version v%u &", verb, name, choose_version());
    } else {
        send_plain(verb, name);
    }
}

static void send_at_place(const char *verb, const char *name)
{
    if (sim_chance(40)) {
        story_do("$ %s %s --at %s/album &", verb, name, choose_place());
    } else {
        send_plain(verb, name);
    }
}

static void send_verify(const char *verb, const char *name)
{
    send_at_place(sim_chance(75) ? "verify --repair" : verb, name);
}

static void send_removal(const char *verb, const char *name)
{
    const bool deletes = sim_chance(world->has_original ? 70 : 30);

    send_at_place(deletes ? "remove --delete" : verb, name);
}

static void send_download(const char *verb, const char *name)
{
    static const char *const options[] = {
        [2] = " --only d", " --sequential", " --adopt", " --adopt"};
    const unsigned form = sim_below(10);
    const bool has_option = form < sizeof options / sizeof *options &&
                            (form != 2 || world->is_folder);

    if (form == 0) {
        story_do("$ %s %s ./version-%ld --version v%u &", verb, name,
                 (long)world->now_ms, choose_version());
    } else if (form == 1) {
        story_do("get marked %s", name);
    } else {
        story_do("$ %s %s %s/%s &", verb, name, choose_place(),
                 has_option ? options[form] : "");
    }
}

/* Mostly after a removal, and then often beside a download, or without the
 * stick. */
static void send_undo(const char *verb, const char *name)
{
    if (sim_chance(80)) {
        send_removal("remove", name);
        run_steps(REMOVAL_STEPS);
    }
    if (sim_chance(30)) {
        send_download("get", name);
        run_steps(GAP_STEPS);
    }
    perhaps_move_stick();
    send_nameless(verb, name);
}

static void send_follow(const char *verb, const char *name)
{
    const char *option = " --continue";

    if (sim_chance(world->orphan_versions > 0 ? 80 : 5)) {
        name = model_item_name();
    } else {
        option = perhaps(20, " --adopt");
    }
    story_do("$ %s %s --into home%s%s &", verb, name, option,
             perhaps(30, " --once"));
}

static void send_one_revert(const char *verb, const char *name)
{
    static const char *const options[] = {"", "", " --exact", " --partial"};
    const char *option = " --only d";

    if (sim_chance(world->role == ROLE_AUTHOR ? 25 : 95)) {
        option = " --local";
    } else if (!world->is_folder || sim_chance(85)) {
        option = options[sim_below(sizeof options / sizeof *options)];
    }
    story_do("$ %s %s v%u%s &", verb, name, choose_version(), option);
}

static void send_revert(const char *verb, const char *name)
{
    if (sim_chance(30)) {
        send_one_revert(verb, name);
        run_steps(GAP_STEPS);
    }
    send_one_revert(verb, name);
}

static void send_share(const char *verb, const char *name)
{
    const char *place = choose_place();

    (void)name;
    story_do("$ %s %s/album%s &", verb, place, perhaps(30, " --replace"));
}

static void send_take(const char *verb, const char *name)
{
    send_plain(verb, sim_chance(50) ? "'" SIM_ADDITIONS "'" : name);
}

static void send_export(const char *verb, const char *name)
{
    story_do("$ %s %s album.torrent &", verb, name);
}

static void send_import(const char *verb, const char *name)
{
    if (world->keeps) { /* its few imports would rarely find a .torrent */
        send_export("export family", name);
        run_steps(2 * GAP_STEPS);
    }
    if (sim_chance(50)) {
        story_do("$ %s album.torrent family %s/album &", verb, choose_place());
    } else {
        story_do("$ %s album.torrent &", verb);
    }
}

static void send_trash(const char *verb, const char *name)
{
    (void)name;
    story_do("$ %s%s &", verb, perhaps(50, " --empty"));
}

/* Outside the places, where an old file would look like a leftover. */
static void send_restore(const char *verb, const char *name)
{
    (void)name;
    story_do("$ %s %s/album restored-%ld &", verb, choose_place(),
             (long)world->now_ms);
}

static void send_dismiss(const char *verb, const char *name)
{
    (void)name;
    send_plain(verb, sim_status_last_kind());
}

static void send_cancel(const char *verb, const char *name)
{
    (void)name;
    if (sim_unanswered() != 0) {
        story_do("%s", verb);
    }
}

/* ---- The table ---------------------------------------------------------- */

#define NEEDS_WATCH "it needs a watch, and inotify is played only with --turns"
#define NEEDS_WEB "it needs the web server, which listens on a real socket"

static const struct play {
    void (*send)(const char *verb, const char *name);
    const char *verb;
    unsigned weight;
    const char *reason; /* why it is not sent */
} plays[COMMAND_KIND_COUNT] = {
    /* Those that write a copy's files, or take it away. */
    [COMMAND_DOWNLOAD_FILE] = {send_download, "get", 24},
    [COMMAND_REVERT] = {send_revert, "revert family", 24},
    [COMMAND_UNDO] = {send_undo, "undo", 10},
    [COMMAND_UPLOAD_FILE] = {send_share, "share", 8},
    [COMMAND_FOLLOW] = {send_follow, "follow family", 6},
    [COMMAND_VERIFY] = {send_verify, "verify", 6},
    [COMMAND_TAKE_ADDED] = {send_take, "take_additions family", 5},
    [COMMAND_REMOVE] = {send_removal, "remove", 2},
    [COMMAND_FORGET] = {send_at_place, "forget", 2},
    [COMMAND_IMPORT] = {send_import, "import", 2},
    [COMMAND_CANCEL] = {send_cancel, "ctrl-c", 5},
    [COMMAND_CLEAR] = {send_nameless, "clear", 1},
    [COMMAND_TRASH] = {send_trash, "trash", 1},
    [COMMAND_RESTORE] = {send_restore, "restore", 1},

    [COMMAND_PAUSE] = {send_plain, "pause", 1},
    [COMMAND_STOP_SHARE] = {send_plain, "unshare", 1},
    [COMMAND_UNFOLLOW] = {send_plain, "unfollow family", 1},
    [COMMAND_RESUME] = {send_plain, "resume", 2},
    [COMMAND_SEQUENTIAL] = {send_sequential, "sequential", 1},
    [COMMAND_PRIORITY] = {send_number, "priority", 1},
    [COMMAND_QUEUE] = {send_zero, "queue", 1},
    [COMMAND_LIMIT_DOWN] = {send_limit, "limit down", 1},
    [COMMAND_LIMIT_UP] = {send_limit, "limit up", 1},
    [COMMAND_ANNOUNCE] = {send_plain, "announce", 1},
    [COMMAND_DROP_PEER] = {send_drop_peer, "drop_peer family", 1},
    [COMMAND_EXPORT] = {send_export, "export family", 2},
    [COMMAND_VERSIONS] = {send_plain, "versions family", 1},
    [COMMAND_CHANGES] = {send_of_version, "changes family", 1},
    [COMMAND_CONTENTS] = {send_of_version, "contents family", 1},
    [COMMAND_LOOK] = {send_look, "look family", 1},
    [COMMAND_OPEN] = {send_look, "open family", 1},
    [COMMAND_INFO] = {send_at_place, "info", 1},
    [COMMAND_PIECES] = {send_plain, "pieces", 1},
    [COMMAND_PEERS] = {send_plain, "peers", 1},
    [COMMAND_LOCATE] = {send_zero, "locate family", 1},
    [COMMAND_WHY] = {send_plain, "why", 1},
    [COMMAND_SHOW_DOWNLOADS] = {send_nameless, "downloads", 1},
    [COMMAND_LIST] = {send_nameless, "list", 1},
    [COMMAND_LIST_FILES] = {send_nameless, "ls family", 1},
    [COMMAND_STATUS] = {send_nameless, "status family", 1},
    [COMMAND_DISMISS] = {send_dismiss, "dismiss", 1},
    [COMMAND_FOLLOWS] = {send_nameless, "follows", 1},

    [COMMAND_UNPUBLISH] = {.reason = "the played tracker withdraws nothing"},
    [COMMAND_COPIES] = {.reason = "the played tracker counts no copies"},
    [COMMAND_WAIT] = {.reason = "the played tracker counts no copies"},
    [COMMAND_SHARE_ADDED] = {.reason = NEEDS_WATCH},
    [COMMAND_UNWATCH] = {.reason = NEEDS_WATCH},
    [COMMAND_SERVE] = {.reason = NEEDS_WATCH},
    [COMMAND_UNSERVE] = {.reason = NEEDS_WATCH},
    [COMMAND_LINK] = {.reason = NEEDS_WEB},
    [COMMAND_WATCH] = {.reason = "no screen is played"},
};

/* The rows that name no item, and change no copy. */
static const enum command_kind itemless[] = {
    /* Accounts. */
    COMMAND_MAKE_PASSWORD, COMMAND_CREATE_USER, COMMAND_NOTE, COMMAND_LOGIN,
    COMMAND_LOGOUT, COMMAND_WHOAMI, COMMAND_PASSWD, COMMAND_SESSIONS,
    COMMAND_REVOKE,
    /* Groups. */
    COMMAND_CREATE_GROUP, COMMAND_JOIN_GROUP, COMMAND_LEAVE_GROUP,
    COMMAND_DELETE_GROUP, COMMAND_TRANSFER_GROUP, COMMAND_MOVE_GROUP,
    COMMAND_ASK_MEMBERS, COMMAND_SETTLE, COMMAND_SET_ROLE,
    COMMAND_REMOVE_MEMBER, COMMAND_NUMBERS, COMMAND_COMPARE, COMMAND_INVITE,
    COMMAND_INVITES, COMMAND_UNINVITE, COMMAND_INVITATION, COMMAND_JOIN,
    COMMAND_HISTORY, COMMAND_LIST_GROUPS, COMMAND_LIST_MY_GROUPS,
    COMMAND_LIST_REQUESTS, COMMAND_ACCEPT_REQUEST, COMMAND_REJECT_REQUEST,
    COMMAND_MEMBERS, COMMAND_EXPORT_MEMBER,
    /* Overviews, and links by their id. */
    COMMAND_NEWS, COMMAND_SEEN, COMMAND_SEARCH, COMMAND_LATELY, COMMAND_TRAFFIC,
    COMMAND_LOST_FOLDERS, COMMAND_LIMITS, COMMAND_LINKS, COMMAND_UNLINK,
    /* Trackers. */
    COMMAND_TRACKERS, COMMAND_TRACKER_ADD, COMMAND_TRACKER_FORGET,
    COMMAND_TRACKER_USE, COMMAND_TRACKER_RETRY, COMMAND_TRACKER_CERT,
    COMMAND_WATCH_TRACKERS, COMMAND_HOST, COMMAND_HOST_START, COMMAND_HOST_STOP,
    COMMAND_HOST_BACKUP, COMMAND_HOST_RELAY, COMMAND_HOST_ASK, COMMAND_HOST_FOR,
    COMMAND_HOST_RENAME,
    /* Front ends. */
    COMMAND_ACK, COMMAND_ATTACH, COMMAND_DETACH, COMMAND_SETTING};

void commands_check_table(void)
{
    for (enum command_kind kind = 0; kind < COMMAND_KIND_COUNT; kind++) {
        const bool needs_item = (handlers[kind].needs & TASK_ITEM) != 0;
        unsigned entries =
            (plays[kind].weight > 0) + (plays[kind].reason != NULL);

        for (size_t i = 0; i < sizeof itemless / sizeof *itemless; i++) {
            entries += itemless[i] == kind && !needs_item;
        }
        if (entries != (handlers[kind].run != NULL)) {
            sim_fail("%s: each row of handlers.c needs one entry in "
                     "tests/sim/random/commands.c",
                     command_kind_name(kind));
        }
    }
}

void commands_check_played(enum command_kind kind)
{
    if (plays[kind].weight == 0) {
        sim_fail("the command is not played: %s", plays[kind].reason != NULL
                                                      ? plays[kind].reason
                                                      : "it names no item");
    }
}

bool commands_check_tally(void)
{
    bool is_complete = true;

    for (enum command_kind kind = 0; kind < COMMAND_KIND_COUNT; kind++) {
        if (plays[kind].weight > 0) {
            printf("# %s: %lu of %lu succeeded\n", command_kind_name(kind),
                   world->tally.succeeded[kind], world->tally.sent[kind]);
            is_complete &= world->tally.succeeded[kind] > 0;
        }
    }
    return is_complete;
}

static enum command_kind draw_kind(void)
{
    enum command_kind kind;
    unsigned left = 0;

    for (kind = 0; kind < COMMAND_KIND_COUNT; kind++) {
        left += plays[kind].weight;
    }
    left = sim_below(left);
    for (kind = 0; left >= plays[kind].weight; kind++) {
        left -= plays[kind].weight;
    }
    return kind;
}

/* Half of the seeds keep to a few kinds, which then often meet, and excuse
 * few checks. */
static enum command_kind choose_kind(void)
{
    enum command_kind *favourite;

    if ((world->seed & 32) == 0) {
        return draw_kind();
    }
    favourite = &world->favourites[sim_below(SIM_FAVOURITES)];
    if (plays[*favourite].weight == 0) {
        *favourite = draw_kind();
    }
    return *favourite;
}

void commands_send_some(void)
{
    enum command_kind kind = choose_kind();

    for (unsigned n = 1 + sim_below(BURST); n > 0; n--) {
        /* These two would excuse the checks of keeping.c in most seeds. */
        if (world->keeps && world->role != ROLE_AUTHOR &&
            (kind == COMMAND_UPLOAD_FILE || kind == COMMAND_IMPORT)) {
            kind = COMMAND_REVERT;
        }
        plays[kind].send(plays[kind].verb, choose_name());
        run_steps(GAP_STEPS);
        kind = sim_chance(20) ? kind : choose_kind();
    }
    perhaps_move_stick();
}

void commands_send_one(void)
{
    const enum command_kind kind = draw_kind();

    rests_between = true;
    plays[kind].send(plays[kind].verb, choose_name());
    rests_between = false;
}

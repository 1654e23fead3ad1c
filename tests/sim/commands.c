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
#include "engine/sync/pending/original.h"
#include "engine/sync/transfer/transfer_missing.h"
#include "engine/sync/transfer/transfer_view.h"
#include "msgq/event.h"
#include "sim/sim.h"

enum { BURST = 3, GAP_STEPS = 12, REMOVAL_STEPS = 60, STEP_MS = 1000 };

/* What a revert was sent with, by its request. */
static struct revert {
    bool is_local, is_whole, had_download;
    unsigned version;
    unsigned long removals;
} reverts[SIM_REQUESTS];

static char some_files[] = "d";

char *commands_item_name(void)
{
    static char plain[] = SIM_ITEM, successor[] = "bob/" SIM_ITEM;

    return world->orphan_versions > 0 ? successor : plain;
}

static char *choose_name(void)
{
    static char orphan[] = "carl/" SIM_ITEM;

    return world->orphan_versions > 0 && sim_chance(25) ? orphan
                                                        : commands_item_name();
}

static const struct index_row *main_row(const struct core *c)
{
    size_t cursor = 0;
    const struct index_row *row = index_next(c->index, NULL, &cursor);

    return row != NULL && row->order == NULL ? row : NULL;
}

static bool has_original(const struct core *c)
{
    const struct index_row *row;
    size_t cursor = 0;
    bool has = false;

    while ((row = index_next_copy(c->index, NULL, &cursor)) != NULL) {
        /* The row learns it only at the next opening. */
        has |= row->is_original || (row->transfer != NULL &&
                                    transfer_is_at_original(row->transfer));
    }
    return has;
}

/* A place that the command names, and so may change. */
static unsigned choose_place(const struct core *c)
{
    const struct index_row *row = main_row(c);
    const bool wants_main = sim_chance(60);
    unsigned place = sim_below(SIM_PLACES);

    for (unsigned i = 0; wants_main && row != NULL && i < SIM_PLACES; i++) {
        place = apart_row(c, i) == row ? i : place;
    }
    apart_release(place);
    return place;
}

/* The version of the main copy, or else the newest. */
static unsigned find_held(const struct core *c)
{
    const struct index_row *row = main_row(c);
    unsigned held = world->version_count - 1;

    while (held > 0 && row != NULL &&
           world->versions[held].listing.serial > row->serial) {
        held--;
    }
    world->versions[held].was_here |=
        row != NULL && row->state == INDEX_COMPLETE;
    return held;
}

/* Mostly one of the last two that the main copy had before. */
static unsigned choose_version(const struct core *c)
{
    unsigned chosen = sim_below(world->version_count);
    unsigned left = sim_chance(90) ? 1 + sim_below(2) : 0;

    for (unsigned v = find_held(c); v > 0 && left > 0; v--) {
        if (world->versions[v - 1].was_here) {
            chosen = v - 1;
            left--;
        }
    }
    return chosen;
}

static unsigned long count_removals(void)
{
    const unsigned long *sent = world->tally.sent;

    return sent[COMMAND_REMOVE] + sent[COMMAND_FORGET] + sent[COMMAND_CLEAR];
}

static void run_steps(unsigned count)
{
    while (count-- > 0 && sim_run_step(world->now_ms + STEP_MS)) {
    }
}

static void perhaps_move_stick(void)
{
    if (world->has_stick && world->is_stick_known && sim_chance(25)) {
        stick_plug(world->is_unplugged);
    }
}

/* ---- The forms of each command ------------------------------------------ */

static void send_plain(const struct core *c, struct command command)
{
    (void)c;
    (void)sim_send(command);
}

static void send_nameless(const struct core *c, struct command command)
{
    command.name = NULL;
    send_plain(c, command);
}

/* After these a rule need not catch up by itself. */
static void send_stopping(const struct core *c, struct command command)
{
    world->has_left_rule = true;
    send_plain(c, command);
}

static void send_clear(const struct core *c, struct command command)
{
    world->has_left_rule = true;
    send_nameless(c, command);
}

static void send_number(const struct core *c, struct command command)
{
    command.number = 1;
    send_plain(c, command);
}

static void send_limit(const struct core *c, struct command command)
{
    command.number = sim_chance(50) ? 1 << 20 : 0;
    send_plain(c, command);
}

static void send_sequential(const struct core *c, struct command command)
{
    command.options = sim_chance(30) ? COMMAND_OPTION_OFF : 0;
    send_plain(c, command);
}

static void send_drop_peer(const struct core *c, struct command command)
{
    char user[] = "bob";

    command.user = user;
    send_plain(c, command);
}

static void send_look(const struct core *c, struct command command)
{
    char *path = mem_strdup(album_paths[sim_below(SIM_PATHS)]);

    command.text = world->is_folder ? path : NULL;
    send_plain(c, command);
    free(path);
}

static void send_of_version(const struct core *c, struct command command)
{
    if (sim_chance(50)) {
        command.version = world->versions[choose_version(c)].listing.hash;
    }
    send_plain(c, command);
}

static void send_at_place(const struct core *c, struct command command)
{
    command.at = sim_chance(40) ? place_top(choose_place(c)) : NULL;
    send_plain(c, command);
}

static void send_verify(const struct core *c, struct command command)
{
    command.options = sim_chance(75) ? COMMAND_OPTION_REPAIR : 0;
    send_at_place(c, command);
}

static void send_removal(const struct core *c, struct command command)
{
    world->has_left_rule = true;
    if (command.kind == COMMAND_REMOVE &&
        sim_chance(world->has_original ? 70 : 30)) {
        command.options = COMMAND_OPTION_DELETE_ORIGINAL;
        for (unsigned place = 0; place < SIM_PLACES; place++) {
            const struct index_row *row = apart_row(c, place);

            if (row != NULL && row->is_original) { /* it goes with its edits */
                user_give_up(place);
            }
        }
    }
    send_at_place(c, command);
}

static void send_download(const struct core *c, struct command command)
{
    const unsigned form = sim_below(10);
    unsigned place = 0;

    if (form == 0) {
        command.version = world->versions[choose_version(c)].listing.hash;
        command.path =
            mem_printf("%s/version-%ld", world->root, (long)world->now_ms);
    } else if (form == 1) {
        apart_release(0);
        command.names = command.name;
        command.name = NULL;
    } else {
        place = choose_place(c);
        command.path = place_directory(place);
    }
    if (form == 2 && world->is_folder) {
        world->has_selected = true;
        command.only = some_files;
    } else if (form == 3) {
        command.options = COMMAND_OPTION_IN_ORDER;
    } else if (form == 4 || form == 5) {
        world->has_adopted = true;
        world->has_adopted_orphan[place] |=
            command.name != commands_item_name();
        command.options = COMMAND_OPTION_ADOPT;
    }
    send_plain(c, command);
    if (form < 2 || command.name != commands_item_name()) {
        world->disturbances++; /* it need not end with the newest version */
    }
}

/* Mostly after a removal, and then often beside a download, or without the
 * stick. */
static void send_undo(const struct core *c, struct command command)
{
    struct command other = {.kind = COMMAND_REMOVE, .name = command.name};

    if (sim_chance(80)) {
        send_removal(c, other);
        run_steps(sim_below(REMOVAL_STEPS));
    }
    if (sim_chance(30)) {
        other.kind = COMMAND_DOWNLOAD_FILE;
        send_download(c, other);
        run_steps(sim_below(GAP_STEPS));
    }
    perhaps_move_stick();
    apart_release_all(); /* it does not say which place */
    send_clear(c, command);
}

static void send_follow(const struct core *c, struct command command)
{
    if (sim_chance(world->orphan_versions > 0 ? 80 : 5)) {
        command.name = commands_item_name();
        command.options = COMMAND_OPTION_CONTINUE;
    } else if (sim_chance(20)) {
        world->has_adopted = true;
        world->has_adopted_orphan[0] |= command.name != commands_item_name();
        command.options = COMMAND_OPTION_ADOPT;
    }
    command.options |= sim_chance(30) ? COMMAND_OPTION_ONCE : 0;
    command.path = place_directory(0);
    world->is_following = true;
    send_stopping(c, command);
}

static void send_one_revert(const struct core *c, struct command command)
{
    static const int64_t options[] = {0, 0, COMMAND_OPTION_EXACT,
                                      COMMAND_OPTION_PARTIAL};
    const struct index_row *row = main_row(c);
    struct revert r = {.had_download = row != NULL && !has_original(c) &&
                                       world->open_removals == 0 &&
                                       world->orphan_versions == 0 &&
                                       !sim_awaits(COMMAND_FORGET) &&
                                       !sim_awaits(COMMAND_CLEAR),
                       .removals = count_removals()};

    r.is_local = sim_chance(world->role == ROLE_AUTHOR ? 25 : 95);
    r.version = choose_version(c);
    command.version = world->versions[r.version].listing.hash;
    if (r.is_local) {
        command.options = COMMAND_OPTION_LOCAL;
    } else if (!world->is_folder || sim_chance(85)) {
        command.options = options[sim_below(sizeof options / sizeof *options)];
    } else {
        command.only = some_files;
    }
    r.is_whole =
        command.only == NULL && !command_has(&command, COMMAND_OPTION_PARTIAL);
    if (!r.is_local && world->role == ROLE_AUTHOR) {
        world->has_original = true;
        world->versions[r.version].open_reverts++;
    }
    world->versions[r.version].was_restored |= r.is_local;
    world->has_left_rule = true;
    reverts[sim_send(command)] = r;
}

static void send_revert(const struct core *c, struct command command)
{
    if (sim_chance(30)) {
        send_one_revert(c, command);
        run_steps(sim_below(GAP_STEPS));
    }
    send_one_revert(c, command);
}

static void send_share(const struct core *c, struct command command)
{
    const unsigned place = choose_place(c);

    world->has_original = true;
    world->open_shares |= 1U << place;
    command.path = place_top(place);
    command.options = sim_chance(30) ? COMMAND_OPTION_REPLACE : 0;
    send_clear(c, command);
}

static void send_take(const struct core *c, struct command command)
{
    char additions[] = SIM_ADDITIONS;

    command.name = sim_chance(50) ? additions : command.name;
    send_stopping(c, command);
}

static void send_export(const struct core *c, struct command command)
{
    command.path = mem_join(world->root, SIM_ITEM ".torrent");
    send_plain(c, command);
}

static void send_import(const struct core *c, struct command command)
{
    char *place = sim_chance(50) ? place_top(choose_place(c)) : NULL;

    if (world->keeps) { /* its few imports would rarely find a .torrent */
        send_export(
            c, (struct command){.kind = COMMAND_EXPORT, .name = command.name});
        run_steps(GAP_STEPS);
    }
    apart_release(0);
    world->has_original |= place != NULL;
    command.path = mem_join(world->root, SIM_ITEM ".torrent");
    command.text = place;
    send_clear(c, command);
    free(place);
}

static void send_trash(const struct core *c, struct command command)
{
    command.options = sim_chance(50) ? COMMAND_OPTION_EMPTY : 0;
    send_nameless(c, command);
}

/* Outside the places, where an old file would look like a leftover. */
static void send_restore(const struct core *c, struct command command)
{
    char *to = mem_printf("%s/restored-%ld", world->root, (long)world->now_ms);

    command.path = place_top(choose_place(c));
    command.text = to;
    send_nameless(c, command);
    free(to);
}

static void send_dismiss(const struct core *c, struct command command)
{
    command.text = sim_status_choose_dismissal();
    send_nameless(c, command);
}

/* As Ctrl-C does it. */
static void send_cancel(const struct core *c, struct command command)
{
    command.number = sim_unanswered();
    command.options = COMMAND_OPTION_PAUSE;
    send_clear(c, command);
}

/* ---- The table ---------------------------------------------------------- */

#define NEEDS_WATCH "it needs a watch, and inotify is played only with --turns"
#define NEEDS_WEB "it needs the web server, which listens on a real socket"

static const struct play {
    void (*send)(const struct core *c, struct command command);
    unsigned weight;
    const char *reason; /* why it is not sent */
} plays[COMMAND_KIND_COUNT] = {
    /* Those that write a copy's files, or take it away. */
    [COMMAND_DOWNLOAD_FILE] = {send_download, 24},
    [COMMAND_REVERT] = {send_revert, 24},
    [COMMAND_UNDO] = {send_undo, 10},
    [COMMAND_UPLOAD_FILE] = {send_share, 8},
    [COMMAND_FOLLOW] = {send_follow, 6},
    [COMMAND_VERIFY] = {send_verify, 6},
    [COMMAND_TAKE_ADDED] = {send_take, 5},
    [COMMAND_REMOVE] = {send_removal, 2},
    [COMMAND_FORGET] = {send_removal, 2},
    [COMMAND_IMPORT] = {send_import, 2},
    [COMMAND_CANCEL] = {send_cancel, 5},
    [COMMAND_CLEAR] = {send_clear, 1},
    [COMMAND_TRASH] = {send_trash, 1},
    [COMMAND_RESTORE] = {send_restore, 1},

    [COMMAND_PAUSE] = {send_stopping, 1},
    [COMMAND_STOP_SHARE] = {send_stopping, 1},
    [COMMAND_UNFOLLOW] = {send_stopping, 1},
    [COMMAND_RESUME] = {send_plain, 2},
    [COMMAND_SEQUENTIAL] = {send_sequential, 1},
    [COMMAND_PRIORITY] = {send_number, 1},
    [COMMAND_QUEUE] = {send_plain, 1},
    [COMMAND_LIMIT_DOWN] = {send_limit, 1},
    [COMMAND_LIMIT_UP] = {send_limit, 1},
    [COMMAND_ANNOUNCE] = {send_plain, 1},
    [COMMAND_DROP_PEER] = {send_drop_peer, 1},
    [COMMAND_EXPORT] = {send_export, 2},
    [COMMAND_VERSIONS] = {send_plain, 1},
    [COMMAND_CHANGES] = {send_of_version, 1},
    [COMMAND_CONTENTS] = {send_of_version, 1},
    [COMMAND_LOOK] = {send_look, 1},
    [COMMAND_OPEN] = {send_look, 1},
    [COMMAND_INFO] = {send_at_place, 1},
    [COMMAND_PIECES] = {send_plain, 1},
    [COMMAND_PEERS] = {send_plain, 1},
    [COMMAND_LOCATE] = {send_plain, 1},
    [COMMAND_WHY] = {send_plain, 1},
    [COMMAND_SHOW_DOWNLOADS] = {send_nameless, 1},
    [COMMAND_LIST] = {send_nameless, 1},
    [COMMAND_LIST_FILES] = {send_nameless, 1},
    [COMMAND_STATUS] = {send_nameless, 1},
    [COMMAND_DISMISS] = {send_dismiss, 1},
    [COMMAND_FOLLOWS] = {send_nameless, 1},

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
                     "tests/sim/commands.c",
                     command_kind_name(kind));
        }
    }
}

bool commands_check_tally(void)
{
    bool is_complete = true;

    for (enum command_kind kind = 0; kind < COMMAND_KIND_COUNT; kind++) {
        if (plays[kind].weight > 0) {
            printf("%s: %lu of %lu succeeded\n", command_kind_name(kind),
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

void commands_send_some(const struct core *c)
{
    enum command_kind kind = choose_kind();

    for (unsigned n = 1 + sim_below(BURST); n > 0; n--) {
        /* These two would excuse the checks of keeping.c in most seeds. */
        if (world->keeps && world->role != ROLE_AUTHOR &&
            (kind == COMMAND_UPLOAD_FILE || kind == COMMAND_IMPORT)) {
            kind = COMMAND_REVERT;
        }
        plays[kind].send(c,
                         (struct command){.kind = kind, .name = choose_name()});
        run_steps(sim_below(GAP_STEPS));
        kind = sim_chance(20) ? kind : choose_kind();
    }
    perhaps_move_stick();
}

/* ---- Answers ------------------------------------------------------------ */

/* A revert that fails only at publishing says that it has restored files. */
static bool is_refusal(int code, const char *text)
{
    return (code == P2P_ENOENT || code == P2P_EINVAL || code == P2P_EBUSY) &&
           strstr(text, "Restored as") == NULL;
}

/* A share from another place drops the earlier original or main download, as
 * `forget` does. */
static void note_originals(const struct core *c, bool has_shared)
{
    const unsigned had_main = world->main_places;

    world->main_places = 0;
    for (unsigned i = 0; i < SIM_PLACES; i++) {
        const struct index_row *row = apart_row(c, i);

        world->has_former_original |= (world->original_places >> i & 1) != 0 &&
                                      row != NULL && !row->is_original;
        if (row != NULL && !transfer_is_going(row->transfer)) {
            world->main_places |= (unsigned)(row->role == INDEX_MAIN) << i;
        } else if (has_shared) {
            world->dropped_places |= had_main & 1U << i;
        }
        if (row != NULL && row->is_original &&
            !transfer_is_going(row->transfer)) {
            world->original_places |= 1U << i;
        } else if (has_shared) { /* a follow rule may have a new row there */
            world->dropped_places |= world->original_places & 1U << i;
        }
    }
}

void commands_check_reply(const struct core *c, enum command_kind kind,
                          const struct event *e, bool is_alone)
{
    const struct revert *r = &reverts[e->request];
    const struct index_row *row = main_row(c);
    const char *text = e->text != NULL ? e->text : "";
    char *top;

    (void)find_held(c); /* it notes the version */
    note_originals(c, kind == COMMAND_UPLOAD_FILE && e->code == 0);
    /* A refusal that comes before the files are moved says more. */
    if (kind == COMMAND_UNDO && strcmp(text, err_text(P2P_EEXIST)) == 0) {
        sim_fail("undo puts the files back, and says that they exist already");
    }
    if (kind != COMMAND_REVERT) {
        return;
    }
    if (!r->is_local && world->role == ROLE_AUTHOR &&
        (e->code == 0 || is_refusal(e->code, text))) {
        world->versions[r->version].open_reverts--;
    }
    if (row == NULL) {
        return;
    }
    if (r->had_download && !has_original(c) &&
        r->removals == count_removals() &&
        strstr(text, "an original") != NULL) {
        sim_fail("revert --local calls a download an original");
    }
    /* Its author may have a download beside the original. */
    if (!r->is_local && original_of(c, &world->versions[0].listing) != NULL) {
        row = original_of(c, &world->versions[0].listing);
    }
    top = mem_join(row->directory, row->file_name);
    check_no_false_edits(top);
    if (e->code == 0 && is_alone && r->is_whole && !world->has_edited &&
        places_know_past() && strstr(text, "except") == NULL) {
        if (!place_has_except(top, r->version, false, places_unselected())) {
            sim_fail("revert succeeds, but %s is not that version", top);
        }
        world->successes++;
    }
    free(top);
}

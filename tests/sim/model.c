/* SPDX-License-Identifier: MIT */
/* model: what each command means for the checks, and what its answer must be.
 */
#include "config.h"

#include <fnmatch.h>
#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/local/index/index.h"
#include "engine/sync/lookup/original.h"
#include "engine/sync/transfer/transfer_missing.h"
#include "engine/sync/transfer/transfer_view.h"
#include "msgq/event.h"
#include "sim/sim.h"
#include "util/err.h"
#include "util/mem.h"
#include "util/text.h"

/* What a revert was sent with, by its request. */
static struct revert {
    bool is_local, is_whole, had_download;
    unsigned version;
    unsigned long removals;
} reverts[SIM_REQUESTS];

static unsigned first_follow; /* its request */

const struct index_row *model_main_row(void)
{
    size_t cursor = 0;
    const struct index_row *row = index_next(sim_core()->index, NULL, &cursor);

    return row != NULL && row->pending == NULL ? row : NULL;
}

char *model_item_name(void)
{
    static char plain[] = SIM_ITEM, successor[] = "bob/" SIM_ITEM;

    return world->orphan_versions > 0 ? successor : plain;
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

unsigned model_held_version(void)
{
    const struct index_row *row = model_main_row();
    unsigned held = world->version_count - 1;

    while (held > 0 && row != NULL &&
           world->versions[held].listing.serial > row->serial) {
        held--;
    }
    return held;
}

static void note_held_version(void)
{
    const struct index_row *row = model_main_row();

    world->versions[model_held_version()].was_here |=
        row != NULL && row->state == INDEX_COMPLETE;
}

static unsigned long count_removals(void)
{
    const unsigned long *sent = world->tally.sent;

    return sent[COMMAND_REMOVE] + sent[COMMAND_FORGET] + sent[COMMAND_CLEAR];
}

/* ---- Commands ----------------------------------------------------------- */

/* A place that a command names, and so may change; or SIM_PLACES. */
static unsigned name_place(const char *path)
{
    const unsigned place = place_of(path);

    if (place < SIM_PLACES) {
        apart_release(place);
    }
    return place;
}

static bool names_orphan(const struct command *c)
{
    return c->name != NULL && strncmp(c->name, "carl/", strlen("carl/")) == 0;
}

/* A bit for each path that one of these lines matches. */
static unsigned match_paths(const char *lines)
{
    char *copy = mem_strdup(lines), *rest = copy;
    unsigned paths = 0;

    while (rest != NULL) {
        const char *pattern = strsep(&rest, "\n");

        for (unsigned i = 0; i < SIM_PATHS; i++) {
            paths |= (unsigned)(fnmatch(pattern, album_paths[i],
                                        FNM_LEADING_DIR) == 0)
                     << i;
        }
    }
    free(copy);
    return paths;
}

/* Of `get` and `follow`. */
static void note_download(const struct command *c)
{
    const unsigned place = c->path != NULL ? name_place(c->path) : 0;

    if (c->path == NULL) {
        apart_release(0);
    }
    if (c->only !=
        NULL) { /* as places_unselected() assumes, seeds select "d" */
        world->has_selected = true;
        world->typed_exclusions |= match_paths("d") & ~match_paths(c->only);
    }
    if (c->exclude != NULL) {
        world->has_selected = world->has_excluded = true;
        world->typed_exclusions |= match_paths(c->exclude);
    }
    if (command_has(c, COMMAND_OPTION_ADOPT)) {
        world->has_adopted = true;
        if (place < SIM_PLACES) {
            world->has_adopted_orphan[place] |= names_orphan(c);
        }
    }
    if (command_has(c, COMMAND_OPTION_NO_KEEP)) {
        world->has_stopped_keeping = true;
        counters_add(COUNT_NO_KEEP, 1);
    }
}

/* Only the first rule must catch up by itself, and only if it has no option. */
static bool is_first_follow(const struct command *c)
{
    return c->kind == COMMAND_FOLLOW && c->options == 0 && c->only == NULL &&
           c->exclude == NULL && !names_orphan(c) && !world->has_rule;
}

static void note_removal(const struct command *c)
{
    const unsigned named = name_place(c->at);
    const struct index_row *row =
        named < SIM_PLACES ? apart_row(sim_core(), named) : NULL;

    world->has_left_rule |=
        sim_unanswered() != 0 || row == NULL || row->role == INDEX_MAIN;
    for (unsigned place = 0;
         command_has(c, COMMAND_OPTION_DELETE_ORIGINAL) && place < SIM_PLACES;
         place++) {
        row = apart_row(sim_core(), place);
        if (row != NULL && row->is_original) { /* it goes with its edits */
            user_give_up(place);
        }
    }
}

static struct revert note_revert(const struct command *c)
{
    struct revert r = {
        .is_local = command_has(c, COMMAND_OPTION_LOCAL),
        .is_whole = c->only == NULL && !command_has(c, COMMAND_OPTION_PARTIAL),
        .had_download =
            model_main_row() != NULL && !has_original(sim_core()) &&
            world->open_removals == 0 && world->orphan_versions == 0 &&
            !sim_awaits(COMMAND_FORGET) && !sim_awaits(COMMAND_CLEAR),
        .version = world->version_count - 1,
        .removals = count_removals()};

    while (strcmp(world->versions[r.version].listing.hash, c->version) != 0) {
        r.version--;
    }
    if (!r.is_local && world->role == ROLE_AUTHOR) {
        world->has_original = true;
        world->versions[r.version].open_reverts++;
    }
    world->versions[r.version].was_restored |= r.is_local;
    return r;
}

/* After these a rule need not catch up by itself. */
static bool stops_rule(const struct command *c)
{
    static const enum command_kind kinds[] = {
        COMMAND_PAUSE,       COMMAND_STOP_SHARE, COMMAND_UNFOLLOW,
        COMMAND_CLEAR,       COMMAND_CANCEL,     COMMAND_UNDO,
        COMMAND_UPLOAD_FILE, COMMAND_TAKE_ADDED, COMMAND_IMPORT,
        COMMAND_REVERT,      COMMAND_FOLLOW};
    bool stops = false;

    for (size_t i = 0; i < sizeof kinds / sizeof *kinds; i++) {
        stops |= c->kind == kinds[i];
    }
    return stops && !is_first_follow(c);
}

static void note_command(const struct command *c)
{
    world->has_left_rule |= stops_rule(c);
    world->is_following |= c->kind == COMMAND_FOLLOW;
    delivery_note_command(c);
    switch (c->kind) {
    case COMMAND_DOWNLOAD_FILE:
    case COMMAND_FOLLOW:
        note_download(c);
        break;
    case COMMAND_REMOVE:
    case COMMAND_FORGET:
        note_removal(c);
        break;
    case COMMAND_UNDO: /* it does not say which place */
        apart_release_all();
        break;
    case COMMAND_UPLOAD_FILE:
        world->has_original = true;
        world->open_shares |= 1U << name_place(c->path);
        break;
    case COMMAND_IMPORT:
        apart_release(0);
        world->has_original |= name_place(c->text) < SIM_PLACES;
        break;
    default:
        (void)name_place(c->kind == COMMAND_RESTORE ? c->path : c->at);
    }
}

unsigned model_send(const struct command *c)
{
    struct command sent = *c;
    struct revert revert = {0};
    unsigned request;

    note_held_version();
    note_command(c);
    if (c->kind == COMMAND_REVERT) {
        revert = note_revert(c);
    }
    sent.path = mem_strdup(c->path);
    sent.at = mem_strdup(c->at);
    request = sim_send(sent);
    reverts[request] = revert;
    first_follow = is_first_follow(c) ? request : first_follow;
    if (c->kind == COMMAND_DOWNLOAD_FILE &&
        (c->version != NULL || c->names != NULL || names_orphan(c))) {
        world->disturbances++; /* it need not end with the newest version */
    }
    return request;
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

void model_check_reply(const struct core *c, enum command_kind kind,
                       const struct event *e, bool is_alone)
{
    const struct revert *r = &reverts[e->request];
    const struct index_row *row = model_main_row();
    const char *text = e->text != NULL ? e->text : "";
    char *top;

    note_held_version();
    world->has_rule |= e->request == first_follow && e->code == 0;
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
        if (!place_has_except(top, r->version, false,
                              places_unselected() | delivery_hidden_paths())) {
            sim_fail("revert succeeds, but %s is not that version", top);
        }
        world->successes++;
    }
    free(top);
}

/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/transfer/transfer_view.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/diary/diary.h"
#include "engine/core/diary/receipt.h"
#include "engine/core/state/core.h"
#include "engine/core/state/limits.h"
#include "engine/group/history/group.h"
#include "engine/local/index/index.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/content.h"
#include "engine/local/store/item.h"
#include "engine/peers/policy/budget.h"
#include "engine/peers/policy/pace.h"
#include "engine/peers/server/server.h"
#include "engine/peers/swarm/swarm.h"
#include "engine/sync/transfer/transfer_bitrot.h"
#include "engine/sync/transfer/transfer_missing.h"
#include "engine/sync/transfer/transfer_stage.h"
#include "engine/sync/transfer/transfer_why.h"
#include "net/loop.h"
#include "util/bitfield.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "wire/manifest.h"

/* ---- Numbers ----------------------------------------------------------- */

static uint32_t sample_of(uint64_t rate)
{
    return rate > UINT32_MAX ? UINT32_MAX : (uint32_t)rate;
}

static void add_sample(struct transfer *t, uint64_t down, uint64_t up)
{
    enum { LAST = EVENT_HISTORY - 1 };

    memmove(t->rates_down, t->rates_down + 1, LAST * sizeof(uint32_t));
    memmove(t->rates_up, t->rates_up + 1, LAST * sizeof(uint32_t));
    t->rates_down[LAST] = sample_of(down);
    t->rates_up[LAST] = sample_of(up);
}

/* Nobody looks while nothing moves: what is missing before was nothing. */
static void shift_rates(struct transfer *t, int64_t now)
{
    int64_t due = t->rates_ms == 0 ? 1 : (now - t->rates_ms) / 1000;
    int64_t gap = due > CORE_IDLE_MS / 1000 + 1 ? due - 1 : 0;

    if (due <= 0) {
        return;
    }
    t->rates_ms = t->rates_ms == 0 ? now : t->rates_ms + due * 1000;
    due = due < EVENT_HISTORY ? due : EVENT_HISTORY;
    for (; due > 0; due--) {
        if (due > 1 && gap > 0) {
            add_sample(t, 0, 0);
        } else {
            add_sample(t, t->loaded.rate_down,
                       t->loaded.rate_up + t->served.rate_up);
        }
    }
}

/* A check goes through files that were not chosen, too. */
static uint64_t bytes_done(const struct transfer *t)
{
    struct choice_sum sum = transfer_sum(t);

    if (t->verify == NULL) {
        return sum.bytes_here;
    }
    return t->verify_done < sum.bytes ? t->verify_done : sum.bytes;
}

static int64_t eta_of(const struct transfer *t)
{
    struct choice_sum sum = transfer_sum(t);
    const uint64_t left = sum.bytes - sum.bytes_here,
                   twins = t->loaded.twin_bytes;

    return pace_time_left(twins < left ? left - twins : left,
                          t->loaded.rate_down, t->rates_down, EVENT_HISTORY);
}

static void post_progress(struct transfer *t, uint64_t request)
{
    struct event *e = event_new(EVENT_PROGRESS);
    struct event_progress *p = &e->progress;

    e->request = request;
    p->phase = transfer_state(t);
    p->total = transfer_sum(t).bytes;
    p->done = bytes_done(t);
    p->rate = t->loaded.rate_down;
    p->eta = eta_of(t);
    p->peers = t->loaded.peers;
    e->name = spelling_shown(t->record->name);
    if (t->receipt != NULL && p->phase == TRANSFER_LOADING) { /* its senders */
        rows_init(&e->rows, ROWS_TRANSFERS);
        receipt_fill_row(t->receipt, rows_add(&e->rows));
    }
    core_post(t->core, e);
}

/* A swarm of a complete item lives on for the connections it had. With only
 * some of the files those never end by themselves. */
static void retire_swarm(struct transfer *t)
{
    if (t->record->complete &&
        (t->loaded.peers == 0 ||
         (transfer_is_partial(t) && t->loaded.rate_up == 0)) &&
        transfer_is_in(t, STAGE_SHARING)) {
        transfer_end_swarm(t);
    }
}

static enum transfer_pace tick(struct transfer *t, int64_t now)
{
    struct waiting *w;
    bool moves;

    if (t->swarm != NULL) {
        swarm_get_stats(t->swarm, &t->loaded);
        retire_swarm(t);
    }
    shift_rates(t, now);
    moves = t->loaded.rate_down + t->loaded.rate_up + t->served.rate_up > 0 ||
            t->verify != NULL || (t->swarm != NULL && t->record->complete);
    for (int goal = GOAL_CHECK; goal < GOALS; goal++) {
        STAILQ_FOREACH(w, &t->waiters[goal], link)
        {
            if (w->request != 0) {
                post_progress(t, w->request);
            }
        }
    }
    t->core->rate_down += t->loaded.rate_down;
    t->core->rate_up += t->loaded.rate_up + t->served.rate_up;
    if (moves) {
        return TRANSFER_MOVING;
    }
    return t->loaded.peers + t->served.peers > 0 ? TRANSFER_CONNECTED
                                                 : TRANSFER_STILL;
}

enum transfer_pace transfer_tick_all(struct core *c,
                                     const struct server_item_stats *served,
                                     size_t count)
{
    int64_t now = loop_now_ms(c->loop);
    struct transfer *t;
    size_t cursor = 0, i;
    enum transfer_pace pace, one;

    diary_brief_rates(c->diary, &c->rate_down, &c->rate_up);
    pace = c->rate_down + c->rate_up > 0 ? TRANSFER_MOVING : TRANSFER_STILL;
    for (i = 0; i < count; i++) {
        t = transfer_active(c, served[i].hash);
        if (t != NULL && t->row->is_offered) {
            t->served = *served[i].stats;
        }
    }
    while ((t = index_next_transfer(c->index, &cursor)) != NULL) {
        one = tick(t, now);
        pace = one > pace ? one : pace;
    }
    return pace;
}

struct transfer *transfer_live(const struct core *c, const uint8_t hash[32])
{
    const struct index_row *row = index_get(c->index, hash);

    return row != NULL ? row->transfer : NULL;
}

struct transfer *transfer_active(const struct core *c, const uint8_t hash[32])
{
    const struct index_row *row = index_active(c->index, hash);

    return row != NULL ? row->transfer : NULL;
}

const struct listing *transfer_listing(const struct transfer *t)
{
    return &t->record->listing;
}

const char *transfer_publisher(const struct transfer *t)
{
    return t->record->publisher;
}

bool transfer_is_of_other_group(const struct transfer *t)
{
    const struct group *g = group_find(t->core, t->record->group);

    return g != NULL &&
           strcmp(t->record->listing.group, group_roster(g)->group) != 0;
}

bool transfer_is_withdrawn(const struct transfer *t)
{
    return t->record->is_withdrawn;
}

const struct index_row *transfer_row(const struct transfer *t)
{
    return t->row;
}

bool transfer_is_filling(const struct transfer *t)
{
    return t->to_fill != BITFIELD_NONE || t->is_finishing ||
           (t->row->is_standby && (transfer_is_opening(t) || t->more != NULL));
}

bool transfer_has_swarm(const struct transfer *t)
{
    return t->swarm != NULL;
}

bool transfer_is_lost(const struct transfer *t)
{
    return transfer_is_in(t, STAGE_LOST);
}

bool transfer_is_forbidden(const struct transfer *t)
{
    return t != NULL && transfer_is_lost(t) && t->failure == P2P_EACCES;
}

bool transfer_is_emptied(const struct transfer *t)
{
    return transfer_is_lost(t) && t->is_emptied;
}

bool transfer_is_opening(const struct transfer *t)
{
    return transfer_is_in(t, STAGE_OPENING) || t->comes_back;
}

bool transfer_is_being_stored(const struct transfer *t)
{
    return transfer_is_in(t, STAGE_OPENING) && t->origin == FILEJOB_SHARE &&
           !t->row->was_here;
}

bool transfer_is_unawaited(const struct transfer *t)
{
    return !t->record->complete && !transfer_is_awaited(t, GOAL_COMPLETE) &&
           !transfer_is_going(t);
}

struct core *transfer_core(const struct transfer *t)
{
    return t->core;
}

bool transfer_is_locked(const struct transfer *t)
{
    return transfer_find_locks(t).is_held;
}

bool transfer_is_being_looked_at(const struct transfer *t)
{
    return transfer_is_checking(t) || t->jobs > 0 || transfer_is_locked(t);
}

const char *transfer_reason(const struct transfer *t)
{
    return t->reason;
}

const uint8_t *transfer_hash(const struct transfer *t)
{
    return t->hash;
}

const char *transfer_group(const struct transfer *t)
{
    return t->record->group;
}

const char *transfer_name(const struct transfer *t)
{
    return t->record->name;
}

const char *transfer_directory(const struct transfer *t)
{
    return t->record->directory;
}

const char *transfer_file_name(const struct transfer *t)
{
    return t->record->file_name;
}

bool transfer_is_being_created(const struct transfer *t)
{
    return t->origin != FILEJOB_DISK && transfer_is_in(t, STAGE_OPENING);
}

bool transfer_is_going(const struct transfer *t)
{
    return t != NULL && (transfer_is_in(t, STAGE_REMOVING) ||
                         transfer_is_in(t, STAGE_FORGETTING));
}

bool transfer_is_original(const struct transfer *t)
{
    return t->record->is_original;
}

bool transfer_is_new_share(const struct transfer *t)
{
    return t->origin == FILEJOB_SHARE;
}

bool transfer_is_complete(const struct transfer *t)
{
    return t->record->complete && !t->is_damaged;
}

bool transfer_has_words(const struct transfer *t)
{
    const struct item_record *r = t->record;

    return r->filter != NULL &&
           !selection_names_only_files(r->filter, r->manifest);
}

bool transfer_is_partial(const struct transfer *t)
{
    const struct bitfield *chosen = t->record->chosen;

    return chosen != NULL &&
           (t->row->lacks_hidden || !bitfield_is_full(chosen));
}

bool transfer_was_complete(const struct transfer *t)
{
    return t->record->complete;
}

bool transfer_is_announced(const struct transfer *t)
{
    return t->row->is_offered ||
           (t->swarm != NULL && !t->record->complete && !t->row->is_paused);
}

uint32_t transfer_pieces_have(const struct transfer *t)
{
    return t->content != NULL ? bitfield_count(content_verified(t->content))
           : t->is_waking     ? t->row->pieces_have
                              : 0;
}

uint64_t transfer_bytes_left(const struct transfer *t)
{
    return t->record->manifest->size - transfer_sum(t).bytes_here;
}

struct content *transfer_content(const struct transfer *t)
{
    return t->content;
}

const struct bitfield *transfer_chosen(const struct transfer *t)
{
    return t->record->chosen;
}

uint8_t *transfer_bitmap(const struct transfer *t, size_t *size)
{
    const struct bitfield *have;
    uint8_t *bits;

    if (t->content == NULL || t->is_update) { /* nearly all is there */
        return NULL;
    }
    have = content_verified(t->content);
    if (bitfield_is_full(have) || bitfield_count(have) == 0) {
        return NULL;
    }
    *size = bitfield_wire_size(have);
    bits = mem_alloc(*size);
    bitfield_to_wire(have, bits);
    return bits;
}

enum transfer_state transfer_state(const struct transfer *t)
{
    return transfer_stage_shown(t);
}

const struct manifest *transfer_manifest(const struct transfer *t)
{
    return t->record->manifest;
}

char *transfer_parked_text(int code, const char *why)
{
    return code == P2P_ENOSPC
               ? mem_printf(
                     _("disk full; make room, it continues automatically (%s)"),
                     why)
               : mem_strdup(why);
}

char *transfer_stopped_text(const struct transfer *t)
{
    const struct item_record *r = t->record;
    struct choice_sum sum = transfer_sum(t);

    if (!r->complete && t->row->is_away && t->reason != NULL) {
        return mem_printf(
            _("unavailable: %s; the same command continues when that is back"),
            t->reason);
    }
    if (r->complete || t->content == NULL || sum.bytes == 0) {
        return mem_strdup(_("canceled"));
    }
    return mem_printf(_("Paused at %d%%. Run the same command to continue."),
                      (int)((double)sum.bytes_here * 100 / (double)sum.bytes));
}

/* Loading with nobody to load from is waiting. */
enum transfer_state transfer_shown_state(const struct transfer *t)
{
    if (transfer_is_in(t, STAGE_LOADING) &&
        (swarm_awaits_resume(&t->loaded) ||
         (t->loaded.rate_down == 0 && transfer_why_is_alone(&t->loaded)))) {
        return TRANSFER_WAITING;
    }
    if (transfer_is_in(t, STAGE_LOADING) && t->turn.is_queued) {
        return TRANSFER_QUEUED;
    }
    return transfer_stage_shown(t);
}

bool transfer_is_stalled(const struct transfer *t)
{
    struct swarm_stats now;

    if (t->swarm == NULL || !transfer_is_in(t, STAGE_LOADING)) {
        return transfer_is_in(t, STAGE_WAITING);
    }
    swarm_get_stats(t->swarm, &now);
    return now.rate_down == 0 && transfer_why_is_alone(&now);
}

static void fill_limits(const struct transfer *t, struct row_transfer *row)
{
    const struct budget *b = limits_budget(t->core->limits);

    row->limit_down = budget_lowest(b, SPEED_DOWN, row->group, row->name);
    row->limit_up = budget_lowest(b, SPEED_UP, row->group, row->name);
    row->priority = budget_priority(b, row->group, row->name);
    row->place = transfer_is_in(t, STAGE_LOADING) ? t->turn.place : 0;
}

static bool shows_changes(const struct transfer *t)
{
    return t->is_damaged && t->unreadable == NULL && !transfer_is_checking(t);
}

/* The names of the files that nobody online has, a line each; or NULL. */
static char *list_missing(const struct transfer *t,
                          const struct swarm_stats *loaded)
{
    const bool has_some =
        t->record->manifest->is_directory && transfer_sum(t).files_here > 0;

    if (!transfer_is_in(t, STAGE_LOADING) || !transfer_why_is_alone(loaded)) {
        return NULL;
    }
    return has_some ? transfer_missing_lines(t) : NULL;
}

/* What is told to be here survives a kill -9. */
static uint32_t count_unrecorded(const struct transfer *t,
                                 const struct swarm_stats *loaded)
{
    return t->swarm != NULL && loaded->unrecorded <= transfer_pieces_have(t)
               ? loaded->unrecorded
               : 0;
}

struct copy_description transfer_describe(const struct transfer *t)
{
    const struct swarm_stats loaded = transfer_swarm_stats(t);
    const uint64_t unrecorded = (uint64_t)count_unrecorded(t, &loaded) *
                                t->record->manifest->piece_length;
    struct copy_description d = {.state = transfer_shown_state(t),
                                 .obstacle = transfer_why_obstacle(t),
                                 .size = transfer_sum(t).bytes,
                                 .have = bytes_done(t)};
    char *missing = list_missing(t, &loaded);

    d.have -= t->verify == NULL && unrecorded <= d.have ? unrecorded : 0;
    d.cause = obstacle_word(d.obstacle, transfer_stage_shown(t));
    transfer_why(t, &loaded, &d);
    /* The names come first, since a narrow screen cuts a sentence at its end.
     */
    if (missing != NULL) {
        char *names = transfer_missing_text(t, MISSING_IN_SENTENCE);
        char *reason = d.reason;

        d.reason = mem_printf(_("missing: %s; %s"), names, reason);
        free(reason);
        free(names);
    }
    free(missing);
    return d;
}

bool transfer_has_decayed(const struct transfer *t)
{
    return shows_changes(t) && transfer_bitrot_has_any(t);
}

void transfer_fill_description(struct copy_description d,
                               struct row_transfer *row)
{
    row->state = d.state;
    row->cause = mem_strdup(d.cause);
    row->reason = d.reason;
    row->size = d.size;
    row->have = d.have;
}

void transfer_fill_numbers(const struct transfer *t, struct row_transfer *row)
{
    const struct manifest *m = t->record->manifest;
    const struct swarm_stats loaded = transfer_swarm_stats(t);

    row->group = mem_strdup(t->record->group);
    row->name = mem_strdup(t->record->name);
    row->item_name = mem_strdup(t->record->name);
    row->hash = mem_strdup(t->hex);
    row->path = mem_printf("%s/%s", t->record->directory, t->record->file_name);
    row->files = m->is_directory ? (uint32_t)m->file_count : 0;
    row->files_here = m->is_directory ? transfer_sum(t).files_here : 0;
    row->is_partial = transfer_is_partial(t);
    row->has_words = transfer_has_words(t);
    row->is_sequential = t->record->is_sequential;
    row->piece_count = m->piece_count;
    row->piece_length = m->piece_length;
    row->pieces_have = transfer_pieces_have(t) - count_unrecorded(t, &loaded);
    row->rate_down = loaded.rate_down;
    row->rate_up = loaded.rate_up + t->served.rate_up;
    row->total_down = loaded.total_down + t->row->taken;
    row->total_up = loaded.total_up + t->served.total_up + t->given_before;
    for (int i = 0; i < ROWS_SPARK; i++) {
        row->spark_down[i] = t->rates_down[EVENT_HISTORY - ROWS_SPARK + i];
        row->spark_up[i] = t->rates_up[EVENT_HISTORY - ROWS_SPARK + i];
    }
    row->eta = eta_of(t);
    row->peers = loaded.peers + t->served.peers;
    row->seeders = loaded.seeders;
    row->takers = loaded.takers + t->served.takers;
    receipt_fill_row(t->receipt, row);
    row->bad_blocks = loaded.bad_blocks + t->row->bad_blocks;
    row->is_main = t->row->role == INDEX_MAIN;
    row->is_origin = t->is_served;
    row->is_original = t->record->is_original;
    row->is_adopted = t->record->is_adopted && t->record->complete;
    fill_limits(t, row);
    row->changed = shows_changes(t) ? transfer_missing_lines(t) : NULL;
    row->has_decayed = transfer_has_decayed(t);
    row->missing = list_missing(t, &loaded);
}

void transfer_fill_row(const struct transfer *t, struct row_transfer *row)
{
    transfer_fill_numbers(t, row);
    transfer_fill_description(transfer_describe(t), row);
}

void transfer_add_names(const struct transfer *t,
                        const struct row_transfer *row, struct rows *fields)
{
    char *names;

    if (row->missing == NULL && row->changed == NULL) {
        return;
    }
    names = transfer_missing_text(t, MISSING_IN_LIST);
    if (row->missing != NULL) {
        core_add_field(fields, "missing", _("Missing"), names);
    } else {
        core_add_field(fields, "changed", _("Changed"), names);
    }
    free(names);
}

void transfer_fill_file(const struct transfer *t, struct row_file *row)
{
    row->state = transfer_shown_state(t);
    row->have = transfer_sum(t).bytes_here;
    row->files_here = row->is_directory ? transfer_sum(t).files_here : 0;
}

void transfer_get_peers(const struct transfer *t, struct rows *out)
{
    if (t->swarm != NULL) {
        swarm_get_peers(t->swarm, out);
        transfer_why_unreached(t, out);
    }
}

void transfer_get_takers(const struct transfer *t, struct rows *out)
{
    if (t->swarm != NULL) {
        swarm_get_takers(t->swarm, out);
    }
}

/* Without a swarm the picture is what lies on disk. */
static void picture_of_disk(const struct transfer *t, struct event_pieces *out)
{
    const struct bitfield *have = content_verified(t->content);
    uint32_t piece;

    out->piece_count = bitfield_size(have);
    out->piece_length = t->record->manifest->piece_length;
    out->have = mem_alloc(bitfield_wire_size(have) + 1);
    bitfield_to_wire(have, out->have);
    out->copies = mem_calloc(out->piece_count + 1, 1);
    out->source = mem_calloc(out->piece_count + 1, 1);
    for (piece = 0; piece < out->piece_count; piece++) {
        out->source[piece] = bitfield_test(have, piece) ? '.' : 0;
    }
}

void transfer_get_pieces(const struct transfer *t, struct event_pieces *out)
{
    if (t->swarm != NULL) {
        swarm_get_pieces(t->swarm, out);
    } else if (t->content != NULL) {
        picture_of_disk(t, out);
    }
    memcpy(out->rates_down, t->rates_down, sizeof out->rates_down);
    memcpy(out->rates_up, t->rates_up, sizeof out->rates_up);
}

const struct index_row *transfer_find_source(const struct transfer *t)
{
    const struct index_row *row = index_get(t->core->index, t->hash);

    return row != NULL &&
                   (row->state == INDEX_COMPLETE ||
                    (row->state == INDEX_DAMAGED && row->is_original)) &&
                   !row->is_away && row->chosen_size >= transfer_sum(t).bytes &&
                   t->loaded.total_down == 0
               ? row
               : NULL;
}

/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/command/watch.h"

#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/core/state/limits.h"
#include "engine/front/command/fetches.h"
#include "engine/front/command/grouplist.h"
#include "engine/front/command/itemcmd.h"
#include "engine/front/command/newscmd.h"
#include "engine/front/web/playback.h"
#include "engine/group/catalog/catalog.h"
#include "engine/group/reach/reach_consent.h"
#include "engine/local/disk/disk.h"
#include "engine/local/index/index.h"
#include "engine/peers/server/server.h"
#include "engine/sync/oldversion/continuation.h"
#include "engine/sync/share/sharecmd.h"
#include "engine/sync/transfer/copy_describe.h"
#include "engine/sync/transfer/filelist.h"
#include "engine/sync/transfer/transfer.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "engine/sync/transfer/transfer_receipt.h"
#include "engine/sync/transfer/transfer_row.h"
#include "engine/sync/transfer/transfer_update.h"
#include "engine/sync/transfer/transfer_view.h"
#include "msgq/rowfeed.h"
#include "net/loop.h"
#include "util/fd.h"
#include "util/hex.h"
#include "util/mem.h"
#include "util/text.h"

/* The key of the n-th share or fetch under way; no hash begins so. */
#define SHARE_KEY "share-"

static struct index_row *watched(const struct core_front *f)
{
    struct index_row *row = NULL;

    if (f != NULL && f->group != NULL && f->name != NULL) {
        (void)transfer_row_choose_copy(f->core, f->group, f->name, &row,
                                       &(struct err){0});
    }
    return row;
}

/* The peers of its item come with the tick; other screens ask for theirs. */
static struct core_front *first_screen(struct core *c)
{
    for (size_t i = 0; i < COMMAND_FRONTS_MAX; i++) {
        if (c->fronts[i].watch != 0) {
            return &c->fronts[i];
        }
    }
    return NULL;
}

const uint8_t *watch_hash(struct core *c)
{
    const struct index_row *row = watched(first_screen(c));

    return row != NULL && row->transfer != NULL ? row->hash : NULL;
}

/* A file's row tells what is here only while there is no row of a transfer.
 * Namesakes get or lose their labels. */
static void on_row(void *arg, const struct index_row *row, bool is_removed)
{
    struct core *c = (void *)((char *)arg - offsetof(struct core, fronts));
    const struct index_row *other = NULL;
    char hex[2 * INDEX_HASH + 1];

    hex_encode(row->hash, INDEX_HASH, hex);
    core_touch_transfer(c, hex);
    if (is_removed) {
        core_touch_file(c, row->group, hex);
    }
    while ((other = index_named(c->index, row->name, other)) != NULL) {
        if (other != row && strcmp(other->group, row->group) == 0) {
            hex_encode(other->hash, INDEX_HASH, hex);
            core_touch_transfer(c, hex);
        }
    }
}

void watch_count(struct core *c)
{
    c->is_watched = first_screen(c) != NULL;
    index_unobserve(c->index, c->fronts); /* `c` may be another observer's */
    if (c->is_watched) {
        index_observe_copies(c->index, on_row, c->fronts);
    }
}

bool watch_wants_takers(const struct core *c)
{
    bool is_wanted = false;

    for (size_t i = 0; i < COMMAND_FRONTS_MAX; i++) {
        is_wanted |= c->fronts[i].watches_takers;
    }
    return is_wanted;
}

/* Only its journal knows which pieces a partial item has. */
static void open_if_partial(struct core_front *f)
{
    struct index_row *row = watched(f);

    if (row != NULL && row->pieces_have > 0 &&
        row->pieces_have < row->piece_count && !f->core->is_stopping) {
        transfer_when_open(f->core, row, NULL, NULL);
    }
}

void watch_command(struct core *c, const struct command *command)
{
    struct core_front *f = core_meet_front(c, command->request);
    bool first = f->watch == 0;
    bool new_group = !text_equal(f->group, command->group);
    bool is_anew = (command->number & COMMAND_WATCH_ANEW) != 0;

    if (first || new_group || is_anew) {
        rowfeed_free(f->files);
        f->files = rowfeed_new(ROWS_FILES);
    }
    if (first || is_anew) {
        rowfeed_free(f->transfers);
        f->transfers = rowfeed_new(ROWS_TRANSFERS);
        rowfeed_touch(f->transfers, NULL);
    }
    f->watch = command->request;
    f->watches_takers = (command->number & COMMAND_WATCH_TAKERS) != 0;
    f->seen_pieces = f->seen_peers = 0;
    memset(&c->seen, 0, sizeof c->seen); /* post everything once more */
    mem_set_string(&f->group, command->group);
    mem_set_string(&f->name, command->name);
    watch_count(c);
    open_if_partial(f);
    if (first) {
        grouplist_refresh(c->lists);
        newscmd_greet(c->news);
        reach_consent_remind(c, command->request);
    } else if (new_group) {
        grouplist_watch(c->lists, command->group);
    }
    newscmd_changed(c->news);
    if (first || new_group || is_anew) {
        itemcmd_refresh_files(c);
    }
    core_refresh_files_soon(c); /* who holds it may have changed */
    core_reply(c, command->request, 0, NULL);
    core_stir(c);
    if (first) {
        timer_start(c->tick, 0); /* who comes back sees the transfers at once */
    }
}

/* ---- What changed -------------------------------------------------------
 * A screen that shows nothing new must not wake: every table is posted only
 * when its fingerprint (FNV-1a over all fields) differs from the last one. */

static void mix(uint64_t *sum, const void *data, size_t size)
{
    const uint8_t *at = data;
    size_t i;

    for (i = 0; i < size; i++) {
        *sum = (*sum ^ at[i]) * UINT64_C(1099511628211);
    }
}

static void mix_number(uint64_t *sum, uint64_t number)
{
    mix(sum, &number, sizeof number);
}

static void mix_text(uint64_t *sum, const char *text)
{
    if (text != NULL) {
        mix(sum, text, strlen(text));
    }
    mix_number(sum, text != NULL);
}

static uint64_t sum_peers(const struct rows *rows)
{
    uint64_t sum = UINT64_C(14695981039346656037);
    const struct row_peer *p;
    size_t i;

    for (i = 0; i < rows->count; i++) {
        p = &rows->peers[i];
        mix_text(&sum, p->address);
        mix_text(&sum, p->reason);
        mix_number(&sum, p->rate_down);
        mix_number(&sum, p->rate_up);
        mix_number(&sum, p->total_down);
        mix_number(&sum, p->total_up);
        mix_number(&sum, p->pieces);
        mix_number(&sum, p->queue);
        mix(&sum, p->given, sizeof p->given);
        mix(&sum, p->rates_down, sizeof p->rates_down);
        mix(&sum, p->rates_up, sizeof p->rates_up);
        mix_number(&sum, (uint64_t)(int64_t)p->load);
        mix_number(&sum, (uint64_t)(int64_t)p->use);
    }
    return sum;
}

static uint64_t sum_takers(const struct rows *rows)
{
    uint64_t sum = UINT64_C(14695981039346656037);

    for (size_t i = 0; i < rows->count; i++) {
        mix_number(&sum, rows_fingerprint(rows, i));
    }
    return sum;
}

static uint64_t sum_pieces(const struct event_pieces *p)
{
    uint64_t sum = UINT64_C(14695981039346656037);
    uint32_t i;

    if (p->have != NULL) {
        mix(&sum, p->have, (p->piece_count + 7) / 8);
    }
    if (p->copies != NULL) {
        mix(&sum, p->copies, p->piece_count);
    }
    for (i = 0; i < p->arriving_count; i++) {
        mix_number(&sum, p->arriving[i].piece);
        mix_number(&sum, (uint64_t)p->arriving[i].letter);
        mix_number(&sum, p->arriving[i].done);
    }
    mix_number(&sum, p->piece_count);
    mix_number(&sum, p->arriving_count);
    mix_number(&sum, p->bad_count);
    mix(&sum, p->rates_down, sizeof p->rates_down);
    mix(&sum, p->rates_up, sizeof p->rates_up);
    return sum;
}

static bool has_changed(uint64_t *seen, uint64_t now)
{
    if (*seen == now) {
        return false;
    }
    *seen = now;
    return true;
}

/* ---- Posting ------------------------------------------------------------ */

static void touch_shares(const struct core_front *f)
{
    char key[2 * INDEX_HASH];

    for (size_t n = 0; n < f->shares.count; n++) {
        (void)snprintf(key, sizeof key, SHARE_KEY "%zu", n);
        rowfeed_touch(f->transfers, key);
    }
}

static void list_transfers(void *arg, struct rowfeed *feed)
{
    const struct core_front *f = arg;
    const struct index_row *row;
    char hex[2 * INDEX_HASH + 1];
    size_t cursor = 0;

    while ((row = index_next(f->core->index, NULL, &cursor)) != NULL) {
        hex_encode(row->hash, INDEX_HASH, hex);
        rowfeed_touch(feed, hex);
    }
    touch_shares(f);
}

static void add_share(const struct core_front *f, const char *key,
                      struct rows *rows)
{
    size_t n = strtoul(key + strlen(SHARE_KEY), NULL, 10);

    if (n < f->shares.count) {
        struct row_transfer *row = rows_add(rows);

        rows_copy_row(ROWS_TRANSFERS, row, &f->shares.transfers[n]);
        row->key = mem_strdup(key);
    }
}

static void add_transfer(void *arg, const char *key, struct rows *rows)
{
    const struct core_front *f = arg;
    const struct index_row *row;
    uint8_t hash[INDEX_HASH];

    if (hex_decode(key, hash, sizeof hash) != 0) {
        add_share(f, key, rows);
    } else if ((row = index_wanted(f->core->index, hash)) != NULL &&
               !transfer_row_is_hidden(f->core, row)) {
        const struct catalog *k = filelist_loaded(f->core->files, row->group);
        struct row_transfer *t = rows_add(rows);

        transfer_row_fill_listed(f->core, k, row, t);
        playback_fill_row(f->core, row, t);
        t->places = transfer_row_places(f->core, k, row);
        t->is_only_here = filelist_is_only_here(f->core->files, row);
        t->is_orphan = continuation_is_gone(f->core, row->group, row->by);
        if (continuation_find(f->core, row->group, row->by, row->name) !=
            NULL) {
            mem_set_string(&t->cause, "continued");
        }
        /* Scripts know it as failed; it continues without the user. */
        if (t->state == TRANSFER_FAILED &&
            copy_obstacle(f->core, row) == OBSTACLE_AWAY) {
            t->state = TRANSFER_WAITING;
        }
    }
}

/* Progress and rates change without a word from the index. */
static void touch_moving(struct core_front *f)
{
    const struct transfer *t;
    char hex[2 * INDEX_HASH + 1];
    size_t cursor = 0;

    while ((t = index_next_transfer(f->core->index, &cursor)) != NULL) {
        hex_encode(transfer_hash(t), INDEX_HASH, hex);
        rowfeed_touch(f->transfers, hex);
    }
    touch_shares(f); /* those that have ended, too */
    rows_close(&f->shares);
    rows_init(&f->shares, ROWS_TRANSFERS);
    sharecmd_fill_rows(f->core, &f->shares);
    fetches_add_transfers(f->core, &f->shares);
    touch_shares(f);
}

static void list_files(void *arg, struct rowfeed *feed)
{
    const struct core_front *f = arg;
    const struct catalog *k = filelist_must_wait(f->core->files, f->group)
                                  ? NULL
                                  : filelist_catalog(f->core->files, f->group);
    const struct catalog_file *file;
    size_t cursor = 0;

    while (k != NULL && (file = catalog_next(k, &cursor)) != NULL) {
        rowfeed_touch(feed, file->hash);
    }
}

static void add_file(void *arg, const char *hash, struct rows *rows)
{
    const struct core_front *f = arg;
    const struct catalog *k = filelist_loaded(f->core->files, f->group);
    const struct catalog_file *file = k != NULL ? catalog_get(k, hash) : NULL;

    if (file != NULL && file->publisher != NULL &&
        !continuation_hides(f->core, f->group, file)) {
        struct row_file *row = rows_add(rows);

        filelist_fill_row(f->core->files, f->group, file, row);
        continuation_fill_row(f->core, file, row);
    }
}

static void post_parts(struct core_front *f, enum rows_kind kind)
{
    const struct rowfeed_source files = {list_files, add_file, f};
    const struct rowfeed_source transfers = {list_transfers, add_transfer, f};
    struct event *e;

    while ((e = kind == ROWS_FILES
                    ? rowfeed_next(f->files, &files)
                    : rowfeed_next(f->transfers, &transfers)) != NULL) {
        e->request = f->watch;
        e->group = mem_strdup(kind == ROWS_FILES ? f->group : NULL);
        core_post(f->core, e);
    }
}

void watch_ack(struct core *c, const struct command *command)
{
    struct core_front *f = core_front(c, command->request);
    bool of_files = command->number == ROWS_FILES;

    if (f != NULL && f->watch != 0 && !c->is_stopping &&
        rowfeed_ack(of_files ? f->files : f->transfers)) {
        post_parts(f, of_files ? ROWS_FILES : ROWS_TRANSFERS);
    }
    core_reply(c, command->request, 0, NULL);
}

/* Of an idle item, which has all pieces or none. */
static void picture_of_row(const struct index_row *row, struct event_pieces *p)
{
    bool has_all = row->pieces_have > 0;

    p->piece_count = row->piece_count;
    p->piece_length = row->piece_length;
    p->have = mem_calloc(row->piece_count / 8 + 1, 1);
    p->copies = mem_calloc((size_t)row->piece_count + 1, 1);
    p->source = mem_calloc((size_t)row->piece_count + 1, 1);
    for (uint32_t n = 0; has_all && n < row->piece_count; n++) {
        p->have[n / 8] |= (uint8_t)(0x80U >> n % 8);
        p->source[n] = '.';
    }
}

static void post_pieces(struct core_front *f, const struct index_row *row)
{
    struct core *c = f->core;
    struct event *e = event_new(EVENT_PIECES);

    e->group = mem_strdup(row->group);
    e->name = mem_strdup(f->name);
    e->request = f->watch;
    if (row->transfer != NULL) {
        transfer_get_pieces(row->transfer, &e->pieces);
    } else if (row->pieces_have == 0 || row->pieces_have == row->piece_count) {
        picture_of_row(row, &e->pieces);
    } else {
        event_free(e); /* the last picture of its transfer still holds */
        return;
    }
    if (has_changed(&f->seen_pieces, sum_pieces(&e->pieces))) {
        transfer_receipt_fill_pieces(c, row, &e->pieces);
        core_post(c, e);
    } else {
        event_free(e);
    }
}

static void post_peers(struct core_front *f, struct transfer *t,
                       struct rows *served_peers)
{
    if (served_peers->kind == ROWS_NONE) {
        rows_init(served_peers, ROWS_PEERS);
    }
    if (t != NULL) {
        transfer_get_peers(t, served_peers);
    }
    if (has_changed(&f->seen_peers, sum_peers(served_peers))) {
        struct event *e = event_new(EVENT_ROWS);

        e->request = f->watch;
        e->group = mem_strdup(f->group);
        e->name = mem_strdup(f->name);
        e->rows = *served_peers;
        rows_init(served_peers, ROWS_NONE);
        core_post(f->core, e);
    }
}

static void post_item(struct core_front *f, struct rows *served_peers)
{
    const struct index_row *row = watched(f);

    if (row != NULL && !f->core->is_stopping) {
        post_pieces(f, row);
        post_peers(f, row->transfer, served_peers);
    }
}

static void on_served_peers(void *arg, const struct server_item_stats *items,
                            size_t count, struct rows *peers)
{
    (void)items;
    (void)count;
    post_item(arg, peers);
}

void watch_takers(struct core *c, struct rows *takers)
{
    struct transfer *t;
    size_t cursor = 0;

    while ((t = index_next_transfer(c->index, &cursor)) != NULL) {
        transfer_get_takers(t, takers);
    }
    if (has_changed(&c->seen.takers, sum_takers(takers))) {
        core_post_rows(c, NULL, NULL, takers);
    }
}

static void post_rates(struct core *c, uint64_t disk_free)
{
    uint64_t sum = UINT64_C(14695981039346656037);
    struct event *e;

    mix_number(&sum, c->rate_down);
    mix_number(&sum, c->rate_up);
    mix_number(&sum, disk_free);
    if (!has_changed(&c->seen.rates, sum)) {
        return;
    }
    e = event_new(EVENT_RATES);
    e->rate_down = c->rate_down;
    e->rate_up = c->rate_up;
    e->disk_free = disk_free;
    limits_fill_rates(c->limits, e);
    core_post(c, e);
}

/* ---- Free space: a disk that hangs must not hang this thread ------------- */

struct watch_look {
    struct core *core;
    char *path;
    uint64_t bytes;
};

static void look_free(void *arg)
{
    struct watch_look *l = arg;

    free(l->path);
    free(l);
}

static void look_work(void *arg)
{
    struct watch_look *l = arg;

    (void)fd_free_space(l->path, &l->bytes);
}

static void look_done(void *arg)
{
    struct watch_look *l = arg;
    struct core_front *f = first_screen(l->core);

    if (f != NULL && !l->core->is_stopping) {
        f->disk_free = l->bytes;
        post_rates(l->core, l->bytes);
    }
    look_free(l);
}

static void look_at_disk(struct core *c, struct core_front *f)
{
    struct disk_job job = {
        .work = look_work,
        .done = look_done,
        .drop = look_free,
        .class = DISK_NORMAL,
    };
    struct watch_look *l;

    if (f->disk_ms != 0 && loop_now_ms(c->loop) - f->disk_ms < CORE_DISK_MS) {
        return;
    }
    f->disk_ms = loop_now_ms(c->loop);
    l = mem_calloc(1, sizeof *l);
    l->core = c;
    l->path = mem_strdup(core_download_dir(c, f->watch));
    job.arg = l;
    disk_submit(c->port, &job);
}

void watch_tick(struct core *c, struct rows *served_peers)
{
    struct core_front *first = first_screen(c);

    if (!c->is_watched) {
        return;
    }
    look_at_disk(c, first);
    for (size_t i = 0; i < COMMAND_FRONTS_MAX; i++) {
        if (c->fronts[i].watch != 0) {
            touch_moving(&c->fronts[i]);
            post_parts(&c->fronts[i], ROWS_FILES);
            post_parts(&c->fronts[i], ROWS_TRANSFERS);
        }
    }
    post_rates(c, first->disk_free);
    post_item(first, served_peers);
    for (size_t i = 0; i < COMMAND_FRONTS_MAX; i++) {
        struct core_front *f = &c->fronts[i];
        const struct index_row *row = f != first ? watched(f) : NULL;

        if (row != NULL) {
            server_ask_stats(c->server, row->hash, on_served_peers, f);
        }
    }
}

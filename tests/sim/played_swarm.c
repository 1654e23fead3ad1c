/* SPDX-License-Identifier: MIT */
/* played_swarm: pieces come one at a time, from the disk's own sources or from
 * a holder of the newest version. The real logbook records and finishes. */
#include "config.h"

#include <stdlib.h>
#include <string.h>

#include "crypto/merkle.h"
#include "engine/local/disk/disk.h"
#include "engine/local/store/content.h"
#include "engine/local/store/storage.h"
#include "engine/peers/swarm/logbook.h"
#include "engine/peers/swarm/swarm.h"
#include "engine/sync/transfer/transfer_view.h"
#include "net/loop.h"
#include "sim/sim.h"
#include "util/bitfield.h"
#include "util/err.h"
#include "util/mem.h"
#include "wire/manifest.h"

enum { RETRY_MS = 2000 };

struct swarm {
    struct swarm_setup setup;
    struct storage *storage;
    const struct manifest *manifest;
    struct bitfield *verified;
    struct logbook *logbook;
    struct timer *timer;
    bool is_paused, is_parked, is_starved, is_busy, is_finishing, is_stopping;

    /* With --lab: the pieces that were sought on the disk, and whether the
     * seeder is still sending the next one. */
    struct bitfield *sought;
    bool is_limited;

    /* Of the piece under way. */
    uint32_t piece, length;
    merkle_hash *leaves;
    bool has_come, is_reused;
    struct err err;
};

static uint32_t count_blocks(const struct swarm *s)
{
    return (s->length - 1) / MERKLE_BLOCK + 1;
}

static enum supply supply_of(const struct manifest_file *f, uint32_t piece)
{
    if (world->plays_lab) {
        return lab_supply(album_content_of(f), piece - f->first_piece);
    }
    return world->is_holder_off ? SUPPLY_NONE : SUPPLY_NOW;
}

static const struct manifest_file *file_of(const struct swarm *s)
{
    return manifest_piece(s->manifest, s->piece, &(uint64_t){0},
                          &(uint32_t){0});
}

static void fetch_work(void *arg)
{
    struct swarm *s = arg;
    uint64_t offset;
    const struct manifest_file *f =
        manifest_piece(s->manifest, s->piece, &offset, &s->length);
    struct bitfield *blocks = bitfield_new(count_blocks(s));
    uint8_t *data = mem_alloc(s->length);
    int rv = 0;

    s->leaves =
        mem_calloc(s->manifest->piece_length / MERKLE_BLOCK, sizeof *s->leaves);
    if (storage_has_source(s->storage, (size_t)(f - s->manifest->files))) {
        rv = storage_reuse_piece(s->storage, s->piece, NULL, s->leaves, false,
                                 blocks, &s->err);
    }
    s->has_come = s->is_reused = rv > 0 && bitfield_is_full(blocks);
    if (rv >= 0 && !s->has_come && supply_of(f, s->piece) == SUPPLY_NOW &&
        album_piece(s->manifest, s->piece, data)) {
        sha256_leaves(data, s->length, s->leaves);
        rv = storage_write(s->storage, s->piece, 0, data, s->length, &s->err);
        s->has_come = rv == 0;
    }
    s->err.code = rv < 0 ? rv : 0;
    free(data);
    bitfield_free(blocks);
}

static void on_failed(void *arg, int code, const char *why)
{
    struct swarm *s = arg;

    if (!s->is_stopping && !s->is_parked) {
        s->is_parked = true;
        s->setup.ops->on_parked(s->setup.arg, code, why);
    }
}

static void tell_giver(const struct swarm *s)
{
    if (!s->is_reused) {
        lab_note_sent(transfer_directory(s->setup.arg),
                      album_content_of(file_of(s)),
                      s->piece - file_of(s)->first_piece);
    }
    s->setup.ops->on_given(s->setup.arg, s->piece, s->is_reused ? NULL : "bob",
                           s->is_reused ? s->length : 0);
}

static void fetch_done(void *arg)
{
    struct swarm *s = arg;

    s->is_busy = false;
    s->is_starved = !s->has_come && !world->plays_lab;
    if (s->has_come) {
        world->piece_ms = world->now_ms;
        bitfield_set(s->verified, s->piece);
        logbook_add(s->logbook, s->piece, s->leaves, count_blocks(s),
                    s->length);
    } else {
        free(s->leaves);
    }
    if (s->is_stopping) {
        logbook_close(s->logbook);
        return;
    }
    timer_start(s->timer, s->is_starved ? RETRY_MS : 0);
    if (s->has_come && world->plays_lab) {
        tell_giver(s);
    }
    if (s->err.code < 0) {
        on_failed(s, s->err.code, s->err.text);
    } else if (s->has_come && s->setup.ops->on_piece != NULL) {
        s->setup.ops->on_piece(s->setup.arg, s->piece);
    }
}

/* Whether the present piece is worth a try. Notes why it is not. */
static bool may_come(struct swarm *s)
{
    const struct manifest_file *f = file_of(s);
    const enum supply supply =
        album_is_listed(s->manifest) ? supply_of(f, s->piece) : SUPPLY_NONE;

    if (supply == SUPPLY_NOW) {
        return true;
    }
    s->is_limited |= supply == SUPPLY_LATER;
    s->is_starved = !s->is_limited;
    return storage_has_source(s->storage, (size_t)(f - s->manifest->files)) &&
           !bitfield_test(s->sought, s->piece);
}

static bool choose_piece(struct swarm *s)
{
    const struct bitfield *skipped = storage_skipped(s->storage);
    const uint32_t count = s->manifest->piece_count;
    const uint32_t first = count > 0 ? schedule_below(count) : 0;

    s->is_limited = false;
    s->is_starved &= !world->plays_lab;
    for (uint32_t i = 0; i < count; i++) {
        s->piece = (first + i) % count;
        if (!bitfield_test(s->verified, s->piece) &&
            (skipped == NULL || !bitfield_test(skipped, s->piece)) &&
            (!world->plays_lab || may_come(s))) {
            (void)bitfield_set(s->sought, s->piece);
            return true;
        }
    }
    return false;
}

static void on_timer(void *arg)
{
    struct swarm *s = arg;

    if (s->is_paused || s->is_parked || s->is_busy || s->is_finishing ||
        s->is_stopping) {
        return;
    }
    if (choose_piece(s)) {
        s->is_busy = true;
        disk_submit(s->setup.port, &(struct disk_job){.work = fetch_work,
                                                      .done = fetch_done,
                                                      .arg = s});
    } else if (world->plays_lab && (s->is_starved || s->is_limited)) {
        timer_start(s->timer, RETRY_MS);
    } else {
        s->is_finishing = true;
        s->is_starved = false;
        logbook_finish(s->logbook);
    }
}

static void on_lost(void *arg, const struct bitfield *pieces)
{
    struct swarm *s = arg;

    for (uint32_t i = 0; i < s->manifest->piece_count; i++) {
        if (bitfield_test(pieces, i) && bitfield_test(s->verified, i)) {
            bitfield_clear(s->verified, i);
            logbook_remove(s->logbook, i);
        }
    }
    s->is_finishing = false;
    timer_start(s->timer, 0);
}

static void on_finished(void *arg, int code, const char *why)
{
    struct swarm *s = arg;
    struct bitfield *bad =
        code == P2P_EVERIFY ? storage_take_bad(s->storage) : NULL;

    if (bad != NULL && bitfield_count(bad) > 0 && !s->is_stopping) {
        on_lost(s, bad);
    } else if (code < 0) {
        on_failed(s, code, why);
    } else {
        s->setup.ops->on_complete(s->setup.arg);
    }
    bitfield_free(bad);
}

static void on_closed(void *arg)
{
    const struct swarm *s = arg;

    sim_later(NULL, s->setup.ops->on_stopped, s->setup.arg);
}

struct swarm *swarm_new(const struct swarm_setup *setup)
{
    static const struct logbook_ops ops = {.on_failed = on_failed,
                                           .on_lost = on_lost,
                                           .on_finished = on_finished,
                                           .on_closed = on_closed};
    struct swarm *s = mem_calloc(1, sizeof *s);

    s->setup = *setup;
    s->storage = content_storage(content_ref(setup->content));
    s->manifest = content_manifest(setup->content);
    s->verified = content_verified(setup->content);
    s->sought = bitfield_new(s->manifest->piece_count);
    s->logbook = logbook_new(&(struct logbook_setup){setup->loop, setup->port,
                                                     setup->content, &ops, s});
    s->timer = timer_new(setup->loop, on_timer, s);
    timer_start(s->timer, 0);
    return s;
}

void swarm_free(struct swarm *s)
{
    if (s != NULL) {
        logbook_free(s->logbook);
        bitfield_free(s->sought);
        timer_free(s->timer);
        content_unref(s->setup.content);
    }
    free(s);
}

void swarm_stop(struct swarm *s)
{
    if (!s->is_stopping && !s->is_busy) {
        logbook_close(s->logbook);
    }
    s->is_stopping = true;
}

void swarm_set_paused(struct swarm *s, bool paused)
{
    s->is_paused = paused;
    timer_start(s->timer, 0);
}

void swarm_retry(struct swarm *s)
{
    if (s->is_parked) {
        s->is_parked = false;
        logbook_retry(s->logbook);
        timer_start(s->timer, 0);
        s->setup.ops->on_parked(s->setup.arg, 0, NULL);
    }
}

void swarm_get_stats(const struct swarm *s, struct swarm_stats *out)
{
    *out = (struct swarm_stats){.peers = !s->is_starved,
                                .seeders = !s->is_starved,
                                .reason = s->is_starved ? SWARM_REASON_NO_HOLDER
                                                        : SWARM_REASON_NONE};
    if (s->is_limited) {
        out->rate_down = 1;
        out->reason = SWARM_REASON_THEIR_LIMIT;
    }
}

bool swarm_is_empty(const struct swarm *s)
{
    return s->is_finishing || s->is_starved;
}

const uint8_t *swarm_next_seeder(const struct swarm *s, size_t *cursor)
{
    (void)s;
    ++*cursor;
    return NULL;
}

bool swarm_awaits_blocks(const struct swarm *s, uint32_t *rtt_ms)
{
    (void)s;
    *rtt_ms = 0;
    return false;
}

/* The played swarm has no picker, so no piece can be requested first. */
void swarm_read(struct swarm *s, const void *who, uint64_t from, uint64_t end)
{
    (void)s, (void)who, (void)from, (void)end;
}

bool swarm_is_available(const struct swarm *s, uint32_t piece)
{
    (void)s, (void)piece;
    return false;
}

bool swarm_is_read(const struct swarm *s)
{
    (void)s;
    return false;
}

void swarm_set_queued(struct swarm *s, bool is_queued)
{
    (void)s, (void)is_queued;
}

void swarm_set_sequential(struct swarm *s, bool is_sequential)
{
    (void)s, (void)is_sequential;
}

void swarm_hurry(struct swarm *s)
{
    (void)s;
}

bool swarm_refuse_user(struct swarm *s, const char *user, int64_t until_ms)
{
    (void)user, (void)until_ms;
    return !s->is_starved;
}

void swarm_get_peers(const struct swarm *s, struct rows *out)
{
    (void)s, (void)out;
}

const char *swarm_next_unreached(const struct swarm *s, size_t *cursor)
{
    (void)s;
    *cursor = 0;
    return NULL;
}

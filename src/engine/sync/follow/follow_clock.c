/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/follow/follow_clock.h"

#include <stdlib.h>
#include <sys/param.h>

#include "engine/local/index/pack.h"
#include "msgq/status.h"
#include "util/mem.h"

/* A stored time is capped, so that no sum of times can overflow. */
#define STORED_MAX_MS (UINT64_C(1) << 48)

void follow_clock_reset(struct follow_clock *c)
{
    free(c->pieces);
    *c = (struct follow_clock){0};
}

bool follow_clock_has_begun(const struct follow_clock *c)
{
    return c->waited_ms > 0 || c->version != 0;
}

bool follow_clock_is_overdue(const struct follow_clock *c)
{
    return c->waited_ms >= STATUS_PATIENCE_MS;
}

/* ---- The backlog -------------------------------------------------------- */

static int compare_ids(const void *left, const void *right)
{
    const struct follow_piece *a = left, *b = right;

    return (a->id > b->id) - (a->id < b->id);
}

static struct follow_piece *find_piece(const struct follow_clock *c,
                                       uint64_t id)
{
    const struct follow_piece key = {.id = id};

    if (c->count == 0) {
        return NULL;
    }
    return bsearch(&key, c->pieces, c->count, sizeof key, compare_ids);
}

/* Make every piece that is missing now a part of the backlog. */
static void renew_backlog(struct follow_clock *c)
{
    for (size_t n = 0; c->newer > 0 && n < c->count; n++) {
        if (c->pieces[n].state == FOLLOW_PIECE_NEWER) {
            c->pieces[n].state = FOLLOW_PIECE_BACKLOG;
            c->newer--;
            c->backlog++;
        }
    }
}

/* Sort the pieces, and drop those with the same content as another. Returns how
 * many are left. */
static size_t sort_pieces(struct follow_piece *pieces, size_t count)
{
    size_t kept = 0;

    if (count > 1) {
        qsort(pieces, count, sizeof *pieces, compare_ids);
    }
    for (size_t n = 0; n < count; n++) {
        if (kept == 0 || pieces[n].id != pieces[kept - 1].id) {
            pieces[kept++] = pieces[n];
        }
    }
    return kept;
}

void follow_clock_expect(struct follow_clock *c, uint64_t version,
                         struct follow_piece *pieces, size_t count)
{
    const bool is_first = c->version == 0;
    /* Within one version, only a new selection takes the backlog away. */
    const bool is_users_doing = c->mode == FOLLOW_CLOCK_STOPPED ||
                                (version == c->version && c->backlog > 0);
    size_t backlog = 0;

    count = sort_pieces(pieces, count);
    for (size_t n = 0; n < count; n++) {
        const struct follow_piece *old = find_piece(c, pieces[n].id);
        const bool is_old = old != NULL && old->state == FOLLOW_PIECE_BACKLOG;

        pieces[n].state = is_old ? FOLLOW_PIECE_BACKLOG : FOLLOW_PIECE_NEWER;
        backlog += is_old;
    }
    free(c->pieces);
    c->version = version;
    c->pieces = pieces;
    c->count = count;
    c->backlog = backlog;
    c->newer = count - backlog;
    if (backlog == 0 && (is_first || is_users_doing)) {
        renew_backlog(c);
    }
}

/* ---- Time --------------------------------------------------------------- */

bool follow_clock_receive(struct follow_clock *c, int64_t now_ms, uint64_t id)
{
    struct follow_piece *p = find_piece(c, id);

    if (p == NULL || p->state == FOLLOW_PIECE_ARRIVED) {
        return false;
    }
    if (p->state == FOLLOW_PIECE_NEWER) {
        p->state = FOLLOW_PIECE_ARRIVED;
        c->newer--;
        return false;
    }
    p->state = FOLLOW_PIECE_ARRIVED;
    c->backlog--;
    follow_clock_advance(c, now_ms, c->mode, 0);
    c->waited_ms = c->queued_ms = 0;
    renew_backlog(c);
    return true;
}

/* The queue moved `age_ms` ago. The item has had no chance yet, so it does not
 * matter what the author has replaced meanwhile. */
static void restart_in_queue(struct follow_clock *c, int64_t age_ms)
{
    c->waited_ms = age_ms;
    c->queued_ms = MIN(c->queued_ms, age_ms);
    renew_backlog(c);
}

void follow_clock_advance(struct follow_clock *c, int64_t now_ms,
                          enum follow_clock_mode mode, int64_t moved_ms)
{
    const enum follow_clock_mode before = c->mode;
    const int64_t elapsed_ms = c->seen_ms != 0 ? now_ms - c->seen_ms : 0;

    c->mode = mode;
    c->seen_ms = now_ms;
    if (mode == FOLLOW_CLOCK_STOPPED || before == FOLLOW_CLOCK_STOPPED) {
        return;
    }
    c->waited_ms += elapsed_ms;
    if (mode != FOLLOW_CLOCK_QUEUED && before != FOLLOW_CLOCK_QUEUED) {
        return;
    }
    c->queued_ms += elapsed_ms;
    if (c->queued_ms >= FOLLOW_CLOCK_QUEUED_MS && moved_ms != 0 &&
        now_ms - moved_ms < c->waited_ms) {
        restart_in_queue(c, now_ms - moved_ms);
    }
}

/* ---- The stored form ---------------------------------------------------- */

void follow_clock_pack(const struct follow_clock *c, struct buf *out)
{
    uint64_t previous = 0;

    pack_number(out, (uint64_t)c->waited_ms);
    pack_number(out, (uint64_t)c->queued_ms);
    pack_number(out, c->version);
    pack_number(out, c->backlog);
    for (size_t n = 0; n < c->count; n++) {
        if (c->pieces[n].state == FOLLOW_PIECE_BACKLOG) {
            pack_number(out, c->pieces[n].id - previous);
            previous = c->pieces[n].id;
        }
    }
}

static int64_t unpack_time(struct unpack *u)
{
    const uint64_t ms = unpack_number(u);

    return (int64_t)MIN(ms, STORED_MAX_MS);
}

void follow_clock_unpack(struct follow_clock *c, struct unpack *u)
{
    uint64_t count, id = 0;

    c->waited_ms = unpack_time(u);
    c->queued_ms = unpack_time(u);
    c->version = unpack_number(u);
    count = unpack_number(u);
    u->has_failed |= count > u->left;
    if (u->has_failed || count == 0) {
        return;
    }
    c->count = c->backlog = (size_t)count;
    c->pieces = mem_calloc(c->count, sizeof *c->pieces);
    for (size_t n = 0; n < c->count; n++) {
        id += unpack_number(u);
        c->pieces[n] =
            (struct follow_piece){.id = id, .state = FOLLOW_PIECE_BACKLOG};
    }
}

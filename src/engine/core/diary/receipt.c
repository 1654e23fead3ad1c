/* SPDX-License-Identifier: MIT */
/* Stored (pack.h): finished, took_ms, held, holder; the number of givers, and
 * user and bytes of each; `from`; left_out, left_out_count, litter, hidden;
 * reused. Where few pieces have a giver, as in an update, `from` is empty, and
 * pairs of piece and giver follow at the end. */
#include "config.h"

#include "engine/core/diary/receipt.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "engine/local/index/pack.h"
#include "msgq/event.h"
#include "msgq/leftout.h"
#include "msgq/rows.h"
#include "util/mem.h"

enum { SPARSE = 8 /* pieces for each that has a giver */ };

struct receipt_giver {
    char *user;
    uint64_t bytes;
};

struct receipt {
    uint32_t piece_count, giver_count;
    uint8_t *from; /* for each piece: the place of its giver + 1, or 0 */
    struct receipt_giver *givers;
    int64_t finished, took_ms, counted_ms;
    uint64_t reused;
    char *holder;
    int64_t held;
    struct receipt_report report;
};

/* Returns what `from` says of this user. */
static uint8_t credit(struct receipt *r, const char *user, uint64_t bytes)
{
    uint32_t i = 0;

    if (user == NULL) {
        return 0;
    }
    while (i < r->giver_count && strcmp(r->givers[i].user, user) != 0) {
        i++;
    }
    if (i == RECEIPT_GIVERS) {
        return 0;
    }
    if (i == r->giver_count) {
        r->givers = mem_resize(r->givers, ++r->giver_count, sizeof *r->givers);
        r->givers[i] = (struct receipt_giver){.user = mem_strdup(user)};
    }
    r->givers[i].bytes += bytes;
    return (uint8_t)(i + 1);
}

struct receipt *receipt_new(uint32_t piece_count, const uint8_t *kept,
                            size_t size)
{
    struct receipt *r = mem_calloc(1, sizeof *r);
    struct unpack u = {.at = kept, .left = size};
    const uint8_t *from;

    r->piece_count = piece_count;
    r->from = mem_calloc(piece_count + 1, 1);
    r->finished = (int64_t)unpack_number(&u);
    r->took_ms = (int64_t)unpack_number(&u);
    r->held = (int64_t)unpack_number(&u);
    r->holder = mem_strdup(unpack_text(&u));
    for (uint64_t n = unpack_number(&u); n > 0 && !u.has_failed; n--) {
        const char *user = unpack_text(&u);

        (void)credit(r, user, unpack_number(&u));
    }
    from = unpack_bytes(&u, &size);
    if (size > 0 && size == piece_count) {
        memcpy(r->from, from, size);
    }
    r->report.left_out = mem_strdup(unpack_text(&u));
    r->report.left_out_count = (uint32_t)unpack_number(&u);
    r->report.litter = (uint32_t)unpack_number(&u);
    r->report.hidden = (uint32_t)unpack_number(&u);
    r->reused = unpack_number(&u);
    while (u.left > 0) {
        const uint64_t piece = unpack_number(&u), giver = unpack_number(&u);

        if (piece < piece_count) {
            r->from[piece] = (uint8_t)giver;
        }
    }
    return r;
}

void receipt_free(struct receipt *r)
{
    if (r == NULL) {
        return;
    }
    for (uint32_t i = 0; i < r->giver_count; i++) {
        free(r->givers[i].user);
    }
    free(r->givers);
    free(r->from);
    free(r->holder);
    free(r->report.left_out);
    free(r->report.lost);
    free(r);
}

void receipt_pack(const struct receipt *r, struct buf *out)
{
    uint32_t given = 0;
    bool is_sparse;

    for (uint32_t i = 0; i < r->piece_count; i++) {
        given += r->from[i] != 0;
    }
    is_sparse = given <= r->piece_count / SPARSE;
    pack_number(out, (uint64_t)r->finished);
    pack_number(out, (uint64_t)r->took_ms);
    pack_number(out, (uint64_t)r->held);
    pack_text(out, r->holder);
    pack_number(out, r->giver_count);
    for (uint32_t i = 0; i < r->giver_count; i++) {
        pack_text(out, r->givers[i].user);
        pack_number(out, r->givers[i].bytes);
    }
    pack_bytes(out, r->from, is_sparse ? 0 : r->piece_count);
    pack_text(out, r->report.left_out);
    pack_number(out, r->report.left_out_count);
    pack_number(out, r->report.litter);
    pack_number(out, r->report.hidden);
    pack_number(out, r->reused);
    for (uint32_t i = 0; is_sparse && i < r->piece_count; i++) {
        if (r->from[i] != 0) {
            pack_number(out, i);
            pack_number(out, r->from[i]);
        }
    }
}

void receipt_reuse(struct receipt *r, uint64_t bytes)
{
    r->reused = (r->finished == 0 ? r->reused : 0) + bytes;
}

bool receipt_is_blank(const struct receipt *r)
{
    return r->reused == 0 && r->giver_count == 0 && r->finished == 0;
}

void receipt_piece(struct receipt *r, uint32_t piece, uint32_t bytes,
                   const char *user)
{
    r->from[piece] = credit(r, user, bytes);
    r->finished = 0;
}

void receipt_loading(struct receipt *r, int64_t now_ms, int64_t ms)
{
    r->took_ms += now_ms - r->counted_ms < ms ? now_ms - r->counted_ms : ms;
    r->counted_ms = now_ms;
}

void receipt_holder(struct receipt *r, const char *user, int64_t time)
{
    mem_set_string(&r->holder, user);
    r->held = time;
}

void receipt_finish(struct receipt *r, int64_t time)
{
    r->finished = time;
}

void receipt_set_report(struct receipt *r, const struct receipt_report *report)
{
    free(r->report.left_out);
    free(r->report.lost);
    r->report = *report;
    r->report.left_out = mem_strdup(report->left_out);
    r->report.lost = mem_strdup(report->lost);
}

const struct receipt_report *receipt_report(const struct receipt *r)
{
    return &r->report;
}

const char *receipt_giver(const struct receipt *r, uint32_t piece)
{
    uint32_t n = r->from[piece];

    return n > 0 && n <= r->giver_count ? r->givers[n - 1].user : NULL;
}

static int most_first(const void *left, const void *right)
{
    const struct receipt_giver *a = left, *b = right;

    return a->bytes == b->bytes  ? strcmp(a->user, b->user)
           : a->bytes > b->bytes ? -1
                                 : 1;
}

static char *shares_text(const struct receipt *r)
{
    struct receipt_giver *g = mem_dup(r->givers, r->giver_count * sizeof *g);
    char *text = mem_strdup("");
    double sum = 1e-9, so_far = 0;
    int told = 0;

    qsort(g, r->giver_count, sizeof *g, most_first);
    for (uint32_t i = 0; i < r->giver_count; i++) {
        sum += (double)g[i].bytes;
    }
    for (uint32_t i = 0; i < r->giver_count && i < RECEIPT_NAMED; i++) {
        char *before = text;
        int share;

        /* The running total is rounded, so that they add up to 100. */
        so_far += (double)g[i].bytes;
        share = (int)(so_far * 100 / sum + 0.5) - told;
        told += share;
        text = mem_printf("%s%s%s %d%%", before, i > 0 ? ", " : "", g[i].user,
                          share);
        free(before);
    }
    free(g);
    return text;
}

void receipt_fill_row(const struct receipt *r, struct row_transfer *row)
{
    row->finished = r->finished;
    row->took_ms = r->took_ms;
    row->reused = r->reused;
    row->last_holder = mem_strdup(r->holder);
    row->last_held = r->held;
    row->left_out_count = r->report.left_out_count;
    row->litter = r->report.litter;
    row->hidden = r->report.hidden;
    row->left_out_summary =
        leftout_summary(r->report.left_out, r->report.left_out_count);
    if (r->giver_count > 0) {
        row->givers = r->giver_count == 1 ? mem_strdup(r->givers[0].user)
                                          : shares_text(r);
    }
}

void receipt_fill_pieces(const struct receipt *r, struct event_pieces *p)
{
    const uint32_t named =
        r->giver_count < EVENT_SENDERS ? r->giver_count : EVENT_SENDERS;

    for (uint32_t i = 0; i < named; i++) {
        char *before = p->senders;

        p->senders = mem_printf("%s%" PRIu64 " %s\n", i > 0 ? before : "",
                                r->givers[i].bytes, r->givers[i].user);
        free(before);
    }
    for (uint32_t i = 0; i < p->piece_count && i < r->piece_count; i++) {
        if (p->source[i] == 0) {
            continue;
        }
        if (r->from[i] > 0 && r->from[i] <= named) {
            p->source[i] = (uint8_t)(EVENT_SENDER + r->from[i] - 1);
        } else if (p->source[i] != EVENT_REUSED) {
            p->source[i] =
                r->from[i] == 0 && r->reused > 0 ? EVENT_REUSED : '.';
        }
    }
}

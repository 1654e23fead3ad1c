/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/plain/plainlive.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "msgq/command.h"
#include "msgq/event.h"
#include "tui/plain/prose.h"
#include "tui/ui/wording.h"
#include "util/buf.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "util/units.h"

enum {
    LIST_MAX = 10, /* transfers that `status` shows */
    BAR_MIN = 10,
    BAR_MAX = 20,
    BAR_MARGINS = 9,       /* columns of the percentage and the gaps */
    TRANSFER_DETAILS = 36, /* columns for speed, time and senders */
    TAKER_DETAILS = 12,
    TAKER_GONE_MS = 4000, /* a taker pauses while others send to it */
};

static void put_signs(struct buf *out, enum glyph sign, int count)
{
    char bytes[4];
    const size_t size = text_encode(glyph_character(prose_tier(), sign), bytes);

    for (; count > 0; count--) {
        buf_append(out, bytes, size);
    }
}

/* Makes `text` safe, and cuts it to `room`. Returns the columns used. */
static int put_cut(struct buf *out, const char *text, int room)
{
    char *safe = text_safe_string(text);
    const bool is_cut = text_width(safe) > room && room > 0;
    size_t end = strlen(safe);
    int width;

    while (end > 0 && text_width(safe) + is_cut > room) {
        while ((safe[--end] & 0xc0) == 0x80) {
        }
        safe[end] = '\0';
    }
    buf_append_text(out, safe);
    put_signs(out, GLYPH_CUT, is_cut);
    width = text_width(safe) + is_cut;
    free(safe);
    return width;
}

/* The name in `width` columns, and a bar that leaves `room` for the rest if it
 * can. Returns the columns that are left. */
static int put_bar(struct buf *out, const char *name, int width, double part,
                   int room)
{
    int bar = room < BAR_MAX ? room : BAR_MAX, used;

    part = part < 1 ? part : 1;
    bar = bar > 0 ? bar : 0;
    buf_append_text(out, PROSE_BOLD);
    used = put_cut(out, name, width);
    buf_printf(out, PROSE_END "%*s  " PROSE_GOOD, width - used, "");
    put_signs(out, GLYPH_BLOCK, (int)(part * bar));
    buf_append_text(out, PROSE_END PROSE_FAINT);
    put_signs(out, GLYPH_NONE, bar - (int)(part * bar));
    buf_printf(out, PROSE_END " %3d%%  ", (int)(part * 100));
    return room - bar;
}

static const char *time_left(int64_t seconds, char out[WORDING_MAX])
{
    char span[WORDING_MAX];

    out[0] = '\0';
    if (seconds > 0 && wording_time_left(seconds, span)[0] != '\0') {
        (void)snprintf(out, WORDING_MAX, _("%.20s left"), span);
    }
    return out;
}

char *plainlive_senders(const char *givers)
{
    const bool has_shares = strstr(givers, "%, ") != NULL;
    char *copy = mem_strdup(givers), *names = NULL, *text;

    for (char *rest = copy; rest != NULL;) {
        char *name = has_shares ? strsep(&rest, "%") : strsep(&rest, "");

        if (has_shares && strrchr(name, ' ') != NULL) {
            *strrchr(name, ' ') = '\0';
        }
        rest = rest != NULL && *rest != '\0' ? rest + strspn(rest, ", ") : NULL;
        prose_add_to_list(&names, name, rest == NULL);
    }
    text = mem_printf(_("from %s"), names);
    free(names);
    free(copy);
    return text;
}

/* Append the progress bar of one transfer. `givers` lists the members who sent
 * data, as in struct row_transfer, or is NULL. */
static void plainlive_transfer(const char *name, const struct event_progress *p,
                               const char *givers, int columns, struct buf *out)
{
    const int width =
        text_width(name) < columns / 3 ? text_width(name) : columns / 3;
    const int room = columns - width - BAR_MARGINS;
    const double part = p->total > 0 ? (double)p->done / (double)p->total : 0;
    char rate[UNITS_TEXT], left[WORDING_MAX];
    char *senders = givers != NULL ? plainlive_senders(givers) : mem_strdup("");
    const bool has_time = time_left(p->eta, left)[0] != '\0';
    const enum transfer_state phase =
        p->phase == TRANSFER_LOADING && p->rate == 0 ? TRANSFER_WAITING
                                                     : p->phase;
    char *details =
        mem_printf("%s  %s%s%s",
                   phase == TRANSFER_LOADING ? units_rate(p->rate, rate)
                                             : wording_state(phase, 1),
                   left, has_time ? "  " : "", senders);

    if (room >= BAR_MIN + TRANSFER_DETAILS) {
        columns = TRANSFER_DETAILS +
                  put_bar(out, name, width, part, room - TRANSFER_DETAILS);
    } else {
        (void)put_bar(out, name, width, part, room);
        buf_append_text(out, "\n");
    }
    (void)put_cut(out, details, columns);
    buf_append_text(out, "\n");
    free(details);
    free(senders);
}

/* Lines keep their order, so that the eye can follow one. */
static void note_takers(struct plainlive *l, const struct rows *r, int64_t now)
{
    size_t kept = 0;

    for (const struct row_taker *row = r->takers; row < r->takers + r->count;
         row++) {
        struct plainlive_taker *t = l->takers;

        while (t < l->takers + l->count && !text_equal(t->user, row->user)) {
            t++;
        }
        if (t == l->takers + PLAINLIVE_TAKERS || row->user == NULL) {
            continue;
        }
        if (t == l->takers + l->count) {
            *t =
                (struct plainlive_taker){.first = row->pieces, .first_ms = now};
            (void)snprintf(t->user, sizeof t->user, "%s", row->user);
            l->count++;
        }
        t->pieces = row->pieces;
        t->piece_count = row->piece_count;
        t->last_ms = now;
    }
    for (size_t i = 0; i < l->count; i++) {
        if (now - l->takers[i].last_ms < TAKER_GONE_MS) {
            l->takers[kept++] = l->takers[i];
        }
    }
    l->count = kept;
}

/* Our own upload rate would leave out what a taker gets from others. */
static int64_t estimate_seconds(const struct plainlive_taker *t)
{
    if (t->pieces <= t->first || t->pieces >= t->piece_count) {
        return -1;
    }
    return 1 + (t->last_ms - t->first_ms) * (t->piece_count - t->pieces) /
                   (t->pieces - t->first) / 1000;
}

static void put_takers(const struct plainlive *l, int columns, struct buf *out)
{
    const struct plainlive_taker *end = l->takers + l->count, *t;
    char left[WORDING_MAX];
    int width = 0;

    for (t = l->takers; t < end; t++) {
        width = text_width(t->user) > width ? text_width(t->user) : width;
    }
    width = width < columns / 4 ? width : columns / 4;
    for (t = l->takers; t < end; t++) {
        const int room =
            put_bar(out, t->user, width,
                    t->piece_count > 0 ? (double)t->pieces / t->piece_count : 0,
                    columns - width - BAR_MARGINS - TAKER_DETAILS);

        (void)put_cut(out, time_left(estimate_seconds(t), left),
                      room + TAKER_DETAILS);
        buf_append_text(out, "\n");
    }
    if (l->count == 0) {
        (void)put_cut(out, _("Waiting for somebody to download it."), columns);
        buf_append_text(out, "\n");
    }
}

void plainlive_begin(struct plainlive *l, const struct command *c)
{
    const char *slash = c->path != NULL ? strrchr(c->path, '/') : NULL;
    char *name = c->name != NULL ? spelling_shown(c->name) : NULL;

    *l = (struct plainlive){0};
    if (name != NULL || slash != NULL) {
        (void)snprintf(l->name, sizeof l->name, "%s",
                       name != NULL ? name : slash + 1);
    }
    free(name);
}

void plainlive_update(struct plainlive *l, const struct event *e,
                      int64_t now_ms, int columns, struct buf *out)
{
    const bool has_row = e->rows.kind == ROWS_TRANSFERS && e->rows.count > 0;

    if (e->rows.kind == ROWS_TAKERS) {
        note_takers(l, &e->rows, now_ms);
        put_takers(l, columns, out);
    } else {
        plainlive_transfer(e->name != NULL ? e->name : l->name, &e->progress,
                           has_row ? e->rows.transfers->givers : NULL, columns,
                           out);
    }
}

/* Takes `text`. */
static void put_sentence(struct buf *out, char *text)
{
    buf_append_text(out, text);
    free(text);
}

void plainlive_list(const struct rows *transfers, const char *group,
                    struct buf *out)
{
    size_t shown = 0;

    for (size_t i = 0;
         transfers->kind == ROWS_TRANSFERS && i < transfers->count; i++) {
        const struct row_transfer *t = &transfers->transfers[i];
        char rate[UNITS_TEXT];

        if ((t->state != TRANSFER_LOADING && t->takers == 0) ||
            (group != NULL && !text_equal(group, t->group)) ||
            shown++ >= LIST_MAX) {
            continue;
        }
        if (t->state == TRANSFER_LOADING) {
            plainlive_transfer(t->name,
                               &(struct event_progress){t->state, t->have,
                                                        t->size, t->rate_down,
                                                        t->eta, t->peers},
                               t->givers, prose_columns(1), out);
        } else {
            put_sentence(
                out,
                prose_format(ngettext("Sending *%s* to %u member at %s.\n",
                                      "Sending *%s* to %u members at %s.\n",
                                      t->takers),
                             t->name, (unsigned)t->takers,
                             units_rate(t->rate_up, rate)));
        }
    }
    if (shown > LIST_MAX) {
        put_sentence(out,
                     prose_format(_("See the others: `p2ptui downloads`\n")));
    }
}

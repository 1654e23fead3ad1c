/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/pane/detail_panes.h"

#include <stdio.h>
#include <string.h>

#include "tui/pane/main.h"
#include "tui/terminal/draw.h"
#include "tui/ui/band.h"
#include "tui/ui/columns.h"
#include "tui/ui/main_state.h"
#include "tui/ui/ui.h"
#include "tui/ui/version.h"
#include "tui/ui/wording.h"
#include "util/intl.h"
#include "util/units.h"

enum {
    ARRIVING_FIXED = 45, /* columns of all but the bar */
};

/* ---- Header ------------------------------------------------------------- */

static const char *left_out_of(const struct main_item *item)
{
    return item->transfer != NULL ? item->transfer->left_out_summary : NULL;
}

int detail_header_rows(const struct main_item *item, bool wide)
{
    return (wide ? 3 : 2) + (version_reason(item) != NULL ? 1 : 0) +
           (left_out_of(item) != NULL ? 1 : 0);
}

static void draw_progress(const struct main_item *item, struct canvas *c,
                          bool wide)
{
    uint64_t have = main_item_have(item), size = main_item_size(item);
    int bar = c->width - (wide ? 42 : 38), x = bar + (wide ? 3 : 2);
    const struct row_transfer *t = item->transfer;
    char text[WORDING_MAX], left[UNITS_TEXT];

    draw_bar(c, 1, 0, bar, have, size);
    snprintf(text, sizeof(text), "%d%%", main_item_percent(item));
    x += canvas_text(c, x, 0, 4, ROLE_TITLE, text) + (wide ? 3 : 2);
    x += canvas_text(c, x, 0, 20, ROLE_TEXT, wording_amount(have, size, text));
    if (t != NULL && t->state == TRANSFER_LOADING && t->eta >= 0) {
        draw_format(c, x + 3, 0, c->width - x - 3, ROLE_TEXT, _("%s left"),
                    units_duration(t->eta, left));
    } else {
        canvas_text(
            c, x + 3, 0, c->width - x - 3, ROLE_TEXT,
            wording_state(main_item_state(item), main_item_sources(item)));
    }
}

/* "v 8.4M/s  ^ 0.9M/s"; returns the columns. */
static int draw_rates(const struct row_transfer *t, struct canvas *c, int x,
                      int y)
{
    char text[UNITS_TEXT];
    int start = x;

    canvas_sign(c, x, y, GLYPH_DOWN, ROLE_HAVE);
    x += 2 + draw_format(c, x + 2, y, 10, ROLE_TEXT, "%s/s",
                         units_short(t->rate_down, text));
    canvas_sign(c, x + 2, y, GLYPH_UP, ROLE_OUT);
    x += 4 + draw_format(c, x + 4, y, 10, ROLE_TEXT, "%s/s",
                         units_short(t->rate_up, text));
    return x - start;
}

static uint32_t pieces_have(const struct main_item *item)
{
    if (item->transfer != NULL) {
        return item->transfer->pieces_have;
    }
    return main_item_have(item) >= main_item_size(item) ? main_item_pieces(item)
                                                        : 0;
}

static void draw_counts(const struct main_item *item,
                        const struct event_pieces *p, struct canvas *c)
{
    char have[UNITS_TEXT], all[UNITS_TEXT], length[UNITS_TEXT];
    char text[WORDING_MAX];
    int x = 1;

    if (item->transfer != NULL) {
        x += draw_rates(item->transfer, c, 1, 1) + 3;
    }
    x += draw_format(c, x, 1, c->width - x, ROLE_TEXT,
                     ngettext("%s of %s piece of %s", "%s of %s pieces of %s",
                              main_item_pieces(item)),
                     units_count(pieces_have(item), have),
                     units_count(main_item_pieces(item), all),
                     units_size(main_item_piece_length(item), length));
    if (p != NULL) {
        snprintf(text, sizeof(text), _("%u arriving   %u bad"),
                 grid_arriving(p), p->bad_count);
        if (cell_width(text) <= c->width - x - 3) {
            canvas_text(c, x + 3, 1, c->width - x - 3, ROLE_TEXT, text);
        }
    }
}

/* How often the pieces are there among who is connected. */
static void describe_copies(const struct event_pieces *p, char *out,
                            size_t size)
{
    uint32_t i, least = UINT32_MAX;
    uint64_t sum = 0;

    out[0] = '\0';
    if (p == NULL || p->copies == NULL || p->piece_count == 0) {
        return;
    }
    for (i = 0; i < p->piece_count; i++) {
        sum += p->copies[i];
        least = p->copies[i] < least ? p->copies[i] : least;
    }
    snprintf(out, size, _("other copies %.1f of each on average, least %u"),
             (double)sum / p->piece_count, least);
}

static void draw_counts_wide(const struct main_item *item,
                             const struct event_pieces *p, struct canvas *c)
{
    char have[UNITS_TEXT], all[UNITS_TEXT], length[UNITS_TEXT];
    char copies[WORDING_SENTENCE];
    int x = 1;

    x += draw_format(c, x, 1, c->width - x, ROLE_TEXT,
                     _("Pieces %s of %s of %s"),
                     units_count(pieces_have(item), have),
                     units_count(main_item_pieces(item), all),
                     units_size(main_item_piece_length(item), length));
    if (p != NULL) {
        describe_copies(p, copies, sizeof(copies));
        draw_format(c, x + 4, 1, c->width - x - 5, ROLE_TEXT,
                    _("arriving %u    bad %u    %s"), grid_arriving(p),
                    p->bad_count, copies);
    }
}

static void draw_place(const struct main_item *item, struct canvas *c)
{
    const char *hash =
        item->transfer != NULL ? item->transfer->hash : item->file->hash;
    int x = 1;

    x += canvas_text(c, x, 2, 7, ROLE_FRAME, _("Hash"));
    x += 3;
    if (hash != NULL && strlen(hash) > 8) {
        x += draw_format(c, x, 2, 20, ROLE_TEXT, "v2 %.4s", hash);
        canvas_sign(c, x, 2, GLYPH_CUT, ROLE_TEXT);
        x += 1 + draw_format(c, x + 1, 2, 4, ROLE_TEXT, "%s",
                             hash + strlen(hash) - 4);
    } else {
        x += canvas_text(c, x, 2, 4, ROLE_TEXT, "-");
    }
    if (item->transfer != NULL && item->transfer->path != NULL) {
        x += 6;
        x += canvas_text(c, x, 2, 10, ROLE_FRAME, _("Path"));
        draw_name(c, x + 3, 2, c->width - x - 4, ROLE_TEXT,
                  item->transfer->path);
    }
}

static void draw_complete(const struct ui *ui, const struct main_item *item,
                          struct canvas *c)
{
    struct phrase left = {0}, right = {0};
    char size[UNITS_TEXT];

    main_pieces_summary(ui, true, &left);
    phrase_add(&right, ROLE_TEXT, "%s   %s",
               units_size(main_item_have(item), size),
               wording_state(main_item_state(item), 1));
    phrase_draw(&left, c, 1, 0, c->width - right.width - 3);
    phrase_draw(&right, c, c->width - right.width - 1, 0, right.width);
}

void detail_header(const struct ui *ui, const struct main_item *item,
                   struct canvas *c, bool wide)
{
    const struct event_pieces *p = main_state_pieces(ui);
    char text[WORDING_SENTENCE];

    if (main_item_is_complete(item) && version_reason(item) == NULL) {
        draw_complete(ui, item, c);
        p = NULL; /* nothing arrives, and copies are not counted any more */
    } else {
        draw_progress(item, c, wide);
    }
    if (wide) {
        draw_counts_wide(item, p, c);
        draw_place(item, c);
    } else {
        draw_counts(item, p, c);
    }
    if (version_reason(item) != NULL) {
        wording_sentence(version_reason(item), text, sizeof(text));
        draw_cut(c, 1, wide ? 3 : 2, c->width - 2, ROLE_WARNING, text);
    }
    if (left_out_of(item) != NULL) {
        draw_cut(c, 1, detail_header_rows(item, wide) - 1, c->width - 2,
                 ROLE_WARNING, left_out_of(item));
    }
}

void detail_origin(const struct ui *ui, const struct main_item *item, bool wide,
                   char *out, size_t size)
{
    const struct row_file *f = item->file;
    char day[WORDING_MAX];

    if (f == NULL || f->publisher == NULL) {
        snprintf(out, size, "%s", main_state_group_name(ui));
    } else if (wide) {
        snprintf(out, size, _("%s, shared by %s, %s"),
                 main_state_group_name(ui), rows_file_author(f),
                 wording_day(f->time, ui_wall(ui), day));
    } else {
        snprintf(out, size, _("%s, shared by %s"), main_state_group_name(ui),
                 rows_file_author(f));
    }
}

/* ---- Peers -------------------------------------------------------------- */

static void draw_here(const struct spot *s)
{
    const struct row_peer *p = s->row;
    uint32_t all = main_item_pieces(main_state_item(s->ui));
    char text[WORDING_MAX];

    columns_put(s, ROLE_TEXT, wording_percent(p->pieces, all, text));
}

static void draw_bad(const struct spot *s)
{
    const struct row_peer *p = s->row;

    columns_put(s, p->bad_blocks > 0 ? ROLE_ERROR : ROLE_TEXT, s->text);
}

static void draw_state(const struct spot *s)
{
    const struct row_peer *p = s->row;
    bool hinders = p->is_slow || p->chokes_us || p->load >= WORDING_BUSY;

    columns_put(s,
                p->banned ? ROLE_ERROR
                : hinders ? ROLE_WARNING
                          : ROLE_TEXT,
                wording_peer(p));
}

static void draw_in(const struct spot *s)
{
    columns_put(s, ROLE_HAVE, s->text);
}

static void draw_out(const struct spot *s)
{
    columns_put(s, ROLE_OUT, s->text);
}

static void draw_either(const struct spot *s)
{
    const struct row_peer *p = s->row;
    char text[UNITS_TEXT];

    if (p->rate_down > 0) {
        draw_in(s);
    } else if (p->rate_up > 0) {
        columns_put(s, ROLE_OUT, units_short(p->rate_up, text));
    }
}

/* The second look has a bit more air, for the usual 80 columns. */
static const struct column columns[] = {
    {"user", .look = {{1, 11}, {1, 11}}, main_peers_draw_who, N_("Peer")},
    {"load", .look = {{0, COLUMNS_REST}, {0, COLUMNS_REST}},
     main_peers_draw_load},
    {"rate_down", .look = {{0, 7, true}, {0, 8, true}}, draw_in,
     .arrow = GLYPH_DOWN, .quiet = true},
    {"rate_up", .look = {{0, 7, true}, {0, 7, true}}, draw_out,
     .arrow = GLYPH_UP, .quiet = true, .goes = 3},
    {"pieces", .look = {{0, 5, true}, {0, 5, true}}, draw_here, .goes = 4},
    {"total_down", .look = {{0, 6, true}, {0, 6, true}}, main_peers_draw_gave,
     .arrow = GLYPH_DOWN, .goes = 5},
    {"total_up", .look = {{0, 6, true}, {0, 6, true}}, main_peers_draw_took,
     .arrow = GLYPH_UP, .goes = 3},
    {"bad_blocks", .look = {{0, 4, true}, {0, 4, true}}, draw_bad, .goes = 1},
    {"rtt_ms", .look = {{0, 6, true}, {0, 6, true}}, .goes = 2},
    {"reason", .look = {{1, 7}, {2, 8}}, draw_state},
    {NULL},
};

/* "bob     #####::::  54%   3.1M sending" */
static const struct column tight_columns[] = {
    {"user", .look = {{0, 10}}, main_peers_draw_who},
    {"load", .look = {{0, COLUMNS_REST}}, main_peers_draw_load},
    {"rate_down", .look = {{0, 7, true}}, draw_either},
    {"reason", .look = {{1, 8}}, draw_state},
    {NULL},
};

static void draw_no_peers(const struct ui *ui, struct canvas *c)
{
    const struct main_item *item = main_state_item(ui);
    bool loading = item != NULL && item->transfer != NULL &&
                   main_item_have(item) < main_item_size(item);

    draw_wrapped(c, 1, 0, c->width - 2, 0, c->height, ROLE_TEXT,
                 loading && main_item_state(item) == TRANSFER_PAUSED
                     ? _("Nobody is connected while it is paused.")
                 : loading ? _("Nobody is connected. It continues "
                               "automatically when a seeder comes online.")
                           : _("Nobody is connected for this file."));
}

/* One row says that there are more, where no frame does. */
static void draw_tight_peers(struct ui *ui, int pane, struct canvas *c)
{
    const struct table *t = &tables_of(ui)->table[pane];
    int room =
        t->count > c->height && c->height > 1 ? c->height - 1 : c->height;
    struct canvas rows = canvas_inside(c, 0, 0, c->width, room);
    struct columns k = {ROWS_PEERS, .all = tight_columns};
    unsigned more;

    columns_place(&k, c->width);
    columns_draw(&k, ui, pane, &rows);
    if (room < c->height && t->count > t->list.top + room) {
        more = (unsigned)(t->count - t->list.top - room);
        canvas_sign(c, 0, room, GLYPH_SORTED_DOWN, ROLE_FRAME);
        draw_format(c, 2, room, c->width - 2, ROLE_FRAME,
                    ngettext("%u more peer", "%u more peers", more), more);
    }
}

void detail_peers_draw(struct ui *ui, int pane, struct canvas *c)
{
    struct columns k = {ROWS_PEERS, columns,
                        .look = c->width >= 78 && c->width < 100, .least = 13};
    struct canvas rows = canvas_inside(c, 0, 1, c->width, c->height - 1);

    if (tables_has_focus(ui, pane)) {
        canvas_cursor(c, 0, 0, false);
    }
    if (tables_of(ui)->table[pane].count == 0) {
        draw_no_peers(ui, c);
    } else if (tables_of(ui)->layout < LAYOUT_NARROW) {
        draw_tight_peers(ui, pane, c);
    } else {
        columns_place(&k, c->width);
        columns_draw_titles(&k, c, ROLE_FRAME);
        columns_draw(&k, ui, pane, &rows);
    }
}

void detail_peers_describe(const struct ui *ui, int pane, struct pane_title *t)
{
    const struct row_peer *p = tables_chosen(tables_of(ui), pane);

    main_peers_describe(ui, pane, t);
    if (p != NULL && tables_has_focus(ui, pane)) {
        wording_peer_line(p, t->more, sizeof(t->more));
    }
}

/* ---- Arriving now ------------------------------------------------------- */

static void draw_arriving(const struct ui *ui,
                          const struct event_piece_arriving *a,
                          struct canvas *c, int y)
{
    const struct participant *who =
        people_of_source(&ui->main->people, (uint8_t)a->letter);
    const enum theme_role role =
        theme_tone(who != NULL ? who->hue : THEME_HUE_GREY, TONE_FULL);
    int bar = c->width - ARRIVING_FIXED;
    char text[UNITS_TEXT];

    snprintf(text, sizeof(text), "%u", a->piece);
    draw_right(c, 7, y, 7, ROLE_TEXT, text);
    draw_bar_in(c, 9, y, bar, draw_percent(a->done, a->total), role);
    snprintf(text, sizeof(text), _("%u of %u"), a->done, a->total);
    draw_right(c, 9 + bar + 10, y, 10, ROLE_TEXT, text);
    draw_name(c, 9 + bar + 13, y, c->width - bar - 23, role,
              who != NULL ? who->name : NULL);
}

void detail_arriving_draw(struct ui *ui, int pane, struct canvas *c)
{
    const struct event_pieces *p = main_state_pieces(ui);
    uint32_t i;
    int y = 0;

    (void)pane;
    for (i = 0; p != NULL && i < p->arriving_count && y < c->height; i++) {
        if (!grid_is_checked(&p->arriving[i])) {
            draw_arriving(ui, &p->arriving[i], c, y++);
        }
    }
    if (y == 0) {
        canvas_text(c, 1, 0, c->width - 2, ROLE_FRAME,
                    _("No piece is arriving now."));
    }
}

/* ---- Rates -------------------------------------------------------------- */

/* Of the time since the first byte. */
static uint64_t average_of(const uint32_t *samples)
{
    uint64_t sum = 0;
    int i, first = 0;

    while (first < EVENT_HISTORY && samples[first] == 0) {
        first++;
    }
    for (i = first; i < EVENT_HISTORY; i++) {
        sum += samples[i];
    }
    return first == EVENT_HISTORY ? 0 : sum / (uint64_t)(EVENT_HISTORY - first);
}

void detail_rates_draw(struct ui *ui, int pane, struct canvas *c)
{
    const struct row_transfer *t = main_state_item(ui)->transfer;
    const struct event_pieces *p = main_state_pieces(ui);
    struct canvas graph = canvas_inside(c, 1, 2, c->width - 1, c->height - 2);
    char now[UNITS_TEXT], average[UNITS_TEXT];
    bool up = band_is_giving(ui);

    (void)pane;
    if (p == NULL || t == NULL) {
        return;
    }
    canvas_sign(c, 1, 0, up ? GLYPH_UP : GLYPH_DOWN, up ? ROLE_OUT : ROLE_HAVE);
    draw_format(
        c, 3, 0, c->width - 3, ROLE_TEXT, _("%s now   %s average"),
        units_rate(up ? t->rate_up : t->rate_down, now),
        units_rate(average_of(up ? p->rates_up : p->rates_down), average));
    main_peers_graph(ui, t, &graph);
}

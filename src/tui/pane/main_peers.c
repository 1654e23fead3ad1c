/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/pane/main.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "tui/terminal/draw.h"
#include "tui/ui/columns.h"
#include "tui/ui/main_state.h"
#include "tui/ui/ui.h"
#include "tui/ui/wording.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/units.h"

enum {
    PEERS_WIDE = 44, /* columns from which ping and direction have room */
    PEERS_GAVE = 30, /* and from which the share given has */
    PEERS_NAME = 16, /* no name column is broader */
};

static uint32_t holders(const struct rows *peers)
{
    uint32_t count = 0;
    size_t i;

    for (i = 0; i < peers->count; i++) {
        count += peers->peers[i].pieces > 0 ? 1 : 0;
    }
    return count;
}

void main_peers_describe(const struct ui *ui, int pane, struct pane_title *t)
{
    const struct main_item *item = main_state_item(ui);
    const struct rows *peers = main_state_peers(ui);
    uint32_t known = 0, here = holders(peers);

    (void)pane;
    if (item == NULL) {
        return;
    }
    if (item->file != NULL) {
        known = item->file->seeders + item->file->leechers;
    }
    if (known < here) {
        known = here;
    }
    if (here > 0) {
        snprintf(t->right, sizeof(t->right), _("%u of %u hold it"), here,
                 known);
    } else if (known > 0) {
        snprintf(t->right, sizeof(t->right),
                 ngettext("%u holds it", "%u hold it", known), known);
    } else {
        snprintf(t->right, sizeof(t->right), "%s", _("nobody holds it"));
    }
}

/* The letter stands in the gap. */
void main_peers_draw_who(const struct spot *s)
{
    const struct row_peer *p = s->row;

    canvas_put(s->c, s->x - 2, s->y,
               p->letter >= 'a' && p->letter <= 'z' ? (uint32_t)p->letter : ' ',
               ROLE_ACCENT);
    draw_name(s->c, s->x, s->y, s->width - 1, ROLE_TEXT,
              p->user != NULL ? p->user : p->address);
}

void main_peers_draw_load(const struct spot *s)
{
    const struct row_peer *p = s->row;

    if (p->load >= 0) {
        draw_bar(s->c, s->x, s->y, s->width - 5, (uint64_t)p->load, 100);
    }
    draw_right(s->c, s->x + s->width, s->y, 4,
               p->load < 0               ? ROLE_FRAME
               : p->load >= WORDING_BUSY ? ROLE_WARNING
                                         : ROLE_TEXT,
               p->load > 100 ? "100%" : s->text);
}

void main_peers_draw_gave(const struct spot *s)
{
    const struct row_peer *p = s->row;
    char text[WORDING_MAX];

    columns_put(s, ROLE_TEXT,
                wording_percent(p->total_down, main_state_given(s->ui), text));
}

static void draw_load(const struct spot *s)
{
    const struct row_peer *p = s->row;

    if (p->banned) {
        columns_put(s, ROLE_ERROR, _("banned"));
    } else {
        main_peers_draw_load(s);
    }
}

static void draw_direction(const struct spot *s)
{
    const struct row_peer *p = s->row;

    columns_put(s, ROLE_FRAME, p->is_incoming ? _("in") : _("out"));
}

enum { PEER_WHO, PEER_LOAD, PEER_RATE };

static const struct column columns[] = {
    {"user", .look = {{2, COLUMNS_REST}, {3, COLUMNS_REST}},
     main_peers_draw_who, N_("Peer")},
    {"load", .look = {{0, 13}, {0, 13}}, draw_load},
    {"rate_down", .look = {{0, 6, true}, {0, 6, true}}, .arrow = GLYPH_DOWN},
    {"total_down", .look = {{0, 4, true}, {0, 5, true}}, main_peers_draw_gave,
     .extra = true},
    {"rtt_ms", .look = {{0, 0}, {0, 6, true}}},
    {"is_incoming", .look = {{0, 0}, {1, 3}}, draw_direction},
    {NULL},
};

/* The bar gives way on a narrow screen, and gets what no name needs. */
static void draw_peers(struct ui *ui, int pane, struct canvas *c, int height)
{
    struct canvas rows = canvas_inside(c, 0, 1, c->width, height - 1);
    struct columns k = {ROWS_PEERS, columns, .look = c->width >= PEERS_WIDE,
                        .extras = c->width >= PEERS_GAVE};

    columns_place(&k, c->width);
    if (!k.extras) {
        columns_widen(&k, PEER_LOAD, -2);
    } else if (k.width[PEER_WHO] > PEERS_NAME) {
        columns_widen(&k, PEER_LOAD, k.width[PEER_WHO] - PEERS_NAME);
    }
    columns_draw(&k, ui, pane, &rows);
    if (k.extras && k.look == 0) {
        k.x[PEER_RATE]--; /* or its title would touch the next */
    }
    columns_draw_titles(&k, c, ROLE_FRAME);
}

/* Who is asked rather than others: the two that have most to spare. */
static void describe_spare(const struct rows *peers, int room, char *out,
                           size_t size)
{
    const struct row_peer *first = NULL, *second = NULL;
    int used = 0;
    size_t i;

    for (i = 0; i < peers->count; i++) {
        const struct row_peer *p = &peers->peers[i];

        if (p->load < 0 || p->chokes_us || p->banned || p->pieces == 0 ||
            p->user == NULL) {
            continue;
        }
        if (first == NULL || p->load < first->load) {
            second = first;
            first = p;
        } else if (second == NULL || p->load < second->load) {
            second = p;
        }
    }
    out[0] = '\0';
    if (second != NULL) {
        used = snprintf(out, size, _("Next pieces go to %s, %s"), first->user,
                        second->user);
        if (cell_width(out) > room) {
            used = snprintf(out, size, _("Next: %s, %s"), first->user,
                            second->user);
        }
    } else if (first != NULL) {
        used = snprintf(out, size, _("Next pieces go to %s"), first->user);
    }
    if (used > 0 && (size_t)used < size && room >= PEERS_WIDE - 2) {
        snprintf(out + used, size - (size_t)used, "%s", _(" (least loaded)"));
    }
}

static void draw_rate(const struct row_transfer *t, struct canvas *c, int y,
                      bool up)
{
    char rate[UNITS_TEXT];
    int width = c->width - 15 < ROWS_SPARK ? c->width - 15 : ROWS_SPARK;

    canvas_sign(c, 1, y, up ? GLYPH_UP : GLYPH_DOWN, ROLE_TEXT);
    draw_spark(c, 3, y, width, up ? t->spark_up : t->spark_down, ROWS_SPARK);
    canvas_text(c, 5 + (width > 0 ? width : 0), y, 11, ROLE_TEXT,
                units_rate(up ? t->rate_up : t->rate_down, rate));
}

/* Rates and the line of words at the bottom; returns the rows they take. */
static int draw_below(struct ui *ui, struct canvas *c, bool focused)
{
    const struct main_item *item = main_state_item(ui);
    const struct rows *peers = main_state_peers(ui);
    const struct row_peer *p = tables_chosen(tables_of(ui), MAIN_PEERS);
    char text[PANE_TEXT_MAX];
    int y = c->height - 3;

    if (c->height < 8 || item == NULL || item->transfer == NULL) {
        return 0;
    }
    draw_rate(item->transfer, c, y, false);
    draw_rate(item->transfer, c, y + 1, true);
    if (focused && p != NULL) {
        snprintf(text, sizeof(text), "%s %s",
                 p->address != NULL ? p->address : "",
                 p->reason != NULL   ? p->reason
                 : p->client != NULL ? p->client
                                     : "");
    } else {
        describe_spare(peers, c->width - 2, text, sizeof(text));
    }
    draw_cut(c, 1, y + 2, c->width - 2, ROLE_TEXT, text);
    return c->height >= 10 ? 4 : 3;
}

/* Something is missing, and nobody has it. */
static void draw_waiting(struct canvas *c, const struct main_item *item)
{
    int percent = draw_percent(main_item_have(item), main_item_size(item));
    bool held = item->file != NULL && item->file->seeders > 0;
    char *text = mem_printf(
        _("%s\n\nYou hold %d%%. It continues by itself when somebody with "
          "more pieces comes online."),
        held ? _("None of those who hold it is connected now.")
             : _("Nobody online has what is missing."),
        percent);
    int lines = draw_wrapped_lines(c->width - 2, text);
    const char *again = _("Ask again now");
    int width = 3 + cell_width(again);

    draw_wrapped(c, 1, 1, c->width - 2, 0, c->height - 1, ROLE_TEXT, text);
    free(text);
    if (lines + 3 < c->height && width < c->width) {
        canvas_text(c, 1, lines + 2, 1, ROLE_KEY, "a");
        canvas_text(c, 4, lines + 2, width, ROLE_TEXT, again);
        canvas_hit_key(c, 1, lines + 2, width, 'a');
    }
}

static void draw_empty(struct ui *ui, struct canvas *c)
{
    const struct main_item *item = main_state_item(ui);
    const char *text = "";

    if (item == NULL) {
        return;
    }
    if (main_item_state(item) == TRANSFER_NONE) {
        text = item->file != NULL && item->file->seeders > 0
                   ? _("Download it to see who gives it.")
                   : _("Nobody online has this file.");
    } else if (main_item_state(item) == TRANSFER_PAUSED) {
        text = _("Nobody is connected while it is paused.");
    } else if (main_item_have(item) < main_item_size(item)) {
        draw_waiting(c, item);
        return;
    } else {
        text = _("Nobody takes it from you now.");
    }
    draw_wrapped(c, 1, 1, c->width - 2, 0, c->height - 1, ROLE_TEXT, text);
}

void main_peers_draw(struct ui *ui, int pane, struct canvas *c)
{
    bool focused = tables_has_focus(ui, pane);

    if (focused) {
        canvas_cursor(c, 0, c->height > 1 ? 1 : 0, false);
    }
    if (tables_of(ui)->table[pane].count == 0) {
        draw_empty(ui, c);
        return;
    }
    draw_peers(ui, pane, c, c->height - draw_below(ui, c, focused));
}

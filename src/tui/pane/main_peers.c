/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/pane/item_draw.h"
#include "tui/pane/main.h"

#include <stdio.h>
#include <string.h>

#include "tui/terminal/draw.h"
#include "tui/ui/band.h"
#include "tui/ui/columns.h"
#include "tui/ui/main_state.h"
#include "tui/ui/ui.h"
#include "tui/ui/wording.h"
#include "tui/widget/graph.h"
#include "util/intl.h"
#include "util/units.h"

enum {
    PEERS_WIDE = 56,    /* columns from which the last seconds are drawn, */
    PEERS_BESIDE = 100, /* and from which the graph may stand at the right */
    PEERS_LIST = 60,    /* of the list then */
    PEERS_SPARK = 10,   /* seconds in a row of it */
    PEERS_SINKS = 10,   /* seconds after which the scale does */
    PEERS_GRAPH = 4,    /* rows that the list leaves to the graph */
    PEERS_NAMED = 4,    /* more holders are only counted */
    PEERS_MEDIUM = 40,  /* percent of load from which it is not light */
    PEERS_COLUMNS = 8,
};

static const uint32_t *rates_of(const struct ui *ui, const struct row_peer *p)
{
    return band_is_giving(ui) ? p->rates_up : p->rates_down;
}

static const char *load_word(const struct row_peer *p)
{
    return intl_in_context(p->load >= WORDING_BUSY   ? NC_("load", "busy")
                           : p->load >= PEERS_MEDIUM ? NC_("load", "medium")
                                                     : NC_("load", "light"));
}

/* ---- In words ----------------------------------------------------------- */

void main_peers_describe(const struct ui *ui, int pane, struct pane_title *t)
{
    const struct rows *r = main_state_peers(ui);
    bool giving = band_is_giving(ui);
    unsigned busy = 0;

    (void)pane;
    for (size_t i = 0; i < r->count; i++) {
        busy += (giving ? r->peers[i].rate_up : r->peers[i].rate_down) > 0;
    }
    if (giving && busy > 0) {
        snprintf(t->right, sizeof(t->right),
                 ngettext("%u downloading", "%u downloading", busy), busy);
    } else if (!giving && r->count > 0 && band_is_open(ui)) {
        snprintf(t->right, sizeof(t->right),
                 ngettext("%u of %zu sending", "%u of %zu sending", busy), busy,
                 r->count);
    }
}

/* Others who are online with all of it, by name if they are few. */
static unsigned say_holders(const struct main_item *item, bool by_name,
                            struct phrase *p)
{
    const char *names = item->file->holders;
    bool am_one = main_item_state(item) == TRANSFER_SHARING &&
                  main_item_percent(item) == 100;
    unsigned count = item->file->seeders - (am_one && item->file->seeders > 0);

    if (names != NULL && names[0] != '\0') {
        count = (unsigned)draw_wrapped_lines(CELL_SIDE_MAX, names);
    } else {
        by_name = false;
    }
    if (by_name && count <= PEERS_NAMED) {
        phrase_add(p, ROLE_TEXT, "%s", names);
    } else if (count > 0) {
        phrase_add(p, ROLE_FRAME, "%u", count);
    }
    return count;
}

void main_peers_summary(const struct ui *ui, bool in_full, struct phrase *out)
{
    const struct main_item *item = ui->main->band.item;
    unsigned count;

    if (item == NULL || item->file == NULL) {
        return;
    }
    count = say_holders(item, in_full, out);
    if (count == 0 && item_has_unknown_holders(ui, item)) {
        phrase_add(out, ROLE_FRAME, "%s", _("not known without the tracker"));
        return;
    }
    if (!main_item_is_complete(item)) {
        phrase_add(out, ROLE_FRAME, "%s",
                   count == 0
                       ? _("nobody online has all of it")
                       : ngettext(" has all of it", " have all of it", count));
        return;
    }
    phrase_add(out, ROLE_FRAME, "%s",
               count == 0 ? _("nobody else online has it")
                          : ngettext(" has it too", " have it too", count));
    if (in_full && main_item_rate(item) == 0) {
        phrase_add(out, ROLE_FRAME, "%s", _(", not uploading"));
    }
}

static int percent_of(const struct ui *ui, const struct row_peer *p)
{
    return draw_percent(p->pieces, main_item_pieces(ui->main->band.item));
}

void main_peers_brief(const struct ui *ui, int room, struct phrase *out)
{
    const struct table *t = &ui->main->t.table[MAIN_PEERS];
    bool giving = band_is_giving(ui);

    for (int i = 0; i < t->count && out->count + 3 <= PHRASE_PARTS; i++) {
        const struct row_peer *p = t->rows[i];
        struct phrase more = *out;
        char way[WORDING_MAX];

        phrase_add(&more, theme_peer(p->letter), "%s%c ", i > 0 ? " " : "",
                   p->letter);
        phrase_add(&more, ROLE_FRAME, "%s", p->user != NULL ? p->user : "");
        if (p->way >= WAY_RELAY) {
            phrase_add(&more, ROLE_WARNING, " %s", wording_way(p, way));
        } else if (giving) {
            phrase_add(&more, ROLE_FRAME, " %d%%", percent_of(ui, p));
        } else if (p->load >= WORDING_BUSY) {
            phrase_add(&more, ROLE_WARNING, " %s", load_word(p));
        }
        if (more.width > room) {
            break;
        }
        *out = more;
    }
}

/* ---- The list ----------------------------------------------------------- */

/* The letter stands in the gap. */
void main_peers_draw_who(const struct spot *s)
{
    const struct row_peer *p = s->row;

    canvas_put(s->c, s->x - 2, s->y,
               p->letter >= 'a' && p->letter <= 'z' ? (uint32_t)p->letter : ' ',
               theme_peer(p->letter));
    draw_name(s->c, s->x, s->y, s->width - 1, ROLE_TEXT,
              p->user != NULL ? p->user : p->address);
}

/* In words: a bar or a percentage beside a download reads as its progress. */
void main_peers_draw_load(const struct spot *s)
{
    const struct row_peer *p = s->row;

    columns_put(s, p->load >= WORDING_BUSY ? ROLE_WARNING : ROLE_FRAME,
                p->load < 0 ? "-" : load_word(p));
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

static void draw_has(const struct spot *s)
{
    int percent = percent_of(s->ui, s->row);

    draw_bar_in(s->c, s->x, s->y, s->width - 5, percent, ROLE_OUT_TONE + 1);
    draw_format(s->c, s->x + s->width - 4, s->y, 4, ROLE_TEXT, "%3d%%",
                percent);
}

/* In the colour of its layer, and all rows to one scale. */
static void draw_lately(const struct spot *s)
{
    const struct table *t = &s->ui->main->t.table[MAIN_PEERS];
    uint64_t most = 0;

    for (int i = 0; i < t->count; i++) {
        const uint32_t *rates = rates_of(s->ui, t->rows[i]);

        for (int n = ROWS_RATES - PEERS_SPARK; n < ROWS_RATES; n++) {
            most = rates[n] > most ? rates[n] : most;
        }
    }
    graph_spark(
        s->c, s->x, s->y, rates_of(s->ui, s->row) + ROWS_RATES - PEERS_SPARK,
        PEERS_SPARK, most + most / 4,
        t->count > 1
            ? theme_peer(((const struct row_peer *)s->row)->letter)
            : graph_tone(band_is_giving(s->ui) ? ROLE_OUT_TONE : ROLE_IN_TONE,
                         1));
}

static void put_amount(const struct spot *s, enum theme_role role, uint64_t n)
{
    char text[UNITS_TEXT];

    columns_put(s, n > 0 ? role : ROLE_FRAME, units_short(n, text));
}

static void draw_rate(const struct spot *s)
{
    const struct row_peer *p = s->row;
    bool up = band_is_giving(s->ui);

    put_amount(s, up ? ROLE_OUT : ROLE_HAVE, up ? p->rate_up : p->rate_down);
}

void main_peers_draw_gave(const struct spot *s)
{
    put_amount(s, ROLE_TEXT, ((const struct row_peer *)s->row)->total_down);
}

void main_peers_draw_took(const struct spot *s)
{
    put_amount(s, ROLE_TEXT, ((const struct row_peer *)s->row)->total_up);
}

static void draw_soft(const struct spot *s)
{
    columns_put(s, ROLE_FRAME, s->text);
}

static const struct column givers[PEERS_COLUMNS] = {
    {"user", .look = {{3, COLUMNS_REST}}, main_peers_draw_who, N_("Peer")},
    {"load", .look = {{0, 8}}, draw_load},
    {"rate_down", .look = {{1, PEERS_SPARK}}, draw_lately, N_("last 10 s"),
     .goes = 2, .extra = true},
    {"rate_down", .look = {{0, 6, true}}, draw_rate, .arrow = GLYPH_DOWN},
    {"total_down", .look = {{0, 6, true}}, main_peers_draw_gave, N_("Sent"),
     .goes = 4},
    {"total_up", .look = {{0, 6, true}}, main_peers_draw_took, N_("Got"),
     .goes = 3},
    {"rtt_ms", .look = {{0, 7, true}}, draw_soft, .goes = 1},
    {NULL},
};

static const struct column takers[PEERS_COLUMNS] = {
    {"user", .look = {{3, COLUMNS_REST}}, main_peers_draw_who, N_("Peer")},
    {"pieces", .look = {{0, 13}}, draw_has, N_("Has")},
    {"rate_up", .look = {{2, PEERS_SPARK}}, draw_lately, N_("last 10 s"),
     .goes = 2, .extra = true},
    {"rate_up", .look = {{0, 6, true}}, draw_rate, .arrow = GLYPH_UP},
    {"total_up", .look = {{0, 6, true}}, main_peers_draw_took, N_("Got"),
     .goes = 3},
    {"rtt_ms", .look = {{0, 7, true}}, draw_soft, .goes = 1},
    {NULL},
};

static void draw_way(const struct spot *s)
{
    const struct row_peer *p = s->row;

    columns_put(s, p->way >= WAY_RELAY ? ROLE_WARNING : ROLE_FRAME, s->text);
}

/* While not all are connected directly, that explains more than the third
 * column, or where that has no room, than the second. */
static void show_ways(const struct table *t, bool is_wide, struct column *all)
{
    for (int i = 0; i < t->count; i++) {
        const struct row_peer *p = t->rows[i];

        if (p->way >= WAY_RELAY && !p->banned) {
            all[is_wide ? 2 : 1] =
                (struct column){"way", .look = {{is_wide, 15}}, draw_way};
        }
    }
}

/* Both return the rows that they took. */
static int draw_list(struct ui *ui, struct canvas *c)
{
    struct canvas rows = canvas_inside(c, 0, 1, c->width, c->height - 1);
    struct column all[PEERS_COLUMNS];
    struct columns k = {ROWS_PEERS, all, .extras = c->width >= PEERS_WIDE,
                        .least = 8, .most = 16};
    int count = ui->main->t.table[MAIN_PEERS].count;

    memcpy(all, band_is_giving(ui) ? takers : givers, sizeof(all));
    show_ways(&ui->main->t.table[MAIN_PEERS], k.extras, all);
    columns_place(&k, c->width);
    columns_draw_titles(&k, c, ROLE_FRAME);
    columns_draw(&k, ui, MAIN_PEERS, &rows);
    return count < rows.height ? count + 1 : c->height;
}

static int draw_nobody(struct ui *ui, struct canvas *c)
{
    const struct main_item *item = ui->main->band.item;
    const struct row_transfer *t = item->transfer;
    char text[WORDING_SENTENCE] = "", when[WORDING_MAX];
    struct phrase who = {0};

    main_peers_summary(ui, c->width >= PEERS_WIDE, &who);
    phrase_draw(&who, c, 1, 0, c->width - 1);
    if (t->state == TRANSFER_PAUSED) {
        snprintf(text, sizeof(text), "%s",
                 _("Nobody is asked while it is paused."));
    } else if (main_item_is_complete(item) && t->givers != NULL) {
        snprintf(text, sizeof(text), _("It came from %s."), t->givers);
    } else if (t->state == TRANSFER_WAITING && t->last_holder != NULL) {
        snprintf(text, sizeof(text), _("%s had it last, %s. a asks again now."),
                 t->last_holder, wording_day(t->last_held, ui_wall(ui), when));
    } else if (!main_transfer_has_all(t) &&
               (t->state == TRANSFER_WAITING || t->state == TRANSFER_LOADING)) {
        snprintf(text, sizeof(text), "%s",
                 _("Nobody is connected. It continues automatically; a asks "
                   "again now."));
    }
    return 1 + draw_wrapped(c, 1, 1, c->width - 1, 0, c->height - 1, ROLE_TEXT,
                            text);
}

/* ---- The graph ---------------------------------------------------------- */

/* A layer for each peer; the last one is all the rest. */
static void add_layers(const struct ui *ui, struct graph *g, uint32_t *rest)
{
    const struct table *t = &ui->main->t.table[MAIN_PEERS];
    int first = ROWS_RATES - g->count;

    for (int i = 0; i < t->count; i++) {
        const struct row_peer *p = t->rows[i];
        const uint32_t *rates = rates_of(ui, p) + first;
        int layer = i < GRAPH_LAYERS ? i : GRAPH_LAYERS - 1;

        g->layers[layer] = layer < GRAPH_LAYERS - 1 ? rates : rest;
        g->letters[layer] = layer == i ? p->letter : '+';
        g->layer_count = layer + 1;
        for (int n = 0; g->layers[layer] == rest && n < g->count; n++) {
            rest[n] += rates[n];
        }
    }
}

/* What the `total` has more than the layers came from peers that are gone. The
 * two are sampled by different timers: what that explains does not count. */
static void add_gone(struct graph *g, const uint32_t *total, uint32_t *rest)
{
    enum { SKEW = 2 /* seconds */ };
    bool any = false;

    for (int n = 0; n + SKEW < g->count; n++) {
        uint32_t least = total[n];
        uint64_t sum = 0;

        for (int i = 0; i < g->layer_count; i++) {
            sum += g->layers[i][n];
        }
        for (int i = n > SKEW ? n - SKEW : 0; i <= n + SKEW; i++) {
            least = total[i] < least ? total[i] : least;
        }
        if (least > sum + sum / 8) {
            rest[n] += total[n] - (uint32_t)sum;
            any = true;
        }
    }
    if (any && g->layer_count < GRAPH_LAYERS) {
        g->layers[g->layer_count++] = rest;
    }
}

/* Did nothing move before the last so many seconds? */
static bool is_young(const struct event_pieces *all, bool up, int seconds)
{
    for (int i = 0; all != NULL && i < EVENT_HISTORY - seconds; i++) {
        if ((up ? all->rates_up : all->rates_down)[i] > 0) {
            return false;
        }
    }
    return all != NULL;
}

/* A second is a column, or two at first, so that the picture moves on without
 * changing. */
void main_peers_graph(const struct ui *ui, const struct row_transfer *t,
                      struct canvas *c)
{
    const struct event_pieces *all = main_state_pieces(ui);
    int seconds = c->width - GRAPH_MARGIN;
    bool up = band_is_giving(ui);
    uint32_t rest[ROWS_RATES] = {0};
    char since[WORDING_MAX];
    struct graph g = {.past = PEERS_SINKS,
                      .chosen = band_peer(ui),
                      .tones = up ? ROLE_OUT_TONE : ROLE_IN_TONE,
                      .limit = up ? t->limit_up : t->limit_down,
                      .since = since};

    if (seconds < 2) {
        return;
    }
    seconds /= is_young(all, up, seconds / 2) ? 2 : 1;
    g.count = seconds + g.past < ROWS_RATES ? seconds + g.past : ROWS_RATES;
    snprintf(since, sizeof(since), _("%d s ago"), g.count - g.past);
    add_layers(ui, &g, rest);
    if (all != NULL) {
        const uint32_t *total =
            (up ? all->rates_up : all->rates_down) + EVENT_HISTORY - g.count;

        if (g.layer_count == 0) {
            g.layers[g.layer_count++] = total;
        } else {
            add_gone(&g, total, rest);
        }
    }
    graph_draw(&g, c);
}

/* Nothing is awaited, and no graph has anything to show. */
static bool is_at_rest(const struct ui *ui, const struct main_item *item)
{
    return item->transfer == NULL ||
           (main_item_is_complete(item) && !ui->main->band.is_open &&
            main_item_rate(item) == 0 &&
            (!band_is_in_use(ui) || ui->main->t.table[MAIN_PEERS].count == 0));
}

void main_peers_draw(struct ui *ui, int pane, struct canvas *c)
{
    const struct main_item *item = ui->main->band.item;
    bool beside = c->width >= PEERS_BESIDE && c->height < 2 * PEERS_GRAPH;
    bool below = !beside && c->height >= 3 * PEERS_GRAPH;
    struct canvas part = canvas_inside(c, 0, 0, beside ? PEERS_LIST : c->width,
                                       c->height - (below ? PEERS_GRAPH : 0));
    int x = beside ? PEERS_LIST + 2 : 1, y;

    if (tables_has_focus(ui, pane)) {
        canvas_cursor(c, 0, 0, false);
    }
    if (item == NULL) {
        return;
    }
    if (is_at_rest(ui, item)) {
        struct phrase summary = {0};

        main_peers_summary(ui, false, &summary);
        main_holders_draw(ui, &summary, c);
        return;
    }
    y = ui->main->t.table[pane].count > 0 ? draw_list(ui, &part)
                                          : draw_nobody(ui, &part);
    y = beside ? 0 : c->height - y > PEERS_GRAPH + 1 ? y + 1 : y;
    part = canvas_inside(c, x, y, c->width - x, c->height - y);
    if (item->transfer->state != TRANSFER_PAUSED || band_is_open(ui)) {
        main_peers_graph(ui, item->transfer, &part);
    }
}

/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/pane/item_draw.h"
#include "tui/pane/main.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "tui/terminal/draw.h"
#include "tui/ui/band.h"
#include "tui/ui/columns.h"
#include "tui/ui/directory.h"
#include "tui/ui/main_state.h"
#include "tui/ui/ui.h"
#include "tui/ui/wording.h"
#include "tui/widget/graph.h"
#include "util/intl.h"
#include "util/text.h"
#include "util/units.h"

enum {
    PEERS_WIDE = 56,    /* columns from which the list has more air, */
    PEERS_BESIDE = 100, /* and from which the graph may stand at the right */
    PEERS_LIST = 60,    /* of the list then */
    PEERS_SECONDS = 60, /* that the graph shows at most */
    PEERS_STEP = 6,     /* dots for a second; a faster graph costs many bytes */
    PEERS_SINKS = 10,   /* seconds after which the scale does */
    PEERS_GRAPH = 4,    /* rows that the list leaves to the graph */
    PEERS_NAMED = 4,    /* more holders are only counted */
    PEERS_NAME = 14,    /* columns of a name at most, */
    PEERS_NUMBER = 6,   /* of what follows a meter, */
    PEERS_WAY = 14,     /* and of a relay */
    PEERS_COLUMNS = 8,
};

static const uint32_t *rates_of(const struct ui *ui, const struct row_peer *p)
{
    return band_is_giving(ui) ? p->rates_up : p->rates_down;
}

/* Only the three highest bits, so that equal senders seldom change places. */
static uint64_t roughly(uint64_t bytes)
{
    int shift = 0;

    while (bytes >> shift >= 8) {
        shift++;
    }
    return bytes >> shift << shift;
}

/* Without a column to sort by, the one who has sent most comes first. */
int main_peers_compare(const void *left, const void *right, int column)
{
    const struct row_peer *a = left, *b = right;
    int order = (a->letter == ' ') - (b->letter == ' ');

    if (column < 0 && roughly(a->total_down) != roughly(b->total_down)) {
        return a->total_down > b->total_down ? -1 : 1;
    }
    if (order == 0 && a->user != NULL && b->user != NULL) {
        order = list_compare_names(a->user, b->user);
    }
    order = order != 0 ? order : text_compare(a->user, b->user);
    return order != 0 ? order : text_compare(a->address, b->address);
}

/* Nothing is awaited, and no graph has anything to show. */
static bool is_at_rest(const struct ui *ui, const struct main_item *item)
{
    return item->transfer == NULL ||
           (main_item_is_complete(item) &&
            (ui->main->t.table[MAIN_PEERS].count == 0 || !band_is_live(ui)));
}

/* ---- In words ----------------------------------------------------------- */

void main_peers_describe(const struct ui *ui, int pane, struct pane_title *t)
{
    const struct rows *r = main_state_peers(ui);
    bool giving = band_is_giving(ui);
    unsigned busy = 0, overloaded = 0;
    const char *name = NULL;

    (void)pane;
    if (ui->main->band.item == NULL || is_at_rest(ui, ui->main->band.item)) {
        return;
    }
    for (size_t i = 0; i < r->count; i++) {
        const struct row_peer *p = &r->peers[i];

        /* A downloader counts also while it waits for its turn. */
        busy += giving ? !p->is_seed && !p->banned : p->rate_down > 0;
        if (p->load >= WORDING_BUSY) {
            overloaded++;
            name = p->user;
        }
    }
    if (overloaded == 1 && name != NULL && cell_width(name) <= PEERS_NAME) {
        phrase_add(&t->figures, ROLE_BUSY, _("%s is busy"), name);
    } else if (overloaded > 0) {
        phrase_add(&t->figures, ROLE_BUSY,
                   ngettext("%u busy", "%u busy", overloaded), overloaded);
    } else if (giving && busy > 0) {
        snprintf(t->right, sizeof(t->right),
                 ngettext("%u downloading", "%u downloading", busy), busy);
    } else if (!giving && r->count > 0) {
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

    if (item->file->seeders > 0 && names != NULL && names[0] != '\0') {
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

/* The peers in a line, at rest; `in_full`: there is room for names. */
static void main_peers_summary(const struct ui *ui, bool in_full,
                               struct phrase *out)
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
                   count == 0 ? _("no complete copy online")
                   : in_full
                       ? ngettext(" has a complete copy",
                                  " have complete copies", count)
                       : ngettext(" complete copy", " complete copies", count));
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

        phrase_add(&more, people_role(&ui->main->people, p->user), "%s%s",
                   i > 0 ? "  " : "", p->user != NULL ? p->user : "");
        if (p->way >= WAY_RELAY) {
            phrase_add(&more, ROLE_WARNING, " %s", wording_way(p, way));
        } else if (giving) {
            phrase_add(&more, ROLE_FRAME, " %d%%", percent_of(ui, p));
        } else if (p->load >= WORDING_BUSY) {
            phrase_add(&more, ROLE_BUSY, " %s",
                       intl_in_context(NC_("load", "busy")));
        }
        if (more.width > room) {
            break;
        }
        *out = more;
    }
}

/* ---- The list ----------------------------------------------------------- */

/* Where the grid has initials, they stand before the names. */
void main_peers_draw_who(const struct spot *s)
{
    const struct row_peer *p = s->row;
    const struct people *people = &s->ui->main->people;
    const struct participant *who = people_find(people, p->user);
    const enum theme_role role = people_role(people, p->user);
    const int x = people_need_initials(people, s->c) ? 2 : 0;

    if (x > 0 && who != NULL) {
        canvas_put(s->c, s->x, s->y, (uint32_t)toupper(who->initial), role);
    }
    draw_name(s->c, s->x + x, s->y, s->width - x - 1, role,
              p->user != NULL ? p->user : p->address);
}

/* Also between two pieces, but not once the whole download has come to a stop.
 */
static bool is_sending(const struct ui *ui, const struct row_peer *p)
{
    const struct main_item *item = ui->main->band.item;
    const bool has_stopped =
        item != NULL && main_item_state(item) == TRANSFER_WAITING;

    return p->rate_down > 0 ||
           (p->total_down > 0 && !band_is_giving(ui) && !has_stopped);
}

/* Uncoloured, so that it does not read as the progress of the download. */
void main_peers_draw_load(const struct spot *s)
{
    const struct row_peer *p = s->row;
    const bool is_busy = p->load >= WORDING_BUSY;
    const bool is_sender = is_sending(s->ui, p);
    /* A sender reports no load while it has no piece that we lack. */
    const int told = p->load < 0 && is_sender ? p->last_use : p->use;
    const int use = told < 100 ? told : 100, meter = s->width - PEERS_NUMBER;

    if (use < 0 && p->load < 0 && !is_sender) {
        columns_put(s, ROLE_FRAME, "-");
        return;
    }
    if (use < 0) {
        draw_bar_in(s->c, s->x, s->y, meter, 0, ROLE_FRAME);
        draw_right(s->c, s->x + s->width - 1, s->y, PEERS_NUMBER - 1, ROLE_TEXT,
                   wording_low_load());
        return;
    }
    draw_bar_in(s->c, s->x, s->y, meter, use, is_busy ? ROLE_BUSY : ROLE_TEXT);
    draw_format(s->c, s->x + meter, s->y, PEERS_NUMBER,
                is_busy ? ROLE_BUSY : ROLE_TEXT, "%4d%%%s", use,
                is_busy && !s->c->cells->has_tones ? "!" : "");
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

static void draw_percent_had(const struct spot *s)
{
    draw_format(s->c, s->x, s->y, s->width, ROLE_TEXT, "%3d%%",
                percent_of(s->ui, s->row));
}

static bool is_indirect(const struct row_peer *p)
{
    return p->way >= WAY_RELAY && !p->banned;
}

/* Which parts of the item a peer has. A relay explains more than that. */
static void draw_strip(const struct spot *s)
{
    const struct row_peer *p = s->row;
    const struct grid_style style = {.people = &s->ui->main->people};
    const struct participant *who = people_find(style.people, p->user);
    char way[WORDING_MAX];

    if (is_indirect(p)) {
        columns_put(s, ROLE_WARNING, wording_way(p, way));
        return;
    }
    if (p->buckets == NULL) { /* an old recording */
        draw_bar_in(s->c, s->x, s->y, s->width, percent_of(s->ui, p),
                    people_role(style.people, p->user));
        return;
    }
    for (uint32_t i = 0; i < (uint32_t)s->width; i++) {
        const int percent = grid_percent_of(p->buckets, strlen(p->buckets), i,
                                            i + 1, (uint32_t)s->width);
        enum glyph sign = GLYPH_HEAVY;

        if (!canvas_has_tones(s->c) && percent < 100) {
            sign = percent > 0 ? GLYPH_HORIZONTAL : GLYPH_NONE;
        }
        canvas_put(s->c, s->x + (int)i, s->y, glyph_character(s->c->tier, sign),
                   grid_square(&style, who, percent).role);
    }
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

    put_amount(s, ROLE_TEXT, up ? p->rate_up : p->rate_down);
}

void main_peers_draw_gave(const struct spot *s)
{
    put_amount(s, ROLE_FRAME, ((const struct row_peer *)s->row)->total_down);
}

void main_peers_draw_took(const struct spot *s)
{
    put_amount(s, ROLE_FRAME, ((const struct row_peer *)s->row)->total_up);
}

static void draw_soft(const struct spot *s)
{
    columns_put(s, ROLE_FRAME, s->text);
}

/* The second look is for a wide pane. */
static const struct column givers[PEERS_COLUMNS] = {
    {"user", .look = {{1, 5}, {1, 6}}, main_peers_draw_who, N_("Peer")},
    {"load", .look = {{1, 12}, {1, 16}}, draw_load},
    {"rate_down", .look = {{0, 5, true}, {0, 6, true}}, draw_rate,
     .arrow = GLYPH_DOWN, .goes = 4},
    {"pieces", .look = {{2, COLUMNS_REST}, {2, COLUMNS_REST}}, draw_strip},
    {"total_down", .look = {{0, 6, true}, {0, 6, true}}, main_peers_draw_gave,
     .arrow = GLYPH_DOWN, .goes = 3},
    {"total_up", .look = {{0, 6, true}, {0, 6, true}}, main_peers_draw_took,
     .arrow = GLYPH_UP, .goes = 2},
    {"rtt_ms", .look = {{0, 7, true}, {0, 7, true}}, draw_soft, .goes = 1},
    {NULL},
};

static const struct column takers[PEERS_COLUMNS] = {
    {"user", .look = {{1, 5}, {1, 6}}, main_peers_draw_who, N_("Peer")},
    {"pieces", .look = {{0, 4, true}, {1, 4, true}}, draw_percent_had},
    {"buckets", .look = {{1, COLUMNS_REST}, {2, COLUMNS_REST}}, draw_strip},
    {"rate_up", .look = {{0, 6, true}, {0, 7, true}}, draw_rate,
     .arrow = GLYPH_UP},
    {"total_up", .look = {{0, 6, true}, {0, 6, true}}, main_peers_draw_took,
     .arrow = GLYPH_UP, .goes = 2},
    {"rtt_ms", .look = {{0, 7, true}, {0, 7, true}}, draw_soft, .goes = 1},
    {NULL},
};

/* Make room for the longest name, and for a relay. */
static void fit_columns(const struct ui *ui, const struct canvas *c,
                        struct columns *k, struct column *all)
{
    const struct table *t = &ui->main->t.table[MAIN_PEERS];
    const int most = c->width / 4 < PEERS_NAME ? c->width / 4 : PEERS_NAME;
    int name = cell_width(_("Peer"));

    for (int i = 0; i < t->count; i++) {
        const struct row_peer *p = t->rows[i];
        const int width = p->user != NULL ? cell_width(p->user) : most;

        name = width > name ? width : name;
        k->least = is_indirect(p) ? PEERS_WAY : k->least;
    }
    name += people_need_initials(&ui->main->people, c) ? 2 : 0;
    all[0].look[k->look].width = (short)((name < most ? name : most) + 1);
    if (k->look == 0 && all[1].draw == draw_load &&
        (k->least == PEERS_WAY || c->width < PEERS_WIDE * 2 / 3)) {
        all[1].look[0].width = PEERS_NUMBER + 3;
    }
}

/* Both return the rows that they took. */
static int draw_list(struct ui *ui, struct canvas *c)
{
    struct canvas rows = canvas_inside(c, 0, 1, c->width, c->height - 1);
    struct column all[PEERS_COLUMNS];
    struct columns k = {ROWS_PEERS, all, .look = c->width >= PEERS_WIDE,
                        .least = c->width / 5, .most = ROWS_BUCKETS};
    int count = ui->main->t.table[MAIN_PEERS].count;

    memcpy(all, band_is_giving(ui) ? takers : givers, sizeof(all));
    fit_columns(ui, c, &k, all);
    columns_place(&k, c->width - 1);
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
    } else if (t->state == TRANSFER_WAITING && t->last_holder != NULL) {
        snprintf(text, sizeof(text), _("%s had it last, %s. a asks again now."),
                 t->last_holder, wording_day(t->last_held, ui_wall(ui), when));
    } else if (!main_transfer_has_all(t) &&
               (t->peers == 0 || main_state_peers(ui)->kind != ROWS_NONE) &&
               (t->state == TRANSFER_WAITING || t->state == TRANSFER_LOADING)) {
        snprintf(text, sizeof(text), "%s",
                 _("Nobody is connected. It continues automatically; a asks "
                   "again now."));
    }
    return 1 + draw_wrapped(c, 1, 1, c->width - 1, 0, c->height - 1, ROLE_TEXT,
                            text);
}

/* ---- The graph ---------------------------------------------------------- */

static struct graph_layer layer_of(const struct ui *ui,
                                   const struct participant *who,
                                   const uint32_t *rates)
{
    const struct participant *only = band_peer(ui);
    struct graph_layer layer = {rates, _("others"), THEME_HUE_GREY};

    if (who != NULL) {
        layer.name = who->name;
    }
    if (who != NULL && (only == NULL || only == who)) {
        layer.hue = who->hue;
    }
    return layer;
}

/* What the `total` has more than the layers came from peers that are gone. The
 * two are sampled by different timers: what that explains does not count. */
static void add_gone(const struct graph *g, const uint32_t *total,
                     uint32_t *rest)
{
    enum { SKEW = 2 /* seconds */ };

    for (int n = 0; n + SKEW < g->count; n++) {
        uint32_t least = total[n];
        uint64_t sum = rest[n];

        for (int i = 0; i < g->layer_count; i++) {
            sum += g->layers[i].rates[n];
        }
        for (int i = n > SKEW ? n - SKEW : 0; i <= n + SKEW; i++) {
            least = total[i] < least ? total[i] : least;
        }
        if (sum == 0 || least > sum + sum / 8) {
            rest[n] += total[n] - (uint32_t)sum;
        }
    }
}

/* A layer for each peer, and `rest` for further ones and for senders who have
 * left. If that is one person, it bears that name. */
static void add_layers(const struct ui *ui, struct graph *g, uint32_t *rest)
{
    const struct rows *peers = main_state_peers(ui);
    const struct people *people = &ui->main->people;
    const struct event_pieces *all = main_state_pieces(ui);
    const struct participant *gone = NULL;
    int others = 0;

    for (size_t i = 0; i < peers->count; i++) {
        const struct row_peer *p = &peers->peers[i];
        const uint32_t *rates = rates_of(ui, p) + ROWS_RATES - g->count;

        if (i < GRAPH_LAYERS - 1) {
            g->layers[g->layer_count++] =
                layer_of(ui, people_find(people, p->user), rates);
            continue;
        }
        others++;
        for (int n = 0; n < g->count; n++) {
            rest[n] += rates[n];
        }
    }
    for (int i = 0; i < people->count && !band_is_giving(ui); i++) {
        if (!people->all[i].is_connected) {
            gone = &people->all[i];
            others++;
        }
    }
    if (all != NULL && (gone != NULL || peers->count == 0)) {
        add_gone(g,
                 (band_is_giving(ui) ? all->rates_up : all->rates_down) +
                     EVENT_HISTORY - g->count,
                 rest);
    }
    g->layers[g->layer_count++] = layer_of(ui, others == 1 ? gone : NULL, rest);
}

/* The span doubles as the transfer gets older. */
static int seconds_wanted(const struct ui *ui, int dots)
{
    const struct event_pieces *all = main_state_pieces(ui);
    int age = all != NULL ? EVENT_HISTORY : 0, seconds = PEERS_SECONDS / 4;

    while (age > 0 &&
           (band_is_giving(ui) ? all->rates_up
                               : all->rates_down)[EVENT_HISTORY - age] == 0) {
        age--;
    }
    while (seconds < PEERS_SECONDS &&
           (age > seconds * 3 / 2 || dots > seconds * PEERS_STEP)) {
        seconds *= 2;
    }
    return seconds;
}

/* A second is a whole number of dots, so that the picture moves on without
 * changing. */
void main_peers_graph(const struct ui *ui, const struct row_transfer *t,
                      struct canvas *c)
{
    const int dots = 2 * (c->width - GRAPH_MARGIN),
              seconds = seconds_wanted(ui, dots);
    uint32_t rest[ROWS_RATES] = {0};
    char since[WORDING_MAX];
    struct graph g = {.past = PEERS_SINKS,
                      .limit = band_is_giving(ui) ? t->limit_up : t->limit_down,
                      .since = since};

    if (dots < 2 || c->height < PEERS_GRAPH - 1) {
        return;
    }
    g.count = g.past + dots / ((dots + seconds - 1) / seconds);
    snprintf(since, sizeof(since), _("%d s ago"), g.count - g.past);
    add_layers(ui, &g, rest);
    graph_draw(&g, c);
}

void main_peers_draw(struct ui *ui, int pane, struct canvas *c)
{
    const struct main_item *item = ui->main->band.item;
    bool beside = c->width >= PEERS_BESIDE && c->height < 2 * PEERS_GRAPH;
    bool below = !beside && c->height >= 5 * PEERS_GRAPH;
    struct canvas part = canvas_inside(c, 0, 0, beside ? PEERS_LIST : c->width,
                                       c->height - (below ? PEERS_GRAPH : 0));
    int x = beside ? PEERS_LIST + 2 : 1, y;

    if (tables_has_focus(ui, pane)) {
        canvas_cursor(c, 0, 0, false);
    }
    if (item == NULL) {
        const struct main_item *row = directory_chosen(ui);

        if (row != NULL && !row->leads_up) {
            main_holders_draw_directory(ui, row, c);
        }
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
    if (ui->main->t.table[pane].count > 0 ||
        (band_is_live(ui) && item->transfer->total_down > 0)) {
        main_peers_graph(ui, item->transfer, &part);
    }
}

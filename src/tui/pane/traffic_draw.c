/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/pane/traffic_draw.h"

#include "tui/terminal/draw.h"
#include "tui/terminal/phrase.h"
#include "tui/ui/main_state.h"
#include "tui/ui/ui.h"
#include "tui/ui/wording.h"
#include "tui/widget/graph.h"
#include "util/intl.h"
#include "util/units.h"

enum { TRAFFIC_LATE_S = 3 /* until a second has been counted and told */ };

/* One direction. The last layer is of all who are not named. */
struct traffic_layers {
    int count, slots;
    int first; /* the slot at which the window begins */
    const char *users[GRAPH_LAYERS];
    uint32_t rates[GRAPH_LAYERS][ROWS_RATES];
};

static const struct {
    enum traffic_span span;
    uint32_t seconds; /* at its end; 0: all of it */
    const char *since;
} windows[WINDOW_COUNT] = {
    [WINDOW_MINUTE] = {SPAN_MINUTE, 0, N_("1 min ago")},
    [WINDOW_5_MINUTES] = {SPAN_HOUR, 5 * 60, N_("5 min ago")},
    [WINDOW_15_MINUTES] = {SPAN_HOUR, 15 * 60, N_("15 min ago")},
    [WINDOW_HOUR] = {SPAN_HOUR, 0, N_("1 h ago")},
    [WINDOW_DAY] = {SPAN_DAY, 0, N_("24 h ago")},
    [WINDOW_MONTH] = {SPAN_MONTH, 0, N_("30 d ago")},
};

static int first_slot(const struct row_traffic *r, enum traffic_window window)
{
    uint32_t shown = windows[window].seconds / r->slot_s;

    return shown > 0 && shown < r->slots ? (int)(r->slots - shown) : 0;
}

static bool is_of(const struct row_traffic *r, enum traffic_window window)
{
    return r->span == windows[window].span && r->slot_s > 0 &&
           r->slots <= ROWS_RATES && r->until >= 0;
}

/* The engine is silent while nothing moves, so time has to pass here. */
static uint64_t bytes_at(const struct row_traffic *r, bool up, int64_t now,
                         int slot)
{
    int64_t at = slot + now / r->slot_s + 1 - r->until / r->slot_s;

    return at < 0 || at >= r->slots ? 0 : up ? r->up[at] : r->down[at];
}

static uint64_t total_of(const struct row_traffic *r,
                         enum traffic_window window, bool up, int64_t now)
{
    uint64_t sum = 0;

    for (int k = first_slot(r, window); k <= ROWS_RATES; k++) {
        sum += bytes_at(r, up, now, k);
    }
    return sum;
}

uint64_t traffic_draw_total(const struct ui *ui, enum traffic_window window,
                            bool up)
{
    const struct rows *all = model_rows(&ui->model, ROWS_TRAFFIC);
    int64_t now = ui_wall(ui);
    uint64_t sum = 0;

    for (size_t i = 0; i < all->count; i++) {
        const struct row_traffic *r = &all->traffic[i];

        if (is_of(r, window) && r->user == NULL) {
            sum += total_of(r, window, up, now);
        }
    }
    return sum;
}

static uint64_t both_ways(const struct ui *ui, enum traffic_window window)
{
    return traffic_draw_total(ui, window, false) +
           traffic_draw_total(ui, window, true);
}

enum traffic_window traffic_draw_fit(const struct ui *ui)
{
    for (enum traffic_window w = 0; w < WINDOW_COUNT; w++) {
        uint64_t bytes = both_ways(ui, w);

        if (bytes > 0 && (w >= WINDOW_HOUR || bytes >= both_ways(ui, w + 1))) {
            return w;
        }
    }
    return WINDOW_DAY;
}

/* The last slot is not over yet. */
static void read_rates(const struct row_traffic *r, bool up, int64_t now,
                       uint32_t *out)
{
    int64_t begun = now % r->slot_s + 1;
    int late = r->span == SPAN_MINUTE ? TRAFFIC_LATE_S : 0;

    for (int i = late; i < (int)r->slots; i++) {
        uint64_t seconds =
            i + 1 < (int)r->slots
                ? r->slot_s
                : (uint64_t)(begun > r->slot_s / 4 ? begun : r->slot_s / 4);
        uint64_t rate =
            (bytes_at(r, up, now, i - late) + seconds - 1) / seconds;

        out[i - late] = rate < UINT32_MAX ? (uint32_t)rate : UINT32_MAX;
    }
}

static void read_layers(const struct ui *ui, enum traffic_window window,
                        bool up, bool people, struct traffic_layers *l)
{
    const struct rows *all = model_rows(&ui->model, ROWS_TRAFFIC);
    uint32_t rest[ROWS_RATES] = {0};

    *l = (struct traffic_layers){.slots = 1};
    for (size_t i = 0; i < all->count; i++) {
        const struct row_traffic *r = &all->traffic[i];

        if (is_of(r, window) && r->user == NULL && r->slots > TRAFFIC_LATE_S) {
            l->slots =
                (int)r->slots - (r->span == SPAN_MINUTE ? TRAFFIC_LATE_S : 0);
            l->first = first_slot(r, window);
            read_rates(r, up, ui_wall(ui), rest);
        } else if (is_of(r, window) && r->user != NULL && people &&
                   l->count < GRAPH_LAYERS - 1 &&
                   total_of(r, window, up, ui_wall(ui)) > 0) {
            l->users[l->count] = r->user;
            read_rates(r, up, ui_wall(ui), l->rates[l->count++]);
        }
    }
    for (int k = l->first; k < l->slots; k++) {
        for (int i = 0; i < l->count; i++) {
            rest[k] -= l->rates[i][k] < rest[k] ? l->rates[i][k] : rest[k];
        }
        l->rates[l->count][k] = rest[k];
        if (l->count > 0 && rest[k] > 0) {
            l->users[l->count] = _("others");
        }
    }
    l->count++;
}

static void add_total(const struct ui *ui, enum traffic_window window, bool up,
                      struct phrase *out)
{
    char size[UNITS_TEXT];

    phrase_sign(out, up ? ROLE_OUT : ROLE_HAVE, up ? GLYPH_UP : GLYPH_DOWN);
    phrase_add(out, ROLE_TEXT, " %s",
               units_size(traffic_draw_total(ui, window, up), size));
}

void traffic_draw_totals(const struct ui *ui, enum traffic_window window,
                         struct phrase *out)
{
    add_total(ui, window, false, out);
    phrase_add(out, ROLE_TEXT, "  ");
    add_total(ui, window, true, out);
}

static void draw_way(const struct ui *ui, enum traffic_window window, bool up,
                     bool people, struct canvas *c)
{
    struct canvas plot =
        canvas_inside(c, 0, people, c->width, c->height - people);
    struct graph g = {0};
    struct people known = ui->main->people;
    const struct event *rates = ui->model.rates;
    struct traffic_layers l;
    struct phrase legend = {0};

    read_layers(ui, window, up, people, &l);
    add_total(ui, window, up, &legend);
    for (int i = 0; i < l.count; i++) {
        const struct participant *who =
            i + 1 < l.count ? people_add(&known, l.users[i]) : NULL;
        struct graph_layer *layer = &g.layers[g.layer_count++];

        *layer = (struct graph_layer){l.rates[i] + l.first, l.users[i],
                                      THEME_HUE_GREY};
        if (who != NULL) {
            layer->hue = who->hue;
        } else if (l.count == 1) {
            layer->hue = up ? THEME_HUE_OUT : THEME_HUE_IN;
        }
    }
    g.count = l.slots - l.first;
    g.limit = rates == NULL ? 0
              : up          ? rates->limit_up.now
                            : rates->limit_down.now;
    graph_draw(&g, &plot);
    if (people && c->height > 0) {
        phrase_draw(&legend, c, 0, 0, c->width);
    }
}

void traffic_draw(const struct ui *ui, enum traffic_window window, bool people,
                  struct canvas *c)
{
    uint64_t down = traffic_draw_total(ui, window, false);
    uint64_t up = traffic_draw_total(ui, window, true);
    int rows = c->height - 1;
    int less = down == 0 || up == 0 || rows < (people ? 6 : 3)
                   ? 0
                   : (rows + people) / 3;
    int upper = down >= up ? rows - less : less;
    struct canvas in = canvas_inside(c, 0, 0, c->width, upper);
    struct canvas out = canvas_inside(c, 0, upper, c->width, rows - upper);

    draw_way(ui, window, false, people, &in);
    draw_way(ui, window, true, people, &out);
    canvas_text(c, 0, rows, c->width, ROLE_FRAME, _(windows[window].since));
    draw_right(c, c->width - GRAPH_MARGIN, rows, c->width / 3, ROLE_FRAME,
               _("now"));
}

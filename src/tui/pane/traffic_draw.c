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
    const char *users[GRAPH_LAYERS];
    uint32_t rates[GRAPH_LAYERS][ROWS_RATES];
};

static bool is_of(const struct row_traffic *r, enum traffic_span span)
{
    return r->span == span && r->slot_s > 0 && r->slots <= ROWS_RATES &&
           r->until >= 0;
}

/* The engine is silent while nothing moves, so time has to pass here. */
static uint64_t bytes_at(const struct row_traffic *r, bool up, int64_t now,
                         int slot)
{
    int64_t at = slot + now / r->slot_s + 1 - r->until / r->slot_s;

    return at < 0 || at >= r->slots ? 0 : up ? r->up[at] : r->down[at];
}

uint64_t traffic_draw_total(const struct ui *ui, enum traffic_span span,
                            bool up)
{
    const struct rows *all = model_rows(&ui->model, ROWS_TRAFFIC);
    int64_t now = ui_wall(ui);
    uint64_t sum = 0;

    for (size_t i = 0; i < all->count; i++) {
        const struct row_traffic *r = &all->traffic[i];

        for (int k = 0; is_of(r, span) && r->user == NULL && k <= ROWS_RATES;
             k++) {
            sum += bytes_at(r, up, now, k);
        }
    }
    return sum;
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

static void read_layers(const struct ui *ui, enum traffic_span span, bool up,
                        bool people, struct traffic_layers *l)
{
    const struct rows *all = model_rows(&ui->model, ROWS_TRAFFIC);
    uint32_t rest[ROWS_RATES] = {0};

    *l = (struct traffic_layers){.slots = 1};
    for (size_t i = 0; i < all->count; i++) {
        const struct row_traffic *r = &all->traffic[i];

        if (is_of(r, span) && r->user == NULL && r->slots > TRAFFIC_LATE_S) {
            l->slots =
                (int)r->slots - (span == SPAN_MINUTE ? TRAFFIC_LATE_S : 0);
            read_rates(r, up, ui_wall(ui), rest);
        } else if (is_of(r, span) && r->user != NULL && people &&
                   l->count < GRAPH_LAYERS - 1 &&
                   (up ? r->total_up : r->total_down) > 0) {
            l->users[l->count] = r->user;
            read_rates(r, up, ui_wall(ui), l->rates[l->count++]);
        }
    }
    for (int k = 0; k < l->slots; k++) {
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

static void add_total(const struct ui *ui, enum traffic_span span, bool up,
                      struct phrase *out)
{
    char size[UNITS_TEXT];

    phrase_sign(out, up ? ROLE_OUT : ROLE_HAVE, up ? GLYPH_UP : GLYPH_DOWN);
    phrase_add(out, ROLE_TEXT, " %s",
               units_size(traffic_draw_total(ui, span, up), size));
}

void traffic_draw_totals(const struct ui *ui, enum traffic_span span,
                         struct phrase *out)
{
    add_total(ui, span, false, out);
    phrase_add(out, ROLE_TEXT, "  ");
    add_total(ui, span, true, out);
}

static void draw_way(const struct ui *ui, enum traffic_span span, bool up,
                     bool people, struct canvas *c)
{
    struct canvas plot =
        canvas_inside(c, 0, people, c->width, c->height - people);
    struct graph g = {0};
    struct people known = ui->main->people;
    const struct event *rates = ui->model.rates;
    struct traffic_layers l;
    struct phrase legend = {0};

    read_layers(ui, span, up, people, &l);
    add_total(ui, span, up, &legend);
    for (int i = 0; i < l.count; i++) {
        const struct participant *who =
            i + 1 < l.count ? people_add(&known, l.users[i]) : NULL;
        struct graph_layer *layer = &g.layers[g.layer_count++];

        *layer = (struct graph_layer){l.rates[i], l.users[i], THEME_HUE_GREY};
        if (who != NULL) {
            layer->hue = who->hue;
        } else if (l.count == 1) {
            layer->hue = up ? THEME_HUE_OUT : THEME_HUE_IN;
        }
    }
    g.count = l.slots;
    g.limit = rates == NULL ? 0
              : up          ? rates->limit_up.now
                            : rates->limit_down.now;
    graph_draw(&g, &plot);
    if (people && c->height > 0) {
        phrase_draw(&legend, c, 0, 0, c->width);
    }
}

void traffic_draw(const struct ui *ui, enum traffic_span span, bool people,
                  struct canvas *c)
{
    static const char *const since[SPAN_COUNT] = {
        N_("1 min ago"), N_("1 h ago"), N_("24 h ago"), N_("30 d ago")};
    uint64_t down = traffic_draw_total(ui, span, false);
    uint64_t up = traffic_draw_total(ui, span, true);
    int rows = c->height - 1;
    int less = down == 0 || up == 0 || rows < (people ? 6 : 3)
                   ? 0
                   : (rows + people) / 3;
    int upper = down >= up ? rows - less : less;
    struct canvas in = canvas_inside(c, 0, 0, c->width, upper);
    struct canvas out = canvas_inside(c, 0, upper, c->width, rows - upper);

    draw_way(ui, span, false, people, &in);
    draw_way(ui, span, true, people, &out);
    canvas_text(c, 0, rows, c->width, ROLE_FRAME, _(since[span]));
    draw_right(c, c->width - GRAPH_MARGIN, rows, c->width / 3, ROLE_FRAME,
               _("now"));
}

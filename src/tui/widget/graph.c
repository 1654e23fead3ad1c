/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/widget/graph.h"

#include <string.h>

#include "tui/terminal/draw.h"
#include "util/intl.h"
#include "util/units.h"

enum {
    GRAPH_DOTS = 4, /* rows of dots in a cell, which has two columns of them */
    GRAPH_FAR = 4,  /* a limit that many times the peak is out of sight */
};

struct plot {
    const struct graph *g;
    struct canvas *c;
    int width, height;
    uint64_t scale;
    int area[GRAPH_LAYERS];   /* cells of each layer */
    int middle[GRAPH_LAYERS]; /* its row, from below, where it was seen last */
};

/* The mean rate of a layer in a column of dots. */
static uint64_t rate_at(const struct plot *p, int layer, int x)
{
    const int shown = p->g->count - p->g->past;
    const int first = x * shown / (2 * p->width);
    const int end = (x + 1) * shown / (2 * p->width);
    uint64_t sum = 0;
    int i;

    if (shown < 2 * p->width && p->g->past + first > 0) {
        /* A sample has several dots: they slope from the one before it. */
        const uint32_t *at = &p->g->layers[layer].rates[p->g->past + first];
        const uint64_t whole = 2 * (uint64_t)p->width;
        const uint64_t part =
            end > first ? whole : (uint64_t)((x + 1) * shown) % whole;

        return (at[0] * part + at[-1] * (whole - part)) / whole;
    }
    for (i = first; i == first || i < end; i++) {
        sum += p->g->layers[layer].rates[p->g->past + i];
    }
    return sum / (uint64_t)(i - first);
}

/* A round number above all that is shown. */
static uint64_t scale_of(const struct plot *p)
{
    static const uint64_t steps[] = {1,   2,   3,   4,   6,   8,  10,
                                     15,  20,  30,  40,  60,  80, 100,
                                     150, 200, 300, 400, 600, 800};
    const struct graph *g = p->g;
    uint64_t most = 0;

    for (int n = 0; n < g->count; n++) {
        uint64_t value = 0;

        for (int i = 0; i < g->layer_count; i++) {
            value += g->layers[i].rates[n];
        }
        most = value > most ? value : most;
    }
    if (g->limit >= most && g->limit / GRAPH_FAR <= most) {
        most = g->limit + 1;
    }
    for (uint64_t unit = 1024;; unit *= 1024) {
        for (size_t i = 0; i < sizeof(steps) / sizeof(steps[0]); i++) {
            if (steps[i] * unit >= most) {
                return steps[i] * unit;
            }
        }
    }
}

/* Of `steps` in all; what is not nothing is seen. */
static int level_of(uint64_t value, uint64_t scale, int steps)
{
    int level = (int)((double)value * steps / (double)scale + 0.5);

    return level == 0 && value > 0 ? 1 : level;
}

/* The upper edge of each layer in a column of dots; returns the highest. */
static int find_edges(const struct plot *p, int x, int *edges)
{
    uint64_t sum = 0;
    int below = 0;

    for (int i = 0; i < p->g->layer_count; i++) {
        sum += rate_at(p, i, x);
        edges[i] = level_of(sum, p->scale, p->height * GRAPH_DOTS);
        below = edges[i];
    }
    return below;
}

static int dots_in_cell(int dots)
{
    if (dots < 0) {
        return 0;
    }
    return dots < GRAPH_DOTS ? dots : GRAPH_DOTS;
}

/* Two columns of so many dots, as a braille pattern if the terminal has any. */
static uint32_t dots_character(const struct canvas *c, int left, int right)
{
    static const uint8_t bits[2][GRAPH_DOTS + 1] = {
        {0, 0x40, 0x44, 0x46, 0x47}, {0, 0x80, 0xa0, 0xb0, 0xb8}};

    if (c->tier != GLYPH_FULL) {
        return left + right > GRAPH_DOTS ? ':' : '.';
    }
    return 0x2800U | bits[0][left] | bits[1][right];
}

/* A cell has one colour: that of the layer with most of its dots. */
static int main_layer(const struct plot *p, const int *edges, int low)
{
    int best = 0, most = 0, below = 0;

    for (int i = 0; i < p->g->layer_count; i++) {
        const int dots = dots_in_cell(edges[i] - low) - below;

        if (dots >= most) {
            best = i;
            most = dots;
        }
        below += dots;
    }
    return best;
}

static void draw_column(struct plot *p, int x)
{
    int edges[2][GRAPH_LAYERS] = {{0}}, y = p->height - 1;
    const int left = find_edges(p, 2 * x, edges[0]);
    const int right = find_edges(p, 2 * x + 1, edges[1]);
    const int top = left > right ? left : right, *higher = edges[right >= left];

    for (int low = 0; low < top; low += GRAPH_DOTS, y--) {
        const int layer = main_layer(p, higher, low);
        const struct graph_layer *l = &p->g->layers[layer];
        /* Without colours, every other layer has half the dots. */
        const bool is_thin = p->c->cells->is_mono && layer % 2 == 1;

        p->area[layer]++;
        p->middle[layer] =
            ((layer > 0 ? higher[layer - 1] : 0) + higher[layer]) / 2 /
            GRAPH_DOTS;
        canvas_put(p->c, x, y,
                   dots_character(p->c, is_thin ? 0 : dots_in_cell(left - low),
                                  dots_in_cell(right - low)),
                   theme_tone(l->hue, TONE_FULL));
    }
}

/* With fewer rows than layers, the largest ones are named. */
static bool is_named(const struct plot *p, int layer)
{
    int larger = 0;

    for (int i = 0; i < p->g->layer_count; i++) {
        larger += p->area[i] > p->area[layer] ||
                  (p->area[i] == p->area[layer] && i < layer);
    }
    return p->area[layer] > 0 && larger < p->height;
}

/* Each name stands as near to its layer as the others let it. */
static void draw_names(const struct plot *p)
{
    int left = 0, row = -1;

    for (int i = 0; i < p->g->layer_count; i++) {
        left += is_named(p, i);
    }
    for (int i = 0; i < p->g->layer_count; i++) {
        if (is_named(p, i)) {
            row = p->middle[i] > row ? p->middle[i] : row + 1;
            row = row < p->height - left ? row : p->height - left;
            left--;
            draw_cut(p->c, p->width + 1, p->height - 1 - row, GRAPH_MARGIN - 1,
                     theme_tone(p->g->layers[i].hue, TONE_FULL),
                     p->g->layers[i].name);
        }
    }
}

static void draw_value(const struct plot *p, int y, uint64_t value)
{
    char text[UNITS_TEXT];

    units_short(value, text);
    draw_format(p->c, 0, y, p->width, ROLE_FRAME, "%s/s ", units_round(text));
}

/* Returns its row, or -1. Columns that reach it are drawn over it. */
static int draw_limit(const struct plot *p)
{
    int y;

    if (p->g->limit == 0 || p->g->limit > p->scale) {
        return -1;
    }
    y = p->height - 1 - level_of(p->g->limit, p->scale, p->height);
    y = y < 0 ? 0 : y;
    for (int x = 0; x < p->width; x++) {
        canvas_sign(p->c, x, y, GLYPH_DASH, ROLE_FRAME);
    }
    return y;
}

void graph_draw(const struct graph *g, struct canvas *c)
{
    struct plot p = {g, c, c->width - GRAPH_MARGIN,
                     .height = c->height - (g->since != NULL ? 1 : 0)};
    int limit;

    if (p.width < 1 || p.height < 1 || g->count <= g->past) {
        return;
    }
    p.scale = scale_of(&p);
    limit = draw_limit(&p);
    for (int x = 0; x < p.width; x++) {
        draw_column(&p, x);
    }
    draw_names(&p);
    if (limit != 0) {
        draw_value(&p, 0, p.scale);
    }
    if (limit >= 0) {
        draw_value(&p, limit, g->limit);
    }
    if (g->since != NULL) {
        canvas_text(c, 0, p.height, p.width, ROLE_FRAME, g->since);
        draw_right(c, p.width, p.height, p.width - cell_width(g->since) - 1,
                   ROLE_FRAME, _("now"));
    }
}

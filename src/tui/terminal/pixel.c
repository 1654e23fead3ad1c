/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/terminal/pixel.h"

#include "tui/terminal/cell.h"
#include "util/buf.h"
#include "util/text.h"

enum {
    UPPER_HALF = 0x2580,
    LOWER_HALF = 0x2584,
    LIGHT_SHADE = 0x2591, /* the medium and the dark one follow */
    DARK_SHADE = 0x2593,
    FIRST_GREY = 232,
    GREYS = 24,
    BASIC_LEVEL = 205, /* of a channel that is on, in one of 8 colours */
    CANDIDATES_MAX = 9,
    GRAIN_WEIGHT = 48, /* by which the contrast within a shade counts less */
};

static const int levels[] = {0, 95, 135, 175, 215, 255};

/* Of xterm's colours from 16 on: a cube of six levels, then 24 greys. */
int pixel_rgb_of(int color)
{
    unsigned n = (unsigned)(color - PIXEL_FIRST);

    if (color >= FIRST_GREY) {
        return (8 + 10 * (color - FIRST_GREY)) * 0x010101;
    }
    if (n == 0) {
        return 0x010101; /* 0 would be the palette's black, often a grey */
    }
    return levels[n / 36 % 6] << 16 | levels[n / 6 % 6] << 8 | levels[n % 6];
}

static int luma(int red, int green, int blue)
{
    return (77 * red + 150 * green + 29 * blue) / 256;
}

/* Brightness and hue count apart, as they do for the eye. */
static int distance(struct pixel a, struct pixel b)
{
    int red = a.red - b.red, green = a.green - b.green, blue = a.blue - b.blue;
    int y = luma(red, green, blue);

    return y * y + (red - y) * (red - y) + (green - y) * (green - y) +
           (blue - y) * (blue - y);
}

/* So many quarters of `a`, and the rest of `b`. */
static struct pixel mix(struct pixel a, struct pixel b, int quarters)
{
    int rest = 4 - quarters;

    return (struct pixel){(uint8_t)((a.red * quarters + b.red * rest) / 4),
                          (uint8_t)((a.green * quarters + b.green * rest) / 4),
                          (uint8_t)((a.blue * quarters + b.blue * rest) / 4)};
}

/* ---- A palette ---------------------------------------------------------- */

/* The colours that are worth a try for one pixel, in ascending order. */
struct candidates {
    short colors[CANDIDATES_MAX];
    struct pixel pixels[CANDIDATES_MAX];
    int count;
};

static void add(struct candidates *c, int color, int rgb)
{
    c->colors[c->count] = (short)color;
    c->pixels[c->count++] =
        (struct pixel){(uint8_t)(rgb >> 16), (uint8_t)(rgb >> 8), (uint8_t)rgb};
}

static int level_below(int value)
{
    return value < 95 ? 0 : value < 255 ? (value - 55) / 40 : 4;
}

/* All of 8 colours. Of 256, the cube's corners around it, and a grey. */
static struct candidates candidates_for(enum theme_colors colors,
                                        struct pixel p)
{
    int corner = PIXEL_FIRST + 36 * level_below(p.red) +
                 6 * level_below(p.green) + level_below(p.blue);
    int grey = (luma(p.red, p.green, p.blue) - 3) / 10;
    struct candidates c = {0};

    for (int i = 0; i < 8; i++) {
        int color = corner + 36 * (i >> 2) + 6 * (i >> 1 & 1) + (i & 1);

        if (colors == THEME_8) { /* its bits are blue, green and red */
            add(&c, i, BASIC_LEVEL * ((i & 1) << 16 | (i & 2) << 7 | i >> 2));
        } else {
            add(&c, color, pixel_rgb_of(color));
        }
    }
    if (colors == THEME_256) {
        grey = FIRST_GREY + (grey < GREYS ? grey : GREYS - 1);
        add(&c, grey, pixel_rgb_of(grey));
    }
    return c;
}

/* Adds its distance to `error`. */
static short nearest(enum theme_colors colors, struct pixel p, int *error)
{
    struct candidates c = candidates_for(colors, p);
    int best = 0;

    for (int i = 1; i < c.count; i++) {
        if (distance(p, c.pixels[i]) < distance(p, c.pixels[best])) {
            best = i;
        }
    }
    *error += distance(p, c.pixels[best]);
    return c.colors[best];
}

/* A shade gives up the two halves for a colour that the palette lacks, such as
 * that of a sky. It replaces `look` if its error is less. */
static void try_shades(enum theme_colors colors, const struct cell *cell,
                       int error, struct pixel_look *look)
{
    struct candidates c =
        candidates_for(colors, mix(cell->upper, cell->lower, 2));

    for (int back = 1; back < c.count; back++) {
        for (int ink = 0; ink < back; ink++) {
            int grain = distance(c.pixels[ink], c.pixels[back]) / GRAIN_WEIGHT;

            for (int quarters = 1; quarters < 4; quarters++) {
                struct pixel p = mix(c.pixels[ink], c.pixels[back], quarters);
                int d =
                    grain + distance(cell->upper, p) + distance(cell->lower, p);

                if (d < error) {
                    error = d;
                    *look = (struct pixel_look){
                        (uint32_t)(LIGHT_SHADE + quarters - 1),
                        {c.colors[ink], c.colors[back], 0}};
                }
            }
        }
    }
}

static struct pixel_look in_blocks(enum theme_colors colors,
                                   const struct cell *cell)
{
    int error = 0;
    short upper = nearest(colors, cell->upper, &error);
    short lower = nearest(colors, cell->lower, &error);
    struct pixel_look look =
        upper <= lower ? (struct pixel_look){cell->character, {upper, lower, 0}}
                       : (struct pixel_look){LOWER_HALF, {lower, upper, 0}};

    try_shades(colors, cell, error, &look);
    return look;
}

/* The Linux console's fonts lack the half blocks and the dark shade. */
static struct pixel_look in_shades(enum theme_colors colors, struct pixel p)
{
    int error = 0;
    short color = nearest(colors, p, &error);
    struct pixel_look look = {' ', {color, color, 0}};

    try_shades(colors, &(struct cell){.upper = p, .lower = p}, 2 * error,
               &look);
    if (look.character == DARK_SHADE) {
        look.character = LIGHT_SHADE;
        look.colors.attributes = THEME_REVERSE;
    }
    return look;
}

/* ---- Without blocks ----------------------------------------------------- */

static struct pixel_look in_characters(const struct theme_style *style,
                                       struct pixel p)
{
    static const char ramp[] = " .:-=+*#%@";
    int bright = luma(p.red, p.green, p.blue);
    bool is_light =
        (style->name == THEME_TERMINAL ? style->found : style->name) ==
        THEME_LIGHT;

    return (struct pixel_look){
        (uint32_t)ramp[(is_light ? 255 - bright : bright) * 10 / 256],
        theme_look(style, ROLE_TEXT, ROLE_TEXT)};
}

struct pixel_look pixel_look(const struct theme_style *style,
                             const struct cell *cell)
{
    struct pixel p = mix(cell->upper, cell->lower, 2);
    short color;

    if (style->colors != THEME_MONO && cell->character == UPPER_HALF) {
        return in_blocks(style->colors, cell);
    }
    if (style->colors != THEME_MONO && cell->character != ' ') {
        return in_shades(style->colors, p);
    }
    if (style->colors != THEME_256) {
        return in_characters(style, p);
    }
    color = nearest(THEME_256, p, &(int){0});
    return (struct pixel_look){' ', {color, color, 0}};
}

/* ---- Direct colours ----------------------------------------------------- */

void pixel_paint_row(struct buf *out, const struct cells *c, int y)
{
    buf_append_text(out, "\0337\033[m");
    for (int x = 0; x < c->width; x++) {
        const struct cell *cell = cells_at(c, x, y);
        struct pixel ink = cell->upper;
        struct pixel back =
            cell->character != ' ' ? cell->lower : mix(ink, cell->lower, 2);
        char bytes[4];

        if (!cell->is_picture) {
            continue;
        }
        if (x == 0 || !cell[-1].is_picture) {
            buf_printf(out, "\033[%d;%dH", y + 1, x + 1);
        }
        buf_printf(out, "\033[38;2;%d;%d;%d;48;2;%d;%d;%dm", ink.red, ink.green,
                   ink.blue, back.red, back.green, back.blue);
        buf_append(out, bytes, text_encode(cell->character, bytes));
    }
    buf_append_text(out, "\0338");
}

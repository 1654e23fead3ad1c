/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/widget/grid.h"

#include <stdbool.h>
#include <stddef.h>
#include <string.h>

#include "msgq/event.h"
#include "tui/terminal/draw.h"
#include "tui/widget/people.h"

/* The arguments of grid_build(). */
struct grid {
    const struct event_pieces *pieces;
    uint32_t first, count;
    enum grid_kind kind;
    const struct grid_style *style;
    struct grid_cell *out;
    uint32_t cells;
};

uint32_t grid_cell_count(uint32_t count, uint32_t room)
{
    return count < room ? count : room;
}

static bool has_piece(const struct event_pieces *p, uint32_t piece)
{
    return p->have != NULL && (p->have[piece / 8] & (0x80u >> piece % 8)) != 0;
}

/* Bits set in [low, high); whole bytes at once, because a cell of a large
 * item covers hundreds of pieces. */
static uint32_t count_have(const struct event_pieces *p, uint32_t low,
                           uint32_t high)
{
    uint32_t count = 0;

    if (p->have == NULL) {
        return 0;
    }
    while (low < high && low % 8 != 0) {
        count += has_piece(p, low) ? 1 : 0;
        low++;
    }
    while (high - low >= 64) {
        uint64_t word;

        memcpy(&word, p->have + low / 8, sizeof(word));
        count += (uint32_t)__builtin_popcountll(word);
        low += 64;
    }
    while (low < high) {
        count += has_piece(p, low) ? 1 : 0;
        low++;
    }
    return count;
}

static int rarest_missing(const struct event_pieces *p, uint32_t low,
                          uint32_t high)
{
    int least = -1;
    uint32_t i;

    if (p->copies == NULL) {
        return -1;
    }
    for (i = low; i < high; i++) {
        if ((least < 0 || p->copies[i] < least) && !has_piece(p, i)) {
            least = p->copies[i];
        }
    }
    return least;
}

static uint8_t main_giver(const struct event_pieces *p, uint32_t low,
                          uint32_t high)
{
    uint32_t given[UINT8_MAX + 1] = {0};
    uint8_t best = 0;

    for (uint32_t i = low; p->source != NULL && i < high; i++) {
        const uint8_t source = p->source[i];

        if (source != 0 && source != EVENT_REUSED &&
            ++given[source] > given[best]) {
            best = source;
        }
    }
    return best;
}

/* A sample keeps the senders' proportions in a large item, where the fastest
 * one has the majority of every cell. */
static uint8_t first_giver(const struct event_pieces *p, uint32_t low,
                           uint32_t high)
{
    for (uint32_t i = low; p->source != NULL && i < high; i++) {
        if (p->source[i] != 0 && p->source[i] != EVENT_REUSED) {
            return p->source[i];
        }
    }
    return 0;
}

/* Did an older version give all of these pieces? */
static bool is_reused(const struct event_pieces *p, uint32_t low, uint32_t high)
{
    while (p->source != NULL && low < high && p->source[low] == EVENT_REUSED) {
        low++;
    }
    return low == high;
}

void grid_describe(const struct event_pieces *p, uint32_t first, uint32_t count,
                   uint32_t cells, uint32_t index, struct grid_span *out)
{
    uint32_t low = first + (uint32_t)((uint64_t)index * count / cells);
    uint32_t high = first + (uint32_t)(((uint64_t)index + 1) * count / cells);

    out->first = low;
    out->last = high - 1;
    out->have = count_have(p, low, high);
    out->copies = out->have == high - low ? -1 : rarest_missing(p, low, high);
    out->giver =
        is_reused(p, low, high) ? EVENT_REUSED : main_giver(p, low, high);
}

struct grid_cell grid_square(const struct grid_style *style,
                             const struct participant *sender, int percent)
{
    static const enum glyph shapes[TONES] = {GLYPH_LIGHT, GLYPH_MEDIUM,
                                             GLYPH_BLOCK};
    const enum tone tone = (enum tone)((percent > 60) + (percent == 100));
    struct grid_cell cell = {0, GLYPH_BLOCK, ROLE_EMPTY, percent};
    int hue = THEME_HUE_GREY;

    if (!style->has_tones) {
        cell.sign = percent > 0 ? shapes[tone] : GLYPH_NONE;
    }
    if (percent == 0) {
        return cell;
    }
    if (style->people == NULL ||
        (sender == NULL && !style->people->has_senders)) {
        hue = THEME_HUE_IN;
    } else if (sender != NULL &&
               (style->only == NULL || style->only == sender)) {
        hue = sender->hue;
        if (style->has_initials) {
            cell.character = (uint8_t)sender->initial;
        }
    }
    if (cell.character >= 'a' && tone == TONE_FULL) {
        cell.character -= 'a' - 'A';
    }
    cell.role = theme_tone(hue, cell.character != 0 ? TONE_FULL : tone);
    return cell;
}

struct grid_cell grid_reused_square(const struct grid_style *style)
{
    /* Grey would read as missing, and blue as the first sender. */
    const int hue = style->only != NULL ? THEME_HUE_GREY
                    : style->has_tones  ? THEME_HUE_GREEN
                                        : THEME_HUE_IN;

    return (struct grid_cell){0, style->has_tones ? GLYPH_BLOCK : GLYPH_REUSED,
                              theme_tone(hue, TONE_FULL), 100};
}

static void show_copies(struct grid_cell *cell, int copies)
{
    if (copies == 0) {
        cell->character = '-';
        cell->role = ROLE_ERROR;
    } else if (copies > 0) {
        cell->character = copies > 9 ? '+' : (uint32_t)('0' + copies);
        cell->role = copies == 1 ? ROLE_WARNING : ROLE_HAVE;
    }
}

static void show_percent(struct grid_cell *cell, uint32_t have, uint32_t of)
{
    uint32_t tens = (uint32_t)((uint64_t)have * 10 / of);

    cell->role = have > 0 ? ROLE_HAVE : ROLE_RULE;
    if (have == of) {
        cell->character = '#';
    } else if (have == 0) {
        cell->character = '.';
    } else {
        cell->character = '0' + (tens == 0 ? 1 : tens);
    }
}

static struct grid_cell own_cell(const struct grid *g, uint32_t low,
                                 uint32_t high)
{
    const struct event_pieces *p = g->pieces;
    const uint32_t have = count_have(p, low, high);
    uint8_t giver = 0;
    struct grid_cell cell;

    if (have > 0) {
        giver =
            (g->kind == GRID_SOURCES ? main_giver : first_giver)(p, low, high);
    }
    cell = grid_square(g->style, people_of_source(g->style->people, giver),
                       draw_percent(have, high - low));
    if (g->kind == GRID_PERCENT) {
        show_percent(&cell, have, high - low);
    } else if (have == high - low) {
        return is_reused(p, low, high) ? grid_reused_square(g->style) : cell;
    } else if (g->kind == GRID_COPIES) {
        show_copies(&cell, rarest_missing(p, low, high));
    } else if (g->kind == GRID_STATE && rarest_missing(p, low, high) == 0) {
        cell = (struct grid_cell){0, GLYPH_UNAVAILABLE, ROLE_ERROR, 100};
    }
    return cell;
}

int grid_percent_of(const char *levels, size_t length, uint32_t low,
                    uint32_t high, uint32_t whole)
{
    const size_t first = (size_t)((uint64_t)low * length / whole);
    const size_t end = (size_t)((uint64_t)high * length / whole);
    uint64_t sum = 0;
    size_t i;

    for (i = first; i < length && (i == first || i < end); i++) {
        sum += (uint8_t)(levels[i] - '0');
    }
    return draw_percent(sum, (i - first) * ROWS_FULL);
}

static uint32_t first_piece(const struct grid *g, uint64_t cell)
{
    return g->first + (uint32_t)(cell * g->count / g->cells);
}

/* A cell is as full as the takers are on average. Its colour is drawn by lot
 * among them, weighted by how much of it each has. */
static void build_takers(const struct grid *g)
{
    const struct grid_style *style = g->style;
    struct {
        const struct participant *who;
        const char *map;
        size_t length;
        uint32_t sum; /* of its percent and that of those before it */
    } takers[PEOPLE_MAX];
    size_t count = 0;

    for (size_t i = 0; i < style->takers->count && count < PEOPLE_MAX; i++) {
        const struct row_peer *peer = &style->takers->peers[i];
        const struct participant *who = people_find(style->people, peer->user);

        if (peer->map != NULL && (style->only == NULL || style->only == who)) {
            takers[count].who = who;
            takers[count].map = peer->map;
            takers[count++].length = strlen(peer->map);
        }
    }
    for (uint32_t i = 0; i < g->cells; i++) {
        const uint32_t lot = i * i * UINT32_C(2654435761);
        const struct participant *who = NULL;
        uint32_t sum = 0;

        for (size_t k = 0; k < count; k++) {
            sum += (uint32_t)grid_percent_of(
                takers[k].map, takers[k].length, first_piece(g, i),
                first_piece(g, i + 1), g->pieces->piece_count);
            takers[k].sum = sum;
        }
        for (size_t k = 0; k < count && who == NULL; k++) {
            who = takers[k].sum > (uint64_t)lot * sum >> 32 ? takers[k].who
                                                            : NULL;
        }
        g->out[i] = grid_square(style, who, draw_percent(sum, 100 * count));
    }
}

/* It is the last i with i*count/cells <= offset. */
uint32_t grid_cell_of(uint32_t piece, uint32_t first, uint32_t count,
                      uint32_t cells)
{
    uint64_t offset;

    if (piece < first || piece - first >= count) {
        return cells;
    }
    offset = piece - first;
    return (uint32_t)(((offset + 1) * cells - 1) / count);
}

bool grid_is_checked(const struct event_piece_arriving *a)
{
    return a->total > 0 && a->done >= a->total &&
           a->letter != EVENT_LETTER_WAITS;
}

uint32_t grid_arriving(const struct event_pieces *p)
{
    uint32_t i, count = 0;

    for (i = 0; i < p->arriving_count; i++) {
        count += grid_is_checked(&p->arriving[i]) ? 0 : 1;
    }
    return count;
}

/* NULL if the piece is not shown. */
static struct grid_cell *cell_with(const struct grid *g, uint32_t piece)
{
    const uint32_t at = grid_cell_of(piece, g->first, g->count, g->cells);

    return at < g->cells ? &g->out[at] : NULL;
}

/* Blocks count only in a cell that is otherwise empty. */
static void show_arriving(const struct grid *g,
                          const struct event_piece_arriving *a)
{
    struct grid_cell *cell = cell_with(g, a->piece);
    const int percent =
        draw_percent(a->done, (uint64_t)a->total * g->count / g->cells);

    if (cell != NULL && cell->percent == 0 && cell->character == 0) {
        *cell = grid_square(
            g->style, people_of_source(g->style->people, (uint8_t)a->letter),
            percent < 100 ? percent : 99);
    }
}

static void flash(const struct grid *g, uint32_t piece, int64_t since_ms)
{
    struct grid_cell *cell = cell_with(g, piece);

    if (cell != NULL && cell->role != ROLE_ERROR &&
        g->style->now_ms - since_ms < GRID_FLASH_MS) {
        cell->role = ROLE_FLASH;
    }
}

static void show_flashes(const struct grid *g)
{
    const struct grid_style *style = g->style;

    for (size_t i = 0; i < style->glows->count && i < GRID_GLOWS; i++) {
        flash(g, style->glows->pieces[i], style->glows->came_ms[i]);
    }
    for (size_t i = 0; style->takers != NULL && i < style->takers->count; i++) {
        const struct row_peer *peer = &style->takers->peers[i];

        if (peer->given[0] != 0) {
            flash(g, peer->given[0] - 1, style->takers_ms - peer->given_ago[0]);
        }
    }
}

void grid_build(const struct event_pieces *p, uint32_t first, uint32_t count,
                enum grid_kind kind, const struct grid_style *style,
                struct grid_cell *out, uint32_t cells)
{
    const struct grid g = {p, first, count, kind, style, out, cells};

    if (style->takers != NULL) {
        build_takers(&g);
    } else {
        for (uint32_t i = 0; i < cells; i++) {
            out[i] = own_cell(&g, first_piece(&g, i), first_piece(&g, i + 1));
        }
    }
    for (uint32_t i = 0; i < p->arriving_count; i++) {
        show_arriving(&g, &p->arriving[i]);
    }
    for (uint32_t i = 0; i < p->bad_count; i++) {
        struct grid_cell *cell = cell_with(&g, p->bad[i].piece);

        if (cell != NULL) {
            *cell = (struct grid_cell){'!', GLYPH_BLOCK, ROLE_ERROR, 100};
        }
    }
    if (kind == GRID_STATE && style->glows != NULL && style->only == NULL) {
        show_flashes(&g);
    }
}

/* ---- What glows --------------------------------------------------------- */

/* From `i` on; the number of pieces or more when there is none. */
static uint32_t next_new(const struct event_pieces *before,
                         const struct event_pieces *now, uint32_t i)
{
    while (i < now->piece_count &&
           (!has_piece(now, i) || has_piece(before, i))) {
        i = now->have[i / 8] == before->have[i / 8] ? (i | 7) + 1 : i + 1;
    }
    return i;
}

void grid_note(struct grid_glows *g, const struct event_pieces *before,
               const struct event_pieces *now, int64_t now_ms)
{
    uint64_t count = 0, n = (uint64_t)now_ms; /* not always the first */
    uint32_t i;

    for (i = 0; (i = next_new(before, now, i)) < now->piece_count; i++) {
        count++;
    }
    for (i = 0; count > 0 && (i = next_new(before, now, i)) < now->piece_count;
         i++) {
        if (n++ * GRID_SPARKS % count < GRID_SPARKS) {
            g->pieces[g->count % GRID_GLOWS] = i;
            g->came_ms[g->count++ % GRID_GLOWS] = now_ms;
        }
    }
}

/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/widget/grid.h"

#include <stdbool.h>
#include <stddef.h>
#include <string.h>

#include "msgq/event.h"

enum {
    GRID_LETTERS = 26,
    GRID_GOING = 3, /* pieces that bear the letter of one who takes them */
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
    uint32_t given[GRID_LETTERS + 1] = {0};
    uint32_t i, best = 0;

    if (p->source == NULL) {
        return 0;
    }
    for (i = low; i < high; i++) {
        uint8_t letter = p->source[i];

        if (letter >= 'a' && letter <= 'z') {
            given[letter - 'a']++;
        } else if (letter == '.') {
            given[GRID_LETTERS]++;
        }
    }
    for (i = 1; i <= GRID_LETTERS; i++) {
        best = given[i] > given[best] ? i : best;
    }
    if (given[best] == 0) {
        return 0;
    }
    return best == GRID_LETTERS ? '.' : (uint8_t)('a' + best);
}

/* Did an older version give all of these pieces? */
static bool is_reused(const struct event_pieces *p, uint32_t low, uint32_t high)
{
    while (p->source != NULL && low < high && p->source[low] == GRID_REUSED) {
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
        is_reused(p, low, high) ? GRID_REUSED : main_giver(p, low, high);
}

static enum glyph shade(uint32_t have, uint32_t of)
{
    if (have == 0) {
        return GLYPH_NONE;
    }
    if (have == of) {
        return GLYPH_BLOCK;
    }
    return (uint64_t)have * 2 <= of ? GLYPH_LIGHT : GLYPH_MEDIUM;
}

static void show_shade(struct grid_cell *cell, uint32_t have, uint32_t of)
{
    cell->sign = shade(have, of);
    cell->role = have == 0                   ? ROLE_RULE
                 : cell->sign == GLYPH_LIGHT ? ROLE_IN_TONE
                                             : ROLE_IN_TONE + 1;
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

    if (have == of) {
        cell->character = '#';
    } else if (have == 0) {
        cell->character = '.';
    } else {
        cell->character = '0' + (tens == 0 ? 1 : tens);
    }
}

static void build_cell(const struct event_pieces *p, uint32_t low,
                       uint32_t high, enum grid_kind kind,
                       struct grid_cell *cell)
{
    uint32_t have = count_have(p, low, high);
    int copies;
    uint8_t giver;

    cell->character = 0;
    show_shade(cell, have, high - low);
    if (have == high - low && is_reused(p, low, high)) {
        cell->sign = GLYPH_REUSED;
        cell->role = ROLE_ASH;
    }
    switch (kind) {
    case GRID_PERCENT:
        show_percent(cell, have, high - low);
        break;
    case GRID_SOURCES:
        giver = main_giver(p, low, high);
        if (giver != 0) {
            cell->character = giver;
        }
        break;
    case GRID_COPIES:
    case GRID_STATE:
    case GRID_KINDS:
        copies = have == high - low ? -1 : rarest_missing(p, low, high);
        if (kind == GRID_COPIES || copies == 0) {
            show_copies(cell, copies);
        }
        break;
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

void grid_piece(const struct event_pieces *p, uint32_t piece,
                struct grid_piece *out)
{
    uint32_t i;

    memset(out, 0, sizeof(*out));
    out->is_here = has_piece(p, piece);
    for (i = 0; i < p->arriving_count && !out->is_here; i++) {
        if (p->arriving[i].piece == piece) {
            out->done = p->arriving[i].done;
            out->total = p->arriving[i].total;
        }
    }
    for (i = 0; i < p->bad_count && !out->is_here; i++) {
        out->is_bad = out->is_bad || p->bad[i].piece == piece;
    }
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

static void show_arriving(const struct event_piece_arriving *a,
                          struct grid_cell *cell)
{
    if (grid_is_checked(a)) {
        /* A letter of another piece in the cell says more. */
        if (cell->role != ROLE_TITLE) {
            cell->character = '?';
        }
        cell->role = ROLE_TITLE;
        return;
    }
    if (a->letter >= 'a' && a->letter <= 'z') {
        cell->character = (uint32_t)a->letter;
        cell->role = ROLE_TITLE;
    } else if (cell->character == 0 && cell->sign == GLYPH_NONE) {
        /* Begun, and nobody with a letter sends it now: partly here. */
        cell->sign = GLYPH_LIGHT;
        cell->role = ROLE_IN_TONE;
    }
}

void grid_build(const struct event_pieces *p, uint32_t first, uint32_t count,
                enum grid_kind kind, struct grid_cell *out, uint32_t cells)
{
    uint32_t letters[UINT8_MAX + 1] = {0};
    uint32_t i, cell;

    for (i = 0; i < cells; i++) {
        uint32_t low = (uint32_t)((uint64_t)i * count / cells);
        uint32_t high = (uint32_t)(((uint64_t)i + 1) * count / cells);

        build_cell(p, first + low, first + high, kind, &out[i]);
    }
    for (i = 0; i < p->arriving_count; i++) {
        cell = grid_cell_of(p->arriving[i].piece, first, count, cells);
        /* A fast peer is asked for dozens ahead, which would only flicker. */
        if (cell < cells &&
            (letters[(uint8_t)p->arriving[i].letter]++ < GRID_AHEAD ||
             p->arriving[i].done > 0)) {
            show_arriving(&p->arriving[i], &out[cell]);
        }
    }
    for (i = 0; i < p->bad_count; i++) {
        cell = grid_cell_of(p->bad[i].piece, first, count, cells);
        if (cell < cells) {
            out[cell].character = '!';
            out[cell].role = ROLE_ERROR;
        }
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

static bool is_shade(const struct grid_cell *cell)
{
    return cell->character == 0 && cell->sign != GLYPH_NONE &&
           cell->sign != GLYPH_REUSED;
}

/* Of two tones in a cell the brighter one counts. */
static void brighten(struct grid_cell *cell, enum theme_role tone)
{
    if (is_shade(cell) && cell->role < tone) {
        cell->role = tone;
    }
}

static void light_given(const struct row_peer *peer, int64_t late_ms,
                        uint32_t first, uint32_t count, struct grid_cell *out,
                        uint32_t cells)
{
    for (int i = 0; i < ROWS_GIVEN && peer->given[i] != 0; i++) {
        uint32_t at = grid_cell_of(peer->given[i] - 1, first, count, cells);
        int64_t age = peer->given_ago[i] + late_ms;

        if (at == cells || age >= GRID_GLOW_MS) {
            continue;
        }
        brighten(&out[at], ROLE_OUT_TONE + (age < GRID_BRIGHT_MS       ? 3
                                            : age < 2 * GRID_BRIGHT_MS ? 2
                                                                       : 1));
        if (i < GRID_GOING && age < GRID_BRIGHT_MS && peer->letter >= 'a' &&
            peer->letter <= 'z') {
            out[at].character = (uint32_t)peer->letter;
            out[at].role = ROLE_TITLE;
        }
    }
}

static void light_came(const struct event_pieces *p, uint32_t first,
                       uint32_t count, const struct grid_light *light,
                       struct grid_cell *out, uint32_t cells)
{
    const struct grid_glows *g = light->glows;

    for (size_t i = 0; g != NULL && i < g->count && i < GRID_GLOWS; i++) {
        uint32_t at = grid_cell_of(g->pieces[i], first, count, cells);
        int64_t age = light->now_ms - g->came_ms[i];

        if (at < cells && age < GRID_GLOW_MS &&
            (light->only == 0 ||
             (p->source != NULL &&
              (char)p->source[g->pieces[i]] == light->only))) {
            brighten(&out[at], ROLE_IN_TONE + (age < GRID_BRIGHT_MS ? 4 : 3));
        }
    }
}

void grid_light_up(const struct event_pieces *p, uint32_t first, uint32_t count,
                   const struct grid_light *light, struct grid_cell *out,
                   uint32_t cells)
{
    for (uint64_t i = 0; i < cells; i++) {
        uint64_t low = i * count / cells, high = (i + 1) * count / cells;
        bool is_grey =
            light->only == 0
                ? light->is_still
                : p->source == NULL || memchr(p->source + first + low,
                                              light->only, high - low) == NULL;

        if (is_grey && is_shade(&out[i])) {
            out[i].role = ROLE_ASH;
        }
    }
    light_came(p, first, count, light, out, cells);
    for (size_t i = 0; light->peers != NULL && i < light->peers->count; i++) {
        const struct row_peer *peer = &light->peers->peers[i];

        if (light->only == 0 || light->only == peer->letter) {
            light_given(peer, light->now_ms - light->peers_ms, first, count,
                        out, cells);
        }
    }
}

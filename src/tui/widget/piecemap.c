/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/widget/piecemap.h"

#include <ctype.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "msgq/event.h"
#include "tui/terminal/draw.h"
#include "tui/terminal/key.h"
#include "tui/widget/people.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/units.h"

enum {
    MAP_PITCH = 2, /* of squares that are one character */
    MAP_PITCH_MOST = 6,
    MAP_ROOMY = 86, /* columns from which the legend of copies has room */
    MAP_NAMED = 3,  /* pieces of a cell that are told one by one */
};

static const struct {
    const char *word, *title;
} kinds[GRID_KINDS] = {
    [GRID_STATE] = {"state", N_("State")},
    [GRID_COPIES] = {"copies", N_("Copies in the swarm")},
    [GRID_SOURCES] = {"sources", N_("Who sent it")},
    [GRID_PERCENT] = {"percent", N_("Percent")},
};

void piecemap_reset(struct piecemap *m)
{
    enum grid_kind kind = m->kind;

    memset(m, 0, sizeof(*m));
    m->kind = kind;
}

/* ---- How it lies in its rectangle --------------------------------------- */

static void choose_range(struct piecemap *m, const struct event_pieces *p)
{
    m->pieces = p->piece_count;
    while (m->depth > 0 && m->zooms[m->depth - 1].first +
                                   (uint64_t)m->zooms[m->depth - 1].count >
                               p->piece_count) {
        m->depth--; /* of another item */
    }
    m->first = m->depth > 0 ? m->zooms[m->depth - 1].first : 0;
    m->count = m->depth > 0 ? m->zooms[m->depth - 1].count : p->piece_count;
    if (m->cursor < m->first || m->cursor - m->first >= m->count) {
        m->cursor = m->first;
    }
}

/* The largest tiles with which every piece has its own. Between two sizes of
 * squares come tiles that are one column wider, since squares alone may leave
 * half of the room empty. Only blocks can begin in the middle of a row. */
static void shape(struct piecemap *m, int width, int height)
{
    const bool is_state = m->kind == GRID_STATE;

    m->pitch = m->row_pitch = MAP_PITCH_MOST;
    for (;;) {
        m->columns = (uint32_t)((width + 1) / m->pitch);
        m->cells = grid_cell_count(
            m->count, m->columns * (uint32_t)(2 * height / m->row_pitch));
        if (m->cells == m->count || m->pitch == MAP_PITCH) {
            return;
        }
        if (m->pitch == m->row_pitch) {
            m->row_pitch -= is_state && m->style.has_tones ? 1 : 2;
            m->pitch = m->row_pitch + is_state;
        } else {
            m->pitch--;
        }
    }
}

static uint32_t cursor_cell(const struct piecemap *m)
{
    return m->cells == 0
               ? 0
               : grid_cell_of(m->cursor, m->first, m->count, m->cells);
}

/* The cell that a media player reads; `cells` if none that is shown. */
static uint32_t played_cell(const struct piecemap *m)
{
    return m->is_played
               ? grid_cell_of(m->played_piece, m->first, m->count, m->cells)
               : m->cells;
}

static void go_to_cell(struct piecemap *m, uint32_t cell)
{
    m->cursor = m->first + (uint32_t)((uint64_t)cell * m->count / m->cells);
    m->has_moved = true;
}

/* ---- Drawing ------------------------------------------------------------ */

static void put_cell(struct canvas *c, int x, int y,
                     const struct grid_cell *cell)
{
    if (cell->character != 0) {
        canvas_put(c, x, y, cell->character, cell->role);
    } else {
        canvas_sign(c, x, y, cell->sign, cell->role);
    }
}

/* A number in four columns: from ten thousand on it is rounded down. */
static void draw_gutter(struct canvas *c, int gutter, int y, uint32_t piece)
{
    char text[UNITS_TEXT];

    if (piece >= 1000000) {
        snprintf(text, sizeof(text), "%u.%uM", piece / 1000000,
                 piece / 100000 % 10);
    } else if (piece >= 10000) {
        snprintf(text, sizeof(text), "%uk", piece / 1000);
    } else {
        snprintf(text, sizeof(text), "%u", piece);
    }
    draw_right(c, gutter - 1, y, gutter - 1, ROLE_FRAME, text);
}

/* A square of several characters fills from the left. `top` is in half rows. */
static void draw_large(const struct piecemap *m, const struct grid_cell *cell,
                       struct canvas *c, int left, int top)
{
    enum { UPPER_HALF = 0x2580, LOWER_HALF = 0x2584, BOTH_HALVES = 0x2588 };
    const struct grid_cell empty = grid_square(&m->style, NULL, 0);
    const int side = m->pitch - 1, end = top + m->row_pitch - 1;

    if (cell->sign == GLYPH_PLAY) { /* a mark, not a filling */
        put_cell(c, left + (side - 1) / 2, (top + end) / 4, cell);
        return;
    }
    for (int y = top / 2; 2 * y < end; y++) {
        uint32_t block = 2 * y < top ? LOWER_HALF : BOTH_HALVES;

        block = 2 * y + 1 == end ? UPPER_HALF : block;
        for (int x = 0; x < side; x++) {
            const struct grid_cell *part =
                cell->percent == 0 || 100 * x < cell->percent * side ? cell
                                                                     : &empty;

            if (m->style.has_tones && part->character == 0 &&
                part->sign == GLYPH_BLOCK) {
                canvas_put(c, left + x, y, block, part->role);
            } else if (block == BOTH_HALVES || m->row_pitch <= MAP_PITCH + 1) {
                put_cell(c, left + x, y, part);
            }
        }
    }
}

static bool is_alike(const struct grid_cell *a, const struct grid_cell *b)
{
    return a->role == b->role && a->sign == b->sign &&
           a->character == b->character;
}

/* Pieces come in any order, so soon every square of a large item has some, and
 * the grid would look full. Ordered dithering lights as large a share of the
 * squares as is here. The thresholds (the R2 sequence) are fixed, so that a lit
 * square stays lit. */
static void dither(const struct piecemap *m, struct grid_cell *cells)
{
    for (uint32_t i = 0; i < m->cells; i++) {
        const uint32_t x = i % m->columns, y = i / m->columns;
        const int threshold = (int)((x * 755 + y * 570) % 1000 / 10);

        if (cells[i].percent <= threshold && cells[i].role != ROLE_FLASH) {
            cells[i] = grid_square(&m->style, NULL, 0);
        }
    }
}

static void draw_cells(struct piecemap *m, const struct event_pieces *p,
                       struct canvas *c)
{
    struct grid_cell *cells = mem_calloc(m->cells, sizeof(*cells));
    const struct grid_cell unknown = grid_square(&m->style, NULL, 100);

    grid_build(p, m->first, m->count, m->kind, &m->style, cells, m->cells);
    if (m->kind == GRID_STATE && m->count > m->cells) {
        dither(m, cells);
    }
    if (played_cell(m) < m->cells) {
        cells[played_cell(m)] = (struct grid_cell){
            0, GLYPH_PLAY, m->player_waits ? ROLE_WARNING : ROLE_TITLE, 100};
    }
    m->has_reused = p->source != NULL &&
                    memchr(p->source, EVENT_REUSED, p->piece_count) != NULL;
    m->has_bad = m->has_unheld = m->has_unknown = false;
    for (uint32_t i = 0; i < m->cells; i++) {
        int x = m->gutter + (int)(i % m->columns) * m->pitch;
        int top = (int)(i / m->columns) * m->row_pitch;

        m->has_bad |= cells[i].character == '!';
        m->has_unheld |= cells[i].sign == GLYPH_UNAVAILABLE;
        m->has_unknown |= is_alike(&cells[i], &unknown);
        if (x == m->gutter && m->gutter > 0) {
            draw_gutter(c, m->gutter, top / 2 + (m->row_pitch > MAP_PITCH),
                        m->first +
                            (uint32_t)((uint64_t)i * m->count / m->cells));
        }
        if (m->pitch > MAP_PITCH) {
            draw_large(m, &cells[i], c, x, top + 1);
        } else {
            put_cell(c, x, top / 2, &cells[i]);
            if (m->style.has_tones && cells[i].role != ROLE_ERROR) {
                /* A gap of the same colour saves the terminal two changes. */
                canvas_paint(c, x + 1, top / 2, 1, cells[i].role);
            }
        }
    }
    free(cells);
}

void piecemap_draw(struct piecemap *m, const struct event_pieces *p,
                   struct canvas *c, int gutter, bool focused, int list)
{
    uint32_t at;
    int x, y;

    m->cells = 0;
    if (c->width <= gutter || c->height <= 0 || p->piece_count == 0) {
        return;
    }
    choose_range(m, p);
    m->gutter = gutter;
    m->style.has_tones = canvas_has_tones(c);
    m->style.has_initials =
        m->kind == GRID_SOURCES ||
        (m->kind == GRID_STATE && people_need_initials(m->style.people, c));
    shape(m, c->width - gutter, c->height);
    draw_cells(m, p, c);
    canvas_hit_rows(c, m->gutter, 0, (int)m->columns * m->pitch, c->height,
                    list, 0);
    if (focused) {
        at = cursor_cell(m);
        x = m->gutter + (int)(at % m->columns) * m->pitch;
        y = ((int)(at / m->columns) * m->row_pitch) / 2 +
            (m->row_pitch > MAP_PITCH);
        if (m->pitch > MAP_PITCH) {
            canvas_sign(c, x, y, GLYPH_BLOCK, ROLE_TITLE);
        }
        canvas_paint(c, x, y, 1, ROLE_TITLE);
        canvas_highlight(c, x, y, 1, THEME_REVERSE);
        canvas_cursor(c, x, y, false);
    }
}

/* ---- Moving ------------------------------------------------------------- */

bool piecemap_key(struct piecemap *m, int key)
{
    int64_t to = cursor_cell(m);
    int64_t row = m->columns == 0 ? 1 : m->columns;

    switch (key) {
    case KEY_ARROW_LEFT:
    case 'h':
        to--;
        break;
    case KEY_ARROW_RIGHT:
    case 'l':
        to++;
        break;
    case KEY_ARROW_UP:
    case 'k':
        to -= row;
        break;
    case KEY_ARROW_DOWN:
    case 'j':
        to += row;
        break;
    case KEY_GO_HOME:
    case 'g':
        to = 0;
        break;
    case KEY_GO_END:
    case 'G':
        to = (int64_t)m->cells - 1;
        break;
    default:
        return false;
    }
    if (to >= 0 && to < (int64_t)m->cells) {
        go_to_cell(m, (uint32_t)to);
    }
    return true;
}

void piecemap_click(struct piecemap *m, int row, int column)
{
    int64_t cell;

    if (m->cells == 0 || row < 0 || column < 0) {
        return;
    }
    cell = (int64_t)(2 * row / m->row_pitch) * m->columns + column / m->pitch;
    if (cell < (int64_t)m->cells) {
        go_to_cell(m, (uint32_t)cell);
    }
}

bool piecemap_zoom_in(struct piecemap *m)
{
    uint32_t row, low, high, last;

    if (m->cells == 0 || m->cells >= m->count || m->depth == PIECEMAP_ZOOMS) {
        return false;
    }
    row = cursor_cell(m) / m->columns;
    last =
        (row + 1) * m->columns < m->cells ? (row + 1) * m->columns : m->cells;
    low = (uint32_t)((uint64_t)row * m->columns * m->count / m->cells);
    high = (uint32_t)((uint64_t)last * m->count / m->cells);
    if (high - low >= m->count) { /* it is the only row: half of it */
        low = cursor_cell(m) < m->cells / 2 ? 0 : m->count / 2;
        high = low == 0 ? (m->count + 1) / 2 : m->count;
    }
    m->zooms[m->depth].first = m->first + low;
    m->zooms[m->depth].count = high - low;
    m->depth++;
    m->has_moved = true;
    return true;
}

bool piecemap_zoom_out(struct piecemap *m)
{
    if (m->depth == 0) {
        return false;
    }
    m->depth--;
    return true;
}

/* ---- Kinds -------------------------------------------------------------- */

void piecemap_turn(struct piecemap *m)
{
    m->kind = (m->kind + 1) % GRID_KINDS;
    m->has_moved = false; /* the legend says what the signs mean now */
}

bool piecemap_choose(struct piecemap *m, const char *word)
{
    int i;

    for (i = 0; i < GRID_KINDS; i++) {
        if (strcmp(kinds[i].word, word) == 0) {
            m->kind = (enum grid_kind)i;
            m->has_moved = false;
            return true;
        }
    }
    return false;
}

const char *piecemap_word(int n)
{
    return n < GRID_KINDS ? kinds[n].word : NULL;
}

const char *piecemap_title(const struct piecemap *m)
{
    return _(kinds[m->kind].title);
}

/* ---- In words ----------------------------------------------------------- */

void piecemap_scale(const struct piecemap *m, char *out, size_t size)
{
    uint32_t least = m->cells == 0 ? 0 : m->count / m->cells;
    char first[UNITS_TEXT], last[UNITS_TEXT];
    int used = 0;

    out[0] = '\0';
    if (m->depth > 0) {
        units_count(m->first, first);
        units_count(m->first + m->count - 1, last);
        used = snprintf(out, size, _("pieces %s-%s   "), first, last);
    }
    if (used < 0 || (size_t)used >= size) {
        return;
    }
    if (m->count == m->cells) {
        snprintf(out + used, size - (size_t)used, "%s", _("cell: 1 piece"));
    } else if (m->cells != 0 && m->count % m->cells == 0) {
        snprintf(out + used, size - (size_t)used, _("cell: %u pieces"), least);
    } else {
        snprintf(out + used, size - (size_t)used, _("cell: %u-%u pieces"),
                 least, least + 1);
    }
}

struct sentence {
    char *out;
    size_t size, used;
};

static void say(struct sentence *s, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

static void say(struct sentence *s, const char *format, ...)
{
    va_list arguments;
    int added;

    if (s->used >= s->size) {
        return;
    }
    va_start(arguments, format);
    added = vsnprintf(s->out + s->used, s->size - s->used, format, arguments);
    va_end(arguments);
    s->used += added > 0 ? (size_t)added : 0;
}

/* What is told of single pieces of the cell: ", 1061 failed from grace, asked
 * from bob". Returns how many there were. */
static int say_pieces(struct sentence *s, const struct event_pieces *p,
                      const struct grid_span *span, const struct people *people)
{
    uint32_t i;
    int told = 0;

    for (i = 0; i < p->bad_count && told < MAP_NAMED; i++) {
        const struct event_piece_bad *b = &p->bad[i];

        if (b->piece < span->first || b->piece > span->last) {
            continue;
        }
        if (b->user != NULL) {
            say(s, _(", %u failed from %s"), b->piece, b->user);
        } else {
            say(s, _(", %u failed"), b->piece);
        }
        told++;
    }
    for (i = 0; i < p->arriving_count && told < MAP_NAMED; i++) {
        const struct event_piece_arriving *a = &p->arriving[i];
        const struct participant *who =
            people_of_source(people, (uint8_t)a->letter);

        if (a->piece < span->first || a->piece > span->last) {
            continue;
        }
        if (grid_is_checked(a)) {
            say(s, _(", %u is being checked"), a->piece);
        } else if (a->letter == EVENT_LETTER_WAITS) {
            say(s, _(", %u waits to be written"), a->piece);
        } else if (who != NULL) {
            say(s, _(", %u asked from %s"), a->piece, who->name);
        }
        told++;
    }
    return told;
}

void piecemap_describe(const struct piecemap *m, const struct event_pieces *p,
                       char *out, size_t size)
{
    struct sentence s = {.out = out, .size = size};
    char first[UNITS_TEXT], last[UNITS_TEXT];
    const struct participant *giver;
    struct grid_span span;
    int told;

    out[0] = '\0';
    if (m->cells == 0 || m->pieces != p->piece_count) {
        return;
    }
    grid_describe(p, m->first, m->count, m->cells, cursor_cell(m), &span);
    units_count(span.first, first);
    units_count(span.last, last);
    if (span.first == span.last) {
        say(&s, _("Piece %s: %s"), first,
            span.have > 0 ? _("verified") : _("missing"));
    } else {
        say(&s, _("Pieces %s-%s: %u verified"), first, last, span.have);
    }
    told = say_pieces(&s, p, &span, m->style.people);
    giver = people_of_source(m->style.people, span.giver);
    if (told == 0 && span.copies == 0) {
        say(&s, "%s", _(", no peer has what is missing"));
    } else if (told == 0 && span.copies > 0) {
        say(&s, _(", rarest held by %d"), span.copies);
    } else if (told == 0 && span.giver == EVENT_REUSED) {
        say(&s, "%s", _(", reused from the version before"));
    } else if (told == 0 && giver != NULL) {
        say(&s, _(", mostly from %s"), giver->name);
    }
}

struct legend {
    struct canvas *c;
    int x, y;
    bool is_tight; /* one blank between entries, not two */
    bool is_bare;  /* coloured words stand for the squares */
};

/* A cell and its meaning, if `spare` columns remain after them. */
static bool explain(struct legend *l, struct grid_cell cell,
                    const char *meaning, int spare)
{
    const bool is_bare =
        l->is_bare && (cell.character == 0 ||
                       (int)cell.character == toupper((uint8_t)meaning[0]));
    const int x = l->x + (is_bare ? 0 : 2);

    if (x + cell_width(meaning) + spare > l->c->width) {
        return false;
    }
    if (!is_bare) {
        put_cell(l->c, l->x, l->y, &cell);
    }
    canvas_text(l->c, x, l->y, l->c->width, is_bare ? cell.role : ROLE_TEXT,
                meaning);
    l->x = x + cell_width(meaning) + (l->is_tight ? 1 : 2);
    return true;
}

static int most_first(const void *left, const void *right)
{
    const struct participant *a = *(const struct participant *const *)left;
    const struct participant *b = *(const struct participant *const *)right;

    if (a->sent == b->sent) {
        return strcmp(a->name, b->name);
    }
    return a->sent > b->sent ? -1 : 1;
}

/* The senders with their shares, or the takers. */
static void explain_people(struct legend *l, const struct grid_style *style)
{
    const struct participant *order[PEOPLE_MAX] = {0};
    double sum = 0, so_far = 0;
    int count = 0, told = 0, end = l->x - 1;

    for (int i = 0; style->people != NULL && i < style->people->count; i++) {
        const struct participant *one = &style->people->all[i];

        if (style->takers != NULL ? one->is_connected : one->sent > 0) {
            order[count++] = one;
            sum += (double)one->sent;
            end += cell_width(one->name) +
                   cell_width(style->takers != NULL ? " " : " 99% ");
        }
    }
    /* Blanks go, and then squares, if that makes room for everybody. */
    l->is_tight = end <= l->c->width && end + 3 * count - 1 > l->c->width;
    l->is_bare = l->is_tight && end + 2 * count > l->c->width;
    qsort(order, (size_t)count, sizeof order[0], most_first);
    for (int i = 0; i < count; i++) {
        char text[2 * PEOPLE_NAME];
        int share;

        /* The running total is rounded, so that they add up to 100. */
        so_far += (double)order[i]->sent;
        share = sum > 0 ? (int)(so_far * 100 / sum + 0.5) - told : 0;
        told += share;
        if (count == 1) { /* "100%" would read as the download's progress */
            snprintf(text, sizeof text, _("from %s"), order[i]->name);
        } else {
            snprintf(text, sizeof text, "%s %d%%", order[i]->name, share);
        }
        if (!explain(l, grid_square(style, order[i], 100),
                     style->takers != NULL ? order[i]->name : text,
                     i + 1 < count && end > l->c->width
                         ? cell_width(ngettext("%d more", "%d more",
                                               (unsigned)(count - i))) +
                               2
                         : 0)) {
            l->x += draw_format(
                        l->c, l->x, l->y, l->c->width, ROLE_FRAME,
                        ngettext("%d more", "%d more", (unsigned)(count - i)),
                        count - i) +
                    2;
            return;
        }
    }
}

/* Trouble comes first, since the end of the line may be left out. */
static void draw_state_legend(const struct piecemap *m, struct canvas *c, int x,
                              int y)
{
    struct grid_style style = m->style;
    struct legend l = {.c = c, .x = x, .y = y};

    style.only = NULL;
    if (style.takers != NULL) {
        l.x += canvas_text(c, x, y, c->width - x, ROLE_FRAME, _("Sent to")) + 2;
    }
    if (m->has_bad) {
        explain(&l, (struct grid_cell){'!', .role = ROLE_ERROR}, _("bad"), 0);
    }
    if (m->has_unheld) {
        explain(&l, (struct grid_cell){0, GLYPH_UNAVAILABLE, ROLE_ERROR, 0},
                _("nobody online"), 0);
    }
    if (m->has_reused && style.takers == NULL) {
        explain(&l, grid_reused_square(&style), _("reused"), 0);
    }
    explain_people(&l, &style);
    if (m->has_unknown && m->style.only == NULL && l.x > x) {
        explain(&l, grid_square(&style, NULL, 100), _("sender unknown"), 0);
    }
    if (m->kind == GRID_STATE && m->style.glows != NULL &&
        m->style.only == NULL) {
        const struct grid_cell flash = {0, GLYPH_BLOCK, ROLE_FLASH, 100};

        l.is_bare = false;
        if (!explain(&l, flash, _("just now"), 0)) {
            explain(&l, flash, _("new"), 0);
        }
    }
}

void piecemap_legend(const struct piecemap *m, struct canvas *c, int x, int y)
{
    const char *text = NULL;

    switch (m->kind) {
    case GRID_COPIES:
        if (c->width >= MAP_ROOMY) {
            canvas_sign(c, x, y, GLYPH_BLOCK, ROLE_HAVE);
            x += 2;
            text = _("have   1-9 copies others hold   + ten or more   "
                     "- nobody holds it   ! bad");
        } else {
            text = _("0-9 + copies of the rarest   - nobody has it");
        }
        break;
    case GRID_PERCENT:
        text = _(". nothing   1-9 tens of percent   # all");
        break;
    case GRID_SOURCES:
    case GRID_STATE:
    case GRID_KINDS:
        draw_state_legend(m, c, x, y);
        return;
    }
    canvas_text(c, x, y, c->width - x, ROLE_FRAME, text);
}

/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/terminal/draw.h"

#include <ctype.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "tui/terminal/key.h"
#include "util/mem.h"
#include "util/spelling.h"

enum { DRAW_FORMAT_MAX = 1024 /* bytes of one formatted line */ };

int draw_format(struct canvas *c, int x, int y, int room, enum theme_role role,
                const char *format, ...)
{
    char text[DRAW_FORMAT_MAX];
    va_list arguments;

    va_start(arguments, format);
    vsnprintf(text, sizeof(text), format, arguments);
    va_end(arguments);
    return canvas_text(c, x, y, room, role, text);
}

void draw_right(struct canvas *c, int end, int y, int room,
                enum theme_role role, const char *text)
{
    int width = cell_width(text);

    if (width > room) {
        width = room;
    }
    canvas_text(c, end - width, y, width, role, text);
}

/* Where in `text` the last characters of at most `room` columns start. */
static const char *tail_of(const char *text, int room)
{
    int skip = cell_width(text) - room;
    size_t length = strlen(text);

    while (length > 0 && skip > 0) {
        uint32_t character;
        int width;
        size_t bytes = cell_next(text, length, &character, &width);

        skip -= width;
        text += bytes;
        length -= bytes;
    }
    return text;
}

int draw_literal(struct canvas *c, int x, int y, int room, enum theme_role role,
                 const char *name)
{
    int head, used;

    if (name == NULL || room <= 0) {
        return 0;
    }
    if (cell_width(name) <= room) {
        return canvas_text(c, x, y, room, role, name);
    }
    head = room / 2;
    used = canvas_text(c, x, y, head, role, name);
    canvas_sign(c, x + used, y, GLYPH_CUT, role);
    used++;
    return used + canvas_text(c, x + used, y, room - used, role,
                              tail_of(name, room - used));
}

int draw_name(struct canvas *c, int x, int y, int room, enum theme_role role,
              const char *name)
{
    char *shown =
        name != NULL && strchr(name, '%') != NULL ? spelling_shown(name) : NULL;
    int used = draw_literal(c, x, y, room, role, shown != NULL ? shown : name);

    free(shown);
    return used;
}

int draw_cut(struct canvas *c, int x, int y, int room, enum theme_role role,
             const char *text)
{
    int used;

    if (text == NULL || room <= 0) {
        return 0;
    }
    if (cell_width(text) <= room) {
        return canvas_text(c, x, y, room, role, text);
    }
    used = canvas_text(c, x, y, room - 1, role, text);
    canvas_sign(c, x + used, y, GLYPH_CUT, role);
    return used + 1;
}

int draw_fingerprint(struct canvas *c, int x, int y, int head, int tail,
                     const char *hex)
{
    size_t length = hex == NULL ? 0 : strlen(hex);
    int i, at = x;

    if (hex == NULL || length < 2 * (size_t)(head + tail)) {
        return 0;
    }
    for (i = 0; i < head + tail; i++) {
        const char *byte = i < head
                               ? hex + 2 * i
                               : hex + length - 2 * (size_t)(head + tail - i);

        if (i == head) {
            canvas_sign(c, at++, y, GLYPH_CUT, ROLE_FRAME);
        } else if (i > 0) {
            canvas_put(c, at++, y, ':', ROLE_FRAME);
        }
        canvas_put(c, at++, y, (uint32_t)toupper((unsigned char)byte[0]),
                   ROLE_TEXT);
        canvas_put(c, at++, y, (uint32_t)toupper((unsigned char)byte[1]),
                   ROLE_TEXT);
    }
    return at - x;
}

void draw_horizontal(struct canvas *c, int x, int y, int width)
{
    int i;

    for (i = 0; i < width; i++) {
        canvas_sign(c, x + i, y, GLYPH_HORIZONTAL, ROLE_RULE);
    }
}

void draw_vertical(struct canvas *c, int x, int y, int height)
{
    int i;

    for (i = 0; i < height; i++) {
        canvas_sign(c, x, y + i, GLYPH_VERTICAL, ROLE_RULE);
    }
}

void draw_frame(struct canvas *c, int x, int y, int width, int height)
{
    int right = x + width - 1;
    int bottom = y + height - 1;

    draw_horizontal(c, x + 1, y, width - 2);
    draw_horizontal(c, x + 1, bottom, width - 2);
    draw_vertical(c, x, y + 1, height - 2);
    draw_vertical(c, right, y + 1, height - 2);
    canvas_sign(c, x, y, GLYPH_TOP_LEFT, ROLE_RULE);
    canvas_sign(c, right, y, GLYPH_TOP_RIGHT, ROLE_RULE);
    canvas_sign(c, x, bottom, GLYPH_BOTTOM_LEFT, ROLE_RULE);
    canvas_sign(c, right, bottom, GLYPH_BOTTOM_RIGHT, ROLE_RULE);
    /* What has a frame lies on top, and is in use. */
    for (int row = y; row <= bottom; row++) {
        canvas_paint(c, x, row, row == y || row == bottom ? width : 1,
                     ROLE_ACCENT);
        canvas_paint(c, right, row, 1, ROLE_ACCENT);
    }
}

void draw_title(struct canvas *c, int x, int y, int width,
                const struct draw_title *t)
{
    int right = t->right != NULL ? cell_width(t->right) : 0, used;

    if (width < 3) {
        return;
    }
    used = 2 + draw_cut(c, x + 1, y, width - 2, ROLE_TITLE, t->title);
    canvas_put(c, x, y, ' ', ROLE_TEXT);
    canvas_put(c, x + used - 1, y, ' ', ROLE_TEXT);
    if (right > 0 && used + right + 3 <= width) {
        draw_format(c, x + width - right - 2, y, right + 2, ROLE_FRAME, " %s ",
                    t->right);
    }
}

int draw_percent(uint64_t part, uint64_t whole)
{
    int percent;

    if (part >= whole) {
        return whole == 0 && part == 0 ? 0 : 100;
    }
    percent = (int)((double)part * 100.0 / (double)whole);
    if (percent > 99) {
        return 99;
    }
    return percent == 0 && part > 0 ? 1 : percent;
}

/* Returns the number of cells that a bar fills. */
static int draw_bar_cells(int width, int percent)
{
    int filled = (width * percent + 50) / 100;

    filled -= filled == width && percent < 100;
    return filled <= 0 && width > 0 && percent > 0 ? 1 : filled;
}

void draw_bar_in(struct canvas *c, int x, int y, int width, int percent,
                 enum theme_role role)
{
    const int filled = draw_bar_cells(width, percent);

    for (int i = 0; i < width; i++) {
        bool is_full = i < filled;

        canvas_sign(c, x + i, y,
                    is_full || canvas_has_tones(c) ? GLYPH_BLOCK : GLYPH_NONE,
                    is_full ? role : ROLE_EMPTY);
    }
}

void draw_bar(struct canvas *c, int x, int y, int width, uint64_t part,
              uint64_t whole)
{
    draw_bar_in(c, x, y, width, draw_percent(part, whole), ROLE_HAVE);
}

void draw_spark(struct canvas *c, int x, int y, int width,
                const uint64_t *samples, int count)
{
    uint64_t most = 1;
    int first = count > width ? count - width : 0;
    int i;

    for (i = first; i < count; i++) {
        most = samples[i] > most ? samples[i] : most;
    }
    for (i = first; i < count; i++) {
        int height = (int)((double)samples[i] * 7.0 / (double)most + 0.5);

        canvas_sign(c, x + i - first, y,
                    (enum glyph)(GLYPH_SPARK_1 + (height > 7 ? 7 : height)),
                    ROLE_HAVE);
    }
}

/* The average of the samples that column `i` of `width` stands for. */
static uint64_t column_of(const uint32_t *samples, int count, int width, int i)
{
    int first = i * count / width, end = (i + 1) * count / width, k;
    uint64_t sum = 0;

    end = end > first ? end : first + 1;
    for (k = first; k < end; k++) {
        sum += samples[k];
    }
    return sum / (uint64_t)(end - first);
}

uint64_t draw_graph(struct canvas *c, int x, int y, int width, int height,
                    const uint32_t *samples, int count)
{
    enum { STEPS = 8 };
    uint64_t most = 0;
    int i, row;

    for (i = 0; i < width; i++) {
        uint64_t value = column_of(samples, count, width, i);

        most = value > most ? value : most;
    }
    for (i = 0; i < width && most > 0; i++) {
        int level = (int)((double)column_of(samples, count, width, i) * height *
                              STEPS / (double)most +
                          0.5);

        for (row = 0; row < height && level > 0; row++, level -= STEPS) {
            canvas_sign(c, x + i, y + height - 1 - row,
                        (enum glyph)(GLYPH_SPARK_1 +
                                     (level > STEPS ? STEPS : level) - 1),
                        ROLE_HAVE);
        }
    }
    return most;
}

/* Chinese and the like have no blanks: a line may end beside every character
 * of two columns. */
struct character {
    uint32_t code;
    int columns;
};

/* Signs that belong to what is before them, and never begin a line. */
static bool closes(uint32_t code)
{
    static const uint32_t signs[] = {
        '!',    ')',    ',',    '.',    ':',    ';',    '?',    ']',
        '%',    '"',    0x2019, 0x201d, 0x2026, 0x3001, 0x3002, 0x3009,
        0x300b, 0x300d, 0x300f, 0x3011, 0xff01, 0xff05, 0xff09, 0xff0c,
        0xff0e, 0xff1a, 0xff1b, 0xff1f, 0xff3d};
    size_t i;

    for (i = 0; i < sizeof(signs) / sizeof(signs[0]); i++) {
        if (signs[i] == code) {
            return true;
        }
    }
    return false;
}

/* And those that never end one. */
static bool opens(uint32_t code)
{
    static const uint32_t signs[] = {'(',    '[',    '"',    0x2018,
                                     0x201c, 0x3008, 0x300a, 0x300c,
                                     0x300e, 0x3010, 0xff08, 0xff3b};
    size_t i;

    for (i = 0; i < sizeof(signs) / sizeof(signs[0]); i++) {
        if (signs[i] == code) {
            return true;
        }
    }
    return false;
}

static bool may_end_between(struct character a, struct character b)
{
    return b.code == ' ' ||
           ((a.columns > 1 || b.columns > 1) && a.code != ' ' &&
            b.columns > 0 && !opens(a.code) && !closes(b.code));
}

/* Bytes of `text` that go into a line of `width` columns, always some; a line
 * ends at a newline, else at a blank or between two characters that allow it,
 * else in the middle of a long word. */
static size_t line_length(const char *text, int width, size_t *skip)
{
    size_t length = strlen(text);
    size_t at = 0, end = 0;
    struct character last = {0, 0};
    int used = 0;

    *skip = 0;
    while (at < length && text[at] != '\n') {
        struct character next;
        size_t bytes =
            cell_next(text + at, length - at, &next.code, &next.columns);

        if (at > 0 && may_end_between(last, next)) {
            end = at;
        }
        if (used + next.columns > width && at > 0) {
            end = end > 0 ? end : at;
            *skip = text[end] == ' ' ? 1 : 0;
            return end;
        }
        last = next.columns > 0 ? next : last;
        used += next.columns;
        at += bytes;
    }
    *skip = text[at] == '\n' ? 1 : 0;
    return at;
}

int draw_wrapped(struct canvas *c, int x, int y, int width, int skip,
                 int height, enum theme_role role, const char *text)
{
    int lines = 0;

    if (width < 1 || text == NULL) {
        return 0;
    }
    while (*text != '\0') {
        size_t gap;
        size_t length = line_length(text, width, &gap);

        if (c != NULL && lines >= skip && lines - skip < height) {
            char *line = mem_strndup(text, length);

            canvas_text(c, x, y + lines - skip, width, role, line);
            free(line);
        }
        text += length + gap;
        lines++;
    }
    return lines;
}

int draw_wrapped_lines(int width, const char *text)
{
    return draw_wrapped(NULL, 0, 0, width, 0, 0, ROLE_TEXT, text);
}

void draw_chosen(struct canvas *c, int y, bool focused)
{
    canvas_put(c, 0, y,
               c->frameless ? '>' : glyph_character(c->tier, GLYPH_CHOSEN),
               ROLE_ACCENT);
    canvas_choose(c, y, focused ? ROLE_ROW : ROLE_ROW_IDLE);
}

bool draw_drop_clause(char *text)
{
    char *end = strrchr(text, ';');

    if (end == NULL || end[1] != ' ') {
        return false;
    }
    *end = '\0';
    return true;
}

int draw_clauses(struct canvas *c, int x, int y, int room, enum theme_role role,
                 const char *text)
{
    char *part = mem_strdup(text);
    int used;

    while (cell_width(part) > room && draw_drop_clause(part)) {
    }
    used = draw_cut(c, x, y, room, role, part);
    free(part);
    return used;
}

/* The bytes that name the key: one word, or two as in "Up Down Choose". */
static size_t key_length(const char *pair)
{
    size_t first = strcspn(pair, " ");
    const char *rest = pair + first + (pair[first] != '\0');
    size_t second = strcspn(rest, " ");
    int key = key_from_name(rest, second);

    return rest[second] != '\0' &&
                   (key == KEY_ARROW_DOWN || key == KEY_ARROW_RIGHT)
               ? first + 1 + second
               : first;
}

void draw_keys(struct canvas *c, int x, int y, const char *hint)
{
    while (*hint != '\0') {
        const char *gap = strstr(hint, "  ");
        size_t length = gap == NULL ? strlen(hint) : (size_t)(gap - hint);
        char *pair = mem_strndup(hint, length);
        size_t key = strcspn(pair, " ");
        int width = cell_text_width(pair, length);

        if (x + width <= c->width) {
            canvas_text(c, x, y, width, ROLE_FRAME, pair);
            canvas_text(c, x, y, cell_text_width(pair, key_length(pair)),
                        ROLE_KEY, pair);
            canvas_hit_key(c, x, y, width, key_from_name(pair, key));
            x += width + 2;
        }
        free(pair);
        hint += length;
        hint += strspn(hint, " ");
    }
}

/* SPDX-License-Identifier: MIT */
/* A page at any size: in the middle of a large screen; on a small one without
 * its blank rows, and scrolled. */
#include "config.h"

#include "tui/page/page.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "tui/terminal/cell.h"
#include "tui/terminal/draw.h"
#include "tui/ui/newcomer.h"
#include "tui/ui/notice.h"
#include "tui/ui/setup.h"
#include "tui/ui/ui.h"
#include "tui/widget/dialog.h"
#include "tui/terminal/key.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"

enum {
    PAGE_MARGIN = 3, /* columns */
    PAGE_LABELS = 16,
    PAGE_NARROW = 60,
    PAGE_LETTERS = 2048, /* of a text with its values */
};

/* How much is left out. */
enum squeeze { SQUEEZE_NOTHING, SQUEEZE_DOUBLES, SQUEEZE_BLANKS };

/* ---- Texts -------------------------------------------------------------- */

struct letters {
    struct letter {
        const char *bytes; /* with the marks that follow it */
        size_t size;
        int width;
        enum theme_role role;
    } at[PAGE_LETTERS];
    int count, width;
};

static void add_letters(struct letters *out, const char *text, size_t length,
                        enum theme_role role)
{
    while (length > 0 && out->count < PAGE_LETTERS) {
        struct letter l = {.bytes = text, .role = role};
        struct letter *last = &out->at[out->count > 0 ? out->count - 1 : 0];
        uint32_t character;

        l.size = cell_next(text, length, &character, &l.width);
        if (l.width > 0) {
            out->at[out->count++] = l;
        } else if (out->count > 0 && last->bytes + last->size == text) {
            last->size += l.size;
        }
        out->width += l.width;
        text += l.size;
        length -= l.size;
    }
}

static void spell(struct page *p, const char *text, struct letters *out)
{
    static const char marks[] = "*~^`{";
    static const enum theme_role roles[] = {ROLE_TITLE, ROLE_FRAME,
                                            ROLE_WARNING, ROLE_HAVE};
    enum theme_role role = ROLE_TEXT;

    out->count = out->width = 0;
    while (text != NULL && *text != '\0') {
        size_t length = strcspn(text, marks);

        add_letters(out, text, length, role);
        text += length;
        if (*text == '{') {
            char *name = mem_strndup(text + 1, strcspn(text + 1, "}"));
            const char *value = page_get(p, name);

            /* A plain name may be that of a group to which I am invited. */
            if (strcmp(name, "group") == 0 && strchr(value, '@') != NULL) {
                value = model_group_title(&p->ui->model, value);
            }
            add_letters(out, value, strlen(value), role);
            text += 1 + strlen(name);
            free(name);
        } else if (*text != '\0') {
            enum theme_role marked = roles[strchr(marks, *text) - marks];

            role = role == marked ? ROLE_TEXT : marked;
        }
        text += *text != '\0';
    }
}

static int width_of(struct page *p, const char *text)
{
    struct letters l;

    spell(p, text, &l);
    return l.width;
}

/* Where the row that begins at `from` ends: at a blank, or between wide
 * letters, whose languages have no blanks. */
static int row_end(const struct letters *l, int from, int width)
{
    int end = from;

    for (int i = from; i < l->count; i++) {
        end = l->at[i].bytes[0] == ' ' || l->at[i].width > 1 ? i : end;
        width -= l->at[i].width;
        if (width < 0 && i > from) {
            return end > from ? end : i;
        }
    }
    return l->count;
}

/* Returns its rows, one at least. */
static int put_text(struct page *p, struct canvas *c, int x, int y, int width,
                    const char *text)
{
    struct letters l;
    int rows = 0;

    spell(p, text, &l);
    for (int i = 0; i < l.count; rows++) {
        for (int end = row_end(&l, i, width), at = x; i < end; i++) {
            char one[16];

            snprintf(one, sizeof one, "%.*s", (int)l.at[i].size, l.at[i].bytes);
            canvas_text(c, at, y + rows, l.at[i].width, l.at[i].role, one);
            at += l.at[i].width;
        }
        while (i < l.count && l.at[i].bytes[0] == ' ') {
            i++;
        }
    }
    return rows > 0 ? rows : 1;
}

static const char *translated(const char *text)
{
    return text == NULL || text[0] == '\0' ? text : intl_in_context(text);
}

/* ---- Lines -------------------------------------------------------------- */

struct pen {
    struct page *page;
    struct canvas canvas;
    int x, y;
    int keys, labels; /* columns of them */
    bool is_narrow;
    enum squeeze squeeze;
    int focus_end; /* the row below the line that has the focus */
};

static int room(const struct pen *n)
{
    return n->canvas.width - n->x;
}

static int put(struct pen *n, int width, const char *text)
{
    return put_text(n->page, &n->canvas, n->x, n->y, width, text);
}

static void put_bracket(struct pen *n, const struct page_line *l, char sign)
{
    canvas_put(&n->canvas, n->x++, n->y, (uint32_t)sign,
               n->page->focus == l     ? ROLE_HAVE
               : l->kind == PAGE_FIELD ? ROLE_FRAME
                                       : ROLE_TEXT);
}

static void put_field(struct pen *n, const struct page_line *l)
{
    struct edit *e = page_edit(n->page, l->name);
    bool focused = n->page->focus == l;
    bool is_bare = (l->flags & PAGE_QUIET) != 0 && !focused;
    int width = l->width < room(n) - 2 ? l->width : room(n) - 2;
    struct canvas inside = canvas_inside(&n->canvas, n->x + 1, n->y, width, 1);

    if (width < 2) {
        return;
    }
    e->secret = (l->flags & PAGE_SECRET) != 0;
    put_bracket(n, l, is_bare ? ' ' : '[');
    if (!focused && !e->secret) {
        int used = draw_literal(&inside, 0, 0, width, ROLE_TEXT, e->text);

        width = is_bare ? used : width;
    } else {
        edit_draw(e, &inside, 0, 0, width, focused);
        canvas_highlight(&inside, 0, 0, width, THEME_BOLD);
    }
    if (e->length == 0) {
        put_text(n->page, &inside, 0, 0, width, translated(l->empty));
    }
    n->x += width;
    put_bracket(n, l, is_bare ? ' ' : ']');
    n->x += 2;
}

static void put_switch(struct pen *n, const struct page_line *l)
{
    bool is_radio = l->kind == PAGE_RADIO;
    const char *signs = is_radio ? "(o)" : "[x]";
    bool on = is_radio ? strcmp(page_get(n->page, "chosen"), l->name) == 0
                       : page_has(n->page, l->name);

    if (n->page->focus == l) {
        canvas_cursor(&n->canvas, n->x + 1, n->y, true);
    }
    put_bracket(n, l, signs[0]);
    put_bracket(n, l, (char)(on ? signs[1] : ' '));
    put_bracket(n, l, signs[2]);
    n->x++;
}

/* On a narrow screen, what must be read in one piece goes below its label. */
static void put_front(struct pen *n, const struct page_line *l)
{
    bool is_text = l->kind == PAGE_TEXT || l->kind == PAGE_CHECK;

    if (l->keys != NULL) {
        put(n, n->keys, l->keys);
        n->x += n->keys;
    }
    if (l->label == NULL) {
        return;
    }
    put(n, n->labels, translated(l->label));
    if (n->is_narrow &&
        (l->kind == PAGE_RADIO ||
         width_of(n->page, translated(is_text ? l->text : l->empty)) >
             room(n) - n->labels)) {
        n->y += l->label[0] != '\0';
        n->x++;
    } else {
        n->x += n->labels;
    }
}

/* Returns the rows from the pen on. */
static int put_rest(struct pen *n, const struct page_line *l)
{
    const char *text = translated(l->text);

    if (l->kind == PAGE_DONE) {
        notice_draw_sign(&n->canvas, n->x, n->y, NOTICE_DONE);
        n->x += 2;
    } else if (l->kind == PAGE_CHECK || l->kind == PAGE_RADIO) {
        put_switch(n, l);
    } else if (l->kind == PAGE_FIELD) {
        put_field(n, l);
    }
    if (l->kind == PAGE_RADIO && l->width > 0) {
        put(n, room(n), text);
        n->x += width_of(n->page, text) + 1;
        put_field(n, l);
        return 1;
    }
    if (l->name != NULL && l->kind != PAGE_CHECK && text != NULL &&
        (n->is_narrow ||
         (room(n) < PAGE_LABELS && width_of(n->page, text) > room(n)))) {
        char *first = mem_strndup(text, strcspn(text, "~")); /* no remark */

        put(n, PAGE_COLUMNS, first);
        free(first);
        return 1;
    }
    return put(n,
               l->name == NULL && l->width > 0 && l->width < room(n) ? l->width
                                                                     : room(n),
               text);
}

static void put_line(struct pen *n, const struct page_line *l)
{
    int top = n->y, rows;

    n->x = n->is_narrow ? 0 : l->indent;
    put_front(n, l);
    rows = put_rest(n, l);
    n->y += rows;
    if (l->key != 0 && n->page->focus == l) {
        for (int y = top; y < n->y; y++) {
            canvas_ground(&n->canvas, 0, y, n->canvas.width, ROLE_ROW);
        }
        canvas_cursor(&n->canvas, 0, top, false);
    }
    if (l->name != NULL) {
        canvas_hit(&n->canvas, 0, top, n->canvas.width, n->y - top, HIT_PART,
                   (int)(l - n->page->table->lines), 0);
    }
    n->focus_end = n->page->focus == l ? n->y : n->focus_end;
}

/* Returns the row below the last. */
static int put_lines(struct pen *n, int y)
{
    int blanks = 0;

    n->y = y;
    for (const struct page_line *l = n->page->table->lines; l->kind != PAGE_END;
         l++) {
        if (l->kind >= PAGE_HEAD || !page_shows(n->page, l) ||
            (n->is_narrow && (l->flags & PAGE_EXTRA) != 0)) {
            continue;
        }
        if (l->kind == PAGE_BLANK) {
            blanks++;
            continue;
        }
        if (n->squeeze == SQUEEZE_NOTHING) {
            n->y += n->y == y ? 1 : blanks < 2 ? blanks : 2;
        } else if (n->squeeze == SQUEEZE_DOUBLES) {
            n->y += blanks > 0;
        }
        blanks = 0;
        put_line(n, l);
    }
    return n->y;
}

static void measure_columns(struct pen *n)
{
    const struct page_table *t = n->page->table;

    n->labels = n->is_narrow ? 0 : t->labels > 0 ? t->labels : PAGE_LABELS;
    for (const struct page_line *l = t->lines; l->kind != PAGE_END; l++) {
        int keys = width_of(n->page, l->keys) + 2;
        int label =
            width_of(n->page, translated(l->label)) + (n->is_narrow ? 1 : 2);

        n->keys = keys > n->keys ? keys : n->keys;
        n->labels = label > n->labels ? label : n->labels;
    }
}

/* Returns whether more follows below. */
static bool draw_lines(struct page *p, const struct canvas *body,
                       bool is_narrow)
{
    struct pen n = {.page = p,
                    .canvas = canvas_inside(body, 0, 0, body->width, 0),
                    .is_narrow = is_narrow};
    int hidden;

    measure_columns(&n);
    while (put_lines(&n, 0) > body->height && n.squeeze < SQUEEZE_BLANKS) {
        n.squeeze++;
    }
    hidden = n.y - body->height;
    if (p->focus != NULL && !p->is_scrolled) {
        p->top = n.focus_end - body->height;
    }
    p->top = p->top > hidden ? hidden : p->top;
    p->top = p->top < 0 ? 0 : p->top;
    n.canvas = *body;
    put_lines(&n, -p->top);
    return p->top < hidden;
}

/* ---- Around them -------------------------------------------------------- */

static void draw_head(struct page *p, struct canvas *c, bool has_more)
{
    struct canvas row = canvas_inside(c, 0, 0, c->width, 1);
    const char *head = page_text(p, PAGE_HEAD);
    const struct row_group *g =
        page_has(p, "line") ? model_group(&p->ui->model, page_get(p, "group"))
                            : NULL;
    const char *host =
        g != NULL && g->tracker != NULL ? g->tracker : page_get(p, "host");
    char *label = p->ui->setup->is_demo ? mem_strdup(_("DEMO"))
                                        : newcomer_tracker_label(host);
    bool is_up = model_is_connected(&p->ui->model);
    bool is_offer = !is_up && text_equal(host, p->ui->setup->local_tracker);
    int x = 3 + canvas_text(c, 1, 0, c->width, ROLE_FRAME, "p2ptui");
    int left = c->width - x - width_of(p, head) - 5;

    put_text(p, &row, x, 0, c->width - x, head);
    if (has_more) {
        const char *more = _("PgDn More");

        draw_right(c, c->width - 3, 0, left, ROLE_FRAME,
                   cell_width(more) <= left ? more : "");
        canvas_sign(c, c->width - 2, 0, GLYPH_DOWN, ROLE_FRAME);
    } else if (host[0] != '\0' && !is_offer && cell_width(label) <= left) {
        draw_right(c, c->width - 4, 0, left, ROLE_TEXT, label);
        canvas_sign(c, c->width - 2, 0, is_up ? GLYPH_LIT : GLYPH_UNLIT,
                    is_up ? ROLE_HAVE : ROLE_FRAME);
    }
    free(label);
}

/* Pairs of a key and its words, as far as they end before `end`. Returns the
 * column behind them. */
static int draw_pairs(struct page *p, struct canvas *c, int x, int end,
                      const char *pairs)
{
    while (pairs != NULL && *pairs != '\0') {
        const char *gap = strstr(pairs, "  ");
        int length = (int)(gap == NULL ? strlen(pairs) : (size_t)(gap - pairs));
        int key = (int)strcspn(pairs, " ");
        char *text =
            mem_printf("*%.*s*~%.*s~", key, pairs, length - key, pairs + key);
        int width = width_of(p, text);

        if (x + width <= end) {
            put_text(p, c, x, c->height - 1, width, text);
            canvas_hit_key(c, x, c->height - 1, width,
                           key_from_name(pairs, (size_t)key));
            x += width + 2;
        }
        free(text);
        pairs += length;
        pairs += strspn(pairs, " ");
    }
    return x;
}

/* Returns its rows: what is said is never cut. */
static int draw_foot(struct page *p, struct canvas *c)
{
    struct canvas nowhere = canvas_inside(c, 0, 0, 0, 0);
    const char *help =
        page_has(p, "may_quit") ? _("? Help  q Quit") : _("? Help");
    bool is_news = page_has(p, "said");
    const char *text = is_news                  ? "{said}"
                       : p->dialog->busy        ? _("One moment ...")
                       : c->width < PAGE_NARROW ? NULL
                                                : page_text(p, PAGE_SAYS);
    int rows =
        text == NULL ? 0 : put_text(p, &nowhere, 0, 0, c->width - 3, text);
    int x = c->width - 1 - cell_width(help), y = c->height - 1 - rows;
    /* The way out comes before keys that the page itself shows. */
    int end = page_has(p, "may_quit") ? x - 2 : c->width;

    page_set_flag(p, "narrow", c->width < PAGE_NARROW);
    if (draw_pairs(p, c, 1, end,
                   page_is_on_choice(p)
                       ? _("Enter Select  {up}{down} Choose  Esc Back")
                       : page_text(p, PAGE_KEYS)) <= x &&
        page_text(p, PAGE_HELP) != NULL) {
        draw_pairs(p, c, x, c->width, help);
    }
    if (text != NULL) {
        notice_draw_sign(c, 1, y, is_news ? p->level : NOTICE_INFO);
        put_text(p, c, 3, y, c->width - 3, text);
    }
    return 1 + rows;
}

static void name_signs(struct page *p, enum glyph_tier tier)
{
    static const struct {
        const char *name;
        enum glyph sign;
    } signs[] = {{"up", GLYPH_UP},     {"down", GLYPH_DOWN},
                 {"left", GLYPH_LEFT}, {"right", GLYPH_RIGHT},
                 {"tick", GLYPH_DONE}, {"cross", GLYPH_FAILED},
                 {"dot", GLYPH_NONE}};

    for (size_t i = 0; i < sizeof signs / sizeof signs[0]; i++) {
        char text[5] = "";

        text_encode(glyph_character(tier, signs[i].sign), text);
        page_set(p, signs[i].name, text);
    }
}

void page_draw(struct page *p, struct canvas *c, bool has_foot)
{
    int width = c->width < PAGE_COLUMNS ? c->width : PAGE_COLUMNS;
    int margin = width < PAGE_NARROW ? 1 : PAGE_MARGIN;
    int top = 1 + (c->height > PAGE_ROWS ? (c->height - PAGE_ROWS) / 3 : 0);
    struct canvas body;

    name_signs(p, c->tier);
    page_update(p);
    body = canvas_inside(c, (c->width - width) / 2 + margin, top,
                         width - margin - 1,
                         c->height - top - (has_foot ? draw_foot(p, c) : 2));
    if (p->table->draw != NULL) {
        p->table->draw(p, &body);
    }
    draw_head(p, c, draw_lines(p, &body, width < PAGE_NARROW));
}

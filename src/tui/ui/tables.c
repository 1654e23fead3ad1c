/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/ui/tables.h"

#include <stdlib.h>
#include <string.h>

#include "tui/terminal/cell.h"
#include "tui/terminal/draw.h"
#include "tui/terminal/key.h"
#include "tui/ui/ui.h"
#include "tui/widget/edit.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"

enum { TABLES_FILTER_MAX = 255 /* bytes; no name is longer */ };

struct tables *tables_new(const struct view_ops *view)
{
    struct tables *v = mem_calloc(1, view->size);

    v->view = view;
    v->focus = view->focus;
    v->sort = view->sort;
    v->layout = LAYOUT_LARGE;
    v->marks = map_new();
    return v;
}

void tables_free(struct tables *v)
{
    int pane;

    if (v->view->free != NULL) {
        v->view->free(v);
    }
    for (pane = 0; pane < TABLES_MAX; pane++) {
        struct table *t = &v->table[pane];

        if (t->rows != t->kept.rows) {
            free(t->rows);
        }
        rowlist_close(&t->kept);
        free(t->kept_filter);
        free(t->kept_key);
        free(t->key);
    }
    map_free(v->marks, NULL);
    free(v->filter);
    free(v);
}

struct tables *tables_of(const struct ui *ui)
{
    return ui->view_state[ui->view_id];
}

/* ---- What is listed --------------------------------------------------- */

static const void *row_at(const struct ui *ui, const struct pane *p, size_t n)
{
    const struct rows *r;

    if (p->row != NULL) {
        return p->row(ui, n);
    }
    r = model_rows(&ui->model, p->kind);
    return n < r->count ? rows_at(r, n) : NULL;
}

static bool has_list(const struct pane *p)
{
    return p->kind != ROWS_NONE || p->row != NULL || p->source != NULL;
}

static const char *text_at(const void *row, size_t offset)
{
    return *(const char *const *)((const char *)row + offset);
}

static bool matches(const struct pane *p, const void *row, const char *text)
{
    return list_matches(text_at(row, p->name), text) ||
           (p->more != 0 && list_matches(text_at(row, p->more), text));
}

/* A list as it is wanted now. */
struct table_view {
    const struct ui *ui;
    const struct tables *tables;
    const struct pane *pane;
    int column;
    bool reverse;
};

static bool is_shown(const struct table_view *o, const void *row)
{
    const struct pane *p = o->pane;

    return ((p->key != NULL && p->source == NULL) ||
            text_at(row, p->name) != NULL) &&
           (p->shows == NULL || p->shows(o->ui, row));
}

static bool passes_filter(const struct table_view *o, const void *row)
{
    return !o->pane->filtered || o->tables->filter == NULL ||
           matches(o->pane, row, o->tables->filter);
}

static int compare_rows(const void *arg, const void *a, const void *b)
{
    const struct table_view *o = arg;
    int order = o->pane->compare(a, b, o->column);

    return o->reverse ? -order : order;
}

static int compare(const void *left, const void *right, void *arg)
{
    return compare_rows(arg, *(const void *const *)left,
                        *(const void *const *)right);
}

static char *key_of(const struct pane *p, const void *row)
{
    return row == NULL || p->placed ? NULL
           : p->key != NULL         ? p->key(row)
                                    : mem_strdup(text_at(row, p->name));
}

/* Keep who stands in the chosen row; true when it is another one. */
static bool note_chosen(struct tables *v, int pane)
{
    struct table *t = &v->table[pane];
    char *key = key_of(&v->view->panes[pane], tables_chosen(v, pane));
    bool same = text_equal(key, t->key);

    free(t->key);
    t->key = key;
    mem_set_string(&t->kept_key, key);
    return !same;
}

/* What was chosen is in another row now; when it is gone its neighbour takes
 * its place. A long list has followed its row, unless that has changed. */
static bool keep_chosen(struct tables *v, int pane)
{
    const struct pane *p = &v->view->panes[pane];
    struct table *t = &v->table[pane];
    bool is_followed = p->source != NULL && text_equal(t->key, t->kept_key);
    int i, row = t->list.row < 0 ? 0 : t->list.row;

    for (i = 0; i < t->count && t->key != NULL; i++) {
        int at = (row + i) % t->count;
        char *key;
        bool found;

        if (i > 0 && is_followed &&
            !rowlist_slot(&t->kept, t->rows[at])->is_fresh) {
            continue;
        }
        key = key_of(p, t->rows[at]);
        found = text_equal(key, t->key);
        free(key);
        if (found) {
            t->list.row = at;
            break;
        }
    }
    list_clamp(&t->list, t->count);
    return note_chosen(v, pane);
}

static void refill_short(struct table_view *o, struct table *t)
{
    int count = 0, more;
    const void *row;

    for (size_t n = 0; (row = row_at(o->ui, o->pane, n)) != NULL; n++) {
        if (!is_shown(o, row) || !passes_filter(o, row)) {
            continue;
        }
        if (count == t->room) {
            t->room = t->room * 2 + 16;
            t->rows = mem_resize(t->rows, (size_t)t->room, sizeof(*t->rows));
        }
        t->rows[count++] = row;
    }
    more = count - t->count;
    t->count = count;
    if (o->pane->compare != NULL && count > 1) {
        qsort_r(t->rows, (size_t)count, sizeof(*t->rows), compare, o);
    }
    if (o->pane->placed && t->list.row > 0 && more > 0) {
        /* Who reads further down stays on the line that is read. */
        t->list.row += more;
        t->list.top += more;
    }
}

static void sift(const void *arg, const void *row, struct rowlist_slot *slot)
{
    const struct table_view *o = arg;

    if (o->pane->sift != NULL) {
        o->pane->sift(o->ui, row, slot);
    } else {
        slot->matches = passes_filter(o, row);
    }
}

static void judge(const void *arg, const void *row, struct rowlist_slot *slot)
{
    const struct table_view *o = arg;

    slot->is_shown = is_shown(o, row);
    if (!slot->is_shown) {
        return;
    }
    sift(o, row, slot);
    slot->is_marked = tables_is_marked(
        o->tables, (int)(o->pane - o->tables->view->panes), row);
    if (o->pane->weigh != NULL) {
        slot->weight = o->pane->weigh(o->ui, row);
    }
}

static void refill_long(const struct table_view *o, struct table *t)
{
    struct rowlist_source source = o->pane->source(o->ui);
    struct rowlist_rules rules = {
        .judge = judge,
        .sift = sift,
        .compare = compare_rows,
        .arg = o,
        .has_new_order =
            t->kept_sort != o->column || t->kept_reverse != o->reverse,
        .has_new_filter =
            t->needs_sifting || !text_equal(t->kept_filter, o->tables->filter)};
    int top = 0;

    /* Without a choice there is no row to follow. */
    rowlist_update(&t->kept, &source, &rules,
                   t->key != NULL ? &t->list.row : &top);
    t->rows = t->kept.rows;
    t->count = (int)t->kept.count;
    t->needs_sifting = false;
    t->kept_sort = o->column;
    t->kept_reverse = o->reverse;
    mem_set_string(&t->kept_filter, o->tables->filter);
}

bool tables_refill(const struct ui *ui, struct tables *v, int pane)
{
    const struct pane *p = &v->view->panes[pane];
    const bool is_usual = p->has_usual_order && !v->was_sorted;
    struct table_view o = {ui, v, p, p->sorted && !is_usual ? v->sort : -1,
                           p->sorted && v->reverse};

    if (p->source != NULL) {
        refill_long(&o, &v->table[pane]);
    } else {
        refill_short(&o, &v->table[pane]);
    }
    return keep_chosen(v, pane);
}

void tables_update(struct ui *ui, struct tables *v, int first)
{
    int pane;

    for (pane = first; pane < v->view->pane_count; pane++) {
        if (has_list(&v->view->panes[pane]) && tables_refill(ui, v, pane) &&
            v->view->moved != NULL) {
            v->view->moved(ui, pane);
        }
    }
    if (v->view->settled != NULL) {
        v->view->settled(ui);
    }
}

/* ---- What is chosen --------------------------------------------------- */

int tables_row_of(const struct tables *v, int pane, const void *row)
{
    int at = v->table[pane].count - 1;

    while (at >= 0 && v->table[pane].rows[at] != row) {
        at--;
    }
    return at;
}

const void *tables_chosen(const struct tables *v, int pane)
{
    const struct table *t = &v->table[pane];

    return t->list.row < 0 || t->list.row >= t->count ? NULL
                                                      : t->rows[t->list.row];
}

int tables_position(const struct tables *v, int pane, int *count)
{
    const struct table *t = &v->table[pane];
    char *first =
        t->count > 0 ? key_of(&v->view->panes[pane], t->rows[0]) : NULL;
    int skipped = text_equal(first, TABLES_UP) ? 1 : 0;

    free(first);
    *count = t->count - skipped;
    return t->list.row + 1 - skipped;
}

void tables_choose(struct ui *ui, struct tables *v, int pane, const char *key)
{
    char *copy;

    v->table[pane].was_chosen = true;
    if (text_equal(v->table[pane].key, key)) {
        return;
    }
    copy = mem_strdup(key);
    free(v->table[pane].key);
    v->table[pane].key = copy;
    if (v->view->moved != NULL) {
        v->view->moved(ui, pane);
    }
    tables_update(ui, v, pane);
}

static void unmark(struct tables *v)
{
    if (map_count(v->marks) == 0) {
        return;
    }
    map_free(v->marks, NULL);
    v->marks = map_new();
    for (int pane = 0; pane < TABLES_MAX; pane++) {
        rowlist_unmark(&v->table[pane].kept);
    }
}

void tables_forget(struct tables *v, int pane)
{
    struct table *t = &v->table[pane];

    if (v->view->panes[pane].marked) {
        unmark(v);
    }
    free(t->key);
    t->key = NULL;
    mem_set_string(&t->kept_key, NULL);
    t->was_chosen = false;
    t->generation++;
    t->list = (struct list){.page = t->list.page};
}

void tables_choose_row(struct ui *ui, struct tables *v, int pane, int row)
{
    v->table[pane].list.row = row;
    v->table[pane].was_chosen = true;
    if (note_chosen(v, pane) && v->view->moved != NULL) {
        v->view->moved(ui, pane);
        tables_update(ui, v, pane + 1);
    }
}

/* ---- Marks ------------------------------------------------------------ */

bool tables_is_marked(const struct tables *v, int pane, const void *row)
{
    char *key;
    bool marked;

    if (!v->view->panes[pane].marked || map_count(v->marks) == 0) {
        return false;
    }
    key = key_of(&v->view->panes[pane], row);
    marked = map_get_text(v->marks, key) != NULL;
    free(key);
    return marked;
}

static void set_mark(struct tables *v, const void *row, bool on)
{
    const struct pane *p = &v->view->panes[v->focus];
    char *key = key_of(p, row);

    on = on && !text_equal(key, TABLES_UP);
    if (on) {
        map_put_text(v->marks, key, v);
    } else {
        map_remove_text(v->marks, key);
    }
    if (p->source != NULL) {
        rowlist_slot(&v->table[v->focus].kept, row)->is_marked = on;
    }
    free(key);
}

static void toggle_mark(struct tables *v, const void *row)
{
    set_mark(v, row, !tables_is_marked(v, v->focus, row));
    rowlist_collect(&v->table[v->focus].kept);
}

static void mark_all(struct tables *v, bool on)
{
    struct table *t = &v->table[v->focus];

    unmark(v);
    for (int i = 0; on && i < t->count; i++) {
        set_mark(v, t->rows[i], true);
    }
    rowlist_collect(&t->kept);
}

const void *tables_marked(const struct tables *v, int pane, size_t *cursor)
{
    const struct table *t = &v->table[pane];

    if (v->view->panes[pane].source != NULL) {
        return *cursor < t->kept.marked_count ? t->kept.marked[(*cursor)++]
                                              : NULL;
    }
    while (*cursor < (size_t)t->count) {
        const void *row = t->rows[(*cursor)++];

        if (tables_is_marked(v, pane, row)) {
            return row;
        }
    }
    return NULL;
}

void tables_drop_marks(struct tables *v, int pane)
{
    struct map *kept = map_new();
    const void *row;
    size_t cursor = 0;

    while ((row = tables_marked(v, pane, &cursor)) != NULL) {
        char *key = key_of(&v->view->panes[pane], row);

        map_put_text(kept, key, v);
        free(key);
    }
    map_free(v->marks, NULL);
    v->marks = kept;
}

/* ---- Drawing ---------------------------------------------------------- */

bool tables_has_focus(const struct ui *ui, int pane)
{
    return tables_of(ui)->focus == pane;
}

void tables_draw_chosen(const struct ui *ui, int pane, struct canvas *c, int y)
{
    const struct pane *p = &tables_of(ui)->view->panes[pane];
    bool focused = tables_has_focus(ui, pane);

    if (!focused && !p->bold) {
        return;
    }
    if (c->width >= p->sign_from) {
        draw_chosen(c, y, focused);
    } else {
        canvas_choose(c, y, focused ? ROLE_ROW : ROLE_ROW_IDLE);
    }
    if (focused) {
        canvas_cursor(c, 0, y, false);
    }
}

void tables_draw_mark(const struct ui *ui, int pane, struct canvas *c, int y,
                      const void *row)
{
    const struct tables *v = tables_of(ui);

    if (tables_is_marked(v, pane, row)) {
        canvas_put(c, v->layout >= LAYOUT_NARROW ? 1 : 0, y, '+', ROLE_WARNING);
    }
}

int tables_scroll(struct ui *ui, int pane, struct canvas *c)
{
    struct table *t = &tables_of(ui)->table[pane];

    list_scroll(&t->list, t->count, c->height);
    t->y = c->y;
    canvas_hit_rows(c, 0, 0, c->width, c->height, pane, t->list.top);
    return t->count - t->list.top < c->height ? t->count - t->list.top
                                              : c->height;
}

void tables_draw(struct ui *ui, int pane, struct canvas *c,
                 tables_draw_cb *draw)
{
    const struct table *t = &tables_of(ui)->table[pane];
    int lines = tables_scroll(ui, pane, c);

    for (int y = 0; y < lines; y++) {
        draw(ui, c, y, pane, t->rows[t->list.top + y]);
        if (t->list.top + y == t->list.row) {
            tables_draw_chosen(ui, pane, c, y);
        }
    }
}

/* ---- Keys and clicks -------------------------------------------------- */

/* The pane whose list moves while `pane` has the focus. */
static int moved_by(const struct tables *v, int pane)
{
    return has_list(&v->view->panes[pane]) ? pane : 0;
}

bool tables_key(struct ui *ui, int key)
{
    struct tables *v = tables_of(ui);
    const struct pane *p = &v->view->panes[v->focus];
    int pane = moved_by(v, v->focus);
    struct list l = v->table[pane].list;
    size_t cursor = 0;

    if (p->press != NULL && p->press(ui, key)) {
        return true;
    }
    if (p->press != NULL && !has_list(p)) {
        return false;
    }
    if (p->marked && key == KEY_SPACE && tables_chosen(v, pane) != NULL) {
        toggle_mark(v, tables_chosen(v, pane));
        key = KEY_ARROW_DOWN;
    } else if (p->marked && (key == '*' ||
                             (key == 'u' && tables_marked(v, pane, &cursor)))) {
        mark_all(v, key == '*');
        return true;
    }
    if (!list_key(&l, key, v->table[pane].count)) {
        return false;
    }
    tables_choose_row(ui, v, pane, l.row);
    return true;
}

void tables_click(struct ui *ui, int pane, int row, int column)
{
    struct tables *v = tables_of(ui);

    if (v->view->panes[pane].is_away != NULL &&
        v->view->panes[pane].is_away(v)) {
        return;
    }
    v->focus = pane;
    if (v->view->panes[pane].click != NULL && row >= 0) {
        v->view->panes[pane].click(ui, row, column);
    } else if (row >= 0 && row < v->table[pane].count) {
        tables_choose_row(ui, v, pane, row);
    }
}

uint64_t tables_row_id(const struct ui *ui, int pane, int row)
{
    const struct tables *v = tables_of(ui);
    const struct table *t = &v->table[pane];
    char *key;
    uint64_t id;

    if (row >= t->count) {
        return HIT_NO_ID;
    }
    /* A notice has no key, but keeps its address in the model's ring. */
    key = v->view->panes[pane].placed
              ? mem_printf("%p", t->rows[row])
              : key_of(&v->view->panes[pane], t->rows[row]);
    id = hit_id(hit_id(t->generation, NULL), key);
    free(key);
    return id;
}

/* ---- Going about ------------------------------------------------------ */

static bool can_focus(const struct tables *v, int pane)
{
    return v->view->panes[pane].contexts != 0 &&
           (v->view->panes[pane].is_away == NULL ||
            !v->view->panes[pane].is_away(v)) &&
           v->view->panes[pane].least <= v->layout;
}

void tables_fit(struct tables *v, int width, int height)
{
    bool is_low = v->view->fits_low && height >= LAYOUT_LOW_FROM &&
                  height < LAYOUT_ROWS_FROM;

    v->layout = layout_for(width, is_low ? LAYOUT_ROWS_FROM : height);
    v->wide = width >= LAYOUT_WIDE_FROM;
    if (!can_focus(v, v->focus)) {
        for (v->focus = 0; !can_focus(v, v->focus); v->focus++) {
        }
    }
}

unsigned tables_contexts(const struct ui *ui)
{
    const struct tables *v = tables_of(ui);

    return v->view->panes[v->focus].contexts |
           (v->view->contexts != NULL ? v->view->contexts(ui) : 0);
}

void tables_unmark(struct ui *ui)
{
    mark_all(tables_of(ui), false);
}

void tables_next_pane(struct ui *ui, int step)
{
    struct tables *v = tables_of(ui);

    do {
        v->focus =
            (v->focus + v->view->pane_count + step) % v->view->pane_count;
    } while (!can_focus(v, v->focus));
}

void tables_zoom(struct ui *ui)
{
    tables_of(ui)->alone = !tables_of(ui)->alone;
}

bool tables_find(struct ui *ui, const char *text, int step)
{
    struct tables *v = tables_of(ui);
    int i, row, pane = moved_by(v, v->focus);
    const struct table *t;

    for (i = 0; i < v->view->pane_count; i++) {
        pane = v->view->panes[i].searched ? i : pane;
    }
    t = &v->table[pane];
    row = t->list.row < 0 ? 0 : t->list.row;
    for (i = 0; i < t->count; i++) {
        row = (row + step + t->count) % t->count;
        if (list_matches(text_at(t->rows[row], v->view->panes[pane].name),
                         text)) {
            v->focus = v->view->panes[pane].searched ? pane : v->focus;
            tables_choose_row(ui, v, pane, row);
            return true;
        }
    }
    return false;
}

void tables_filter(struct ui *ui, const char *text)
{
    struct tables *v = tables_of(ui);
    int pane;

    mem_set_string(&v->filter, text);
    for (pane = 0; pane < v->view->pane_count; pane++) {
        if (v->view->panes[pane].filtered && v->view->panes[pane].placed) {
            tables_forget(v, pane); /* other rows have its place */
        }
    }
    ui->stale = true;
}

void tables_type(struct ui *ui, int key, const char *text)
{
    struct tables *v = tables_of(ui);
    struct edit e;

    if (key >= KEY_ARROW_UP && key <= KEY_GO_END) {
        tables_key(ui, key);
        return;
    }
    v->is_typing = key != KEY_RETURN && key != KEY_ESCAPE && key != KEY_TAB;
    edit_init(&e, TABLES_FILTER_MAX, false);
    edit_set(&e, v->filter != NULL && key != KEY_ESCAPE ? v->filter : "");
    if (text != NULL) {
        edit_insert(&e, text);
    } else {
        edit_key(&e, key);
    }
    (v->view->filter != NULL ? v->view->filter
                             : tables_filter)(ui, e.length > 0 ? e.text : NULL);
    edit_close(&e);
}

const char *tables_filtered(const struct ui *ui)
{
    return tables_of(ui)->filter;
}

const char *tables_column(const struct ui *ui, int n)
{
    const char *name = ui->view->columns[n];

    return name == NULL ? NULL : _(name);
}

int tables_sorted(const struct ui *ui, bool *reverse)
{
    *reverse = tables_of(ui)->reverse;
    return tables_of(ui)->sort;
}

void tables_sort(struct ui *ui, int column, bool reverse)
{
    tables_of(ui)->sort = column;
    tables_of(ui)->reverse = reverse;
    tables_of(ui)->was_sorted = true;
    ui->stale = true;
}

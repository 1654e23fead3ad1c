/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/widget/dialog.h"

#include <assert.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "tui/widget/edit.h"
#include "tui/terminal/key.h"
#include "util/intl.h"
#include "util/mem.h"

struct dialog *dialog_new(const char *title, const char *about)
{
    struct dialog *d = mem_calloc(1, sizeof(*d));

    d->title = mem_strdup(title);
    d->about = mem_strdup(about);
    d->width = 64;
    d->focus = -1;
    return d;
}

static void part_close(struct part *p)
{
    int i;

    if (p->edit != NULL) {
        edit_close(p->edit);
        free(p->edit);
    }
    for (i = 0; i < p->row_count; i++) {
        free(p->rows[i]);
        free(p->values[i]);
    }
    free(p->rows);
    free(p->values);
    mem_free_secret(p->text); /* may show a password */
    free(p->lead);
}

void dialog_free(struct dialog *d)
{
    int i;

    if (d == NULL) {
        return;
    }
    for (i = 0; i < d->part_count; i++) {
        part_close(&d->parts[i]);
    }
    for (i = 0; i < d->button_count; i++) {
        free(d->buttons[i].label);
    }
    if (d->free_data != NULL) {
        d->free_data(d->data);
    }
    free(d->foot);
    free(d->foot_text);
    free(d->bare_title);
    free(d->bare_about);
    free(d->bare_foot);
    free(d->title);
    free(d->about);
    free(d->note);
    free(d->problem);
    free(d);
}

void dialog_set_guard(struct dialog *d, int64_t now_ms)
{
    d->guarded = true;
    d->opened_ms = now_ms;
}

void dialog_set_data(struct dialog *d, void *data, void (*free_data)(void *))
{
    d->data = data;
    d->free_data = free_data;
}

void dialog_set_title(struct dialog *d, const char *title, const char *about)
{
    mem_set_string(&d->title, title != NULL ? title : d->title);
    mem_set_string(&d->about, about);
}

void dialog_set_foot(struct dialog *d, const char *line, const char *text)
{
    mem_set_string(&d->foot, line);
    mem_set_string(&d->foot_text, text);
}

void dialog_set_bare(struct dialog *d, const char *title, const char *about,
                     const char *foot)
{
    mem_set_string(&d->bare_title, title);
    mem_set_string(&d->bare_about, about);
    mem_set_string(&d->bare_foot, foot);
}

bool dialog_asks(const struct dialog *d)
{
    for (int i = 0; i < d->part_count; i++) {
        if (d->parts[i].kind == PART_FIELD || d->parts[i].kind == PART_RADIO) {
            return true;
        }
    }
    return d->is_question || d->widget != NULL;
}

bool dialog_is_split(const struct dialog *d)
{
    return d->widget != NULL && d->widget->height == NULL;
}

static bool is_focusable(const struct part *p)
{
    if (p->hidden) {
        return false;
    }
    return p->kind == PART_WIDGET || p->kind == PART_FIELD ||
           p->kind == PART_RADIO || (p->kind == PART_LIST && p->row_count > 0);
}

struct part *dialog_add(struct dialog *d, enum part_kind kind, const char *text)
{
    struct part *p;

    assert(d->part_count < DIALOG_PARTS);
    p = &d->parts[d->part_count];
    p->kind = kind;
    p->text = mem_strdup(text == NULL ? "" : text);
    if (d->focus < 0 && is_focusable(p)) {
        d->focus = d->part_count;
    }
    d->part_count++;
    return p;
}

struct part *dialog_add_text(struct dialog *d, const char *text)
{
    return dialog_add(d, PART_TEXT, text);
}

struct part *dialog_add_format(struct dialog *d, const char *format, ...)
{
    char text[EDIT_MAX];
    va_list arguments;

    va_start(arguments, format);
    vsnprintf(text, sizeof text, format, arguments);
    va_end(arguments);
    return dialog_add_text(d, text);
}

void dialog_add_blank(struct dialog *d)
{
    dialog_add(d, PART_BLANK, NULL);
}

struct part *dialog_add_entry(struct dialog *d, const char *label,
                              const char *text, int indent)
{
    struct part *p = dialog_add_text(d, text);

    p->lead = mem_strdup(label);
    p->indent = indent;
    return p;
}

struct part *dialog_add_field(struct dialog *d, const char *name,
                              const char *label, const char *text, size_t max)
{
    struct part *p = dialog_add(d, PART_FIELD, label);

    p->name = name;
    p->edit = mem_alloc(sizeof(struct edit));
    edit_init(p->edit, max, false);
    edit_propose(p->edit, text);
    return p;
}

struct part *dialog_add_secret(struct dialog *d, const char *name,
                               const char *label, size_t max)
{
    struct part *p = dialog_add_field(d, name, label, "", max);

    p->edit->secret = true;
    return p;
}

static void choose(struct dialog *d, const struct part *radio)
{
    int i;

    for (i = 0; i < d->part_count; i++) {
        if (d->parts[i].kind == PART_RADIO &&
            strcmp(d->parts[i].name, radio->name) == 0) {
            d->parts[i].on = &d->parts[i] == radio;
        }
    }
}

struct part *dialog_choose(struct dialog *d, const char *name,
                           const char *value)
{
    struct part *p = dialog_part(d, name);

    while (p->name == NULL || strcmp(p->name, name) != 0 ||
           strcmp(p->value, value) != 0) {
        p++;
        assert(p < d->parts + d->part_count);
    }
    choose(d, p);
    return p;
}

struct part *dialog_add_radio(struct dialog *d, const char *name,
                              const char *value, const char *label)
{
    struct part *p = dialog_add(d, PART_RADIO, label);

    p->name = name;
    p->value = value;
    p->on = dialog_part(d, name) == p;
    return p;
}

void dialog_add_widget(struct dialog *d, const struct dialog_widget *widget,
                       void *state)
{
    assert(d->part_count == 0);
    d->widget = widget;
    d->widget_state = state;
    dialog_add(d, PART_WIDGET, NULL);
}

struct part *dialog_add_list(struct dialog *d, const char *name)
{
    struct part *p = dialog_add(d, PART_LIST, NULL);

    p->name = name;
    return p;
}

void dialog_list_add(struct dialog *d, struct part *list, const char *row,
                     const char *value)
{
    size_t count = (size_t)list->row_count + 1;

    list->rows = mem_resize(list->rows, count, sizeof(list->rows[0]));
    list->values = mem_resize(list->values, count, sizeof(list->values[0]));
    list->values[list->row_count] = mem_strdup(value == NULL ? row : value);
    list->rows[list->row_count++] = mem_strdup(row);
    if (d->focus < 0) {
        dialog_focus(d, list);
    }
}

struct button *dialog_add_button(struct dialog *d, int number,
                                 const char *label, int key)
{
    struct button *b;

    assert(d->button_count < DIALOG_BUTTONS);
    b = &d->buttons[d->button_count++];
    b->number = number;
    b->label = mem_strdup(label);
    b->key = key;
    return b;
}

void dialog_focus_button(struct dialog *d, int number)
{
    int i;

    for (i = 0; i < d->button_count; i++) {
        if (d->buttons[i].number == number) {
            d->default_button = i;
            d->focus = d->part_count + i;
        }
    }
}

struct button *dialog_button(struct dialog *d, int number)
{
    int i = 0;

    while (d->buttons[i].number != number) {
        assert(i < d->button_count);
        i++;
    }
    return &d->buttons[i];
}

void dialog_set_label(struct button *b, const char *label)
{
    mem_set_string(&b->label, label);
}

void dialog_add_key(struct dialog *d, int number, int key)
{
    assert(d->key_count < DIALOG_KEYS);
    d->keys[d->key_count].number = number;
    d->keys[d->key_count++].key = key;
}

struct part *dialog_part(struct dialog *d, const char *name)
{
    int i = 0;

    while (d->parts[i].name == NULL || strcmp(d->parts[i].name, name) != 0) {
        i++;
        assert(i < d->part_count);
    }
    return &d->parts[i];
}

void dialog_focus(struct dialog *d, const struct part *p)
{
    d->focus = (int)(p - d->parts);
}

/* The field or list of this name, or the radio button that is on. */
static const struct part *find_chosen(const struct dialog *d, const char *name,
                                      int *number)
{
    const struct part *p;

    *number = 0;
    for (p = d->parts; p < d->parts + d->part_count; p++) {
        if (p->name != NULL && strcmp(p->name, name) == 0) {
            if (p->kind != PART_RADIO || p->on) {
                return p;
            }
            (*number)++;
        }
    }
    return NULL;
}

int dialog_chosen(const struct dialog *d, const char *name)
{
    int number;
    const struct part *p = find_chosen(d, name, &number);

    if (p != NULL && p->kind == PART_LIST) {
        return p->row_count == 0 ? -1 : p->row;
    }
    return p == NULL ? -1 : number;
}

const char *dialog_text(const struct dialog *d, const char *name)
{
    int number;
    const struct part *p = find_chosen(d, name, &number);

    if (p == NULL || (p->kind == PART_LIST && p->row_count == 0)) {
        return "";
    }
    return p->kind == PART_LIST    ? p->values[p->row]
           : p->kind == PART_FIELD ? p->edit->text
                                   : p->value;
}

void dialog_set_text(struct part *p, const char *text)
{
    if (p->edit != NULL) {
        edit_set(p->edit, text);
    } else {
        mem_set_string(&p->text, text);
    }
}

void dialog_retry_secret(struct dialog *d)
{
    int i;

    for (i = 0; i < d->part_count; i++) {
        if (d->parts[i].edit != NULL && d->parts[i].edit->secret) {
            edit_set(d->parts[i].edit, "");
            d->focus = i;
            return;
        }
    }
}

void dialog_set_problem(struct dialog *d, const char *problem)
{
    mem_set_string(&d->problem, problem);
}

void dialog_set_note(struct dialog *d, const char *note)
{
    mem_set_string(&d->note, note);
    d->same = false;
}

void dialog_set_same(struct dialog *d, const char *same)
{
    dialog_set_note(d, same);
    d->same = true;
}

bool dialog_note_is_same(const struct dialog *d)
{
    return d->same && !d->busy;
}

const char *dialog_note(const struct dialog *d)
{
    return d->busy ? _("Asking the tracker ...") : d->note;
}

static const char *plain_hint(const struct dialog *d)
{
    bool has_list = false;

    for (int i = 0; i < d->part_count; i++) {
        has_list |= d->parts[i].kind == PART_LIST;
    }
    /* The hint of a list or a browser names keys that work only in it. */
    if (d->hint != NULL && !(has_list && d->focus >= d->part_count) &&
        !(dialog_is_split(d) && d->focus > 0)) {
        return d->is_cut && d->cut_hint != NULL ? d->cut_hint : d->hint;
    }
    for (int i = 0; i < d->part_count; i++) {
        if (d->parts[i].kind == PART_RADIO && d->focus < d->part_count) {
            return _("Tab Next field  Space Choose  Enter OK  Esc Cancel");
        }
    }
    return d->focus < 0 || d->focus >= d->part_count
               ? _("Left Right Choose  Enter OK  Esc Cancel")
               : _("Tab Next field  Enter OK  Esc Cancel");
}

/* The button that Enter presses, or NULL. */
static const struct button *chosen_button(const struct dialog *d)
{
    if (d->button_count == 0 ||
        (d->arrows_choose && d->focus < d->part_count)) {
        return NULL;
    }
    return &d->buttons[d->focus < d->part_count ? d->default_button
                                                : d->focus - d->part_count];
}

const char *dialog_hint(const struct dialog *d)
{
    static char text[EDIT_MAX];
    const struct button *b = chosen_button(d);
    const char *hint = plain_hint(d), *pair = hint;

    if (b == NULL || (d->widget != NULL && d->focus == 0)) {
        return hint;
    }
    while (pair != NULL) {
        const char *word;

        pair += strspn(pair, " ");
        word = pair + strcspn(pair, " ");
        if (key_from_name(pair, (size_t)(word - pair)) == KEY_RETURN) {
            const char *rest = strstr(word, "  ");

            snprintf(text, sizeof text, "%.*s %s%s", (int)(word - hint), hint,
                     b->label, rest != NULL ? rest : "");
            return text;
        }
        pair = strstr(word, "  ");
    }
    return hint;
}

/* ---- Keys ------------------------------------------------------------- */

static bool can_focus(const struct dialog *d, int index)
{
    if (index >= d->part_count) {
        return !d->buttons[index - d->part_count].hidden;
    }
    return is_focusable(&d->parts[index]);
}

static void move_focus(struct dialog *d, int step)
{
    int total = d->part_count + d->button_count;
    int i;

    if (total == 0) {
        return;
    }
    if (d->focus < 0) {
        d->focus = d->part_count;
    }
    for (i = 0; i < total; i++) {
        d->focus = (d->focus + step + total) % total;
        if (can_focus(d, d->focus)) {
            return;
        }
    }
}

static struct part *focused_part(struct dialog *d)
{
    return d->focus >= 0 && d->focus < d->part_count ? &d->parts[d->focus]
                                                     : NULL;
}

static int enter(struct dialog *d)
{
    return chosen_button(d) != NULL ? chosen_button(d)->number : DIALOG_CANCEL;
}

static bool list_key(struct part *p, int key)
{
    int row = p->row;

    switch (key) {
    case KEY_ARROW_UP:
    case 'k':
        row--;
        break;
    case KEY_ARROW_DOWN:
    case 'j':
        row++;
        break;
    case KEY_PAGE_UP:
        row -= DIALOG_LIST_ROWS;
        break;
    case KEY_PAGE_DOWN:
        row += DIALOG_LIST_ROWS;
        break;
    case KEY_GO_HOME:
        row = 0;
        break;
    case KEY_GO_END:
        row = p->row_count - 1;
        break;
    default:
        return false;
    }
    if (row >= p->row_count) {
        row = p->row_count - 1;
    }
    p->row = row < 0 ? 0 : row;
    return true;
}

/* Who types below a radio button means that one. */
static bool typed(struct dialog *d)
{
    if (d->focus > 0 && d->parts[d->focus - 1].kind == PART_RADIO) {
        choose(d, &d->parts[d->focus - 1]);
    }
    return true;
}

static bool part_key(struct dialog *d, struct ui *ui, struct part *p, int key)
{
    switch (p->kind) {
    case PART_FIELD:
        if (key == KEY_CTRL_T && p->edit->secret) {
            p->edit->revealed = !p->edit->revealed;
            return true;
        }
        if (key == KEY_TAB && d->on_complete != NULL &&
            d->on_complete(ui, d, p->edit)) {
            return true;
        }
        return edit_key(p->edit, key) && typed(d);
    case PART_RADIO:
        if (key != KEY_SPACE) {
            return false;
        }
        choose(d, p);
        return true;
    case PART_LIST:
        /* Below the last row may be a field. */
        if (key == KEY_ARROW_DOWN && p->row == p->row_count - 1 &&
            dialog_asks(d)) {
            return false;
        }
        return list_key(p, key);
    case PART_NONE:
    case PART_TEXT:
    case PART_HEADER:
    case PART_BLANK:
    case PART_WIDGET:
        break;
    }
    return false;
}

static int button_of_key(const struct dialog *d, int key)
{
    int i;

    for (i = 0; i < d->button_count; i++) {
        if (key != 0 && !d->buttons[i].hidden &&
            (d->buttons[i].key == key || d->buttons[i].shortcut == key)) {
            return d->buttons[i].number;
        }
    }
    for (i = 0; i < d->key_count; i++) {
        if (d->keys[i].key == key) {
            return d->keys[i].number;
        }
    }
    return DIALOG_NONE;
}

static int move_or_press(struct dialog *d, const struct part *p, int key)
{
    switch (key) {
    case KEY_RETURN:
        if (p != NULL && p->kind == PART_RADIO) {
            choose(d, p); /* who goes on from a radio button means that one */
        }
        if (button_of_key(d, key) != DIALOG_NONE) {
            return button_of_key(d, key);
        }
        return enter(d);
    case KEY_SPACE:
        return p == NULL ? enter(d) : DIALOG_NONE;
    case KEY_TAB:
    case KEY_ARROW_DOWN:
    case KEY_ARROW_RIGHT:
        if (key == KEY_ARROW_RIGHT && p != NULL && p->kind == PART_LIST) {
            d->focus = d->part_count + d->default_button; /* drawn as chosen */
        }
        move_focus(d, 1);
        return DIALOG_NONE;
    case KEY_BACK_TAB:
    case KEY_ARROW_UP:
    case KEY_ARROW_LEFT:
        move_focus(d, -1);
        return DIALOG_NONE;
    case KEY_PAGE_UP:
        d->top--; /* drawing keeps it within the body */
        return DIALOG_NONE;
    case KEY_PAGE_DOWN:
        d->top++;
        return DIALOG_NONE;
    default:
        dialog_set_note(d, key_layout_hint(key));
        return button_of_key(d, key);
    }
}

bool dialog_is_guarded(const struct dialog *d, int key, int64_t now_ms)
{
    const bool is_arrow = key >= KEY_ARROW_UP && key <= KEY_ARROW_RIGHT;

    return d->busy ||
           (d->guarded && !is_arrow && now_ms - d->opened_ms < DIALOG_GUARD_MS);
}

/* The radio button before or after the one that is on. */
static void choose_next(struct dialog *d, int step)
{
    int on = -1;

    for (int i = 0; i < d->part_count; i++) {
        on = d->parts[i].on ? i : on;
    }
    for (int i = on + step; on >= 0 && i >= 0 && i < d->part_count; i += step) {
        if (d->parts[i].kind == PART_RADIO) {
            choose(d, &d->parts[i]);
            d->focus = i;
            return;
        }
    }
}

static int take_key(struct dialog *d, struct ui *ui, struct part *p, int key)
{
    bool widget = p != NULL && p->kind == PART_WIDGET;

    if (widget && d->widget->key(d->widget_state, key)) {
        return DIALOG_NONE;
    }
    if (key == KEY_ESCAPE) {
        return DIALOG_CANCEL;
    }
    if (d->arrows_choose && (key == KEY_ARROW_UP || key == KEY_ARROW_DOWN)) {
        choose_next(d, key == KEY_ARROW_UP ? -1 : 1);
        return DIALOG_NONE;
    }
    if (widget && key == KEY_ARROW_RIGHT && d->button_count > 0) {
        d->focus = d->part_count + d->default_button;
        return DIALOG_NONE;
    }
    if (d->arrows_choose && (key == KEY_ARROW_LEFT || key == KEY_ARROW_RIGHT ||
                             (key == KEY_RETURN && p != NULL))) {
        if (p != NULL) {
            choose(d, p);
        }
        /* There are two buttons, and the first carries the choice out. */
        d->focus = d->part_count + (d->focus == d->part_count);
        return DIALOG_NONE;
    }
    if (!widget && p != NULL && part_key(d, ui, p, key)) {
        return DIALOG_NONE;
    }
    return move_or_press(d, p, key);
}

int dialog_key(struct dialog *d, struct ui *ui, int key, int64_t now_ms)
{
    int button;

    if (dialog_is_guarded(d, key, now_ms)) {
        if (!d->busy) {
            dialog_set_note(
                d, _("Too soon. Read the question, then press the key again."));
        }
        return key == KEY_ESCAPE ? DIALOG_CANCEL : DIALOG_NONE;
    }
    dialog_set_problem(d, NULL);
    dialog_set_note(d, NULL);
    button = take_key(d, ui, focused_part(d), key);
    if (button == DIALOG_NONE && d->on_change != NULL) {
        d->on_change(d);
    }
    return button;
}

/* ---- Mouse ------------------------------------------------------------ */

static bool shows_button(const struct dialog *d, int number)
{
    for (int i = 0; i < d->button_count; i++) {
        if (d->buttons[i].number == number && !d->buttons[i].hidden) {
            return true;
        }
    }
    return false;
}

bool dialog_find_hit(const struct dialog *d, struct hit *hit)
{
    if (hit->kind == HIT_BUTTON) {
        return shows_button(d, hit->target);
    }
    if (hit->id != HIT_NO_ID) {
        hit->row = hit_row_now(hit, d->widget->row_id, d->widget_state);
        return hit->row != HIT_NO_ROW;
    }
    return !d->parts[hit->target].hidden;
}

int dialog_click(struct dialog *d, const struct hit *hit, int64_t now_ms)
{
    struct part *p;

    if (d->guarded && now_ms - d->opened_ms < DIALOG_GUARD_MS) {
        return DIALOG_NONE;
    }
    if (hit->kind == HIT_BUTTON) {
        return d->busy && hit->target != DIALOG_CANCEL ? DIALOG_NONE
                                                       : hit->target;
    }
    if (hit->kind != HIT_PART || d->busy || hit->target >= d->part_count) {
        return DIALOG_NONE;
    }
    d->focus = hit->target;
    p = &d->parts[hit->target];
    if (p->kind == PART_RADIO) {
        choose(d, p);
    } else if (p->kind == PART_LIST && hit->row < p->row_count) {
        p->row = hit->row;
    } else if (p->kind == PART_WIDGET && hit->row != HIT_NO_ROW) {
        d->widget->click(d->widget_state, hit->row);
    }
    if (d->on_change != NULL) {
        d->on_change(d);
    }
    return DIALOG_NONE;
}

bool dialog_click_again(const struct dialog *d, const struct hit *hit)
{
    if (hit->kind != HIT_PART || hit->target >= d->part_count || d->busy) {
        return false;
    }
    if (d->parts[hit->target].kind == PART_WIDGET) {
        return d->widget->opens(d->widget_state);
    }
    return d->parts[hit->target].kind == PART_LIST;
}

bool dialog_tick(struct dialog *d)
{
    if (d->widget == NULL || d->widget->tick == NULL ||
        !d->widget->tick(d->widget_state)) {
        return false;
    }
    if (d->on_change != NULL) {
        d->on_change(d);
    }
    return true;
}

bool dialog_wants_tick(const struct dialog *d)
{
    return d->widget != NULL && d->widget->wants_tick != NULL &&
           d->widget->wants_tick(d->widget_state);
}

bool dialog_paste(struct dialog *d, const char *text)
{
    struct part *p = focused_part(d);

    if (d->busy || p == NULL) {
        return false;
    }
    if (p->kind == PART_WIDGET && d->widget->paste != NULL) {
        bool taken = d->widget->paste(d->widget_state, text);

        if (taken && d->on_change != NULL) {
            d->on_change(d);
        }
        return taken;
    }
    if (p->kind != PART_FIELD) {
        return false;
    }
    dialog_set_problem(d, NULL);
    dialog_set_note(d, NULL);
    return edit_insert(p->edit, text) && typed(d);
}

bool dialog_press(struct dialog *d, struct ui *ui, int button)
{
    return d->on_button == NULL || d->on_button(ui, d, button);
}

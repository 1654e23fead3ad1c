/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/page/page.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "msgq/command.h"
#include "msgq/event.h"
#include "tui/form/confirm.h"
#include "tui/form/form.h"
#include "tui/form/takeover.h"
#include "tui/terminal/key.h"
#include "tui/ui/newcomer.h"
#include "tui/ui/succession.h"
#include "tui/ui/ui.h"
#include "tui/ui/wording.h"
#include "tui/widget/dialog.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"

struct page_value {
    struct page_value *next;
    char *name;
    struct edit edit;
};

/* ---- Values ------------------------------------------------------------- */

struct edit *page_edit(struct page *p, const char *name)
{
    struct page_value *v = p->values;

    while (v != NULL && strcmp(v->name, name) != 0) {
        v = v->next;
    }
    if (v == NULL) {
        v = mem_alloc(sizeof *v);
        v->name = mem_strdup(name);
        edit_init(&v->edit, 0, false);
        v->next = p->values;
        p->values = v;
    }
    return &v->edit;
}

const char *page_get(struct page *p, const char *name)
{
    return page_edit(p, name)->text;
}

bool page_has(struct page *p, const char *name)
{
    return page_edit(p, name)->length > 0;
}

int64_t page_number(struct page *p, const char *name)
{
    return strtoll(page_get(p, name), NULL, 10);
}

/* The values of fields that pages fill in for the user. */
static bool is_prefilled(const char *name)
{
    return strcmp(name, "user") == 0 || strcmp(name, "group") == 0 ||
           strcmp(name, "address") == 0 || strcmp(name, "folder") == 0;
}

void page_set(struct page *p, const char *name, const char *text)
{
    if (is_prefilled(name)) {
        edit_propose(page_edit(p, name), text);
    } else {
        edit_set(page_edit(p, name), text);
    }
}

void page_give(struct page *p, const char *name, char *text)
{
    page_set(p, name, text);
    mem_free_secret(text);
}

void page_set_flag(struct page *p, const char *name, bool on)
{
    page_set(p, name, on ? "1" : "");
}

void page_set_number(struct page *p, const char *name, int64_t number)
{
    page_give(p, name, mem_printf("%lld", (long long)number));
}

void page_take(struct page *p, const struct rows *fields)
{
    for (size_t i = 0; fields->kind == ROWS_FIELDS && i < fields->count; i++) {
        page_set(p, fields->fields[i].key, fields->fields[i].value);
    }
}

void page_update(struct page *p)
{
    const struct event *s = p->ui->model.session;

    page_set(p, "me", model_user(&p->ui->model));
    page_give(p, "host",
              newcomer_tracker(s == NULL ? NULL : s->session.tracker));
    if (p->table->update != NULL) {
        p->table->update(p);
    }
}

/* ---- Lines -------------------------------------------------------------- */

bool page_shows(struct page *p, const struct page_line *l)
{
    char *all = mem_strdup(l->when), *rest = all;
    bool holds = true;

    while (holds && rest != NULL && *rest != '\0') {
        const char *name = strsep(&rest, " ");

        holds = name[0] == '!' ? !page_has(p, name + 1) : page_has(p, name);
    }
    free(all);
    return holds;
}

const char *page_text(struct page *p, enum page_kind kind)
{
    for (const struct page_line *l = p->table->lines; l->kind != PAGE_END;
         l++) {
        if (l->kind == kind && page_shows(p, l)) {
            return _(l->text);
        }
    }
    return NULL;
}

void page_focus(struct page *p, const char *name)
{
    for (const struct page_line *l = p->table->lines; l->kind != PAGE_END;
         l++) {
        if (text_equal(l->name, name) && page_shows(p, l)) {
            p->focus = l;
        }
    }
}

bool page_is_on_choice(struct page *p)
{
    return p->focus != NULL && p->focus->key != 0 && page_shows(p, p->focus);
}

static const struct page_line *first_focus(struct page *p)
{
    for (const struct page_line *l = p->table->lines; l->kind != PAGE_END;
         l++) {
        if (l->name != NULL && page_shows(p, l)) {
            return l;
        }
    }
    return NULL;
}

/* A page that opens without a focus returns to that state after its last
 * choice, so that Enter finishes the page again. */
static void move_focus(struct page *p, int step)
{
    const struct page_line *lines = p->table->lines;
    int end = 0, at;

    while (lines[end].kind != PAGE_END) {
        end++;
    }
    at = p->focus == NULL ? end : (int)(p->focus - lines);
    do {
        at = (at + step + end + 1) % (end + 1);
        if ((lines[at].name != NULL || lines[at].key != 0) &&
            page_shows(p, &lines[at])) {
            p->focus = &lines[at];
            return;
        }
    } while (at != end || first_focus(p) != NULL);
    p->focus = NULL;
    p->top += step; /* there is only something to read */
}

void page_say(struct page *p, enum notice_level level, const char *format, ...)
{
    char text[EDIT_MAX];
    va_list arguments;

    va_start(arguments, format);
    vsnprintf(text, sizeof text, format, arguments);
    va_end(arguments);
    page_set(p, "said", text);
    p->level = level;
}

void page_complain(struct page *p, const struct event *e)
{
    char text[WORDING_SENTENCE];

    page_say(p, NOTICE_ERROR, "%s",
             wording_sentence(ui_reply_text(e), text, sizeof text));
    if (text_equal(rows_value(&e->rows, "remedy"), "new_line")) {
        /* That sentence is for the command line. */
        page_say(p, NOTICE_ERROR, "%s",
                 _("This is not the tracker you know. Ask its operator for its "
                   "new address."));
    } else if (e->code == P2P_EAUTH) {
        page_set(p, "present", ""); /* what is typed next must not add to it */
        page_focus(p, "present");
    }
}

void page_forget_notices(struct page *p)
{
    toast_clear(&p->ui->toast);
}

bool page_needs(struct page *p, const char *name, const char *must)
{
    bool is_name = strcmp(name, "user") == 0 || strcmp(name, "group") == 0;

    if (is_name ? text_is_name(page_get(p, name)) : page_has(p, name)) {
        return true;
    }
    page_focus(p, name);
    page_say(p, NOTICE_ASK, "%s",
             page_has(p, name) ? _("A name has at most 64 bytes, and no "
                                   "leading or trailing spaces.")
                               : must);
    return false;
}

/* ---- Life --------------------------------------------------------------- */

static void page_free(void *data)
{
    struct page *p = data;

    while (p->values != NULL) {
        struct page_value *v = p->values;

        p->values = v->next;
        edit_close(&v->edit);
        free(v->name);
        free(v);
    }
    succession_free(p->succession);
    free(p);
}

struct page *page_of(const struct dialog *d)
{
    return d != NULL && d->free_data == page_free ? d->data : NULL;
}

struct page *page_open(struct ui *ui, const struct page_table *t)
{
    struct page *p = mem_calloc(1, sizeof *p);

    if (ui->dialog_count == UI_DIALOGS) {
        ui_close(ui, ui->dialogs[0]);
    }
    p->ui = ui;
    p->dialog = dialog_new("", NULL);
    dialog_set_data(p->dialog, p, page_free);
    ui_open(ui, p->dialog);
    page_turn(p, t);
    return p;
}

void page_turn(struct page *p, const struct page_table *t)
{
    p->table = t;
    p->focus = NULL;
    p->dialog->copying = t->is_copied_from;
    page_set(p, "said", "");
    page_update(p);
    p->focus = first_focus(p);
    p->top = 0;
    p->due_ms = 0;
}

void page_close(struct page *p)
{
    p->is_closed = true;
}

void page_close_below(struct page *p)
{
    for (int i = 0; p->ui->dialogs[i] != p->dialog; i++) {
        struct page *below = page_of(p->ui->dialogs[i]);

        if (below != NULL) {
            page_close(below);
        }
    }
}

static void sweep(struct ui *ui)
{
    for (int i = ui->dialog_count - 1; i >= 0; i--) {
        struct page *p = page_of(ui->dialogs[i]);

        if (p != NULL && p->is_closed) {
            ui_close(ui, p->dialog);
        }
    }
}

/* ---- The engine --------------------------------------------------------- */

struct command *page_command(struct page *p, enum command_kind kind,
                             const char *user)
{
    struct command *c = command_new(kind, 0);

    c->group = page_has(p, "group") ? mem_strdup(page_get(p, "group")) : NULL;
    c->user = user != NULL ? mem_strdup(page_get(p, user)) : NULL;
    return c;
}

static void on_reply(struct ui *ui, struct ui_request *r, struct event *e)
{
    struct page *p = page_of(r->dialog);

    if (p != NULL) {
        p->dialog->busy = false;
        page_update(p);
        (e->code == 0 ? p->done : p->failed)(p, e);
        sweep(ui);
    } else if (e->text != NULL) {
        ui_notice(ui, e->code == 0 ? NOTICE_DONE : NOTICE_ERROR, "%s", e->text);
    }
}

static void send_now(struct page *p, struct command *c)
{
    p->dialog->busy = true;
    ui_send(p->ui, c, on_reply)->dialog = p->dialog;
}

/* The question lies directly above the page that sends the command. */
static bool on_takeover(struct ui *ui, struct dialog *d, int button)
{
    struct page *p = ui->dialog_count > 1
                         ? page_of(ui->dialogs[ui->dialog_count - 2])
                         : NULL;

    if (button == CONFIRM_YES && p != NULL) {
        send_now(p, command_copy(confirm_command(d, 0)));
    }
    return true;
}

void page_send(struct page *p, struct command *c, page_reply_cb *done,
               page_reply_cb *failed)
{
    /* Replacing a stolen account is meant for all terminals. */
    struct dialog *question =
        p->succession == NULL ? takeover_ask(p->ui, c) : NULL;

    p->done = done;
    p->failed = failed != NULL ? failed : page_complain;
    if (question != NULL) {
        question->on_button = on_takeover;
    } else {
        send_now(p, c);
    }
}

static void on_fetched(struct ui *ui, struct ui_request *r, struct event *e)
{
    (void)ui;
    if (r->dialog != NULL) {
        page_take(r->dialog->data, &e->rows);
    }
}

void page_fetch(struct page *p, struct command *c)
{
    ui_send(p->ui, c, on_fetched)->dialog = p->dialog;
}

void page_finish(struct page *p, struct command *c)
{
    ui_send(p->ui, c, NULL);
    page_close(p);
}

void page_hear(struct page *p, const struct event *e)
{
    if (p->table->hear != NULL &&
        (e->kind == EVENT_NOTICE || e->kind == EVENT_SESSION)) {
        p->table->hear(p, e);
        sweep(p->ui);
    }
}

void page_tick(struct page *p)
{
    if (p->due_ms != 0 && p->ui->now_ms >= p->due_ms) {
        p->due_ms = 0;
        p->ui->dirty = true;
        p->table->wake(p);
    }
}

/* ---- Keys --------------------------------------------------------------- */

static struct edit *focused_field(struct page *p)
{
    return p->focus != NULL && p->focus->name != NULL && p->focus->width > 0
               ? page_edit(p, p->focus->name)
               : NULL;
}

/* Who types behind a radio button means that one. */
static bool choose(struct page *p)
{
    if (p->focus != NULL && p->focus->kind == PAGE_RADIO) {
        page_set(p, "chosen", p->focus->name);
    }
    return true;
}

/* Tab leads on when there is nothing to add; else a folder would hold it. */
static bool complete(struct page *p, struct edit *e)
{
    size_t before = e->length;

    dialog_set_note(p->dialog, NULL);
    form_complete_path(p->ui, p->dialog, e);
    if (p->dialog->note != NULL && e->length != before) {
        page_say(p, NOTICE_INFO, "%s", p->dialog->note);
    }
    return e->length != before;
}

static bool field_key(struct page *p, int key)
{
    struct edit *e = focused_field(p);

    if (e == NULL) {
        return false;
    }
    if (key == KEY_CTRL_T) {
        e->revealed = !e->revealed;
        return true;
    }
    if (key == KEY_TAB) {
        return (p->focus->flags & PAGE_PATH) != 0 && complete(p, e);
    }
    if ((p->focus->flags & PAGE_SHY) != 0 && e->length > 0 &&
        key == KEY_ESCAPE) {
        page_set(p, p->focus->name, ""); /* a stray letter costs no page */
        return true;
    }
    if ((p->focus->flags & PAGE_SHY) != 0 && e->length == 0 &&
        p->table->key(p, key)) {
        return true;
    }
    return edit_key(e, key) && choose(p);
}

static bool switch_line(struct page *p)
{
    const struct page_line *l = p->focus;

    if (l == NULL || l->kind == PAGE_FIELD) {
        return false;
    }
    if (l->key == KEY_RETURN) { /* PAGE_MORE_LINE */
        page_set_flag(p, l->name, true);
        move_focus(p, 1);
        return true;
    }
    if (l->kind == PAGE_CHECK) {
        page_set_flag(p, l->name, !page_has(p, l->name));
    }
    return page_is_on_choice(p) ? p->table->key(p, l->key) : choose(p);
}

static void usual_key(struct page *p, int key)
{
    switch (key) {
    case KEY_RETURN:
        if (page_is_on_choice(p)) {
            switch_line(p);
        } else if (p->table->enter != NULL && choose(p)) {
            p->table->enter(p);
        }
        break;
    case KEY_ESCAPE:
        page_close(p);
        break;
    case KEY_TAB:
    case KEY_ARROW_DOWN:
        move_focus(p, 1);
        break;
    case KEY_BACK_TAB:
    case KEY_ARROW_UP:
        move_focus(p, -1);
        break;
    case KEY_PAGE_UP:
    case KEY_PAGE_DOWN:
        p->top += key == KEY_PAGE_UP ? -2 : 2;
        p->is_scrolled = true;
        break;
    case KEY_CTRL_V:
        page_say(p, NOTICE_INFO, "%s", _("In a terminal it is Ctrl+Shift+V."));
        break;
    default:
        if (key_layout_hint(key) != NULL) {
            page_say(p, NOTICE_INFO, "%s", key_layout_hint(key));
        }
        break;
    }
}

static bool asks_for_help(struct page *p, int key)
{
    bool is_secret = p->focus != NULL && (p->focus->flags & PAGE_SECRET) != 0;

    return (key == KEY_F1 || (key == '?' && !is_secret)) &&
           page_text(p, PAGE_HELP) != NULL;
}

void page_key(struct page *p, int key)
{
    if (key != KEY_ESCAPE && dialog_is_guarded(p->dialog, key, p->ui->now_ms)) {
        return;
    }
    page_update(p);
    page_set(p, "said", "");
    p->is_scrolled = false;
    if (asks_for_help(p, key)) {
        form_message(p->ui, _("Help"), page_text(p, PAGE_HELP));
    } else if (!(key == KEY_SPACE && switch_line(p)) && !field_key(p, key) &&
               (p->table->key == NULL || !p->table->key(p, key))) {
        usual_key(p, key);
    }
    sweep(p->ui);
}

bool page_paste(struct page *p, const char *text)
{
    struct edit *e = focused_field(p);

    if (p->dialog->busy) {
        return false;
    }
    page_set(p, "said", "");
    return (p->table->paste != NULL && p->table->paste(p, text)) ||
           (e != NULL && edit_insert(e, text) && choose(p));
}

/* The page may have turned since it was drawn. */
void page_click(struct page *p, int line)
{
    const struct page_line *l = p->table->lines;

    for (; line > 0 && l->kind != PAGE_END; line--) {
        l++;
    }
    if (l->name != NULL && page_shows(p, l) &&
        !dialog_is_guarded(p->dialog, KEY_RETURN, p->ui->now_ms)) {
        p->focus = l;
        switch_line(p);
        sweep(p->ui);
    }
}

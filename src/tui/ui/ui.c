/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/ui/ui.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "msgq/link.h"
#include "tui/setting/launch.h"
#include "tui/widget/dialog.h"
#include "tui/ui/advice.h"
#include "tui/ui/recorder.h"
#include "tui/setting/pathname.h"
#include "tui/ui/setup.h"
#include "tui/ui/wording.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "util/text.h"
#include "util/units.h"

enum {
    UI_NOTICE_MAX = 1024, /* bytes of a notice made here */
    UI_RUN_MS = 5000,     /* between two notices of a run at most */
    UI_RUN_SHOWN = 10,    /* of a run are shown singly */
};

struct ui *ui_new(struct link *link, const struct tui_setup *setup,
                  enum glyph_tier tier)
{
    struct ui *ui = mem_calloc(1, sizeof(*ui));

    model_init(&ui->model);
    ui->behind = map_new();
    ui->joining = map_new();
    ui->link = link;
    ui->setup = setup;
    ui->tier = tier;
    ui->dirty = true;
    return ui;
}

static void request_free(struct ui_request *r)
{
    free(r->user);
    free(r->group);
    free(r->name);
    command_free(r->again);
    free(r);
}

static void drop_waiting(struct ui *ui)
{
    while (ui->unsent_first < ui->unsent_count) {
        command_free(ui->unsent[ui->unsent_first++]);
    }
    ui->unsent_first = ui->unsent_count = 0;
}

struct ui_batch *ui_unsent_batch(const struct ui *ui)
{
    struct ui_batch *oldest = NULL;

    for (struct ui_batch *b = ui->batches; b != NULL; b = b->next) {
        oldest = b->sent < b->count ? b : oldest;
    }
    return oldest;
}

void ui_end_batch(struct ui *ui, struct ui_batch *b)
{
    struct ui_batch **at = &ui->batches;

    while (*at != b) {
        at = &(*at)->next;
    }
    *at = b->next;
    while (b->sent < b->count) {
        command_free(b->commands[b->sent++]);
    }
    free(b->commands);
    free(b->cause);
    free(b);
}

void ui_free(struct ui *ui)
{
    while (ui->dialog_count > 0) {
        dialog_free(ui->dialogs[--ui->dialog_count]);
    }
    while (ui->requests != NULL) {
        struct ui_request *r = ui->requests;

        ui->requests = r->next;
        request_free(r);
    }
    drop_waiting(ui);
    free(ui->unsent);
    while (ui->batches != NULL) {
        ui_end_batch(ui, ui->batches);
    }
    toast_close(&ui->toast);
    model_close(&ui->model);
    free(ui->share_path);
    free(ui->group);
    free(ui->new_group);
    free(ui->joined);
    map_free(ui->behind, command_drop);
    map_free(ui->joining, command_drop);
    free(ui->visited);
    free(ui->first_file);
    free(ui->find_text);
    free(ui->wants_word);
    free(ui->wants_line);
    command_free(ui->wants_command);
    mem_free_secret(ui->wants_copy);
    free(ui->wants_call);
    free(ui->name);
    free(ui);
}

/* The engine takes only so many commands at a time: the others wait here, in
 * their order. */
void ui_send_waiting(struct ui *ui)
{
    while (ui->unsent_first < ui->unsent_count &&
           link_send(ui->link, ui->unsent[ui->unsent_first])) {
        ui->unsent_first++;
    }
    if (ui->unsent_first == ui->unsent_count) {
        ui->unsent_first = ui->unsent_count = 0;
    }
}

static void send_in_turn(struct ui *ui, struct command *c)
{
    ui->unsent =
        mem_resize(ui->unsent, ui->unsent_count + 1, sizeof(*ui->unsent));
    ui->unsent[ui->unsent_count++] = c;
    ui_send_waiting(ui);
}

struct ui_request *ui_send(struct ui *ui, struct command *c,
                           ui_reply_cb *on_reply)
{
    struct ui_request *r;

    c->request = link_next_request(ui->link);
    r = mem_calloc(1, sizeof(*r));
    r->id = c->request;
    r->kind = c->kind;
    r->user = mem_strdup(c->user);
    r->group = mem_strdup(c->group);
    r->name = mem_strdup(c->kind != COMMAND_UPLOAD_FILE ? c->name
                         : c->as != NULL                ? c->as
                                         : pathname_base(c->path));
    r->again = c->secret == NULL ? command_copy(c) : NULL;
    r->keys = ui->keys;
    r->sent_ms = ui->now_ms;
    r->on_reply = on_reply != NULL ? on_reply : ui->answered;
    r->next = ui->requests;
    ui->requests = r;
    send_in_turn(ui, c);
    return r;
}

const char *ui_subject(const struct ui_request *r)
{
    if (r->name != NULL) {
        return r->name;
    }
    return r->user != NULL ? r->user : r->group;
}

const char *ui_reply_text(const struct event *e)
{
    if (e->text != NULL && e->text[0] != '\0') {
        return e->text;
    }
    return e->code == 0 ? _("Done.") : _(err_text(e->code));
}

static struct ui_request *find_request(struct ui *ui, uint64_t id)
{
    struct ui_request *r;

    for (r = ui->requests; r != NULL; r = r->next) {
        if (r->id == id) {
            return r;
        }
    }
    return NULL;
}

static void forget_request(struct ui *ui, struct ui_request *gone)
{
    struct ui_request **at;

    for (at = &ui->requests; *at != NULL; at = &(*at)->next) {
        if (*at == gone) {
            *at = gone->next;
            request_free(gone);
            return;
        }
    }
}

static void handle_reply(struct ui *ui, struct event *e)
{
    struct ui_request *r = find_request(ui, e->request);

    if (r != NULL) {
        if (r->batch == NULL) {
            ui->update(ui); /* callbacks look at what is chosen */
        }
        r->on_reply(ui, r, e);
        forget_request(ui, r);
    }
    event_free(e);
}

static void handle_progress(struct ui *ui, struct event *e)
{
    struct ui_request *r = find_request(ui, e->request);

    if (r != NULL) {
        r->has_progress = true;
        r->progress = e->progress;
    }
    event_free(e);
}

static void handle_part(struct ui *ui, struct event *e)
{
    struct ui_request *r = find_request(ui, e->request);

    if (r != NULL && r->on_part != NULL) {
        r->on_part(ui, r, e);
    }
    event_free(e);
}

/* An answer that comes late must not hide what is shown now. */
static bool is_outdated(const struct ui *ui, const struct event *e)
{
    switch (e->rows.kind) {
    case ROWS_FILES:
    case ROWS_MEMBERS:
        return !text_equal(e->group, ui->group);
    case ROWS_PEERS:
        return !text_equal(e->group, ui->group) ||
               !text_equal(e->name, ui->name);
    default:
        return false;
    }
}

/* A table that comes in parts is newer than any answer. */
static bool is_followed(const struct ui *ui, const struct event *e)
{
    const struct event *table = ui->model.tables[e->rows.kind];

    return table != NULL && table->part != EVENT_WHOLE &&
           text_equal(table->group, e->group);
}

/* The rows of a reply become what is shown, as if they had come alone. */
static void keep_rows(struct ui *ui, struct ui_request *r, struct event *e)
{
    struct event *rows;

    (void)r;
    if (e->code != 0 || e->rows.kind == ROWS_NONE || is_outdated(ui, e) ||
        is_followed(ui, e)) {
        return;
    }
    rows = event_new(EVENT_ROWS);
    rows->group = mem_strdup(e->group);
    rows->name = mem_strdup(e->name);
    rows->rows = e->rows;
    memset(&e->rows, 0, sizeof(e->rows));
    model_apply(&ui->model, rows);
}

/* An answer learns what it is about, and is kept with what was asked. */
static void record(struct ui *ui, struct event *e)
{
    const struct ui_request *r =
        e->kind == EVENT_REPLY ? find_request(ui, e->request) : NULL;

    if (r != NULL && e->group == NULL) {
        e->group = mem_strdup(r->group);
    }
    if (r != NULL && e->name == NULL) {
        e->name = mem_strdup(r->name);
    }
    /* Played back, a preview's answer would pass for that of the whole folder.
     */
    if (r != NULL && r->kind == COMMAND_CONTENTS &&
        command_has(r->again, COMMAND_OPTION_IF_HERE)) {
        return;
    }
    if (ui->setup->recorder != NULL && (r != NULL || e->kind != EVENT_REPLY)) {
        recorder_add(ui->setup->recorder, ui->now_ms, e,
                     r == NULL ? COMMAND_KIND_COUNT : r->kind);
    }
}

static void add_toast(struct ui *ui, const struct event *e)
{
    const char *text = e->text != NULL ? e->text : "";
    char *all = mem_strdup(text);

    (void)wording_paths(text, all, strlen(text) + 1);
    toast_add(&ui->toast, e->level, e->time, all, ui->now_ms);
    free(all);
}

/* The status line says that a host is offline, and more calmly. */
static bool repeats_offline_host(const struct ui *ui, const struct event *e)
{
    const struct event *s = ui->model.session;

    if (s == NULL || s->session.connected) {
        return false;
    }
    if (text_equal(e->warning, "old_list")) {
        return model_offline_host(&ui->model) != NULL;
    }
    return e->group == NULL && text_equal(rows_value(&e->rows, "brief"), "-");
}

/* The line below says some with their key, which a toast would cover. */
static void show_notice(struct ui *ui, const struct event *e)
{
    if (e->user != NULL || text_equal(e->warning, "other_tracker")) {
        if (e->user != NULL ? !toast_warns(&ui->toast)
                            : ui->toast.level != NOTICE_ERROR) {
            toast_clear(&ui->toast);
        }
    } else if (!repeats_offline_host(ui, e) &&
               !text_equal(e->warning, "one_owner") &&
               !text_equal(e->warning, "relay_wanted") &&
               !text_equal(e->warning, "invitations_ended")) {
        add_toast(ui, e);
    }
}

/* Who came is worth a moment of the line below, but covers nothing there. */
static void tell_arrival(struct ui *ui, const struct rows *now)
{
    const struct rows *before = model_rows(&ui->model, ROWS_LATELY);
    const struct row_lately *l = now->lately;

    if (now->kind == ROWS_LATELY && before->kind == ROWS_LATELY &&
        now->count > 0 && l->kind == LATELY_ONLINE && l->text != NULL &&
        ui->toast.text == NULL && model_concern(&ui->model) == CONCERN_NONE &&
        (before->count == 0 || before->lately->time < l->time)) {
        toast_add(&ui->toast, NOTICE_INFO, l->time, l->text, ui->now_ms);
    }
}

/* By invitation or by request; following it is offered then. */
static void note_joined(struct ui *ui, const struct rows *now)
{
    for (size_t i = 0; now->kind == ROWS_GROUPS && i < now->count; i++) {
        const struct row_group *g = &now->groups[i];
        const struct row_group *before = model_group(&ui->model, g->name);

        if (g->role >= GROUP_READER && g->role != GROUP_OWNER &&
            (before != NULL ? before->role < GROUP_READER
                            : text_equal(g->name, ui->new_group) ||
                                  ui->model.tables[ROWS_GROUPS] != NULL)) {
            mem_set_string(&ui->joined, g->name);
        }
    }
}

/* What an old picture lacks may have come at any time since. */
static void note_pieces(struct ui *ui, const struct event *e)
{
    const struct event_pieces *before =
        model_pieces(&ui->model, e->group, e->name);

    if (before != NULL && e->pieces.have != NULL &&
        before->piece_count == e->pieces.piece_count &&
        ui->now_ms - ui->pieces_ms < GRID_STALE_MS) {
        grid_note(&ui->glows, before, &e->pieces, ui->now_ms);
    } else {
        ui->glows.count = 0;
    }
    ui->pieces_ms = ui->now_ms;
}

static void take_rows(struct ui *ui, struct event *e)
{
    if (e->rows.kind == ROWS_FOUND && e->request != 0) {
        handle_part(ui, e);
        return;
    }
    if (e->part != EVENT_WHOLE) {
        struct command *c =
            command_new(COMMAND_ACK, link_next_request(ui->link));

        c->number = e->rows.kind;
        ui->has_parts = true;
        send_in_turn(ui, c);
    }
    if (is_outdated(ui, e)) {
        event_free(e);
        return;
    }
    ui->peers_ms = e->rows.kind == ROWS_PEERS ? ui->now_ms : ui->peers_ms;
    model_apply(&ui->model, e);
}

/* `text` with the item of `e` named as the list names it; free() it. */
static char *reword(const struct ui *ui, const char *text,
                    const struct event *e)
{
    return ui->name_in != NULL ? ui->name_in(ui, text, e->group, e->name)
                               : mem_strdup(text);
}

/* Thousands of them would push all else out of the log. True: `e` has become
 * part of one line. */
static bool fold_notice(struct ui *ui, const struct event *e)
{
    struct ui_run *run = &ui->run;
    char text[UI_NOTICE_MAX], more[UNITS_TEXT], *flat, *name;

    if (e->level != NOTICE_DONE || e->group == NULL || e->name == NULL) {
        return false;
    }
    run->count = ui->now_ms - run->last_ms > UI_RUN_MS ? 1 : run->count + 1;
    run->last_ms = ui->now_ms;
    if (run->count <= UI_RUN_SHOWN) {
        run->line = NULL;
        return false;
    }
    if (run->line == NULL || run->line != model_notice(&ui->model, 0)) {
        model_add_notice(&ui->model, e->level, e->time, e->group, NULL,
                         e->text);
        run->line = model_notice(&ui->model, 0);
        run->folded = 1;
        return true;
    }
    flat = spelling_shown(e->name);
    name = reword(ui, flat, e);
    free(flat);
    (void)snprintf(text, sizeof(text),
                   _("%s more files are done; the last is %s"),
                   units_count(++run->folded, more), name);
    model_amend_notice(&ui->model, e->time, text);
    if (ui->toast.next == NULL || ui->toast.next_level == NOTICE_DONE) {
        ui->toast.waiting = 0; /* this one counts them */
        toast_add(&ui->toast, e->level, e->time, text, ui->now_ms);
    }
    free(name);
    return true;
}

/* Good news about a file of a batch: the summary says it. */
static bool batch_covers(const struct ui *ui, const struct event *e)
{
    if (ui->batches == NULL || e->level > NOTICE_INFO || e->name == NULL) {
        return false;
    }
    for (const struct ui_request *r = ui->requests; r != NULL; r = r->next) {
        if (r->batch != NULL && text_equal(r->name, e->name) &&
            text_equal(r->group, e->group)) {
            return true;
        }
    }
    return false;
}

static void take_notice(struct ui *ui, struct event *e)
{
    char *text = reword(ui, e->text, e);

    free(e->text);
    e->text = text;
    /* That warning is for scripts: a screen gets a question of its own. */
    if ((text_equal(e->warning, "relay_wanted") &&
         e->level == NOTICE_WARNING) ||
        batch_covers(ui, e) || fold_notice(ui, e)) {
        event_free(e);
        return;
    }
    if (e->level == NOTICE_ASK || e->level == NOTICE_ERROR) {
        mem_set_string(&ui->wants_call, e->text);
    }
    show_notice(ui, e);
    model_apply(&ui->model, e);
}

static void send_watch(struct ui *ui, int64_t flags)
{
    struct command *c = command_new(COMMAND_WATCH, 0);

    c->group = mem_strdup(ui->group);
    c->name = mem_strdup(ui->name);
    c->number = flags | (ui->watches_takers ? COMMAND_WATCH_TAKERS : 0);
    ui_send(ui, c, keep_rows);
}

/* The model drops the tables of a user who has gone, and changes need a base.
 */
static void take_session(struct ui *ui, struct event *e)
{
    bool had_user = model_user(&ui->model) != NULL;

    model_apply(&ui->model, e);
    if (had_user && ui->model.tables[ROWS_TRANSFERS] == NULL && ui->has_parts) {
        ui->has_parts = false;
        send_watch(ui, COMMAND_WATCH_ANEW);
    }
}

void ui_event(struct ui *ui, struct event *e)
{
    record(ui, e);
    advice_rewrite(e);
    tell_arrival(ui, &e->rows);
    note_joined(ui, &e->rows);
    ui->dirty = true;
    ui_send_waiting(ui);
    switch (e->kind) {
    case EVENT_REPLY:
        handle_reply(ui, e);
        break;
    case EVENT_PROGRESS:
        handle_progress(ui, e);
        break;
    case EVENT_STOPPED:
        ui->stopped = true;
        event_free(e);
        break;
    case EVENT_NOTICE:
        take_notice(ui, e);
        break;
    case EVENT_ROWS:
        take_rows(ui, e);
        break;
    case EVENT_PIECES:
        note_pieces(ui, e);
        model_apply(&ui->model, e);
        break;
    case EVENT_SESSION:
        take_session(ui, e);
        break;
    case EVENT_RATES:
        model_apply(&ui->model, e);
        break;
    }
    ui->stale = true;
}

void ui_ignore_reply(struct ui *ui, struct ui_request *r, struct event *e)
{
    (void)ui;
    (void)r;
    (void)e;
}

void ui_refresh(struct ui *ui, enum command_kind kind, const char *group)
{
    struct command *c = command_new(kind, 0);

    c->group = mem_strdup(group);
    ui_send(ui, c, keep_rows);
}

void ui_watch(struct ui *ui, const char *group, const char *name)
{
    bool new_group = !text_equal(group, ui->group);
    char *old_group = ui->group, *old_name = ui->name;

    if (!new_group && text_equal(name, ui->name)) {
        return;
    }
    ui->group = mem_strdup(group);
    ui->name = mem_strdup(name);
    free(old_group);
    free(old_name);
    send_watch(ui, 0);
    if (new_group && ui->group != NULL) {
        ui_refresh(ui, COMMAND_LIST_FILES, ui->group);
        ui_refresh(ui, COMMAND_MEMBERS, ui->group);
    }
}

void ui_visit(struct ui *ui, const char *group)
{
    const struct row_group *g = model_group(&ui->model, ui->visited);

    if (text_equal(group, ui->visited)) {
        return;
    }
    if (g != NULL && g->news > 0) {
        ui_refresh(ui, COMMAND_SEEN, g->name);
    }
    mem_set_string(&ui->visited, group);
}

void ui_watch_takers(struct ui *ui, bool on)
{
    if (ui->watches_takers != on) {
        ui->watches_takers = on;
        send_watch(ui, 0);
    }
}

void ui_watch_trackers(struct ui *ui, bool on)
{
    struct command *c;

    c = command_new(COMMAND_WATCH_TRACKERS, 0);
    c->number = on ? 1 : 0;
    ui_send(ui, c, ui_ignore_reply);
}

void ui_open(struct ui *ui, struct dialog *d)
{
    if (ui->dialog_count == UI_DIALOGS) {
        dialog_free(d);
        return;
    }
    d->serial = ++ui->dialogs_opened;
    ui->dialogs[ui->dialog_count++] = d;
    ui->dirty = true;
}

void ui_close(struct ui *ui, struct dialog *d)
{
    struct ui_request *r;
    int i, kept = 0;

    for (r = ui->requests; r != NULL; r = r->next) {
        if (r->dialog == d) {
            r->dialog = NULL;
        }
    }
    for (i = 0; i < ui->dialog_count; i++) {
        if (ui->dialogs[i] != d) {
            ui->dialogs[kept++] = ui->dialogs[i];
        }
    }
    if (kept < ui->dialog_count) {
        dialog_free(d);
    }
    ui->dialog_count = kept;
    ui->dirty = true;
}

struct dialog *ui_dialog(const struct ui *ui)
{
    return ui->dialog_count == 0 ? NULL : ui->dialogs[ui->dialog_count - 1];
}

__attribute__((format(printf, 4, 0))) static void
tell(struct ui *ui, enum notice_level level, const char *group,
     const char *format, va_list arguments)
{
    char text[UI_NOTICE_MAX];

    vsnprintf(text, sizeof(text), format, arguments);
    toast_add(&ui->toast, level, ui_wall(ui), text, ui->now_ms);
    model_add_notice(&ui->model, level, ui_wall(ui), group, NULL, text);
    ui->dirty = true;
    ui->stale = true;
}

void ui_notice(struct ui *ui, enum notice_level level, const char *format, ...)
{
    va_list arguments;

    va_start(arguments, format);
    tell(ui, level, NULL, format, arguments);
    va_end(arguments);
}

void ui_notice_about(struct ui *ui, enum notice_level level, const char *group,
                     const char *format, ...)
{
    va_list arguments;

    va_start(arguments, format);
    tell(ui, level, group, format, arguments);
    va_end(arguments);
}

void ui_withdraw_info(struct ui *ui)
{
    const struct toast *t = &ui->toast;

    if (t->next != NULL ? t->next_level == NOTICE_INFO && t->level < NOTICE_ASK
                        : t->level == NOTICE_INFO) {
        toast_clear(&ui->toast);
    }
}

int64_t ui_wall(const struct ui *ui)
{
    return ui->frozen_wall != 0 ? ui->frozen_wall : clock_wall();
}

void ui_copy(struct ui *ui, const char *text)
{
    mem_set_string(&ui->wants_copy, text);
    ui->copy_name = NULL;
    ui->dirty = true;
}

bool ui_runs_on(const struct ui *ui)
{
    return ui->model.session != NULL && ui->model.session->session.runs_on &&
           !ui->ends_engine && !ui->setup->is_demo;
}

void ui_quit(struct ui *ui)
{
    struct command *c;

    if (ui->wants_quit) {
        ui->stopped = true;
        return;
    }
    ui->wants_quit = true;
    ui->dirty = true;
    if (!ui_runs_on(ui)) {
        drop_waiting(ui); /* what has not begun need not begin */
    }
    for (struct ui_batch *b; (b = ui_unsent_batch(ui)) != NULL;) {
        c = b->commands[b->sent++];
        c->request = link_next_request(ui->link);
        if (ui_runs_on(ui)) {
            send_in_turn(ui, c);
        } else {
            command_free(c);
        }
    }
    ui_visit(ui, NULL);
    c = command_new(COMMAND_QUIT, link_next_request(ui->link));
    c->number = ui->ends_engine ? 0 : COMMAND_ONLY_ME;
    send_in_turn(ui, c);
}

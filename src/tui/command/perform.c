/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/command/perform.h"

#include <stdlib.h>
#include <string.h>

#include "msgq/event.h"
#include "tui/command/action.h"
#include "tui/command/lineparse.h"
#include "tui/form/form.h"
#include "tui/page/page.h"
#include "tui/pane/groups_state.h"
#include "tui/setting/pathname.h"
#include "tui/ui/argument.h"
#include "tui/ui/band.h"
#include "tui/ui/batch.h"
#include "tui/ui/directory.h"
#include "tui/ui/itemname.h"
#include "tui/ui/main_state.h"
#include "tui/ui/rowset.h"
#include "tui/ui/setup.h"
#include "tui/ui/tables.h"
#include "tui/ui/ui.h"
#include "tui/ui/wording.h"
#include "tui/view/views.h"
#include "tui/widget/piecemap.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/name_escape.h"
#include "util/spelling.h"
#include "util/text.h"

/* ---- May I? ------------------------------------------------------------- */

static bool lacks_any_group(const struct ui *ui, const struct action *a)
{
    return ui->main->t.table[MAIN_GROUPS].count == 0 && !a->any_group &&
           argument_has(a->arguments, "GROUP");
}

static bool is_about_group(const struct ui *ui, const struct action *a)
{
    return a->or_group && (tables_contexts(ui) & ACTION_IN_GROUPS) != 0;
}

/* Whether a directory's row is where the action expects its file. */
static bool is_on_directory(const struct ui *ui, const struct action *a,
                            const struct selection *at)
{
    return directory_is_selected(at) && argument_has(a->arguments, "FILE") &&
           !is_about_group(ui, a);
}

/* A link must not fall back to the whole group, as it does without a file. */
static bool takes_directory(const struct ui *ui, const struct action *a,
                            const struct selection *at)
{
    if (a->marks == ACTION_MARKS_NONE) {
        return a->on_directory != NULL;
    }
    return directory_is_meant(ui, at) ||
           views_marked(ui, &(size_t){0}, &(struct selection){0});
}

static const char *why_not(const struct ui *ui, const struct action *a,
                           bool trusts_rows)
{
    const struct row_group *g;
    struct selection at;
    struct main_item item;
    const char *why;

    if (a->kind != ACTION_LOCAL && !a->offline &&
        !model_is_logged_in(&ui->model)) {
        return _("log in first");
    }
    views_chosen(ui, &at);
    g = model_group(&ui->model, at.group);
    why = a->why_not == NULL || !trusts_rows ? NULL : a->why_not(ui, &at);
    if (why != NULL) {
        return why;
    }
    if (is_on_directory(ui, a, &at)) {
        return takes_directory(ui, a, &at) ? NULL : _("choose a file first");
    }
    if (a->takes_away && at.inside != NULL &&
        argument_has(a->arguments, "FILE")) {
        return _("this acts on the whole folder; leave the folder first");
    }
    if (argument_has(a->arguments, "FILE") && !a->or_group &&
        !main_item_find(ui, at.group, at.name, &item)) {
        return g != NULL && g->role == GROUP_PENDING
                   ? _("the owner has to let you in first")
                   : _("choose a file first");
    }
    if (g != NULL || a->any_group || strncmp(a->arguments, "GROUP", 5) != 0) {
        return NULL;
    }
    return lacks_any_group(ui, a) ? _("start or join a group first")
                                  : _("choose a group first");
}

const char *perform_why_not(const struct ui *ui, const struct action *a)
{
    return why_not(ui, a, true);
}

const struct action *perform_meaning(const struct ui *ui,
                                     const struct action *a)
{
    struct selection at;

    views_chosen(ui, &at);
    return a->means == NULL ? a : a->means(ui, &at);
}

/* What belongs to the chosen file works in its pieces and peers as well. */
const struct action *perform_action_of_key(const struct ui *ui, const char *key)
{
    unsigned here = tables_contexts(ui);
    const struct action *a = action_for_key(key, here);

    if (a == NULL && (here & (ACTION_IN_PIECES | ACTION_IN_PEERS)) != 0) {
        a = action_for_key(key, ACTION_IN_FILES);
    }
    return a;
}

/* ---- Doing it ----------------------------------------------------------- */

static bool is_asked(const struct ui *ui, const struct action *a)
{
    return a->asks == 0 || settings_on(ui->setup->settings, a->asks);
}

/* After the question, if there is one. Takes the commands, not the array. */
static void send(struct ui *ui, const struct action *a, bool asks,
                 struct command *const *c, size_t count)
{
    /* No setting lets the last copy go without a question. */
    asks =
        asks || (a->kind == COMMAND_REMOVE && form_is_only_here(ui, c, count));
    if (asks && a->ask_about != NULL) {
        a->ask_about(ui, c, count);
    } else if (asks && a->ask != NULL) {
        for (size_t i = 0; i < count; i++) {
            a->ask(ui, c[i]);
        }
    } else {
        batch_send(ui, c, count, NULL);
    }
}

/* Takes `c`, which has all it needs. */
static void run(struct ui *ui, const struct action *a, bool asks,
                struct command *c)
{
    if (a->kind != ACTION_LOCAL && (a->show == NULL || !a->show(ui, c))) {
        send(ui, a, asks, &c, 1);
        return;
    }
    ui->wishes |= a->wish;
    if (a->act != NULL) {
        a->act(ui);
    } else if (a->run != NULL) {
        c->number = a->value;
        a->run(ui, c);
    }
    command_free(c);
}

/* ---- On what is chosen -------------------------------------------------- */

/* The panes where the people are chosen whom it is about. */
static unsigned people_of(const struct action *a)
{
    return a->contexts == ACTION_ANYWHERE || !argument_has(a->arguments, "USER")
               ? 0
               : a->contexts & (ACTION_IN_REQUESTS | ACTION_IN_MEMBERS);
}

/* The command about what is chosen, as far as that goes. */
static struct command *command_for(const struct action *a,
                                   const struct selection *at)
{
    struct command *c = command_new(a->kind, 0);

    if (argument_has(a->arguments, "GROUP")) {
        c->group = mem_strdup(at->group);
    }
    if (argument_has(a->arguments, "FILE")) {
        c->name = mem_strdup(at->name);
    }
    if (argument_has(a->arguments, "USER") && a->contexts != ACTION_ANYWHERE) {
        c->user = mem_strdup(at->user);
    }
    if (argument_has(a->arguments, "INSIDE")) {
        c->text = mem_strdup(at->inside);
    }
    if (argument_has(a->arguments, "HOST:PORT")) {
        c->text = mem_strdup(at->tracker);
    }
    return c;
}

/* A command for each marked file; false when none is marked. */
static bool run_on_marked(struct ui *ui, const struct action *a, bool asks)
{
    struct command **commands = NULL;
    struct selection mark;
    size_t count = 0, cursor = 0;
    size_t all = 0;

    while (a->marks != ACTION_MARKS_NONE && views_marked(ui, &cursor, &mark)) {
        all++;
        if (a->marks == ACTION_MARKS_ALL ||
            (asks && form_may_unpublish(ui, mark.group, mark.name)) ||
            model_transfer(&ui->model, mark.group, mark.name) != NULL) {
            commands = mem_resize(commands, count + 1, sizeof(*commands));
            commands[count++] = command_for(a, &mark);
        }
    }
    if (count > 0 && count < all) {
        ui_notice(ui, NOTICE_INFO,
                  ngettext("%zu marked file is not on this computer.",
                           "%zu marked files are not on this computer.",
                           all - count),
                  all - count);
    }
    if (count > 0) {
        send(ui, a, asks, commands, count);
        tables_unmark(ui);
    } else if (all > 0) {
        ui_notice(ui, NOTICE_INFO, "%s",
                  _("None of the marked files is on this computer."));
    }
    free(commands);
    return all > 0;
}

/* False if it is about no directory. Its files were not picked one by one, so
 * no setting skips the question. */
static bool run_on_directory(struct ui *ui, const struct action *a)
{
    struct selection at;

    views_chosen(ui, &at);
    if (a->marks != ACTION_MARKS_NONE && directory_is_meant(ui, &at)) {
        form_directory(ui, a->kind, _(a->bar != NULL ? a->bar : a->label),
                       a->ask_about != NULL);
        return true;
    }
    if (a->on_directory != NULL && is_on_directory(ui, a, &at)) {
        a->on_directory(ui);
        return true;
    }
    return false;
}

/* Go where people are chosen, when nobody is. */
static bool lacks_person(struct ui *ui, const struct action *a,
                         struct command *c)
{
    unsigned people = people_of(a);
    const struct action *list = action_for_kind(
        people == ACTION_IN_MEMBERS ? COMMAND_MEMBERS : COMMAND_LIST_REQUESTS);

    if (people == 0 ||
        (c->user != NULL && (tables_contexts(ui) & people) != 0)) {
        return false;
    }
    c->kind = list->kind;
    if (list->show(ui, c) && people == ACTION_IN_MEMBERS) {
        groups_state_choose_other(ui, a->roles != 0);
    }
    groups_state(ui)->pending = ui->view_id == VIEW_GROUPS ? a->id : NULL;
    return true;
}

/* The row of a command's fetch has the name of its item. Pause and Stop on that
 * row end the command, and leave the item alone. */
static bool cancel_chosen_fetch(struct ui *ui, const struct action *a)
{
    const struct tables *v = tables_of(ui);
    const struct row_transfer *t;
    struct command *c;

    if ((a->kind != COMMAND_PAUSE && a->kind != COMMAND_STOP_SHARE) ||
        v != ui->view_state[VIEW_TRANSFERS] ||
        views_marked(ui, &(size_t){0}, &(struct selection){0})) {
        return false;
    }
    t = tables_chosen(v, v->focus);
    if (t == NULL || !text_equal(t->cause, "fetching")) {
        return false;
    }
    c = command_new(COMMAND_CANCEL, 0);
    c->group = mem_strdup(t->group);
    c->name = mem_strdup(t->name);
    ui_send(ui, c, ui_ignore_reply);
    return true;
}

static void perform(struct ui *ui, const struct action *a, bool asks)
{
    /* A complete file may have been deleted; only the engine sees the disk. */
    const char *why = why_not(ui, a, a->kind != COMMAND_DOWNLOAD_FILE);
    const struct action *meant;
    struct selection at;
    struct command *c;

    if (cancel_chosen_fetch(ui, a)) {
        return;
    }
    if (why != NULL) {
        char title[WORDING_MAX];

        ui_notice(ui, NOTICE_INFO, _("%s: %s"),
                  wording_title(_(a->label), title, sizeof(title)), why);
        return;
    }
    meant = perform_meaning(ui, a);
    /* No setting lets the key for stopping unpublish without a question. */
    asks = asks || is_asked(ui, meant) ||
           (meant != a && meant->kind == COMMAND_UNPUBLISH);
    a = meant;
    if (run_on_directory(ui, a) || run_on_marked(ui, a, asks)) {
        return;
    }
    views_chosen(ui, &at);
    if (is_about_group(ui, a)) {
        at.name = NULL;
    }
    c = command_for(a, &at);
    if (lacks_person(ui, a, c)) {
        command_free(c);
    } else if (a->form != NULL) {
        a->form(ui, c);
        command_free(c);
    } else if (lineparse_lacks(a, c)) {
        ui->wants_prompt = a->command;
        command_free(c);
    } else {
        run(ui, a, asks, c);
    }
}

void perform_action(struct ui *ui, const struct action *a)
{
    perform(ui, a, false);
}

void perform_entry(struct ui *ui, const struct action *a)
{
    perform(ui, a, a->ask_about != NULL);
}

void perform_command(struct ui *ui, struct command *c)
{
    const struct action *a = action_for_kind(c->kind);

    if (a->form != NULL) {
        a->form(ui, c);
        command_free(c);
    } else {
        run(ui, a, is_asked(ui, a), c);
    }
}

/* ---- Typed lines -------------------------------------------------------- */

static bool is_asked_when_typed(const struct ui *ui, const struct lineparse *p)
{
    const struct action *a = p->action;
    const struct row_group *g = model_group(&ui->model, p->command->group);

    if (!a->runs_if_typed ||
        (a->kind == COMMAND_LEAVE_GROUP && g != NULL && g->only_here > 0)) {
        return is_asked(ui, a);
    }
    return a->asks != 0 && is_asked(ui, a) &&
           settings_origin(ui->setup->settings, a->asks) > ORIGIN_BUILT_IN;
}

/* The grid and the peers are those of the file under the cursor. "ITEM/FILE"
 * chooses its item, and the path of a served file that file. */
static void choose_typed_file(struct ui *ui, const char *group,
                              const char *typed)
{
    char *item = mem_strndup(typed, strcspn(typed, "/"));
    char *flat = name_escape_flat(typed);
    const struct row_file *f;
    const char *name = typed;

    main_state_choose_group(ui, group);
    mem_set_string(&ui->main->t.filter, NULL);
    f = model_file(&ui->model, group, item);
    if (f != NULL) {
        name = item;
    }
    if ((f == NULL || !f->is_directory) &&
        model_file(&ui->model, group, flat) != NULL) {
        name = flat;
    }
    main_state_choose_file(ui, name);
    free(flat);
    free(item);
}

/* "get lab raw/2026/a.h5" was read as a file and its destination. */
static void choose_typed_download(struct ui *ui, const struct command *c)
{
    const struct row_group *named = model_group(&ui->model, c->name);

    if (c->path_as_name != NULL && named != NULL &&
        model_file(&ui->model, c->group, c->name) == NULL) {
        choose_typed_file(ui, named->name, c->path_as_name);
    } else {
        choose_typed_file(ui, c->group, c->name);
    }
}

static void run_typed(struct ui *ui, struct lineparse *p)
{
    const struct action *a = p->action;
    const struct row_group *g = model_group(&ui->model, p->command->group);
    const char *why = NULL;
    struct selection at;

    if (g != NULL && !a->any_group) { /* it may have been typed as its title */
        mem_set_string(&p->command->group, g->name);
    }
    if (lineparse_missing_secret(p) != 0) {
        a->form(ui, p->command); /* hidden while it is typed */
        return;
    }
    /* What the words do not name is the shown view. */
    if (a->kind == ACTION_LOCAL && a->why_not != NULL &&
        p->command->group == NULL) {
        views_chosen(ui, &at);
        why = a->why_not(ui, &at);
    }
    if (why != NULL) {
        ui_notice(ui, NOTICE_INFO, "%s", why);
        return;
    }
    if (a->kind == COMMAND_CREATE_USER || a->kind == COMMAND_PASSWD) {
        /* It is written down later. */
        p->command->options |= COMMAND_OPTION_KEEP_COPY;
    }
    if (a->kind == COMMAND_DOWNLOAD_FILE && g != NULL &&
        p->command->name != NULL) {
        choose_typed_download(ui, p->command);
    }
    if (a->kind == COMMAND_UPLOAD_FILE && p->command->path != NULL) {
        band_await(ui, p->command->as != NULL
                           ? p->command->as
                           : pathname_base(p->command->path));
    }
    run(ui, a, is_asked_when_typed(ui, p), p->command);
    p->command = NULL;
}

/* The name of a command alone opens the form that its menu entry opens. */
static bool ask_for_rest(struct ui *ui, const char *line)
{
    const struct action *a = NULL;
    size_t count, used, length;
    char **words;

    if (lineparse_split(line, &words, &count, NULL) < 0) {
        return false;
    }
    a = action_find_words(words, count, &used);
    lineparse_free_words(words, count);
    length = a == NULL ? 0 : strlen(a->label);
    if (used != count || length < 3 ||
        (strcmp(a->label + length - 3, "...") != 0 &&
         !lacks_any_group(ui, a))) {
        return false;
    }
    perform_action(ui, a);
    return true;
}

static bool is_picture(const struct ui *ui, const char *word)
{
    bool is_found = false;

    for (int n = 0; piecemap_word(n) != NULL; n++) {
        is_found |= strcmp(piecemap_word(n), word) == 0;
    }
    return is_found &&
           rowset_find(ui->model.files, ROWSET_NAME, word, NULL, NULL) == NULL;
}

/* "pieces [PICTURE]" is the earlier name of "picture"; a file of such a name
 * has priority. The line to run instead, or NULL; free() it. */
static char *as_picture(const struct ui *ui, const char *line)
{
    char **words, *other = NULL;
    size_t count;

    if (lineparse_split(line, &words, &count, NULL) < 0) {
        return NULL;
    }
    if (count > 0 && spelling_is(words[0], "pieces") &&
        (count == 1 || (count == 2 && is_picture(ui, words[1])))) {
        other = mem_printf("picture %s", count == 2 ? words[1] : "");
    }
    lineparse_free_words(words, count);
    return other;
}

static bool run_line(struct ui *ui, const char *line)
{
    struct lineparse p = {.action = NULL};
    struct err e = {.code = 0};
    struct selection at;
    bool secret;

    views_chosen(ui, &at);
    if (lineparse_line(line, at.group, &p, &e) < 0) {
        char text[WORDING_SENTENCE];

        if (ask_for_rest(ui, line)) {
            return false;
        }
        ui_notice(ui, NOTICE_ERROR, "%s",
                  wording_sentence(e.text, text, sizeof(text)));
        return true; /* it may hold a password in a wrong place */
    }
    secret = p.had_secret;
    if (p.action != NULL) {
        run_typed(ui, &p);
    }
    lineparse_close(&p);
    return secret;
}

bool perform_line(struct ui *ui, const char *line)
{
    char *other = as_picture(ui, line);
    bool secret = run_line(ui, other != NULL ? other : line);

    free(other);
    return secret;
}

/* ---- Afterwards --------------------------------------------------------- */

/* `format` has %s for what the request is about, or nothing; free(). NULL:
 * there is no such sentence. */
static char *sentence(const struct ui *ui, const char *format,
                      const struct ui_request *r)
{
    const char *about = ui_subject(r);
    char *text, *shown;

    if (format == NULL || (about == NULL && strstr(format, "%s") != NULL)) {
        return NULL;
    }
#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wformat-nonliteral"
    text = mem_printf(_(format), about);
#pragma GCC diagnostic pop
    shown = spelling_shown_in(text, r->name);
    free(text);
    text = itemname_in(ui, shown, r->group, r->name);
    free(shown);
    return text;
}

static void say_failed(struct ui *ui, const struct action *a,
                       const struct ui_request *r, const struct event *e)
{
    const char *why = ui_reply_text(e), *about = ui_subject(r);
    char text[WORDING_SENTENCE];
    char *title;

    ui_withdraw_info(ui);
    /* Its group was left; that is no failure of the key that began it. */
    if (r->kind == COMMAND_DOWNLOAD_FILE && e->code == P2P_EACCES &&
        model_transfer(&ui->model, r->group, r->name) != NULL) {
        ui_notice_about(ui, NOTICE_INFO, r->group, _("%s stops: %s"), r->name,
                        why);
        return;
    }
    /* The engine keeps it until a tracker answers: nothing is to be decided. */
    if ((e->code == P2P_ENOTRACKER || e->code == P2P_ENOMAJORITY) &&
        (r->kind == COMMAND_DOWNLOAD_FILE || r->kind == COMMAND_UNPUBLISH ||
         r->kind == COMMAND_LEAVE_GROUP)) {
        ui_notice_about(ui, NOTICE_WARNING, r->group, "%s",
                        wording_sentence(why, text, sizeof(text)));
        return;
    }
    /* "undo", and there is nothing: no name to look for, and no advice. */
    if (form_error_fits(ui, r) && (about != NULL || e->code != P2P_ENOENT)) {
        title = e->code == P2P_EUSAGE && lacks_any_group(ui, a)
                    ? mem_strdup(_("Start or join a group first."))
                    : sentence(ui, a->failed, r);
        form_error(ui, r, e, title != NULL ? title : _("That did not work"));
        free(title);
        return;
    }
    if (about == NULL || strncmp(why, about, strlen(about)) != 0) {
        why = wording_sentence(why, text, sizeof(text));
    }
    ui_notice_about(ui, NOTICE_ERROR, r->group, "%s", why);
}

/* For a command that names nothing, and has no text from the engine. */
static const char *plain_answer(const struct ui_request *r)
{
    if (r->kind == COMMAND_PAUSE) {
        return command_has(r->again, COMMAND_OPTION_ALL)
                   ? _("All transfers are paused.")
                   : _("Downloads are paused.");
    }
    return r->kind == COMMAND_RESUME ? _("Resumed.") : _("Done.");
}

void perform_answered(struct ui *ui, struct ui_request *r, struct event *e)
{
    const struct action *a = action_for_kind(r->kind);
    char title[WORDING_MAX];
    char *done;

    if (e->code == P2P_ECANCELED) {
        return;
    }
    wording_title(_(a->label), title, sizeof(title));
    if (e->code == P2P_EPASSWORD && r->again != NULL) {
        form_unlock(ui, r->again, title);
        return;
    }
    /* The engine refuses while the only password is not written down. */
    if (r->kind == COMMAND_LOGOUT && e->code == P2P_EACCES &&
        model_has_note(&ui->model)) {
        page_note(ui, true);
        return;
    }
    if (e->code != 0 && e->rows.kind == ROWS_COPIES && e->text != NULL) {
        char why[ERR_TEXT_MAX];

        ui_notice_about(ui, NOTICE_WARNING, r->group, "%s",
                        wording_sentence(e->text, why, sizeof why));
    } else if (e->code != 0) {
        say_failed(ui, a, r, e);
        return;
    }
    if (a->shows_rows && e->rows.kind != ROWS_NONE) {
        form_rows(ui, title, r->name != NULL ? r->name : r->group, e);
        return;
    }
    if (a->after != NULL) {
        a->after(ui, r);
    }
    if (a->answer != NULL) {
        a->answer(ui, r, e);
        return;
    }
    if (a->is_said != NULL && a->is_said(ui, r)) {
        return;
    }
    done = e->text != NULL && e->text[0] != '\0' ? mem_strdup(e->text)
                                                 : sentence(ui, a->done, r);
    ui_notice_about(ui, NOTICE_DONE, r->group, "%s",
                    done != NULL ? done : plain_answer(r));
    free(done);
}

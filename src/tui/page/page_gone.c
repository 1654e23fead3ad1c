/* SPDX-License-Identifier: MIT */
/* A computer is gone: a new password, or, when the thief may have the old one,
 * a new account in the place of this one. */
#include "config.h"

#include "tui/page/page.h"

#include <stdlib.h>

#include "msgq/command.h"
#include "msgq/event.h"
#include "tui/terminal/key.h"
#include "tui/ui/newcomer.h"
#include "tui/ui/succession.h"
#include "tui/ui/ui.h"
#include "tui/widget/dialog.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"

static const struct page_table gone_page;

/* ---- The result --------------------------------------------------------- */

static const struct page_line result_lines[] = {
    {.kind = PAGE_HEAD, N_("*A computer is gone*")},
    {.kind = PAGE_DONE, N_("You have a new password."), .when = "!named"},
    {.kind = PAGE_DONE,
     N_("The lost computer can no longer log in."),
     .when = "!named !warnings"},
    {.kind = PAGE_DONE,
     N_("The lost computer can no longer log in, except as said below."),
     .when = "!named warnings"},
    {.kind = PAGE_DONE,
     N_("You are {user} now. To continue a folder that is on this computer, "
        "select it, and choose File > Keep in sync > Auto-share changes."),
     .when = "named"},
    {.kind = PAGE_TEXT,
     N_("^In {others} the thief can act as {old} until a friend removes that "
        "account.^"),
     .when = "named others"},
    {.kind = PAGE_TEXT, "{covered}", .when = "covered"},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT,
     N_("Members who have not heard of it still serve the lost computer. "
        "*Leave p2ptui running until each has been online.*")},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT, "^{warnings}^", .when = "warnings"},
    {.kind = PAGE_BLANK, .when = "warnings"},
    {.kind = PAGE_TEXT,
     N_("The lost computer keeps its files, and its links may still show them. "
        "Log in again on your other computers, at the tracker that the new "
        "note names.")},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT,
     N_("If a tracker ran on the lost computer, forget it here and on your "
        "other computers: select it under Trackers, and choose Network > "
        "More > Forget a tracker.")},
    {.kind = PAGE_KEYS, N_("Enter Show the new note  Esc Later")},
    {.kind = PAGE_END},
};

static void show_note(struct page *p)
{
    page_note(p->ui, false);
    page_close(p);
}

/* The engine names each tracker and group where the old password still works.
 * Later steps are about the new account. */
static void keep_warning(struct page *p, const struct event *e)
{
    if (text_equal(e->warning, "old_password") && !page_has(p, "begun")) {
        page_give(p, "warnings",
                  mem_printf("%s%s ", page_get(p, "warnings"), e->text));
    }
}

static void on_done(struct page *p, const struct event *e)
{
    static const struct page_table result = {result_lines, .enter = show_note};

    page_set(p, "covered", e != NULL ? e->text : NULL);
    page_forget_notices(p);
    model_end_concern(&p->ui->model, CONCERN_FRIEND);
    model_end_concern(&p->ui->model, CONCERN_OWNER);
    ui_refresh(p->ui, COMMAND_LIST_GROUPS, NULL);
    if (!page_has(p, "named")) {
        page_folders(p->ui);
    }
    page_turn(p, &result);
}

/* ---- Without a tracker -------------------------------------------------- */

static const struct page_line offline_lines[] = {
    {.kind = PAGE_HEAD, N_("*A computer is gone*")},
    {.kind = PAGE_TEXT,
     N_("Locking it out needs a tracker. If yours ran on the lost computer, "
        "first move your groups to a new one. Then go on with the five words "
        "of your recovery note.")},
    {.kind = PAGE_KEYS, N_("Enter Continue  Esc Not now")},
    {.kind = PAGE_END},
};

static bool can_move(const struct row_group *g)
{
    return g->is_away && g->role >= GROUP_ADMIN;
}

static bool can_move_any(const struct page *p)
{
    const struct rows *all = model_rows(&p->ui->model, ROWS_GROUPS);

    for (size_t i = 0; i < all->count; i++) {
        if (can_move(&all->groups[i])) {
            return true;
        }
    }
    return false;
}

/* One page too many would close this one. */
static void move_groups(struct page *p)
{
    const struct rows *all = model_rows(&p->ui->model, ROWS_GROUPS);

    page_set(p, "present", "");
    page_turn(p, &gone_page);
    page_say(p, NOTICE_ASK, "%s",
             _("Type the five words of your recovery note."));
    for (size_t i = 0; i < all->count && p->ui->dialog_count < UI_DIALOGS;
         i++) {
        if (can_move(&all->groups[i])) {
            page_rescue(p->ui, all->groups[i].name, NULL);
        }
    }
}

static const struct page_table offline_page = {offline_lines,
                                               .enter = move_groups};

/* Enter goes on with the step that failed. */
static void on_step_failed(struct page *p, const struct event *e)
{
    if (!page_has(p, "begun")) {
        page_set(p, "warnings", "");
        page_turn(p, e->code == P2P_ENOTRACKER && can_move_any(p)
                         ? &offline_page
                         : &gone_page);
    }
    page_account_failed(p, e);
}

/* ---- A new account ------------------------------------------------------ */

static const struct page_line anew_lines[] = {
    {.kind = PAGE_HEAD, N_("*A computer is gone*")},
    {.kind = PAGE_TEXT,
     N_("Then the thief could act as you after any new password. Create a new "
        "account:")},
    {.kind = PAGE_BLANK},
    PAGE_NAME_LINE(32, "!named"),
    {.kind = PAGE_TEXT, " *{user}*", N_("Your name"), .when = "named"},
    {.kind = PAGE_TEXT, " ^{password}^", N_("Your password")},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT,
     N_("Where {old} is owner or admin, p2ptui lets {user} in and removes "
        "{old}."),
     .when = "!others"},
    {.kind = PAGE_TEXT,
     N_("Where {old} is owner or admin, p2ptui lets {user} in and removes "
        "{old}; in {others} ask a friend to do it."),
     .when = "others"},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT,
     N_("~If a folder here still needs its update, press Esc and download that "
        "first. An owner stays an owner, and an admin becomes a member.~")},
    {.kind = PAGE_KEYS, N_("Enter Create account  Esc Not now")},
    {.kind = PAGE_END},
};

static void on_step(struct page *p, const struct event *e);

static void take_step(struct page *p)
{
    struct succession_account old = {page_get(p, "old"),
                                     page_get(p, "present")};
    struct succession_account heir = {page_get(p, "user"),
                                      page_get(p, "password")};
    struct command *c = succession_command(p->succession, old, heir);

    if (c == NULL) {
        on_done(p, NULL);
    } else {
        page_set_flag(p, "new", c->kind == COMMAND_CREATE_USER);
        page_send(p, c, on_step, on_step_failed);
    }
}

static void on_step(struct page *p, const struct event *e)
{
    if (page_has(p, "new")) {
        page_set_flag(p, "named", true);
        p->focus = NULL;
    }
    page_set_flag(p, "begun", true);
    succession_advance(p->succession, &e->rows);
    take_step(p);
}

/* It is not left half done by a key. */
static bool anew_key(struct page *p, int key)
{
    return key == KEY_ESCAPE && p->dialog->busy;
}

static void plan(struct page *p)
{
    const struct model *m = &p->ui->model;

    succession_free(p->succession);
    p->succession =
        succession_new(model_rows(m, ROWS_GROUPS), m->session->session.tracker);
    page_give(p, "others", succession_others(p->succession));
    page_set(p, "old", page_get(p, "me"));
    if (!page_has(p, "user")) {
        page_give(p, "user", newcomer_next_name(page_get(p, "me")));
    }
}

/* ---- The question ------------------------------------------------------- */

static const struct page_line question_lines[] = {
    {.kind = PAGE_HEAD, N_("*A computer is gone*")},
    {.kind = PAGE_TEXT,
     N_("Was your recovery note with it? Say yes too if that computer still "
        "asked you to write the note down."),
     .width = 60},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT, N_("No"), .keys = "^n^", .key = 'n'},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT, N_("Yes, or I am not sure"), .keys = "^y^", .key = 'y'},
    {.kind = PAGE_SAYS, N_("Choose an answer first.")},
    {.kind = PAGE_KEYS, N_("n No  y Yes  Esc Not now")},
    {.kind = PAGE_END},
};

static void change_password(struct page *p)
{
    if (!page_await_password(p, change_password)) {
        struct command *c = command_new(COMMAND_PASSWD, 0);

        c->secret = mem_strdup(page_get(p, "present"));
        c->secret2 = mem_strdup(page_get(p, "password"));
        c->options = COMMAND_OPTION_STOLEN | COMMAND_OPTION_KEEP_COPY;
        page_send(p, c, on_done, on_step_failed);
    }
}

static bool answer(struct page *p, int key)
{
    static const struct page_table anew = {
        anew_lines, .enter = take_step, .key = anew_key, .hear = keep_warning};

    if (key == 'y') {
        plan(p);
        page_turn(p, &anew);
    } else if (key == 'n') {
        change_password(p);
    }
    return key == 'y' || key == 'n';
}

static const struct page_line gone_lines[] = {
    {.kind = PAGE_HEAD, N_("*A computer is gone*")},
    {.kind = PAGE_TEXT,
     N_("With your password you get a new one, and the lost computer is "
        "locked out.")},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_FIELD,
     N_("~Ctrl-T shows it~"),
     N_("Your password"),
     .name = "present",
     .width = 32,
     .flags = PAGE_SECRET},
    {.kind = PAGE_KEYS, N_("Enter Continue  Esc Not now")},
    {.kind = PAGE_END},
};

static void ask(struct page *p)
{
    static const struct page_table question = {question_lines, .key = answer,
                                               .hear = keep_warning};

    if (page_needs(p, "present", _("Type the password."))) {
        page_turn(p, &question);
    }
}

static const struct page_table gone_page = {gone_lines, .enter = ask};

struct page *page_gone(struct ui *ui)
{
    struct page *p = page_open(ui, &gone_page);

    if (!model_is_connected(&ui->model) && can_move_any(p)) {
        page_turn(p, &offline_page);
    }
    page_fetch(p, command_new(COMMAND_MAKE_PASSWORD, 0));
    return p;
}

/* ---- After a recovery --------------------------------------------------- */

static const struct page_line back_lines[] = {
    {.kind = PAGE_TEXT, N_("*You are back, {me}.*")},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT,
     N_("Whoever has your old computer can still act as you. Locking it out "
        "gives you a new password and a new recovery note.")},
    {.kind = PAGE_KEYS, N_("Enter Lock it out  Esc Later")},
    {.kind = PAGE_END},
};

static void lock_out(struct page *p)
{
    page_set(page_gone(p->ui), "present", page_get(p, "present"));
    page_close(p);
}

/* A computer that has only died needs no lock-out. */
static bool back_key(struct page *p, int key)
{
    if (key == KEY_ESCAPE) {
        page_folders(p->ui);
    }
    return false;
}

void page_after_recovery(struct page *p)
{
    static const struct page_table table = {back_lines, .enter = lock_out,
                                            .key = back_key};

    ui_refresh(p->ui, COMMAND_LIST_GROUPS, NULL);
    page_turn(p, &table);
    for (int64_t n = page_number(p, "stranded"); n > 0; n--) {
        page_set_number(p, "stranded", n);
        page_rescue(p->ui, page_get(p, page_get(p, "stranded")),
                    page_get(p, "address"));
    }
}

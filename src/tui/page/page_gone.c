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
#include "tui/ui/ui.h"
#include "tui/widget/dialog.h"
#include "util/intl.h"
#include "util/mem.h"

/* ---- A new account ------------------------------------------------------ */

enum { OWNED = 1 << GROUP_OWNER, MANAGED = 1 << GROUP_ADMIN };

/* The profile is the old account and the new one by turns. The old one stays
 * an owner until the password of the new one is kept here. */
static const struct step {
    enum command_kind kind;
    unsigned roles; /* once for each group with such a role; 0: just once */
    const char *user, *secret; /* names of values, or NULL */
    int bits;
} steps[] = {
    {COMMAND_PASSWD, 0, NULL, "present", COMMAND_STOLEN},
    {COMMAND_INVITE, OWNED | MANAGED, NULL, NULL, 0},
    {COMMAND_CREATE_USER, 0, "user", "password", 0},
    {COMMAND_JOIN, OWNED | MANAGED, NULL, "password", 0},
    {COMMAND_LOGIN, OWNED | MANAGED, "old", "present", 0},
    {COMMAND_LOGIN, 0, "old", "present", 0},
    {COMMAND_SET_ROLE, OWNED, "user", "present", 0},
    {COMMAND_LEAVE_GROUP, MANAGED, NULL, NULL, 0},
    {COMMAND_LOGIN, OWNED | MANAGED, "user", "password", 0},
    {COMMAND_LOGIN, 0, "user", "password", 0},
    {COMMAND_PASSWD, 0, NULL, "password", COMMAND_KEEP_COPY},
    {COMMAND_REMOVE_MEMBER, OWNED, "old", "password", 0},
};

enum { STEPS = sizeof steps / sizeof steps[0] };

static const struct page_line anew_lines[] = {
    {.kind = PAGE_HEAD, N_("*A computer is gone*")},
    {.kind = PAGE_TEXT,
     N_("Then the thief could be you again after any new password. Take a new "
        "account:")},
    {.kind = PAGE_BLANK},
    PAGE_NAME_LINE(32, "!named"),
    {.kind = PAGE_TEXT, " *{user}*", N_("Your name"), .when = "named"},
    {.kind = PAGE_TEXT, " ^{password}^", N_("Your password")},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT,
     N_("Where {old} is owner or admin, p2ptui lets {user} in and takes {old} "
        "out."),
     .when = "!others"},
    {.kind = PAGE_TEXT,
     N_("Where {old} is owner or admin, p2ptui lets {user} in and takes {old} "
        "out; in {others} ask a friend to do it."),
     .when = "others"},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT,
     N_("~Your files stay where they are; share them again as {user}. Only an "
        "owner can make you an admin again.~")},
    {.kind = PAGE_KEYS, N_("Enter Take the new account  Esc Not now")},
    {.kind = PAGE_END},
};

/* A value of the group whose turn it is. */
static struct edit *of_group(struct page *p, const char *what)
{
    char *name = mem_printf("%s %d", what, (int)page_number(p, "turn"));
    struct edit *e = page_edit(p, name);

    free(name);
    return e;
}

static void advance(struct page *p)
{
    int64_t step = page_number(p, "step");

    page_set_number(p, "turn", page_number(p, "turn") + 1);
    if (steps[step].roles == 0 || of_group(p, "group")->length == 0) {
        page_set_number(p, "turn", 0);
        page_set_number(p, "step", step + 1);
    }
}

/* A login is for one tracker: that of the group, and at last the usual one. */
static const char *tracker_of(struct page *p, const struct step *s)
{
    return s->roles == 0 ? page_get(p, "usual") : of_group(p, "tracker")->text;
}

static bool is_due(struct page *p, const struct step *s)
{
    int role = group_role_from_word(of_group(p, "role")->text);

    if (s->kind == COMMAND_LOGIN && s->roles != 0 &&
        (tracker_of(p, s)[0] == '\0' ||
         strcmp(tracker_of(p, s), page_get(p, "usual")) == 0)) {
        return false;
    }
    return s->roles == 0 || (role >= 0 && (s->roles & 1U << role) != 0);
}

static struct command *step_command(struct page *p, const struct step *s)
{
    struct command *c = page_command(p, s->kind, s->user);

    c->secret = s->secret != NULL ? mem_strdup(page_get(p, s->secret)) : NULL;
    c->secret2 = s->kind == COMMAND_PASSWD ? mem_strdup(c->secret) : NULL;
    c->number = s->bits;
    if (s->kind == COMMAND_JOIN) {
        c->text = mem_strdup(of_group(p, "line")->text);
    } else if (s->roles != 0) {
        c->group = mem_strdup(of_group(p, "group")->text);
        c->text = s->kind == COMMAND_SET_ROLE ? mem_strdup("owner") : NULL;
    }
    return c;
}

static void on_done(struct page *p, const struct event *e)
{
    (void)e;
    page_forget_notices(p);
    model_end_concern(&p->ui->model, CONCERN_FRIEND);
    model_end_concern(&p->ui->model, CONCERN_OWNER);
    ui_notice(p->ui, NOTICE_DONE, "%s",
              _("Done. Write down the new password: w."));
    ui_refresh(p->ui, COMMAND_LIST_GROUPS, NULL);
    page_close(p);
}

static void on_step(struct page *p, const struct event *e);
static const struct page_table gone_page;

/* Enter goes on with the step that failed. */
static void on_step_failed(struct page *p, const struct event *e)
{
    int64_t step = page_number(p, "step");

    if (step == 0) {
        page_turn(p, &gone_page);
    }
    page_set_flag(p, "new", steps[step].kind == COMMAND_CREATE_USER);
    page_account_failed(p, e);
}

static void send_step(struct page *p, const struct event *e)
{
    (void)e;
    page_send(p, step_command(p, &steps[page_number(p, "step")]), on_step,
              on_step_failed);
}

static void take_step(struct page *p)
{
    for (; page_number(p, "step") < STEPS; advance(p)) {
        const struct step *s = &steps[page_number(p, "step")];

        if (!is_due(p, s)) {
            continue;
        }
        if (s->kind == COMMAND_LOGIN) {
            struct command *c = command_new(COMMAND_TRACKER_USE, 0);

            c->text = mem_strdup(tracker_of(p, s));
            page_send(p, c, send_step, on_step_failed);
        } else {
            send_step(p, NULL);
        }
        return;
    }
    on_done(p, NULL);
}

static void on_step(struct page *p, const struct event *e)
{
    if (rows_value(&e->rows, "line") != NULL) {
        edit_set(of_group(p, "line"), rows_value(&e->rows, "line"));
    }
    if (steps[page_number(p, "step")].kind == COMMAND_CREATE_USER) {
        page_set_flag(p, "named", true);
        p->focus = NULL;
    }
    advance(p);
    take_step(p);
}

/* It is not left half done by a key. */
static bool anew_key(struct page *p, int key)
{
    return key == KEY_ESCAPE && p->dialog->busy;
}

static void list_groups(struct page *p)
{
    const struct rows *r = model_rows(&p->ui->model, ROWS_GROUPS);

    for (size_t i = 0; i < r->count; i++) {
        const struct row_group *g = &r->groups[i];

        if (g->role >= GROUP_ADMIN) {
            edit_set(of_group(p, "group"), g->name);
            edit_set(of_group(p, "tracker"), g->tracker);
            edit_set(of_group(p, "role"), group_role_word(g->role));
            page_set_number(p, "turn", page_number(p, "turn") + 1);
        } else if (g->role >= GROUP_READER) {
            edit_insert(page_edit(p, "others"),
                        page_has(p, "others") ? ", " : "");
            edit_insert(page_edit(p, "others"), g->name);
        }
    }
    page_set_number(p, "turn", 0);
}

/* ---- The question ------------------------------------------------------- */

static const struct page_line question_lines[] = {
    {.kind = PAGE_HEAD, N_("*A computer is gone*")},
    {.kind = PAGE_TEXT,
     N_("Was your written password lying with it, or did it still show the "
        "yellow line?"),
     .width = 60},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT, N_("No"), .keys = "^n^"},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT, N_("Yes, or I am not sure"), .keys = "^y^"},
    {.kind = PAGE_SAYS, N_("Enter does nothing here.")},
    {.kind = PAGE_KEYS, N_("n No  y Yes  Esc Not now")},
    {.kind = PAGE_END},
};

static bool answer(struct page *p, int key)
{
    static const struct page_table anew = {anew_lines, .enter = take_step,
                                           .key = anew_key};

    if (key == 'y') {
        page_turn(p, &anew);
    } else if (key == 'n') {
        struct command *c = command_new(COMMAND_PASSWD, 0);

        c->secret = mem_strdup(page_get(p, "present"));
        c->secret2 = mem_strdup(page_get(p, "password"));
        c->number = COMMAND_STOLEN | COMMAND_KEEP_COPY;
        page_send(p, c, on_done, on_step_failed);
    }
    return key == 'y' || key == 'n';
}

static const struct page_line gone_lines[] = {
    {.kind = PAGE_HEAD, N_("*A computer is gone*")},
    {.kind = PAGE_TEXT,
     N_("Type your password. You get a new one, and the lost computer is "
        "locked out within seconds.")},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_FIELD,
     N_("~Ctrl-T shows it~"),
     N_("Your password"),
     .name = "present",
     .width = 32,
     .flags = PAGE_SECRET},
    {.kind = PAGE_KEYS, N_("Enter Go on  Esc Not now")},
    {.kind = PAGE_END},
};

static void ask(struct page *p)
{
    static const struct page_table question = {question_lines, .key = answer};

    if (page_needs(p, "present", _("Type the password."))) {
        page_turn(p, &question);
    }
}

static const struct page_table gone_page = {gone_lines, .enter = ask};

void page_gone(struct ui *ui)
{
    struct page *p = page_open(ui, &gone_page);

    page_set(p, "old", page_get(p, "me"));
    page_give(p, "user", newcomer_next_name(page_get(p, "me")));
    page_set(p, "usual", ui->model.session->session.tracker);
    list_groups(p);
    page_fetch(p, command_new(COMMAND_MAKE_PASSWORD, 0));
}

/* SPDX-License-Identifier: MIT */
/* Five numbers: one side reads them out, the other types them. They are never
 * shown where they are typed, so that nobody just says yes. */
#include "config.h"

#include "tui/page/page.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "msgq/command.h"
#include "msgq/event.h"
#include "tui/terminal/key.h"
#include "tui/ui/newcomer.h"
#include "tui/ui/ui.h"
#include "tui/ui/version.h"
#include "tui/ui/wording.h"
#include "tui/widget/dialog.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"
#include "util/units.h"

enum { NUMBERS = 5, DIGITS = 5, ALL_DIGITS = NUMBERS * DIGITS };

/* Returns how many there are; those beyond ALL_DIGITS are not kept. */
static int digits_of(const char *text, char out[NUMBERS][DIGITS])
{
    int count = 0;

    memset(out, 0, ALL_DIGITS);
    for (; *text != '\0'; text++) {
        if (isdigit((unsigned char)*text)) {
            if (count < ALL_DIGITS) {
                out[count / DIGITS][count % DIGITS] = *text;
            }
            count++;
        }
    }
    return count;
}

/* ---- Who asks ----------------------------------------------------------- */

static const struct page_line asked_lines[] = {
    {.kind = PAGE_TEXT, N_("You asked to join *{group}*"), .when = "owner"},
    {.kind = PAGE_TEXT,
     N_("The numbers of *{user}* in *{group}*"),
     .when = "!owner"},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT,
     N_("{owner} decides. To prove that it is you, send {owner} these safety "
        "numbers by phone or in your usual chat:"),
     .when = "owner"},
    {.kind = PAGE_TEXT,
     N_("They are compared by telephone, or where you usually write to each "
        "other:"),
     .when = "!owner"},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT, "*{spaced}*", .indent = 6},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT,
     N_("{owner} says they are *right*: then this is the true {group}, and you "
        "are in at once."),
     .when = "owner",
     .width = 64},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT,
     N_("{owner} says they are *wrong*: somebody is impersonating one of you. "
        "Press x, and ask for an invitation instead."),
     .when = "owner",
     .width = 70},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT,
     N_("~These numbers are no secret. But never tell anybody your "
        "password.~")},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT,
     N_("~You need not wait here. p2ptui tells you when {owner} has "
        "answered.~"),
     .when = "owner"},
    {.kind = PAGE_KEYS,
     N_("Enter Continue  y Copy the numbers  x Take the request back"),
     .when = "owner"},
    {.kind = PAGE_KEYS, N_("Enter Continue  y Copy the numbers")},
    {.kind = PAGE_HELP,
     N_("Anybody can choose any name. The numbers are computed from the "
        "account and the group: if both sides see the same, nobody is "
        "impersonating either.")},
    {.kind = PAGE_END},
};

static bool asked_key(struct page *p, int key)
{
    if (key == 'y') {
        ui_copy(p->ui, page_get(p, "numbers"));
        page_say_copied(p, _("Copied. If not, type the numbers."), NULL);
    } else if (key == 'x' && page_has(p, "owner")) {
        page_finish(p, page_command(p, COMMAND_LEAVE_GROUP, NULL));
    }
    return key == 'y' || key == 'x';
}

/* After the answer x would leave the group. */
static void hear_answer(struct page *p, const struct event *e)
{
    if (!page_has(p, "owner") || !text_equal(e->group, page_get(p, "group"))) {
        return;
    }

    page_say(p, e->level, "%s", e->text);

    page_set(p, "owner", "");
}

void page_numbers(struct ui *ui, struct ui_request *r, struct event *e)
{
    static const struct page_table table = {
        asked_lines, .is_copied_from = true, .enter = page_close,
        .key = asked_key, .hear = hear_answer};
    const struct row_group *g = model_group(&ui->model, r->group);
    struct page *p = page_open(ui, &table);
    char n[NUMBERS][DIGITS];

    page_set(p, "group", r->group);
    page_set(p, "user", r->user != NULL ? r->user : page_get(p, "me"));
    page_set(p, "owner",
             g != NULL && g->role == GROUP_PENDING ? g->owner : NULL);
    page_take(p, &e->rows);
    digits_of(page_get(p, "numbers"), n);
    page_give(p, "spaced",
              mem_printf("%.5s   %.5s   %.5s   %.5s   %.5s", n[0], n[1], n[2],
                         n[3], n[4]));
    if (r->kind == COMMAND_JOIN_GROUP) {
        ui_notice_about(ui, NOTICE_DONE, r->group, _("Asked to join %s"),
                        r->group);
        page_say(p, NOTICE_ASK, _("%s: asked just now"), r->group);
    }
}

/* ---- Who decides -------------------------------------------------------- */

static const struct page_line compare_lines[] = {
    {.kind = PAGE_TEXT, N_("*{user}* asks to join *{group}*"), .when = "asks"},
    {.kind = PAGE_TEXT, N_("Is this the *{user}* you know?"), .when = "!asks"},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT,
     N_("\"{message}\""),
     .when = "message",
     .flags = PAGE_EXTRA},
    {.kind = PAGE_TEXT,
     N_("~The account was made {made}, and is in no other group of yours.~"),
     .when = "made !common",
     .flags = PAGE_EXTRA},
    {.kind = PAGE_TEXT,
     N_("~The account was made {made}, and is with you in {common}.~"),
     .when = "made common",
     .flags = PAGE_EXTRA},
    {.kind = PAGE_TEXT,
     N_("~{user} sees the numbers with Enter on that name among the members.~"),
     .when = "!asks"},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT,
     N_("Anybody can use the name {user}. To be sure, call or message {user}, "
        "and ask for the safety numbers on their screen:")},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_FIELD,
     "~~ `{good}`^{bad}^~{open} {verdict}~",
     .name = "typed",
     .width = 31,
     .flags = PAGE_SHY},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT,
     N_("~Or without numbers:~"),
     .when = "asks",
     .flags = PAGE_EXTRA},
    {.kind = PAGE_CHOICE,
     N_("~safe, and nothing to compare~"),
     N_("Send an invitation"),
     .name = "invite",
     .when = "asks",
     .keys = "^i^",
     .key = 'i'},
    {.kind = PAGE_CHOICE,
     N_("~{user} stays marked until you compare~"),
     N_("Let in unchecked"),
     .name = "unchecked",
     .when = "asks",
     .keys = "^u^",
     .key = 'u'},
    {.kind = PAGE_CHOICE,
     N_("~{user} is told~"),
     N_("Reject"),
     .name = "refuse",
     .when = "asks",
     .keys = "^x^",
     .key = 'x'},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_CHOICE,
     "~{files}~",
     N_("~May~ {may}"),
     .name = "rights",
     .when = "asks",
     .keys = "^r^",
     .key = 'r'},
    {.kind = PAGE_SAYS,
     N_("The numbers are not shown here, so that nobody just says yes.")},
    {.kind = PAGE_KEYS,
     N_("Enter Compare and let in  {up}{down} Choose  Esc Later"),
     .when = "asks"},
    {.kind = PAGE_KEYS, N_("Enter Compare  Esc Later")},
    {.kind = PAGE_HELP,
     N_("Anybody can choose any name. The numbers are computed from the "
        "account and the group: if both sides see the same, nobody is "
        "impersonating either.")},
    {.kind = PAGE_END},
};

struct verdict {
    int digits;
    int right; /* numbers before the first that is wrong or missing */
    int wrong;
};

/* This only helps with typing; the engine compares again. */
static struct verdict judge(struct page *p)
{
    char typed[NUMBERS][DIGITS], real[NUMBERS][DIGITS];
    struct verdict v = {.digits = digits_of(page_get(p, "typed"), typed)};
    bool is_known = digits_of(page_get(p, "numbers"), real) == ALL_DIGITS;

    page_set(p, "good", "");
    page_set(p, "bad", "");
    page_set(p, "open", "");
    for (int i = 0; i < NUMBERS; i++) {
        bool is_open = !is_known || i >= v.digits / DIGITS;
        bool differs = !is_open && memcmp(typed[i], real[i], DIGITS) != 0;
        struct edit *signs;

        v.wrong += differs;
        v.right += !is_open && v.wrong == 0;
        signs = page_edit(p, is_open ? "open" : v.wrong > 0 ? "bad" : "good");
        edit_insert(signs, page_get(p, is_open   ? "dot"
                                       : differs ? "cross"
                                                 : "tick"));
        edit_insert(signs, " ");
    }
    return v;
}

static bool has_words(struct page *p)
{
    const char *at = page_get(p, "typed");

    while (*at != '\0' && !isalpha((unsigned char)*at)) {
        at++;
    }
    return *at != '\0';
}

static void follow_typing(struct page *p)
{
    static const char *const right[NUMBERS] = {
        N_("the first is right"), N_("the first two are right"),
        N_("the first three are right"), N_("the first four are right"),
        N_("all five are right")};
    struct verdict v = judge(p);

    page_set(p, "verdict",
             v.right > 0 && v.wrong == 0 ? _(right[v.right - 1]) : "");
    page_set(p, "may",
             page_has(p, "reader") ? _("only download")
                                   : _("download and share"));
    if (has_words(p)) {
        page_say(p, NOTICE_WARNING, "%s",
                 _("These are words. Words are passwords: never tell them, and "
                   "never ask for them."));
    }
}

static void on_decided(struct page *p, const struct event *e)
{
    ui_notice_about(p->ui, NOTICE_DONE, page_get(p, "group"), "%s",
                    ui_reply_text(e));
    ui_refresh(p->ui, COMMAND_LIST_GROUPS, NULL);
    ui_refresh(p->ui, COMMAND_LIST_REQUESTS, NULL);
    ui_refresh(p->ui, COMMAND_MEMBERS, page_get(p, "group"));
    page_close(p);
}

static void decide(struct page *p, const char *numbers)
{
    struct command *c = page_command(
        p, page_has(p, "asks") ? COMMAND_ACCEPT_REQUEST : COMMAND_COMPARE,
        "user");

    c->text = mem_strdup(numbers);
    c->options = page_has(p, "reader") ? COMMAND_OPTION_AS_READER : 0;
    page_send(p, c, on_decided, NULL);
}

static void compare(struct page *p)
{
    static const char *const differs[NUMBERS] = {
        N_("The first number differs. Ask for it again."),
        N_("The second number differs. Ask for it again."),
        N_("The third number differs. Ask for it again."),
        N_("The fourth number differs. Ask for it again."),
        N_("The fifth number differs. Ask for it again.")};
    struct verdict v = judge(p);

    if (v.digits != ALL_DIGITS || has_words(p)) {
        page_say(p, NOTICE_ASK, "%s", _("Type the five safety numbers."));
    } else if (v.wrong == 1) {
        page_say(p, NOTICE_WARNING, "%s", _(differs[v.right]));
    } else if (v.wrong > 1 && page_has(p, "asks")) {
        page_set(p, "typed", "");
        page_say(p, NOTICE_ERROR,
                 _("These are the numbers of somebody else. Nobody was let in. "
                   "Send %s an invitation: i."),
                 page_get(p, "user"));
    } else {
        decide(p, page_get(p, "typed"));
    }
}

static bool compare_key(struct page *p, int key)
{
    switch (page_has(p, "asks") ? key : KEY_NONE) {
    case 'i':
        page_turn_to_invite(p);
        return true;
    case 'u':
        decide(p, NULL);
        return true;
    case 'x':
        page_finish(p, page_command(p, COMMAND_REJECT_REQUEST, "user"));
        return true;
    case 'r':
        page_set_flag(p, "reader", !page_has(p, "reader"));
        dialog_set_guard(p->dialog, p->ui->now_ms); /* a word may begin "ru" */
        return true;
    default:
        return false;
    }
}

static void describe_request(struct page *p, const struct row_request *q)
{
    char *made = newcomer_day(q->created),
         *today = newcomer_day(ui_wall(p->ui));
    char *all = mem_strdup(q->common), *rest = all, date[WORDING_MAX];
    bool is_today = strcmp(made, today) == 0 &&
                    ui_wall(p->ui) - q->created < 2 * 24 * 3600L;

    page_set(p, "message", q->message);
    page_set(p, "made", is_today ? _("today") : units_date(q->created, date));
    while (rest != NULL && *rest != '\0') {
        edit_insert(page_edit(p, "common"), rest != all ? ", " : "");
        edit_insert(page_edit(p, "common"), strsep(&rest, "\n"));
    }
    free(all);
    free(made);
    free(today);
}

void page_compare(struct ui *ui, struct command *c)
{
    static const struct page_table table = {
        compare_lines, .labels = 22, .enter = compare, .key = compare_key,
        .update = follow_typing};
    const struct rows *r = model_rows(&ui->model, ROWS_REQUESTS);
    const struct row_group *g = model_group(&ui->model, c->group);
    struct command mine = {.kind = COMMAND_NUMBERS, .group = c->group};
    struct page *p;

    if (text_equal(c->user, model_user(&ui->model))) {
        ui_send(ui, command_copy(&mine), NULL);
        return;
    }
    p = page_open(ui, &table);
    page_set(p, "group", c->group);
    page_set(p, "user", c->user);
    page_set_flag(p, "asks", c->kind == COMMAND_ACCEPT_REQUEST);
    if (version_group_files(g) > 0) {
        page_give(p, "files",
                  mem_printf(ngettext("the %u file of %s, and new ones",
                                      "all %u files of %s, old ones too",
                                      version_group_files(g)),
                             version_group_files(g), g->name));
    }
    for (size_t i = 0; i < r->count; i++) {
        if (text_equal(r->requests[i].group, c->group) &&
            text_equal(r->requests[i].user, c->user)) {
            describe_request(p, &r->requests[i]);
        }
    }
    page_fetch(p, page_command(p, COMMAND_NUMBERS, "user"));
}

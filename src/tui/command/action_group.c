/* SPDX-License-Identifier: MIT */
/* Groups, who asks to join them, and who is in them. */
#include "config.h"

#include <stdlib.h>
#include <string.h>

#include "msgq/event.h"
#include "tui/command/action.h"
#include "tui/form/confirm.h"
#include "tui/form/form.h"
#include "tui/pane/groups_state.h"
#include "tui/ui/argument.h"
#include "tui/ui/main_state.h"
#include "tui/ui/rowtext.h"
#include "tui/ui/ui.h"
#include "tui/ui/version.h"
#include "tui/view/views.h"
#include "tui/widget/dialog.h"
#include "tui/widget/edit.h"
#include "tui/page/page.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"

enum { GROUP_MESSAGE_MAX = 500 /* bytes of a message or reason */ };

/* What I am in the groups that a row is for. */
enum {
    STRANGER = 1 << GROUP_NONE | 1 << GROUP_REJECTED,
    OWNS = 1 << GROUP_OWNER,
    DECIDES = OWNS | 1 << GROUP_ADMIN,
    MAY_LEAVE = 1 << GROUP_PENDING | 1 << GROUP_READER | 1 << GROUP_MEMBER |
                1 << GROUP_ADMIN,
};

static bool is_one_of(const struct row_group *g, unsigned roles)
{
    return g != NULL && (roles & 1U << g->role) != 0;
}

/* ---- When it is possible ------------------------------------------------ */

static const char *why_not_own(const struct ui *ui, const struct selection *at)
{
    return is_one_of(model_group(&ui->model, at->group), OWNS)
               ? NULL
               : _("only an owner of the group can do that");
}

static const char *why_not_admin(const struct row_group *g)
{
    if (is_one_of(g, 1 << GROUP_PENDING)) {
        return _("your request to join waits for an answer");
    }
    return is_one_of(g, DECIDES)
               ? NULL
               : _("only an owner or an admin of the group can do that");
}

static const char *why_not_invite(const struct ui *ui,
                                  const struct selection *at)
{
    return at->group == NULL
               ? NULL
               : why_not_admin(model_group(&ui->model, at->group));
}

static const char *why_not_decide(const struct ui *ui,
                                  const struct selection *at)
{
    const struct row_group *g = model_group(&ui->model, at->group);
    const char *why = why_not_admin(g);

    return why == NULL && g->requests == 0 ? _("nobody waits to join") : why;
}

static const char *why_not_member(const struct ui *ui,
                                  const struct selection *at)
{
    const struct row_group *g = model_group(&ui->model, at->group);
    const char *why = why_not_admin(g), *me = model_user(&ui->model);
    const struct row_member *m =
        at->user != NULL && (tables_contexts(ui) & ACTION_IN_MEMBERS) != 0
            ? groups_state_member(ui)
            : NULL;

    if (why != NULL || m == NULL) {
        return why;
    }
    if (me != NULL && strcmp(m->user, me) == 0) {
        return _("that is you");
    }
    return m->role >= GROUP_ADMIN && g->role != GROUP_OWNER
               ? _("only an owner decides about admins and owners")
               : NULL;
}

static const char *why_not_inside(const struct ui *ui,
                                  const struct selection *at)
{
    const struct row_group *g = model_group(&ui->model, at->group);

    return g == NULL || g->role >= GROUP_READER ? NULL
           : g->role == GROUP_PENDING
               ? _("your request to join waits for an answer")
               : _("you are not in this group");
}

static const char *why_not_settle(const struct ui *ui,
                                  const struct selection *at)
{
    return model_parted_group(&ui->model, at->group) != NULL
               ? NULL
               : _("none of your groups has two histories");
}

static const char *why_not_hand_over(const struct ui *ui,
                                     const struct selection *at)
{
    const char *why = why_not_own(ui, at);

    return why != NULL ? why : why_not_member(ui, at);
}

static const char *why_not_leave(const struct ui *ui,
                                 const struct selection *at)
{
    const struct row_group *g = model_group(&ui->model, at->group);

    if (g == NULL || is_one_of(g, MAY_LEAVE) ||
        (g->role == GROUP_OWNER && g->owners > 1)) {
        return NULL;
    }
    return g->role == GROUP_OWNER ? _("hand the group over or delete it first")
                                  : _("you are not in this group");
}

static const char *why_not_requests(const struct ui *ui,
                                    const struct selection *at)
{
    const struct rows *r = model_rows(&ui->model, ROWS_GROUPS);
    const struct row_group *g = model_group(&ui->model, at->group);
    bool can = g == NULL || is_one_of(g, DECIDES);
    size_t i;

    for (i = 0; i < r->count && !can; i++) {
        can = is_one_of(&r->groups[i], DECIDES) && r->groups[i].requests > 0;
    }
    return can ? NULL : _("nobody waits to join a group of yours");
}

/* ---- Doing it ----------------------------------------------------------- */

static const struct form create_form = {
    .title = N_("Create a group"),
    .width = 56,
    .lines = {{.kind = PART_BLANK},
              {PART_FIELD, N_("Name"), "GROUP", .max = TEXT_NAME_MAX,
               .must = N_("Type a name, without leading or trailing spaces.")},
              {.kind = PART_BLANK},
              {.kind = PART_TEXT,
               .text = N_("You are its owner and decide who may join. Only "
                          "members see and get its files.")},
              {.kind = PART_BLANK},
              {PART_RADIO, N_("listed: others may ask to join"), "listed",
               .value = "yes"},
              {PART_RADIO, N_("hidden: only by invitation"), "listed",
               .value = "no", .bit = COMMAND_OPTION_HIDDEN}},
    .send = N_("Create"),
    .close = N_("Cancel"),
};

static void create_group(struct ui *ui, struct command *c)
{
    argument_set(c, "GROUP", NULL); /* not the chosen one */
    form_open(ui, &create_form, c);
}

static const struct form join_form = {
    .title = N_("Ask to join %s?"),
    .lines = {{.kind = PART_BLANK},
              {.kind = PART_TEXT,
               .text = N_("The owner reads it and lets you in, or not.")},
              {.kind = PART_BLANK},
              {PART_FIELD, N_("Message"), "MESSAGE", .max = GROUP_MESSAGE_MAX}},
    .send = N_("Ask"),
    .close = N_("Cancel"),
    .hint = N_("Tab Next field  Enter Ask  Esc Cancel"),
};

/* For a tracker that lists no groups to strangers. */
static const struct form join_by_name_form = {
    .title = N_("Ask to join a group"),
    .width = 56,
    .lines = {{.kind = PART_BLANK},
              {.kind = PART_TEXT,
               .text = N_("Type the name that the group's owner gave you. The "
                          "owner reads your message and lets you in, or not.")},
              {.kind = PART_BLANK},
              {PART_FIELD, N_("Group"), "GROUP", .max = TEXT_NAME_MAX,
               .must = N_("Type a name, without leading or trailing spaces.")},
              {PART_FIELD, N_("Message"), "MESSAGE", .max = GROUP_MESSAGE_MAX}},
    .send = N_("Ask"),
    .close = N_("Cancel"),
    .hint = N_("Tab Next field  Enter Ask  Esc Cancel"),
};

/* Those of the answer that one may ask to join. */
static void list_strangers(struct dialog *d, struct part *list,
                           const struct rows *rows)
{
    size_t i;

    for (i = 0; i < rows->count; i++) {
        const struct row_group *g = &rows->groups[i];

        if (g->name != NULL && is_one_of(g, STRANGER)) {
            char *line = rowtext_line(rows, i);

            dialog_list_add(d, list, line, g->name);
            free(line);
        }
    }
}

static void on_all_groups(struct ui *ui, struct ui_request *r, struct event *e)
{
    struct dialog *d;
    struct part *list;
    char *line;

    (void)r;
    if (e->code != 0) {
        ui_notice(ui, NOTICE_ERROR, "%s", ui_reply_text(e));
        return;
    }
    if (e->rows.kind != ROWS_GROUPS) {
        return;
    }
    d = dialog_new(_("Ask to join a group"), NULL);
    line = rowtext_header(&e->rows);
    dialog_add(d, PART_HEADER, line);
    free(line);
    list = dialog_add_list(d, "GROUP");
    list_strangers(d, list, &e->rows);
    if (list->row_count == 0) {
        dialog_free(d);
        form_open(ui, &join_by_name_form,
                  &(struct command){.kind = COMMAND_JOIN_GROUP});
        return;
    }
    dialog_add_blank(d);
    dialog_add_field(d, "MESSAGE", _("Message"), "", GROUP_MESSAGE_MAX);
    dialog_add_text(d, _("The owner reads it and lets you in, or not."));
    dialog_add_button(d, FORM_SEND, _("Ask"), 0);
    dialog_add_button(d, FORM_CLOSE, _("Cancel"), 0);
    dialog_set_data(d, command_new(COMMAND_JOIN_GROUP, 0), command_drop);
    d->hint = _("Up Down Choose  Tab Message  Enter Ask  Esc Cancel");
    d->on_button = form_answer;
    ui_open(ui, d);
}

static void join_group(struct ui *ui, struct command *c)
{
    const struct row_group *g = model_group(&ui->model, c->group);

    if (g != NULL ? is_one_of(g, ui->view_id == VIEW_GROUPS ? STRANGER
                                                            : 1 << GROUP_NONE)
                  : c->group != NULL) {
        form_open(ui, &join_form, c);
    } else {
        ui_send(ui, command_new(COMMAND_LIST_GROUPS, 0), on_all_groups);
    }
}

static const struct form role_form = {
    .title = N_("What may %s do?"),
    .width = 56,
    .lines = {{.kind = PART_BLANK},
              {PART_RADIO, N_("reader: may download, not share"), "ROLE",
               .value = "reader"},
              {PART_RADIO, N_("member: may download and share"), "ROLE",
               .value = "member"},
              {PART_RADIO, N_("admin: may let others in as well"), "ROLE",
               .value = "admin"},
              {PART_RADIO, N_("owner: may do everything that you may"), "ROLE",
               .value = "owner"},
              {.kind = PART_BLANK}},
    .send = N_("Change"),
    .close = N_("Cancel"),
    .hint = N_("Up Down Choose  Space Select  Enter Change  Esc Cancel"),
};

static void change_role(struct ui *ui, struct command *c)
{
    const char *now = group_role_word(groups_state_member(ui)->role);
    struct dialog *d = form_new(ui, &role_form, c);
    bool owns = is_one_of(model_group(&ui->model, c->group), OWNS);

    dialog_choose(d, "ROLE", "admin")->hidden = !owns;
    dialog_choose(d, "ROLE", "owner")->hidden = !owns;
    dialog_focus(d, dialog_choose(d, "ROLE", now));
    ui_open(ui, d);
}

static void accept(struct ui *ui, const char *group, const char *user)
{
    struct command *c = command_new(COMMAND_ACCEPT_REQUEST, 0);

    c->group = mem_strdup(group);
    c->user = mem_strdup(user);
    ui_send(ui, c, NULL);
}

/* Who is marked, or else all who wait. */
static void accept_all(struct ui *ui, const struct command *c)
{
    const struct rows *r = model_rows(&ui->model, ROWS_REQUESTS);
    struct selection mark;
    unsigned count = 0;
    size_t i, cursor = 0;

    if ((tables_contexts(ui) & ACTION_IN_REQUESTS) != 0) {
        while (views_marked(ui, &cursor, &mark)) {
            accept(ui, mark.group, mark.user);
            count++;
        }
    }
    if (count > 0) {
        tables_unmark(ui);
        return;
    }
    for (i = 0; i < r->count && c->group != NULL; i++) {
        const struct row_request *q = &r->requests[i];

        if (q->group != NULL && strcmp(q->group, c->group) == 0) {
            accept(ui, q->group, q->user);
            count++;
        }
    }
    if (count == 0) {
        ui_notice(ui, NOTICE_INFO, "%s", _("Nobody waits to join."));
    }
}

/* ---- Going there -------------------------------------------------------- */

/* All groups, or those I have to do with. */
static bool show_groups(struct ui *ui, struct command *c)
{
    struct groups_view *v = groups_state(ui);

    views_show(ui, VIEW_GROUPS);
    v->t.focus = GROUPS_ALL;
    v->mine = c->kind == COMMAND_LIST_MY_GROUPS;
    v->t.alone = false;
    groups_state_update(ui);
    return true;
}

/* Who is in the group, or asks to be. Without a group: of the one chosen there,
 * or where somebody waits. */
static bool show_people(struct ui *ui, struct command *c)
{
    struct groups_view *v = groups_state(ui);
    const struct row_group *g = model_group(&ui->model, c->group);
    enum groups_pane pane =
        c->kind == COMMAND_MEMBERS ? GROUPS_MEMBERS : GROUPS_REQUESTS;
    char *wanted = mem_strdup(c->group);

    if (wanted != NULL && g == NULL) {
        free(wanted);
        return false; /* the tracker says that there is none */
    }
    views_show(ui, VIEW_GROUPS);
    if (wanted == NULL && pane == GROUPS_REQUESTS) {
        wanted = mem_strdup(groups_state_wanted(ui));
        g = model_group(&ui->model, wanted);
    }
    if (wanted != NULL) {
        /* It may be one that was not listed. */
        free(v->t.filter);
        v->t.filter = NULL;
        v->mine = v->mine && g != NULL && g->role != GROUP_NONE;
        groups_state_update(ui);
        groups_state_choose(ui, wanted);
    }
    free(wanted);
    v->t.focus = pane;
    v->t.alone = false;
    return true;
}

/* From elsewhere it is about all groups that I decide for. */
static void list_requests(struct ui *ui, struct command *c)
{
    const struct rows *r = model_rows(&ui->model, ROWS_REQUESTS);

    if (ui->view_id != VIEW_GROUPS && r->count == 1) { /* nothing to choose */
        page_compare(ui, &(struct command){.kind = COMMAND_ACCEPT_REQUEST,
                                           .group = r->requests->group,
                                           .user = r->requests->user});
        return;
    }
    if (ui->view_id != VIEW_GROUPS) {
        free(c->group);
        c->group = NULL;
    }
    show_people(ui, c);
}

/* Its files, the question whether one may see them, or the numbers that go
 * with that. */
static void open_group(struct ui *ui)
{
    struct selection at;
    const struct row_group *g;

    views_chosen(ui, &at);
    g = model_group(&ui->model, at.group);
    if (is_one_of(g, STRANGER)) {
        struct command c = {.kind = COMMAND_JOIN_GROUP, .group = g->name};

        form_open(ui, &join_form, &c);
    } else if (is_one_of(g, 1 << GROUP_PENDING)) {
        struct command c = {.kind = COMMAND_NUMBERS, .group = g->name};

        ui_send(ui, command_copy(&c), NULL);
    } else if (g != NULL) {
        main_state_choose_group(ui, g->name);
        views_show(ui, VIEW_MAIN);
        ui->main->t.focus = MAIN_FILES;
    }
}

static void use_group(struct ui *ui, const struct command *c)
{
    if (model_group(&ui->model, c->group) == NULL) {
        ui_notice(ui, NOTICE_WARNING, "%s", _("You are in no such group."));
    } else {
        main_state_choose_group(ui, c->group);
    }
}

/* ---- Questions ---------------------------------------------------------- */

static void ask_to_remove(struct ui *ui, struct command *c)
{
    const struct row_group *g = model_group(&ui->model, c->group);
    unsigned files = version_group_files(g);
    struct dialog *d = confirm_new(
        mem_printf(_("Remove %s from %s?"), c->user, c->group), &c, 1);

    dialog_add_format(
        d,
        ngettext(
            "%s loses access to the group's %u file at once, even during a "
            "download. What was downloaded stays where it is.",
            "%s loses access to the group's %u files at once, even during a "
            "download. What was downloaded stays where it is.",
            files),
        c->user, files);
    if (g != NULL && g->invites > 0) {
        c->number = g->invites; /* for offer_invitations() */
        dialog_add_blank(d);
        dialog_add_format(d,
                          ngettext("Removing %s ends %u open invitation.",
                                   "Removing %s ends %u open invitations.",
                                   g->invites),
                          c->user, g->invites);
        dialog_add_text(d,
                        _("The removed member may know these invitations. Make "
                          "new ones for friends who have not joined yet."));
    }
    confirm_open(ui, d, _("Remove"), _("Cancel"));
}

/* With one history the engine says what is wrong. */
static bool show_histories(struct ui *ui, struct command *c)
{
    const struct row_group *g = model_group(&ui->model, c->group);

    if (g == NULL || !g->has_two_histories) {
        return false;
    }
    page_two_histories(ui, g);
    return true;
}

/* Of the chosen group, or else the one that the line below warns of. */
static void settle(struct ui *ui, struct command *c)
{
    page_two_histories(ui, model_parted_group(&ui->model, c->group));
}

static bool show_invite(struct ui *ui, struct command *c)
{
    page_invite(ui, c);
    return true;
}

static bool ask_for_host(struct ui *ui, struct command *c)
{
    page_host_ask(ui, c->group);
    return true;
}

static bool show_host_request(struct ui *ui, struct command *c)
{
    char *message = mem_printf(COMMAND_HOST_REQUEST " %s", c->text);

    page_join(ui, message, NULL);
    mem_free_secret(message);
    return true;
}

static void ask_to_hand_over(struct ui *ui, struct command *c)
{
    confirm(ui, c, mem_printf(_("Hand %s over to %s?"), c->group, c->user),
            mem_printf(_("%s becomes the owner and decides everything. You "
                         "stay as an admin, and cannot take it back "
                         "yourself."),
                       c->user),
            _("Hand over"), _("Cancel"));
}

/* What the engine adds is too long for a notice. */
static void say_with_remark(struct ui *ui, const struct ui_request *r,
                            const struct event *e, char *done)
{
    ui_notice_about(ui, NOTICE_DONE, r->group, "%s", done);
    if (e->text != NULL && e->text[0] != '\0') {
        form_notice(ui, r->group, e->text);
    }
    free(done);
}

static void say_handed_over(struct ui *ui, struct ui_request *r,
                            struct event *e)
{
    say_with_remark(ui, r, e, mem_printf(_("%s is the owner now"), r->user));
}

static void say_left(struct ui *ui, struct ui_request *r, struct event *e)
{
    say_with_remark(ui, r, e, mem_printf(_("You left %s"), r->group));
}

static unsigned shared_in(const struct ui *ui, const char *group)
{
    const struct rows *r = model_rows(&ui->model, ROWS_TRANSFERS);
    unsigned count = 0;
    size_t i;

    for (i = 0; i < r->count; i++) {
        const struct row_transfer *t = &r->transfers[i];

        if (group != NULL && text_equal(t->group, group) &&
            t->state == TRANSFER_SHARING) {
            count += t->files > 0 ? t->files_here : 1;
        }
    }
    return count;
}

static char *leaving_text(const struct ui *ui, const char *group)
{
    const struct row_group *g = model_group(&ui->model, group);
    unsigned mine = shared_in(ui, group), all = version_group_files(g);
    char *loses =
        mem_printf(ngettext("You can no longer download its %u file.",
                            "You can no longer download its %u files.", all),
                   all);
    char *stops = version_only_here(&ui->model, group);
    char *text;

    if (stops == NULL && mine > 0) {
        stops = mem_printf(
            ngettext("You stop seeding %u file; other seeders continue.",
                     "You stop seeding %u files; other seeders continue.",
                     mine),
            mine);
    }
    text = mem_printf("%s %s%s%s", loses, stops != NULL ? stops : "",
                      stops != NULL ? " " : "",
                      _("What you have stays on your disk."));

    free(loses);
    free(stops);
    return text;
}

static void ask_to_leave(struct ui *ui, struct command *c)
{
    const char *group = c->group;

    if (is_one_of(model_group(&ui->model, group), 1 << GROUP_PENDING)) {
        confirm(ui, c, mem_printf(_("Take back the request to %s?"), group),
                mem_strdup(_("The owner does not see it any more. You may ask "
                             "again at any time.")),
                _("Take it back"), _("Cancel"));
    } else {
        confirm(ui, c, mem_printf(_("Leave %s?"), group),
                leaving_text(ui, group), _("Leave"), _("Stay"));
    }
}

static bool on_delete(struct ui *ui, struct dialog *d, int button)
{
    const struct part *name = dialog_part(d, "name");

    if (button == CONFIRM_YES && strcmp(name->edit->text, name->value) != 0) {
        dialog_set_problem(d, _("That is not the name of the group."));
        dialog_focus(d, name);
        return false;
    }
    return confirm_answer(ui, d, button);
}

static void ask_to_delete(struct ui *ui, struct command *c)
{
    const struct row_group *g = model_group(&ui->model, c->group);
    unsigned members = g == NULL ? 0 : g->members;
    unsigned files = version_group_files(g);
    struct dialog *d =
        confirm_new(mem_printf(_("Delete %s for everyone?"), c->group), &c, 1);
    char *lose = mem_printf(ngettext("%u member loses the group.",
                                     "%u members lose the group.", members),
                            members);
    char *gone = mem_printf(ngettext("%u file is no longer offered.",
                                     "%u files are no longer offered.", files),
                            files);
    char *text = mem_printf(_("%s %s\nFiles already downloaded stay on their "
                              "disks.\nThis cannot be undone."),
                            lose, gone);

    dialog_add_text(d, text);
    dialog_add_blank(d);
    dialog_add_text(d, _("Type the name of the group to confirm:"));
    dialog_add_field(d, "name", "", "", 256)->value = c->group;
    dialog_add_button(d, CONFIRM_YES, _("Delete"), 0);
    dialog_add_button(d, CONFIRM_NO, _("Cancel"), 0);
    dialog_set_guard(d, ui->now_ms);
    d->on_button = on_delete;
    ui_open(ui, d);
    free(lose);
    free(gone);
    free(text);
}

static const struct form reject_form = {
    .title = N_("Reject %s?"),
    .lines = {{.kind = PART_BLANK},
              {.kind = PART_TEXT,
               .text = N_("%s is told, and may ask again in an hour.")},
              {.kind = PART_BLANK},
              {PART_FIELD, N_("Reason"), "REASON", .max = GROUP_MESSAGE_MAX}},
    .send = N_("Reject"),
    .close = N_("Cancel"),
    .hint = N_("Tab Next field  Enter OK  Esc Cancel"),
    .is_question = true,
    .closes = true,
};

static void ask_to_reject(struct ui *ui, struct command *c)
{
    form_open(ui, &reject_form, c);
    command_free(c);
}

static const struct form move_form = {
    .title = N_("Move %s"),
    .lines = {{.kind = PART_BLANK},
              {.kind = PART_TEXT,
               .text =
                   N_("Type the name of the tracker, or paste its address.")},
              {.kind = PART_BLANK},
              {PART_FIELD, N_("Tracker"), "HOST",
               .must =
                   N_("Type the name of the tracker, or paste its address.")}},
    .send = N_("OK"),
    .close = N_("Cancel"),
    .closes = true,
};

static void move_group(struct ui *ui, struct command *c)
{
    form_open(ui, &move_form, c);
}

static bool rescue_group(struct ui *ui, struct command *c)
{
    page_rescue(ui, c->group, NULL);
    return true;
}

/* ---- What has changed --------------------------------------------------- */

static void refresh_groups(struct ui *ui, const struct ui_request *r)
{
    (void)r;
    ui_refresh(ui, COMMAND_LIST_GROUPS, NULL);
    ui_refresh(ui, COMMAND_LIST_REQUESTS, NULL);
}

static void refresh_members(struct ui *ui, const struct ui_request *r)
{
    ui_refresh(ui, COMMAND_MEMBERS, r->group);
}

static void refresh_all(struct ui *ui, const struct ui_request *r)
{
    refresh_groups(ui, r);
    refresh_members(ui, r);
}

static void end_offer(struct ui *ui, const struct ui_request *r)
{
    model_end_concern(&ui->model, CONCERN_MOVE);
    refresh_all(ui, r);
}

static void offer_invitations(struct ui *ui, const struct ui_request *r)
{
    refresh_all(ui, r);
    if (r->again != NULL && r->again->number > 0) { /* the question said it */
        model_end_concern(&ui->model, CONCERN_INVITES);
    } else if (model_concern(&ui->model) == CONCERN_INVITES &&
               ui->keys == r->keys) {
        page_concern(ui);
    }
}

static void say_created(struct ui *ui, struct ui_request *r, struct event *e)
{
    char *text = mem_printf(
        command_has(r->again, COMMAND_OPTION_HIDDEN)
            ? _("Group %s is created; you are its owner")
            : _("Group %s is created. Everybody at the tracker sees its name."),
        r->group);

    /* The engine's text names the host. It goes first, so it is never cut. */
    ui_notice_about(ui, NOTICE_DONE, r->group, "%s%s%s",
                    e->text != NULL ? e->text : "", e->text != NULL ? " " : "",
                    text);
    free(text);
}

/* It is chosen as soon as it is listed. */
static void choose_new(struct ui *ui, const struct ui_request *r)
{
    mem_set_string(&ui->new_group, r->group);
    refresh_groups(ui, r);
}

/* ---- The rows ----------------------------------------------------------- */

/* clang-format off */
static const struct action rows[] = {
    {"group.list", ACTION_MENU_GROUP, N_("All groups"), NULL, NULL,
     "list_groups", "groups", "",
     N_("list all groups and your role in them"),
     ACTION_ANYWHERE, COMMAND_LIST_GROUPS, .show = show_groups,
     .has_no_entry = true},
    {"group.mine", ACTION_MENU_GROUP, N_("My groups"), NULL, NULL,
     "list_my_groups", "mygroups", "",
     N_("list the groups you are in or have asked to join"),
     ACTION_ANYWHERE, COMMAND_LIST_MY_GROUPS, .show = show_groups,
     .has_no_entry = true},
    {"group.open", ACTION_MENU_NONE, N_("Open"), "Enter", NULL,
     NULL, NULL, "",
     N_("show the files of the group, or ask to join it"),
     ACTION_IN_GROUPS, ACTION_LOCAL, .act = open_group},
    {"group.create", ACTION_MENU_GROUP, N_("Create..."), "c", N_("Create"),
     "create_group", NULL, "GROUP [--hidden]",
     N_("create a group; you are its owner"),
     ACTION_ANYWHERE, COMMAND_CREATE_GROUP, .any_group = true,
     .form = create_group, .answer = say_created,
     .failed = N_("Cannot create %s"), .after = choose_new},
    {"group.join", ACTION_MENU_GROUP, N_("Ask to join..."), "J", N_("Join"),
     "join_group", NULL, "GROUP [MESSAGE...]",
     N_("ask the owner of a group to let you in"),
     ACTION_ANYWHERE, COMMAND_JOIN_GROUP, .any_group = true, .roles = STRANGER,
     .form = join_group, .answer = page_numbers,
     .failed = N_("Cannot join %s"), .after = refresh_groups},
    {"group.invite", ACTION_MENU_GROUP, N_("Invite somebody..."), "i", N_("Invite"),
     "invite", NULL, "GROUP [--role=ROLE] [--uses=N] [--for=TIME] [--qr]",
     N_("make an invitation that lets a friend into a group"),
     ACTION_ANYWHERE, COMMAND_INVITE, .group_in_use = true,
     .roles = DECIDES, .why_not = why_not_invite, .form = page_invite,
     .show = show_invite, .failed = N_("Cannot invite to %s"),
     .after = refresh_groups},
    {"group.invites", ACTION_MENU_GROUP, N_("Open invitations"), "O", NULL,
     "invites", NULL, "GROUP",
     N_("list the invitations that can still be used"),
     ACTION_IN_GROUPS | ACTION_IN_REQUESTS | ACTION_IN_MEMBERS, COMMAND_INVITES,
     .group_in_use = true, .roles = DECIDES,
     .why_not = why_not_invite, .answer = form_invites},
    {"group.uninvite", ACTION_MENU_NONE, N_("Take back"), NULL, NULL,
     "uninvite", NULL, "GROUP [ID]",
     N_("revoke an invitation, or all of them"),
     ACTION_ANYWHERE, COMMAND_UNINVITE, .roles = DECIDES,
     .done = N_("Taken back"), .after = refresh_groups},
    {"group.requests", ACTION_MENU_GROUP, N_("Requests"), "r", N_("Requests"),
     "list_requests", "requests", "[GROUP]",
     N_("list the requests to join the groups that you manage"),
     ACTION_ANYWHERE, COMMAND_LIST_REQUESTS,
     .roles = DECIDES, .why_not = why_not_requests, .form = list_requests,
     .show = show_people},
    {"group.accept", ACTION_MENU_GROUP, N_("Accept..."), "a", N_("Accept"),
     "accept_request", "accept approve", "GROUP USER [ROLE] [NUMBERS...]",
     N_("accept a request to join, if the safety numbers match"),
     ACTION_IN_GROUPS | ACTION_IN_REQUESTS, COMMAND_ACCEPT_REQUEST,
     .group_in_use = true, .roles = DECIDES, .why_not = why_not_decide,
     .done = N_("%s is a member now"), .failed = N_("Cannot accept %s"),
     .form = page_compare, .after = refresh_all},
    {"group.accept_all", ACTION_MENU_GROUP, N_("Accept marked"), "A", NULL,
     "accept_all", NULL, "GROUP",
     N_("accept all requests, or the marked ones, without safety numbers"),
     ACTION_IN_GROUPS | ACTION_IN_REQUESTS, ACTION_LOCAL, .group_in_use = true,
     .roles = DECIDES, .why_not = why_not_decide, .run = accept_all},
    {"group.reject", ACTION_MENU_GROUP, N_("Reject..."), "x", N_("Reject"),
     "reject_request", "reject", "GROUP USER [REASON...]",
     N_("reject a request to join, with an optional reason"),
     ACTION_IN_REQUESTS, COMMAND_REJECT_REQUEST, .group_in_use = true,
     .roles = DECIDES, .why_not = why_not_decide, .ask = ask_to_reject,
     .runs_if_typed = true,
     .done = N_("%s was refused"), .failed = N_("Cannot refuse %s"),
     .after = refresh_groups},
    {"group.members", ACTION_MENU_GROUP, N_("Members"), NULL, NULL,
     "members", NULL, "GROUP",
     N_("list the members of a group and who is online"),
     ACTION_IN_GROUPS | ACTION_IN_REQUESTS | ACTION_IN_MEMBERS, COMMAND_MEMBERS,
     .group_in_use = true, .show = show_people},
    {"group.compare", ACTION_MENU_GROUP, N_("Compare numbers..."), "Enter", NULL,
     "compare", NULL, "GROUP USER NUMBERS...",
     N_("verify a member's identity by comparing safety numbers"),
     ACTION_IN_MEMBERS, COMMAND_COMPARE, .why_not = why_not_inside,
     .form = page_compare, .failed = N_("The numbers of %s are not compared"),
     .done = N_("The numbers of %s are right"), .after = refresh_members},
    {"group.numbers", ACTION_MENU_NONE, N_("Your numbers"), NULL, NULL,
     "numbers", NULL, "GROUP [USER]",
     N_("show your safety numbers in GROUP, or those of USER"),
     ACTION_ANYWHERE, COMMAND_NUMBERS, .group_in_use = true,
     .answer = page_numbers},
    {"group.set_role", ACTION_MENU_GROUP, N_("Change role..."), "R", N_("Role"),
     "set_role", NULL, "GROUP USER ROLE",
     N_("make somebody a reader, member, admin or owner"),
     ACTION_IN_MEMBERS, COMMAND_SET_ROLE, .roles = DECIDES,
     .why_not = why_not_member,
     .form = change_role,
     .done = N_("%s has another role now"), .after = refresh_all},
    {"group.remove_member", ACTION_MENU_GROUP, N_("Remove member..."), "x", N_("Remove"),
     "remove_member", NULL, "GROUP USER",
     N_("remove a member from a group; transfers to them end at once"),
     ACTION_IN_MEMBERS, COMMAND_REMOVE_MEMBER, .takes_away = true,
     .roles = DECIDES, .why_not = why_not_member,
     .asks = SETTING_ASK_MEMBER,
     .ask = ask_to_remove, .done = N_("%s is no longer a member"),
     .failed = N_("Cannot remove %s"), .after = offer_invitations},
    {"group.transfer", ACTION_MENU_GROUP, N_("Hand over..."), "o", NULL,
     "transfer_group", NULL, "GROUP USER",
     N_("make a member an owner, and step down"),
     ACTION_IN_GROUPS | ACTION_IN_MEMBERS, COMMAND_TRANSFER_GROUP,
     .roles = OWNS, .why_not = why_not_hand_over,
     .ask = ask_to_hand_over, .answer = say_handed_over,
     .after = refresh_all},
    {"group.move", ACTION_MENU_GROUP, N_("Move to a tracker..."), NULL, NULL,
     "move_group", NULL, "GROUP HOST [--force]",
     N_("move a group to another tracker; its members follow"),
     ACTION_ANYWHERE, COMMAND_MOVE_GROUP, .group_in_use = true, .offline = true,
     .roles = DECIDES, .why_not = why_not_inside, .form = move_group,
     .after = end_offer},
    {"group.rescue", ACTION_MENU_GROUP, N_("Tracker is gone..."), NULL, NULL,
     "ask_members", NULL, "GROUP",
     N_("ask the members for the newest history, before a move"),
     ACTION_ANYWHERE, COMMAND_ASK_MEMBERS, .group_in_use = true, .offline = true,
     .roles = DECIDES, .why_not = why_not_inside, .show = rescue_group},
    {"host.ask", ACTION_MENU_GROUP, N_("Let a friend host"), NULL, NULL,
     "host ask", NULL, "GROUP",
     N_("make a message that asks a friend to host your group"),
     ACTION_ANYWHERE, COMMAND_HOST_ASK, .group_in_use = true,
     .roles = DECIDES, .why_not = why_not_invite, .show = ask_for_host},
    {"host.for", ACTION_MENU_NONE, N_("Start my tracker"), NULL, NULL,
     "host for", NULL, "INVITATION",
     N_("host the group of a friend who has asked, and make the reply"),
     ACTION_ANYWHERE, COMMAND_HOST_FOR, .offline = true,
     .show = show_host_request},
    {"group.history", ACTION_MENU_GROUP, N_("History"), "H", NULL,
     "history", NULL, "GROUP",
     N_("show who joined and left, and who decided it"),
     ACTION_IN_GROUPS | ACTION_IN_REQUESTS | ACTION_IN_MEMBERS, COMMAND_HISTORY,
     .group_in_use = true, .why_not = why_not_inside, .shows_rows = true},
    {"group.settle", ACTION_MENU_GROUP, N_("Two histories..."), "K", NULL,
     "settle", NULL, "GROUP",
     N_("keep your history when a group has two; only an owner can"),
     ACTION_ANYWHERE, COMMAND_SETTLE, .roles = OWNS, .any_group = true,
     .why_not = why_not_settle, .form = settle, .show = show_histories,
     .done = N_("Your history of %s is the valid one"), .after = refresh_all},
    {"group.leave", ACTION_MENU_GROUP, N_("Leave..."), "L", N_("Leave"),
     "leave_group", "leave", "GROUP",
     N_("leave a group, and stop seeding its files"),
     ACTION_IN_GROUPS | ACTION_IN_REQUESTS | ACTION_IN_MEMBERS, COMMAND_LEAVE_GROUP,
     .takes_away = true, .roles = MAY_LEAVE,
     .why_not = why_not_leave, .asks = SETTING_ASK_LEAVE, .ask = ask_to_leave,
     .runs_if_typed = true,
     .answer = say_left, .failed = N_("Cannot leave %s"),
     .after = refresh_groups},
    {"group.delete", ACTION_MENU_GROUP, N_("Delete..."), "D", N_("Delete"),
     "delete_group", NULL, "GROUP",
     N_("delete a group for everyone; only an owner can"),
     ACTION_IN_GROUPS | ACTION_IN_REQUESTS | ACTION_IN_MEMBERS, COMMAND_DELETE_GROUP,
     .takes_away = true, .roles = OWNS, .why_not = why_not_own,
     .ask = ask_to_delete, .done = N_("Group %s is deleted"),
     .failed = N_("Cannot delete %s"), .after = refresh_groups},
    {"group.use", ACTION_MENU_NONE, N_("Use"), NULL, NULL,
     "use", NULL, "[GROUP]",
     N_("choose the default group for commands"),
     ACTION_ANYWHERE, ACTION_LOCAL, .run = use_group},
};
/* clang-format on */

const struct action_rows action_group = {rows, sizeof rows / sizeof rows[0]};

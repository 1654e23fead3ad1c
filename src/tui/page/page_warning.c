/* SPDX-License-Identifier: MIT */
/* Warnings: what happened, what it means, what to do. Enter changes nothing. */
#include "config.h"

#include "tui/page/page.h"

#include "msgq/command.h"
#include "msgq/event.h"
#include "tui/ui/argument.h"
#include "tui/ui/ui.h"
#include "tui/pane/groups_state.h"
#include "tui/view/adopt.h"
#include "tui/view/views.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"

/* ---- Two histories ------------------------------------------------------ */

static const struct page_line histories_lines[] = {
    {.kind = PAGE_TEXT, N_("^Two histories of {group}^")},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT, "{notice}", .when = "notice"},
    {.kind = PAGE_TEXT,
     N_("Somebody shows other members of {group} than you know. A tracker "
        "restored from an old backup looks like this, and so does a break-in. "
        "You keep the members you know."),
     .when = "!notice"},
    {.kind = PAGE_BLANK, .when = "!notice"},
    {.kind = PAGE_TEXT,
     N_("Nothing new is sent to such a tracker for this group."),
     .when = "!notice"},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT,
     N_("*Call {owner}*: only an owner can resolve this."),
     .when = "!owns"},
    {.kind = PAGE_TEXT,
     N_("~members who joined only in the other history are removed, with their "
        "files; your admins repeat what they did there~"),
     N_("Keep mine"),
     .keys = "^k^",
     .key = 'k',
     .when = "owns"},
    {.kind = PAGE_KEYS, N_("Enter Continue  k Keep mine"), .when = "owns"},
    {.kind = PAGE_KEYS, N_("Enter Continue")},
    {.kind = PAGE_END},
};

static bool histories_key(struct page *p, int key)
{
    if (key == 'k' && page_has(p, "owns")) {
        page_finish(p, page_command(p, COMMAND_SETTLE, NULL));
    }
    return key == 'k';
}

void page_two_histories(struct ui *ui, const struct row_group *g)
{
    static const struct page_table table = {
        histories_lines, .enter = page_close, .key = histories_key};
    const struct event *told = ui->model.concerns[CONCERN_HISTORIES];
    struct page *p = page_open(ui, &table);

    page_set(p, "group", g->name);
    page_set(p, "owner", g->owner);
    page_set_flag(p, "owns", g->role == GROUP_OWNER);
    if (told != NULL && text_equal(told->group, g->name)) {
        page_set(p, "notice", told->text);
    }
}

/* ---- Another tracker ---------------------------------------------------- */

static const struct page_line tracker_lines[] = {
    {.kind = PAGE_TEXT, N_("^Not the tracker you know^")},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT, "{notice}"},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT,
     N_("Ask its operator for its new address, and paste it here.")},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_FIELD,
     .empty = N_("  ~Ctrl+Shift+V~"),
     .name = "line",
     .width = 68},
    {.kind = PAGE_BLANK, .when = "locked"},
    PAGE_UNLOCK_LINE,
    {.kind = PAGE_KEYS, N_("Enter Wait"), .when = "!line"},
    {.kind = PAGE_KEYS, N_("Enter Accept the new address  Esc Wait")},
    {.kind = PAGE_END},
};

static void move_next(struct page *p, const struct event *e);

static void on_moved(struct page *p, const struct event *e)
{
    page_set_number(p, "stranded", page_number(p, "stranded") - 1);
    ui_notice(p->ui, NOTICE_DONE, "%s", ui_reply_text(e));
    move_next(p, e);
}

/* A group names its tracker by the key, so it must be moved to the new one. */
static void move_next(struct page *p, const struct event *e)
{
    struct command *c;

    (void)e;

    if (page_number(p, "stranded") == 0) {
        ui_refresh(p->ui, COMMAND_LIST_GROUPS, NULL);
        page_close(p);
        return;
    }
    c = command_new(COMMAND_MOVE_GROUP, 0);
    c->group = mem_strdup(page_get(p, page_get(p, "stranded")));
    c->text = mem_strdup(page_get(p, "line"));
    c->secret =
        page_has(p, "present") ? mem_strdup(page_get(p, "present")) : NULL;
    page_send(p, c, on_moved, page_account_failed);
}

/* The groups there that I may move become the values "1" to "stranded". */
static void list_stranded(struct page *p, const char *address)
{
    const struct rows *r = model_rows(&p->ui->model, ROWS_GROUPS);

    for (size_t i = 0; i < r->count; i++) {
        const struct row_group *g = &r->groups[i];

        if (g->role >= GROUP_ADMIN && text_equal(g->tracker, address)) {
            page_set_number(p, "stranded", page_number(p, "stranded") + 1);
            page_set(p, page_get(p, "stranded"), g->name);
        }
    }
}

static void take_line(struct page *p)
{
    if (!page_has(p, "line")) {
        page_close(p);
    } else if (!argument_is_invitation(page_get(p, "line"))) {
        page_say(p, NOTICE_ERROR, "%s",
                 _("This tracker address is incomplete or mistyped. Copy it "
                   "again."));
    } else {
        struct command *c = command_new(COMMAND_TRACKER_ADD, 0);

        c->text = mem_strdup(page_get(p, "line"));
        page_send(p, c, move_next, NULL);
    }
}

void page_other_tracker(struct ui *ui, const struct row_status *entry)
{
    static const struct page_table table = {
        tracker_lines, .is_copied_from = true, .enter = take_line};
    struct page *p = page_open(ui, &table);

    page_set(p, "notice", entry->message);
    list_stranded(p, entry->name);
}

/* ---- Invitations have ended --------------------------------------------- */

static const struct page_line invites_lines[] = {
    {.kind = PAGE_TEXT, "^{notice}^"},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT, N_("The removed member may know these invitations.")},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT,
     N_("Make new ones for friends who have not joined yet"),
     .keys = "^n^",
     .key = 'n'},
    {.kind = PAGE_KEYS, N_("Enter Continue  n New invitation")},
    {.kind = PAGE_END},
};

static bool invites_key(struct page *p, int key)
{
    if (key == 'n') {
        page_turn_to_invite(p);
    }
    return key == 'n';
}

/* ---- A friend came, and could be a second owner ------------------------- */

static const struct page_line friend_lines[] = {
    {.kind = PAGE_TEXT, "*{notice}*", .when = "!friends"},
    {.kind = PAGE_TEXT,
     N_("*Joined with your invitations:* {friends} ({group})"),
     .when = "friends"},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT,
     N_("Wrong person? ^x^ removes {user}."),
     .key = 'x',
     .when = "!friends"},
    {.kind = PAGE_TEXT,
     N_("Wrong person? ^x^ lets you choose whom to remove."),
     .key = 'x',
     .when = "friends"},
    {.kind = PAGE_KEYS, N_("Enter All is well  x Remove")},
    {.kind = PAGE_END},
};

/* Leave the page for its group's members, where Enter runs `action`. The cursor
 * starts on the member in the page's value `value`. */
static void choose_member(struct page *p, const char *action, const char *value)
{
    views_show(p->ui, VIEW_GROUPS);
    groups_state_choose(p->ui, page_get(p, "group"));
    groups_state(p->ui)->t.focus = GROUPS_MEMBERS;
    groups_state_choose_member(p->ui, page_get(p, value));
    groups_state(p->ui)->pending = action;
    page_close(p);
}

static bool friend_key(struct page *p, int key)
{
    if (key != 'x') {
        return false;
    }
    model_end_concern(&p->ui->model, CONCERN_OWNER);
    if (page_has(p, "friends")) {
        choose_member(p, "group.remove_member", "user");
    } else {
        page_finish(p, page_command(p, COMMAND_REMOVE_MEMBER, "user"));
    }
    return true;
}

static const struct page_line owner_lines[] = {
    {.kind = PAGE_TEXT, N_("^You are the only owner of {group}.^")},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT,
     N_("If you lose your password, nobody can choose admins or delete the "
        "group any more.")},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT,
     N_("Make a friend an owner, too."),
     .keys = "^o^",
     .key = 'o',
     .when = "!first"},
    {.kind = PAGE_TEXT,
     N_("Make {first} an owner, too."),
     .keys = "^o^",
     .key = 'o',
     .when = "first !second"},
    {.kind = PAGE_TEXT,
     N_("Make {first} or {second} an owner, too."),
     .keys = "^o^",
     .key = 'o',
     .when = "second"},
    {.kind = PAGE_KEYS, N_("Enter Continue  o Choose the friend")},
    {.kind = PAGE_END},
};

static void name_friends(struct ui *ui, struct ui_request *r, struct event *e)
{
    struct page *p = page_of(r->dialog);

    (void)ui;
    if (p == NULL || e->rows.kind != ROWS_MEMBERS) {
        return;
    }
    for (size_t i = 0; i < e->rows.count && !page_has(p, "second"); i++) {
        const struct row_member *m = &e->rows.members[i];

        if (groups_state_could_own(m) && !m->is_unchecked) {
            page_set(p, page_has(p, "first") ? "second" : "first", m->user);
        }
    }
}

static bool owner_key(struct page *p, int key)
{
    if (key == 'o') {
        choose_member(p, "group.set_role", "first");
    }
    return key == 'o';
}

/* ---- Two members need a relay ------------------------------------------- */

static const struct page_line relay_lines[] = {
    {.kind = PAGE_TEXT, "*{notice}*"},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT,
     N_("You cannot read the data, but it uses your bandwidth in both "
        "directions. Your answer holds for all your groups; the setting "
        "net.relay changes it.")},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT, N_("Yes, relay"), .keys = "^y^", .key = 'y'},
    {.kind = PAGE_TEXT,
     N_("No, and do not ask again"),
     .keys = "^n^",
     .key = 'n'},
    {.kind = PAGE_KEYS, N_("Enter Later  y Yes  n No")},
    {.kind = PAGE_END},
};

static bool relay_key(struct page *p, int key)
{
    if (key != 'y' && key != 'n') {
        return false;
    }
    (void)adopt_change(p->ui, SETTING_RELAY, key == 'y' ? "1024" : "0");
    page_close(p);
    return true;
}

/* ---- A member could host the group -------------------------------------- */

static const struct page_line move_lines[] = {
    {.kind = PAGE_TEXT, N_("^Move {group} to {user}'s computer?^")},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT,
     N_("Its tracker runs on a laptop. While that is offline, nobody can join, "
        "and members may not find each other. {user}'s computer is always "
        "on.")},
    {.kind = PAGE_BLANK, .when = "early"},
    {.kind = PAGE_TEXT,
     N_("First ask {user} to choose \"Start my tracker\" in the menu Network, "
        "or to type 'host start'. You are told when it runs."),
     .when = "early"},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT,
     N_("Move it. Members follow, and roles stay."),
     .keys = "^m^",
     .key = 'm',
     .when = "!locked !early"},
    {.kind = PAGE_TEXT,
     N_("Leave it, and do not ask again."),
     .keys = "^k^",
     .key = 'k',
     .when = "!locked"},
    PAGE_UNLOCK_LINE,
    {.kind = PAGE_KEYS, N_("Enter Move  Esc Later"), .when = "locked"},
    {.kind = PAGE_KEYS, N_("Enter Later  k Leave it"), .when = "early"},
    {.kind = PAGE_KEYS, N_("Enter Later  m Move  k Leave it")},
    {.kind = PAGE_END},
};

static void on_decided(struct page *p, const struct event *e)
{
    ui_notice(p->ui, NOTICE_DONE, "%s", ui_reply_text(e));
    ui_refresh(p->ui, COMMAND_LIST_GROUPS, NULL);
    page_close(p);
}

/* A move to oneself declines. */
static bool move_key(struct page *p, int key)
{
    struct command *c;

    if (key != 'm' && key != 'k') {
        return false;
    }
    c = page_command(p, COMMAND_MOVE_GROUP, NULL);
    c->text = mem_strdup(page_get(p, key == 'm' ? "user" : "me"));
    c->secret =
        page_has(p, "present") ? mem_strdup(page_get(p, "present")) : NULL;
    page_send(p, c, on_decided, page_account_failed);
    return true;
}

static void move_enter(struct page *p)
{
    if (page_has(p, "locked")) {
        move_key(p, 'm');
    } else {
        page_close(p);
    }
}

void page_concern(struct ui *ui)
{
    static const struct page_table tables[] = {

        [CONCERN_INVITES] = {invites_lines, .enter = page_close,
                             .key = invites_key},
        [CONCERN_FRIEND] = {friend_lines, .enter = page_close,
                            .key = friend_key},
        [CONCERN_RELAY] = {relay_lines, .enter = page_close, .key = relay_key},
        [CONCERN_MOVE] = {move_lines, .enter = move_enter, .key = move_key},
        [CONCERN_OWNER] = {owner_lines, .enter = page_close, .key = owner_key},
    };
    enum concern which = model_concern(&ui->model);
    const struct event *told = ui->model.concerns[which];
    struct page *p = page_open(ui, &tables[which]);

    page_set(p, "notice", told->text);
    page_set(p, "group", told->group);
    page_set(p, "user", told->user);
    page_set_flag(p, "early", text_equal(told->warning, "possible_host"));
    if (which == CONCERN_FRIEND && ui->model.friend_count > 1) {
        page_set(p, "friends", ui->model.friends);
    }
    if (which == CONCERN_OWNER) {
        ui_send(ui, page_command(p, COMMAND_MEMBERS, NULL), name_friends)
            ->dialog = p->dialog;
    }
    if (which != CONCERN_RELAY) { /* the engine withdraws that one */
        model_end_concern(&ui->model, which);
    }
}

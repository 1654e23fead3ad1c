/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/screen/menu_table.h"

#include <string.h>

#include "msgq/event.h"
#include "tui/command/perform.h"
#include "tui/ui/ui.h"
#include "util/intl.h"

/* A group of entries below one line, or a submenu. */
struct menu_row {
    enum action_menu menu;
    const char *title;                 /* of a submenu, N_(); NULL: a group */
    const char *ids[MENU_ENTRIES + 1]; /* until NULL */
    bool is_for_guests; /* after a login its actions are under "More" */
    bool joins;         /* no line above it */
    bool takes_rest;
};

#define MORE(menu) menu, N_("More"), .takes_rest = true

/* clang-format off */
static const struct menu_row rows[] = {
    {ACTION_MENU_ACCOUNT, .ids = {"account.login", "account.create"},
     .is_for_guests = true},
    {ACTION_MENU_ACCOUNT, .ids = {"account.note", "account.join",
     "account.password", "account.stolen", "account.folders",
     "account.help_back"}, .joins = true},
    {MORE(ACTION_MENU_ACCOUNT), .ids = {"account.sessions",
     "account.autostart"}, .joins = true},
    {ACTION_MENU_ACCOUNT, .ids = {"account.logout", "screen.quit",
     "screen.quit_all"}},

    {ACTION_MENU_GROUP, .ids = {"group.invite", "group.requests",
     "group.accept", "group.reject", "group.members", "group.remove_member"}},
    {ACTION_MENU_GROUP, .ids = {"group.create", "group.join",
     "group.leave"}},
    {ACTION_MENU_GROUP, N_("Manage"), .ids = {"group.set_role", "group.invites",
     "group.accept_all", "group.settle",
     "group.transfer", "group.move", "host.ask", "group.rescue",
     "group.delete"}},
    {MORE(ACTION_MENU_GROUP), .joins = true},

    {ACTION_MENU_FILE, .ids = {"file.share", "file.download",
     "file.download_to", "file.look", "file.open", "file.play", "file.stop"}},
    {ACTION_MENU_FILE, N_("Keep in sync"), .ids = {"file.follow", "file.watch",
     "file.unwatch", "file.publish", "file.share_additions",
     "file.take_additions", "file.changes", "file.copies", "file.follows"}},
    {ACTION_MENU_FILE, N_("Restore"), .ids = {"file.versions", "file.trash",
     "file.repair"}, .joins = true},
    {ACTION_MENU_FILE, N_("Phone and browser"), .ids = {"link.make",
     "link.phone", "link.list"}, .joins = true},
    {ACTION_MENU_FILE, .ids = {"news.search"}},
    {MORE(ACTION_MENU_FILE), .ids = {"file.info"}, .joins = true},

    {ACTION_MENU_TRANSFER, .ids = {"transfer.pause", "transfer.why",
     "transfer.undo"}},
    {ACTION_MENU_TRANSFER, .ids = {"transfer.pause_all", "transfer.limits"}},
    {MORE(ACTION_MENU_TRANSFER), .ids = {"transfer.more", "transfer.less",
     "transfer.sequential", "transfer.clear", "news.traffic"}},

    {ACTION_MENU_VIEW, .ids = {"view.main", "view.transfers", "view.groups",
     "view.cluster", "view.log", "view.settings"}},
    {ACTION_MENU_VIEW, .ids = {"view.find", "view.filter", "view.sort",
     "view.next_pane", "view.zoom"}},
    {ACTION_MENU_VIEW, N_("Appearance"), .ids = {"setting.theme",
     "view.characters", "view.mouse", "view.reader"},
     .takes_rest = true, .joins = true},

    {ACTION_MENU_CLUSTER, .ids = {"tracker.retry"}},
    {ACTION_MENU_CLUSTER, .ids = {"host.show", "host.start", "host.stop"}},
    {MORE(ACTION_MENU_CLUSTER)},

    {ACTION_MENU_HELP, .ids = {"news.status", "help.keys", "help.all",
     "help.signs", "help.manual"}},
    {ACTION_MENU_HELP, .ids = {"help.wizard", "help.report"}, .takes_rest = true},
};
/* clang-format on */

enum { ROW_COUNT = sizeof rows / sizeof rows[0] };

struct menu_builder {
    const struct ui *ui; /* NULL: every entry can be used */
    bool is_logged_in;
    bool separator; /* above the next item */
    int count;
    struct menu_list *out;
};

static bool is_in_use(const struct menu_builder *l, const struct menu_row *row)
{
    return !row->is_for_guests || !l->is_logged_in;
}

static bool is_named(const struct menu_builder *l, const struct action *a)
{
    for (const struct menu_row *row = rows; row < rows + ROW_COUNT; row++) {
        for (int i = 0; is_in_use(l, row) && row->ids[i] != NULL; i++) {
            if (strcmp(row->ids[i], a->id) == 0) {
                return true;
            }
        }
    }
    return false;
}

static void add_item(struct menu_builder *l, struct menu_item item)
{
    item.separator = l->separator && l->count > 0;
    l->separator = false;
    if (l->count++ < MENU_ENTRIES) {
        l->out->items[l->out->count++] = item;
    }
}

/* Keys and typed commands still reach the engine, which has the last word. */
static bool has_effect(const struct event *e, const struct action *a)
{
    switch (a->kind) {
    case COMMAND_HOST_START:
        return e == NULL || !e->session.hosts;
    case COMMAND_HOST_STOP:
        return e != NULL && e->session.hosts;
    case COMMAND_UNDO:
        return e != NULL && e->session.can_undo;
    default:
        return true;
    }
}

static void add_action(struct menu_builder *l, const struct action *a)
{
    if (l->ui == NULL || (perform_why_not(l->ui, a) == NULL &&
                          has_effect(l->ui->model.session, a))) {
        const bool keeps_sharing = strcmp(a->id, "screen.quit") == 0 &&
                                   (l->ui == NULL || ui_runs_on(l->ui));
        const char *label =
            keeps_sharing ? _("Close, keep sharing") : _(a->label);

        add_item(l, (struct menu_item){.label = label, .action = a});
    }
}

static void add_actions(struct menu_builder *l, const struct menu_row *row)
{
    for (int i = 0; row->ids[i] != NULL; i++) {
        add_action(l, action_find(row->ids[i]));
    }
    for (size_t i = 0; row->takes_rest && i < action_count(); i++) {
        const struct action *a = action_at(i);

        if (a->menu == row->menu && !a->has_no_entry && !is_named(l, a)) {
            add_action(l, a);
        }
    }
}

static void add_submenu(struct menu_builder *l, const struct menu_row *row)
{
    struct menu_list inside = {.count = 0};
    struct menu_builder trial = {l->ui, l->is_logged_in, .out = &inside};

    add_actions(&trial, row);
    if (trial.count > 0) {
        add_item(l, (struct menu_item){.label = _(row->title), .submenu = row});
    }
}

static void add_menu(struct menu_builder *l, enum action_menu menu)
{
    for (const struct menu_row *row = rows; row < rows + ROW_COUNT; row++) {
        if (row->menu == menu && is_in_use(l, row)) {
            l->separator = l->separator || !row->joins;
            (row->title != NULL ? add_submenu : add_actions)(l, row);
        }
    }
}

int menu_table_list(enum action_menu menu, const struct menu_row *submenu,
                    const struct ui *ui, struct menu_list *out)
{
    struct menu_builder l = {ui, ui != NULL && model_is_logged_in(&ui->model),
                             .out = out};

    *out = (struct menu_list){.count = 0};
    for (int round = 0; round < 2 && l.count == 0; round++, l.ui = NULL) {
        if (submenu != NULL) {
            add_actions(&l, submenu);
        } else {
            add_menu(&l, menu);
        }
    }
    return l.count;
}

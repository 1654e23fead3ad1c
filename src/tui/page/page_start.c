/* SPDX-License-Identifier: MIT */
/* Without an invitation: starting a group, logging in, making an account. */
#include "config.h"

#include "tui/page/page.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "msgq/command.h"
#include "msgq/event.h"
#include "tui/setting/pathname.h"
#include "tui/setting/setting.h"
#include "tui/terminal/key.h"
#include "tui/ui/argument.h"
#include "tui/ui/newcomer.h"
#include "tui/ui/setup.h"
#include "tui/ui/ui.h"
#include "tui/widget/dialog.h"
#include "util/contact.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"

/* ---- The tracker in the field "address" --------------------------------- */

static void send_address(struct page *p, enum command_kind kind,
                         page_reply_cb *done, page_reply_cb *failed)
{
    struct command *c = command_new(kind, 0);

    c->text = mem_strdup(page_get(p, "address"));
    page_send(p, c, done, failed);
}

static void on_reached(struct page *p, const struct event *e)
{
    (void)e;
    page_forget_notices(p); /* of the tracker before, and of no login here */
    page_set(p, "reached", page_get(p, "address"));
    page_set(p, "added", "");
    p->table->enter(p);
}

static void on_unreached(struct page *p, const struct event *e)
{
    page_complain(p, e);
    page_focus(p, "address");
}

/* A typing mistake must not stay in the list. It goes when the next is there,
 * since the list is never empty. */
static void forget_mistake(struct page *p)
{
    if (page_has(p, "added")) {
        struct command *c = command_new(COMMAND_TRACKER_FORGET, 0);

        c->text = mem_strdup(page_get(p, "added"));
        page_fetch(p, c);
        page_set(p, "added", "");
    }
}

static void on_added(struct page *p, const struct event *e)
{
    if (e->code != 0 && e->code != P2P_EEXIST) {
        on_unreached(p, e);
        return;
    }
    if (e->code == 0) {
        forget_mistake(p);
        page_set(p, "added", page_get(p, "address"));
    }
    if (argument_is_invitation(page_get(p, "address"))) {
        on_reached(p, e);
    } else {
        send_address(p, COMMAND_TRACKER_USE, on_reached, on_unreached);
    }
}

/* If it is not in use yet it is called, and Enter is pressed again then. */
static bool is_at_tracker(struct page *p)
{
    const char *address = page_get(p, "address");

    if (!page_needs(p, "address",
                    _("Type the name of the tracker, or paste its address."))) {
        return false;
    }
    if (strcmp(address, page_get(p, "host")) == 0 ||
        strcmp(address, page_get(p, "reached")) == 0) {
        return true;
    }
    send_address(p, COMMAND_TRACKER_ADD, on_added, on_added);
    return false;
}

void page_propose_tracker(struct ui *ui)
{
    struct page *p = page_of(ui_dialog(ui));

    if (p != NULL && ui->setup->local_tracker != NULL &&
        !page_has(p, "address")) {
        page_set(p, "address", ui->setup->local_tracker);
        page_focus(p, "user");
    }
}

/* ---- Starting a group --------------------------------------------------- */

static const struct page_line start_lines[] = {
    {.kind = PAGE_TEXT, N_("*Start a group*")},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_FIELD, NULL, N_("Its name"), .name = "group", .width = 32},
    {.kind = PAGE_FIELD,
     N_("~or a file; optional~"),
     N_("First folder"),
     .name = "file",
     .width = 32,
     .flags = PAGE_PATH},
    PAGE_NAME_LINE(32, "new"),
    PAGE_UNLOCK_LINE,
    {.kind = PAGE_BLANK},
    PAGE_MORE_LINE(N_(" ~password, tracker~"), "new"),
    PAGE_MORE_LINE(N_(" ~tracker~"), "!new"),
    PAGE_PASSWORD_LINES(N_("Your password"), "new more"),
    {.kind = PAGE_BLANK, .when = "new more"},
    {.kind = PAGE_RADIO,
     N_("this computer       ~friends can join while it is on~"),
     N_("Tracker"),
     .name = "here",
     .when = "more"},
    {.kind = PAGE_RADIO,
     N_("a tracker I know"),
     "",
     .name = "address",
     .when = "more",
     .width = 24},
    {.kind = PAGE_BLANK, .when = "more"},
    {.kind = PAGE_TEXT,
     N_("~Members find each other at the tracker. It sees names and sizes of "
        "files, never their contents.~"),
     .when = "more"},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT,
     N_("~Enter asks your router to let friends in.~"),
     .when = "here router !may_use_dht"},
    {.kind = PAGE_TEXT,
     N_("~Enter asks your router to let friends in, and uses BitTorrent's "
        "public DHT, which sees your address.~"),
     .when = "here router may_use_dht"},
    {.kind = PAGE_TEXT,
     N_("~Friends find you via BitTorrent's public DHT, which sees your "
        "address.~"),
     .when = "here !router may_use_dht"},
    {.kind = PAGE_KEYS, N_("Enter Start and invite  Tab Next  Esc Back")},
    {.kind = PAGE_HELP,
     N_("Only the names are needed, and nothing is sent before you press "
        "Enter. Your files stay where they are. Tab completes a path.\n\nA "
        "tracker on this computer keeps running when you leave p2ptui; the "
        "menu Network stops it.")},
    {.kind = PAGE_END},
};

static void on_group(struct page *p, const struct event *e)
{
    (void)e;
    mem_set_string(&p->ui->new_group, page_get(p, "group"));
    page_turn_to_invite(p);
}

/* The account may be at other trackers only. */
static void on_no_group(struct page *p, const struct event *e)
{
    struct event locked = {.code = P2P_EPASSWORD};

    page_focus(p, "group");
    page_account_failed(p, e->code == P2P_ENOTLOGIN ? &locked : e);
}

static void on_founder(struct page *p, const struct event *e)
{
    (void)e;
    page_set(p, "new", "");
    page_set(p, "locked", "");
    page_close_below(p);
    page_send(p, page_command(p, COMMAND_CREATE_GROUP, NULL), on_group,
              on_no_group);
}

static void found(struct page *p)
{
    if (page_has(p, "new") || page_has(p, "locked")) {
        page_send(p, page_account_command(p, COMMAND_CREATE_USER), on_founder,
                  page_account_failed);
    } else {
        on_founder(p, NULL);
    }
}

static void on_hosting(struct page *p, const struct event *e)
{
    page_take(p, &e->rows);
    forget_mistake(p);
    if (rows_value(&e->rows, "password_here") != NULL &&
        !page_has(p, "locked")) {
        page_account_failed(p, &(struct event){.code = P2P_EPASSWORD});
    } else {
        found(p);
    }
}

static bool check_file(struct page *p)
{
    char *path = pathname_absolute(page_get(p, "file"));
    bool will_do = !page_has(p, "file") || access(path, R_OK) == 0;

    if (!will_do) {
        page_say(p, NOTICE_ERROR, _("%s cannot be read. Tab completes names."),
                 page_get(p, "file"));
        page_focus(p, "file");
    }
    free(path);
    return will_do;
}

static void note_place(struct page *p)
{
    page_set_flag(p, "here", strcmp(page_get(p, "chosen"), "here") == 0);
}

static void start(struct page *p)
{
    if (!page_needs(p, "group", _("Type a name for the group.")) ||
        !check_file(p) || !page_check_account(p)) {
        return;
    }
    note_place(p);
    if (page_has(p, "here")) {
        struct command *c = command_new(COMMAND_HOST_START, 0);

        c->options = page_has(p, "may_use_dht") ? COMMAND_OPTION_DHT_ALWAYS : 0;
        page_send(p, c, on_hosting, NULL);
    } else if (is_at_tracker(p)) {
        found(p);
    }
}

void page_start(struct ui *ui)
{
    static const struct page_table table = {start_lines, .enter = start,
                                            .update = note_place};
    struct page *p = page_open(ui, &table);

    page_set_flag(p, "router",
                  settings_on(ui->setup->settings, SETTING_ROUTER));
    page_set_flag(p, "may_use_dht", newcomer_may_use_dht(ui->setup->settings));
    page_set(p, "address", page_get(p, "host"));
    page_set(p, "chosen", page_has(p, "host") ? "address" : "here");
    if (!page_has(p, "me")) {
        page_propose_account(p, NULL);
    }
}

/* ---- An account alone --------------------------------------------------- */

static const struct page_line register_lines[] = {
    {.kind = PAGE_TEXT, N_("*Make an account*")},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT,
     N_("Without the password nobody can open this account, not even the "
        "tracker's operator. Create a new one, and ask a friend in each group "
        "for an invitation. Your files stay where they are."),
     .when = "lost"},
    {.kind = PAGE_BLANK, .when = "lost"},
    {.kind = PAGE_FIELD,
     N_("~it hosts your groups~"),
     N_("Tracker"),
     .name = "address",
     .width = 32},
    PAGE_NAME_LINE(32, NULL),
    PAGE_PASSWORD_LINES(N_("Your password"), ""),
    {.kind = PAGE_SAYS, N_("The tracker never learns your password.")},
    {.kind = PAGE_KEYS, N_("Enter Make it  Tab Next  Esc Back")},
    {.kind = PAGE_END},
};

static void on_registered(struct page *p, const struct event *e)
{
    (void)e;
    ui_notice(p->ui, NOTICE_DONE,
              _("Account %s is created, and you are logged in"),
              page_get(p, "user"));
    p->ui->wants_action = page_has(p, "asks") ? "group.join" : NULL;
    page_close_below(p);
    page_close(p);
}

static void send_account(struct page *p)
{
    if (page_check_account(p) && is_at_tracker(p)) {
        page_send(p, page_account_command(p, COMMAND_CREATE_USER),
                  on_registered, page_account_failed);
    }
}

static struct page *open_register(struct ui *ui, const char *user)
{
    static const struct page_table table = {register_lines,
                                            .enter = send_account};
    struct page *p = page_open(ui, &table);

    page_set(p, "address", page_get(p, "host"));
    page_propose_account(p, user);
    page_focus(p, page_has(p, "host") ? "user" : "address");
    return p;
}

void page_register(struct ui *ui, const char *user, bool then_ask)
{
    page_set_flag(open_register(ui, user), "asks", then_ask);
}

/* ---- Logging in --------------------------------------------------------- */

static const struct page_line login_lines[] = {
    {.kind = PAGE_TEXT, N_("*Log in*")},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT,
     N_("Type the five words on your recovery note: they may still open the "
        "account. If not: F3, and ask a friend in each group to remove your "
        "old name."),
     .when = "gone"},
    {.kind = PAGE_TEXT,
     N_("~All three are on your recovery note. Pasting it fills them in.~"),
     .when = "!gone !old",
     .flags = PAGE_EXTRA},
    {.kind = PAGE_TEXT,
     N_("Your old password brings your groups and files back."),
     .when = "old"},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_FIELD,
     N_("~it hosts your groups~"),
     N_("Tracker"),
     .name = "address",
     .width = 32},
    {.kind = PAGE_FIELD,
     NULL,
     NC_("account", "Name"),
     .name = "user",
     .width = 32},
    {.kind = PAGE_FIELD,
     N_("~Ctrl-T shows it~"),
     N_("Password"),
     .name = "present",
     .width = 32,
     .flags = PAGE_SECRET},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_CHOICE,
     N_("~you have none yet~"),
     N_("New account"),
     .name = "register",
     .keys = "^F2^",
     .key = KEY_F1 + 1},
    {.kind = PAGE_CHOICE,
     N_("~or somebody else has changed it~"),
     N_("Password lost"),
     .name = "lost",
     .keys = "^F3^",
     .key = KEY_F1 + 2},
    {.kind = PAGE_CHOICE,
     N_("~shows the tracker your old password~"),
     N_("Upgrade"),
     .name = "upgrade",
     .when = "awaited",
     .keys = "^F4^",
     .key = KEY_F1 + 3},
    {.kind = PAGE_BLANK, .when = "silent"},
    {.kind = PAGE_TEXT,
     N_("^This tracker does not answer. If your newest recovery note names "
        "another one, type that one.^"),
     .when = "silent"},
    {.kind = PAGE_SAYS,
     N_("The tracker sees this password; you choose a new one next."),
     .when = "old"},
    {.kind = PAGE_SAYS,
     N_("The tracker never learns your password."),
     .when = "!was_old"},
    {.kind = PAGE_KEYS, N_("Enter Log in  Tab Next  Esc Back")},
    {.kind = PAGE_END},
};

/* Without it these warnings would be gone before anybody has read them. */
static const struct page_line upgraded_lines[] = {
    {.kind = PAGE_TEXT, N_("*Your account is upgraded*")},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT,
     N_("The tracker has seen your password, so choose a new one. If you have "
        "other computers, log in on them first.")},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT, "{first}", .when = "first"},
    {.kind = PAGE_BLANK, .when = "second"},
    {.kind = PAGE_TEXT, "{second}", .when = "second"},
    {.kind = PAGE_BLANK, .when = "third"},
    {.kind = PAGE_TEXT, "{third}", .when = "third"},
    {.kind = PAGE_SAYS, N_("The log has all that the upgrade reports.")},
    {.kind = PAGE_KEYS, N_("Enter Change the password  Esc Later")},
    {.kind = PAGE_END},
};

static void ask_for_password(struct page *p)
{
    page_set(page_password(p->ui, 0), "present", page_get(p, "present"));
    page_close(p);
}

/* A login warns of the password only when it has upgraded the account. */
static void hear_upgrade(struct page *p, const struct event *e)
{
    if (text_equal(e->warning, "weak_password")) {
        page_set_flag(p, "upgraded", true);
    } else if (text_equal(e->warning, "tracker_gone")) {
        page_set_number(p, "stranded", page_number(p, "stranded") + 1);
        page_set(p, page_get(p, "stranded"), e->group);
    } else if (e->kind == EVENT_NOTICE && e->level == NOTICE_WARNING &&
               e->group == NULL && !page_has(p, "third")) {
        page_set(p,
                 !page_has(p, "first")    ? "first"
                 : !page_has(p, "second") ? "second"
                                          : "third",
                 e->text);
    }
}

static void on_logged_in(struct page *p, const struct event *e)
{
    static const struct page_table upgraded_page = {upgraded_lines,
                                                    .enter = ask_for_password};

    ui_notice(p->ui, NOTICE_DONE, _("%s d downloads a file."),
              ui_reply_text(e));
    page_close_below(p);
    if (page_has(p, "stranded") || page_has(p, "has_note")) {
        page_after_recovery(p);
    } else if (page_has(p, "gone")) {
        struct page *next = page_gone(p->ui);

        page_set(next, "present", page_get(p, "present"));
        page_close(p);
    } else if (text_equal(rows_value(&e->rows, "opened_by"), "spare")) {
        page_after_spare(p);
    } else if (page_has(p, "upgraded")) {
        page_turn(p, &upgraded_page);
    } else {
        page_close(p);
    }
}

static void on_not_logged_in(struct page *p, const struct event *e)
{
    page_complain(p, e);
    if (!text_equal(rows_value(&e->rows, "remedy"), "upgrade")) {
        return;
    }
    /* Any tracker can claim this, so only a local profile justifies the offer.
     */
    if (!p->ui->setup->is_old_profile) {
        page_say(p, NOTICE_WARNING, "%s",
                 _("The tracker asks for your password, for an account from "
                   "before version 0.1. This computer has no profile of that "
                   "time, so it was not sent."));
        return;
    }
    page_set_flag(p, "awaited", true);
    page_say(p, NOTICE_WARNING, "%s",
             _("This account is from before version 0.1. If you used it "
               "then, press F4, which shows the tracker your old password."));
}

static void send_login(struct page *p, int64_t bits)
{
    if (page_needs(p, "user", _("Type your name.")) &&
        page_needs(p, "present", _("Type the password.")) && is_at_tracker(p)) {
        struct command *c = page_command(p, COMMAND_LOGIN, "user");

        c->secret = mem_strdup(page_get(p, "present"));
        c->options = bits;
        page_send(p, c, on_logged_in, on_not_logged_in);
    }
}

static void log_in(struct page *p)
{
    send_login(p, 0);
}

static bool login_key(struct page *p, int key)
{
    if (key == KEY_F1 + 3 && page_has(p, "awaited")) {
        page_set_flag(p, "old", true);
        send_login(p, COMMAND_OPTION_UPGRADE);
        return true;
    }
    if (key != KEY_F1 + 1 && key != KEY_F1 + 2) {
        return false;
    }
    page_set_flag(open_register(p->ui, NULL), "lost", key == KEY_F1 + 2);
    return true;
}

/* A note has a word and a value in each line. A fourth is the spare password.
 */
static bool paste_note(struct page *p, const char *text)
{
    static const char *const names[] = {"address", "user", "present",
                                        "present"};
    char *all = mem_strdup(text), *rest = all, *values[4], *others;
    int count = 0;

    while (rest != NULL && count < 4) {
        char *value = strsep(&rest, "\r\n");

        for (size_t end = strlen(value); end > 0 && value[end - 1] == ' ';
             end--) {
            value[end - 1] = '\0';
        }
        value = strpbrk(value + strspn(value, " \t"), " \t");
        if (value != NULL) {
            values[count++] = value + strspn(value, " \t");
        }
    }
    others = count >= 3 ? strchr(values[0], ' ') : NULL;
    if (others != NULL) {
        *others = '\0';
        page_say(p, NOTICE_INFO, _("If the tracker does not answer, try %s"),
                 others + 1);
    }
    for (int i = 0; count >= 3 && i < count; i++) {
        page_set(p, names[i], values[i]);
        page_focus(p, names[i]);
    }
    mem_wipe(all, strlen(text));
    free(all);
    return count >= 3;
}

static void update_login(struct page *p)
{
    page_set_flag(p, "silent",
                  page_has(p, "me") && !model_is_connected(&p->ui->model) &&
                      text_equal(page_get(p, "address"), page_get(p, "host")));
}

static void hear_login(struct page *p, const struct event *e);

static const struct page_table login_page = {
    login_lines,         .enter = log_in,    .key = login_key,
    .paste = paste_note, .hear = hear_login, .update = update_login};

static void turn_to_login(struct page *p)
{
    page_turn(p, &login_page);
    page_focus(p, !page_has(p, "host")  ? "address"
                  : page_has(p, "user") ? "present"
                                        : "user");
}

/* It is a page of its own, because a password may begin with g. */
static const struct page_line changed_lines[] = {
    {.kind = PAGE_TEXT, "*{notice}*"},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT,
     N_("Was it not you? Somebody knows it: press ^g^ (a computer is gone).")},
    {.kind = PAGE_KEYS, N_("Enter Log in  g A computer is gone")},
    {.kind = PAGE_END},
};

static bool changed_key(struct page *p, int key)
{
    if (key == 'g') {
        page_set_flag(p, "gone", true);
        turn_to_login(p);
    }
    return key == 'g';
}

static void turn_to_changed(struct page *p, const struct event *told)
{
    static const struct page_table table = {
        changed_lines, .enter = turn_to_login, .key = changed_key,
        .hear = hear_login};

    if (!page_has(p, "notice")) {
        page_set(p, "notice", told->text);
        page_turn(p, &table);
    }
}

/* The engine may say why the login has ended, or find that it has not. */
static void hear_login(struct page *p, const struct event *e)
{
    if (p->dialog->busy) {
        hear_upgrade(p, e);
        return;
    }
    if (text_equal(e->warning, "password_changed") && !page_has(p, "present")) {
        turn_to_changed(p, e);
    } else if (e->kind == EVENT_NOTICE && e->level >= NOTICE_WARNING) {
        page_say(p, e->level, "%s", e->text);
    } else if (e->session.logged_in && !model_is_logged_in(&p->ui->model)) {
        page_close(p);
    }
}

void page_login(struct ui *ui, const char *user)
{
    struct page *p = page_open(ui, &login_page);
    const struct model_notice *last = model_notice(&ui->model, 0);
    const struct event *changed = ui->model.concerns[CONCERN_PASSWORD];

    page_set(p, "address", page_get(p, "host"));
    page_set(p, "user", user != NULL ? user : ui->setup->user);
    page_set_flag(p, "was_old", ui->setup->is_old_profile);
    page_set_flag(p, "old", page_has(p, "was_old") && user == NULL);
    turn_to_login(p);
    if (changed != NULL && !page_has(p, "me")) {
        turn_to_changed(p, changed);
    } else if (last != NULL && last->level >= NOTICE_WARNING &&
               !page_has(p, "me")) {
        page_say(p, last->level, "%s", last->text);
    }
}

static const struct page_line recover_lines[] = {
    {.kind = PAGE_TEXT, N_("*I have a recovery note*")},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT,
     N_("Is the tracker on your note gone, too? Ask a member of your group to "
        "choose \"Help somebody back in\" in the menu Account, and to send you "
        "the tracker address. That works for owners and admins.")},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_FIELD,
     N_("~or the member's tracker~"),
     N_("Tracker"),
     .name = "address",
     .width = 32},
    {.kind = PAGE_FIELD,
     NULL,
     NC_("account", "Name"),
     .name = "user",
     .width = 32},
    {.kind = PAGE_FIELD,
     N_("~Ctrl-T shows it~"),
     N_("Five words"),
     .name = "present",
     .width = 32,
     .flags = PAGE_SECRET},
    {.kind = PAGE_SAYS,
     N_("The words stay on this computer. Tell them to nobody.")},
    {.kind = PAGE_KEYS, N_("Enter Log in  Tab Next  Esc Back")},
    {.kind = PAGE_END},
};

static void log_in_with_words(struct page *p)
{
    send_login(p, COMMAND_OPTION_WORDS_ONLY);
}

/* The member's line counts, whether the note comes before or after it. */
static bool paste_line_or_note(struct page *p, const char *text)
{
    const char *line = contact_find_line(text);
    char *before = mem_strdup(page_get(p, "address"));
    bool is_taken = line != NULL || paste_note(p, text);

    if (line != NULL) {
        page_give(p, "address", mem_strndup(line, strnlen(line, EDIT_MAX / 2)));
        page_focus(p, "user");
    } else if (argument_is_invitation(before)) {
        page_set(p, "address", before);
    }
    free(before);
    return is_taken;
}

void page_recover(struct ui *ui)
{
    static const struct page_table table = {
        recover_lines, .enter = log_in_with_words, .paste = paste_line_or_note,
        .hear = hear_login};

    page_set_flag(page_open(ui, &table), "has_note", true);
}

/* SPDX-License-Identifier: MIT */
/* Accounts, and leaving. */
#include "config.h"

#include <stdlib.h>
#include <string.h>

#include "tui/command/action.h"
#include "tui/form/confirm.h"
#include "tui/form/form.h"
#include "tui/form/leaving.h"
#include "tui/form/takeover.h"
#include "tui/ui/setup.h"
#include "tui/ui/ui.h"
#include "tui/widget/dialog.h"
#include "tui/page/page.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/units.h"

enum { ACCOUNT_ETAS = 3 /* running downloads whose time left is said */ };

static void log_in(struct ui *ui, struct command *c)
{
    page_login(ui, c->user);
}

static void create_account(struct ui *ui, struct command *c)
{
    page_register(ui, c->user, false);
}

static void ask_to_switch(struct ui *ui, struct command *c)
{
    if (takeover_ask(ui, c) == NULL) {
        ui_send(ui, c, NULL);
    }
}

static void change_password(struct ui *ui, struct command *c)
{
    page_password(ui, c->options);
}

static void lock_out(struct ui *ui, struct command *c)
{
    (void)c;
    page_gone(ui);
}

static void replace_account(struct ui *ui, const struct command *c)
{
    page_set(page_gone(ui), "user", c->user);
}

static void paste_invitation(struct ui *ui, struct command *c)
{
    page_join(ui, c->text, c->user);
}

/* Also a typed one is looked at first. */
static void ask_to_join(struct ui *ui, struct command *c)
{
    paste_invitation(ui, c);
    command_free(c);
}

/* The old note is worth nothing now. */
static void show_changed(struct ui *ui, struct ui_request *r, struct event *e)
{
    (void)r;
    ui_notice(ui, NOTICE_DONE, "%s",
              e->text != NULL ? e->text : _("The password is changed"));
    if (model_has_note(&ui->model)) {
        page_note(ui, false);
    }
}

static bool show_note(struct ui *ui, struct command *c)
{
    if (c->text != NULL || !model_has_note(&ui->model)) {
        return false;
    }
    page_note(ui, false);
    return true;
}

static bool needs_status(const struct model *m)
{
    return model_problem(m, NULL, NULL) != NULL ||
           model_no_tracker(m, NULL) != NULL || model_has_lost_files(m);
}

static const char *why_not_concern(const struct ui *ui,
                                   const struct selection *at)
{
    const struct event *s = ui->model.session;

    (void)at;
    if (needs_status(&ui->model) || model_concern(&ui->model) != CONCERN_NONE) {
        return NULL;
    }
    if (s != NULL && s->session.problem != NULL &&
        model_offline_host(&ui->model) == NULL) {
        return s->session.problem;
    }
    return model_rows(&ui->model, ROWS_STATUS)->count > 0
               ? NULL
               : _("nothing needs your attention");
}

static void advise(struct ui *ui)
{
    if (needs_status(&ui->model) || model_concern(&ui->model) == CONCERN_NONE) {
        ui->wants_action = "news.status";
    } else {
        page_concern(ui);
    }
}

static const char *why_not_note(const struct ui *ui, const struct selection *at)
{
    (void)at;
    return model_has_note(&ui->model) ? NULL
                                      : _("no copy of it is on this computer");
}

static const char *why_not_log_out(const struct ui *ui,
                                   const struct selection *at)
{
    (void)at;
    return model_is_logged_in(&ui->model) ? NULL : _("nobody is logged in");
}

/* ---- What runs now, and would stop -------------------------------------- */

struct running {
    unsigned loading, hashing, giving;
    int64_t etas[ACCOUNT_ETAS];
    int eta_count;
};

static bool takes(const struct row_taker *t)
{
    return t->rate_up > 0 && t->pieces < t->piece_count;
}

/* Rates alone are those of the last seconds: who has all of it is done. */
static unsigned count_takers(const struct rows *takers)
{
    unsigned count = 0;

    for (size_t i = 0; i < takers->count; i++) {
        count += takes(&takers->takers[i]);
    }
    return count;
}

static struct running running_now(const struct ui *ui)
{
    const struct rows *r = model_rows(&ui->model, ROWS_TRANSFERS);
    struct running n = {.loading = 0};
    size_t i;

    for (i = 0; i < r->count && !ui->setup->is_demo; i++) {
        const struct row_transfer *t = &r->transfers[i];
        bool loading = t->state == TRANSFER_LOADING;

        n.loading += loading;
        n.hashing +=
            t->state == TRANSFER_HASHING || t->state == TRANSFER_PUBLISHING;
        n.giving += t->rate_up > 0 && !ui->watches_takers;
        if (loading && t->eta >= 0 && n.eta_count < ACCOUNT_ETAS) {
            n.etas[n.eta_count++] = t->eta;
        }
    }
    if (ui->watches_takers) {
        n.giving = count_takers(model_rows(&ui->model, ROWS_TAKERS));
    }
    return n;
}

static void ask_to_log_out(struct ui *ui, struct command *c)
{
    struct running n = running_now(ui);

    if (n.loading + n.hashing + n.giving == 0) {
        ui_send(ui, c, NULL);
        return;
    }
    confirm(ui, c, mem_strdup(_("Log out?")),
            mem_strdup(_("Downloads and sharing stop until you log in again.")),
            _("Log out"), _("Stay"));
}

/* ", 31 s and 50 min left" */
static char *time_left(const struct running *n)
{
    char a[UNITS_TEXT], b[UNITS_TEXT], c[UNITS_TEXT];

    switch (n->eta_count) {
    case 0:
        return mem_strdup("");
    case 1:
        return mem_printf(_(", %s left"), units_duration(n->etas[0], a));
    case 2:
        return mem_printf(_(", %s and %s left"), units_duration(n->etas[0], a),
                          units_duration(n->etas[1], b));
    default:
        return mem_printf(
            _(", %s, %s and %s left"), units_duration(n->etas[0], a),
            units_duration(n->etas[1], b), units_duration(n->etas[2], c));
    }
}

static void add_line(struct dialog *d, char *text)
{
    dialog_add_text(d, text);
    free(text);
}

static void list_running(struct dialog *d, const struct running *n)
{
    char *left = time_left(n);

    if (n->loading > 0) {
        add_line(d,
                 mem_printf(ngettext("%u download is running%s.",
                                     "%u downloads are running%s.", n->loading),
                            n->loading, left));
    }
    if (n->giving > 0) {
        dialog_add_text(d, _("Members are downloading from you now."));
    }
    if (n->loading + n->giving > 0) {
        dialog_add_text(d, _("Everything continues where it stopped at the "
                             "next start."));
    }
    if (n->hashing > 0) {
        dialog_add_text(d, _("What is being hashed must be shared again."));
    }
    free(left);
}

static bool on_quit(struct ui *ui, struct dialog *d, int button)
{
    (void)d;
    if (button == CONFIRM_YES) {
        ui_quit(ui);
    }
    return true;
}

static bool on_quit_all(struct ui *ui, struct dialog *d, int button)
{
    ui->ends_engine = button == CONFIRM_YES;
    return on_quit(ui, d, button);
}

static void ask_to_quit(struct ui *ui, dialog_button_cb *on_button)
{
    struct running n = running_now(ui);
    struct dialog *d;
    char *copies;

    if (n.loading + n.hashing + n.giving == 0 ||
        !settings_on(ui->setup->settings, SETTING_ASK_QUIT)) {
        on_button(ui, NULL, CONFIRM_YES);
        return;
    }
    d = confirm_new(mem_strdup(_("Quit p2ptui?")), NULL, 0);
    list_running(d, &n);
    copies = leaving_copies(ui);
    if (copies != NULL) {
        add_line(d, copies);
    }
    d->after = ui_runs_on(ui)
                   ? _("The key q closes the TUI and keeps everything running.")
                   : _("To keep sharing after you close the terminal, run "
                       "p2ptui --background.");
    d->on_button = on_button;
    confirm_open(ui, d, _("Quit"), _("Stay"));
}

static void leave(struct ui *ui)
{
    if (ui_runs_on(ui)) {
        leaving_begin(ui);
    } else {
        ask_to_quit(ui, on_quit);
    }
}

static void quit(struct ui *ui)
{
    ask_to_quit(ui, on_quit_all);
}

static void autostart(struct ui *ui, const struct command *c)
{
    leaving_autostart(ui, c->text);
}

/* ---- The rows ----------------------------------------------------------- */

/* clang-format off */
static const struct action rows[] = {
    {"account.login", ACTION_MENU_ACCOUNT, N_("Log in..."), NULL, NULL,
     "login", NULL, "USER [PASSWORD] [--upgrade] [--note]",
     N_("log in; the login lasts until you log out"),
     ACTION_ANYWHERE, COMMAND_LOGIN, .offline = true, .form = log_in,
     .ask = ask_to_switch,
     .done = N_("Logged in as %s"), .failed = N_("Cannot log in as %s")},
    {"account.create", ACTION_MENU_ACCOUNT, N_("Create account..."), NULL, NULL,
     "create_user", "register", "USER [PASSWORD]",
     N_("create an account at the tracker and log in"),
     ACTION_ANYWHERE, COMMAND_CREATE_USER, .offline = true,
     .form = create_account, .ask = ask_to_switch,
     .done = N_("Account %s is created, and you are logged in"),
     .failed = N_("Cannot create the account %s")},
    {"account.join", ACTION_MENU_ACCOUNT, N_("Use an invitation..."), NULL, NULL,
     "join", NULL, "INVITATION [USER]",
     N_("join a group with an invitation"),
     ACTION_ANYWHERE, COMMAND_JOIN, .offline = true,
     .roles = 1 << GROUP_NONE | 1 << GROUP_REJECTED, .form = paste_invitation,
     .ask = ask_to_join},
    {"account.note", ACTION_MENU_ACCOUNT, N_("Recovery note"), "w", NULL,
     "note", NULL, "[WORD]",
     N_("show the recovery note; typing its fourth word deletes the stored copy"),
     ACTION_ANYWHERE, COMMAND_NOTE, .offline = true,
     .why_not = why_not_note, .show = show_note},
    {"account.concern", ACTION_MENU_NONE, N_("What to do"), "!", NULL,
     "advice", NULL, "",
     N_("explain the warning in the status line, and what to do"),
     ACTION_ANYWHERE, ACTION_LOCAL, .why_not = why_not_concern,
     .act = advise},
    {"account.password", ACTION_MENU_ACCOUNT, N_("Change password..."), NULL, NULL,
     "passwd", NULL, "[PASSWORD] [NEW_PASSWORD] [--stolen]",
     N_("change your password, and log out your other computers"),
     ACTION_ANYWHERE, COMMAND_PASSWD, .form = change_password,
     .answer = show_changed},
    {"account.stolen", ACTION_MENU_ACCOUNT, N_("A computer is gone..."), NULL, NULL,
     NULL, NULL, "",
     N_("lock out a computer of yours that is lost or stolen"),
     ACTION_ANYWHERE, COMMAND_PASSWD, .form = lock_out},
    {"account.folders", ACTION_MENU_ACCOUNT, N_("Restore my folders"), NULL, NULL,
     NULL, NULL, "",
     N_("restore a lost computer's folders from other members"),
     ACTION_ANYWHERE, ACTION_LOCAL, .why_not = why_not_log_out,
     .act = page_folders_requested},
    {"account.help_back", ACTION_MENU_ACCOUNT, N_("Help somebody back in"), NULL, NULL,
     NULL, NULL, "",
     N_("let an owner or admin whose tracker is gone log in through you"),
     ACTION_ANYWHERE, ACTION_LOCAL, .why_not = why_not_log_out,
     .act = page_help_back},
    {"account.replace", ACTION_MENU_NONE, N_("New account"), NULL, NULL,
     "replace_account", NULL, "USER",
     N_("a thief has your password: continue as the new account USER"),
     ACTION_ANYWHERE, ACTION_LOCAL, .why_not = why_not_log_out,
     .run = replace_account},
    {"account.sessions", ACTION_MENU_ACCOUNT, N_("Your computers"), NULL, NULL,
     "sessions", NULL, "[--all]",
     N_("list where your account is connected now"),
     ACTION_ANYWHERE, COMMAND_SESSIONS, .answer = form_sessions},
    {"account.revoke", ACTION_MENU_NONE, N_("Log it out"), NULL, NULL,
     "sessions revoke", NULL, "ID",
     N_("log another computer of yours out, now or when it next connects"),
     ACTION_ANYWHERE, COMMAND_REVOKE, .answer = form_revoked},
    {"account.show", ACTION_MENU_ACCOUNT, N_("Account and keys"), NULL, NULL,
     "whoami", NULL, "",
     N_("show who you are, your tracker and its pin"),
     ACTION_ANYWHERE, COMMAND_WHOAMI, .shows_rows = true},
    {"account.logout", ACTION_MENU_ACCOUNT, N_("Log out"), NULL, NULL,
     "logout", NULL, "",
     N_("end the login; transfers stop until you log in again"),
     ACTION_ANYWHERE, COMMAND_LOGOUT, .offline = true,
     .why_not = why_not_log_out,
     .asks = SETTING_ASK_LOGOUT, .ask = ask_to_log_out,
     .done = N_("You are logged out")},
    {"screen.suspend", ACTION_MENU_ACCOUNT, N_("To the shell"), "^Z", NULL,
     "suspend", NULL, "",
     N_("suspend the TUI and go to the shell; 'fg' resumes it"),
     ACTION_ANYWHERE, ACTION_LOCAL, .wish = UI_SUSPEND},
    {"account.autostart", ACTION_MENU_ACCOUNT, N_("Autostart..."), NULL, NULL,
     "autostart", NULL, "[ON_OR_OFF]",
     N_("whether p2ptui starts with this computer: on or off"),
     ACTION_ANYWHERE, ACTION_LOCAL, .run = autostart},
    {"screen.quit", ACTION_MENU_ACCOUNT, N_("Close"), "q F10", NULL,
     "exit", NULL, "",
     N_("close the TUI or end the script; background transfers continue"),
     ACTION_ANYWHERE, ACTION_LOCAL, .act = leave},
    {"screen.quit_all", ACTION_MENU_ACCOUNT, N_("Stop sharing and quit"), NULL, NULL,
     "quit", NULL, "",
     N_("stop downloading and sharing until the next start; your tracker stays on"),
     ACTION_ANYWHERE, ACTION_LOCAL, .act = quit},
};
/* clang-format on */

const struct action_rows action_account = {rows, sizeof rows / sizeof rows[0]};

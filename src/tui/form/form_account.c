/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <stdlib.h>
#include <string.h>

#include "msgq/command.h"
#include "tui/widget/dialog.h"
#include "tui/form/form.h"
#include "tui/ui/setup.h"
#include "tui/ui/ui.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"

enum {
    ACCOUNT_OTHER = FORM_BROWSE + 1, /* the other of login and new account */
    ACCOUNT_OFFLINE,
    ACCOUNT_ALWAYS = 2, /* buttons; the others only on a wide screen */
    ACCOUNT_WIDTH = 46,
    ACCOUNT_LARGE = 72, /* on a wide screen, with a picture */
    ACCOUNT_INDENT = 8,
};

/* "t2.lab" of "t2.lab:7070". */
static char *host_of(const char *address)
{
    const char *colon = strrchr(address, ':');

    return mem_strndup(address, colon == NULL ? strlen(address)
                                              : (size_t)(colon - address));
}

static char *tracker_host(const struct ui *ui)
{
    const struct event *s = ui->model.session;

    return s == NULL || s->session.tracker == NULL
               ? mem_strdup("")
               : host_of(s->session.tracker);
}

/* All trackers where there is room, else the one in use. A connection is only
 * made to a certificate that is known. */
static char *note_trackers(const struct ui *ui, bool wide)
{
    const struct rows *r = model_rows(&ui->model, ROWS_TRACKERS);
    char *note = tracker_host(ui), *longer;
    size_t i;

    if (wide && r->count > 0) {
        mem_set_string(&note, _("trackers:"));
        for (i = 0; i < r->count; i++) {
            char *host = host_of(
                r->trackers[i].address == NULL ? "" : r->trackers[i].address);

            longer = mem_printf("%s%s%s", note, i == 0 ? " " : "  ", host);
            free(host);
            free(note);
            note = longer;
        }
    } else if (model_is_connected(&ui->model)) {
        longer = mem_printf(_("%s, certificate known"), note);
        free(note);
        note = longer;
    }
    return note;
}

static void tell_offline(struct ui *ui)
{
    ui_notice(ui, NOTICE_INFO, "%s",
              _("Working offline; Enter or :login logs in any time."));
}

static bool on_login(struct ui *ui, struct dialog *d, int button)
{
    if (button == ACCOUNT_OFFLINE) {
        tell_offline(ui);
    }
    if (button == DIALOG_CANCEL || button == ACCOUNT_OFFLINE) {
        return true;
    }
    if (button == ACCOUNT_OTHER) {
        form_create_user(ui, dialog_text(d, "USER"));
        return true;
    }
    if (form_is_complete(d)) {
        form_send(ui, d, command_new(COMMAND_LOGIN, 0));
    }
    return false;
}

static bool on_create(struct ui *ui, struct dialog *d, int button)
{
    const char *password;

    if (button == DIALOG_CANCEL) {
        return true;
    }
    if (button == ACCOUNT_OTHER) {
        form_login(ui, dialog_text(d, "USER"));
        return true;
    }
    password = form_is_complete(d) ? form_new_password(d) : NULL;
    if (password != NULL) {
        struct command *c = command_new(COMMAND_CREATE_USER, 0);

        c->secret = mem_strdup(password);
        form_send(ui, d, c);
    }
    return false;
}

/* A picture and a line that say what this is; only on a wide screen. */
static void add_head(struct dialog *d)
{
    dialog_add_blank(d);
    dialog_add(d, PART_ART, NULL);
    dialog_add_blank(d);
    dialog_add_text(d, _("p2ptui  private groups, files shared piece by piece"))
        ->indent = 1;
    dialog_add_blank(d);
    dialog_add_blank(d);
}

static void on_layout(struct dialog *d, bool wide)
{
    const struct ui *ui = d->data;
    char *note = note_trackers(ui, wide);
    struct part *p;
    int i;

    for (p = d->parts + 1; p->kind != PART_FIELD; p++) {
        p->hidden = !wide;
    }
    for (; p < d->parts + d->part_count; p++) {
        p->indent = p->indent % ACCOUNT_INDENT + (wide ? ACCOUNT_INDENT : 0);
    }
    for (i = ACCOUNT_ALWAYS; i < d->button_count; i++) {
        d->buttons[i].hidden = !wide;
    }
    d->width = wide ? ACCOUNT_LARGE : ACCOUNT_WIDTH;
    dialog_set_title(d, NULL, note);
    d->after = _("The tracker never learns your password.");
    free(note);
}

static struct dialog *account_dialog(struct ui *ui, const char *title,
                                     const char *bare_title, const char *user)
{
    char *host = tracker_host(ui);
    struct dialog *d = dialog_new(title, NULL);

    dialog_set_bare(d, bare_title, host, NULL);
    free(host);
    dialog_set_data(d, ui, NULL);
    add_head(d);
    dialog_add_field(d, "USER", intl_in_context(NC_("account", "Name")), user,
                     TEXT_NAME_MAX)
        ->must = _("Type a name, without blanks at its ends.");
    dialog_add_blank(d);
    d->on_layout = on_layout;
    return d;
}

void form_login(struct ui *ui, const char *user)
{
    struct dialog *d = account_dialog(ui, _("Log in"), _("p2ptui: log in"),
                                      user != NULL ? user : ui->setup->user);
    struct part *password = form_add_password(d, _("Password"));

    dialog_add_blank(d);
    if (dialog_text(d, "USER")[0] != '\0') {
        dialog_focus(d, password);
    }
    dialog_add_button(d, FORM_SEND, _("Log in"), 0);
    dialog_add_button(d, ACCOUNT_OTHER, _("Create account"), 0);
    dialog_add_button(d, ACCOUNT_OFFLINE, _("Work offline"), 0);
    d->hint = ui->wizard_step > 0 ? _("Tab Next field  Enter Log in  Ctrl-T "
                                      "Show password  Esc Later")
                                  : _("Tab Next field  Enter Log in  Ctrl-T "
                                      "Show password  Esc Cancel");
    d->on_button = on_login;
    ui_open(ui, d);
}

void form_create_user(struct ui *ui, const char *user)
{
    struct dialog *d =
        account_dialog(ui, _("Create account"), _("p2ptui: new account"), user);

    form_add_new_password(d, _("Your password, made up for you:"));
    dialog_add_blank(d);
    dialog_add_text(d, _("p2ptui will ask you to write it down."));
    dialog_add_button(d, FORM_SEND, _("Create"), 0);
    dialog_add_button(d, ACCOUNT_OTHER, _("Log in instead"), 0);
    d->hint = ui->wizard_step > 0 ? _("Tab Next field  Enter Create  Ctrl-T "
                                      "Show password  Esc Later")
                                  : _("Tab Next field  Enter Create  Ctrl-T "
                                      "Show password  Esc Cancel");
    d->on_button = on_create;
    form_make_password(ui, d);
}

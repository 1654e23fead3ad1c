/* SPDX-License-Identifier: MIT */
/* Invitations: making one, taking one back, using one. */
#include "config.h"

#include <stdlib.h>
#include <string.h>

#include "tui/form/form.h"
#include "tui/ui/rowtext.h"
#include "tui/ui/setup.h"
#include "tui/ui/ui.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"

enum {
    INVITE_LINE = FORM_BROWSE + 1, /* copy the line alone */
    INVITE_DIGITS = 4,
    INVITE_DAY = 24 * 60 * 60, /* seconds */
    INVITE_NAMES = 8,          /* of the people in a group that are listed */
    INVITE_WIDTH = 1000, /* all of the screen: a selection holds nothing else */
};

static const char *value_of(const struct event *e, const char *key)
{
    const char *value = rows_value(&e->rows, key);

    return value != NULL ? value : "";
}

static unsigned long number_of(const struct event *e, const char *key)
{
    return strtoul(value_of(e, key), NULL, 10);
}

/* ---- Making one --------------------------------------------------------- */

static const struct form invite_form = {
    .title = N_("Invite a friend to %s"),
    .width = 56,
    .lines = {{.kind = PART_BLANK},
              {PART_FIELD, N_("People"), "uses", .max = INVITE_DIGITS},
              {PART_FIELD, N_("Days"), "days", .max = INVITE_DIGITS},
              {.kind = PART_BLANK},
              {PART_RADIO, N_("member: may load and share"), "ROLE",
               .value = "member"},
              {PART_RADIO, N_("reader: may load, not share"), "ROLE",
               .value = "reader"}},
    .send = N_("Invite"),
    .close = N_("Cancel"),
};

/* 0: the field holds no such number, which is said. */
static long typed_count(struct dialog *d, const char *name)
{
    char *end;
    long count = strtol(dialog_text(d, name), &end, 10);

    if (count > 0 && *end == '\0') {
        return count;
    }
    dialog_set_problem(d, _("Type a number from 1 on."));
    dialog_focus(d, dialog_part(d, name));
    return 0;
}

static bool on_invite(struct ui *ui, struct dialog *d, int button)
{
    struct command *c = d->data;

    if (button != FORM_SEND) {
        return true;
    }
    c->seconds = (int64_t)typed_count(d, "days") * INVITE_DAY;
    c->number = typed_count(d, "uses");
    return c->seconds > 0 && c->number > 0 && form_answer(ui, d, button);
}

void form_invite(struct ui *ui, struct command *c)
{
    struct dialog *d = form_new(ui, &invite_form, c);

    dialog_set_text(dialog_part(d, "uses"), "1");
    dialog_set_text(dialog_part(d, "days"), "7");
    d->on_button = on_invite;
    ui_open(ui, d);
}

static bool on_invited(struct ui *ui, struct dialog *d, int button)
{
    if (button == INVITE_LINE) {
        ui_copy(ui, dialog_part(d, "line")->text);
        return false;
    }
    return form_on_copy(ui, d, button);
}

static void drop_message(void *message)
{
    mem_free_secret(message);
}

void form_invited(struct ui *ui, struct ui_request *r, struct event *e)
{
    const char *me = model_user(&ui->model), *line = value_of(e, "line");
    unsigned long uses = number_of(e, "uses");
    struct dialog *d = dialog_new(_("Invitation"), r->group);
    char until[WORDING_MAX];

    dialog_set_data(d,
                    mem_printf(_("%s\n%s invites you to \"%s\". Install "
                                 "p2ptui, start it and paste this message."),
                               line, me != NULL ? me : "", r->group),
                    drop_message);
    dialog_add_blank(d);
    dialog_add_text(d, line)->name = "line";
    dialog_add_blank(d);
    dialog_add_text(d, _("Paste it into a message to your friend, where you "
                         "usually write to each other. It is shown only now."));
    dialog_add_blank(d);
    dialog_add_format(
        d,
        ngettext("Good for %lu person, until %s.",
                 "Good for %lu people, until %s.", uses),
        uses, wording_day((int64_t)number_of(e, "until"), ui_wall(ui), until));
    dialog_add_text(d,
                    _("Whoever uses it first is in. You will see who it was."));
    dialog_add_button(d, FORM_CLOSE, _("OK"), 0);
    dialog_add_button(d, FORM_COPY, _("Copy message"), 'c');
    dialog_add_button(d, INVITE_LINE, _("Copy line"), 'y');
    dialog_set_guard(d, ui->now_ms);
    d->hint = _("Enter OK  c Copy message  y Copy line");
    d->width = INVITE_WIDTH;
    d->copying = true;
    d->on_button = on_invited;
    ui_copy(ui, d->data);
    ui_open(ui, d);
}

/* ---- Taking one back ---------------------------------------------------- */

void form_invites(struct ui *ui, struct ui_request *r, struct event *e)
{
    struct command c = {.kind = COMMAND_UNINVITE, .group = r->group};
    struct dialog *d;
    struct part *list;
    char *line;

    if (e->rows.kind != ROWS_INVITES || e->rows.count == 0) {
        ui_notice(ui, NOTICE_INFO, "%s",
                  _("No invitation is open; i makes one."));
        return;
    }
    d = dialog_new(_("Open invitations"), r->group);
    d->width = 76;
    line = rowtext_header(&e->rows);
    dialog_add(d, PART_HEADER, line);
    free(line);
    list = dialog_add_list(d, "ID");
    for (size_t i = 0; i < e->rows.count; i++) {
        line = rowtext_line(&e->rows, i);
        dialog_list_add(d, list, line, e->rows.invites[i].id);
        free(line);
    }
    dialog_add_button(d, FORM_CLOSE, _("OK"), 0);
    dialog_add_button(d, FORM_SEND, _("Take back"), 'x');
    dialog_set_data(d, command_copy(&c), command_drop);
    dialog_set_guard(d, ui->now_ms);
    d->hint = _("Up Down Choose  x Take back  Esc Close");
    d->on_button = form_answer;
    ui_open(ui, d);
}

/* ---- Using one ---------------------------------------------------------- */

/* "4 people: alice, bob, carol, dora." of a name a line. */
static void add_people(struct dialog *d, const char *people)
{
    char *names = mem_strdup("");
    unsigned count = 0;

    for (; *people != '\0'; count++) {
        int length = (int)strcspn(people, "\n");
        char *shorter = names;

        if (count < INVITE_NAMES) {
            names = mem_printf("%s%s%.*s", shorter, count > 0 ? ", " : "",
                               length, people);
            free(shorter);
        }
        people += length + (people[length] == '\n' ? 1 : 0);
    }
    dialog_add_format(d, ngettext("%u person: %s%s", "%u people: %s%s", count),
                      count, names, count > INVITE_NAMES ? ", ..." : "");
    free(names);
}

static bool on_join_anew(struct ui *ui, struct dialog *d, int button)
{
    const char *password = button == FORM_SEND && form_is_complete(d)
                               ? form_new_password(d)
                               : NULL;

    if (password != NULL) {
        struct command *c = command_copy(d->data);

        c->secret = mem_strdup(password);
        form_send(ui, d, c);
    }
    return button != FORM_SEND;
}

static void add_account(struct dialog *d, const char *user)
{
    dialog_add_field(d, "USER", _("Your name"), user, TEXT_NAME_MAX)->must =
        _("Type a name, without blanks at its ends.");
    dialog_add_blank(d);
    form_add_new_password(d, _("Your password, made up for you:"));
    dialog_add_blank(d);
}

static void show_invitation(struct ui *ui, const struct command *asked,
                            const struct event *e)
{
    struct command c = {.kind = COMMAND_JOIN, .text = asked->text};
    struct dialog *d = dialog_new(_("Invitation"), value_of(e, "tracker"));
    unsigned long files = number_of(e, "files");
    bool is_new = model_user(&ui->model) == NULL;

    dialog_set_data(d, command_copy(&c), command_drop);
    dialog_add_format(d, _("%s invites you to %s"), value_of(e, "by"),
                      value_of(e, "group"));
    add_people(d, value_of(e, "people"));
    dialog_add_format(
        d, ngettext("%lu file is shared.", "%lu files are shared.", files),
        files);
    dialog_add_blank(d);
    if (is_new) {
        add_account(d, asked->user != NULL ? asked->user : ui->setup->user);
    }
    dialog_add_text(d, _("People choose their names themselves. Go on if you "
                         "know who sent you this invitation."));
    dialog_add_button(d, FORM_SEND, _("Join"), 0);
    dialog_add_button(d, FORM_CLOSE, _("Not now"), 0);
    dialog_set_guard(d, ui->now_ms);
    d->hint = _("Enter Join  Tab Next field  Esc Not now");
    d->on_button = is_new ? on_join_anew : form_answer;
    if (is_new) {
        form_make_password(ui, d);
    } else {
        ui_open(ui, d);
    }
}

static void on_looked_at(struct ui *ui, struct ui_request *r, struct event *e)
{
    char why[WORDING_SENTENCE];

    if (r->dialog == NULL) {
        return;
    }
    if (e->code != 0) {
        r->dialog->busy = false;
        dialog_set_problem(r->dialog, _("That did not work"));
        dialog_set_text(dialog_part(r->dialog, "why"),
                        wording_sentence(ui_reply_text(e), why, sizeof why));
        dialog_set_text(dialog_part(r->dialog, "LINE"), ""); /* for the next */
        return;
    }
    ui_close(ui, r->dialog);
    show_invitation(ui, r->again, e);
}

static bool on_pasted(struct ui *ui, struct dialog *d, int button)
{
    struct ui_request *r;
    struct command *c;

    if (button != FORM_SEND || !form_is_complete(d)) {
        return button != FORM_SEND;
    }
    c = command_copy(d->data);
    c->text = mem_strdup(dialog_text(d, "LINE"));
    r = ui_send(ui, c, on_looked_at);
    if (r != NULL) {
        r->dialog = d;
        d->busy = true;
    }
    return false;
}

static const struct form paste_form = {
    .title = N_("Use an invitation"),
    .lines = {{.kind = PART_BLANK},
              {.kind = PART_TEXT,
               .text = N_(
                   "Paste the message that your friend sent; Ctrl+Shift+V does "
                   "it in most terminals. You see the group before you join.")},
              {.kind = PART_BLANK},
              {PART_FIELD, N_("Message"), "LINE",
               .must = N_("Paste the invitation.")}},
    .send = N_("Next"),
    .close = N_("Cancel"),
    .hint = N_("Enter Next  Esc Cancel"),
};

void form_invitation(struct ui *ui, const char *text, const char *user)
{
    struct command c = {.kind = COMMAND_INVITATION};
    struct dialog *d = form_new(ui, &paste_form, &c);
    int before = ui->dialog_count;

    ((struct command *)d->data)->user = mem_strdup(user);
    dialog_add_blank(d);
    dialog_add_text(d, "")->name = "why";
    d->on_button = on_pasted;
    ui_open(ui, d);
    if (text != NULL && ui->dialog_count > before) {
        dialog_paste(d, text);
        on_pasted(ui, d, FORM_SEND);
    }
}

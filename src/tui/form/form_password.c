/* SPDX-License-Identifier: MIT */
/* Passwords: a new one, the present one again, and the note of it. */
#include "config.h"

#include <stdlib.h>
#include <string.h>

#include "tui/form/form.h"
#include "tui/ui/ui.h"
#include "util/intl.h"
#include "util/mem.h"

enum {
    PASSWORD_MIN = 8,       /* bytes */
    PASSWORD_MAX = 1024,    /* bytes */
    PASSWORD_STRONG = 15,   /* characters */
    PASSWORD_WORD_MAX = 32, /* bytes of what is typed from the note */
    PASSWORD_INDENT = 11,   /* of the note: five words fit 40 columns */
};

/* ---- Parts of dialogs --------------------------------------------------- */

struct part *form_add_password(struct dialog *d, const char *label)
{
    struct part *p = dialog_add_secret(d, "PASSWORD", label, PASSWORD_MAX);

    p->must = _("Type the password.");
    return p;
}

/* One's own is typed once: after a mistake the spare password opens, too. */
void form_add_new_password(struct dialog *d, const char *label)
{
    struct part *words;

    dialog_add_text(d, label);
    words = dialog_add_text(d, "");
    words->name = "made";
    words->indent = 4;
    dialog_add_blank(d);
    dialog_add_secret(d, "own", _("Or your own"), PASSWORD_MAX);
    /* The weak one that was warned of. */
    dialog_add_secret(d, "weak", "", PASSWORD_MAX)->hidden = true;
}

static void on_made_up(struct ui *ui, struct ui_request *r, struct event *e)
{
    const char *words = rows_value(&e->rows, "password");

    (void)ui;
    if (r->dialog != NULL && words != NULL) {
        dialog_set_text(dialog_part(r->dialog, "made"), words);
    }
}

void form_make_password(struct ui *ui, struct dialog *d)
{
    int before = ui->dialog_count;

    ui_open(ui, d);
    if (ui->dialog_count > before && ui->engine_runs) {
        ui_send(ui, command_new(COMMAND_MAKE_PASSWORD, 0), on_made_up)->dialog =
            d;
    }
}

static unsigned count_characters(const char *text)
{
    unsigned count = 0;

    for (; *text != '\0'; text++) {
        count += ((unsigned char)*text & 0xc0) != 0x80;
    }
    return count;
}

const char *form_new_password(struct dialog *d)
{
    const char *own = dialog_text(d, "own");
    const char *made = dialog_part(d, "made")->text;

    if (own[0] == '\0' && made[0] != '\0') {
        return made;
    }
    if (strlen(own) < PASSWORD_MIN) {
        dialog_set_problem(
            d, _("At least 8 characters; or none, for the five words."));
    } else if (count_characters(own) < PASSWORD_STRONG &&
               strcmp(own, dialog_text(d, "weak")) != 0) {
        dialog_set_text(dialog_part(d, "weak"), own);
        dialog_set_problem(d, _("It is weak; Enter again takes it as it is. "
                                "Whoever runs the tracker could guess it: take "
                                "the five words, or 15 characters."));
    } else {
        return own;
    }
    dialog_focus(d, dialog_part(d, "own"));
    return NULL;
}

/* ---- Another one -------------------------------------------------------- */

static bool on_password(struct ui *ui, struct dialog *d, int button)
{
    const char *next = button == FORM_SEND && form_is_complete(d)
                           ? form_new_password(d)
                           : NULL;

    if (next != NULL) {
        struct command *c = command_copy(d->data);

        c->secret2 = mem_strdup(next);
        form_send(ui, d, c);
    }
    return button != FORM_SEND;
}

void form_password(struct ui *ui, int64_t bits)
{
    bool stolen = (bits & COMMAND_STOLEN) != 0;
    struct dialog *d = dialog_new(
        stolen ? _("A computer is gone") : _("Change password"), NULL);
    struct command *c = command_new(COMMAND_PASSWD, 0);

    c->number = bits;
    dialog_set_data(d, c, command_drop);
    dialog_add_blank(d);
    dialog_add_text(d, stolen
                           ? _("Type your password. You get a new one, and the "
                               "lost computer is locked out within seconds.")
                           : _("All your other computers must log in again."));
    dialog_add_blank(d);
    form_add_password(d, _("Password now"));
    dialog_add_blank(d);
    form_add_new_password(d, _("The new one, made up for you:"));
    if (stolen) {
        dialog_add_blank(d);
        dialog_add_text(d,
                        _("Was your written password lying with it, or not yet "
                          "written down? Then the thief could be you again "
                          "after any new password: take a new account, too, "
                          "and have this one taken out of your groups."));
    }
    dialog_add_button(d, FORM_SEND, _("Change"), 0);
    dialog_add_button(d, FORM_CLOSE, _("Cancel"), 0);
    d->hint =
        _("Tab Next field  Enter Change  Ctrl-T Show password  Esc Cancel");
    d->on_button = on_password;
    form_make_password(ui, d);
}

/* ---- The present one again ---------------------------------------------- */

void form_unlock(struct ui *ui, const struct command *c, const char *title)
{
    struct dialog *d = dialog_new(title, c->group);

    dialog_set_data(d, command_copy(c), command_drop);
    dialog_add_blank(d);
    dialog_add_text(d, _("This needs your password, so that nobody else at "
                         "this computer can do it."));
    dialog_add_blank(d);
    form_add_password(d, _("Password"));
    dialog_add_button(d, FORM_SEND, _("OK"), 0);
    dialog_add_button(d, FORM_CLOSE, _("Cancel"), 0);
    d->hint = _("Enter OK  Ctrl-T Show password  Esc Cancel");
    d->on_button = form_answer;
    ui_open(ui, d);
}

/* ---- The note ----------------------------------------------------------- */

/* The word is to come from the paper, not from the screen. */
static void cover(struct dialog *d)
{
    bool is_typing = dialog_text(d, "WORD")[0] != '\0';

    dialog_part(d, "words")->hidden = is_typing;
    dialog_part(d, "cover")->hidden = !is_typing;
}

static void add_note(struct dialog *d, const struct rows *note)
{
    const char *spare = rows_value(note, "spare");
    const char *words = spare != NULL ? spare : rows_value(note, "password");
    const char *label = spare != NULL ? _("Spare") : _("Password");

    dialog_add_entry(d, _("Tracker"), rows_value(note, "tracker"),
                     PASSWORD_INDENT);
    dialog_add_entry(d, intl_in_context(NC_("account", "Name")),
                     rows_value(note, "user"), PASSWORD_INDENT);
    if (spare != NULL) {
        dialog_add_entry(d, _("Password"), _("your own, or the spare one"),
                         PASSWORD_INDENT);
    }
    dialog_add_entry(d, label, words, PASSWORD_INDENT)->name = "words";
    dialog_add_entry(d, label, _("(covered while you type)"), PASSWORD_INDENT)
        ->name = "cover";
}

void form_note(struct ui *ui, const struct rows *note)
{
    struct dialog *d;

    if (rows_value(note, "password") == NULL &&
        rows_value(note, "spare") == NULL) {
        return;
    }
    d = dialog_new(_("Write this down"), NULL);
    d->width = 76;
    d->copying = true;
    dialog_set_data(d, command_new(COMMAND_NOTE, 0), command_drop);
    dialog_add_blank(d);
    add_note(d, note); /* on a small screen only what is near the field shows */
    dialog_add_blank(d);
    dialog_add_field(d, "WORD", _("Fourth word"), "", PASSWORD_WORD_MAX)->must =
        _("Type the fourth word from your note.");
    dialog_add_blank(d);
    dialog_add_text(d,
                    _("Write it on paper, or into your password manager. A "
                      "copy stays on this computer, where a thief could find "
                      "it, until you type the fourth word from your note."));
    dialog_add_blank(d);
    dialog_add_text(d, _("Nobody can tell it to you again. If it is lost, so "
                         "is the account. Nobody has a reason to ask you for "
                         "it: whoever asks is trying to be you."));
    dialog_add_button(d, FORM_SEND, _("Delete the copy"), 0);
    dialog_add_button(d, FORM_CLOSE, _("Later"), 0);
    d->hint = _("Enter I have it, delete the copy  Esc Later");
    d->on_button = form_answer;
    d->on_change = cover;
    cover(d);
    ui_open(ui, d);
}

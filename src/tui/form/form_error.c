/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <stdlib.h>
#include <string.h>

#include "msgq/event.h"
#include "tui/form/form.h"
#include "tui/form/form_offer.h"
#include "tui/form/form_remedy.h"
#include "tui/ui/ui.h"
#include "tui/ui/wording.h"
#include "tui/widget/dialog.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"

/* Something a key or a typed command asked for did not work: what, why, and
 * what can be done about it. */
enum {
    ERROR_LOG = FORM_BROWSE + 1,
    ERROR_DETAILS,
    ERROR_REMEDY, /* and one more for each further one */
    ERROR_WIDTH = 76,
    ERROR_LABELS = 12, /* columns of "What to do" */
    ERROR_WAIT_MS = 10000,
};

/* What helps in most cases; NULL when nothing is sure to. */
static const char *advice(enum command_kind kind, int code)
{
    if (code == P2P_EVERIFY &&
        (kind == COMMAND_ACCEPT_REQUEST || kind == COMMAND_COMPARE)) {
        return _("Ask for the numbers again. If they stay wrong, it is "
                 "somebody else.");
    }
    switch (code) {
    case P2P_ENOTRACKER:
    case P2P_ECONNECT:
    case P2P_ECLOSED:
    case P2P_ETIMEDOUT:
        return _("Trackers are retried automatically, and running transfers "
                 "continue.");
    case P2P_ENOMAJORITY:
        return _("Try again when more trackers are back. Files and downloads "
                 "continue.");
    case P2P_ENOSPC:
    case P2P_EDQUOT:
        return _("Make room on the disk, then try again.");
    case P2P_ENOENT:
        return _(
            "Check the list: it may have another name by now, or be gone.");
    case P2P_EBUSY:
    case P2P_EAGAIN:
        return _("Wait a moment and try again.");
    case P2P_EVERIFY:
        return kind == COMMAND_DOWNLOAD_FILE
                   ? NULL
                   : _("The data has changed: share an original again, or "
                       "restore a downloaded copy.");
    case P2P_EPIN:
        return _("Ask whoever runs the tracker whether it has a new "
                 "certificate. Until then give it no password.");
    default:
        return NULL;
    }
}

/* "not_authorised (t2.lab:7070, request 8841)": what a report should hold. */
static char *code_line(const struct ui *ui, const struct ui_request *r,
                       const struct event *e)
{
    const struct event *s = ui->model.session;
    const char *tracker =
        s == NULL || s->session.tracker == NULL ? "" : s->session.tracker;

    return mem_printf(_("%s (%s%srequest %llu)"), err_word(e->code), tracker,
                      tracker[0] == '\0' ? "" : ", ",
                      (unsigned long long)r->id);
}

struct error_dialog {
    char *report; /* title, cause and code, to be copied */
    struct command *command;
    const struct remedy *remedies[REMEDY_MAX];
};

static void error_dialog_free(void *data)
{
    struct error_dialog *r = data;

    free(r->report);
    command_free(r->command);
    free(r);
}

static bool on_error(struct ui *ui, struct dialog *d, int button)
{
    const struct error_dialog *r = d->data;

    if (button == FORM_COPY) {
        ui_copy(ui, r->report);
        if (ui->cannot_copy) {
            form_notice(ui, _("Details"), r->report);
        } else {
            dialog_set_note(d, _("Copied. If not, open Details."));
        }
    } else if (button == ERROR_DETAILS) {
        form_notice(ui, _("Details"), r->report);
    } else if (button == ERROR_LOG) {
        ui->show(ui, VIEW_LOG);
    } else if (button >= ERROR_REMEDY) {
        r->remedies[button - ERROR_REMEDY]->run(ui, r->command);
    }
    return button != FORM_COPY && button != ERROR_DETAILS;
}

bool form_error_fits(const struct ui *ui, const struct ui_request *r)
{
    return r->keys == ui->keys && ui_dialog(ui) == NULL &&
           ui->now_ms - r->sent_ms < ERROR_WAIT_MS;
}

/* "No such thing" under "There is no such request" tells nothing. */
static bool says_more(int code, const char *what)
{
    return code != P2P_ENOENT && code != P2P_EEXIST && code != P2P_EINVAL &&
           code != P2P_EVERIFY && code != P2P_EACCES && code != P2P_EUSAGE &&
           strstr(what, _(err_text(code))) == NULL;
}

static void add_reason(struct dialog *d, enum command_kind kind,
                       const char *what, int code)
{
    char why[WORDING_SENTENCE];
    const char *help = kind == COMMAND_NOTE ? NULL : advice(kind, code);

    if (says_more(code, what)) {
        wording_sentence(_(err_text(code)), why, sizeof(why));
        dialog_add_blank(d);
        dialog_add_entry(d, _("Why"), why, ERROR_LABELS);
    } else if (help != NULL) {
        dialog_add_blank(d);
    }
    if (help != NULL) {
        dialog_add_entry(d, _("What to do"), help, ERROR_LABELS);
    }
}

/* A command with a password is not kept, and cannot be sent again. */
static size_t find_remedies(const struct ui *ui, const struct ui_request *r,
                            const struct event *e, struct error_dialog *out)
{
    if (r->again != NULL) {
        out->command = command_copy(r->again);
    } else if (r->kind == COMMAND_LOGIN || r->kind == COMMAND_CREATE_USER) {
        out->command = command_new(r->kind, 0);
        out->command->user = mem_strdup(r->user);
    }
    return out->command == NULL || (r->again == NULL && e->code != P2P_EEXIST &&
                                    e->code != P2P_EAUTH)
               ? 0
               : remedy_find(ui, out->command, e, out->remedies);
}

static void show_error(struct ui *ui, const struct ui_request *r,
                       const struct event *e, const char *title)
{
    char what[WORDING_SENTENCE];
    char *code = code_line(ui, r, e);
    struct dialog *d = dialog_new(title, NULL);
    struct error_dialog *refusal = mem_calloc(1, sizeof *refusal);
    size_t count = find_remedies(ui, r, e, refusal);

    wording_sentence(ui_reply_text(e), what, sizeof(what));
    refusal->report = mem_printf("%s\n%s\n%s", title, what, code);
    d->width = ERROR_WIDTH;
    dialog_set_data(d, refusal, error_dialog_free);
    dialog_add_blank(d);
    dialog_add_text(d, what);
    if (remedy_can_adopt(e)) {
        dialog_add_blank(d);
        dialog_add_entry(d, _("What to do"),
                         _("Adopt makes it your copy. Nothing of yours is "
                           "deleted, but a file that differs may be renamed."),
                         ERROR_LABELS);
    } else {
        add_reason(d, r->kind, ui_reply_text(e), e->code);
    }
    for (size_t i = 0; i < count; i++) {
        dialog_add_button(d, ERROR_REMEDY + (int)i,
                          _(refusal->remedies[i]->label), 0);
    }
    dialog_add_button(d, FORM_CLOSE, _("Close"), 0);
    dialog_add_button(d, ERROR_DETAILS, _("Details"), 0)->shortcut = 'd';
    if (count > 0 && remedy_repeats(refusal->remedies[0], refusal->command)) {
        dialog_focus_button(d, FORM_CLOSE);
    }
    dialog_add_key(d, FORM_COPY, 'y');
    dialog_add_key(d, ERROR_LOG, '5');
    d->hint = _("Left Right Choose  Enter OK  y Copy  5 Log  Esc Close");
    d->cut_hint = _("Enter OK  PgDn Scroll  Esc Close");
    d->on_button = on_error;
    ui_withdraw_info(ui);
    ui_open(ui, d);
    free(code);
}

void form_error(struct ui *ui, const struct ui_request *r,
                const struct event *e, const char *title)
{
    if (r->again == NULL || !form_offer(ui, r->again, e)) {
        show_error(ui, r, e, title);
    }
}

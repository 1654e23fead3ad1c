/* SPDX-License-Identifier: MIT */
/* The list of links, with who fetched how much; and playing through a link. */
#include "config.h"

#include "tui/form/form.h"

#include <stdlib.h>
#include <string.h>

#include "msgq/command.h"
#include "msgq/event.h"
#include "tui/ui/opener.h"
#include "tui/ui/rowtext.h"
#include "tui/ui/ui.h"
#include "tui/ui/wording.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "util/units.h"

/* Rows for guests; always as many, so that the dialog keeps its size. */
enum { LINK_GUESTS = 3 };

static const struct row_link *chosen(const struct dialog *d)
{
    return rows_at(d->data, (size_t)dialog_chosen(d, "row"));
}

/* From a line of address, bytes and time; for free(). */
static char *guest_text(const char *line)
{
    int length = (int)strcspn(line, "\t\n");
    char size[UNITS_TEXT], *rest;
    uint64_t bytes = strtoull(line + length, &rest, 10);
    struct row_link visit = {.fetched = strtoll(rest, NULL, 10)};
    char *when = rowtext_full(rows_field(ROWS_LINKS, "fetched"), &visit);
    char *text = mem_printf(" %-15.*s  %9s  %s", length, line,
                            units_size(bytes, size), when);

    free(when);
    return text;
}

static void show_guests(struct dialog *d)
{
    const struct row_link *l = chosen(d);
    const char *guests = l->guests != NULL ? l->guests : "";
    struct part *p = dialog_part(d, "state");
    char sentence[WORDING_SENTENCE];

    dialog_set_text(p, l->reason != NULL ? wording_sentence(l->reason, sentence,
                                                            sizeof sentence)
                       : *guests == '\0' ? _("Nobody has used it yet.")
                                         : _("The latest visitors:"));
    if (l->quota > 0 && l->reason == NULL) {
        char *text = wording_link_uploads(l);

        dialog_set_text(p, text);
        free(text);
    }
    for (int i = 1; i <= LINK_GUESTS; i++) {
        char *text = *guests != '\0' ? guest_text(guests) : mem_strdup(" ");

        dialog_set_text(p + i, text);
        free(text);
        guests += strcspn(guests, "\n");
        guests += *guests == '\n';
    }
}

static bool on_links(struct ui *ui, struct dialog *d, int button)
{
    if (button == FORM_SEND) {
        struct command *c = command_new(COMMAND_UNLINK, 0);

        c->group = mem_strdup(chosen(d)->group);
        c->text = mem_strdup(chosen(d)->id);
        ui_send(ui, c, NULL);
    }
    return true;
}

void form_links(struct ui *ui, struct ui_request *r, struct event *e)
{
    struct dialog *d;

    (void)r;
    if (e->rows.count == 0) {
        form_message(ui, _("Links"),
                     _("No link exists. B makes one for the chosen file, "
                       "folder or group."));
        return;
    }
    d = form_list(_("Links"), e, on_links);
    dialog_add_blank(d);
    dialog_add_text(d, "")->name = "state";
    for (int i = 0; i < LINK_GUESTS; i++) {
        dialog_add(d, PART_HEADER, "");
    }
    dialog_add_button(d, FORM_CLOSE, _("OK"), 0);
    dialog_add_button(d, FORM_SEND, _("End link"), 'x');
    dialog_set_guard(d, ui->now_ms);
    d->hint = _("Up Down Choose  x End link  Esc Close");
    d->on_change = show_guests;
    show_guests(d);
    ui_open(ui, d);
}

/* ---- From my phone ------------------------------------------------------ */

/* The rows of the list; the model's may change while it is open. */
struct phone_folders {
    size_t count;
    struct command *links[];
};

static void free_folders(void *data)
{
    struct phone_folders *f = data;

    while (f->count > 0) {
        command_free(f->links[--f->count]);
    }
    free(f);
}

static bool on_folder(struct ui *ui, struct dialog *d, int button)
{
    const struct phone_folders *f = d->data;

    if (button == FORM_SEND) {
        ui_send(ui, command_copy(f->links[dialog_chosen(d, "row")]), NULL);
    }
    return true;
}

static void add_folder(struct dialog *d, const struct row_transfer *t)
{
    struct phone_folders *f = d->data;
    struct command *c = command_new(COMMAND_LINK, 0);
    char *name = spelling_shown(t->name);
    char *row = mem_printf("%s  (%s)", name, t->group);

    c->group = mem_strdup(t->group);
    c->name = mem_strdup(t->name);
    c->options =
        COMMAND_OPTION_HOME | COMMAND_OPTION_UPLOAD | COMMAND_OPTION_OWN_PHONE;
    f->links[f->count++] = c;
    dialog_list_add(d, dialog_part(d, "row"), row, NULL);
    free(row);
    free(name);
}

void form_phone(struct ui *ui)
{
    const struct rows *all = model_rows(&ui->model, ROWS_TRANSFERS);
    struct phone_folders *f =
        mem_calloc(1, sizeof *f + all->count * sizeof(struct command *));
    struct dialog *d = dialog_new(_("From my phone"), NULL);

    dialog_set_data(d, f, free_folders);
    dialog_add_text(d, _("Which folder shall get the files?"));
    dialog_add_blank(d);
    dialog_add_list(d, "row");
    for (size_t i = 0; i < all->count; i++) {
        const struct row_transfer *t = &all->transfers[i];

        if (t->is_original && t->files > 0 && t->state != TRANSFER_STOPPED) {
            add_folder(d, t);
        }
    }
    if (f->count == 0) {
        dialog_free(d);
        form_message(ui, _("From my phone"),
                     _("A phone sends into a folder that you share from this "
                       "computer. Share one first."));
        return;
    }
    dialog_add_button(d, FORM_SEND, _("Show QR code"), 0);
    dialog_add_button(d, FORM_CLOSE, _("Cancel"), 0);
    d->on_button = on_folder;
    ui_open(ui, d);
}

/* ---- Playing ------------------------------------------------------------ */

static void on_playable(struct ui *ui, struct ui_request *r, struct event *e)
{
    const char *url = rows_value(&e->rows, "url"), *player;
    char *text, *address;

    if (e->code != 0 || url == NULL) {
        ui->refuse(ui, r, e, _("That did not work"));
        return;
    }
    player = opener_play(url);
    if (player != NULL) {
        ui_notice(ui, NOTICE_INFO, _("It is opened with %s."), player);
        return;
    }
    address = opener_short_link(url);
    text = mem_printf("%s\n\n%s",
                      _("No desktop or player was found. A player on this "
                        "computer can open this address:"),
                      address);
    form_message(ui, _("Play"), text);
    mem_free_secret(text);
    mem_free_secret(address);
}

void form_play(struct ui *ui, const struct command *about)
{
    struct command *c = command_copy(about);

    c->kind = COMMAND_LINK;
    c->options = COMMAND_OPTION_LOCAL | COMMAND_OPTION_PLAY;
    ui_send(ui, c, on_playable);
}

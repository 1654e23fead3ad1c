/* SPDX-License-Identifier: MIT */
/* Five numbers: one side reads them out, the other types them. They are never
 * shown where they are typed, so that nobody just says yes. */
#include "config.h"

#include <stdlib.h>
#include <string.h>

#include "tui/form/form.h"
#include "tui/ui/ui.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"

enum {
    NUMBERS_UNCHECKED = FORM_BROWSE + 1,
    NUMBERS_TYPED_MAX = 64, /* bytes */
};

static void add_whose(struct dialog *d, const struct ui_request *r,
                      const char *owner)
{
    if (r->user != NULL) {
        dialog_add_format(d, _("The numbers of %s:"), r->user);
    } else if (owner != NULL) {
        dialog_add_format(
            d,
            _("%s decides. Tell the %s you know these five numbers, by "
              "telephone or where you usually write to each other:"),
            owner, owner);
    } else {
        dialog_add_text(
            d, _("Tell them to who wants to be sure that it is you, by "
                 "telephone or where you usually write to each other:"));
    }
}

void form_numbers(struct ui *ui, struct ui_request *r, struct event *e)
{
    const char *numbers = rows_value(&e->rows, "numbers");
    bool has_asked = r->kind == COMMAND_JOIN_GROUP;
    struct dialog *d;

    if (has_asked) {
        ui_notice_about(ui, NOTICE_DONE, r->group, _("Asked to join %s"),
                        r->group);
    }
    if (numbers == NULL) {
        return;
    }
    d = dialog_new(has_asked ? _("You asked to join") : _("Five numbers"),
                   r->group);
    dialog_set_data(d, mem_strdup(numbers), free);
    dialog_add_blank(d);
    add_whose(d, r, rows_value(&e->rows, "owner"));
    dialog_add_blank(d);
    dialog_add_text(d, numbers)->indent = 4;
    dialog_add_blank(d);
    if (has_asked) {
        dialog_add_text(d, _("If they are said to be wrong, somebody stands "
                             "between you: ask for an invitation instead."));
    }
    dialog_add_text(d, _("These numbers are no secret. Your password is: words "
                         "are never for others."));
    dialog_add_button(d, FORM_CLOSE, _("OK"), 0);
    dialog_add_button(d, FORM_COPY, _("Copy"), 'y');
    d->hint = _("Enter OK  y Copy  Esc Close");
    d->copying = true;
    d->on_button = form_on_copy;
    ui_open(ui, d);
}

static const struct form accept_form = {
    .title = N_("Let %s in?"),
    .lines =
        {{.kind = PART_BLANK},
         {.kind = PART_TEXT,
          .text = N_(
              "Anybody can use this name. Call the %s you know, or write where "
              "you usually do, and ask for the five numbers on that screen.")},
         {.kind = PART_BLANK},
         {PART_FIELD, N_("Numbers"), "NUMBERS", .max = NUMBERS_TYPED_MAX,
          .must = N_("Type the five numbers.")},
         {.kind = PART_BLANK},
         {PART_RADIO, N_("member: may load and share"), "role",
          .value = "member"},
         {PART_RADIO, N_("reader: may load, not share"), "role",
          .value = "reader", .bit = COMMAND_AS_READER}},
    .send = N_("Compare"),
    .close = N_("Later"),
    .hint = N_("Enter Compare and let in  Tab Next field  Esc Later"),
};

static bool on_accept(struct ui *ui, struct dialog *d, int button)
{
    if (button != NUMBERS_UNCHECKED) {
        return form_answer(ui, d, button);
    }
    dialog_set_text(dialog_part(d, "NUMBERS"), "");
    form_send(ui, d, command_copy(d->data));
    return false;
}

void form_accept(struct ui *ui, struct command *c)
{
    struct dialog *d = form_new(ui, &accept_form, c);

    dialog_add_blank(d);
    dialog_add_text(
        d, _("Who is let in unchecked stays marked until you compare."));
    dialog_add_button(d, NUMBERS_UNCHECKED, _("Unchecked"), 0);
    d->on_button = on_accept;
    ui_open(ui, d);
}

static const struct form compare_form = {
    .title = N_("Is this the %s you know?"),
    .lines = {{.kind = PART_BLANK},
              {.kind = PART_TEXT,
               .text = N_("Call, or write where you usually do, and ask for "
                          "the five numbers. %s sees them with Enter on that "
                          "name among the members.")},
              {.kind = PART_BLANK},
              {PART_FIELD, N_("Numbers"), "NUMBERS", .max = NUMBERS_TYPED_MAX,
               .must = N_("Type the five numbers.")}},
    .send = N_("Compare"),
    .close = N_("Later"),
    .hint = N_("Enter Compare  Esc Later"),
};

void form_compare(struct ui *ui, struct command *c)
{
    struct command mine = {.kind = COMMAND_NUMBERS, .group = c->group};

    if (text_equal(c->user, model_user(&ui->model))) {
        ui_send(ui, command_copy(&mine), NULL);
    } else {
        form_open(ui, &compare_form, c);
    }
}

/* SPDX-License-Identifier: MIT */
/* Speed: limits, priorities, the queue, and why something is slow. */
#include "config.h"

#include "tui/command/action.h"
#include "tui/form/form.h"
#include "tui/form/limitline.h"
#include "tui/ui/ui.h"
#include "tui/ui/wording.h"
#include "tui/view/views.h"
#include "tui/widget/dialog.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"

static const struct row_transfer *chosen(const struct ui *ui,
                                         const struct selection *at)
{
    return at->name == NULL ? NULL
                            : model_transfer(&ui->model, at->group, at->name);
}

static const char *why_not_here(const struct ui *ui, const struct selection *at)
{
    return at->name == NULL         ? _("choose a file first")
           : chosen(ui, at) == NULL ? _("it is not on this computer")
                                    : NULL;
}

/* What waits moves in the queue; what moves gets another priority. */
static void prefer(struct ui *ui, const struct command *step)
{
    const struct row_transfer *t;
    struct selection at;
    struct command *c;

    views_chosen(ui, &at);
    t = chosen(ui, &at);
    c = command_new(t->place > 0 ? COMMAND_QUEUE : COMMAND_PRIORITY, 0);
    c->group = mem_strdup(at.group);
    c->name = mem_strdup(at.name);
    if (t->place > 0) {
        c->number = t->place - step->number;
    } else {
        c->number = t->priority + step->number;
        c->number = c->number < 1 ? 1 : c->number;
        c->number =
            c->number > ROWS_PRIORITY_MAX ? ROWS_PRIORITY_MAX : c->number;
    }
    ui_send(ui, c, NULL);
}

static bool on_limited(struct ui *ui, struct dialog *d, int button)
{
    (void)d;
    if (button == FORM_SEND) {
        limitline_open(ui);
    }
    return true;
}

/* The line of limits changes only the overall ones. */
static bool is_limited(const struct ui *ui, const char *cause)
{
    return (text_equal(cause, "own_limit") || text_equal(cause, "clock")) &&
           (model_limit(&ui->model, SPEED_DOWN).rate > 0 ||
            model_limit(&ui->model, SPEED_UP).rate > 0);
}

static void show_why(struct ui *ui, struct ui_request *r, struct event *e)
{
    const char *reason = rows_value(&e->rows, "reason");
    char text[WORDING_SENTENCE];
    int below = ui->dialog_count;

    form_message(
        ui, r->name,
        wording_sentence(reason != NULL ? reason : "", text, sizeof text));
    if (ui->dialog_count > below &&
        is_limited(ui, rows_value(&e->rows, "cause"))) {
        dialog_add_button(ui_dialog(ui), FORM_SEND, _("Speed limits..."), 't');
        ui_dialog(ui)->on_button = on_limited;
    }
}

/* clang-format off */
static const struct action rows[] = {
    {"transfer.more", ACTION_MENU_TRANSFER, N_("More important"), "+", NULL,
     NULL, NULL, "",
     N_("move a queued file forward; give any other a higher priority"),
     ACTION_IN_FILES, ACTION_LOCAL, .why_not = why_not_here,
     .value = 1, .run = prefer},
    {"transfer.less", ACTION_MENU_TRANSFER, N_("Less important"), "-", NULL,
     NULL, NULL, "",
     N_("move a queued file back; give any other a lower priority"),
     ACTION_IN_FILES, ACTION_LOCAL, .why_not = why_not_here,
     .value = -1, .run = prefer},
    {"transfer.limits", ACTION_MENU_TRANSFER, N_("Speed limits..."), "t", N_("Limits"),
     NULL, NULL, "",
     N_("change the overall speed limits with the arrow keys"),
     ACTION_ANYWHERE, ACTION_LOCAL, .act = limitline_open},
    {"transfer.limit_list", ACTION_MENU_TRANSFER, N_("All limits"), NULL, NULL,
     "limit", "limits", "",
     N_("list the speed limits; 'limit up' and 'limit down' set one"),
     ACTION_ANYWHERE, COMMAND_LIMITS, .offline = true, .shows_rows = true,
     .has_no_entry = true},
    {"transfer.limit_down", ACTION_MENU_NONE, N_("Download limit"), NULL, NULL,
     "limit down", NULL, "RATE [GROUP] [FILE] [--user=USER] [--hours=HOURS]",
     N_("limit downloads to RATE: 500K, 2M, paused or none; HOURS are like 8-18"),
     ACTION_ANYWHERE, COMMAND_LIMIT_DOWN, .offline = true},
    {"transfer.limit_up", ACTION_MENU_NONE, N_("Upload limit"), NULL, NULL,
     "limit up", NULL, "RATE [GROUP] [FILE] [--user=USER] [--hours=HOURS]",
     N_("limit uploads to RATE: 500K, 2M, paused or none; HOURS are like 8-18"),
     ACTION_ANYWHERE, COMMAND_LIMIT_UP, .offline = true},
    {"transfer.priority", ACTION_MENU_NONE, N_("Priority"), NULL, NULL,
     "priority", NULL, "[GROUP] FILE N",
     N_("give a file N times the speed of a normal one, 1 to 9"),
     ACTION_IN_FILES, COMMAND_PRIORITY, .offline = true},
    {"transfer.queue", ACTION_MENU_NONE, N_("Queue position"), NULL, NULL,
     "queue", NULL, "[GROUP] FILE PLACE",
     N_("move a download to position PLACE in the queue; 0 starts it now"),
     ACTION_IN_FILES, COMMAND_QUEUE, .offline = true},
    {"transfer.why", ACTION_MENU_TRANSFER, N_("Why so slow?"), "W", NULL,
     "why", NULL, "[GROUP] FILE",
     N_("explain what limits a transfer, and what happens next"),
     ACTION_IN_FILES, COMMAND_WHY, .offline = true, .why_not = why_not_here,
     .answer = show_why},
};
/* clang-format on */

const struct action_rows action_speed = {rows, sizeof rows / sizeof rows[0]};

/* SPDX-License-Identifier: MIT */
/* Trackers. */
#include "config.h"

#include <stdio.h>
#include <string.h>

#include "msgq/event.h"
#include "tui/command/action.h"
#include "tui/form/confirm.h"
#include "tui/form/form.h"
#include "tui/pane/cluster_state.h"
#include "tui/pane/cluster_words.h"
#include "tui/ui/ui.h"
#include "tui/ui/wording.h"
#include "tui/view/view_log.h"
#include "tui/view/views.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/units.h"

enum { CLUSTER_SECONDS = 5 /* in which a notice tells the same */ };

static const char *why_not_details(const struct ui *ui,
                                   const struct selection *at)
{
    return cluster_find(ui, at->tracker) == NULL ? _("choose a tracker first")
                                                 : NULL;
}

static const char *why_not_use(const struct ui *ui, const struct selection *at)
{
    const struct row_tracker *t = cluster_find(ui, at->tracker);

    return t != NULL && t->is_primary ? _("it is in use already") : NULL;
}

static bool show_trackers(struct ui *ui, struct command *c)
{
    (void)c;
    views_show(ui, VIEW_CLUSTER);
    return true;
}

static void show_events(struct ui *ui)
{
    views_show(ui, VIEW_LOG);
    view_log_of_trackers(ui);
}

/* The engine says which one is used now, or where one must log in. */
static bool is_said(const struct ui *ui, const struct ui_request *r)
{
    const struct model_notice *n = model_notice(&ui->model, 0);

    (void)r;
    return n != NULL && n->group == NULL && n->name != NULL &&
           n->time + CLUSTER_SECONDS >= ui_wall(ui);
}

static void ask_to_forget(struct ui *ui, struct command *c)
{
    confirm(ui, c, mem_strdup(_("Forget this tracker?")),
            mem_printf(_("p2ptui no longer connects to %s. Your files stay."),
                       c->text),
            _("Forget"), _("Cancel"));
}

/* The engine's first answer is the question. */
static void show_renaming(struct ui *ui, struct ui_request *r, struct event *e)
{
    const char *question = rows_value(&e->rows, "question");
    struct command *c;

    (void)r;
    if (question == NULL) {
        form_rows(ui, _("My tracker"), NULL, e);
        return;
    }
    c = command_new(COMMAND_HOST_RENAME, 0);
    c->number = 1;
    confirm(ui, c, mem_strdup(question),
            mem_strdup(rows_value(&e->rows, "cuts_off")), _("Rename"),
            _("Cancel"));
}

/* ---- Details ---------------------------------------------------------- */

static void add(struct rows *rows, const char *label, const char *value)
{
    struct row_field *f;

    if (value == NULL || value[0] == '\0') {
        return;
    }
    f = rows_add(rows);
    f->key = mem_strdup(label);
    f->label = mem_strdup(label);
    f->value = mem_strdup(value);
}

static void add_state(struct rows *rows, const struct row_tracker *t)
{
    char text[CLUSTER_TEXT];

    add(rows, _("Tracker"), t->address);
    snprintf(text, sizeof(text), t->is_primary ? _("%s, in use") : "%s",
             cluster_word(t).word);
    add(rows, _("State"), text);
    add(rows, _("Problem"), t->problem);
    add(rows, _("Version"), t->version);
    if (t->delay_ms >= 0) {
        snprintf(text, sizeof(text), _("%d ms"), (int)t->delay_ms);
        add(rows, _("Answers in"), text);
    }
}

static void add_certificate(struct rows *rows, const struct row_tracker *t)
{
    char text[CLUSTER_TEXT], date[WORDING_MAX];

    if (t->pin != NULL) {
        snprintf(text, sizeof(text), "sha256:%.128s", t->pin);
        add(rows, _("Certificate"), text);
    }
    add(rows, _("Valid until"), units_date(t->cert_until, date));
}

static void add_figures(struct rows *rows, const struct row_tracker *t)
{
    const int64_t *f = t->figures;
    char text[CLUSTER_TEXT], size[UNITS_TEXT];

    add(rows, _("Role"), t->role == NULL ? NULL : cluster_role(t));
    if (f[TRACKER_TERM] >= 0) {
        snprintf(text, sizeof(text), _("term %lld, entry %lld, %lld behind"),
                 (long long)f[TRACKER_TERM], (long long)f[TRACKER_LOG_INDEX],
                 (long long)f[TRACKER_BEHIND]);
        add(rows, _("Log"), text);
    }
    if (f[TRACKER_UPTIME] >= 0) {
        add(rows, _("Runs for"), units_duration(f[TRACKER_UPTIME], size));
    }
    if (f[TRACKER_DATABASE_BYTES] >= 0) {
        add(rows, _("Database"),
            units_size((uint64_t)f[TRACKER_DATABASE_BYTES], size));
    }
    if (f[TRACKER_SESSIONS] >= 0) {
        add(rows, _("Clients"), cluster_count(t, TRACKER_SESSIONS, text));
    }
}

static void show_details(struct ui *ui)
{
    struct selection at;
    const struct row_tracker *t;
    struct event *e = event_new(EVENT_REPLY);
    char name[CLUSTER_TEXT];

    views_chosen(ui, &at);
    t = cluster_find(ui, at.tracker);
    rows_init(&e->rows, ROWS_FIELDS);
    add_state(&e->rows, t);
    add_certificate(&e->rows, t);
    add_figures(&e->rows, t);
    form_rows(ui, _("Tracker"), cluster_name(ui, t, false, name), e);
    event_free(e);
}

/* ---- The rows ----------------------------------------------------------- */

/* clang-format off */
static const struct action rows[] = {
    {"tracker.list", ACTION_MENU_CLUSTER, N_("Trackers"), NULL, NULL,
     "trackers", NULL, "",
     N_("show the trackers, their pins and their latency"),
     ACTION_ANYWHERE, COMMAND_TRACKERS, .offline = true, .show = show_trackers,
     .has_no_entry = true},
    {"tracker.details", ACTION_MENU_NONE, N_("Details"), "Enter", N_("Details"),
     NULL, NULL, "",
     N_("show the tracker's details"),
     ACTION_IN_TRACKERS, ACTION_LOCAL, .why_not = why_not_details,
     .act = show_details},
    {"tracker.use", ACTION_MENU_CLUSTER, N_("Use this tracker"), "w", N_("Use this"),
     "tracker use", NULL, "HOST:PORT",
     N_("send your commands to this tracker"),
     ACTION_IN_TRACKERS, COMMAND_TRACKER_USE, .offline = true,
     .why_not = why_not_use, .is_said = is_said},
    {"tracker.add", ACTION_MENU_CLUSTER, N_("Add a tracker..."), NULL, NULL,
     "tracker add", NULL, "HOST:PORT[,sha256:HEX]",
     N_("connect to one more tracker, now and at every start"),
     ACTION_ANYWHERE, COMMAND_TRACKER_ADD, .offline = true,
     .done = N_("The tracker is in the list now")},
    {"tracker.forget", ACTION_MENU_CLUSTER, N_("Forget a tracker..."), NULL,
     NULL, "tracker forget", NULL, "HOST:PORT",
     N_("remove a tracker from the list"),
     ACTION_ANYWHERE, COMMAND_TRACKER_FORGET, .takes_away = true,
     .offline = true, .ask = ask_to_forget,
     .done = N_("The tracker is forgotten")},
    {"tracker.retry", ACTION_MENU_CLUSTER, N_("Try again now"), "r", N_("Retry"),
     "tracker retry", NULL, "",
     N_("connect at once to all unreachable trackers"),
     ACTION_IN_TRACKERS, COMMAND_TRACKER_RETRY, .offline = true,
     .done = N_("Unreachable trackers are retried now")},
    {"tracker.cert", ACTION_MENU_CLUSTER, N_("Certificate"), NULL, NULL,
     "tracker cert", NULL, "[HOST:PORT]",
     N_("show the pin of a tracker's certificate, and how long it is valid"),
     ACTION_ANYWHERE, COMMAND_TRACKER_CERT, .offline = true, .shows_rows = true},
    {"tracker.copy", ACTION_MENU_NONE, N_("Copy"), "y", N_("Copy"),
     NULL, NULL, "",
     N_("copy the address and pin of the tracker, in the form for 'tracker add'"),
     ACTION_IN_TRACKERS, ACTION_LOCAL, .act = form_copy},
    {"tracker.events", ACTION_MENU_CLUSTER, N_("Events"), NULL, NULL,
     "log cluster", NULL, "",
     N_("show the trackers' event log"),
     ACTION_ANYWHERE, ACTION_LOCAL, .act = show_events, .has_no_entry = true},
    {"host.start", ACTION_MENU_CLUSTER, N_("Start my tracker"), NULL, NULL,
     "host start", NULL, "[ADDRESS]",
     N_("run a tracker on this computer, and ask the router to open its port"),
     ACTION_ANYWHERE, COMMAND_HOST_START, .offline = true,
     .shows_rows = true},
    {"host.show", ACTION_MENU_CLUSTER, N_("My tracker"), NULL, NULL,
     "host", NULL, "",
     N_("show whether your tracker runs, and where friends find it"),
     ACTION_ANYWHERE, COMMAND_HOST, .offline = true, .shows_rows = true},
    {"host.backup", ACTION_MENU_CLUSTER, N_("Back it up..."), NULL, NULL,
     "host backup", NULL, "DIRECTORY",
     N_("copy your tracker's data and key into a new directory"),
     ACTION_ANYWHERE, COMMAND_HOST_BACKUP, .offline = true},
    {"host.relay", ACTION_MENU_CLUSTER, N_("Let it relay..."), NULL, NULL,
     "host relay", NULL, "SPEED",
     N_("set your tracker's relay bandwidth: on, off, or a rate like 500K"),
     ACTION_ANYWHERE, COMMAND_HOST_RELAY, .offline = true, .shows_rows = true},
    {"host.rename", ACTION_MENU_CLUSTER, N_("New DHT name..."), NULL, NULL,
     "host rename", NULL, "",
     N_("give your tracker a new DHT name; the old one stops working"),
     ACTION_ANYWHERE, COMMAND_HOST_RENAME, .takes_away = true, .offline = true,
     .answer = show_renaming},
    {"host.stop", ACTION_MENU_CLUSTER, N_("Stop my tracker"), NULL, NULL,
     "host stop", NULL, "",
     N_("stop your tracker until you start it again; its data stays"),
     ACTION_ANYWHERE, COMMAND_HOST_STOP, .takes_away = true, .offline = true},
};
/* clang-format on */

const struct action_rows action_cluster = {rows, sizeof rows / sizeof rows[0]};

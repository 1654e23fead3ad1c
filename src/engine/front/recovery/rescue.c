/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/recovery/rescue.h"

#include <stdio.h>
#include <stdlib.h>

#include "engine/core/session/tracker_offline_text.h"
#include "engine/core/session/session.h"
#include "engine/core/state/task.h"
#include "engine/front/recovery/namelist.h"
#include "engine/group/history/group.h"
#include "engine/group/history/groupescrow.h"
#include "engine/group/history/groupnews.h"
#include "engine/sync/lan/trackerless_poll.h"
#include "trust/chronicle.h"
#include "util/clock.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"
#include "util/units.h"

#define HELPERS "helpers" /* pin of the lost tracker -> user id */
#define HELPER_TRACKERS "helper_trackers" /* pin of the helper's -> user id */

enum { DAY = 24 * 3600 };

/* ---- Before a move ------------------------------------------------------- */

void rescue_set_helper(struct group *g, const char *user_id, const char *pin)
{
    group_set_note(g, HELPER_TRACKERS, pin, user_id);
    group_set_note(g, HELPERS, group_pin(g), user_id);
}

static const struct card *card_of(const struct group *g, const char *id)
{
    const struct deed *d =
        id != NULL ? chronicle_arrival(group_chronicle(g), id) : NULL;

    return d != NULL ? d->about : NULL;
}

const struct card *rescue_helper(const struct group *g)
{
    return card_of(g, group_note(g, HELPERS, group_pin(g)));
}

static char *former_helper_text(const char *name)
{
    return mem_printf(_("%s, who helped you, is no member any more. Move "
                        "the group to another tracker."),
                      name);
}

char *rescue_refusal(const struct group *g, const char *pin)
{
    const char *id = group_note(g, HELPER_TRACKERS, pin);
    const struct card *helper = card_of(g, id);

    if (id == NULL || roster_find(group_roster(g), id) != NULL) {
        return NULL;
    }
    return former_helper_text(helper != NULL ? helper->name : id);
}

bool rescue_is_unseen(const struct group *g)
{
    return rescue_helper(g) != NULL &&
           !text_equal(group_note(g, "group", "reviewed"),
                       group_roster(g)->head);
}

static char *names_from(const struct roster *r, enum roster_role least)
{
    struct namelist names = {.text = NULL};

    for (uint32_t i = 0; i < r->member_count; i++) {
        if (r->members[i].role >= least) {
            namelist_add(&names, r->members[i].card.name);
        }
    }
    return namelist_take(&names);
}

char *rescue_owner_limits(const struct group *g)
{
    char *owners, *text;

    if (group_me(g)->role == ROSTER_OWNER) {
        return NULL;
    }
    owners = names_from(group_roster(g), ROSTER_OWNER);
    text = mem_printf(_("Only an owner (%s) can choose admins and owners, "
                        "settle two histories or delete the group."),
                      owners);
    free(owners);
    return text;
}

/* Takes `value`; NULL adds nothing. */
static void add(struct rows *rows, const char *key, const char *label,
                char *value)
{
    if (value != NULL) {
        core_add_field(rows, key, label, value);
    }
    free(value);
}

/* A former admin can add accounts of his own to an old history. */
static void add_witnesses(const struct core *c, const struct group *g,
                          struct rows *rows)
{
    const struct roster *r = group_roster(g);
    const char *helper = group_note(g, HELPERS, group_pin(g));
    struct namelist agreeing = {.text = NULL}, others = {.text = NULL};

    for (uint32_t i = 0; i < r->member_count; i++) {
        const struct card *who = &r->members[i].card;

        if (text_equal(who->id, helper) || &r->members[i] == group_me(g)) {
            continue;
        }
        namelist_add(
            trackerless_poll_agrees(c->lan, g, who->key) &&
                    !text_equal(
                        chronicle_arrival(group_chronicle(g), who->id)->by->id,
                        helper)
                ? &agreeing
                : &others,
            who->name);
    }
    add(rows, "confirmed_by", _("Confirmed by"), namelist_take(&agreeing));
    add(rows, "unconfirmed", _("Not confirmed"), namelist_take(&others));
}

static char *verdict(const struct group *g, const struct rows *facts)
{
    const char *former = rows_value(facts, "former_member");
    const char *names = rows_value(facts, "confirmed_by");

    if (former != NULL) {
        return former_helper_text(former);
    }
    if (group_quarrel(g) != NULL) {
        return mem_strdup(
            _("Somebody shows another history. Check this list yourself."));
    }
    return names != NULL
               ? mem_printf(_("Nothing newer is known to %s."), names)
               : mem_strdup(_("No other member answered. Check this list "
                              "yourself: it may be out of date."));
}

static void review(const struct core *c, struct group *g, struct rows *rows)
{
    const struct roster *r = group_roster(g);
    const struct deed *last = chronicle_deed(group_chronicle(g), r->count - 1);
    const struct card *helper = rescue_helper(g);
    char date[UNITS_TEXT];

    rows_init(rows, ROWS_FIELDS);
    core_add_field(rows, "group", _("Group"), group_name(g));
    add(rows, "members", _("Members"), names_from(r, ROSTER_READER));
    add(rows, "last_change", _("Last change"), groupnews_sentence(last));
    core_add_field(rows, "date", _("Date"),
                   units_date(last->entry->time, date));
    add_witnesses(c, g, rows);
    if (helper != NULL) {
        group_set_note(g, "group", "reviewed", r->head);
        core_add_field(rows,
                       roster_find(r, helper->id) != NULL ? "helper"
                                                          : "former_member",
                       _("Shown by"), helper->name);
    }
    add(rows, "verdict", _("Result"), verdict(g, rows));
    add(rows, "limits", _("Limits"), rescue_owner_limits(g));
}

/* Warnings of their own, which a long list of members cannot cut off. */
static void warn_of_sources(struct core *c, uint64_t request,
                            const struct group *g, const char *unconfirmed)
{
    const struct card *helper = rescue_helper(g);

    if (helper != NULL) {
        core_warn(
            c, request, "shown_by_helper", group_name(g),
            _("The history of %s was shown by %s. Is that whom you asked?"),
            group_name(g), helper->name);
    }
    if (unconfirmed != NULL) {
        core_warn(c, request, "members_unconfirmed", group_name(g),
                  _("The history of %s is not confirmed by %s."), group_name(g),
                  unconfirmed);
    }
}

void rescue_warn(struct core *c, uint64_t request, const char *word,
                 struct group *g)
{
    struct rows rows;

    review(c, g, &rows);
    warn_of_sources(c, request, g, rows_value(&rows, "unconfirmed"));
    core_warn(c, request, word, group_name(g),
              _("Members of %s: %s. Last change, on %s: %s. %s"), group_name(g),
              rows_value(&rows, "members"), rows_value(&rows, "date"),
              rows_value(&rows, "last_change"), rows_value(&rows, "verdict"));
    rows_close(&rows);
}

static void on_polled(void *arg, int code, const char *text, struct group *g)
{
    struct task *r = arg;
    struct rows rows;

    if (task_resume(r, code, text)) {
        review(r->core, g, &rows);
        task_end_rows(r, &rows);
    }
}

static void on_found(void *arg, int code, const char *text, struct group *g)
{
    struct task *r = arg;

    if (task_resume(r, code, text)) {
        trackerless_poll(r->core->lan, g, on_polled, r);
    }
}

void rescue_ask_members(struct core *c, const struct command *command)
{
    group_need(c, command->group != NULL ? command->group : "", on_found,
               task_new(c, command, &task_stateless));
}

/* ---- The offer ----------------------------------------------------------- */

/* One of its addresses may fail while another is still being called. */
static int silent_days(const struct session *s, const char *pin)
{
    int64_t least = -1;

    for (size_t n = 0; n < session_count(s); n++) {
        const struct uplink *u = session_uplink(s, n);

        if (text_equal(uplink_known_pin(u), pin) &&
            (least < 0 || tracker_offline_seconds(u) < least)) {
            least = tracker_offline_seconds(u);
        }
    }
    return (int)(least / DAY);
}

bool rescue_is_due(const struct core *c, const struct group *g)
{
    return silent_days(c->session, group_pin(g)) >= RESCUE_DAYS &&
           !session_is_stopped_at(c->session, group_pin(g)) &&
           group_me(g) != NULL && group_me(g)->role >= ROSTER_ADMIN;
}

void rescue_offer(struct core *c)
{
    char today[UNITS_TEXT];
    struct group *g;
    size_t cursor = 0;

    snprintf(today, sizeof today, "%lld", (long long)(clock_wall() / DAY));
    while ((g = map_next(c->groups, &cursor, NULL, NULL)) != NULL) {
        int days = silent_days(c->session, group_pin(g));

        if (rescue_is_due(c, g) &&
            !text_equal(group_note(g, "host", "rescue_offered"), today)) {
            group_set_note(g, "host", "rescue_offered", today);
            core_warn(c, 0, "tracker_gone", group_name(g),
                      ngettext("The tracker of %s has not answered for %d day, "
                               "so nobody can join or be removed.",
                               "The tracker of %s has not answered for %d "
                               "days, so nobody can join or be removed.",
                               days),
                      group_name(g), days);
        }
    }
}

/* ---- Who could help ------------------------------------------------------ */

void rescue_describe(struct core *c, struct rows *rows)
{
    struct namelist names = {.text = NULL};
    const struct group *g, *administered = NULL;
    size_t cursor = 0;

    while ((g = map_next(c->groups, &cursor, NULL, NULL)) != NULL) {
        const struct roster *r = group_roster(g);

        if (group_me(g) == NULL || group_me(g)->role < ROSTER_ADMIN) {
            continue;
        }
        administered = g;
        for (uint32_t i = 0; i < r->member_count; i++) {
            if (groupescrow_is_held_by(g, r->members[i].card.id)) {
                namelist_add(&names, r->members[i].card.name);
            }
        }
    }
    if (administered != NULL) {
        core_add_field(
            rows, "recovery", _("Recovery note"),
            names.text != NULL ? _("also works without the tracker")
            : groupescrow_is_possible(administered)
                ? _("needs the tracker; no member can help yet")
                : _("no member can help; 'passwd --stolen' makes a new one"));
    }
    add(rows, "recovery_holders", _("Who can help"), namelist_take(&names));
}

/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/command/movecmd.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/session/entries.h"
#include "engine/core/session/session_dht.h"
#include "engine/core/state/login.h"
#include "engine/front/command/errand.h"
#include "engine/front/command/trackercmd.h"
#include "engine/front/recovery/rescue.h"
#include "engine/group/history/groupplace.h"
#include "engine/group/history/hostline.h"
#include "engine/local/profile/identity.h"
#include "engine/local/profile/profile.h"
#include "engine/sync/lan/trackerless_poll.h"
#include "engine/sync/share/upkeep.h"
#include "trust/history.h"
#include "util/hex.h"
#include "util/intl.h"
#include "util/mem.h"

bool movecmd_is_declined(const struct group *g)
{
    return group_note(g, "host", "declined") != NULL;
}

static void tell_moved(struct errand *e)
{
    const struct deposit *there =
        profile_deposit(e->task.core->profile, e->pin);
    char *limits = e->trouble.code != 0 ? rescue_owner_limits(e->group) : NULL;
    char address[CONTACT_HOST_MAX + 16];

    /* The one that members are given; we may reach it on the loopback. */
    contact_format(e->line.trackers, address, sizeof address);
    if (limits != NULL) {
        core_warn(e->task.core, e->task.command->request, "needs_owner",
                  e->task.command->group, "%s", limits);
    }
    free(limits);
    if (there != NULL && !deposit_has_password(there)) {
        core_warn(e->task.core, e->task.command->request, "password_not_there",
                  NULL, "%s",
                  _("That tracker has your account, but not your password. "
                    "'passwd' sets it; the five words on your recovery note "
                    "count as the old one."));
    }
    errand_end(
        e, 0,
        e->trouble.code == 0
            ? _("%s uses the tracker %s now. Its members follow automatically.")
            : _("%s uses the tracker %s now. Its members follow when they "
                "connect to a member who knows this, or with an invitation."),
        e->task.command->group, address);
}

static void wait_for_files(struct errand *e)
{
    e->next = tell_moved;
    upkeep_wait(e->task.core->upkeep, errand_go_on, e);
}

static void arrive(struct errand *e)
{
    profile_trust_tracker(e->task.core->profile, e->pin);
    errand_open(e, wait_for_files);
}

/* A line, an address, or the host of a tracker in the list. */
static int read_target(const struct errand *e, struct invitation *out,
                       struct err *err)
{
    const struct session *s = e->task.core->session;
    const char *text =
        e->task.command->text != NULL ? e->task.command->text : "";
    const char *pin = session_pin_of(s, text);

    if (contact_is_line(text)) {
        return invitation_find(text, out, err);
    }
    if (pin != NULL && strchr(text, ':') == NULL &&
        strcmp(text, session_host_at(s, pin)) == 0) {
        text = session_address_at(s, pin); /* with its port */
    }
    out->tracker_count = 1;
    return contact_parse_tracker(text, out->trackers, err);
}

static bool is_own(const struct errand *e, const char *pin)
{
    char own[2 * INVITATION_HALF + 1];

    hex_encode(e->line.pin, sizeof e->line.pin, own);
    return strncmp(pin, own, strlen(own)) == 0;
}

static void sign(struct errand *e)
{
    char addresses[INVITATION_HOSTS][CONTACT_HOST_MAX + 16];
    struct act_order order = {.act = ENTRY_MEET,
                              .argument = {e->pin},
                              .refuge = e->trouble.code != 0 ? e->pin : NULL};

    if (!is_own(e, e->pin)) {
        (void)read_target(e, &e->line, NULL);
    }
    for (int i = 0; i < e->line.tracker_count; i++) {
        contact_format(&e->line.trackers[i], addresses[i], sizeof addresses[i]);
        order.argument[i + 1] = addresses[i];
    }
    errand_act(e, &order, arrive);
}

/* `round` entries are there. */
static void bring_history(struct errand *e)
{
    const struct history *h = group_history(e->group);
    uint32_t count = h->roster->count - e->round;
    json_t *params;

    if (e->round >= h->roster->count) {
        sign(e);
        return;
    }
    params = entries_pack(e->group_id, e->round, h->entries + e->round, &count);
    json_object_set_new(params, "hidden",
                        json_boolean(group_is_hidden(e->group)));
    e->round += count;
    errand_write(e, "group.write", params, bring_history);
}

static void on_account(void *arg, int code, const char *text, struct rows *note)
{
    (void)note;
    errand_resume(arg, code, text);
}

/* Only a tracker has the box that a chosen password opens. */
static bool can_check_password(const struct core *c)
{
    const struct identity *own = profile_identity(c->profile);

    for (size_t n = 0; n < own->count; n++) {
        if (deposit_has_password(&own->deposits[n]) &&
            session_is_in_at(c->session, own->deposits[n].pin)) {
            return true;
        }
    }
    return false;
}

bool movecmd_can_bring_password(const struct core *c, const char *pin)
{
    const struct deposit *there = profile_deposit(c->profile, pin);

    return there != NULL && there->is_bare && c->session != NULL &&
           can_check_password(c);
}

/* 'host start' has brought only the card to our own tracker. */
static void bring_account(struct errand *e)
{
    struct core *c = e->task.core;
    struct err err = {0};

    if (is_own(e, e->pin) && e->trouble.code == 0 &&
        movecmd_can_bring_password(c, e->pin)) {
        login_spread(c, e->pin, e->task.command, on_account, e);
    } else if (!can_check_password(c) && login_with_card(c, e->pin, &err) < 0) {
        task_end(&e->task, err.code, err.text);
    } else {
        login_ensure(c, e->pin, e->task.command, on_account, e);
    }
}

/* Whether the group's present tracker has a public address or a DHT name. */
static bool has_outside_route(const struct core *c, const struct group *g)
{
    const struct roster *r = groupplace_source(c, g);
    const char *address = r != NULL
                              ? r->place.addresses[0]
                              : session_address_at(c->session, group_pin(g));
    struct contact at;

    return session_dht_name(c->session, group_pin(g)) != NULL ||
           (address != NULL && contact_parse_tracker(address, &at, NULL) == 0 &&
            invitation_scope(at.host) == IPSCOPE_FAR);
}

/* A tracker that is gone leaves members no route to lose. */
static bool cuts_members_off(const struct errand *e)
{
    struct invitation to = e->line;

    if (!is_own(e, e->pin)) {
        (void)read_target(e, &to, NULL);
    }
    return e->trouble.code == 0 && group_roster(e->group)->member_count > 1 &&
           invitation_reach(&to) != IPSCOPE_FAR &&
           has_outside_route(e->task.core, e->group);
}

static void log_in(struct errand *e)
{
    const struct group *namesake =
        route_group(e->task.core, e->pin, group_roster(e->group)->name);
    char *refusal = rescue_refusal(e->group, e->pin);

    if (refusal != NULL) {
        task_end(&e->task, P2P_EACCES, refusal);
        free(refusal);
        return;
    }
    if (namesake != NULL && namesake != e->group) {
        errand_end(e, P2P_EEXIST,
                   _("you are in another group of this name there: %s. A "
                     "tracker has room for only one; let another member run "
                     "'host start'"),
                   group_name(namesake));
        return;
    }
    if (!command_has(e->task.command, COMMAND_OPTION_FORCE) &&
        cuts_members_off(e)) {
        errand_end(e, P2P_EINVAL,
                   _("that tracker's address is private, so members in other "
                     "networks would be cut off. On its computer, run 'set "
                     "net.dht always', restart p2ptui, and use the address "
                     "that 'host' shows. To move anyway, add --force"));
        return;
    }
    e->next = bring_history;
    bring_account(e);
}

static void on_visited(void *arg, int code, const char *text)
{
    struct errand *e = arg;

    if (code != 0 && code != P2P_ECANCELED && e->person.name[0] != '\0') {
        errand_end(e, code,
                   _("%s offers no tracker that the group can reach now, and "
                     "no tracker of that name answers"),
                   e->person.name);
    } else {
        errand_resume(e, code, text);
    }
}

static void visit(struct errand *e)
{
    struct invitation to;
    struct err err = {0};

    e->next = log_in;
    if (read_target(e, &to, &err) < 0) {
        task_end(&e->task, err.code, err.text);
    } else if (contact_is_line(e->task.command->text)) {
        trackercmd_visit(e->task.core, &to, e->task.command->request, e->pin,
                         errand_resume, e);
    } else {
        trackercmd_visit_address(e->task.core, to.trackers, e->pin, on_visited,
                                 e);
    }
}

/* Without an offer the name is that of a host, which may be the same. */
static void on_offers(void *arg, int code, const char *text, json_t *result)
{
    struct errand *e = arg;
    struct group *g = group_find_id(e->task.core, e->group_id);
    char line[INVITATION_MAX];

    (void)text;
    if (code == 0 && g != NULL &&
        hostline_find(g, result, e->person.name, line) != NULL) {
        mem_set_string(&e->task.command->text, line);
    } else if (g != NULL && json_is_true(json_object_get(result, "laptop")) &&
               roster_find(group_roster(g), e->person.id) == group_me(g)) {
        group_set_note(g, "host", "declined", "yes");
        errand_end(e, 0, _("%s stays where it is."), e->task.command->group);
        return;
    }
    errand_go_on(e);
}

/* Another admin may have been first, or have demoted us. */
static void review(struct errand *e)
{
    if (strcmp(e->pin, group_pin(e->group)) != 0) {
        errand_end(
            e, P2P_EAGAIN, _("%s has moved to %s already"),
            e->task.command->group,
            session_address_at(e->task.core->session, group_pin(e->group)));
    } else if (errand_may(e, ROSTER_ADMIN)) {
        bool is_unseen = rescue_is_unseen(e->group);

        rescue_warn(e->task.core, e->task.command->request, "members_asked",
                    e->group);
        if (is_unseen) {
            task_end(&e->task, P2P_EAGAIN,
                     _("Members know more than you were shown. Check the "
                       "list, and move again."));
        } else {
            visit(e);
        }
    }
}

static void on_polled(void *arg, int code, const char *text, struct group *g)
{
    (void)g;
    errand_resume(arg, code, text);
}

static void find_tracker(struct errand *e)
{
    const struct roster *r = group_roster(e->group);
    const char *name = e->task.command->text;
    const struct roster_member *m =
        name != NULL ? roster_find_name(r, name) : NULL;

    if (!errand_may(e, ROSTER_ADMIN)) {
        return;
    }
    /* Write the move at the new tracker, as if the old one were off. */
    if (e->trouble.code == 0 && m == NULL &&
        route_is_read_only(e->task.core, e->task.command->group)) {
        e->trouble.code = P2P_ENOMAJORITY;
    }
    if (e->trouble.code != 0) {
        e->next = review;
        trackerless_poll(e->task.core->lan, e->group, on_polled, e);
    } else if (m == NULL ||
               session_pin_of(e->task.core->session, name) != NULL) {
        visit(e);
    } else if (m == group_me(e->group) && is_own(e, group_pin(e->group))) {
        group_set_note(e->group, "host", "declined", "yes");
        errand_end(e, 0, _("%s stays on this computer."),
                   e->task.command->group);
    } else {
        e->person = m->card;
        e->next = visit;
        session_call_to(e->task.core->session, e->pin, "group.hosts",
                        json_pack("{s:s}", "group", r->name), on_offers, e);
    }
}

void movecmd_run(struct core *c, const struct command *command,
                 const struct invitation *own)
{
    struct errand *e = errand_about_group(c, command);

    if (e != NULL && own != NULL) {
        e->line = *own;
    }
    errand_view(e, find_tracker);
}

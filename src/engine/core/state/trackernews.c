/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/core/state/trackernews.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/session/tracker_offline_text.h"
#include "engine/core/session/session.h"
#include "engine/core/session/session_dht.h"
#include "engine/core/session/trackertext.h"
#include "engine/core/session/uplink.h"
#include "engine/core/state/core.h"
#include "engine/local/profile/identity.h"
#include "engine/local/profile/profile.h"
#include "util/clock.h"
#include "util/contact.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/units.h"

enum { CLOCK_WRONG = 1800 /* seconds; times that are shown would mislead */ };

/* What is known of a tracker since it came into the list. */
struct seen {
    char *address;
    bool is_ready;
    bool is_lost;     /* it was ready once */
    bool is_doubtful; /* its certificate is not the pinned one */
    bool is_advised;  /* in this absence */
};

struct trackernews {
    struct core *core;
    struct seen list[CONTACT_LIST_MAX];
    size_t count;
};

static struct seen *find(struct trackernews *n, const char *address)
{
    size_t i;

    for (i = 0; i < n->count; i++) {
        if (strcmp(n->list[i].address, address) == 0) {
            return &n->list[i];
        }
    }
    return NULL;
}

/* Who was forgotten and is added again begins anew. */
static void forget_removed(struct trackernews *n)
{
    const struct session *s = n->core->session;
    size_t i, k, kept = 0;

    for (i = 0; i < n->count; i++) {
        for (k = 0; k < session_count(s); k++) {
            if (strcmp(uplink_address(session_uplink(s, k)),
                       n->list[i].address) == 0) {
                break;
            }
        }
        if (k < session_count(s)) {
            n->list[kept++] = n->list[i];
        } else {
            free(n->list[i].address);
        }
    }
    n->count = kept;
}

static struct seen *find_or_add(struct trackernews *n, const char *address)
{
    struct seen *s = find(n, address);

    if (s == NULL && n->count < CONTACT_LIST_MAX) {
        s = &n->list[n->count++];
        memset(s, 0, sizeof *s);
        s->address = mem_strdup(address);
    }
    return s;
}

/* A dash as "brief" keeps it from a person at a shell, whose command says so
 * itself if it misses the tracker. */
static void tell_absence(struct core *c, const struct uplink *u)
{
    struct event *e = event_notice(NOTICE_WARNING);

    e->name = mem_strdup(uplink_address(u));
    e->text = mem_printf(_("Transfers continue, but %s"), uplink_absence(u));
    rows_init(&e->rows, ROWS_FIELDS);
    core_add_field(&e->rows, "brief", "", "-");
    core_post(c, e);
}

static void tell_loss(const struct trackernews *n, const struct uplink *u)
{
    const char *why = uplink_problem(u);

    if (session_is_stopped_at(n->core->session, uplink_known_pin(u))) {
        return;
    }
    if (uplink_owner(u) != NULL && uplink_absence(u) != NULL) {
        tell_absence(n->core, u);
        return;
    }
    core_notice(n->core, NOTICE_WARNING, NULL, uplink_address(u),
                session_connected(n->core->session) > 0
                    ? _("Tracker %s lost: %s")
                    : _("Tracker %s lost; transfers continue (%s)"),
                uplink_address(u), why != NULL ? why : _("no answer"));
}

static bool tell_advice(struct core *c, const struct uplink *u)
{
    char *advice = tracker_offline_advice(u);

    if (advice == NULL) {
        return false;
    }
    core_notice(c, NOTICE_INFO, NULL, uplink_address(u), "%s", advice);
    free(advice);
    return true;
}

static void tell_clock(const struct trackernews *n, const struct uplink *u)
{
    int64_t ahead = uplink_time(u) - clock_wall();
    char time[UNITS_TEXT];

    if (llabs(ahead) > CLOCK_WRONG) {
        core_notice(
            n->core, NOTICE_WARNING, NULL, uplink_address(u),
            ahead > 0
                ? _("Set this computer's clock: it is %s behind the tracker's")
                : _("Set this computer's clock: it is %s ahead of the "
                    "tracker's"),
            units_duration(llabs(ahead), time));
    }
}

static void tell_other(struct core *c, const char *address)
{
    struct event *e = event_notice(NOTICE_WARNING);

    e->warning = mem_strdup("other_tracker");
    e->name = mem_strdup(address);
    e->text = mem_printf(
        _("The tracker at %s is not the one you know; perhaps this network has "
          "a login page. It learned nothing about you. See 'status'."),
        address);
    core_post(c, e);
}

static void look(struct trackernews *n, const struct uplink *u)
{
    struct seen *s = find_or_add(n, uplink_address(u));
    bool is_ready = uplink_is_ready(u);
    bool is_doubtful =
        uplink_problem_code(u) == P2P_EPIN && uplink_known_pin(u) != NULL;

    if (s == NULL || uplink_is_renewing(u)) {
        return;
    }
    if (is_doubtful && !s->is_doubtful) {
        tell_other(n->core, uplink_address(u));
    } else if (s->is_ready && !is_ready) {
        tell_loss(n, u);
    } else if (s->is_lost && is_ready) {
        core_notice(n->core, NOTICE_DONE, NULL, uplink_address(u),
                    _("Tracker %s is back"), uplink_address(u));
    }
    if (is_ready && !s->is_ready) {
        tell_clock(n, u);
    }
    s->is_advised = !is_ready && (s->is_advised || tell_advice(n->core, u));
    s->is_lost = !is_ready && (s->is_lost || s->is_ready);
    s->is_doubtful = is_doubtful || (s->is_doubtful && !is_ready);
    s->is_ready = is_ready;
}

void trackernews_update(struct trackernews *n)
{
    const struct session *s = n->core->session;
    size_t i;

    forget_removed(n);
    for (i = 0; i < session_count(s); i++) {
        if (!session_is_guess(s, i)) {
            look(n, session_uplink(s, i));
        }
    }
}

static void tell_outdated(struct core *c, int64_t since)
{
    struct moment when = moment_of(since, clock_wall());

    core_warn(
        c, 0, "password_changed", NULL,
        _("Your password was changed on %s at %s. Log in with the new one."),
        when.day, when.hour);
}

void trackernews_account(struct trackernews *n, const struct uplink *u,
                         const struct greeting *g)
{
    struct core *c = n->core;
    const char *address = uplink_address(u);
    char text[ERR_TEXT_MAX];

    if (g->news == GREETING_OUTDATED) {
        tell_outdated(c, g->since);
    } else if (g->news == GREETING_REFUSED) {
        core_notice(c, NOTICE_WARNING, NULL, address,
                    _("%s does not let you in. It says: %s"), address,
                    trackertext(uplink_refusal(u), text, sizeof text));
    } else if (profile_deposit(c->profile, uplink_pin(u))->password.is_there) {
        core_notice(c, NOTICE_INFO, NULL, address,
                    _("%s had lost your account, and has it again."), address);
    } else {
        core_notice(c, NOTICE_WARNING, NULL, address,
                    _("%s had lost your account, and has it again, but not "
                      "your password. Set it with 'passwd': type the five "
                      "words on your recovery note as the old one."),
                    address);
    }
}

/* The field makes a shell print it, although it is no warning. */
static void disclose(struct core *c, char *text)
{
    struct event *e = event_notice(NOTICE_INFO);

    e->text = text;
    rows_init(&e->rows, ROWS_FIELDS);
    core_add_field(&e->rows, "disclosure", "", "dht");
    core_post(c, e);
}

void trackernews_tell_dht(void *core)
{
    struct core *c = core;
    const char *pin = c->session != NULL ? session_pin(c->session) : NULL;

    /* Unless net.dht is set, a host saw this when starting the tracker. */
    if (c->dht != NULL || pin == NULL || !session_dht_is_own(c->session, pin)) {
        disclose(c, mem_strdup(_("Using BitTorrent's public DHT, which sees "
                                 "your address (net.dht).")));
    }
}

void trackernews_foretell_dht(struct core *c, const char *pin,
                              const char *group)
{
    if (session_dht_take_first_use(c->session, pin)) {
        disclose(c,
                 mem_printf(
                     _("From other networks you reach %s through BitTorrent's "
                       "public DHT, which sees your address (net.dht)."),
                     group));
    }
}

void trackernews_tell_dht_name(struct core *c, const char *group)
{
    disclose(
        c, mem_printf(_("While the tracker of %s is offline, its members find "
                        "you through BitTorrent's public DHT (net.dht)."),
                      group));
}

struct trackernews *trackernews_new(struct core *c)
{
    struct trackernews *n = mem_calloc(1, sizeof *n);

    n->core = c;
    return n;
}

void trackernews_free(struct trackernews *n)
{
    size_t i;

    if (n == NULL) {
        return;
    }
    for (i = 0; i < n->count; i++) {
        free(n->list[i].address);
    }
    free(n);
}

/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/host/hostoffer.h"

#include <glob.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "engine/core/session/session.h"
#include "engine/core/state/core.h"
#include "engine/front/command/movecmd.h"
#include "engine/front/host/hosting.h"
#include "engine/front/host/hostnews.h"
#include "engine/group/history/group.h"
#include "engine/group/history/hostline.h"
#include "msgq/status.h"
#include "net/loop.h"
#include "trust/roster.h"
#include "util/hex.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"

enum {
    HOSTOFFER_UPTIME = 24 * 3600, /* seconds that count as always on */
    KEY_SIZE = CARD_ID_SIZE + 2 * CONTACT_PIN_SIZE,
};

struct hostoffer {
    struct core *core;
    const struct hosting *hosting;
    bool has_battery;
    bool was_notified;    /* by a tracker, whose owner may be newer than our
                             connection */
    struct map *advice;   /* key_of() -> a sentence for 'host' */
    struct timer *uptime; /* runs until this computer counts as always on */
};

struct hosts_call {
    struct hostoffer *offer;
    char group[CARD_ID_SIZE], key[KEY_SIZE];
};

/* ---- This computer ------------------------------------------------------- */

/* The first line of a file of the kernel; "" when it is missing. */
static const char *read_value(const char *dir, const char *name, char out[32])
{
    char *path = mem_printf("%s/%s", dir, name);
    FILE *f = fopen(path, "re");

    if (f == NULL || fgets(out, 32, f) == NULL) {
        out[0] = '\0';
    }
    if (f != NULL) {
        fclose(f);
    }
    free(path);
    return out;
}

/* That of a mouse has the scope "Device", and a UPS another type. */
static bool has_battery(void)
{
    char value[32];
    glob_t found = {0};
    bool has = false;

    (void)glob("/sys/class/power_supply/*", 0, NULL, &found);
    for (size_t i = 0; i < found.gl_pathc && !has; i++) {
        const char *dir = found.gl_pathv[i];

        has = text_equal(read_value(dir, "type", value), "Battery\n") &&
              !text_equal(read_value(dir, "scope", value), "Device\n");
    }
    globfree(&found);
    return has;
}

static long read_number(const char *dir, const char *name)
{
    char value[32];

    return strtol(read_value(dir, name, value), NULL, 10);
}

static bool is_always_on(const struct hostoffer *o)
{
    return !o->has_battery &&
           read_number("/proc", "uptime") >= HOSTOFFER_UPTIME &&
           read_number("/sys/power/suspend_stats", "success") == 0;
}

static bool meets_here(const struct hostoffer *o, const struct group *g)
{
    const struct hostnews *n = hosting_news(o->hosting);
    uint8_t pin[CONTACT_PIN_SIZE];

    return n != NULL && hex_decode(group_pin(g), pin, sizeof pin) == 0 &&
           memcmp(pin, n->local.pin, sizeof pin) == 0;
}

/* Only a tracker of 'host start' names an owner. */
static bool meets_at_member(const struct session *s, const struct group *g)
{
    for (size_t n = 0; n < session_count(s); n++) {
        const struct uplink *u = session_uplink(s, n);

        if (text_equal(uplink_known_pin(u), group_pin(g)) &&
            uplink_owner(u) != NULL) {
            return true;
        }
    }
    return false;
}

/* A tracker in our own network does not test who can be called. */
static bool could_host(const struct hostoffer *o, const struct group *g)
{
    struct contact at;

    return hosting_news(o->hosting) == NULL && is_always_on(o) &&
           (o->core->callable == CALLABLE_OPEN ||
            (o->core->callable < CALLABLE_CLOSED &&
             contact_parse(session_address_at(o->core->session, group_pin(g)),
                           &at, NULL) == 0 &&
             invitation_scope(at.host) != IPSCOPE_FAR));
}

/* ---- What users are told ------------------------------------------------- */

/* Advice is about a group at one tracker, so a move ends it. */
static const char *key_of(const struct group *g, char out[KEY_SIZE])
{
    snprintf(out, KEY_SIZE, "%s%s", group_id(g), group_pin(g));
    return out;
}

static const char *advice_for(const struct hostoffer *o, const struct group *g)
{
    char key[KEY_SIZE];

    return map_get_text(o->advice, key_of(g, key));
}

/* Takes `text`, which may be NULL. Returns whether it is news. */
static bool set_advice(struct hostoffer *o, const struct group *g, char *text)
{
    char key[KEY_SIZE];
    char *before = map_remove_text(o->advice, key_of(g, key));
    bool is_new = text != NULL && !text_equal(text, before);

    if (text != NULL) {
        (void)map_put_text(o->advice, key, text);
    }
    free(before);
    return is_new;
}

/* Takes `text`. */
static void warn(struct hostoffer *o, const struct group *g, const char *word,
                 const char *user, char *text)
{
    struct event *e = event_notice(NOTICE_WARNING);

    e->warning = mem_strdup(word);
    e->group = mem_strdup(group_name(g));
    e->user = mem_strdup(user);
    e->text = text;
    core_post(o->core, e);
}

static void offer_move(struct hostoffer *o, const struct group *g,
                       const char *user)
{
    char *command =
        status_inline(status_command("move_group", group_name(g), user, NULL));
    char *text = mem_printf(_("%s uses a tracker on a laptop, and %s's "
                              "computer is always on. %s moves it there."),
                            group_name(g), user, command);

    free(command);

    /* With an offer of one's own, one's name moves instead of declining. */
    if (set_advice(o, g, text) && !movecmd_is_declined(g) &&
        !(is_always_on(o) && hosting_news(o->hosting) != NULL)) {
        warn(o, g, "better_host", user, mem_strdup(text));
    }
}

static void suggest_hosting(struct hostoffer *o, struct group *g)
{
    char *text = mem_printf(_("The tracker of %s is on a laptop. With 'host "
                              "start' you offer this computer instead."),
                            group_name(g));

    set_advice(o, g, text);
    if (group_note(g, "host", "suggested") == NULL) {
        group_set_note(g, "host", "suggested", "yes");
        core_warn(o->core, 0, "could_host", group_name(g), "%s", text);
    }
}

/* Once for each: nobody may look at the screen of such a computer. */
static void name_candidates(struct hostoffer *o, struct group *g,
                            const json_t *ids)
{
    for (size_t i = 0; i < json_array_size(ids); i++) {
        const char *id = json_string_value(json_array_get(ids, i));
        const struct roster_member *m =
            id != NULL ? roster_find(group_roster(g), id) : NULL;

        if (m != NULL && group_note(g, "host", id) == NULL &&
            !movecmd_is_declined(g)) {
            group_set_note(g, "host", id, "named");
            warn(o, g, "possible_host", m->card.name,
                 mem_printf(_("%s's computer is always on, and %s could move "
                              "there from a laptop. Ask for 'host start' on "
                              "it; then you can move the group in one step."),
                            m->card.name, group_name(g)));
        }
    }
}

static void on_hosts(void *arg, int code, const char *text, json_t *result)
{
    struct hosts_call *call = arg;
    struct hostoffer *o = call->offer;
    struct group *g = code == 0 ? group_find_id(o->core, call->group) : NULL;
    const struct roster_member *m;
    char line[INVITATION_MAX], key[KEY_SIZE];
    bool is_current = g != NULL && text_equal(key_of(g, key), call->key);

    (void)text;
    free(call);
    if (!is_current || hosting_is_asking(o->hosting)) { /* its news ask again */
        return;
    }
    m = hostline_find(g, result, NULL, line);
    if (!json_is_true(json_object_get(result, "laptop")) &&
        !(meets_here(o, g) && o->has_battery)) {
        set_advice(o, g, NULL);
    } else if (m != NULL) {
        offer_move(o, g, m->card.name);
    } else if (could_host(o, g)) {
        suggest_hosting(o, g);
    } else {
        set_advice(o, g, NULL);
        name_candidates(o, g, json_object_get(result, "candidates"));
    }
}

void hostoffer_describe(const struct hostoffer *o, struct rows *rows)
{
    const struct group *g;
    size_t cursor = 0;

    while ((g = map_next(o->core->groups, &cursor, NULL, NULL)) != NULL) {
        const char *text = advice_for(o, g);

        if (text != NULL) {
            core_add_field(rows, "offer", _("Offer"), text);
            return;
        }
    }
}

/* ---- Asking -------------------------------------------------------------- */

/* NULL when this computer has no part in it. */
static json_t *params_for(const struct hostoffer *o, const struct group *g)
{
    const struct hostnews *n = hosting_news(o->hosting);
    json_t *params;
    char *offer;

    if (meets_here(o, g)) {
        return o->has_battery ? json_pack("{s:b}", "laptop", 1) : NULL;
    }
    if (!o->was_notified && !meets_at_member(o->core->session, g)) {
        return NULL;
    }
    if (!is_always_on(o)) {
        return group_me(g) != NULL && group_me(g)->role >= ROSTER_ADMIN
                   ? json_object()
                   : NULL;
    }
    offer = n != NULL ? hostline_sign(o->core, &n->line) : mem_strdup("");
    params =
        json_pack("{s:s,s:b}", "offer", offer, "candidate", could_host(o, g));
    free(offer);
    return params;
}

void hostoffer_look(struct hostoffer *o, struct group *g)
{
    struct session *s = o->core->session;
    struct hosts_call *call;
    json_t *params;

    if (s == NULL || hosting_is_asking(o->hosting)) {
        return;
    }
    params = session_is_in_at(s, group_pin(g)) ? params_for(o, g) : NULL;
    if (params == NULL) {
        set_advice(o, g, NULL);
        return;
    }
    call = mem_calloc(1, sizeof *call);
    call->offer = o;
    snprintf(call->group, sizeof call->group, "%s", group_id(g));
    (void)key_of(g, call->key);
    json_object_set_new(params, "group", json_string(group_roster(g)->name));
    session_call_to(s, group_pin(g), "group.hosts", params, on_hosts, call);
}

void hostoffer_refresh(struct hostoffer *o, const char *group)
{
    struct group *g;
    size_t cursor = 0;

    while ((g = map_next(o->core->groups, &cursor, NULL, NULL)) != NULL) {
        if (group == NULL ||
            (text_equal(group, group_name(g)) && advice_for(o, g) != NULL)) {
            hostoffer_look(o, g);
        }
    }
}

void hostoffer_notified(struct hostoffer *o)
{
    o->was_notified = true;
    hostoffer_refresh(o, NULL);
}

static void on_uptime(void *offer)
{
    hostoffer_refresh(offer, NULL);
}

struct hostoffer *hostoffer_new(struct core *c, const struct hosting *hosting)
{
    struct hostoffer *o = mem_calloc(1, sizeof *o);
    int64_t left = HOSTOFFER_UPTIME - read_number("/proc", "uptime");

    *o = (struct hostoffer){.core = c,
                            .hosting = hosting,
                            .has_battery = has_battery(),
                            .advice = map_new(),
                            .uptime = timer_new(c->loop, on_uptime, o)};
    if (left > 0 && !o->has_battery) {
        timer_start(o->uptime, (left + 1) * 1000);
    }
    return o;
}

void hostoffer_free(struct hostoffer *o)
{
    timer_free(o->uptime);
    map_free(o->advice, free);
    free(o);
}

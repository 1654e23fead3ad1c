/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/group/reach/reach_consent.h"

#include <stdio.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/group/history/group.h"
#include "engine/group/reach/reach_parts.h"
#include "engine/local/index/jsonrow.h"
#include "engine/local/profile/profile.h"
#include "net/relay.h"
#include "trust/card.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"

/* Its value is {group_id, user_id, giver}, or {answered}. */
static const char row_key[] = "relay-consent";

static json_t *load(struct core *c)
{
    return jsonrow_get(profile_db(c->profile), PROFILEDB_META, row_key, NULL);
}

static void store(struct core *c, json_t *row)
{
    jsonrow_put(profile_db(c->profile), PROFILEDB_META, row_key, row);
}

bool reach_consent_may_ask(struct core *c)
{
    json_t *row = load(c);
    bool is_answered = json_object_get(row, "answered") != NULL;

    json_decref(row);
    return !is_answered && relay_stats(c->reach->relay).rate == 0;
}

/* False when no question is open. One lapses when either of the two leaves. */
static bool word_question(struct core *c, char out[ERR_TEXT_MAX])
{
    json_t *row = load(c);
    const struct group *g = group_find_id(c, reach_json_text(row, "group_id"));
    const struct card *asker = reach_member(g, reach_json_text(row, "user_id"));
    const struct card *giver = reach_member(g, reach_json_text(row, "giver"));

    json_decref(row);
    if (asker == NULL || giver == NULL) {
        return false;
    }
    (void)snprintf(out, ERR_TEXT_MAX,
                   _("%s and %s cannot reach each other. Pass their encrypted "
                     "data on, at up to 1 MiB/s?"),
                   asker->name, giver->name);
    return true;
}

/* `only` NULL: all screens. */
static void tell_screens(struct core *c, const struct core_front *only,
                         enum notice_level level, const char *text)
{
    for (size_t i = 0; i < COMMAND_FRONTS_MAX; i++) {
        const struct core_front *f = &c->fronts[i];

        if (f->watch != 0 && (only == NULL || f == only)) {
            struct event *e = event_notice(level);

            e->request = f->watch;
            e->warning = mem_strdup("relay_wanted");
            e->text = mem_strdup(text);
            core_post(c, e);
        }
    }
}

void reach_consent_remind(struct core *c, uint64_t request)
{
    char text[ERR_TEXT_MAX];

    if (!word_question(c, text)) {
        return;
    }
    if (relay_stats(c->reach->relay).rate >
        0) { /* answered in the configuration file */
        store(c, json_pack("{s:b}", "answered", 1));
    } else if (request != 0 && core_is_of_screen(c, request)) {
        tell_screens(c, core_front(c, request), NOTICE_ASK, text);
    } else {
        core_warn(c, request, "relay_wanted", NULL, "%s", text);
    }
}

void reach_consent_ask(struct core *c, const struct group *g,
                       const char *asker_id, const char *giver_id)
{
    const struct card *asker = reach_member(g, asker_id);
    const struct card *giver = reach_member(g, giver_id);
    const char *me = profile_user_id(c->profile);
    char text[ERR_TEXT_MAX];

    if (asker == NULL || giver == NULL || text_equal(asker->id, me) ||
        text_equal(giver->id, me) || !reach_consent_may_ask(c) ||
        word_question(c, text)) {
        return;
    }
    store(c, json_pack("{s:s,s:s,s:s}", "group_id", group_id(g), "user_id",
                       asker->id, "giver", giver->id));
    if (word_question(c, text)) {
        core_warn(c, 0, "relay_wanted", NULL, "%s", text);
        tell_screens(c, NULL, NOTICE_ASK, text);
    }
}

void reach_consent_answer(struct core *c, uint64_t rate)
{
    char text[ERR_TEXT_MAX];

    if (word_question(c, text)) {
        tell_screens(c, NULL, NOTICE_DONE,
                     rate > 0 ? _("You relay for other members now")
                              : _("You do not relay for other members"));
    }
    store(c, json_pack("{s:b}", "answered", 1));
    relay_set_rate(c->reach->relay, rate);
}

void reach_consent_push(struct core *c, const struct group *g,
                        const char *method, json_t *params)
{
    const char *user_id = reach_json_text(params, "user_id");
    const struct card *member = reach_member(g, user_id);
    struct reach_outcome *o =
        map_get_text(c->reach->outcomes, reach_json_text(params, "key"));

    if (strcmp(method, "reach.wanted") == 0) {
        reach_consent_ask(c, g, user_id, reach_json_text(params, "giver"));
    } else if (o != NULL) {
        (void)snprintf(o->asked, sizeof o->asked, "%s",
                       member != NULL ? member->id : "");
    }
}

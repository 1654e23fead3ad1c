/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/recovery/recovery_server.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/session/entries.h"
#include "engine/core/state/core.h"
#include "engine/front/recovery/namelist.h"
#include "engine/group/history/group.h"
#include "engine/group/history/groupescrow.h"
#include "engine/group/history/route.h"
#include "engine/local/profile/profile.h"
#include "engine/peers/member/membership.h"
#include "engine/peers/server/server.h"
#include "engine/sync/lan/addressbook.h"
#include "engine/sync/lan/lan.h"
#include "engine/sync/lan/lanmsg.h"
#include "trust/escrow.h"
#include "trust/history.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/twin.h"

static void on_sent(void *arg, int code, const char *text, json_t *result)
{
    (void)arg;
    (void)code;
    (void)text;
    (void)result;
}

void recovery_server_serve(struct core *c, const char *pin)
{
    if (c->session != NULL) {
        session_call_all(c->session, pin, "recovery.serve", json_object(),
                         on_sent, NULL);
    }
}

/* Takes `answer`; NULL refuses. */
static void reply(struct core *c, const char *pin, json_t *params,
                  json_t *answer)
{
    session_call_all(c->session, pin, "recovery.reply",
                     json_pack("{s:I,s:o*}", "ticket",
                               (json_int_t)core_json_integer(params, "ticket"),
                               "answer", answer),
                     on_sent, NULL);
}

/* One group may know of a new password before another. */
static bool is_outdated(const struct core *c, const struct card *card)
{
    const struct group *g;
    size_t cursor = 0;

    while ((g = map_next(c->groups, &cursor, NULL, NULL)) != NULL) {
        const struct roster_member *m = roster_find(group_roster(g), card->id);

        if (m != NULL && m->card.number > card->number) {
            return true;
        }
    }
    return false;
}

/* `m` may be NULL. The membership lacks suspended keys. */
static bool may_recover(const struct core *c, const struct group *g,
                        const struct roster_member *m)
{
    return m != NULL && m->role >= ROSTER_ADMIN && !group_is_damaged(g) &&
           membership_find(group_membership(g), m->card.key) != NULL &&
           !is_outdated(c, &m->card);
}

/* ---- The account --------------------------------------------------------- */

static void add_salt(json_t *salts, const struct escrow *e)
{
    json_t *salt = json_pack("{s:s,s:s}", "pin", e->pin, "user", e->card.name);
    size_t i = 0;

    while (i < json_array_size(salts) &&
           !json_equal(json_array_get(salts, i), salt)) {
        i++;
    }
    if (i == json_array_size(salts) && i < ESCROW_NAMESAKES) {
        json_array_append(salts, salt);
    }
    json_decref(salt);
}

static json_t *find_escrow(const struct core *c, json_t *params)
{
    json_t *salts = json_array();
    const char *proven = NULL;
    const struct group *g;
    size_t cursor = 0;

    while ((g = map_next(c->groups, &cursor, NULL, NULL)) != NULL) {
        const struct roster_member *people[ESCROW_GROUP_MAX];
        size_t count = escrow_people(group_roster(g), people);

        for (size_t i = 0; i < count; i++) {
            const struct card *card = &people[i]->card;
            struct escrow e;
            const char *text =
                twin_equal(card->name, lanmsg_text(params, "user"))
                    ? groupescrow_get(g, card, &e)
                    : NULL;

            if (text != NULL && !route_is_open(c, group_name(g)) &&
                may_recover(c, g, people[i])) {
                add_salt(salts, &e);
                proven = escrow_fits(&e, lanmsg_text(params, "proof")) ? text
                                                                       : proven;
            }
        }
    }
    return json_pack("{s:o,s:s*}", "salts", salts, "escrow", proven);
}

void recovery_server_describe(struct core *c, struct rows *rows)
{
    struct namelist names = {.text = NULL};
    const struct group *g;
    size_t cursor = 0;
    char *text;

    while ((g = map_next(c->groups, &cursor, NULL, NULL)) != NULL) {
        const struct roster_member *people[ESCROW_GROUP_MAX];
        size_t count = escrow_people(group_roster(g), people);
        struct escrow e;

        for (size_t i = 0; i < count; i++) {
            if (groupescrow_get(g, &people[i]->card, &e) != NULL &&
                may_recover(c, g, people[i])) {
                namelist_add(&names, e.card.name);
            }
        }
    }
    text = namelist_take(&names);
    if (text != NULL) {
        core_add_field(rows, "can_help", _("Can help back in"), text);
    }
    free(text);
}

/* ---- The groups ---------------------------------------------------------- */

/* The caller, if this group (NULL allowed) is to be shown. */
static const struct roster_member *
stranded_admin(const struct core *c, const struct group *g, json_t *params)
{
    const struct roster_member *m =
        g != NULL ? roster_find_key(group_roster(g), lanmsg_text(params, "key"))
                  : NULL;

    return may_recover(c, g, m) && !route_is_open(c, group_name(g)) ? m : NULL;
}

static json_t *list_groups(const struct core *c, json_t *params)
{
    json_t *ids = json_array();
    const struct group *g;
    size_t cursor = 0;

    while (json_array_size(ids) < RECOVERY_SERVER_GROUPS_MAX &&
           (g = map_next(c->groups, &cursor, NULL, NULL)) != NULL) {
        if (stranded_admin(c, g, params) != NULL) {
            json_array_append_new(ids, json_string(group_id(g)));
        }
    }
    return json_pack("{s:o}", "groups", ids);
}

static char *statement(const char *pin, const char *head)
{
    return mem_printf("p2p helper 1\n%s\n%s\n", pin, head);
}

bool recovery_server_has_signed(const char *key, const char *pin,
                                const char *head, const char *signature)
{
    char *text = statement(pin, head);
    bool has = pubkey_check(key, text, strlen(text), signature);

    free(text);
    return has;
}

static void add_addresses(const struct group *g, bool are_open, json_t *peers)
{
    const struct roster *r = group_roster(g);
    struct addressbook_entry e;

    for (uint32_t i = 0; i < r->member_count &&
                         json_object_size(peers) < RECOVERY_SERVER_PEERS_MAX;
         i++) {
        const char *id = r->members[i].card.id;

        if (addressbook_get(g, id, &e) && (e.at.count > 0) == are_open) {
            const struct endpoint *at = are_open ? &e.at : &e.closed;
            json_t *list = json_array();

            for (size_t n = 0; n < at->count; n++) {
                json_array_append_new(list, json_string(at->addresses[n]));
            }
            json_object_set_new(peers, id, list);
        }
    }
}

static json_t *describe_group(const struct core *c, const char *pin,
                              const struct group *g)
{
    json_t *peers = json_object();
    char *text = statement(pin, group_roster(g)->head);
    char signature[PUBKEY_SIGNATURE_MAX];

    pubkey_sign(profile_key(c->profile), text, strlen(text), signature);
    free(text);
    add_addresses(g, true, peers);
    add_addresses(g, false, peers);
    return json_pack("{s:s,s:s,s:b,s:o,s:s,s:[i,i]}", "signature", signature,
                     "pin", group_pin(g), "hidden", group_is_hidden(g), "peers",
                     peers, "helper", group_me(g)->card.id, "ports",
                     server_port(c->server), lan_outside_port(c->lan));
}

static json_t *page_of_history(struct core *c, const char *pin, json_t *params)
{
    const struct group *g = group_find_id(c, lanmsg_text(params, "group_id"));
    const struct roster_member *m = stranded_admin(c, g, params);
    int64_t from = core_json_integer(params, "from");
    uint32_t count;
    json_t *page;

    if (m == NULL || from < 0 || from >= group_roster(g)->count) {
        return NULL;
    }
    count = group_roster(g)->count - (uint32_t)from;
    page = entries_pack(group_id(g), (uint32_t)from,
                        group_history(g)->entries + from, &count);
    json_object_set_new(page, "count", json_integer(group_roster(g)->count));
    if (from + count == group_roster(g)->count) {
        json_object_update_new(page, describe_group(c, pin, g));
        core_notice(c, NOTICE_DONE, group_name(g), NULL,
                    _("A computer with %s's key has fetched %s from you."),
                    m->card.name, group_name(g));
    }
    return page;
}

void recovery_server_answer(struct core *c, const char *pin, const char *method,
                            json_t *params)
{
    if (strcmp(method, "recovery.groups") == 0) {
        reply(c, pin, params, list_groups(c, params));
    } else if (strcmp(method, "recovery.entries") == 0) {
        reply(c, pin, params, page_of_history(c, pin, params));
    } else {
        reply(c, pin, params,
              strcmp(method, "recovery.escrow") == 0 ? find_escrow(c, params)
                                                     : NULL);
    }
}

/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/lan/trackerless_copy.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/group/history/group.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/peers/member/membership.h"
#include "engine/sync/lan/trackerless_hub.h"
#include "engine/sync/lan/lanmsg.h"
#include "engine/sync/lan/talk.h"
#include "net/loop.h"
#include "util/mem.h"

enum { TEXT_MAX = 64 /* longest string that is forwarded, in bytes */ };

void trackerless_copy_set_ops(struct lan *l,
                              const struct trackerless_copy_ops *ops)
{
    l->copy_ops = ops;
}

static bool is_in(const struct trackerless_conn *k, const struct group *g)
{
    return k->neighbour != NULL && neighbour_is_in(k->neighbour, g);
}

static const char *user_of(const struct trackerless_conn *k,
                           const struct group *g)
{
    return membership_find(group_membership(g), k->key)->id;
}

static bool has_all(const struct trackerless_conn *k, const char *hash)
{
    const struct catalog_offer *o = neighbour_offer(k->neighbour, hash);

    return o != NULL && o->has_all;
}

/* Add the peer's user id, computer id and computer name to `copy`. */
static json_t *describe(const struct trackerless_conn *k, const struct group *g,
                        json_t *copy)
{
    json_object_update(copy, k->computer);
    json_object_set_new(copy, "user_id", json_string(user_of(k, g)));
    return copy;
}

/* Copy the fields common to copy.ask and copy.confirm, and drop anything else
 * that the sender has added. */
static json_t *pack(json_t *params)
{
    static const char *const keys[] = {"group_id", "hash", "ticket", "waiter"};
    json_t *out = json_object();

    for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++) {
        if (strlen(lanmsg_text(params, keys[i])) <= TEXT_MAX) {
            json_object_set_new(out, keys[i],
                                json_string(lanmsg_text(params, keys[i])));
        }
    }
    return out;
}

static bool has_confirmed(json_t *params, const char *user_id,
                          const char *computer)
{
    char *key = mem_printf("%s%s", user_id, computer);
    bool is_known =
        json_object_get(json_object_get(params, "known"), key) != NULL;

    free(key);
    return is_known;
}

void trackerless_copy_ask(const struct lan *l, const struct group *g,
                          json_t *params)
{
    for (const struct trackerless_conn *k = l != NULL ? TAILQ_FIRST(&l->lines)
                                                      : NULL;
         k != NULL; k = TAILQ_NEXT(k, link)) {
        if (is_in(k, g) &&
            neighbour_has(k->neighbour, lanmsg_text(params, "hash"))) {
            json_t *question = json_pack("{s:s,s:s}", "group_id", group_id(g),
                                         "waiter", l->id);

            json_object_update(question, params);
            talk_notify(k->other.talk, "copy.ask", question);
        }
    }
}

void trackerless_copy_confirm(const struct lan *l, json_t *question)
{
    const struct trackerless_conn *k =
        trackerless_hub_find(l, (uint64_t)core_json_integer(question, "talk"));

    if (k != NULL) {
        talk_notify(k->other.talk, "copy.confirm", pack(question));
    }
}

static void hear_question(const struct trackerless_conn *from,
                          const struct group *g, json_t *params)
{
    struct core *c = from->lan->core;
    const char *hash = lanmsg_text(params, "hash");
    const struct index_row *own = index_active_hex(c->index, hash);
    const bool is_first_hand = json_object_get(params, "known") != NULL;
    const struct trackerless_conn *k;

    TAILQ_FOREACH(k, &from->lan->lines, link)
    {
        if (is_first_hand && k != from && is_in(k, g) && has_all(k, hash) &&
            !(k->is_by_beacon && from->is_by_beacon) &&
            !has_confirmed(params, user_of(k, g),
                           lanmsg_text(k->computer, "computer"))) {
            talk_notify(k->other.talk, "copy.ask", pack(params));
        }
    }
    if (own != NULL && group_find_id(c, own->group_id) == g &&
        !has_confirmed(params, profile_user_id(c->profile),
                       profile_computer(c->profile))) {
        json_t *question = pack(params);

        json_object_set_new(question, "talk",
                            json_integer((json_int_t)from->other.way.ticket));
        from->lan->copy_ops->on_asked(c, question);
        json_decref(question);
    }
}

/* Handle copy.confirm. One that has "user_id" was forwarded by a hub, and is
 * not forwarded again. */
static void hear_answer(const struct trackerless_conn *from,
                        const struct group *g, json_t *params)
{
    const struct lan *l = from->lan;
    const char *waiter = lanmsg_text(params, "waiter");
    const bool is_first_hand = json_object_get(params, "user_id") == NULL;
    json_t *answer =
        is_first_hand ? describe(from, g, pack(params)) : json_incref(params);
    const struct trackerless_conn *k;

    TAILQ_FOREACH(k, &l->lines, link)
    {
        if (is_first_hand && is_in(k, g) && strcmp(k->other.id, waiter) == 0) {
            talk_notify(k->other.talk, "copy.confirm", json_incref(answer));
        }
    }
    if (strcmp(l->id, waiter) == 0) {
        l->copy_ops->on_confirmed(l->core, answer);
    }
    json_decref(answer);
}

void trackerless_copy_hear(struct trackerless_conn *k, const char *method,
                           json_t *params)
{
    struct core *c = k->lan->core;
    const struct group *g = group_find_id(c, lanmsg_text(params, "group_id"));

    if (!is_in(k, g) ||
        !ratelimit_take(&k->copy_notices, 1, loop_now_ms(c->loop))) {
        return; /* dropping is safe: the waiter asks again */
    }
    if (strcmp(method, "copy.ask") == 0) {
        hear_question(k, g, params);
    } else if (strcmp(method, "copy.confirm") == 0) {
        hear_answer(k, g, params);
    }
}

/* Collect the seeders known through `k`. They are keyed by endpoint id, because
 * several hubs may report the same computer. */
static void add_holders(const struct trackerless_conn *k, const struct group *g,
                        const char *hash, json_t *by_id)
{
    const struct lanmsg_forwarded *f = neighbour_forwarded(k->neighbour, hash);

    if (has_all(k, hash)) {
        json_object_set_new(by_id, k->other.id, describe(k, g, json_object()));
    }
    for (size_t i = 0; f != NULL && i < f->count; i++) {
        const struct lanmsg_holder *h = &f->holders[i];

        if (h->has_all && json_object_get(by_id, h->id) == NULL) {
            json_object_set_new(by_id, h->id,
                                json_pack("{s:s}", "user_id", h->user_id));
        }
    }
}

json_t *trackerless_copy_list(const struct lan *l, const struct group *g,
                              const char *hash)
{
    json_t *by_id = json_object(), *copies = json_array(), *one;
    const char *id;

    for (const struct trackerless_conn *k = l != NULL ? TAILQ_FIRST(&l->lines)
                                                      : NULL;
         k != NULL; k = TAILQ_NEXT(k, link)) {
        if (is_in(k, g)) {
            add_holders(k, g, hash, by_id);
        }
    }
    json_object_foreach(by_id, id, one)
    {
        json_array_append(copies, one);
    }
    json_decref(by_id);
    return copies;
}

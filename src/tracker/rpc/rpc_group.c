/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/rpc/rpc_group.h"

#include <stdlib.h>
#include <string.h>

#include "crypto/pubkey.h"
#include "tracker/online/attempts.h"
#include "tracker/online/notify.h"
#include "tracker/rpc/call.h"
#include "tracker/rpc/rpc_peers.h"
#include "tracker/state/plan.h"
#include "tracker/state/plan_history.h"
#include "util/clock.h"
#include "util/mem.h"
#include "util/text.h"
#include "wire/jsonrpc.h"

enum {
    COMMON_MAX = 16,  /* groups in common that are named */
    OFFER_MAX = 1300, /* bytes of a tracker's line with its signature */
    OFFERS_MAX = 16,  /* in an answer */
};

/* ---- Asking to join ----- ------------------------------------------------ */

/* Submit a mutation with an optional text parameter. */
static int submit_with_text(struct call *c, struct mutation *mutation,
                            const char *name)
{
    const char *text = NULL;
    int rv = jsonrpc_get_text(c->params, name, false, PLAN_MESSAGE_MAX, &text,
                              &c->error);

    if (rv < 0) {
        mutation_free(mutation);
        return rv;
    }
    mutation->text = mem_strdup(text);
    return call_submit(c, mutation);
}

int rpc_group_join(struct call *c, json_t **result)
{
    const char *consent = NULL;
    struct mutation *mutation;
    int64_t wait;

    (void)result;
    if (jsonrpc_get_text(c->params, "consent", false, PUBKEY_SIGNATURE_MAX,
                         &consent, &c->error) < 0) {
        return c->error.code;
    }
    wait = attempts_join(c->rpc->attempts, c->session->user_id, clock_now_ms());
    if (wait > 0) {
        c->rpc->throttled++;
        return call_refuse_for_now(c, wait);
    }
    mutation = call_mutation(c);
    if (plan_history_consents(c->rpc->registry, mutation, consent)) {
        mutation->signature =
            mem_strdup(consent); /* else the plan says why not */
    }
    return submit_with_text(c, mutation, "message");
}

int rpc_group_leave(struct call *c, json_t **result)
{
    (void)result;
    return call_submit(c, call_mutation(c));
}

/* ---- Lists -------------------------------------------------------------- */

/* What a user may read beside his role: his own message, or why not. */
static const char *own_note(const struct rpc *r, const char *group_id,
                            const char *user_id, enum role role)
{
    if (role == ROLE_PENDING) {
        return registry_request(r->registry, group_id, user_id)->message;
    }
    if (role == ROLE_REJECTED) {
        return registry_rejection(r->registry, group_id, user_id)->reason;
    }
    return "";
}

static json_t *group_json(const struct call *c, const struct record_group *g,
                          enum role role)
{
    struct registry *r = c->rpc->registry;
    size_t requests = 0;
    json_t *one;

    if (role >= ROLE_ADMIN) {
        requests = registry_group_count(r, g->id, RECORD_REQUEST);
    }
    one = json_pack(
        "{s:s, s:s, s:s, s:s, s:s, s:I, s:I, s:I, s:I, s:I}", "group", g->name,
        "group_id", g->id, "owner", registry_member_name(r, g->id, g->owner_id),
        "role", role_word(role), "note",
        own_note(c->rpc, g->id, c->session->user_id, role), "members",
        (json_int_t)registry_group_count(r, g->id, RECORD_MEMBER), "online",
        (json_int_t)notify_online(c->rpc->notify, g->id), "items",
        (json_int_t)registry_group_count(r, g->id, RECORD_ITEM), "requests",
        (json_int_t)requests, "created", (json_int_t)g->created);
    if (role >= ROLE_READER) {
        json_object_set_new(one, "bytes",
                            json_integer(registry_group_bytes(r, g->id)));
        json_object_set_new(one, "hidden", json_boolean(g->is_hidden));
    }
    return one;
}

static void add_group(void *arg, const void *record)
{
    struct call_page *p = arg;
    const struct call *c = p->call;
    const struct record_group *g = record;
    enum role role =
        registry_role(c->rpc->registry, g->id, c->session->user_id);

    if (registry_is_shown(g, role)) {
        json_array_append_new(p->list, group_json(c, g, role));
    }
}

/* Those that the caller is in, or wants to be. */
static json_t *own_groups(struct call *c)
{
    const struct registry *r = c->rpc->registry;
    const char *user_id = c->session->user_id;
    struct call_page all = {c, json_array()};
    const struct record_request *q;
    const struct record_member *m;
    size_t cursor = 0;

    while ((m = registry_user_next(r, user_id, RECORD_MEMBER, &cursor))) {
        add_group(&all, registry_group(r, m->group_id));
    }
    cursor = 0;
    while ((q = registry_user_next(r, user_id, RECORD_REQUEST, &cursor))) {
        add_group(&all, registry_group(r, q->group_id));
    }
    return all.list;
}

int rpc_group_list(struct call *c, json_t **result)
{
    bool mine = false;

    if (jsonrpc_get_bool(c->params, "mine", &mine, &c->error) < 0) {
        return c->error.code;
    }
    /* On a home computer, the names of other groups are private. */
    if (mine || c->rpc->is_hosted) {
        *result = json_pack("{s:o}", "groups", own_groups(c));
        return 0;
    }
    return call_page(c, RECORD_GROUP, "groups", add_group, result);
}

/* Groups that who asks and who decides are both in. What else he is in is not
 * for the decider to know. */
static json_t *common_groups(const struct call *c, const char *user_id)
{
    const struct registry *r = c->rpc->registry;
    const struct record_member *m;
    json_t *names = json_array();
    size_t cursor = 0;

    while (json_array_size(names) < COMMON_MAX &&
           (m = registry_user_next(r, user_id, RECORD_MEMBER, &cursor))) {
        if (registry_member(r, m->group_id, c->session->user_id) != NULL) {
            json_array_append_new(
                names, json_string(registry_group(r, m->group_id)->name));
        }
    }
    return names;
}

static void add_requests(const struct call *c, const struct record_group *g,
                         json_t *list)
{
    const struct record_request *q;
    size_t cursor = 0;

    while ((q = registry_group_next(c->rpc->registry, g->id, RECORD_REQUEST,
                                    &cursor))) {
        const struct record_user *u =
            registry_user(c->rpc->registry, q->user_id);

        json_t *one =
            json_pack("{s:s, s:s, s:s, s:I, s:I, s:o}", "group", g->name,
                      "user", registry_user_name(c->rpc->registry, q->user_id),
                      "message", q->message, "time", (json_int_t)q->time,
                      "created", (json_int_t)(u == NULL ? 0 : u->created),
                      "common", common_groups(c, q->user_id));

        if (u != NULL) { /* what an entry needs */
            json_object_set_new(one, "card", json_string(u->card));
            json_object_set_new(one, "signature", json_string(u->signature));
            json_object_set_new(one, "consent", json_string(q->consent));
        }
        json_array_append_new(list, one);
    }
}

int rpc_group_requests(struct call *c, json_t **result)
{
    const struct registry *r = c->rpc->registry;
    const struct record_member *m;
    json_t *list = json_array();
    size_t cursor = 0;

    if (c->group != NULL) {
        add_requests(c, c->group, list);
    } else {
        while ((m = registry_user_next(r, c->session->user_id, RECORD_MEMBER,
                                       &cursor))) {
            if (m->role >= ROLE_ADMIN) {
                add_requests(c, registry_group(r, m->group_id), list);
            }
        }
    }
    *result = json_pack("{s:o}", "requests", list);
    return 0;
}

int rpc_group_members(struct call *c, json_t **result)
{
    const struct record_member *m;
    json_t *list = json_array();
    size_t cursor = 0;

    while ((m = registry_group_next(c->rpc->registry, c->group->id,
                                    RECORD_MEMBER, &cursor))) {
        json_array_append_new(list, notify_member(c->rpc->notify, m));
    }
    *result = json_pack("{s:o}", "members", list);
    return 0;
}

/* ---- Other hosts --------------------------------------------------------- */

static void add_offers(const struct call *c, json_t *offers, json_t *candidates)
{
    struct peers_walk all = {.rpc = c->rpc, .group_id = c->group->id};
    const struct client_session *s;

    while (json_object_size(offers) < OFFERS_MAX &&
           (s = rpc_peers_next(&all)) != NULL) {
        if (s->offer != NULL && s->offer[0] != '\0') {
            json_object_set_new(offers, s->user_id, json_string(s->offer));
        } else if (s->could_host && json_array_size(candidates) < OFFERS_MAX) {
            json_array_append_new(candidates, json_string(s->user_id));
        }
    }
}

/* In each group of the caller, since an offer is for all of them. */
static void tell_hosts_changed(const struct call *c, enum role least)
{
    static const char notice[] =
        "{\"jsonrpc\":\"2.0\",\"method\":\"group.hosts\",\"params\":{}}\n";
    const struct record_member *m;
    size_t cursor = 0;

    while ((m = registry_user_next(c->rpc->registry, c->session->user_id,
                                   RECORD_MEMBER, &cursor)) != NULL) {
        struct peers_walk all = {.rpc = c->rpc, .group_id = m->group_id};
        struct client_session *s;

        while ((s = rpc_peers_next(&all)) != NULL) {
            if (all.member->role >= least && s != c->session) {
                sessions_send(c->rpc->sessions, s, notice, strlen(notice));
            }
        }
    }
}

int rpc_group_hosts(struct call *c, json_t **result)
{
    struct rpc *r = c->rpc;
    struct client_session *s = c->session;
    const char *offer = NULL;
    bool is_laptop = false, could_host = s->could_host, is_news;
    json_t *offers, *candidates;

    if (jsonrpc_get_text(c->params, "offer", false, OFFER_MAX, &offer,
                         &c->error) < 0 ||
        jsonrpc_get_bool(c->params, "laptop", &is_laptop, &c->error) < 0 ||
        jsonrpc_get_bool(c->params, "candidate", &could_host, &c->error) < 0) {
        return c->error.code;
    }
    is_laptop = is_laptop && text_equal(s->user_id, r->owner);
    is_news = (is_laptop && !r->is_on_laptop) || could_host != s->could_host;
    r->is_on_laptop |= is_laptop;
    s->could_host = could_host;
    if (offer != NULL && !text_equal(offer, s->offer)) {
        mem_set_string(&s->offer, offer);
        is_news = true;
    }
    if (is_news && r->is_on_laptop &&
        ratelimit_take(&s->meets, RPC_PEERS_COST, clock_now_ms())) {
        tell_hosts_changed(c, is_laptop ? ROLE_READER : ROLE_ADMIN);
    }
    offers = json_object();
    candidates = json_array();
    if (c->role >= ROLE_ADMIN) {
        add_offers(c, offers, candidates);
    }
    *result = json_pack("{s:b, s:o, s:o}", "laptop", (int)r->is_on_laptop,
                        "offers", offers, "candidates", candidates);
    return 0;
}

/* ---- Rejecting - --------------------------------------------------------- */

/* A mutation about the user of parameter "user", or NULL and refused. */
static struct mutation *user_mutation(struct call *c)
{
    const struct record_user *u = call_user(c);
    struct mutation *mutation;

    if (u == NULL) {
        return NULL;
    }
    mutation = call_mutation(c);
    memcpy(mutation->user_id, u->id, sizeof(mutation->user_id));
    return mutation;
}

int rpc_group_reject(struct call *c, json_t **result)
{
    struct mutation *mutation = user_mutation(c);

    (void)result;
    return mutation == NULL ? c->error.code
                            : submit_with_text(c, mutation, "reason");
}

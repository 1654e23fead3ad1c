/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/rpc/rpc_escrow.h"

#include <stdlib.h>
#include <string.h>

#include "tracker/rpc/call.h"
#include "tracker/rpc/rpc_peers.h"
#include "trust/escrow.h"
#include "trust/roster.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"
#include "wire/jsonrpc.h"

struct escrow_key {
    char group_id[RECORD_ID], user_id[RECORD_ID];
};

struct kept_escrow {
    struct escrow_key at;
    char member_key[PUBKEY_SIZE];
    char *text;
    json_t *holders; /* user id -> true */
};

static void kept_free(void *kept)
{
    struct kept_escrow *k = kept;

    if (k != NULL) {
        json_decref(k->holders);
        free(k->text);
        free(k);
    }
}

static struct escrow_key key_of(const char *group_id, const char *user_id)
{
    struct escrow_key at;

    memcpy(at.group_id, group_id, RECORD_ID);
    memcpy(at.user_id, user_id, RECORD_ID);
    return at;
}

static bool is_valid(const struct rpc *r, const struct kept_escrow *k)
{
    const struct record_group *g = registry_group(r->registry, k->at.group_id);
    const struct roster_member *m = g != NULL && !g->roster->is_deleted
                                        ? roster_find(g->roster, k->at.user_id)
                                        : NULL;

    return m != NULL && m->role >= ROSTER_ADMIN &&
           strcmp(m->card.key, k->member_key) == 0;
}

static struct kept_escrow *find(const struct rpc *r, const char *group_id,
                                const char *user_id)
{
    struct escrow_key at = key_of(group_id, user_id);
    struct kept_escrow *k =
        r->escrows != NULL ? map_get(r->escrows, &at, sizeof at) : NULL;

    return k != NULL && is_valid(r, k) ? k : NULL;
}

/* Whenever their number has doubled, so that the cost is linear. */
static void sweep(struct rpc *r)
{
    struct map *old = r->escrows;
    struct kept_escrow *k;
    size_t cursor = 0;

    if (old != NULL && map_count(old) <= 2 * r->escrows_swept) {
        return;
    }
    r->escrows = map_new();
    while (old != NULL && (k = map_next(old, &cursor, NULL, NULL)) != NULL) {
        if (is_valid(r, k)) {
            map_put(r->escrows, &k->at, sizeof k->at, k);
        } else {
            kept_free(k);
        }
    }
    map_free(old, NULL);
    r->escrows_swept = map_count(r->escrows);
}

/* To one user, or (NULL) to the group. Takes `value`. */
static void push(const struct call *c, const char *user_id, const char *name,
                 json_t *value)
{
    struct peers_walk all = {.rpc = c->rpc, .group_id = c->group->id};
    struct client_session *s;
    size_t length;
    char *line = jsonrpc_write_notification(
        "group.escrows",
        json_pack("{s:s,s:o}", "group_id", c->group->id, name, value), &length);

    while ((s = rpc_peers_next(&all)) != NULL) {
        if (s->wants_escrows && s != c->session &&
            (user_id == NULL || strcmp(s->user_id, user_id) == 0)) {
            sessions_send(c->rpc->sessions, s, line, length);
        }
    }
    free(line);
}

/* NULL unless it is this person's. */
static struct kept_escrow *keep(const struct call *c, const struct card *of,
                                const char *text)
{
    struct kept_escrow *k;
    struct escrow e;

    if (!escrow_read(text, &e) || !escrow_is_of(&e, of)) {
        return NULL;
    }
    k = mem_calloc(1, sizeof *k);
    k->at = key_of(c->group->id, of->id);
    memcpy(k->member_key, of->key, sizeof k->member_key);
    k->text = mem_strdup(text);
    k->holders = json_object();
    sweep(c->rpc);
    kept_free(map_put(c->rpc->escrows, &k->at, sizeof k->at, k));
    push(c, NULL, "escrows", json_pack("{s:s}", of->id, text));
    return k;
}

/* Each signing gives another text. */
static bool is_equivalent(const struct kept_escrow *k, const struct card *of,
                          const char *text)
{
    struct escrow e;

    return text_equal(k->text, text) ||
           (escrow_parse(text, &e) && escrow_is_of(&e, of));
}

static void exchange(const struct call *c, const struct card *of,
                     json_t *result)
{
    const char *caller = c->session->user_id;
    const char *text = json_string_value(
        json_object_get(json_object_get(c->params, "escrows"), of->id));
    struct kept_escrow *k = find(c->rpc, c->group->id, of->id);

    k = k != NULL ? k : keep(c, of, text);
    if (k == NULL) {
        return;
    }
    if (strcmp(caller, of->id) == 0) {
        json_object_set_new(result, "holders", json_copy(k->holders));
    } else if (!is_equivalent(k, of, text)) {
        json_object_set_new(json_object_get(result, "escrows"), of->id,
                            json_string(k->text));
    } else if (json_object_get(k->holders, caller) == NULL) {
        json_object_set_new(k->holders, caller, json_true());
        push(c, of->id, "holders", json_pack("{s:b}", caller, true));
    }
}

int rpc_escrow_exchange(struct call *c, json_t **result)
{
    const struct roster_member *people[ESCROW_GROUP_MAX];
    size_t count = escrow_people(c->group->roster, people);

    c->session->wants_escrows = true;
    *result = json_pack("{s:{},s:{}}", "escrows", "holders");
    for (size_t i = 0; i < count; i++) {
        exchange(c, &people[i]->card, *result);
    }
    return 0;
}

const char *rpc_escrow_find(const struct rpc *r, const struct record_user *u)
{
    const struct record_member *m;
    size_t cursor = 0;

    while ((m = registry_user_next(r->registry, u->id, RECORD_MEMBER,
                                   &cursor)) != NULL) {
        const struct kept_escrow *k = find(r, m->group_id, u->id);

        if (k != NULL && strcmp(k->member_key, u->key) == 0) {
            return k->text;
        }
    }
    return NULL;
}

void rpc_escrow_close(struct rpc *r)
{
    map_free(r->escrows, kept_free);
    r->escrows = NULL;
}

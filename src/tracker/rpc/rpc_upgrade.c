/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/rpc/rpc_upgrade.h"

#include <stdlib.h>
#include <string.h>

#include "crypto/password.h"
#include "tracker/online/attempts.h"
#include "tracker/rpc/call.h"
#include "tracker/upgrade/olddb.h"
#include "trust/roster.h"
#include "util/clock.h"
#include "util/hex.h"
#include "util/mem.h"
#include "util/text.h"
#include "wire/jsonrpc.h"

static const char *field(const json_t *row, const char *key)
{
    const char *text = json_string_value(json_object_get(row, key));

    return text != NULL ? text : "";
}

/* ---- upgrade.claim ------------------------------------------------------- */

struct claim_check {
    struct worker_job job; /* first */
    struct call_later *later;
    char *user, *password, *host, *hash, *old_id;
    char new_id[RECORD_ID];
    bool is_right;
};

static void verify(struct worker_job *job)
{
    struct claim_check *k = (struct claim_check *)job;

    k->is_right = password_fits(k->password, k->hash);
}

static void on_verified(struct worker_job *job)
{
    struct claim_check *k = (struct claim_check *)job;
    struct rpc *r = k->later->rpc;
    struct err e = {0};

    if (job->is_canceled) {
        err_set(&e, P2P_EBUSY, "%s", err_text(P2P_EBUSY));
    } else if (!k->is_right || registry_user_twin(r->registry, k->user)) {
        r->login_failures++;
        err_set(&e, P2P_EAUTH, "%s", err_text(P2P_EAUTH));
    } else {
        attempts_login_was_right(r->attempts, k->user, k->host, clock_now_ms());
        olddb_claim(r->old, k->old_id, k->new_id, &e);
    }
    if (e.code < 0) {
        call_later_error(k->later, e.code, e.text, 0);
    } else {
        call_later_result(k->later, json_object());
    }
    mem_free_secret(k->password);
    free(k->user);
    free(k->host);
    free(k->hash);
    free(k->old_id);
    free(k);
}

static int check_password(struct call *c, const char *user, const json_t *old)
{
    const char *password = NULL;
    uint8_t id[(RECORD_ID - 1) / 2];
    struct claim_check *k;
    int64_t wait;

    if (jsonrpc_get_text(c->params, "password", true, PASSWORD_MAX, &password,
                         &c->error) < 0 ||
        jsonrpc_get_hex(c->params, "user_id", id, sizeof id, &c->error) < 0) {
        return c->error.code;
    }
    wait = attempts_login(c->rpc->attempts, user, c->session->host,
                          clock_now_ms());
    if (wait > 0) {
        c->rpc->throttled++;
        return call_refuse_for_now(c, wait);
    }
    k = mem_alloc(sizeof *k);
    *k = (struct claim_check){
        .job = {.work = verify, .done = on_verified, .session = c->session->id},
        .later = call_defer(c),
        .user = mem_strdup(user),
        .password = mem_strdup(password),
        .host = mem_strdup(c->session->host),
        .hash = mem_strdup(field(old, "password")),
        .old_id = mem_strdup(field(old, "id")),
    };
    hex_encode(id, sizeof id, k->new_id);
    if (worker_submit(c->rpc->checker, &k->job) < 0) {
        k->job.is_canceled = true;
        on_verified(&k->job);
    }
    return CALL_LATER;
}

/* Without a password it only tells whether one is worth sending. */
int rpc_upgrade_claim(struct call *c, json_t **result)
{
    const char *user = NULL;
    json_t *rows;
    int rv = jsonrpc_get_text(c->params, "user", true, TEXT_NAME_MAX, &user,
                              &c->error);

    if (rv < 0) {
        return rv;
    }
    rows = olddb_awaited(c->rpc->old, c->rpc->registry, user);
    if (*field(json_array_get(rows, 0), "password") == '\0') {
        rv = call_refuse(c, P2P_ENOENT, "no such user");
    } else if (json_object_get(c->params, "password") != NULL) {
        rv = check_password(c, user, json_array_get(rows, 0));
    } else {
        *result = json_object();
    }
    json_decref(rows);
    return rv;
}

/* ---- upgrade.groups ------------------------------------------------------ */

/* The account that has claimed the old one of this member, or NULL. */
static const struct record_user *heir_of(struct rpc *r, const json_t *member)
{
    const struct record_user *u =
        registry_user_twin(r->registry, field(member, "user"));
    char old_id[RECORD_ID];

    return u != NULL && olddb_predecessor(r->old, u, old_id) &&
                   strcmp(old_id, field(member, "old_user_id")) == 0
               ? u
               : NULL;
}

/* Tell those who wait for the group, and add the requests of who has asked. */
static void visit_members(struct rpc *r, const struct record_group *g,
                          json_t *members, bool is_news)
{
    static const char notice[] =
        "{\"jsonrpc\":\"2.0\",\"method\":\"upgrade.changed\",\"params\":{}}\n";

    for (size_t n = 0; n < json_array_size(members); n++) {
        json_t *member = json_array_get(members, n);
        const struct record_user *u = heir_of(r, member);
        const struct record_request *q =
            u != NULL ? registry_request(r->registry, g->id, u->id) : NULL;

        if (u != NULL) {
            json_object_set_new(member, "user_id", json_string(u->id));
        }
        if (q != NULL) {
            json_object_set_new(
                member, "request",
                json_pack("[s,s,s]", u->card, u->signature, q->consent));
        } else if (u != NULL && is_news) {
            sessions_send_user(r->sessions, u->id, notice, strlen(notice));
        }
    }
}

static bool describe(struct rpc *r, json_t *one, const char *user_id)
{
    const char *old_id = field(one, "old_group_id");
    const struct record_group *g = olddb_successor(r->old, r->registry, old_id);
    bool decides = roster_role_from(field(one, "role")) >= ROSTER_ADMIN;
    bool is_news = g != NULL && olddb_is_news(r->old, old_id);
    json_t *members =
        decides || is_news ? olddb_members(r->old, old_id) : json_array();

    if (members == NULL) {
        return false;
    }
    if (g != NULL) {
        visit_members(r, g, members, is_news);
        json_object_set_new(one, "first_entry", json_string(g->roster->group));
        json_object_set_new(one, "may_ask",
                            json_boolean(!g->roster->is_deleted &&
                                         roster_left(g->roster, user_id) == 0 &&
                                         registry_role(r->registry, g->id,
                                                       user_id) == ROLE_NONE));
    }
    if (g == NULL && text_equal(field(one, "role"), "owner")) {
        json_object_set_new(one, "items", olddb_items(r->old, old_id));
    }
    /* A former admin sees requests only as long as he is one. */
    if (decides && g != NULL &&
        registry_role(r->registry, g->id, user_id) < ROLE_ADMIN) {
        for (size_t n = 0; n < json_array_size(members); n++) {
            json_object_del(json_array_get(members, n), "request");
        }
    }
    if (decides) {
        json_object_set(one, "members", members);
    }
    json_decref(members);
    return true;
}

int rpc_upgrade_groups(struct call *c, json_t **result)
{
    struct rpc *r = c->rpc;
    const char *user_id = c->session->user_id;
    char old_id[RECORD_ID];
    json_t *groups;
    bool is_whole;

    if (!olddb_predecessor(r->old, registry_user(r->registry, user_id),
                           old_id)) {
        return call_refuse(c, P2P_ENOENT, "no such user");
    }
    olddb_drop_password(r->old, old_id);
    groups = olddb_groups(r->old, old_id);
    is_whole = groups != NULL;
    for (size_t n = 0; is_whole && n < json_array_size(groups); n++) {
        is_whole = describe(r, json_array_get(groups, n), user_id);
    }
    if (!is_whole) {
        json_decref(groups);
        return call_refuse(c, P2P_EIO, "%s", err_text(P2P_EIO));
    }
    *result = json_pack("{s:s, s:o}", "old_user_id", old_id, "groups", groups);
    return 0;
}

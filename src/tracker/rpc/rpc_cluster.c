/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/rpc/rpc_cluster.h"

#include <stdlib.h>
#include <string.h>

#include "crypto/sha256.h"
#include "tracker/cluster/charter.h"
#include "tracker/cluster/cluster.h"
#include "tracker/cluster/outage.h"
#include "tracker/rpc/call.h"
#include "tracker/rpc/rpc_version.h"
#include "util/hex.h"
#include "util/log.h"
#include "util/mem.h"
#include "util/package.h"
#include "wire/jsonrpc.h"

static void put_version(json_t *o, const struct replica_member *m)
{
    json_t *abilities = m->is_too_old ? json_array() : rpc_version_abilities();
    char version[PACKAGE_VERSION_SIZE];

    json_object_update_new(
        o, json_pack("{s:s, s:o, s:b}", "version",
                     package_format_version(m->version, version), "abilities",
                     abilities, "needs_upgrade", m->needs_upgrade));
}

static json_t *member_json(const struct replica_member *m)
{
    json_t *o = json_pack("{s:s, s:s, s:b}", "address", m->address, "role",
                          m->role, "self", m->is_self);

    if (m->version != 0) {
        put_version(o, m);
    }
    if (m->is_up) {
        json_object_update_new(o, json_pack("{s:I, s:I, s:I, s:I}", "applied",
                                            (json_int_t)m->applied, "behind",
                                            (json_int_t)m->lag, "sessions",
                                            (json_int_t)m->sessions, "delay_ms",
                                            (json_int_t)m->delay_ms));
    }
    return o;
}

void rpc_cluster_describe(const struct rpc *r, json_t *status)
{
    struct cluster_status all;
    const struct replica_status *s = &all.replica;
    json_t *members;

    if (r->cluster == NULL) {
        return;
    }
    cluster_status(r->cluster, &all);
    members = json_array();
    for (size_t i = 0; i < s->count; i++) {
        json_array_append_new(members, member_json(&s->members[i]));
    }
    json_object_update_new(
        status,
        json_pack("{s:s, s:s*, s:b, s:I, s:I, s:I, s:I, s:I, s:o}", "role",
                  s->role, "leader", s->leader, "writable", s->problem == NULL,
                  "term", (json_int_t)s->term, "log_index",
                  (json_int_t)s->applied, "applied", (json_int_t)s->applied,
                  "behind", (json_int_t)s->lag, "elections",
                  (json_int_t)s->elections, "members", members));
    json_object_set_new(status, "common_abilities", rpc_version_abilities());
}

void rpc_cluster_advise(const struct rpc *r, json_t *status)
{
    struct cluster_status s;
    char *advice;

    if (r->cluster != NULL) {
        cluster_status(r->cluster, &s);
        advice = outage_advice(&s.replica, r->data_dir);
        json_object_set_new(status, "advice", json_string(advice));
        free(advice);
    }
}

void rpc_cluster_explain_empty(const struct rpc *r, struct err *e)
{
    struct cluster_status s;
    char *missing;

    cluster_status(r->cluster, &s);
    missing = outage_members(&s.replica);
    if (s.replica.is_founding) {
        err_set(e, P2P_ENOMAJORITY, "the new cluster waits for %s to start",
                missing);
    } else {
        err_set(e, P2P_ENOMAJORITY,
                "this tracker is no member of a working cluster now");
    }
    free(missing);
}

void rpc_cluster_introduce(const struct rpc *r, json_t *hello)
{
    struct cluster_status s;
    json_t *others;

    if (r->cluster == NULL) {
        return;
    }
    cluster_status(r->cluster, &s);
    others = json_array();
    for (size_t i = 0; i < s.replica.count; i++) {
        if (!s.replica.members[i].is_self) {
            json_array_append_new(others,
                                  json_string(s.replica.members[i].address));
        }
    }
    json_object_update_new(
        hello, json_pack("{s:s, s:o, s:b}", "member", s.address, "others",
                         others, "writable", s.replica.problem == NULL));
}

void rpc_cluster_say_stale(const struct rpc *r, struct client_session *s)
{
    struct cluster_status status;
    size_t length;
    char *line;

    if (s->is_operator) {
        return;
    }
    cluster_status(r->cluster, &status);
    line = jsonrpc_write_notification(
        "server.stale",
        json_pack("{s:o}", "age",
                  status.age_ms < 0 ? json_null()
                                    : json_integer(status.age_ms / 1000)),
        &length);
    sessions_send_take(r->sessions, s, line, length);
}

/* ---- Operators ---------------------------------------------------------- */

int rpc_cluster_state_hash(struct call *c, json_t **result)
{
    uint8_t hash[SHA256_SIZE];
    char hex[RECORD_HASH];

    registry_hash(c->rpc->registry, hash);
    hex_encode(hash, sizeof(hash), hex);
    *result = json_pack("{s:s, s:I}", "hash", hex, "applied",
                        (json_int_t)ledger_stats(c->rpc->ledger)->applied);
    return 0;
}

static int check_cluster(struct call *c)
{
    return c->rpc->cluster != NULL
               ? 0
               : call_refuse(c, P2P_ENOTSUP,
                             "this tracker stands alone; new-cluster makes it "
                             "the first member of a cluster");
}

/* Parameter "address" becomes the first of the charter. */
static int get_address(struct call *c, struct charter *out)
{
    const char *address = NULL;

    if (check_cluster(c) < 0 ||
        jsonrpc_get_text(c->params, "address", true, RAFTLOG_ADDRESS, &address,
                         &c->error) < 0) {
        return c->error.code;
    }
    return charter_add(out, address, &c->error);
}

int rpc_cluster_add(struct call *c, json_t **result)
{
    struct charter charter = {0};
    struct cluster_status s;
    char *line = NULL;
    int rv = get_address(c, &charter);

    if (rv < 0) {
        return rv;
    }
    cluster_status(c->rpc->cluster, &s);
    for (size_t i = 0; rv == 0 && i < s.replica.count; i++) {
        const struct replica_member *m = &s.replica.members[i];

        if (m->is_up || strcmp(m->address, charter.addresses[0]) != 0) {
            rv = charter_add(&charter, m->address, &c->error);
        }
    }
    if (rv == 0) {
        rv = charter_make_line(&charter, c->rpc->data_dir, &line, &c->error);
    }
    if (rv == 0) {
        *result = json_pack("{s:s}", "line", line);
    }
    mem_free_secret(line);
    charter_close(&charter);
    return rv;
}

static void on_changed(void *arg, int code, const char *outcome,
                       const char *text)
{
    (void)outcome;
    if (code < 0) {
        call_later_error(arg, code, text, 0);
    } else {
        call_later_result(arg, json_object());
    }
}

int rpc_cluster_flush(struct call *c, json_t **result)
{
    const char *problem = ledger_problem(c->rpc->ledger);

    (void)result;
    if (c->rpc->copies != NULL) {
        c->rpc->flush_copies(c->rpc->copies);
    }
    if (problem != NULL) {
        return call_refuse(c, P2P_EIO, "%s", problem);
    }
    ledger_catch_up(c->rpc->ledger, on_changed, call_defer(c));
    return CALL_LATER;
}

int rpc_cluster_remove(struct call *c, json_t **result)
{
    struct charter charter = {0};

    (void)result;
    if (get_address(c, &charter) < 0) {
        return c->error.code;
    }
    log_info("operator", "remove-member %s", charter.addresses[0]);
    cluster_remove(c->rpc->cluster, charter.addresses[0], on_changed,
                   call_defer(c));
    return CALL_LATER;
}

int rpc_cluster_promote(struct call *c, json_t **result)
{
    (void)result;
    if (check_cluster(c) < 0) {
        return c->error.code;
    }
    log_info("operator", "promote");
    cluster_remove(c->rpc->cluster, NULL, on_changed, call_defer(c));
    return CALL_LATER;
}

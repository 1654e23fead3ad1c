/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/rpc/rpc_status.h"

#include "tracker/cluster/cluster.h"
#include "tracker/online/swarmdb.h"
#include "tracker/rpc/call.h"
#include "tracker/rpc/rpc_card.h"
#include "tracker/rpc/rpc_cluster.h"
#include "tracker/rpc/rpc_version.h"
#include "tracker/store/store.h"
#include "util/clock.h"
#include "wire/jsonrpc.h"
#include "wire/protocol.h"

static void put(json_t *o, const char *key, uint64_t value)
{
    json_object_set_new(o, key, json_integer((json_int_t)value));
}

static void put_state(json_t *o, const struct rpc *r)
{
    const struct registry *g = r->registry;

    put(o, "users", registry_count(g, RECORD_USER));
    put(o, "users_online", sessions_users(r->sessions));
    put(o, "groups", registry_count(g, RECORD_GROUP));
    put(o, "items", registry_count(g, RECORD_ITEM));
    put(o, "item_bytes", registry_item_bytes(g));
    put(o, "join_requests", registry_count(g, RECORD_REQUEST));
    put(o, "swarms", swarmdb_swarm_count(r->swarmdb));
    put(o, "peers", swarmdb_peer_count(r->swarmdb));
    put(o, "sessions", sessions_count(r->sessions));
    put(o, "database_bytes", store_size(r->store));
}

static void put_load(json_t *o, const struct rpc *r)
{
    struct meter_report report;
    json_t *list = json_array();
    size_t i;

    meter_read(&r->meter, clock_now_ms(), &report);
    for (i = 0; i < METER_SLOTS; i++) {
        json_array_append_new(list, json_integer(report.requests[i]));
    }
    json_object_set_new(o, "requests", list);
    put(o, "refused", report.refused);
    if (report.median_us >= 0) {
        put(o, "latency_median_us", (uint64_t)report.median_us);
        put(o, "latency_slow_us", (uint64_t)report.slow_us);
    }
}

const char *rpc_status_problem(const struct rpc *r)
{
    struct cluster_status s;

    if (r->cluster == NULL || ledger_problem(r->ledger) != NULL) {
        return ledger_problem(r->ledger);
    }
    cluster_status(r->cluster, &s);
    return s.replica.problem;
}

json_t *rpc_status(const struct rpc *r)
{
    json_t *o =
        json_pack("{s:s, s:s, s:I, s:I, s:I}", "role", "alone", "version",
                  PACKAGE_VERSION, "time", (json_int_t)clock_wall(), "uptime",
                  (json_int_t)((clock_now_ms() - r->started_ms) / 1000),
                  "cert_until", (json_int_t)r->cert_until);

    put(o, "applied", ledger_stats(r->ledger)->applied);
    json_object_set_new(o, "writable",
                        json_boolean(ledger_problem(r->ledger) == NULL));
    json_object_set_new(o, "sign_up",
                        json_string(r->is_sign_up_closed ? "closed" : "open"));
    json_object_set_new(o, "abilities", rpc_version_abilities());
    put_state(o, r);
    put_load(o, r);
    rpc_cluster_describe(r, o);
    return o;
}

int rpc_server_status(struct call *c, json_t **result)
{
    *result = rpc_status(c->rpc);
    if (c->session->is_operator) {
        json_object_set_new(*result, "problem",
                            json_string(rpc_status_problem(c->rpc)));
        rpc_cluster_advise(c->rpc, *result);
    }
    return 0;
}

int rpc_server_hello(struct call *c, json_t **result)
{
    const char *host = NULL;

    if (protocol_is_too_new(c->params)) {
        return rpc_version_too_old(&c->error);
    }
    if (protocol_is_too_old(c->params)) {
        return rpc_version_refuse_client(c);
    }
    if (jsonrpc_get_text(c->params, "host", false, PLACE_TEXT_MAX, &host,
                         &c->error) < 0) {
        return c->error.code;
    }
    if (host != NULL) {
        place_reader_set_tracker(&c->session->reader, host);
    }
    *result = json_pack("{s:s, s:s, s:i, s:I, s:s, s:s}", "name", "p2p-tracker",
                        "version", PACKAGE_VERSION, "protocol", PROTOCOL_NUMBER,
                        "time", (json_int_t)clock_wall(), "tracker",
                        c->rpc->pin, "address", c->session->address);
    json_object_set_new(*result, "abilities", rpc_version_abilities());
    rpc_cluster_introduce(c->rpc, *result);
    if (rpc_card_greet(c->rpc, c->session)) {
        if (registry_user(c->rpc->registry, c->session->user_id)
                ->box_spare.size == 0) {
            json_object_set_new(*result, "lacks_spare", json_true());
        }
        const struct record_user *owner =
            c->rpc->owner != NULL
                ? registry_user(c->rpc->registry, c->rpc->owner)
                : NULL;

        if (owner != NULL) {
            json_object_set_new(*result, "owner", json_string(owner->name));
        }
        json_object_set_new(*result, "user", json_string(c->session->user));
        json_object_set_new(*result, "user_id",
                            json_string(c->session->user_id));
    }
    return 0;
}

int rpc_server_ping(struct call *c, json_t **result)
{
    *result = json_pack("{s:I}", "time", (json_int_t)clock_wall());
    rpc_cluster_introduce(c->rpc, *result);
    return 0;
}

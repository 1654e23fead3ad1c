/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/rpc/rpc.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "tracker/cluster/cluster.h"
#include "tracker/online/swarmdb.h"
#include "tracker/rpc/call.h"
#include "tracker/rpc/rpc_card.h"
#include "tracker/rpc/rpc_certificate.h"
#include "tracker/rpc/rpc_cluster.h"
#include "tracker/rpc/rpc_computer.h"
#include "tracker/rpc/rpc_copy.h"
#include "tracker/rpc/rpc_escrow.h"
#include "tracker/rpc/rpc_group.h"
#include "tracker/rpc/rpc_history.h"
#include "tracker/rpc/rpc_item.h"
#include "tracker/rpc/rpc_operator.h"
#include "tracker/rpc/rpc_names.h"
#include "tracker/rpc/rpc_peers.h"
#include "tracker/rpc/rpc_reach.h"
#include "tracker/rpc/rpc_recovery.h"
#include "tracker/rpc/rpc_status.h"
#include "tracker/rpc/rpc_swarm.h"
#include "tracker/rpc/rpc_upgrade.h"
#include "tracker/rpc/rpc_version.h"
#include "tracker/rpc/rpc_write.h"
#include "tracker/store/worker.h"
#include "util/buf.h"
#include "util/clock.h"
#include "util/hex.h"
#include "util/log.h"
#include "util/mem.h"
#include "util/text.h"
#include "wire/jsonrpc.h"

enum { OP_SIZE = 16, CALL_REPEATED = 2, METHOD_WITHIN = 512 };

struct method {
    struct rpc_rule rule;
    int (*handle)(struct call *c, json_t **result);
    /* Does on any thread what takes long in a long line; may be NULL. */
    void (*draft)(json_t *params, struct call_draft *draft);
};

#define READ(name, scope, role, handle)                                      \
    {                                                                        \
        {name, RPC_##scope, ROLE_##role, MUTATION_NONE, false}, handle, NULL \
    }
#define WRITE(name, scope, role, mutation, handle)                           \
    {                                                                        \
        {name, RPC_##scope, ROLE_##role, MUTATION_##mutation, true}, handle, \
            NULL                                                             \
    }

#define OPERATE(name, mutation, handle)                                      \
    {                                                                        \
        {name, RPC_OPERATOR, ROLE_NONE, MUTATION_##mutation, false}, handle, \
            NULL                                                             \
    }

static const struct method methods[] = {
    READ("server.hello", ANY, NONE, rpc_server_hello),
    READ("server.ping", ANY, NONE, rpc_server_ping),
    READ("server.status", USER, NONE, rpc_server_status),
    {{"account.put", RPC_ANY, ROLE_NONE, MUTATION_CARD, false},
     rpc_card_put,
     NULL},
    READ("account.get", ANY, NONE, rpc_card_get),
    READ("account.card", ANY, NONE, rpc_card_show),
    READ("account.sessions", USER, NONE, rpc_computer_sessions),
    READ("account.computer", USER, NONE, rpc_computer_hello),
    READ("account.revoke", USER, NONE, rpc_computer_revoke),
    READ("account.receipt", ANY, NONE, rpc_computer_receipt),
    READ("account.whoami", USER, NONE, rpc_card_whoami),
    WRITE("group.write", USER, NONE, WRITE, rpc_write_entries),
    WRITE("group.settle", USER, NONE, WRITE, rpc_write_settle),
    READ("group.entries", ANY, NONE, rpc_history_entries),
    READ("group.list", USER, NONE, rpc_group_list),
    WRITE("group.join", GROUP, NONE, JOIN, rpc_group_join),
    READ("group.requests", GROUP_OPTIONAL, ADMIN, rpc_group_requests),
    WRITE("group.reject", GROUP, ADMIN, REJECT, rpc_group_reject),
    WRITE("group.leave", GROUP, PENDING, LEAVE, rpc_group_leave),
    READ("group.members", GROUP, READER, rpc_group_members),
    READ("group.hosts", GROUP, READER, rpc_group_hosts),
    READ("group.certificate", GROUP, READER, rpc_certificate_get),
    WRITE("group.certify", GROUP, READER, CERTIFY, rpc_certificate_put),
    {{"item.publish", RPC_GROUP, ROLE_MEMBER, MUTATION_PUBLISH, true},
     rpc_item_publish,
     rpc_item_draft},
    WRITE("item.sign", ITEM, MEMBER, SIGN, rpc_item_sign),
    {{"item.put_part", RPC_GROUP, ROLE_MEMBER, MUTATION_PUT_PART, true},
     rpc_item_put_part,
     rpc_item_draft_part},
    /* Each of its writes has an op, and the rule of its mutation. */
    READ("item.batch", GROUP, READER, rpc_item_batch),
    READ("item.list", GROUP, READER, rpc_item_list),
    READ("item.get", ITEM_OR_NAME, READER, rpc_item_get),
    READ("item.get_part", ITEM, READER, rpc_item_get_part),
    READ("item.withdrawn", GROUP, READER, rpc_item_withdrawn),
    WRITE("item.unpublish", GROUP, READER, UNPUBLISH, rpc_item_unpublish),
    OPERATE("operator.accounts", NONE, rpc_operator_accounts),
    OPERATE("operator.groups", NONE, rpc_operator_groups),
    OPERATE("operator.lock_account", LOCK, rpc_operator_account),
    OPERATE("operator.unlock_account", UNLOCK, rpc_operator_account),
    OPERATE("operator.delete_account", USER_DELETE, rpc_operator_account),
    OPERATE("operator.delete_group", GROUP_DROP, rpc_operator_group),
    OPERATE("operator.set_quota", QUOTA, rpc_operator_quota),
    OPERATE("operator.state_hash", NONE, rpc_cluster_state_hash),
    OPERATE("operator.flush", NONE, rpc_cluster_flush),
    OPERATE("operator.status", NONE, rpc_server_status),
    OPERATE("operator.add_member", NONE, rpc_cluster_add),
    OPERATE("operator.remove_member", NONE, rpc_cluster_remove),
    OPERATE("operator.promote", NONE, rpc_cluster_promote),
    READ("group.peers", GROUP, READER, rpc_peers_list),
    READ("group.names", GROUP, READER, rpc_names_exchange),
    /* Checks the group of each of its items. */
    READ("swarm.announce", USER, NONE, rpc_swarm_announce),
    READ("swarm.peers", ITEM, READER, rpc_swarm_peers),
    READ("swarm.locate", ITEM, READER, rpc_swarm_locate),
    READ("swarm.have", ITEM, READER, rpc_swarm_have),
    READ("swarm.leave", ITEM, READER, rpc_swarm_leave),
    READ("copy.list", GROUP, READER, rpc_copy_list),
    READ("copy.settle", USER, NONE, rpc_copy_settle),
    READ("copy.ask", ITEM, READER, rpc_copy_ask),
    READ("copy.confirm", ITEM, READER, rpc_copy_confirm),
    READ("reach.test", USER, NONE, rpc_reach_test),
    READ("reach.meet", GROUP, READER, rpc_reach_meet),
    READ("reach.relay", GROUP, READER, rpc_reach_relay),
    READ("group.escrows", GROUP, READER, rpc_escrow_exchange),
    READ("recovery.escrow", ANY, NONE, rpc_recovery_escrow),
    READ("recovery.groups", USER, NONE, rpc_recovery_groups),
    READ("recovery.entries", USER, NONE, rpc_recovery_entries),
    READ("recovery.serve", USER, NONE, rpc_recovery_serve),
    READ("recovery.reply", USER, NONE, rpc_recovery_reply),
    READ("upgrade.claim", ANY, NONE, rpc_upgrade_claim),
    READ("upgrade.groups", USER, NONE, rpc_upgrade_groups),
};

enum { METHODS = sizeof(methods) / sizeof(methods[0]) };

const struct rpc_rule *rpc_rule(size_t n)
{
    return n < METHODS ? &methods[n].rule : NULL;
}

static const struct method *find_method(const char *name)
{
    size_t i;

    for (i = 0; i < METHODS; i++) {
        if (strcmp(methods[i].rule.method, name) == 0) {
            return &methods[i];
        }
    }
    return NULL;
}

/* ---- Rules -------------------------------------------------------------- */

/* The login lasts as long as the account has the session's key. */
static int check_login(struct call *c)
{
    const struct client_session *s = c->session;

    if (!s->is_logged_in || !rpc_card_has_key(c->rpc, s)) {
        return call_refuse(c, P2P_ENOTLOGIN, "%s", err_text(P2P_ENOTLOGIN));
    }
    return 0;
}

static int check_group(struct call *c, enum role least)
{
    const char *name = NULL;
    int rv = jsonrpc_get_text(c->params, "group", true, TEXT_NAME_MAX, &name,
                              &c->error);

    if (rv < 0) {
        return rv;
    }
    c->group =
        registry_group_meant(c->rpc->registry, name, c->session->user_id);
    if (c->group == NULL) {
        return call_refuse(c, P2P_ENOENT, "no such group");
    }
    c->role =
        registry_role(c->rpc->registry, c->group->id, c->session->user_id);
    if (!registry_is_shown(c->group, c->role)) {
        return call_refuse(c, P2P_ENOENT, "no such group");
    }
    if (c->role < least) {
        return call_refuse(c, P2P_EACCES, "%s", err_text(P2P_EACCES));
    }
    return 0;
}

static int check_item(struct call *c, enum role least)
{
    uint8_t hash[SWARMDB_HASH];
    char hex[RECORD_HASH];
    int rv = jsonrpc_get_hex(c->params, "hash", hash, sizeof(hash), &c->error);

    if (rv < 0) {
        return rv;
    }
    hex_encode(hash, sizeof(hash), hex);
    c->item = registry_item_hashed(c->rpc->registry, hex);
    if (c->item == NULL) {
        return call_refuse(c, P2P_ENOENT, "no such item");
    }
    c->group = registry_group(c->rpc->registry, c->item->group_id);
    c->role =
        registry_role(c->rpc->registry, c->item->group_id, c->session->user_id);
    if (c->role < least) {
        return call_refuse(c, P2P_EACCES, "%s", err_text(P2P_EACCES));
    }
    return 0;
}

static int check_scope(struct call *c, const struct rpc_rule *rule)
{
    switch (rule->scope) {
    case RPC_ANY:
    case RPC_USER:
    case RPC_OPERATOR:
        return 0;
    case RPC_GROUP_OPTIONAL:
        if (json_object_get(c->params, "group") == NULL) {
            return 0;
        }
        return check_group(c, rule->role);
    case RPC_GROUP:
        return check_group(c, rule->role);
    case RPC_ITEM_OR_NAME:
        if (json_object_get(c->params, "hash") == NULL) {
            return check_group(c, rule->role);
        }
        return check_item(c, rule->role);
    case RPC_ITEM:
        return check_item(c, rule->role);
    case RPC_NOBODY:
    default:
        return call_refuse(c, P2P_EACCES, "%s", err_text(P2P_EACCES));
    }
}

/* Read "op". A retry of something that was done is answered before the rules:
 * the caller may have left the group, or deleted it, by that very operation. */
static int check_op(struct call *c, const struct rpc_rule *rule,
                    json_t **result)
{
    const struct record_op *done;
    uint8_t op[OP_SIZE];
    int rv;

    if (!rule->has_op) {
        return 0;
    }
    rv = jsonrpc_get_hex(c->params, "op", op, sizeof(op), &c->error);
    if (rv < 0) {
        return rv;
    }
    hex_encode(op, sizeof(op), c->op);
    done = registry_op(c->rpc->registry, c->session->user_id, c->op);
    if (done == NULL) {
        return 0;
    }
    if (done->type != (int64_t)rule->writes) {
        return call_refuse(c, P2P_EINVAL,
                           "the operation id was used for something else");
    }
    *result = call_outcome(rule->writes, done->outcome);
    return CALL_REPEATED;
}

static int run(struct call *c, const char *method, json_t **result)
{
    const struct method *m = find_method(method);
    int rv = 0;

    if (m == NULL) {
        return rpc_version_too_old(&c->error);
    }
    c->writes = m->rule.writes;
    if (m->rule.scope == RPC_OPERATOR && !c->session->is_operator) {
        return call_refuse(c, P2P_EACCES, "%s", err_text(P2P_EACCES));
    }
    if (m->rule.scope != RPC_ANY && m->rule.scope != RPC_OPERATOR) {
        rv = check_login(c);
    }
    if (rv == 0) {
        rv = check_op(c, &m->rule, result);
    }
    if (rv != 0) {
        return rv;
    }
    rv = check_scope(c, &m->rule);
    return rv < 0 ? rv : m->handle(c, result);
}

/* ---- Lines -------------------------------------------------------------- */

/* Methods whose lines may be long, for users with a role in some group. */
static const struct {
    const char *method;
    size_t limit;
    enum role role;
} long_lines[] = {
    {"item.publish", JSONRPC_PUBLISH_MAX, ROLE_MEMBER},
    {"item.put_part", JSONRPC_PUBLISH_MAX, ROLE_MEMBER},
    {"swarm.announce", RPC_REPORT_MAX, ROLE_READER},
    {"swarm.have", RPC_REPORT_MAX, ROLE_READER},
};

enum { LONG_LINES = sizeof(long_lines) / sizeof(long_lines[0]) };

static size_t method_limit(const char *method)
{
    size_t i;

    for (i = 0; i < LONG_LINES; i++) {
        if (strcmp(long_lines[i].method, method) == 0) {
            return long_lines[i].limit;
        }
    }
    return JSONRPC_LINE_MAX;
}

static bool has_role_anywhere(const struct rpc *r, const char *user_id,
                              enum role role)
{
    const struct record_member *m;
    size_t cursor = 0;

    while ((
        m = registry_user_next(r->registry, user_id, RECORD_MEMBER, &cursor))) {
        if ((enum role)m->role >= role) {
            return true;
        }
    }
    return false;
}

size_t rpc_line_limit(const struct rpc *r, const struct client_session *s,
                      const char *line, size_t length)
{
    size_t i;

    length = length < METHOD_WITHIN ? length : METHOD_WITHIN;
    for (i = 0; s->is_logged_in && i < LONG_LINES; i++) {
        char quoted[JSONRPC_METHOD_MAX + 3];
        int size =
            snprintf(quoted, sizeof(quoted), "\"%s\"", long_lines[i].method);

        if (memmem(line, length, quoted, (size_t)size) != NULL &&
            has_role_anywhere(r, s->user_id, long_lines[i].role)) {
            return long_lines[i].limit;
        }
    }
    return JSONRPC_LINE_MAX;
}

void rpc_complain(struct rpc *r, struct client_session *s, int code,
                  const char *text)
{
    size_t length;
    char *line = jsonrpc_write_error(NULL, code, text, &length);

    r->errors++;
    sessions_send_take(r->sessions, s, line, length);
}

/* A line on its way, here or through a worker. */
struct request {
    struct worker_job job; /* first */
    struct rpc *rpc;
    uint64_t session_id;
    struct buf line; /* of a worker's request; else empty */
    size_t length;
    int64_t began_us;
    struct jsonrpc_message message;
    struct call_draft draft;
    struct err error; /* code 0: the message is a call */
};

/* Any thread may do this. */
static void parse(struct request *q, const char *line, size_t length)
{
    int rv = jsonrpc_parse(line, length, &q->message, &q->error);

    if (rv == 0 && q->message.kind != JSONRPC_REQUEST &&
        q->message.kind != JSONRPC_NOTIFICATION) {
        rv = err_set(&q->error, P2P_EPROTO, "not a call");
    }
    if (rv == 0 && length > method_limit(q->message.method)) {
        rv = err_set(&q->error, P2P_ETOOBIG, "the line is too long");
    }
    q->error.code = rv;
}

static int refuse_request(struct rpc *r, struct client_session *s,
                          struct request *q)
{
    int rv = q->error.code;

    if (q->message.id != NULL) {
        call_answer_error(r, s, q->message.id, &q->error, 0);
    } else if (q->message.is_malformed) {
        size_t length;
        char *line = jsonrpc_write_parse_error(q->error.text, &length);

        r->errors++;
        sessions_send_take(r->sessions, s, line, length);
    } else {
        rpc_complain(r, s, q->error.code, q->error.text);
    }
    mutation_free(q->draft.mutation);
    jsonrpc_close(&q->message);
    return rv;
}

/* Takes what is in the request. */
static int handle(struct rpc *r, struct client_session *s, struct request *q)
{
    struct buf text;
    struct call c = {.rpc = r,
                     .session = s,
                     .text = &text,
                     .params = q->message.params,
                     .id = q->message.id,
                     .draft = &q->draft,
                     .began_us = q->began_us};
    json_t *result = NULL;
    int rv;

    r->requests++;
    if (q->error.code < 0) {
        return refuse_request(r, s, q);
    }
    buf_init(&text, JSONRPC_ANSWER_MAX);
    rv = run(&c, q->message.method, &result);
    log_trace("rpc", "session %llu %s: %s", (unsigned long long)s->id,
              q->message.method, rv < 0 ? err_word(rv) : "ok");
    if (rv != CALL_LATER) {
        meter_request(&r->meter, clock_now_ms(), clock_now_us() - c.began_us);
    }
    if (rv < 0) {
        assert(c.error.code < 0);
        call_answer_error(r, s, c.id, &c.error, c.retry_after);
    } else if (buf_length(&text) > 0) {
        call_answer_text(r, s, c.id, &text);
    } else if (rv != CALL_LATER) {
        call_answer(r, s, c.id, result);
    }
    buf_close(&text);
    mutation_free(q->draft.mutation);
    jsonrpc_close(&q->message);
    return 0;
}

/* Handle and free a request for which its session has waited. */
static void resume(struct request *q)
{
    struct client_session *s = sessions_get(q->rpc->sessions, q->session_id);
    int64_t began = clock_cpu_us();

    if (s != NULL) {
        handle(q->rpc, s, q);
        s->spent_us += (uint64_t)(clock_cpu_us() - began);
        sessions_end(q->rpc->sessions, s);
    } else {
        mutation_free(q->draft.mutation);
        jsonrpc_close(&q->message);
    }
    buf_close(&q->line);
    free(q);
}

/* In a cluster a request waits until this member has all that any member has
 * told anybody. So does a write: its rule is checked here first. Only what is
 * about this process itself does not. */
static bool needs_majority(const struct request *q)
{
    const struct method *m;

    if (q->rpc->cluster == NULL || q->error.code < 0) {
        return false;
    }
    m = find_method(q->message.method);
    return m != NULL && m->handle != rpc_server_ping &&
           m->handle != rpc_server_status && m->handle != rpc_cluster_promote;
}

static void on_majority(void *arg, enum replica_reading how)
{
    struct request *q = arg;
    struct client_session *s = sessions_get(q->rpc->sessions, q->session_id);

    if (how == REPLICA_EMPTY) {
        rpc_cluster_explain_empty(q->rpc, &q->error);
    } else if (how == REPLICA_STALE && s != NULL) {
        const struct method *m = find_method(q->message.method);

        rpc_cluster_say_stale(q->rpc, s);
        if (m->rule.writes != MUTATION_NONE || m->handle == rpc_item_batch) {
            err_set(&q->error, P2P_ENOMAJORITY, "%s",
                    err_text(P2P_ENOMAJORITY));
        }
    }
    resume(q);
}

int rpc_handle(struct rpc *r, struct client_session *s, const char *line,
               size_t length)
{
    struct request q = {
        .rpc = r, .session_id = s->id, .began_us = clock_now_us()};
    int64_t began = clock_cpu_us();
    int rv = 0;

    parse(&q, line, length);
    if (needs_majority(&q)) {
        sessions_begin(s);
        cluster_read(r->cluster, on_majority, mem_dup(&q, sizeof(q)));
    } else {
        rv = handle(r, s, &q);
    }
    s->spent_us += (uint64_t)(clock_cpu_us() - began);
    return rv;
}

/* ---- Long lines --------------------------------------------------------- */

static void work_on_long(struct worker_job *job)
{
    struct request *q = (struct request *)job;
    const struct method *m;

    parse(q, (const char *)buf_head(&q->line), q->length);
    buf_close(&q->line);
    if (q->error.code == 0) {
        m = find_method(q->message.method);
        if (m != NULL && m->draft != NULL) {
            m->draft(q->message.params, &q->draft);
        }
    }
}

static void on_long(struct worker_job *job)
{
    struct request *q = (struct request *)job;

    if (job->is_canceled) {
        err_set(&q->error, P2P_ECANCELED, "%s", err_text(P2P_ECANCELED));
    }
    if (needs_majority(q)) {
        cluster_read(q->rpc->cluster, on_majority, q);
    } else {
        resume(q);
    }
}

void rpc_handle_long(struct rpc *r, struct client_session *s, struct buf *line,
                     size_t length)
{
    struct request *q = mem_calloc(1, sizeof(*q));

    q->job.work = work_on_long;
    q->job.done = on_long;
    q->job.session = s->id;
    q->rpc = r;
    q->session_id = s->id;
    q->line = *line;
    q->length = length;
    q->began_us = clock_now_us();
    sessions_begin(s);
    if (worker_submit(r->parser, &q->job) < 0) {
        err_set(&q->error, P2P_EBUSY, "%s", err_text(P2P_EBUSY));
        on_long(&q->job);
    }
}

void rpc_forget(struct rpc *r, const struct client_session *s)
{
    rpc_write_forget(r, s->id);
    rpc_computer_forget(r, s);
    rpc_recovery_forget(r, s);
    if (s->pending > 0) {
        worker_cancel(r->parser, s->id);
        worker_cancel(r->loader, s->id);
        worker_cancel(r->checker, s->id);
    }
}

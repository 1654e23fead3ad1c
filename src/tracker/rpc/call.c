/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/rpc/call.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "tracker/cluster/cluster.h"
#include "tracker/state/plan.h"
#include "tracker/store/worker.h"
#include "util/clock.h"
#include "util/hex.h"
#include "util/mem.h"
#include "util/text.h"
#include "wire/jsonrpc.h"

int call_refuse(struct call *c, int code, const char *format, ...)
{
    char text[ERR_TEXT_MAX];
    va_list list;

    va_start(list, format);
    vsnprintf(text, sizeof(text), format, list);
    va_end(list);
    return err_set(&c->error, code, "%s", text);
}

int call_refuse_for_now(struct call *c, int64_t seconds)
{
    c->retry_after = seconds;
    return call_refuse(c, P2P_EBUSY, "too many attempts; try again in %d s",
                       (int)seconds);
}

struct mutation *call_mutation(const struct call *c)
{
    struct mutation *mutation = mutation_new(c->writes, 0);

    call_sign(c, mutation);
    return mutation;
}

void call_sign(const struct call *c, struct mutation *mutation)
{
    mutation->type = c->writes;
    mutation->time = clock_wall();
    memcpy(mutation->op, c->op, sizeof(mutation->op));
    memcpy(mutation->actor_id, c->session->user_id, sizeof(mutation->actor_id));
    if (c->group != NULL) {
        memcpy(mutation->group_id, c->group->id, sizeof(mutation->group_id));
    }
}

struct call_later *call_defer(struct call *c)
{
    struct call_later *later = mem_calloc(1, sizeof(*later));

    later->rpc = c->rpc;
    later->session_id = c->session->id;
    later->id = c->id == NULL ? NULL : json_incref(c->id);
    later->writes = c->writes;
    later->began_us = c->began_us;
    memcpy(later->op, c->op, sizeof(later->op));
    sessions_begin(c->session);
    return later;
}

static void later_free(struct call_later *later)
{
    json_decref(later->id);
    free(later);
}

static struct client_session *later_session(const struct call_later *later)
{
    return sessions_get(later->rpc->sessions, later->session_id);
}

static void later_end(struct call_later *later, struct client_session *s)
{
    struct rpc *r = later->rpc;

    meter_request(&r->meter, clock_now_ms(), clock_now_us() - later->began_us);
    later_free(later);
    if (s != NULL) {
        s->promised = 0;
        sessions_end(r->sessions, s);
    }
}

void call_later_error(struct call_later *later, int code, const char *text,
                      int64_t retry_after)
{
    struct client_session *s = later_session(later);
    struct err e;

    err_set(&e, code, "%s", text);
    if (s != NULL) {
        call_answer_error(later->rpc, s, later->id, &e, retry_after);
    }
    later_end(later, s);
}

void call_later_result(struct call_later *later, json_t *result)
{
    struct client_session *s = later_session(later);

    if (s != NULL) {
        call_answer(later->rpc, s, later->id, result);
    } else {
        json_decref(result);
    }
    later_end(later, s);
}

static void later_line(struct call_later *later, char *line, size_t length)
{
    struct client_session *s = later_session(later);

    if (s != NULL && line != NULL) {
        s->answered += length;
        sessions_send_take(later->rpc->sessions, s, line, length);
    } else {
        free(line);
    }
    later_end(later, s);
}

static void on_done(void *arg, int code, const char *outcome, const char *text)
{
    struct call_later *later = arg;
    struct client_session *s = later_session(later);

    if (code < 0) {
        call_later_error(later, code, text, 0);
    } else if (later->finish != NULL && s != NULL) {
        call_later_result(later, later->finish(later, s, outcome));
    } else {
        call_later_result(later, call_outcome(later->writes, outcome));
    }
}

void call_write(struct rpc *r, struct mutation *mutation, ledger_done_cb done,
                void *arg)
{
    mutation->has_raised_limits = true;
    if (mutation->replaces[0] != '\0') {
        mutation->heeds_withdrawal = true;
    }
    if (r->cluster != NULL) {
        cluster_submit(r->cluster, mutation, done, arg);
    } else {
        ledger_submit(r->ledger, mutation, done, arg);
    }
}

struct call_errand {
    struct worker *const *worker; /* NULL there when the tracker stops */
    struct worker_job *job;
};

static void on_caught_up(void *arg, int code, const char *outcome,
                         const char *text)
{
    struct call_errand *e = arg;

    (void)outcome;
    (void)text;
    if (code < 0 || *e->worker == NULL ||
        worker_submit(*e->worker, e->job) < 0) {
        e->job->is_canceled = true;
        e->job->done(e->job);
    }
    free(e);
}

void call_read_store(struct call *c, struct worker *const *worker,
                     struct worker_job *job)
{
    struct call_errand *e = mem_alloc(sizeof(*e));

    *e = (struct call_errand){worker, job};
    if (ledger_problem(c->rpc->ledger) == NULL) {
        ledger_catch_up(c->rpc->ledger, on_caught_up, e);
    } else { /* what a full disk has can still be read */
        on_caught_up(e, 0, "", "");
    }
}

int call_load(struct call *c, struct call_load *l, json_t *result)
{
    l->job.session = c->session->id;
    l->reader = c->rpc->reader;
    l->id = json_copy(c->id);
    l->result = result;
    l->later = call_defer(c);
    call_read_store(c, &c->rpc->loader, &l->job);
    return CALL_LATER;
}

void call_load_end(struct worker_job *job)
{
    struct call_load *l = (struct call_load *)job;

    if (job->is_canceled) {
        err_set(&l->error, P2P_ECANCELED, "%s", err_text(P2P_ECANCELED));
    }
    if (l->error.code < 0) {
        call_later_error(l->later, l->error.code, l->error.text, 0);
    } else {
        later_line(l->later, l->line, l->length);
    }
    json_decref(l->id);
    json_decref(l->result);
    free(l);
}

void call_submit_later(struct call_later *later, struct mutation *mutation)
{
    call_write(later->rpc, mutation, on_done, later);
}

int call_submit(struct call *c, struct mutation *mutation)
{
    call_submit_later(call_defer(c), mutation);
    return CALL_LATER;
}

json_t *call_outcome(enum mutation_type type, const char *outcome)
{
    switch ((int)type) {
    case MUTATION_WRITE:
        return json_pack("{s:s}", "hash", outcome);
    case MUTATION_JOIN:
        return json_pack("{s:s}", "state", "pending");
    case MUTATION_PUT_PART:
        return json_pack("{s:s}", "part", outcome);
    case MUTATION_PUBLISH:
    case MUTATION_SIGN:
        return json_pack("{s:s}", "hash", outcome);
    default:
        return json_object();
    }
}

void call_answer(struct rpc *r, struct client_session *s, json_t *id,
                 json_t *result)
{
    size_t length;
    char *line;

    if (id == NULL) { /* a notification gets no answer */
        json_decref(result);
        return;
    }
    line = jsonrpc_write_result(json_incref(id), result, &length);
    s->answered += length;
    sessions_send_take(r->sessions, s, line, length);
}

void call_answer_text(struct rpc *r, struct client_session *s, json_t *id,
                      const struct buf *result)
{
    size_t length;
    char *line;

    if (id != NULL) {
        line = jsonrpc_write_result_text(json_incref(id), result, &length);
        s->answered += length;
        sessions_send_take(r->sessions, s, line, length);
    }
}

void call_answer_error(struct rpc *r, struct client_session *s, json_t *id,
                       const struct err *e, int64_t retry_after)
{
    json_t *data = NULL;
    size_t length;
    char *line;

    r->errors++;
    if (e->code == P2P_EBUSY) {
        meter_refusal(&r->meter, clock_now_ms());
    }
    if (id == NULL) {
        return;
    }
    if (retry_after > 0) {
        data = json_pack("{s:I}", "retry_after", (json_int_t)retry_after);
    }
    line = jsonrpc_write_error_data(json_incref(id), e->code, e->text, data,
                                    &length);
    sessions_send_take(r->sessions, s, line, length);
}

const struct record_user *call_user(struct call *c)
{
    const struct record_user *u;
    const char *name = NULL;

    if (jsonrpc_get_text(c->params, "user", true, TEXT_NAME_MAX, &name,
                         &c->error) < 0) {
        return NULL;
    }
    u = registry_user_named(c->rpc->registry, name);
    if (u == NULL) {
        call_refuse(c, P2P_ENOENT, "no such user");
    }
    return u;
}

int call_group_id(struct call *c, char out[RECORD_ID])
{
    uint8_t id[(RECORD_ID - 1) / 2];

    memset(out, 0, RECORD_ID);
    if (json_object_get(c->params, "group_id") == NULL) {
        return 0;
    }
    if (jsonrpc_get_hex(c->params, "group_id", id, sizeof(id), &c->error) < 0) {
        return c->error.code;
    }
    hex_encode(id, sizeof(id), out);
    return 0;
}

int call_page(struct call *c, enum record_kind kind, const char *name,
              void (*add)(void *arg, const void *record), json_t **result)
{
    struct call_page p = {.call = c};
    int64_t from = 0;
    unsigned next;

    if (jsonrpc_get_integer(c->params, "from", false, 0, REGISTRY_PAGES, &from,
                            &c->error) < 0) {
        return c->error.code;
    }
    p.list = json_array();
    next = registry_page(c->rpc->registry, kind, (unsigned)from, add, &p);
    *result = json_pack("{s:o}", name, p.list);
    if (next < REGISTRY_PAGES) {
        json_object_set_new(*result, "next", json_integer(next));
    }
    return 0;
}

/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "crypto/sha256.h"
#include "lib/deeds.h"
#include "net/loop.h"
#include "net/relay.h"
#include "net/rendezvous.h"
#include "tests/lib/faultydisk.h"
#include "tracker/online/attempts.h"
#include "tracker/online/notify.h"
#include "tracker/online/swarmdb.h"
#include "tracker/rpc/call.h"
#include "tracker/rpc/rpc.h"
#include "tracker/rpc/rpc_card.h"
#include "tracker/rpc/rpc_peers.h"
#include "tracker/store/computers.h"
#include "tracker/store/ledger.h"
#include "tracker/store/reader.h"
#include "tracker/store/store.h"
#include "tracker/store/worker.h"
#include "tracker/store/writer.h"
#include "trust/root.h"
#include "util/buf.h"
#include "util/clock.h"
#include "util/hex.h"
#include "util/mem.h"
#include "util/text.h"
#include "wire/jsonrpc.h"

#define OTHER_HASH \
    "00000000000000000000000000000000000000000000000000000000000000cc"
#define UNPUBLISH(op, hash)                                        \
    "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"item.unpublish\"," \
    "\"params\":{\"op\":\"000000000000000000000000000000" op "\"," \
    "\"group\":\"lab\",\"name\":\"item\",\"hash\":\"" hash "\"}}"
#define HASH "00000000000000000000000000000000000000000000000000000000000000bb"
#define TOKEN "\"0123456789abcdef0123456789abcdef\","
#define TICKET "\"ticket\":" TOKEN "\"proof\":" TOKEN
#define RUN "\"id\":\"00000000000000aa\","

/* Who calls, in the order of the columns below. */
enum who {
    ANONYMOUS,
    OUTSIDER,
    PENDING,
    REJECTED,
    READER,
    MEMBER,
    ADMIN,
    OWNER,
    REMOVED,
    WHOS
};

static const char *const who_names[WHOS] = {"anonymous", "outsider", "pending",
                                            "rejected",  "reader",   "member",
                                            "admin",     "owner",    "removed"};

/* What each may call: y or n per column, written by hand and not derived from
 * the table under test. `params` go beside "group", "hash" and "op". */
static const struct {
    const char *method;
    const char *allowed;
    const char *params;
} matrix[] = {
    /* method                  AOPRRMAOR (columns as above) */
    {"server.hello", "yyyyyyyyy", ""},
    {"server.ping", "yyyyyyyyy", ""},
    {"server.status", "nyyyyyyyy", ""},
    {"account.put", "yyyyyyyyy", ""},
    {"account.get", "yyyyyyyyy", "\"user\":\"owner\",\"login\":\"x\""},
    {"account.card", "yyyyyyyyy", ""},
    {"account.sessions", "nyyyyyyyy", ""},
    {"account.computer", "nyyyyyyyy", ""},
    {"account.revoke", "nyyyyyyyy", ""},
    {"account.receipt", "yyyyyyyyy", ""},
    {"account.whoami", "nyyyyyyyy", ""},
    {"group.write", "nyyyyyyyy", ""},
    {"group.settle", "nyyyyyyyy", ""},
    {"group.entries", "nyyyyyyyy", ""},
    {"group.list", "nyyyyyyyy", ""},
    {"group.join", "nyynyyyyy", ""},
    {"group.requests", "nnnnnnyyn", ""},
    {"group.reject", "nnnnnnyyn", "\"user\":\"pending\""},
    {"group.leave", "nnynyyyyn", ""},
    {"group.members", "nnnnyyyyn", ""},
    {"group.hosts", "nnnnyyyyn", "\"offer\":\"x\""},
    {"group.peers", "nnnnyyyyn", ""},
    {"group.names", "nnnnyyyyn", ""},
    {"group.certificate", "nnnnyyyyn", ""},
    {"group.certify", "nnnnyyyyn", "\"certificates\":[]"},
    {"item.publish", "nnnnnyyyn", "\"name\":\"x\",\"info\":\"eA==\""},
    {"item.sign", "nnnnnyyyn", ""},
    {"item.put_part", "nnnnnyyyn", "\"data\":\"eA==\""},
    {"item.get_part", "nnnnyyyyn", "\"part\":0"},
    {"item.withdrawn", "nnnnyyyyn", "\"by_id\":\"x\",\"name\":\"x\""},
    {"item.batch", "nnnnyyyyn", "\"writes\":[7]"},
    {"item.list", "nnnnyyyyn", ""},
    {"item.get", "nnnnyyyyn", ""},
    {"item.unpublish", "nnnnnnyyn", "\"name\":\"item\""},
    {"operator.accounts", "nnnnnnnnn", ""},
    {"operator.groups", "nnnnnnnnn", ""},
    {"operator.lock_account", "nnnnnnnnn", "\"user\":\"reader\""},
    {"operator.unlock_account", "nnnnnnnnn", "\"user\":\"reader\""},
    {"operator.delete_account", "nnnnnnnnn", "\"user\":\"reader\""},
    {"operator.delete_group", "nnnnnnnnn", ""},
    {"operator.set_quota", "nnnnnnnnn", "\"user\":\"reader\",\"items\":1"},
    {"operator.state_hash", "nnnnnnnnn", ""},
    {"operator.flush", "nnnnnnnnn", ""},
    {"operator.status", "nnnnnnnnn", ""},
    {"operator.add_member", "nnnnnnnnn", "\"address\":\"a:1\""},
    {"operator.remove_member", "nnnnnnnnn", "\"address\":\"a:1\""},
    {"operator.promote", "nnnnnnnnn", ""},
    {"swarm.announce", "nnnnyyyyn",
     RUN "\"port\":1,\"items\":[{\"hash\":\"" HASH "\",\"have\":0}]"},
    {"swarm.peers", "nnnnyyyyn", ""},
    {"swarm.locate", "nnnnyyyyn", "\"piece\":0"},
    {"swarm.have", "nnnnyyyyn", "\"have\":0"},
    {"swarm.leave", "nnnnyyyyn", ""},
    {"copy.list", "nnnnyyyyn", "\"hashes\":[\"" HASH "\",7]"},
    {"copy.settle", "nyyyyyyyy", ""},
    {"copy.ask", "nnnnyyyyn", TICKET "\"known\":7"},
    {"copy.confirm", "nnnnyyyyn", TICKET "\"user_id\":\"7\""},
    {"reach.test", "nyyyyyyyy", TICKET "\"port\":1"},
    {"reach.meet", "nnnnyyyyn", RUN TICKET "\"user_id\":\"7\""},
    {"reach.relay", "nnnnyyyyn", RUN TICKET "\"user_id\":\"7\""},
    {"group.escrows", "nnnnyyyyn", "\"escrows\":7"},
    {"recovery.escrow", "yyyyyyyyy", "\"user\":\"owner\""},
    {"recovery.groups", "nyyyyyyyy", ""},
    {"recovery.entries", "nyyyyyyyy", ""},
    {"recovery.serve", "nyyyyyyyy", ""},
    {"recovery.reply", "nyyyyyyyy", "\"ticket\":0"},
    {"upgrade.claim", "yyyyyyyyy", ""},
    {"upgrade.groups", "nyyyyyyyy", ""},
};

enum { ITEM_SIZE = 123456789 };

enum { MATRIX = sizeof(matrix) / sizeof(matrix[0]) };

struct fixture {
    char dir[32];
    struct loop *loop;
    struct rpc rpc;
    struct person *people[WHOS];
    struct history *h;
    char group_id[RECORD_ID];
    struct client_session *sessions[WHOS];
    json_t *answer;      /* the last one with an id */
    size_t counted;      /* rows of item.counts */
    json_int_t revision; /* of the last one */
    json_t *push;        /* the last one, and to whom */
    const struct client_session *pushed;
    unsigned lines;
    unsigned idle;
};

/* Notices are a chain: each begins where the one before ended. */
static void take_counts(struct fixture *f, const json_t *params)
{
    json_int_t since = json_integer_value(json_object_get(params, "since"));

    assert_true(f->counted == 0 || since == f->revision);
    f->revision = json_integer_value(json_object_get(params, "revision"));
    f->counted += json_object_size(json_object_get(params, "counts"));
}

static void on_send(void *arg, struct client_session *s, char *line,
                    size_t length)
{
    struct fixture *f = arg;
    json_t *m = json_loadb(line, length - 1, 0, NULL);

    assert_non_null(m);
    assert_int_equal(line[length - 1], '\n');
    f->lines++;
    if (json_object_get(m, "method") == NULL) {
        json_decref(f->answer);
        f->answer = json_incref(m);
    } else {
        json_decref(f->push);
        f->push = json_incref(m);
        f->pushed = s;
        if (strcmp(json_string_value(json_object_get(m, "method")),
                   "item.counts") == 0) {
            take_counts(f, json_object_get(m, "params"));
        }
    }
    json_decref(m);
    free(line);
}

static void on_idle(void *arg, struct client_session *s)
{
    struct fixture *f = arg;

    (void)s;
    f->idle++;
}

static void on_wake(void *arg)
{
    (void)arg;
}

static void on_applied(void *arg, const struct mutation *c,
                       const struct effects *effects)
{
    struct fixture *f = arg;

    notify_applied(f->rpc.notify, c, effects);
}

static void on_end(void *arg, struct client_session *s, const char *why)
{
    (void)arg;
    (void)s;
    (void)why;
}

static const struct sessions_ops session_ops = {on_send, on_idle, NULL, on_end};
static const struct ledger_ops ledger_ops = {on_wake, on_applied, NULL};

/* ---- The situation ------------------------------------------------------ */

static void put(struct fixture *f, struct mutation *c)
{
    ledger_submit(f->rpc.ledger, c, NULL, NULL);
}

static void put_item(struct fixture *f, const char *name, unsigned hash)
{
    struct mutation *c =
        deed(MUTATION_PUBLISH, f->people[OWNER], f->h, clock_wall());

    c->name = mem_strdup(name);
    snprintf(c->hash, sizeof(c->hash), "%064x", hash);
    record_set_blob(&c->blob, "info", 4);
    c->pieces = 1;
    c->size = ITEM_SIZE;
    put(f, deed_sign(c, f->people[OWNER], f->h));
}

static void put_group(struct fixture *f)
{
    struct person *const *p = f->people;
    const struct key *k = p[OWNER]->key;
    struct mutation *c;

    f->h = history_new();
    people_create(f->h, p[OWNER]);
    memcpy(f->group_id, f->h->roster->group, RECORD_ID - 1);
    people_add(f->h, k, p[READER], "reader");
    people_add(f->h, k, p[MEMBER], "member");
    people_add(f->h, k, p[ADMIN], "member");
    people_add(f->h, k, p[REMOVED], "member");
    people_act(f->h, k, ENTRY_ROLE, p[ADMIN]->card.id, "admin", NULL);
    people_act(f->h, k, ENTRY_REMOVE, p[REMOVED]->card.id, NULL);
    put(f, deed_entries(p[OWNER], f->h, 0, clock_wall()));
    put(f, deed(MUTATION_JOIN, p[PENDING], f->h, clock_wall()));
    put(f, deed(MUTATION_JOIN, p[REJECTED], f->h, clock_wall()));
    c = deed(MUTATION_REJECT, p[OWNER], f->h, clock_wall());
    memcpy(c->user_id, p[REJECTED]->card.id, RECORD_ID);
    put(f, c);
    put_item(f, "item", 0xbb);
}

static void log_in(struct fixture *f)
{
    int who;

    for (who = 0; who < WHOS; who++) {
        f->sessions[who] =
            sessions_add(f->rpc.sessions, "127.0.0.1", "127.0.0.1:1", 0);
        if (who != ANONYMOUS) {
            pubkey_of(f->people[who]->key, f->sessions[who]->key);
            assert_true(rpc_card_greet(&f->rpc, f->sessions[who]));
        }
    }
}

static int set_up(void **state)
{
    static struct fixture f;
    struct rpc *r = &f.rpc;
    struct err e;
    int who;

    memset(&f, 0, sizeof(f));
    snprintf(f.dir, sizeof(f.dir), "/tmp/p2p-test-XXXXXX");
    assert_non_null(mkdtemp(f.dir));
    assert_int_equal(store_open(f.dir, &r->store, &e), 0);
    assert_int_equal(reader_open(f.dir, &r->reader, &e), 0);
    assert_int_equal(reader_open(f.dir, &r->part_reader, &e), 0);
    f.loop = loop_new();
    r->registry = registry_new();
    r->rendezvous = rendezvous_new(f.loop, RENDEZVOUS_LINKS, NULL, NULL);
    r->swarmdb = swarmdb_new();
    r->computers = computers_open(f.loop, f.dir);
    r->sessions = sessions_new(&session_ops, &f);
    r->attempts = attempts_new();
    r->notify = notify_new(r->registry, r->sessions, r->swarmdb);
    r->writer = writer_new(f.loop, r->store);
    r->ledger = ledger_new(r->registry, r->writer, &ledger_ops, &f);
    r->parser = worker_new(f.loop, "parse", 1, WHOS);
    r->loader = worker_new(f.loop, "load", 1, WHOS);
    r->checker = worker_new(f.loop, "check", 1, WHOS);
    for (who = OUTSIDER; who < WHOS; who++) {
        f.people[who] = person_new(who_names[who]);
        put(&f, deed_account(f.people[who], clock_wall()));
    }
    put_group(&f);
    ledger_settle(r->ledger);
    assert_int_equal(registry_count(r->registry, RECORD_ITEM), 1);
    assert_int_equal(registry_count(r->registry, RECORD_MEMBER), 4);
    assert_int_equal(registry_count(r->registry, RECORD_USER), WHOS - 1);
    log_in(&f);
    *state = &f;
    return 0;
}

static int tear_down(void **state)
{
    static const char *const files[] = {"tracker.db", "tracker.db-wal",
                                        "tracker.db-shm", "lock"};
    struct fixture *f = *state;
    struct rpc *r = &f->rpc;
    size_t i;

    worker_free(r->parser);
    worker_free(r->loader);
    worker_free(r->checker);
    ledger_settle(r->ledger);
    for (i = 0; i < WHOS; i++) {
        notify_log_out(r->notify, f->sessions[i]);
        sessions_remove(r->sessions, f->sessions[i]);
    }
    ledger_free(r->ledger);
    writer_free(r->writer);
    computers_close(r->computers);
    notify_free(r->notify);
    sessions_free(r->sessions);
    rendezvous_free(r->rendezvous);
    swarmdb_free(r->swarmdb);
    attempts_free(r->attempts);
    registry_free(r->registry);
    reader_close(r->reader);
    reader_close(r->part_reader);
    store_close(r->store);
    loop_free(f->loop);
    history_free(f->h);
    for (i = OUTSIDER; i < WHOS; i++) {
        person_free(f->people[i]);
    }
    json_decref(f->answer);
    json_decref(f->push);
    for (i = 0; i < sizeof(files) / sizeof(files[0]); i++) {
        char *path = mem_printf("%s/%s", f->dir, files[i]);

        unlink(path);
        free(path);
    }
    rmdir(f->dir);
    return 0;
}

/* The last answer: the word of the error, "" for a result, or "later" when
 * there is none yet. */
static const char *answer(const struct fixture *f)
{
    json_t *error;

    if (f->answer == NULL) {
        return "later";
    }
    error = json_object_get(f->answer, "error");
    if (error == NULL) {
        return "";
    }
    return json_string_value(
        json_object_get(json_object_get(error, "data"), "code"));
}

/* Send a line and begin to write; what is answered so far. */
static const char *begin(struct fixture *f, int who, const char *line)
{
    json_decref(f->answer);
    f->answer = NULL;
    rpc_handle(&f->rpc, f->sessions[who], line, strlen(line));
    ledger_flush(f->rpc.ledger);
    return answer(f);
}

/* Send a line and write; the answer. */
static const char *say(struct fixture *f, int who, const char *line)
{
    begin(f, who, line);
    worker_wait(f->rpc.loader);
    ledger_settle(f->rpc.ledger);
    return answer(f);
}

static const char *call(struct fixture *f, int who, const char *method,
                        const char *params)
{
    static unsigned op;
    bool has_group = strstr(params, "\"group\"") != NULL;
    char line[1024];

    snprintf(line, sizeof(line),
             "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"%s\",\"params\":{"
             "\"op\":\"%032x\",\"hash\":\"" HASH "\"%s%s%s}}",
             method, ++op, has_group ? "" : ",\"group\":\"lab\"",
             params[0] == '\0' ? "" : ",", params);
    return say(f, who, line);
}

/* A line for these parameters, which are taken; free() it. */
static char *line_of(const char *method, json_t *params)
{
    json_t *m = json_pack("{s:s, s:i, s:s, s:o}", "jsonrpc", "2.0", "id", 1,
                          "method", method, "params", params);
    char *line = json_dumps(m, JSON_COMPACT);

    json_decref(m);
    return line;
}

/* Begin to write that somebody is out. */
static const char *begin_removal(struct fixture *f, int by, int whom)
{
    int from = (int)f->h->roster->count;
    const char *id = f->people[whom]->card.id;
    char *line;

    assert_int_equal(
        people_act(f->h, f->people[by]->key, ENTRY_REMOVE, id, NULL), 0);
    line = line_of("group.write",
                   json_pack("{s:s, s:s, s:i, s:[{s:s, s:s}]}", "op", id,
                             "group_id", f->group_id, "from", from, "entries",
                             "text", f->h->entries[from]->text, "signature",
                             f->h->entries[from]->signature));
    begin(f, by, line);
    free(line);
    return answer(f);
}

/* ---- Tests -------------------------------------------------------------- */

static size_t row_of(const char *method)
{
    size_t i;

    for (i = 0; i < MATRIX; i++) {
        if (strcmp(matrix[i].method, method) == 0) {
            return i;
        }
    }
    fail_msg("%s has no row in this test", method);
    return 0;
}

/* Each method of the table has a row here, each row a method. */
static void rpc_rule_all_are_tested(void **state)
{
    size_t n;

    (void)state;
    for (n = 0; rpc_rule(n) != NULL; n++) {
        const struct rpc_rule *rule = rpc_rule(n);

        row_of(rule->method);
        assert_int_not_equal(rule->scope, RPC_NOBODY);
    }
    assert_int_equal(n, MATRIX);
}

/* Every method, every role: allowed or refused as expected, and a refusal
 * changes nothing. */
static void rpc_handle_method_by_role(void **state)
{
    size_t i;
    int who;

    (void)state;
    for (i = 0; i < MATRIX; i++) {
        void *s = NULL;

        assert_int_equal(strlen(matrix[i].allowed), WHOS);
        for (who = 0; who < WHOS; who++) {
            struct fixture *f;
            const char *word;
            bool allowed;
            uint64_t before;

            if (s == NULL) {
                set_up(&s);
            }
            f = s;
            before = store_applied(f->rpc.store);
            word = call(f, who, matrix[i].method, matrix[i].params);
            allowed = strcmp(word, "not_authorised") != 0 &&
                      strcmp(word, "not_logged_in") != 0;
            if (allowed != (matrix[i].allowed[who] == 'y')) {
                fail_msg("%s by %s: '%s'", matrix[i].method, who_names[who],
                         word);
            }
            if (who == ANONYMOUS && !allowed &&
                strncmp(matrix[i].method, "operator.", 9) != 0) {
                assert_string_equal(word, "not_logged_in");
            }
            if (!allowed) {
                assert_int_equal(store_applied(f->rpc.store), before);
            }
            /* After a refusal the fixture is as good as new. */
            if (allowed || who == WHOS - 1) {
                tear_down(&s);
                s = NULL;
            }
        }
    }
}

/* Without "group" the requests of all own groups come; a group that is not
 * there and one that is not open are told apart only by their existence. */
static void rpc_handle_group_parameter(void **state)
{
    struct fixture *f = *state;

    assert_string_equal(say(f, ADMIN,
                            "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":"
                            "\"group.requests\"}"),
                        "");
    assert_int_equal(json_array_size(json_object_get(
                         json_object_get(f->answer, "result"), "requests")),
                     1);
    assert_string_equal(say(f, MEMBER,
                            "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":"
                            "\"group.requests\"}"),
                        "");
    assert_int_equal(json_array_size(json_object_get(
                         json_object_get(f->answer, "result"), "requests")),
                     0);
    assert_string_equal(
        call(f, OWNER, "group.members", "\"group\":\"nothing\""), "not_found");
    assert_string_equal(call(f, OWNER, "group.members", "\"group\":1"),
                        "invalid");
    assert_string_equal(say(f, OWNER,
                            "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":"
                            "\"group.members\",\"params\":{}}"),
                        "invalid");
}

/* Writes need an operation id of 32 digits. */
static void rpc_handle_needs_op(void **state)
{
    static const char not_hex[] =
        ",\"op\":\"zz000000000000000000000000000000\"";
    static const char *const ops[] = {"", ",\"op\":1", ",\"op\":\"12\"",
                                      not_hex};
    struct fixture *f = *state;
    size_t i;

    for (i = 0; i < sizeof(ops) / sizeof(ops[0]); i++) {
        char line[256];

        snprintf(line, sizeof(line),
                 "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"group.leave\","
                 "\"params\":{\"group\":\"lab\"%s}}",
                 ops[i]);
        assert_string_equal(say(f, PENDING, line), "invalid");
    }
    assert_int_equal(registry_count(f->rpc.registry, RECORD_REQUEST), 1);
}

static const char take_back[] =
    "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"group.leave\",\"params\":"
    "{\"group\":\"lab\",\"op\":\"000000000000000000000000ffffffff\"}}";

/* A retry is answered even where the operation took away the right to ask. */
static void rpc_handle_retry_after_leaving(void **state)
{
    struct fixture *f = *state;

    assert_string_equal(say(f, PENDING, take_back), "");
    assert_string_equal(say(f, PENDING, take_back), "");
    /* Another user's ids are his own. */
    assert_string_equal(say(f, OUTSIDER, take_back), "not_authorised");
    assert_int_equal(registry_count(f->rpc.registry, RECORD_REQUEST), 0);
}

static json_int_t figure(struct fixture *f, const char *key)
{
    json_t *value = json_object_get(json_object_get(f->answer, "result"), key);

    assert_true(json_is_integer(value));
    return json_integer_value(value);
}

/* The figures are those of the situation, and what does not exist on a tracker
 * that is alone is not there. */
static void rpc_handle_status(void **state)
{
    struct fixture *f = *state;
    json_t *result;

    f->rpc.started_ms = clock_now_ms() - 5000;
    f->rpc.cert_until = 1234;
    assert_string_equal(call(f, MEMBER, "item.list", ""), "");
    assert_string_equal(call(f, OUTSIDER, "server.status", ""), "");
    assert_int_equal(figure(f, "users"), WHOS - 1);
    assert_int_equal(figure(f, "users_online"), WHOS - 1);
    assert_int_equal(figure(f, "sessions"), WHOS);
    assert_int_equal(figure(f, "groups"), 1);
    assert_int_equal(figure(f, "items"), 1);
    assert_int_equal(figure(f, "item_bytes"), ITEM_SIZE);
    assert_int_equal(figure(f, "join_requests"), 1);
    assert_int_equal(figure(f, "uptime"), 5);
    assert_int_equal(figure(f, "cert_until"), 1234);
    assert_true(figure(f, "database_bytes") > 0);
    assert_true(figure(f, "latency_median_us") > 0);
    assert_true(figure(f, "latency_slow_us") >= figure(f, "latency_median_us"));
    result = json_object_get(f->answer, "result");
    assert_string_equal(json_string_value(json_object_get(result, "role")),
                        "alone");
    assert_int_equal(json_array_size(json_object_get(result, "requests")),
                     METER_SLOTS);
    assert_null(json_object_get(result, "term"));
    assert_string_equal(call(f, OWNER, "item.unpublish", "\"name\":\"item\""),
                        "");
    assert_string_equal(call(f, OUTSIDER, "server.status", ""), "");
    assert_int_equal(figure(f, "item_bytes"), 0);
}

/* Who names the item by its hash, too, withdraws no other one that has come to
 * have the same name. */
static void rpc_handle_unpublish_is_exact(void **state)
{
    struct fixture *f = *state;
    const struct registry *r = f->rpc.registry;

    assert_string_equal(say(f, OWNER, UNPUBLISH("01", OTHER_HASH)),
                        "not_found");
    assert_string_equal(say(f, OWNER, UNPUBLISH("02", "zz")), "invalid");
    assert_non_null(registry_item(r, f->group_id, "item"));
    assert_string_equal(say(f, OWNER, UNPUBLISH("03", HASH)), "");
    assert_null(registry_item(r, f->group_id, "item"));
}

/* A lock ends the login at once, before the connection is closed. */
static void rpc_handle_lock_is_checked(void **state)
{
    struct fixture *f = *state;
    struct mutation *c;

    assert_string_equal(call(f, MEMBER, "item.list", ""), "");
    c = mutation_new(MUTATION_LOCK, clock_wall());
    memcpy(c->user_id, f->people[MEMBER]->card.id, RECORD_ID);
    put(f, c);
    ledger_settle(f->rpc.ledger);
    assert_string_equal(call(f, MEMBER, "item.list", ""), "not_logged_in");
}

/* Whoever asks to be let in calls people, so it cannot go on for ever. */
static void rpc_group_join_has_a_limit(void **state)
{
    struct fixture *f = *state;
    char consent[256];
    int n;

    for (n = 0; n < ATTEMPTS_JOINS; n++) {
        assert_int_equal(attempts_join(f->rpc.attempts,
                                       f->sessions[OUTSIDER]->user_id,
                                       clock_now_ms()),
                         0);
    }
    assert_string_equal(call(f, OUTSIDER, "group.join", ""), "busy");
    snprintf(consent, sizeof(consent), "\"consent\":\"%s\"",
             person_consent(f->people[REMOVED], f->h->roster->group));
    assert_string_equal(call(f, REMOVED, "group.join", consent), "");
}

/* The list of all groups comes in pages, with each group once. */
static void rpc_group_list_in_pages(void **state)
{
    enum { MANY = 3 * REGISTRY_PAGE };
    struct fixture *f = *state;
    json_t *result;
    json_int_t from = 0;
    size_t count = 0;
    size_t pages = 0;

    for (unsigned n = 0; n < MANY; n++) {
        struct record_group *g = record_new(RECORD_GROUP);

        snprintf(g->id, sizeof(g->id), "%08x%024x", n * 2654435769u, n);
        g->name = mem_printf("group %u", n);
        g->roster = roster_new();
        registry_load(f->rpc.registry, RECORD_GROUP, g);
    }
    do {
        char params[32];

        snprintf(params, sizeof(params), "\"from\":%d", (int)from);
        assert_string_equal(call(f, OUTSIDER, "group.list", params), "");
        result = json_object_get(f->answer, "result");
        assert_in_range(json_array_size(json_object_get(result, "groups")), 1,
                        REGISTRY_PAGE + 100);
        count += json_array_size(json_object_get(result, "groups"));
        from = json_integer_value(json_object_get(result, "next"));
        pages++;
    } while (from != 0);
    assert_int_equal(count, registry_count(f->rpc.registry, RECORD_GROUP));
    assert_in_range(pages, 3, 4);
    assert_string_equal(call(f, READER, "group.list", "\"mine\":true"), "");
    result = json_object_get(f->answer, "result");
    assert_int_equal(json_array_size(json_object_get(result, "groups")), 1);
    assert_string_equal(call(f, READER, "group.list", "\"from\":-1"),
                        "invalid");
}

/* What does not fit into one notice comes with the next: all that a revision
 * covers was told. */
static void rpc_counts_of_many_items(void **state)
{
    enum { MANY = 9000 };
    const struct swarmdb_progress all = {.pieces = 1, .have = 1};
    struct swarmdb_who who = {.user = "owner", .user_id = "7", .id = 7};
    struct fixture *f = *state;
    char name[TEXT_COMPONENT_MAX + 1];
    int n;

    for (n = 0; n < MANY; n++) {
        memset(name, '"', sizeof(name));
        snprintf(name + sizeof(name) - 5, 5, "%04u", (unsigned)n % 10000);
        put_item(f, name, (unsigned)n);
    }
    ledger_settle(f->rpc.ledger);
    assert_string_equal(call(f, READER, "item.list", "\"watch\":true"), "");
    place_init(&who.place, "127.0.0.1", 1);
    swarmdb_put_session(f->rpc.swarmdb, f->sessions[OWNER]->id, &who);
    for (n = 0; n < MANY; n++) {
        uint8_t hash[SWARMDB_HASH] = {
            [30] = (uint8_t)(n >> 8), [31] = (uint8_t)n};

        assert_int_equal(swarmdb_announce(f->rpc.swarmdb,
                                          f->sessions[OWNER]->id, hash, &all,
                                          NULL),
                         0);
    }
    json_decref(f->push);
    f->push = NULL;
    notify_flush(f->rpc.notify);
    assert_int_equal(f->counted, MANY);
    assert_string_equal(call(f, READER, "item.list", ""), "");
    assert_int_equal(f->revision,
                     json_integer_value(json_object_get(
                         json_object_get(f->answer, "result"), "revision")));
    assert_string_equal(call(f, READER, "item.list", "\"watch\":false"), "");
    swarmdb_drop_session(f->rpc.swarmdb, f->sessions[OWNER]->id);
    notify_flush(f->rpc.notify);
    assert_int_equal(f->counted, MANY);
}

/* A member who is removed leaves the swarms in the same moment. */
static void rpc_handle_removed_member_leaves_swarms(void **state)
{
    struct fixture *f = *state;

    assert_string_equal(call(f, READER, "swarm.announce",
                             RUN "\"port\":1,\"items\":[{\"hash\":\"" HASH
                                 "\",\"have\":1}]"),
                        "");
    assert_int_equal(swarmdb_peer_count(f->rpc.swarmdb), 1);
    begin_removal(f, OWNER, READER);
    ledger_settle(f->rpc.ledger);
    assert_int_equal(swarmdb_peer_count(f->rpc.swarmdb), 0);
}

/* Who loads asks another one of the group to come, and that one learns where.
 * Nobody else is disturbed, and nobody too often. */
static void rpc_handle_meet(void **state)
{
    static const char announce[] =
        "\"port\":9,\"id\":\"%016x\","
        "\"items\":[{\"hash\":\"" HASH "\",\"have\":%d}]";
    char meet[256];
    struct fixture *f = *state;
    char params[256];
    int n;

    snprintf(meet, sizeof(meet), TICKET "\"id\":\"%016x\",\"user_id\":\"%s\"",
             7, f->people[OWNER]->card.id);
    snprintf(params, sizeof(params), announce, 5, 0);
    assert_string_equal(call(f, READER, "swarm.announce", params), "");
    assert_string_equal(call(f, READER, "reach.meet", meet), "not_found");
    snprintf(params, sizeof(params), announce, 7, 1);
    assert_string_equal(call(f, OWNER, "swarm.announce", params), "");
    /* Who takes the id of somebody else does not get in between. */
    assert_string_equal(call(f, MEMBER, "swarm.announce", params), "");
    f->lines = 0;
    assert_string_equal(call(f, READER, "reach.meet", meet), "");
    assert_int_equal(f->lines, 2); /* the answer and one notice */
    assert_ptr_equal(f->pushed, f->sessions[OWNER]);
    assert_string_equal(json_string_value(json_object_get(f->push, "method")),
                        "reach.meet");
    assert_string_equal(json_string_value(json_object_get(
                            json_object_get(f->push, "params"), "user_id")),
                        f->people[READER]->card.id);
    clock_freeze(clock_now_us(), clock_wall()); /* or time would allow more */
    for (n = 0; n <= SESSIONS_MEETS; n++) {
        if (strcmp(call(f, READER, "reach.meet", meet), "busy") == 0) {
            break;
        }
    }
    clock_thaw();
    assert_in_range(n, SESSIONS_MEETS - RPC_PEERS_COST - 10, SESSIONS_MEETS);
}

static void announce_from(struct fixture *f, int who, const char *host,
                          const char *reach, int relay)
{
    struct client_session *s = f->sessions[who];
    char params[256], own[sizeof(s->host)];

    memcpy(own, s->host, sizeof(own)); /* it is counted there */
    snprintf(s->host, sizeof(s->host), "%s", host);
    place_reader_init(&s->reader, host);
    snprintf(params, sizeof(params),
             "\"id\":\"%016x\",\"port\":2000,\"reach\":\"%s\",\"relay\":%d,"
             "\"items\":[\"" HASH "\"]",
             7, reach, relay);
    assert_string_equal(call(f, who, "swarm.announce", params), "");
    memcpy(s->host, own, sizeof(own));
}

static void rpc_handle_names_neighbours_first(void **state)
{
    struct fixture *f = *state;
    const char *first, *last, *reach;

    announce_from(f, READER, "11.0.0.1", "closed", 0);
    announce_from(f, OWNER, "11.0.0.2", "strict", 0);
    announce_from(f, ADMIN, "11.0.0.3", "open", 0);
    announce_from(f, MEMBER, "11.0.0.1", "closed", 0);
    for (int i = 0; i < 20; i++) {
        assert_string_equal(call(f, READER, "swarm.peers", ""), "");
        assert_int_equal(json_unpack(f->answer, "{s{s[{ss}{}{ssss}]}}",
                                     "result", "peers", "user", &first, "user",
                                     &last, "reach", &reach),
                         0);
        assert_string_equal(first, "member");
        assert_string_equal(last, "owner");
        assert_string_equal(reach, "strict");
    }
}

static const char *peer_id(json_t *message, const char *part, size_t n)
{
    json_t *peers = json_object_get(json_object_get(message, part), "peers");

    return json_string_value(
        json_object_get(json_array_get(peers, n), "user_id"));
}

static void rpc_peers_names_the_callable_first(void **state)
{
    struct fixture *f = *state;

    announce_from(f, READER, "11.0.0.1", "open", 0);
    announce_from(f, OWNER, "11.0.0.2", "open", 0);
    announce_from(f, ADMIN, "11.0.0.3", "closed", 0);
    assert_string_equal(call(f, READER, "group.peers", ""), "");
    assert_string_equal(peer_id(f->answer, "result", 0),
                        f->people[OWNER]->card.id);
    assert_string_equal(peer_id(f->answer, "result", 1),
                        f->people[ADMIN]->card.id);
    assert_null(peer_id(f->answer, "result", 2));

    /* Only who has asked hears of a new place, and only once. */
    f->lines = 0;
    announce_from(f, MEMBER, "11.0.0.5", "open", 0);
    announce_from(f, MEMBER, "11.0.0.5", "open", 0);
    assert_int_equal(f->lines, 3);
    assert_ptr_equal(f->pushed, f->sessions[READER]);
    assert_string_equal(peer_id(f->push, "params", 0),
                        f->people[MEMBER]->card.id);
}

#define DHT_NAME "\"dht\":\"abcdefghijklmnop.dht.invalid\""

static void name_computer(struct fixture *f, int who, unsigned computer,
                          const char *name)
{
    char params[256];

    snprintf(
        params, sizeof params,
        "\"computer\":\"%016x\",\"login\":\"%032x\",\"computer_name\":\"%s\"",
        computer, computer, name);
    assert_string_equal(call(f, who, "account.computer", params), "");
}

static size_t count_names(struct fixture *f)
{
    assert_string_equal(call(f, OWNER, "group.names", ""), "");
    return json_object_size(
        json_object_get(json_object_get(f->answer, "result"), "names"));
}

static void rpc_names_keeps_a_few_for_each_member(void **state)
{
    struct fixture *f = *state;

    assert_string_not_equal(call(f, READER, "group.names", DHT_NAME), "");
    name_computer(f, READER, 1, "desk");
    assert_string_not_equal(
        call(f, READER, "group.names", "\"dht\":\"example.org\""), "");
    assert_int_equal(count_names(f), 0);
    assert_string_equal(call(f, READER, "group.names", DHT_NAME), "");
    name_computer(f, READER, 1, "renamed");
    assert_int_equal(count_names(f), 1);

    /* Only who has a name hears of a new one, and only once. */
    for (unsigned computer = 1; computer <= 5; computer++) {
        name_computer(f, MEMBER, computer, "laptop");
        f->lines = 0;
        assert_string_equal(call(f, MEMBER, "group.names", DHT_NAME), "");
        assert_string_equal(call(f, MEMBER, "group.names", DHT_NAME), "");
        assert_int_equal(f->lines, 3);
        assert_ptr_equal(f->pushed, f->sessions[READER]);
    }
    assert_int_equal(count_names(f), 1 + 4);
}

static void rpc_peers_keeps_the_lowest_ids(void **state)
{
    enum { CROWD = RPC_PEERS_MAX + 4 };
    struct fixture *f = *state;
    struct client_session *own = f->sessions[MEMBER], *sessions[CROWD];
    struct person *crowd[CROWD];
    uint32_t from = f->h->roster->count;

    for (int i = 0; i < CROWD; i++) {
        char name[16];

        snprintf(name, sizeof name, "crowd%d", i);
        crowd[i] = person_new(name);
        put(f, deed_account(crowd[i], clock_wall()));
        people_add(f->h, f->people[OWNER]->key, crowd[i], "member");
        put(f, deed_entries(f->people[OWNER], f->h, from++, clock_wall()));
        ledger_settle(f->rpc.ledger);
        sessions[i] = sessions_add(f->rpc.sessions, "127.0.0.1", name, 0);
        pubkey_of(crowd[i]->key, sessions[i]->key);
        assert_true(rpc_card_greet(&f->rpc, sessions[i]));
        f->sessions[MEMBER] = sessions[i];
        announce_from(f, MEMBER, "11.0.0.1", "open", 0);
    }
    f->sessions[MEMBER] = own;
    assert_string_equal(call(f, READER, "group.peers", ""), "");
    assert_null(peer_id(f->answer, "result", RPC_PEERS_MAX));
    for (int i = 0; i < CROWD; i++) {
        size_t rank = 0;

        for (int k = 0; k < CROWD; k++) {
            rank += strcmp(crowd[k]->card.id, crowd[i]->card.id) < 0;
        }
        if (rank < RPC_PEERS_MAX) {
            assert_string_equal(peer_id(f->answer, "result", rank),
                                crowd[i]->card.id);
        }
    }
    for (int i = 0; i < CROWD; i++) {
        notify_log_out(f->rpc.notify, sessions[i]);
        sessions_remove(f->rpc.sessions, sessions[i]);
        person_free(crowd[i]);
    }
}

static const char *relay_for_reader(struct fixture *f, int avoided)
{
    const char *user = "tracker";
    char params[256];

    snprintf(params, sizeof(params),
             TICKET "\"id\":\"7\",\"user_id\":\"%s\",\"avoid\":[\"%s\"]",
             f->people[OWNER]->card.id, f->people[avoided]->card.id);
    assert_string_equal(call(f, READER, "reach.relay", params), "");
    json_unpack(f->answer, "{s{s{ss}}}", "result", "peer", "user", &user);
    return user;
}

static void rpc_handle_chooses_a_relay(void **state)
{
    struct fixture *f = *state;

    relay_set_rate(rendezvous_relay(f->rpc.rendezvous), 1000);
    announce_from(f, READER, "11.0.0.1", "open", 900);
    announce_from(f, OWNER, "11.0.0.2", "open", 900);
    announce_from(f, ADMIN, "11.0.0.3", "closed", 900);
    announce_from(f, MEMBER, "11.0.0.4", "open", 0);
    assert_string_equal(relay_for_reader(f, READER), "tracker");
    announce_from(f, MEMBER, "11.0.0.4", "open", 100);
    assert_string_equal(relay_for_reader(f, READER), "member");
    assert_string_equal(relay_for_reader(f, MEMBER), "tracker");
    announce_from(f, ADMIN, "11.0.0.3", "open", 200);
    assert_string_equal(relay_for_reader(f, READER), "admin");
    assert_string_equal(relay_for_reader(f, ADMIN), "member");
}

/* What a member says of its addresses is read strictly. */
static void rpc_handle_announce_checks_addresses(void **state)
{
    static const struct {
        const char *params;
        const char *word;
    } rows[] = {
        {"\"id\":\"00000000000000aa\"", ""},
        {"\"op2\":1", "invalid"},
        {"\"id\":\"aa\"", "invalid"},
        {RUN "\"local\":[\"10.0.0.1:5\",\"[fd00::1]:5\"]", ""},
        {RUN "\"local\":\"10.0.0.1:5\"", "invalid"},
        {RUN "\"local\":[\"example.org:5\"]", "invalid"},
        {RUN "\"local\":[5]", "invalid"},
        {RUN "\"local\":[\"10.0.0.1:1\",\"10.0.0.1:2\",\"10.0.0.1:3\","
             "\"10.0.0.1:4\",\"10.0.0.1:5\",\"10.0.0.1:6\","
             "\"10.0.0.1:7\",\"10.0.0.1:8\",\"10.0.0.1:9\"]",
         "invalid"},
    };
    struct fixture *f = *state;

    for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
        char params[512];

        snprintf(params, sizeof(params), "\"port\":1,\"items\":[],%s",
                 rows[i].params);
        assert_string_equal(call(f, READER, "swarm.announce", params),
                            rows[i].word);
    }
}

/* A notification has its effect and no answer, not even a refusal. */
static void rpc_handle_notification(void **state)
{
    static const char line[] = "{\"jsonrpc\":\"2.0\",\"method\":\"swarm.leave\""
                               ",\"params\":{\"hash\":\"" HASH "\"}}";
    struct fixture *f = *state;
    unsigned before = f->lines;

    assert_string_equal(say(f, READER, line), "later");
    assert_string_equal(say(f, OUTSIDER, line), "later");
    assert_string_equal(say(f, ANONYMOUS, line), "later");
    assert_int_equal(f->lines, before);
}

static size_t listed(struct fixture *f)
{
    assert_string_equal(begin(f, READER,
                              "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":"
                              "\"item.list\",\"params\":{\"group\":\"lab\"}}"),
                        "");
    return json_array_size(
        json_object_get(json_object_get(f->answer, "result"), "items"));
}

static int set_up_faulty(void **state)
{
    faultydisk_begin();
    return set_up(state);
}

static int tear_down_faulty(void **state)
{
    int rv = tear_down(state);

    faultydisk_end();
    return rv;
}

/* While the disk works reads are answered from what is committed, notices and
 * answers of writes wait, and other writes gather for the next transaction. */
static void rpc_handle_reads_do_not_wait_for_the_disk(void **state)
{
    struct fixture *f = *state;
    uint64_t commits = ledger_stats(f->rpc.ledger)->commits;
    unsigned lines;

    faultydisk_hold(true);
    assert_string_equal(begin(f, OWNER, UNPUBLISH("01", HASH)), "later");
    faultydisk_wait();
    lines = f->lines;
    assert_int_equal(listed(f), 1);
    assert_string_equal(begin_removal(f, MEMBER, MEMBER), "later");
    assert_string_equal(begin(f, PENDING, take_back), "later");
    assert_int_equal(
        registry_group_count(f->rpc.registry, f->group_id, RECORD_MEMBER), 4);
    assert_int_equal(listed(f), 1);
    assert_int_equal(f->lines, lines + 2); /* the two lists */
    assert_null(ledger_problem(f->rpc.ledger));
    clock_freeze(clock_now_us() + 60000000, clock_wall());
    assert_non_null(ledger_problem(f->rpc.ledger));
    clock_thaw();
    faultydisk_hold(false);
    ledger_settle(f->rpc.ledger);
    assert_string_equal(answer(f), "");
    assert_int_equal(listed(f), 0);
    assert_int_equal(
        registry_group_count(f->rpc.registry, f->group_id, RECORD_MEMBER), 3);
    assert_int_equal(registry_count(f->rpc.registry, RECORD_REQUEST), 0);
    assert_int_equal(ledger_stats(f->rpc.ledger)->commits, commits + 2);
}

/* The line of item.publish for an item of one byte, with `fill` bytes that mean
 * nothing. */
static void publish_line(const struct fixture *f, struct buf *line, size_t fill)
{
    struct mutation *c = mutation_new(MUTATION_PUBLISH, 0);
    char *root = root_pem(f->h->roster);
    uint8_t hash[SHA256_SIZE];
    char *encoded;
    struct buf info;
    char *text;

    buf_init(&info, 16 << 20);
    buf_append_text(&info, "d9:file treed1:xd0:d6:lengthi1e11:pieces root32:");
    buf_append(&info, f->group_id, 32);
    buf_append_text(&info, "eee12:meta versioni2e4:name1:x12:piece "
                           "lengthi65536e7:privatei1e6:source");
    buf_printf(&info, "%zu:", fill);
    memset(buf_reserve(&info, fill), 'y', fill);
    buf_commit(&info, fill);
    buf_printf(&info, "8:ssl-cert%zu:%se", strlen(root), root);
    sha256_digest(buf_head(&info), buf_length(&info), hash);
    hex_encode(hash, sizeof(hash), c->hash);
    c->name = mem_strdup("x");
    c->size = 1;
    deed_sign(c, f->people[MEMBER], f->h);
    encoded = base64_encode(buf_head(&info), buf_length(&info));
    text = line_of("item.publish",
                   json_pack("{s:s, s:s, s:s, s:s, s:s, s:s, s:s}", "op",
                             f->group_id, "group", "lab", "name", "x",
                             "listing", c->text, "signer", c->signer,
                             "signature", c->signature, "info", encoded));
    buf_init(line, 16 << 20);
    buf_append_text(line, text);
    mutation_free(c);
    free(root);
    free(encoded);
    free(text);
    buf_close(&info);
}

/* A long line is read by a worker, and the session waits. Its manifest comes
 * back as it was. */
static void rpc_handle_long_line(void **state)
{
    struct fixture *f = *state;
    struct client_session *s = f->sessions[MEMBER];
    struct buf line;
    char *sent;
    const char *info;

    publish_line(f, &line, 1 << 20);
    sent = mem_strndup((char *)buf_head(&line), buf_length(&line));
    rpc_handle_long(&f->rpc, s, &line, buf_length(&line));
    assert_int_equal(s->pending, 1);
    assert_null(f->answer);
    worker_wait(f->rpc.parser);
    assert_int_equal(s->pending, 1); /* now for the disk */
    ledger_settle(f->rpc.ledger);
    assert_int_equal(s->pending, 0);
    assert_string_equal(answer(f), "");
    assert_string_equal(say(f, READER,
                            "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":"
                            "\"item.get\",\"params\":{\"group\":\"lab\","
                            "\"name\":\"x\"}}"),
                        "");
    info = json_string_value(
        json_object_get(json_object_get(f->answer, "result"), "info"));
    assert_non_null(strstr(sent, info));
    assert_true(strlen(info) > 1 << 20);
    free(sent);
}

/* What a worker finds wrong is told as if it had been found here, and a session
 * that is gone gets nothing. */
static void rpc_handle_long_line_fails(void **state)
{
    struct fixture *f = *state;
    struct buf line;

    publish_line(f, &line, 1 << 20);
    rpc_handle_long(&f->rpc, f->sessions[READER], &line, buf_length(&line));
    worker_wait(f->rpc.parser);
    assert_string_equal(answer(f), "not_authorised");
    publish_line(f, &line, 1 << 20);
    buf_head(&line)[buf_length(&line) - 5] = '!';
    rpc_handle_long(&f->rpc, f->sessions[MEMBER], &line, buf_length(&line));
    worker_wait(f->rpc.parser);
    assert_string_equal(answer(f), "invalid");
    publish_line(f, &line, 1 << 20);
    rpc_handle_long(&f->rpc, f->sessions[MEMBER], &line, buf_length(&line) - 1);
    worker_wait(f->rpc.parser);
    assert_string_equal(answer(f), "protocol");
    publish_line(f, &line, 1 << 20);
    rpc_handle_long(&f->rpc, f->sessions[MEMBER], &line, buf_length(&line));
    notify_log_out(f->rpc.notify, f->sessions[MEMBER]);
    sessions_remove(f->rpc.sessions, f->sessions[MEMBER]);
    worker_wait(f->rpc.parser);
    ledger_settle(f->rpc.ledger);
    assert_null(registry_item(f->rpc.registry, f->group_id, "x"));
    f->sessions[MEMBER] = sessions_add(f->rpc.sessions, "127.0.0.1", "", 0);
}

/* When the disk then fails, nobody has seen what did not happen. */
static void rpc_handle_failed_write_was_never_there(void **state)
{
    struct fixture *f = *state;

    faultydisk_hold(true);
    assert_string_equal(begin(f, OWNER, UNPUBLISH("01", HASH)), "later");
    faultydisk_wait();
    assert_string_equal(begin_removal(f, MEMBER, MEMBER), "later");
    faultydisk_fail(true);
    faultydisk_hold(false);
    ledger_settle(f->rpc.ledger);
    faultydisk_fail(false);
    assert_string_equal(answer(f), "io");
    assert_int_equal(listed(f), 1);
    assert_int_equal(
        registry_group_count(f->rpc.registry, f->group_id, RECORD_MEMBER), 4);
}

/* Long lines are for those who may send what they are for. */
static void rpc_line_limit_by_method_and_role(void **state)
{
    static const char start[] =
        "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"item.publish\",";
    static const char report[] =
        "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"swarm.announce\",";
    static const char other[] =
        "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"item.get\",";
    struct fixture *f = *state;
    int who;

    for (who = 0; who < WHOS; who++) {
        bool publishes = who == MEMBER || who == ADMIN || who == OWNER;
        const struct client_session *one = f->sessions[who];

        assert_int_equal(rpc_line_limit(&f->rpc, one, start, sizeof(start)),
                         publishes ? JSONRPC_PUBLISH_MAX : 64 << 10);
        assert_int_equal(rpc_line_limit(&f->rpc, one, report, sizeof(report)),
                         publishes || who == READER ? 1 << 20 : 64 << 10);
        assert_int_equal(rpc_line_limit(&f->rpc, one, other, sizeof(other)),
                         64 << 10);
    }
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)
#define TEST_DISK(name) \
    cmocka_unit_test_setup_teardown(name, set_up_faulty, tear_down_faulty)

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(rpc_rule_all_are_tested),
        cmocka_unit_test(rpc_handle_method_by_role),
        TEST(rpc_handle_group_parameter),
        TEST(rpc_handle_needs_op),
        TEST(rpc_handle_retry_after_leaving),
        TEST(rpc_handle_status),
        TEST(rpc_handle_unpublish_is_exact),
        TEST(rpc_handle_lock_is_checked),
        TEST(rpc_handle_removed_member_leaves_swarms),
        TEST(rpc_counts_of_many_items),
        TEST(rpc_group_list_in_pages),
        TEST(rpc_group_join_has_a_limit),
        TEST(rpc_handle_meet),
        TEST(rpc_handle_names_neighbours_first),
        TEST(rpc_peers_names_the_callable_first),
        TEST(rpc_peers_keeps_the_lowest_ids),
        TEST(rpc_names_keeps_a_few_for_each_member),
        TEST(rpc_handle_chooses_a_relay),
        TEST(rpc_handle_announce_checks_addresses),
        TEST(rpc_handle_notification),
        TEST(rpc_handle_long_line),
        TEST(rpc_handle_long_line_fails),
        TEST_DISK(rpc_handle_reads_do_not_wait_for_the_disk),
        TEST_DISK(rpc_handle_failed_write_was_never_there),
        TEST(rpc_line_limit_by_method_and_role),
    };
    return cmocka_run_group_tests_name("tracker/rpc", tests, NULL, NULL);
}

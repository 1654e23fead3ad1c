/* SPDX-License-Identifier: MIT */
/* Accounts whose keys their owners hold, and groups whose members decide: what
 * the tracker's methods let whom do and see. */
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

#include "lib/people.h"
#include "net/loop.h"
#include "tracker/online/attempts.h"
#include "tracker/online/notify.h"
#include "tracker/online/swarmdb.h"
#include "tracker/rpc/call.h"
#include "tracker/rpc/rpc.h"
#include "tracker/store/computers.h"
#include "tracker/store/ledger.h"
#include "tracker/store/reader.h"
#include "tracker/store/store.h"
#include "tracker/store/worker.h"
#include "tracker/store/writer.h"
#include "util/clock.h"
#include "util/hex.h"
#include "util/mem.h"
#include "wire/jsonrpc.h"

enum who { ALICE, BOB, CAROL, NOBODY, WHOS };

/* A connection, and what came to it. */
struct line {
    struct client_session *session;
    bool has_ended;
    unsigned entries; /* notices group.entry */
};

struct fixture {
    char dir[32];
    struct loop *loop;
    struct rpc rpc;
    struct person *people[WHOS];
    uint8_t boxes[2][ACCOUNT_BOX]; /* the same for all: sealed by nobody */
    struct line lines[WHOS + 2];
    int count;
    json_t *answer;
    struct history *h;
};

/* ---- The tracker ----------------------------------------------------------
 */

static struct line *line_of(struct fixture *f, const struct client_session *s)
{
    int i;

    for (i = 0; f->lines[i].session != s; i++) {
        assert_in_range(i, 0, f->count);
    }
    return &f->lines[i];
}

static void on_send(void *arg, struct client_session *s, char *text,
                    size_t length)
{
    struct fixture *f = arg;
    json_t *m = json_loadb(text, length - 1, 0, NULL);
    const char *method = json_string_value(json_object_get(m, "method"));

    if (method == NULL) {
        json_decref(f->answer);
        f->answer = json_incref(m);
    } else {
        line_of(f, s)->entries += strcmp(method, "group.entry") == 0;
    }
    json_decref(m);
    free(text);
}

static void on_idle(void *arg, struct client_session *s)
{
    (void)arg;
    (void)s;
}

static void on_end(void *arg, struct client_session *s, const char *why)
{
    (void)why;
    line_of(arg, s)->has_ended = true;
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

static const struct sessions_ops session_ops = {on_send, on_idle, NULL, on_end};
static const struct ledger_ops ledger_ops = {on_wake, on_applied, NULL};

/* Somebody connects and shows this key. */
static struct line *connect_with(struct fixture *f, const struct key *k)
{
    struct line *line = &f->lines[f->count++];

    line->session =
        sessions_add(f->rpc.sessions, "127.0.0.1", "127.0.0.1:1", 0);
    if (k != NULL) {
        pubkey_of(k, line->session->key);
    }
    return line;
}

/* Call a method; `params` is taken. The word of the error, or "". */
static const char *call(struct fixture *f, struct line *line,
                        const char *method, json_t *params)
{
    static unsigned op;
    char hex[RECORD_ID];
    json_t *m;
    char *text;

    snprintf(hex, sizeof(hex), "%032x", ++op);
    json_object_set_new(params, "op", json_string(hex));
    m = json_pack("{s:s, s:i, s:s, s:o}", "jsonrpc", "2.0", "id", 1, "method",
                  method, "params", params);
    text = json_dumps(m, JSON_COMPACT);
    json_decref(f->answer);
    f->answer = NULL;
    rpc_handle(&f->rpc, line->session, text, strlen(text));
    ledger_settle(f->rpc.ledger);
    worker_wait(f->rpc.loader);
    free(text);
    json_decref(m);
    assert_non_null(f->answer);
    m = json_object_get(json_object_get(f->answer, "error"), "data");
    return m == NULL ? "" : json_string_value(json_object_get(m, "code"));
}

static json_t *result(const struct fixture *f, const char *name)
{
    return json_object_get(json_object_get(f->answer, "result"), name);
}

/* ---- Accounts -------------------------------------------------------------
 */

/* Login secrets of everybody: password and spare password. */
static const char *const logins[] = {
    "1111111111111111111111111111111111111111111111111111111111111111",
    "2222222222222222222222222222222222222222222222222222222222222222"};

static void renew_card(struct fixture *f, struct person *p)
{
    char hash[CARD_HASH_SIZE];

    account_login_hash(logins[0], hash);
    account_proof(hash, f->boxes[0], p->card.password);
    account_login_hash(logins[1], hash);
    account_proof(hash, f->boxes[1], p->card.spare);
    account_sign_card(p->seed, &p->card, p->signature);
    free(p->card_base64);
    p->card_base64 = card_pack(&p->card);
}

static json_t *card_params(const struct fixture *f, const struct person *p)
{
    char *text = card_text(&p->card);
    char *box = base64_encode(f->boxes[0], ACCOUNT_BOX);
    char *spare = base64_encode(f->boxes[1], ACCOUNT_BOX);
    char login[CARD_HASH_SIZE], login_spare[CARD_HASH_SIZE];
    json_t *params;

    account_login_hash(logins[0], login);
    account_login_hash(logins[1], login_spare);
    params = json_pack("{s:s, s:s, s:s, s:s, s:s, s:s}", "card", text,
                       "signature", p->signature, "box", box, "login", login,
                       "box_spare", spare, "login_spare", login_spare);
    free(text);
    free(box);
    free(spare);
    return params;
}

static const char *put_card(struct fixture *f, struct line *line,
                            const struct person *p)
{
    return call(f, line, "account.put", card_params(f, p));
}

static int set_up(void **state)
{
    static const char *const names[WHOS] = {"alice", "bob", "carol", "nobody"};
    struct fixture *f = mem_calloc(1, sizeof(*f));
    struct rpc *r = &f->rpc;
    int i;

    snprintf(f->dir, sizeof(f->dir), "/tmp/p2p-test-XXXXXX");
    assert_non_null(mkdtemp(f->dir));
    assert_int_equal(store_open(f->dir, &r->store, NULL), 0);
    assert_int_equal(reader_open(f->dir, &r->reader, NULL), 0);
    f->loop = loop_new();
    r->registry = registry_new();
    r->swarmdb = swarmdb_new();
    r->computers = computers_open(f->loop, f->dir);
    r->sessions = sessions_new(&session_ops, f);
    r->attempts = attempts_new();
    r->notify = notify_new(r->registry, r->sessions, r->swarmdb);
    r->writer = writer_new(f->loop, r->store);
    r->ledger = ledger_new(r->registry, r->writer, &ledger_ops, f);
    r->loader = worker_new(f->loop, "load", 1, WHOS);
    f->h = history_new();
    memset(f->boxes[0], 5, ACCOUNT_BOX);
    memset(f->boxes[1], 6, ACCOUNT_BOX);
    for (i = 0; i < WHOS; i++) {
        f->people[i] = person_new(names[i]);
        renew_card(f, f->people[i]);
        connect_with(f, i == NOBODY ? NULL : f->people[i]->key);
    }
    for (i = 0; i < NOBODY; i++) {
        assert_string_equal(put_card(f, &f->lines[i], f->people[i]), "");
    }
    *state = f;
    return 0;
}

static int tear_down(void **state)
{
    static const char *const files[] = {"tracker.db", "tracker.db-wal",
                                        "tracker.db-shm", "lock"};
    struct fixture *f = *state;
    struct rpc *r = &f->rpc;
    size_t i;

    worker_free(r->loader);
    for (i = 0; i < (size_t)f->count; i++) {
        notify_log_out(r->notify, f->lines[i].session);
        sessions_remove(r->sessions, f->lines[i].session);
    }
    ledger_free(r->ledger);
    writer_free(r->writer);
    computers_close(r->computers);
    notify_free(r->notify);
    sessions_free(r->sessions);
    swarmdb_free(r->swarmdb);
    attempts_free(r->attempts);
    registry_free(r->registry);
    reader_close(r->reader);
    store_close(r->store);
    loop_free(f->loop);
    json_decref(f->answer);
    history_free(f->h);
    for (i = 0; i < WHOS; i++) {
        person_free(f->people[i]);
    }
    for (i = 0; i < sizeof(files) / sizeof(files[0]); i++) {
        char *path = mem_printf("%s/%s", f->dir, files[i]);

        unlink(path);
        free(path);
    }
    rmdir(f->dir);
    free(f);
    return 0;
}

/* ---- Tests of accounts ----------------------------------------------------
 */

/* Who shows the key is logged in, also when the account was made just now. */
static void account_key_is_the_login(void **state)
{
    struct fixture *f = *state;
    struct line *again;

    assert_string_equal(
        call(f, &f->lines[BOB], "account.whoami", json_object()), "");
    assert_string_equal(json_string_value(result(f, "user_id")),
                        f->people[BOB]->card.id);
    again = connect_with(f, f->people[BOB]->key);
    assert_string_equal(call(f, again, "account.whoami", json_object()),
                        "not_logged_in");
    assert_string_equal(call(f, again, "server.hello", json_object()), "");
    assert_string_equal(json_string_value(result(f, "user")), "bob");
    assert_string_equal(call(f, again, "account.whoami", json_object()), "");
    assert_string_equal(
        call(f, &f->lines[NOBODY], "server.hello", json_object()), "");
    assert_null(result(f, "user"));
}

/* A new password ends all that the old key can do, and an old card does not
 * come back. */
static void account_new_password_ends_the_old_key(void **state)
{
    struct fixture *f = *state;
    struct person *bob = f->people[BOB];
    json_t *old = card_params(f, bob);
    struct line *line;

    person_new_password(bob);
    renew_card(f, bob);
    line = connect_with(f, bob->key);
    assert_string_equal(put_card(f, line, bob), "");
    assert_true(f->lines[BOB].has_ended);
    assert_false(line->has_ended);
    assert_string_equal(call(f, line, "account.whoami", json_object()), "");
    assert_string_equal(
        call(f, &f->lines[BOB], "account.whoami", json_object()),
        "not_logged_in");
    assert_string_equal(call(f, &f->lines[BOB], "account.put", old), "exists");
    assert_string_equal(put_card(f, line, bob), ""); /* the answer was lost */
    assert_string_equal(call(f, line, "account.sessions", json_object()), "");
    assert_int_equal(json_array_size(result(f, "sessions")), 2);
    /* The other machine sees why, signed by its owner. */
    assert_string_equal(call(f, &f->lines[BOB], "account.card",
                             json_pack("{s:s}", "user_id", bob->card.id)),
                        "");
    assert_string_equal(json_string_value(result(f, "signature")),
                        bob->signature);
}

static const char *get(struct fixture *f, const char *user, const char *login)
{
    return call(f, &f->lines[NOBODY], "account.get",
                json_pack("{s:s, s:s}", "user", user, "login", login));
}

/* Name and password give the sealed seed, and nothing else does. Who has no
 * account looks like who has another password. */
static void account_get_needs_the_password(void **state)
{
    struct fixture *f = *state;
    char *box = base64_encode(f->boxes[1], ACCOUNT_BOX);
    char hash[CARD_HASH_SIZE];
    char *wrong, *unknown;
    int i;

    assert_string_equal(get(f, "bob", logins[0]), "");
    assert_false(json_boolean_value(result(f, "spare")));
    assert_string_equal(get(f, "bob", logins[1]), "");
    assert_true(json_boolean_value(result(f, "spare")));
    assert_string_equal(json_string_value(result(f, "box")), box);
    account_login_hash(logins[0], hash); /* what the tracker was told */
    get(f, "bob", hash);
    wrong = json_dumps(f->answer, JSON_SORT_KEYS);
    get(f, "zoe", hash);
    unknown = json_dumps(f->answer, JSON_SORT_KEYS);
    assert_string_equal(wrong, unknown);
    for (i = 0; i < ATTEMPTS_FREE; i++) {
        get(f, "carol", hash);
    }
    assert_string_equal(get(f, "carol", hash), "busy");
    free(box);
    free(wrong);
    free(unknown);
}

/* Somebody else's name, key or password cannot be had. */
static void account_cannot_be_taken(void **state)
{
    struct fixture *f = *state;
    struct person *mallory = person_new("mallory");
    struct line *line = connect_with(f, mallory->key);
    json_t *params;

    snprintf(mallory->card.name, sizeof(mallory->card.name), "Bob");
    renew_card(f, mallory);
    assert_string_equal(put_card(f, line, mallory), "exists");
    /* With a copy of his card, and another box. */
    assert_string_equal(put_card(f, line, f->people[BOB]), "verify");
    params = card_params(f, f->people[BOB]);
    json_object_set_new(
        params, "box",
        json_string(json_string_value(json_object_get(params, "box_spare"))));
    assert_string_equal(call(f, &f->lines[BOB], "account.put", params),
                        "verify");
    assert_string_equal(get(f, "bob", logins[0]), "");
    person_free(mallory);
}

/* ---- Tests of groups ------------------------------------------------------
 */

/* The last entry of the history comes to the tracker. */
static const char *write_last(struct fixture *f, struct line *line,
                              bool is_hidden)
{
    const struct entry *n = f->h->entries[f->h->roster->count - 1];
    json_t *params =
        json_pack("{s:i, s:[{s:s, s:s}], s:b}", "from",
                  (int)f->h->roster->count - 1, "entries", "text", n->text,
                  "signature", n->signature, "hidden", is_hidden);

    if (f->h->roster->count > 1) {
        json_object_set_new(params, "group_id",
                            json_stringn(f->h->roster->group, RECORD_ID - 1));
    }
    return call(f, line, "group.write", params);
}

static void make_group(struct fixture *f, bool is_hidden)
{
    assert_int_equal(people_create(f->h, f->people[ALICE]), 0);
    assert_string_equal(write_last(f, &f->lines[ALICE], is_hidden), "");
    assert_int_equal(
        people_add(f->h, f->people[ALICE]->key, f->people[BOB], "member"), 0);
    assert_string_equal(write_last(f, &f->lines[ALICE], false), "");
}

/* How many entries somebody is shown; -1: no such group. */
static int seen_by(struct fixture *f, struct line *line)
{
    json_t *params = json_pack(
        "{s:o}", "group_id", json_stringn(f->h->roster->group, RECORD_ID - 1));
    const char *word = call(f, line, "group.entries", params);
    size_t i;

    if (word[0] != '\0') {
        assert_string_equal(word, "not_found");
        return -1;
    }
    for (i = 0; i < json_array_size(result(f, "entries")); i++) {
        json_t *one = json_array_get(result(f, "entries"), i);

        assert_string_equal(json_string_value(json_object_get(one, "text")),
                            f->h->entries[i]->text);
    }
    assert_int_equal(json_integer_value(result(f, "count")), i);
    return (int)i;
}

static void group_entries_by_who_asks(void **state)
{
    struct fixture *f = *state;

    make_group(f, false);
    assert_int_equal(f->lines[BOB].entries, 1);
    assert_int_equal(seen_by(f, &f->lines[BOB]), 2);
    assert_int_equal(seen_by(f, &f->lines[CAROL]), 1);
    assert_int_equal(people_act(f->h, f->people[ALICE]->key, ENTRY_REMOVE,
                                f->people[BOB]->card.id, NULL),
                     0);
    /* Who brings it need not have signed it. */
    assert_string_equal(write_last(f, &f->lines[CAROL], false), "");
    assert_int_equal(f->lines[BOB].entries, 2);
    assert_int_equal(
        people_add(f->h, f->people[ALICE]->key, f->people[CAROL], "reader"), 0);
    assert_string_equal(write_last(f, &f->lines[ALICE], false), "");
    assert_int_equal(f->lines[BOB].entries, 2);
    assert_int_equal(seen_by(f, &f->lines[BOB]), 3);
    assert_int_equal(seen_by(f, &f->lines[CAROL]), 4);
}

/* A request has what an admin needs to let somebody in. */
static void group_request_brings_consent(void **state)
{
    struct fixture *f = *state;
    struct person *carol = f->people[CAROL];
    const char *group, *consent;
    json_t *request;

    make_group(f, false);
    group = f->h->roster->group;
    assert_string_equal(call(f, &f->lines[CAROL], "group.join",
                             json_pack("{s:s}", "group", "lab")),
                        "verify");
    assert_string_equal(call(f, &f->lines[CAROL], "group.join",
                             json_pack("{s:s, s:s}", "group", "lab", "consent",
                                       person_consent(carol, group))),
                        "");
    assert_string_equal(
        call(f, &f->lines[ALICE], "group.requests", json_object()), "");
    request = json_incref(json_array_get(result(f, "requests"), 0));
    assert_string_equal(
        json_string_value(json_object_get(request, "signature")),
        carol->signature);
    consent = json_string_value(json_object_get(request, "consent"));
    assert_int_equal(people_act(f->h, f->people[ALICE]->key, ENTRY_ADD,
                                carol->card_base64, carol->signature, consent,
                                "member", NULL),
                     0);
    assert_string_equal(write_last(f, &f->lines[ALICE], false), "");
    assert_int_equal(seen_by(f, &f->lines[CAROL]), 3);
    json_decref(request);
}

static void group_hidden_is_for_members(void **state)
{
    struct fixture *f = *state;

    make_group(f, true);
    assert_int_equal(seen_by(f, &f->lines[BOB]), 2);
    assert_int_equal(seen_by(f, &f->lines[CAROL]), -1);
    assert_string_equal(call(f, &f->lines[CAROL], "group.list", json_object()),
                        "");
    assert_int_equal(json_array_size(result(f, "groups")), 0);
    assert_string_equal(call(f, &f->lines[CAROL], "group.join",
                             json_pack("{s:s}", "group", "lab")),
                        "not_found");
    assert_string_equal(call(f, &f->lines[BOB], "group.list", json_object()),
                        "");
    assert_int_equal(json_array_size(result(f, "groups")), 1);
}

/* Who has the line of an invitation sees the group without an account, as long
 * as it is open. */
static void group_invited_sees_all(void **state)
{
    struct fixture *f = *state;
    struct key *line = key_new();
    char public[PUBKEY_SIZE], half[RECORD_ID] = "";
    json_t *params;

    make_group(f, true);
    pubkey_of(line, public);
    assert_int_equal(people_act(f->h, f->people[ALICE]->key, ENTRY_INVITE,
                                public, "reader", "1", "9000000000", NULL),
                     0);
    assert_string_equal(write_last(f, &f->lines[ALICE], false), "");
    memcpy(half, f->h->roster->head, RECORD_ID - 1);
    params = json_pack("{s:s}", "invite", half);
    assert_string_equal(
        call(f, &f->lines[NOBODY], "group.entries", json_incref(params)), "");
    assert_int_equal(json_array_size(result(f, "entries")), 3);
    assert_int_equal(people_add(f->h, line, f->people[CAROL], "reader"), 0);
    assert_string_equal(write_last(f, &f->lines[CAROL], false), "");
    assert_int_equal(seen_by(f, &f->lines[CAROL]), 4);
    assert_string_equal(call(f, &f->lines[NOBODY], "group.entries", params),
                        "not_authorised");
    key_free(line);
}

#define ON_STAGE(test) cmocka_unit_test_setup_teardown(test, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        ON_STAGE(account_key_is_the_login),
        ON_STAGE(account_new_password_ends_the_old_key),
        ON_STAGE(account_get_needs_the_password),
        ON_STAGE(account_cannot_be_taken),
        ON_STAGE(group_entries_by_who_asks),
        ON_STAGE(group_request_brings_consent),
        ON_STAGE(group_hidden_is_for_members),
        ON_STAGE(group_invited_sees_all),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}

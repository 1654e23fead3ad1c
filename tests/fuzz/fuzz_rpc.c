/* SPDX-License-Identifier: MIT */
/* A tracker without sockets, threads and disk (rpc_fakes.c) takes lines of four
 * sessions: the first byte of a line says whose (anonymous, outsider, member,
 * owner). It answers each request once, in valid lines, and what was written is
 * what memory holds at the end. An old account (rpc_old.h) returns only with
 * its password. */
#include "config.h"

#include <string.h>

#include "lib/deeds.h"
#include "net/rendezvous.h"
#include "tests/fuzz/fuzz.h"
#include "tests/fuzz/rpc_fakes.h"
#include "tests/fuzz/rpc_old.h"
#include "net/loop.h"
#include "net/relay.h"
#include "tracker/online/attempts.h"
#include "tracker/online/notify.h"
#include "tracker/online/swarmdb.h"
#include "tracker/rpc/call.h"
#include "tracker/rpc/rpc.h"
#include "tracker/rpc/rpc_card.h"
#include "tracker/store/computers.h"
#include "tracker/store/ledger.h"
#include "tracker/store/worker.h"
#include "tracker/store/writer.h"
#include "util/clock.h"
#include "util/log.h"
#include "util/mem.h"

enum { SESSIONS = 4, OWNER = 3, MEMBER = 2, OUTSIDER = 1 };

/* They and their group are the same in each run: the corpus names them. */
static struct person *people[SESSIONS];
static struct rpc rpc;
static struct client_session *sessions[SESSIONS];
static struct client_session *operating; /* says the lines that begin with P */
static uint8_t as_made[32];              /* registry_hash() of the start */
static char group_id[RECORD_ID];
static unsigned answers;

static void on_send(void *arg, struct client_session *s, char *line,
                    size_t length)
{
    json_t *m;

    (void)arg;
    (void)s;
    REQUIRE(length > 0 && line[length - 1] == '\n');
    REQUIRE(memchr(line, '\n', length - 1) == NULL);
    m = json_loadb(line, length - 1, JSON_REJECT_DUPLICATES, NULL);
    REQUIRE(m != NULL);
    answers += json_object_get(m, "method") == NULL;
    json_decref(m);
    free(line);
}

static void on_idle(void *arg, struct client_session *s)
{
    (void)arg;
    (void)s;
}

static void on_wake(void *arg)
{
    (void)arg;
}

static void on_applied(void *arg, const struct mutation *c,
                       const struct effects *effects)
{
    (void)arg;
    notify_applied(rpc.notify, c, effects);
}

static void on_end(void *arg, struct client_session *s, const char *why)
{
    (void)arg;
    (void)s;
    (void)why;
}

static const struct sessions_ops session_ops = {on_send, on_idle, NULL, on_end};
static const struct ledger_ops ledger_ops = {on_wake, on_applied, NULL};

static void put_group(void)
{
    struct history *h = history_new();
    struct mutation *c;

    people_create(h, people[OWNER]);
    people_add(h, people[OWNER]->key, people[MEMBER], "member");
    ledger_submit(rpc.ledger, deed_entries(people[OWNER], h, 0, clock_wall()),
                  NULL, NULL);
    c = deed(MUTATION_PUBLISH, people[OWNER], h, clock_wall());
    c->name = mem_strdup("i");
    memset(c->hash, 'b', RECORD_HASH - 1);
    record_set_blob(&c->blob, "x", 1);
    c->pieces = 9;
    ledger_submit(rpc.ledger, deed_sign(c, people[OWNER], h), NULL, NULL);
    memcpy(group_id, h->roster->group, RECORD_ID - 1);
    history_free(h);
}

/* Everybody is who he was at the start. */
static void log_in_all(void)
{
    unsigned n;

    for (n = 0; n < SESSIONS; n++) {
        if (!rpc_card_greet(&rpc, sessions[n])) {
            notify_log_out(rpc.notify, sessions[n]);
        }
    }
}

static void begin(void)
{
    unsigned n;

    log_set_level(LOG_LEVEL_ERROR); /* what operators do is told */
    memset(&rpc, 0, sizeof(rpc));
    rpc.loader = worker_new(NULL, "", 1, SESSIONS);
    rpc.checker = worker_new(NULL, "", 1, SESSIONS);
    rpc.registry = registry_new();
    rpc.rendezvous = rendezvous_new(loop_new(), RENDEZVOUS_LINKS, NULL, NULL);
    relay_set_rate(rendezvous_relay(rpc.rendezvous), 1);
    rpc.swarmdb = swarmdb_new();
    rpc.sessions = sessions_new(&session_ops, NULL);
    rpc.attempts = attempts_new();
    rpc.notify = notify_new(rpc.registry, rpc.sessions, rpc.swarmdb);
    rpc.writer = writer_new(NULL, NULL);
    rpc.ledger = ledger_new(rpc.registry, rpc.writer, &ledger_ops, NULL);
    for (n = 0; n < SESSIONS; n++) {
        char name[16];

        snprintf(name, sizeof(name), "user%u", n);
        people[n] = person_new(name);
        if (n >= OUTSIDER) {
            ledger_submit(rpc.ledger, deed_account(people[n], clock_wall()),
                          NULL, NULL);
        }
    }
    put_group();
    ledger_settle(rpc.ledger);
    REQUIRE(registry_count(rpc.registry, RECORD_ITEM) == 1);
    rpc.old = old_open(people[OWNER]->card.id, people[MEMBER]->card.id,
                       people[OUTSIDER]->card.id, group_id);
    operating = sessions_add(rpc.sessions, "?", "?", 0);
    operating->is_operator = true;
    fakes_keep();
    registry_hash(rpc.registry, as_made);
    for (n = 0; n < SESSIONS; n++) {
        sessions[n] = sessions_add(rpc.sessions, "127.0.0.1", "127.0.0.1:1", 0);
        memcpy(sessions[n]->key, people[n]->card.key, PUBKEY_SIZE);
    }
}

/* To make the state takes longer than most inputs, so each takes back what it
 * has changed. */
static void take_back(void)
{
    uint8_t here[32];
    uint8_t there[32];
    unsigned n;

    for (n = 0; n < SESSIONS; n++) {
        rpc_forget(&rpc, sessions[n]);
        swarmdb_drop_session(rpc.swarmdb, sessions[n]->id);
        sessions[n]->has_announced = false;
    }
    computers_close(rpc.computers);
    REQUIRE(swarmdb_peer_count(rpc.swarmdb) == 0);
    swarmdb_flush(rpc.swarmdb, INT64_MAX / 2, notify_swarm, rpc.notify);
    attempts_free(rpc.attempts);
    rpc.attempts = attempts_new();
    REQUIRE(old_has_seen_password() ||
            registry_user_twin(rpc.registry, OLD_AWAITED) == NULL);
    old_undo();
    if (!fakes_has_changed()) {
        return;
    }
    registry_hash(rpc.registry, here);
    registry_hash(fakes_written(), there);
    REQUIRE(memcmp(here, there, sizeof(here)) == 0);
    fakes_undo(rpc.registry);
    registry_hash(rpc.registry, here);
    REQUIRE(memcmp(here, as_made, sizeof(here)) == 0);
}

/* Freed memory comes back soon, while it is in the processor's cache: half of
 * the time would go into waiting for it. */
const char *__asan_default_options(void);
const char *__asan_default_options(void)
{
    return "malloc_context_size=2:max_malloc_fill_size=0:quarantine_size_mb=1:"
           "thread_local_quarantine_size_kb=16";
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    if (size > 1 << 16) {
        return 0;
    }
    if (rpc.registry == NULL) {
        begin();
    }
    rpc.computers = computers_open(NULL, "/dev/null"); /* stores nothing */
    log_in_all();
    while (size > 0) {
        const uint8_t *newline = memchr(data, '\n', size);
        size_t length = newline == NULL ? size : (size_t)(newline - data);
        unsigned before = answers;

        if (length > 0) {
            rpc_handle(
                &rpc, data[0] == 'P' ? operating : sessions[data[0] % SESSIONS],
                (const char *)data + 1, length - 1);
            worker_wait(rpc.loader);
            worker_wait(rpc.checker);
            ledger_settle(rpc.ledger);
            REQUIRE(answers - before <= 1);
            swarmdb_flush(rpc.swarmdb, INT64_MAX / 2, notify_swarm, rpc.notify);
            notify_flush(rpc.notify);
        }
        data += newline == NULL ? length : length + 1;
        size -= newline == NULL ? length : length + 1;
    }
    take_back();
    return 0;
}

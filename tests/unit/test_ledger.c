/* SPDX-License-Identifier: MIT */
/* Tests of the state as a whole: plan, registry, store and ledger together,
 * because what matters is that memory and disk agree after everything. */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>
#include <signal.h>
#include <sqlite3.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include "lib/deeds.h"
#include "net/loop.h"
#include "tests/lib/faultydisk.h"
#include "tracker/state/mutation.h"
#include "tracker/state/plan.h"
#include "tracker/state/plan_history.h"
#include "tracker/state/quota.h"
#include "tracker/state/registry.h"
#include "tracker/store/ledger.h"
#include "tracker/store/reader.h"
#include "tracker/store/store.h"
#include "tracker/store/writer.h"
#include "util/buf.h"
#include "util/err.h"
#include "util/log.h"
#include "util/mem.h"

#define T0 INT64_C(1700000000)

/* People and groups go by numbers, groups from FIRST_GROUP on. */
enum { FIRST_GROUP = 100, NUMBERS = 200 };

static struct person *people[NUMBERS];
static struct history *groups[NUMBERS];

struct fixture {
    char dir[32];
    struct loop *loop;
    struct registry *registry;
    struct store *store;
    struct writer *writer;
    struct ledger *ledger;
    int wakes;
    int applied;
    int charges;
    int code; /* of the last mutation */
    char outcome[RECORD_HASH];
    struct buf log; /* encoded mutations, each behind its length */
    bool keeps_log;
};

static void on_wake(void *arg)
{
    struct fixture *f = arg;

    f->wakes++;
}

static void on_applied(void *arg, const struct mutation *c,
                       const struct effects *effects)
{
    struct fixture *f = arg;

    (void)c;
    (void)effects;
    f->applied++;
}

static void on_done(void *arg, int code, const char *outcome, const char *text)
{
    struct fixture *f = arg;

    assert_true(code == 0 || text[0] != '\0');
    f->code = code;
    snprintf(f->outcome, sizeof(f->outcome), "%s", outcome);
}

static void on_spent(void *arg, const struct mutation *c, int64_t us)
{
    struct fixture *f = arg;

    assert_true(c != NULL && us >= 0);
    f->charges++;
}

static const struct ledger_ops ops = {on_wake, on_applied, on_spent};

static void open_all(struct fixture *f)
{
    struct err e;

    if (store_open(f->dir, &f->store, &e) < 0) {
        fail_msg("%s", e.text);
    }
    f->registry = registry_new();
    assert_int_equal(store_load(f->store, f->registry, &e), 0);
    f->loop = loop_new();
    f->writer = writer_new(f->loop, f->store);
    f->ledger = ledger_new(f->registry, f->writer, &ops, f);
}

static void close_all(struct fixture *f)
{
    ledger_free(f->ledger);
    writer_free(f->writer);
    registry_free(f->registry);
    store_close(f->store);
    loop_free(f->loop);
}

static int set_up(void **state)
{
    static struct fixture f;

    memset(&f, 0, sizeof(f));
    snprintf(f.dir, sizeof(f.dir), "/tmp/p2p-test-XXXXXX");
    assert_non_null(mkdtemp(f.dir));
    buf_init(&f.log, 64 << 20);
    open_all(&f);
    *state = &f;
    return 0;
}

static int tear_down(void **state)
{
    static const char *const files[] = {"tracker.db", "tracker.db-wal",
                                        "tracker.db-shm", "lock"};
    struct fixture *f = *state;
    size_t i;

    close_all(f);
    for (i = 0; i < sizeof(files) / sizeof(files[0]); i++) {
        char *path = mem_printf("%s/%s", f->dir, files[i]);

        unlink(path);
        free(path);
    }
    for (i = 0; i < NUMBERS; i++) {
        if (people[i] != NULL) {
            person_free(people[i]);
        }
        history_free(groups[i]);
        people[i] = NULL;
        groups[i] = NULL;
    }
    rmdir(f->dir);
    buf_close(&f->log);
    return 0;
}

/* ---- Builders ----------------------------------------------------------- */

/* Of the person or group; else 32 digits that end with `n`. */
static const char *id(unsigned n)
{
    static char text[4][RECORD_ID];
    static unsigned turn;
    char *out = text[turn++ % 4];

    snprintf(out, RECORD_ID, "%032x", n);
    if (n < NUMBERS && groups[n] != NULL) {
        memcpy(out, groups[n]->roster->group, RECORD_ID - 1);
    } else if (n < NUMBERS && people[n] != NULL) {
        memcpy(out, people[n]->card.id, RECORD_ID);
    }
    return out;
}

static void set_id(char out[RECORD_ID], unsigned n)
{
    memcpy(out, id(n), RECORD_ID);
}

/* Submit and flush; the code of the mutation. */
static int submit(struct fixture *f, struct mutation *c)
{
    if (f->keeps_log) {
        uint8_t length[4];
        struct buf one;
        uint32_t size;

        buf_init(&one, 16 << 20);
        assert_int_equal(mutation_encode(c, &one), 0);
        size = (uint32_t)buf_length(&one);
        memcpy(length, &size, 4);
        buf_append(&f->log, length, 4);
        buf_append(&f->log, buf_head(&one), size);
        buf_close(&one);
    }
    ledger_submit(f->ledger, c, on_done, f);
    ledger_settle(f->ledger);
    return f->code;
}

static struct mutation *by(enum mutation_type type, unsigned actor)
{
    struct mutation *c = mutation_new(type, T0);

    if (actor > 0) {
        set_id(c->actor_id, actor);
    }
    return c;
}

static struct mutation *user_mutation(unsigned n, const char *name)
{
    if (people[n] == NULL) {
        people[n] = person_new(name);
    }
    return deed_account(people[n], T0);
}

static int make_user(struct fixture *f, unsigned n, const char *name)
{
    return submit(f, user_mutation(n, name));
}

static struct mutation *group_mutation(unsigned owner, unsigned n,
                                       const char *name)
{
    const struct person *p = people[owner];

    history_free(groups[n]);
    groups[n] = history_new();
    assert_int_equal(people_act(groups[n], p->key, ENTRY_CREATE, name,
                                p->card_base64, p->signature, "cm9vdA==", id(0),
                                NULL),
                     0);
    return deed_entries(p, groups[n], 0, T0);
}

static int make_group(struct fixture *f, unsigned owner, unsigned n,
                      const char *name)
{
    return submit(f, group_mutation(owner, n, name));
}

static int in_group(struct fixture *f, enum mutation_type type, unsigned actor,
                    unsigned group, unsigned user)
{
    struct mutation *c = deed(type, people[actor], groups[group], T0);

    set_id(c->user_id, user);
    return submit(f, c);
}

static int let_in(struct fixture *f, unsigned actor, unsigned group,
                  unsigned user)
{
    struct history *h = groups[group];

    assert_int_equal(people_add(h, people[actor]->key, people[user], "member"),
                     0);
    return submit(f, deed_entries(people[actor], h, h->roster->count - 1, T0));
}

static struct mutation *publish_mutation(unsigned actor, unsigned group,
                                         unsigned n)
{
    struct mutation *c = by(MUTATION_PUBLISH, actor);

    set_id(c->group_id, group);
    c->name = mem_printf("item %u", n);
    snprintf(c->hash, sizeof(c->hash), "%064x", n);
    record_set_blob(&c->blob, "info", 4);
    record_set_blob(&c->layers, "layers", 6);
    c->size = n;
    c->pieces = 1;
    c->piece_length = 16384;
    return deed_sign(c, people[actor], groups[group]);
}

/* Users 1 (owner), 2 (member), 3 (outsider) and group 100. */
static void make_story(struct fixture *f)
{
    assert_int_equal(make_user(f, 1, "alice"), 0);
    assert_int_equal(make_user(f, 2, "bob"), 0);
    assert_int_equal(make_user(f, 3, "eve"), 0);
    assert_int_equal(make_group(f, 1, 100, "films"), 0);
    assert_int_equal(in_group(f, MUTATION_JOIN, 2, 100, 0), 0);
    assert_int_equal(let_in(f, 1, 100, 2), 0);
}

static void hash_of(const struct fixture *f, uint8_t out[32])
{
    registry_hash(f->registry, out);
}

/* The state on disk, read by itself, is the state in memory. */
static void assert_disk_agrees(struct fixture *f)
{
    uint8_t memory[32];
    uint8_t disk[32];
    uint64_t applied = store_applied(f->store);

    hash_of(f, memory);
    close_all(f);
    open_all(f);
    hash_of(f, disk);
    assert_memory_equal(memory, disk, 32);
    assert_int_equal(applied, store_applied(f->store));
}

/* ---- Tests -------------------------------------------------------------- */

/* What was done is there after a reopen, under the same index. */
static void ledger_reopen_finds_everything(void **state)
{
    struct fixture *f = *state;

    make_story(f);
    assert_int_equal(submit(f, publish_mutation(2, 100, 7)), 0);
    assert_string_equal(f->outcome, "0000000000000000000000000000000000000000"
                                    "000000000000000000000007");
    assert_int_equal(store_applied(f->store), 7);
    assert_int_equal(f->applied, 7);
    assert_disk_agrees(f);
    assert_int_equal(registry_role(f->registry, id(100), id(2)), ROLE_MEMBER);
    assert_int_equal(registry_group_count(f->registry, id(100), RECORD_ITEM),
                     1);
}

/* Manifests leave memory after the commit and come back from the store. One
 * that got the name of another is not taken for it. */
static void ledger_manifest_is_on_disk_only(void **state)
{
    struct fixture *f = *state;
    struct record_item *i;
    struct reader *reader = NULL;
    struct record_blob info = {.data = NULL};
    struct record_blob layers = {.data = NULL};
    struct err e;

    make_story(f);
    assert_int_equal(submit(f, publish_mutation(2, 100, 7)), 0);
    i = record_copy(RECORD_ITEM, registry_item(f->registry, id(100), "item 7"));
    assert_null(i->info.data);
    assert_int_equal(i->info.size, 4);
    assert_int_equal(reader_open(f->dir, &reader, &e), 0);
    assert_int_equal(reader_item(reader, i, &info, &layers, &e), 0);
    assert_int_equal(info.size, 4);
    assert_memory_equal(info.data, "info", 4);
    assert_memory_equal(layers.data, "layers", 6);
    i->hash[0] = 'f';
    assert_int_equal(reader_item(reader, i, &info, &layers, &e), P2P_ENOENT);
    reader_close(reader);
    record_free(RECORD_ITEM, i);
    free(info.data);
    free(layers.data);
}

static void ledger_a_name_finds_an_item_without_namesakes(void **state)
{
    struct fixture *f = *state;
    const struct record_item *first;
    struct record_item *second;
    struct effects drop;

    make_story(f);
    assert_int_equal(submit(f, publish_mutation(2, 100, 7)), 0);
    first = registry_item(f->registry, id(100), "item 7");
    second = record_copy(RECORD_ITEM, first);
    second->hash[0] = 'f';
    registry_load(f->registry, RECORD_ITEM, second);
    assert_null(registry_item(f->registry, id(100), "item 7"));
    effects_init(&drop);
    effects_drop(&drop, RECORD_ITEM, first);
    registry_perform(f->registry, &drop);
    assert_ptr_equal(registry_item(f->registry, id(100), "item 7"), second);
    assert_null(registry_item(f->registry, id(101), "item 7"));
    effects_close(&drop);
}

static struct mutation *part_mutation(unsigned actor, unsigned n)
{
    struct mutation *c = by(MUTATION_PUT_PART, actor);

    set_id(c->group_id, 100);
    snprintf(c->hash, sizeof(c->hash), "%064x", n);
    record_set_blob(&c->blob, &n, sizeof(n));
    return c;
}

/* An item of the parts 1 and `second`. */
static struct mutation *publish_parts(unsigned n, uint8_t second)
{
    struct mutation *c = publish_mutation(2, 100, n);
    uint8_t parts[64] = {[31] = 1, [63] = second};

    record_set_blob(&c->blob, NULL, 0);
    record_set_blob(&c->layers, NULL, 0);
    record_set_blob(&c->parts, parts, sizeof(parts));
    return c;
}

static void expire_at(struct fixture *f, int64_t time)
{
    assert_int_equal(submit(f, mutation_new(MUTATION_EXPIRE, time)), 0);
}

/* Parts wait an hour for their item, live as long as one has them, and go with
 * the last. */
static void ledger_parts_belong_to_items(void **state)
{
    struct fixture *f = *state;
    struct mutation *c;

    make_story(f);
    assert_int_equal(submit(f, part_mutation(3, 1)), P2P_EACCES);
    for (unsigned n = 1; n <= 3; n++) {
        assert_int_equal(submit(f, part_mutation(2, n)), 0);
    }
    assert_int_equal(submit(f, publish_parts(7, 4)), P2P_ENOENT);
    assert_int_equal(submit(f, publish_parts(7, 2)), 0);
    assert_int_equal(submit(f, publish_parts(8, 1)), 0);
    assert_null(registry_part(f->registry, f->outcome));
    assert_disk_agrees(f);
    expire_at(f, T0 + PLAN_PART_KEEP - 1);
    assert_int_equal(registry_count(f->registry, RECORD_PART), 3);
    expire_at(f, T0 + PLAN_PART_KEEP);
    assert_int_equal(registry_count(f->registry, RECORD_PART), 2);
    for (unsigned n = 7; n <= 8; n++) {
        c = by(MUTATION_UNPUBLISH, 2);
        set_id(c->group_id, 100);
        c->name = mem_printf("item %u", n);
        assert_int_equal(submit(f, c), 0);
        expire_at(f, T0 + PLAN_PART_KEEP);
        assert_int_equal(registry_count(f->registry, RECORD_PART), 8 - n);
    }
    assert_disk_agrees(f);
}

/* One account cannot fill the disk with parts. */
static void ledger_parts_have_a_limit(void **state)
{
    struct fixture *f = *state;

    make_story(f);
    for (unsigned n = 1; n <= QUOTA_PARTS_PER_USER; n++) {
        assert_int_equal(submit(f, part_mutation(2, n)), 0);
    }
    assert_int_equal(submit(f, part_mutation(2, 0)), P2P_EFULL);
    assert_int_equal(submit(f, part_mutation(2, 1)), 0); /* it is there */
    assert_int_equal(submit(f, part_mutation(1, 0)), 0);
}

/* A refused mutation changes neither memory, disk nor index. */
static void ledger_refused_mutation_changes_nothing(void **state)
{
    struct fixture *f = *state;
    uint8_t before[32];
    uint8_t after[32];

    make_story(f);
    hash_of(f, before);
    assert_int_equal(make_user(f, 9, "Alice"), P2P_EEXIST);
    assert_int_equal(f->charges, 2 * f->applied + 1); /* it costs, too */
    assert_int_equal(make_group(f, 2, 101, "FILMS"), P2P_EEXIST);
    assert_int_equal(in_group(f, MUTATION_REJECT, 2, 100, 3), P2P_EACCES);
    assert_int_equal(in_group(f, MUTATION_LEAVE, 1, 100, 0), P2P_ENOENT);
    assert_int_equal(in_group(f, MUTATION_JOIN, 3, 101, 0), P2P_ENOENT);
    assert_int_equal(submit(f, publish_mutation(3, 100, 1)), P2P_EACCES);
    hash_of(f, after);
    assert_memory_equal(before, after, 32);
    assert_int_equal(store_applied(f->store), 6);
    assert_disk_agrees(f);
}

/* Random histories of valid and invalid mutations, the same for each run. */
static unsigned next_random(unsigned *seed)
{
    *seed = *seed * 1103515245u + 12345u;
    return *seed >> 16 & 0x7fff;
}

/* Somebody is let in or out, if the rules allow it; the last entries come. */
static struct mutation *random_entries(unsigned *seed, unsigned user,
                                       struct history *h)
{
    const struct person *whom = people[1 + next_random(seed) % 6];

    if (next_random(seed) % 3 == 0) {
        people_act(h, people[1]->key, ENTRY_REMOVE, whom->card.id, NULL);
    } else {
        people_add(h, people[1]->key, whom, "member");
    }
    return deed_entries(people[user], h, next_random(seed) % h->roster->count,
                        T0);
}

/* What an operator deletes is gone for good, so others come in its place. */
static void renew(const struct registry *r, unsigned n)
{
    char name[32];

    for (unsigned i = 1; i <= 6; i++) {
        snprintf(name, sizeof(name), "name %u %u", i, n);
        if (registry_ban(r, id(i)) != NULL) {
            person_free(people[i]);
            people[i] = NULL;
        }
        mutation_free(user_mutation(i, name));
        if (groups[FIRST_GROUP + i] == NULL ||
            registry_ban(r, id(FIRST_GROUP + i)) != NULL) {
            mutation_free(group_mutation(1, FIRST_GROUP + i, name));
        }
    }
}

static struct mutation *random_mutation(const struct registry *r,
                                        unsigned *seed, unsigned n)
{
    static const enum mutation_type usual[] = {MUTATION_CARD, MUTATION_WRITE,
                                               MUTATION_PUBLISH, MUTATION_JOIN};
    unsigned user = 1 + next_random(seed) % 6;
    unsigned group = FIRST_GROUP + 1 + next_random(seed) % 4;
    unsigned kind = n % 2 == 0 ? usual[next_random(seed) % 4]
                               : 1 + next_random(seed) % (MUTATION_TYPES - 1);
    struct mutation *c;

    renew(r, n);
    if (kind == MUTATION_PUBLISH) {
        c = publish_mutation(user, group, next_random(seed) % 10);
    } else if (kind == MUTATION_CARD) {
        c = deed_account(people[user], T0);
    } else if (kind == MUTATION_WRITE) {
        c = random_entries(seed, user, groups[group]);
    } else {
        c = deed((enum mutation_type)kind, people[user], groups[group], T0);
        c->name = mem_printf("item %u", next_random(seed) % 10);
    }
    c->time = T0 + (int64_t)n * 60;
    if (next_random(seed) % 2 == 0) {
        set_id(c->op, next_random(seed) % 400);
    }
    set_id(c->user_id, 2 + next_random(seed) % 5);
    return c;
}

/* Replaying the log gives the same state, step by step, from memory alone. */
static void plan_replay_gives_the_same_state(void **state)
{
    struct fixture *f = *state;
    struct registry *again = registry_new();
    struct registry *third = registry_new();
    uint8_t a[32];
    uint8_t b[32];
    uint64_t index = 0;
    unsigned seed = 1;
    unsigned n;

    f->keeps_log = true;
    for (n = 0; n < 3000; n++) {
        submit(f, random_mutation(f->registry, &seed, n));
    }
    assert_true(store_applied(f->store) > 300); /* not only refusals */
    assert_true(registry_count(f->registry, RECORD_LISTING) > 0);
    while (buf_length(&f->log) > 0) {
        struct mutation *c = NULL;
        struct effects effects;
        uint32_t size;

        memcpy(&size, buf_head(&f->log), 4);
        assert_int_equal(mutation_decode(buf_head(&f->log) + 4, size, &c, NULL),
                         0);
        buf_consume(&f->log, 4 + size);
        if (plan_mutation(again, c, index + 1, &effects, NULL) == 0) {
            index++;
            registry_perform(again, &effects);
            effects_shrink(&effects);
        }
        effects_close(&effects);
        mutation_free(c);
    }
    registry_hash(again, a);
    hash_of(f, b);
    assert_memory_equal(a, b, 32);
    assert_int_equal(index, store_applied(f->store));
    registry_hash(third, a);
    assert_memory_not_equal(a, b, 32);
    assert_disk_agrees(f);
    registry_free(again);
    registry_free(third);
}

/* Undo takes back every kind of change exactly. */
static void registry_undo_restores_the_state(void **state)
{
    struct fixture *f = *state;
    unsigned seed = 77;
    unsigned n;

    for (n = 0; n < 2000; n++) {
        struct mutation *c = random_mutation(f->registry, &seed, n);
        struct effects effects;
        uint8_t before[32];
        uint8_t after[32];

        hash_of(f, before);
        if (plan_mutation(f->registry, c, n + 1, &effects, NULL) == 0) {
            registry_perform(f->registry, &effects);
            registry_undo(f->registry, &effects);
            hash_of(f, after);
            assert_memory_equal(before, after, 32);
        }
        effects_close(&effects);
        submit(f, c);
    }
    assert_disk_agrees(f);
}

/* A retry with the same operation id has its effect once, also after a
 * reopen; for something else the id is refused. */
static void plan_repeated_operation(void **state)
{
    struct fixture *f = *state;
    struct mutation *c;
    int turn;

    make_story(f);
    for (turn = 0; turn < 3; turn++) {
        c = group_mutation(2, 110 + (unsigned)turn, id(500 + (unsigned)turn));
        set_id(c->op, 5);
        assert_int_equal(submit(f, c), 0);
        assert_string_equal(f->outcome, groups[110]->roster->head);
        assert_int_equal(registry_count(f->registry, RECORD_GROUP), 2);
        assert_disk_agrees(f);
    }
    c = by(MUTATION_JOIN, 2);
    set_id(c->op, 5);
    set_id(c->group_id, 100);
    assert_int_equal(submit(f, c), P2P_EINVAL);
    /* Another user's ids are apart. */
    c = deed(MUTATION_JOIN, people[3], groups[100], T0);
    set_id(c->op, 5);
    set_id(c->group_id, 100);
    assert_int_equal(submit(f, c), 0);
}

static void ledger_apply_runs_ahead_of_the_disk(void **state)
{
    struct fixture *f = *state;
    int before;

    make_story(f);
    before = f->applied;
    f->code = 1;
    store_set_min_free(f->store, UINT64_MAX);
    ledger_apply(f->ledger, 1000, publish_mutation(2, 100, 50), on_done, f);
    assert_int_equal(f->code, 0);
    assert_int_equal(f->applied, before + 1);
    ledger_settle(f->ledger);
    ledger_apply(f->ledger, 1001, NULL, on_done, f);
    f->code = 1;
    ledger_catch_up(f->ledger, on_done, f);
    ledger_retry(f->ledger);
    ledger_settle(f->ledger);
    assert_int_equal(f->code, 1);
    assert_non_null(ledger_problem(f->ledger));

    store_set_min_free(f->store, 0);
    ledger_retry(f->ledger);
    ledger_settle(f->ledger);
    assert_int_equal(f->code, 0);
    assert_int_equal(f->applied, before + 1);
    assert_int_equal(store_applied(f->store), 1001);
    assert_disk_agrees(f);
}

/* Once all entries are stored, an image may replace the state. A transaction
 * for a reader who came late would put the old index over the new one. */
static void ledger_late_reader_writes_nothing(void **state)
{
    struct fixture *f = *state;

    ledger_apply(f->ledger, 1000, NULL, NULL, NULL);
    ledger_catch_up(f->ledger, on_done, f);
    ledger_flush(f->ledger);
    ledger_catch_up(f->ledger, on_done, f);
    ledger_settle(f->ledger);
    assert_int_equal(ledger_stats(f->ledger)->commits, 1);
    f->code = 1;
    ledger_catch_up(f->ledger, on_done, f);
    assert_int_equal(f->code, 0);
}

/* A disk that is full in the middle of a batch: nothing of it stays, what fits
 * alone is done, and everything works again when there is room. */
static void ledger_disk_full_changes_nothing(void **state)
{
    struct fixture *f = *state;
    struct rlimit before;
    struct rlimit small;
    struct mutation *big;
    uint8_t a[32];
    uint8_t b[32];
    unsigned n;

    make_story(f);
    hash_of(f, a);
    signal(SIGXFSZ, SIG_IGN);
    assert_int_equal(getrlimit(RLIMIT_FSIZE, &before), 0);
    small = before;
    small.rlim_cur = 4096;
    assert_int_equal(setrlimit(RLIMIT_FSIZE, &small), 0);
    for (n = 0; n < 10; n++) {
        ledger_submit(f->ledger, publish_mutation(2, 100, n), on_done, f);
    }
    ledger_settle(f->ledger);
    assert_int_equal(f->code, P2P_ENOSPC);
    hash_of(f, b);
    assert_memory_equal(a, b, 32);
    assert_non_null(strstr(ledger_problem(f->ledger), "full"));
    ledger_retry(f->ledger);
    ledger_settle(f->ledger);
    assert_non_null(ledger_problem(f->ledger));

    /* One that is too big among small ones: only that one is refused. */
    small.rlim_cur = 2 << 20;
    assert_int_equal(setrlimit(RLIMIT_FSIZE, &small), 0);
    big = publish_mutation(2, 100, 50);
    free(big->blob.data);
    big->blob.size = 8 << 20;
    big->blob.data = mem_calloc(1, big->blob.size);
    for (n = 0; n < 3; n++) {
        ledger_submit(f->ledger, publish_mutation(2, 100, n), NULL, NULL);
    }
    ledger_submit(f->ledger, big, on_done, f);
    f->code = 1;
    ledger_settle(f->ledger);
    assert_int_equal(f->code, P2P_ENOSPC);
    assert_int_equal(registry_group_count(f->registry, id(100), RECORD_ITEM),
                     3);

    assert_int_equal(setrlimit(RLIMIT_FSIZE, &before), 0);
    assert_int_equal(submit(f, publish_mutation(2, 100, 4)), 0);
    assert_null(ledger_problem(f->ledger));
    assert_disk_agrees(f);
    assert_int_equal(registry_group_count(f->registry, id(100), RECORD_ITEM),
                     4);
}

static unsigned advices;

static void on_log(enum log_level level, const char *text)
{
    advices += level == LOG_LEVEL_ERROR &&
               strstr(text, "then restart p2p-tracker") != NULL;
}

/* What the disk does not confirm is not acknowledged, told to nobody, and not
 * there after the next start. Until then nothing is written: who knows what is
 * in the file. The operator is told, once, what to do. */
static void ledger_failed_sync_is_not_acknowledged(void **state)
{
    struct fixture *f = *state;
    uint8_t a[32], b[32];
    int told;

    close_all(f);
    faultydisk_begin();
    open_all(f);
    make_story(f);
    hash_of(f, a);
    told = f->applied;
    assert_null(ledger_problem(f->ledger));
    log_set_hook(on_log);
    faultydisk_fail(true);
    ledger_submit(f->ledger, publish_mutation(2, 100, 1), NULL, NULL);
    assert_int_equal(submit(f, publish_mutation(2, 100, 2)), P2P_EIO);
    faultydisk_fail(false);
    assert_int_equal(faultydisk_failures(), 1); /* not even tried once more */
    assert_int_equal(submit(f, publish_mutation(2, 100, 3)), P2P_EIO);
    log_set_hook(NULL);
    assert_int_equal(advices, 1);
    assert_non_null(strstr(ledger_problem(f->ledger), "restart"));
    assert_int_equal(f->applied, told);
    hash_of(f, b);
    assert_memory_equal(a, b, 32);
    assert_disk_agrees(f); /* a restart */
    assert_null(ledger_problem(f->ledger));
    assert_int_equal(submit(f, publish_mutation(2, 100, 4)), 0);
    assert_int_equal(f->applied, told + 1);
    assert_disk_agrees(f);
    assert_int_equal(registry_group_count(f->registry, id(100), RECORD_ITEM),
                     1);
    faultydisk_end();
}

/* Too little free space by the operator's rule refuses before it begins. */
static void store_min_free_refuses(void **state)
{
    struct fixture *f = *state;

    store_set_min_free(f->store, UINT64_MAX / 2);
    assert_int_equal(make_user(f, 1, "alice"), P2P_ENOSPC);
    store_set_min_free(f->store, 0);
    assert_int_equal(make_user(f, 1, "alice"), 0);
}

/* Mutations of one turn share a transaction and see each other. */
static void ledger_group_commit(void **state)
{
    struct fixture *f = *state;
    struct mutation *c;

    ledger_submit(f->ledger, user_mutation(1, "alice"), NULL, NULL);
    ledger_submit(f->ledger, group_mutation(1, 100, "films"), NULL, NULL);
    ledger_submit(f->ledger, publish_mutation(1, 100, 1), NULL, NULL);
    c = by(MUTATION_UNPUBLISH, 1);
    set_id(c->group_id, 100);
    c->name = mem_strdup("item 1");
    ledger_submit(f->ledger, c, on_done, f);
    assert_int_equal(f->wakes, 1);
    assert_int_equal(f->applied, 0);
    ledger_settle(f->ledger);
    assert_int_equal(f->code, 0);
    assert_int_equal(f->applied, 4);
    assert_int_equal(ledger_stats(f->ledger)->commits, 1);
    assert_int_equal(registry_group_count(f->registry, id(100), RECORD_ITEM),
                     0);
    assert_disk_agrees(f);
}

/* Quotas: 64 groups of one owner without raised limits, 32 requests of one
 * user. */
static void plan_quotas(void **state)
{
    struct fixture *f = *state;
    unsigned n;

    make_story(f);
    for (n = 1; n < PLAN_OLD_GROUPS; n++) {
        char *name = mem_printf("group %u", n);

        assert_int_equal(make_group(f, 1, FIRST_GROUP + n, name), 0);
        free(name);
    }
    assert_int_equal(make_group(f, 1, FIRST_GROUP + n, "one more"), P2P_EFULL);
    for (n = 1; n <= PLAN_PENDING_PER_USER; n++) {
        assert_int_equal(in_group(f, MUTATION_JOIN, 3, FIRST_GROUP + n, 0), 0);
    }
    assert_int_equal(in_group(f, MUTATION_JOIN, 3, FIRST_GROUP + n, 0),
                     P2P_EFULL);
}

/* A manifest of so many bytes, where all may take 4 MiB. */
static int publish_much(struct fixture *f, unsigned actor, unsigned n,
                        size_t size)
{
    struct mutation *c = publish_mutation(actor, 100, n);
    uint8_t *bytes = mem_calloc(size, 1);

    record_set_blob(&c->blob, bytes, size);
    record_drop_blob(&c->layers);
    c->layers.size = 0;
    c->total_bytes = 4 * 1024 * 1024;
    c->total_items = 1000;
    free(bytes);
    return submit(f, c);
}

/* Who has much finds no room sooner than who has little. */
static void plan_room_for_all(void **state)
{
    struct fixture *f = *state;
    struct mutation *c;

    make_story(f);
    assert_int_equal(publish_much(f, 1, 501, 600000), 0);
    assert_int_equal(publish_much(f, 1, 502, 600000), P2P_EFULL);
    assert_int_equal(publish_much(f, 2, 503, 600000), 0);
    assert_int_equal(publish_much(f, 2, 504, 100000), 0);
    assert_int_equal(publish_much(f, 2, 505, 100000), P2P_EFULL);
    assert_int_equal(registry_stored(f->registry), 1300000);
    c = by(MUTATION_UNPUBLISH, 1);
    set_id(c->group_id, 100);
    c->name = mem_strdup("item 501");
    assert_int_equal(submit(f, c), 0);
    assert_int_equal(registry_stored(f->registry), 700000);
    assert_int_equal(publish_much(f, 2, 505, 100000), 0);
    assert_disk_agrees(f);
    assert_int_equal(registry_stored(f->registry), 800000);
}

/* How many more items the account gets in, up to `most`. */
static unsigned publish_up_to(struct fixture *f, unsigned actor, unsigned most)
{
    static unsigned n = 1000;
    unsigned done = 0;
    struct mutation *c;

    while (done < most) {
        c = publish_mutation(actor, 100, n++);
        c->total_items = 1000;
        if (submit(f, c) < 0) {
            break;
        }
        done++;
    }
    return done;
}

/* One who has many accounts, each with few items, keeps nobody out: the next
 * account gets in nearly as many as each of his. */
static void plan_items_of_all(void **state)
{
    enum { FIRST = 10, ACCOUNTS = 40 };
    struct fixture *f = *state;
    unsigned more, i, each = 0;
    char name[16];

    make_story(f);
    for (i = FIRST; i < FIRST + ACCOUNTS; i++) {
        snprintf(name, sizeof name, "eve%u", i);
        assert_int_equal(make_user(f, i, name), 0);
        assert_int_equal(in_group(f, MUTATION_JOIN, i, 100, 0), 0);
        assert_int_equal(let_in(f, 1, 100, i), 0);
    }
    do {
        for (more = 0, i = FIRST; i < FIRST + ACCOUNTS; i++) {
            more += publish_up_to(f, i, 1);
        }
        each += more > 0;
    } while (more > 0);
    assert_true(each >= 1000 / (ACCOUNTS + 10));
    assert_true(publish_up_to(f, 2, each) > each / 2);
}

/* Expiry forgets operation ids and rejections at their time and not before. */
static void plan_expire(void **state)
{
    struct fixture *f = *state;
    struct mutation *c;

    make_story(f);
    assert_int_equal(in_group(f, MUTATION_JOIN, 3, 100, 0), 0);
    c = deed(MUTATION_REJECT, people[1], groups[100], T0);
    set_id(c->user_id, 3);
    set_id(c->op, 1);
    assert_int_equal(submit(f, c), 0);
    assert_false(plan_has_expired(f->registry, T0 + PLAN_COOL_DOWN - 1));
    assert_true(plan_has_expired(f->registry, T0 + PLAN_COOL_DOWN));
    c = mutation_new(MUTATION_EXPIRE, T0 + PLAN_COOL_DOWN - 1);
    assert_int_equal(submit(f, c), 0);
    assert_int_equal(registry_count(f->registry, RECORD_REJECTION), 1);
    c = mutation_new(MUTATION_EXPIRE, T0 + PLAN_COOL_DOWN);
    assert_int_equal(submit(f, c), 0);
    assert_int_equal(registry_count(f->registry, RECORD_REJECTION), 0);
    assert_int_equal(registry_count(f->registry, RECORD_OP), 1);
    assert_false(plan_has_expired(f->registry, T0 + 400 * 86400));
    /* A clock that jumps must not let an operation happen twice. */
    c = mutation_new(MUTATION_EXPIRE, T0 + 400 * 86400);
    assert_int_equal(submit(f, c), 0);
    assert_int_equal(registry_count(f->registry, RECORD_OP), 1);
    assert_disk_agrees(f);
}

/* A process that is killed while it commits leaves what it acknowledged. */
static void store_kill_keeps_what_was_acknowledged(void **state)
{
    struct fixture *f = *state;
    int round;

    make_story(f);
    for (round = 0; round < 10; round++) {
        int pipe_fds[2];
        uint32_t last = 0;
        uint32_t told;
        pid_t pid;

        close_all(f);
        assert_int_equal(pipe(pipe_fds), 0);
        pid = fork();
        if (pid == 0) {
            close(pipe_fds[0]);
            open_all(f);
            for (told = 1;; told++) {
                unsigned n = (unsigned)round * 100000 + told;

                if (submit(f, publish_mutation(2, 100, n)) != 0 ||
                    write(pipe_fds[1], &n, sizeof(n)) != sizeof(n)) {
                    _exit(1);
                }
            }
        }
        close(pipe_fds[1]);
        while (read(pipe_fds[0], &told, sizeof(told)) == sizeof(told)) {
            last = told;
            if (last % 100000 == 20 + (unsigned)round) {
                kill(pid, SIGKILL);
            }
        }
        close(pipe_fds[0]);
        waitpid(pid, NULL, 0);
        open_all(f);
        for (told = (unsigned)round * 100000 + 1; told <= last; told++) {
            char *name = mem_printf("item %u", told);

            assert_non_null(registry_item(f->registry, id(100), name));
            free(name);
        }
        assert_true(last > 0);
        assert_disk_agrees(f);
    }
}

/* The directory belongs to one process. */
static void store_open_refuses(void **state)
{
    struct fixture *f = *state;
    struct store *other = NULL;
    struct err e;
    int status;
    pid_t pid = fork();

    if (pid == 0) {
        _exit(store_open(f->dir, &other, &e) == P2P_EBUSY ? 0 : 1);
    }
    assert_int_equal(waitpid(pid, &status, 0), pid);
    assert_int_equal(status, 0);
    assert_null(other);
}

static void run_sql(const char *path, const char *sql)
{
    sqlite3 *db = NULL;

    assert_int_equal(sqlite3_open(path, &db), SQLITE_OK);
    assert_int_equal(sqlite3_exec(db, sql, NULL, NULL, NULL), SQLITE_OK);
    sqlite3_close(db);
}

/* A database of another version, of another program, or with a version that
 * there never was is left alone. */
static void store_open_leaves_others_alone(void **state)
{
    static const char *const strange[] = {
        "PRAGMA user_version = 1000", "PRAGMA user_version = 0",
        "PRAGMA user_version = -7", "PRAGMA user_version = 8",
        "PRAGMA user_version = 10; PRAGMA application_id = 7"};
    struct fixture *f = *state;
    char *path = mem_printf("%s/tracker.db", f->dir);
    struct store *s = NULL;
    struct err e;
    size_t i;

    make_story(f);
    close_all(f);
    for (i = 0; i < sizeof(strange) / sizeof(strange[0]); i++) {
        run_sql(path, strange[i]);
        assert_int_equal(store_open(f->dir, &s, &e), P2P_ENOTSUP);
    }
    run_sql(path,
            "PRAGMA user_version = 10; PRAGMA application_id = 1345474644");
    open_all(f);
    assert_int_equal(registry_count(f->registry, RECORD_USER), 3);
    free(path);
}

/* The size of a group follows its items. */
static void registry_group_bytes_follow_items(void **state)
{
    struct fixture *f = *state;
    struct mutation *c;

    make_story(f);
    assert_int_equal(registry_group_bytes(f->registry, id(100)), 0);
    c = publish_mutation(2, 100, 1000);
    assert_int_equal(submit(f, c), 0);
    c = publish_mutation(2, 100, 234);
    assert_int_equal(submit(f, c), 0);
    assert_int_equal(registry_group_bytes(f->registry, id(100)), 1234);
    c = by(MUTATION_UNPUBLISH, 2);
    set_id(c->group_id, 100);
    c->name = mem_strdup("item 1000");
    assert_int_equal(submit(f, c), 0);
    assert_int_equal(registry_group_bytes(f->registry, id(100)), 234);
    assert_disk_agrees(f);
    assert_int_equal(registry_group_bytes(f->registry, id(100)), 234);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(ledger_reopen_finds_everything),
        TEST(ledger_manifest_is_on_disk_only),
        TEST(ledger_a_name_finds_an_item_without_namesakes),
        TEST(ledger_parts_belong_to_items),
        TEST(ledger_parts_have_a_limit),
        TEST(ledger_refused_mutation_changes_nothing),
        TEST(plan_replay_gives_the_same_state),
        TEST(registry_undo_restores_the_state),
        TEST(plan_repeated_operation),
        TEST(ledger_apply_runs_ahead_of_the_disk),
        TEST(ledger_late_reader_writes_nothing),
        TEST(ledger_disk_full_changes_nothing),
        TEST(ledger_failed_sync_is_not_acknowledged),
        TEST(store_min_free_refuses),
        TEST(ledger_group_commit),
        TEST(plan_quotas),
        TEST(plan_room_for_all),
        TEST(plan_items_of_all),
        TEST(plan_expire),
        TEST(store_kill_keeps_what_was_acknowledged),
        TEST(store_open_refuses),
        TEST(store_open_leaves_others_alone),
        TEST(registry_group_bytes_follow_items),
    };
    return cmocka_run_group_tests_name("tracker/ledger", tests, NULL, NULL);
}

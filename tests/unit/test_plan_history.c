/* SPDX-License-Identifier: MIT */
/* The histories that a tracker keeps: members and trackers agree, whatever is
 * written, and so does what is read back from the disk. */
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

#include "lib/deeds.h"
#include "net/loop.h"
#include "tracker/state/mutation.h"
#include "tracker/state/plan.h"
#include "tracker/state/plan_history.h"
#include "tracker/state/plan_listing.h"
#include "tracker/state/registry.h"
#include "tracker/store/ledger.h"
#include "tracker/store/store.h"
#include "tracker/store/writer.h"
#include "trust/listing.h"
#include "util/err.h"
#include "util/mem.h"

#define T0 INT64_C(1700000000)

enum { PEOPLE = 6, ACTS = 600 };

static const char *const names[PEOPLE] = {"alice", "bob", "carol",
                                          "dave",  "eve", "fred"};

struct fixture {
    char dir[32];
    struct loop *loop;
    struct registry *registry;
    struct store *store;
    struct writer *writer;
    struct ledger *ledger;
    struct person *people[PEOPLE];
    struct history *h;            /* as members know it */
    const struct person *bringer; /* whose account gives entries */
    int64_t now;
    int code; /* of the last mutation */
    struct err error;
};

static void on_wake(void *arg)
{
    (void)arg;
}

static void on_applied(void *arg, const struct mutation *c,
                       const struct effects *effects)
{
    (void)arg;
    (void)c;
    (void)effects;
}

static void on_done(void *arg, int code, const char *outcome, const char *text)
{
    struct fixture *f = arg;

    (void)outcome;
    f->code = code;
    err_set(&f->error, code, "%s", text);
}

static const struct ledger_ops ops = {on_wake, on_applied, NULL};

static void open_all(struct fixture *f)
{
    struct err e;

    assert_int_equal(store_open(f->dir, &f->store, &e), 0);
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

static void make_account(struct fixture *f, const struct person *p)
{
    ledger_submit(f->ledger, deed_account(p, f->now), on_done, f);
}

static int set_up(void **state)
{
    struct fixture *f = mem_calloc(1, sizeof(*f));
    int i;

    snprintf(f->dir, sizeof(f->dir), "/tmp/p2p-test-XXXXXX");
    assert_non_null(mkdtemp(f->dir));
    open_all(f);
    f->now = T0;
    f->h = history_new();
    for (i = 0; i < PEOPLE; i++) {
        f->people[i] = person_new(names[i]);
        make_account(f, f->people[i]);
    }
    ledger_settle(f->ledger);
    f->bringer = f->people[0];
    *state = f;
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
    rmdir(f->dir);
    for (i = 0; i < PEOPLE; i++) {
        person_free(f->people[i]);
    }
    history_free(f->h);
    free(f);
    return 0;
}

/* ---- Writing ------------------------------------------------------------- */

/* Give an entry to the tracker. */
static void put(struct fixture *f, const struct entry *entry)
{
    ledger_submit(f->ledger, deed_entry(f->bringer, f->h, entry, f->now),
                  on_done, f);
}

static int write_entry(struct fixture *f, const struct entry *entry)
{
    put(f, entry);
    ledger_settle(f->ledger);
    return f->code;
}

/* The same act at a member and at the tracker, who must say the same. */
static int act(struct fixture *f, struct entry *entry)
{
    int code = write_entry(f, entry);

    assert_int_equal(history_add(f->h, entry, &people_error), code);
    assert_string_equal(code < 0 ? people_error.text : "", f->error.text);
    return code;
}

static int act_last(struct fixture *f)
{
    return write_entry(f, f->h->entries[f->h->roster->count - 1]);
}

static const struct record_group *group_of(const struct fixture *f)
{
    char id[RECORD_ID] = "";

    memcpy(id, f->h->roster->group, RECORD_ID - 1);
    return registry_group(f->registry, id);
}

static void make_group(struct fixture *f)
{
    assert_int_equal(people_create(f->h, f->people[0]), 0);
    assert_int_equal(act_last(f), 0);
    assert_non_null(group_of(f));
}

static void add(struct fixture *f, int who, const char *role)
{
    assert_int_equal(people_add(f->h, f->people[0]->key, f->people[who], role),
                     0);
    assert_int_equal(act_last(f), 0);
}

/* ---- Agreeing ------------------------------------------------------------ */

static void assert_same_roster(const struct roster *a, const struct roster *b)
{
    uint32_t i;

    assert_int_equal(a->count, b->count);
    assert_string_equal(a->head, b->head);
    assert_string_equal(a->name, b->name);
    assert_int_equal(a->is_deleted, b->is_deleted);
    assert_int_equal(a->member_count, b->member_count);
    for (i = 0; i < a->member_count; i++) {
        assert_memory_equal(&a->members[i].card, &b->members[i].card,
                            sizeof(struct card));
        assert_int_equal(a->members[i].role, b->members[i].role);
    }
    assert_int_equal(a->past_count, b->past_count);
    assert_int_equal(a->invite_count, b->invite_count);
    for (i = 0; i < (uint32_t)a->invite_count; i++) {
        assert_string_equal(a->invites[i].key, b->invites[i].key);
        assert_int_equal(a->invites[i].uses, b->invites[i].uses);
    }
}

/* The tracker's roster is the member's, and its records are the roster. */
static void assert_agree(const struct fixture *f)
{
    const struct record_group *g = group_of(f);
    const struct roster *r = f->h->roster;
    uint32_t i;

    assert_non_null(g);
    assert_same_roster(g->roster, r);
    assert_int_equal(registry_count(f->registry, RECORD_ENTRY), r->count);
    assert_int_equal(registry_group_count(f->registry, g->id, RECORD_MEMBER),
                     r->is_deleted ? 0 : r->member_count);
    for (i = 0; !r->is_deleted && i < r->member_count; i++) {
        assert_string_equal(
            role_word(registry_role(f->registry, g->id, r->members[i].card.id)),
            roster_role_word(r->members[i].role));
    }
}

static void assert_agree_after_restart(struct fixture *f)
{
    uint8_t before[32], after[32];

    assert_agree(f);
    registry_hash(f->registry, before);
    close_all(f);
    open_all(f);
    registry_hash(f->registry, after);
    assert_memory_equal(before, after, sizeof(before));
    assert_agree(f);
}

/* ---- Tests --------------------------------------------------------------- */

/* An act by chance: often one that is refused. */
static struct entry *any_act(const struct fixture *f, struct key *line)
{
    static const char *const roles[] = {"reader", "member", "admin", "owner"};
    struct person *by = f->people[rand() % PEOPLE];
    struct person *whom = f->people[rand() % PEOPLE];
    const char *role = roles[rand() % 4];
    const char *group = f->h->roster->group;
    struct key *k = rand() % 2 == 0 ? by->key : by->master;
    char public[PUBKEY_SIZE];

    switch (rand() % 8) {
    case 0:
        return people_entry(f->h, k, ENTRY_REMOVE, whom->card.id, NULL);
    case 1:
    case 2:
        return people_entry(f->h, k, ENTRY_ROLE, whom->card.id, role, NULL);
    case 3:
        pubkey_of(line, public);
        return people_entry(f->h, k, ENTRY_INVITE, public, "reader", "2",
                            "2000000000", NULL);
    case 4:
        return people_entry(f->h, line, ENTRY_ADD, whom->card_base64,
                            whom->signature, person_consent(whom, group),
                            "reader", NULL);
    case 5:
        person_new_password(whom);
        return people_entry(f->h, whom->key, ENTRY_CARD, whom->card_base64,
                            whom->signature, NULL);
    default:
        return people_entry(f->h, k, ENTRY_ADD, whom->card_base64,
                            whom->signature, person_consent(whom, group), role,
                            NULL);
    }
}

static unsigned seed = 7;
static long tried, taken; /* entries, of all groups */

static void history_members_and_tracker_agree(void **state)
{
    struct fixture *f = *state;
    struct key *line = key_new();
    int i;

    srand(seed++);
    make_group(f);
    for (i = 0; i < ACTS; i++) {
        f->now += 3600; /* no limit is reached */
        tried++;
        taken += act(f, any_act(f, line)) == 0;
        if (i % 50 == 0) {
            assert_agree_after_restart(f);
        }
    }
    assert_in_range(taken, tried / 10, tried * 9 / 10);
    assert_agree_after_restart(f);
    key_free(line);
}

/* Entries that follow each other may be in one transaction, and of two that
 * follow the same one the first counts. */
static void history_two_at_once(void **state)
{
    struct fixture *f = *state;
    struct entry *second;

    make_group(f);
    add(f, 1, "member");
    second = people_entry(f->h, f->people[0]->key, ENTRY_REMOVE,
                          f->people[1]->card.id, NULL);
    assert_int_equal(people_act(f->h, f->people[0]->key, ENTRY_ROLE,
                                f->people[1]->card.id, "admin", NULL),
                     0);
    assert_int_equal(
        people_add(f->h, f->people[1]->key, f->people[2], "reader"), 0);
    put(f, f->h->entries[2]);
    put(f, f->h->entries[3]);
    put(f, second);
    ledger_settle(f->ledger);
    assert_int_equal(f->code, P2P_EAGAIN);
    assert_string_equal(f->error.text, "the group has changed");
    assert_agree_after_restart(f);
    entry_free(second);
}

/* An admin, who gives one member another role again and again. */
struct admin {
    const struct person *person, *whom;
    struct history *h; /* as he knows it */
    bool is_reader;
    int code;
};

static void on_admin_done(void *arg, int code, const char *outcome,
                          const char *text)
{
    struct admin *a = arg;

    (void)outcome;
    (void)text;
    a->code = code;
}

/* Sign his act as one that follows what he knows, by a clock that is wrong by
 * years, and give it to the tracker. */
static struct entry *try(struct fixture *f, struct admin *a)
{
    const char *arguments[] = {a->whom->card.id,
                               a->is_reader ? "member" : "reader", NULL};
    struct entry *entry = NULL;

    assert_int_equal(entry_make(a->person->key, a->h->roster->head,
                                rand() % 4000000000, ENTRY_ROLE, arguments,
                                &entry, NULL),
                     0);
    ledger_submit(f->ledger, deed_entry(a->person, a->h, entry, f->now),
                  on_admin_done, a);
    return entry;
}

/* Everybody hears of an entry that was taken. */
static void tell(struct fixture *f, struct admin *admins, struct admin *by,
                 struct entry *entry)
{
    struct history *const all[] = {f->h, admins[0].h, admins[1].h};
    int i;

    assert_int_equal(by->code, 0);
    for (i = 0; i < 3; i++) {
        assert_int_equal(
            history_read(all[i], entry->text, entry->signature, NULL), 0);
    }
    by->is_reader = !by->is_reader;
    entry_free(entry);
}

/* Two act at the same time, again and again: one is first, the other one loads
 * that and signs again. Every act is there once. */
static void history_two_admins_race(void **state)
{
    enum { RACES = 1000, BEFORE = 5 };
    struct fixture *f = *state;
    struct admin admins[] = {{f->people[0], f->people[2], history_new(), 0, 0},
                             {f->people[1], f->people[3], history_new(), 0, 0}};
    uint32_t i;
    int n;

    make_group(f);
    for (n = 1; n <= 3; n++) {
        add(f, n, "member");
    }
    assert_int_equal(act(f, people_entry(f->h, f->people[0]->key, ENTRY_ROLE,
                                         f->people[1]->card.id, "admin", NULL)),
                     0);
    for (i = 0; i < BEFORE; i++) {
        for (n = 0; n < 2; n++) {
            history_read(admins[n].h, f->h->entries[i]->text,
                         f->h->entries[i]->signature, NULL);
        }
    }
    for (n = 0; n < RACES; n++) {
        struct admin *first = &admins[rand() % 2];
        struct admin *second = &admins[first == admins];
        struct entry *won = try(f, first), *lost = try(f, second);

        ledger_settle(f->ledger);
        assert_int_equal(second->code, P2P_EAGAIN);
        entry_free(lost);
        tell(f, admins, first, won);
        won = try(f, second);
        ledger_settle(f->ledger);
        tell(f, admins, second, won);
    }
    assert_int_equal(f->h->roster->count, BEFORE + 2 * RACES);
    assert_agree_after_restart(f);
    history_free(admins[0].h);
    history_free(admins[1].h);
}

static void history_deleted_group_is_remembered(void **state)
{
    struct fixture *f = *state;
    struct history *other = history_new();

    make_group(f);
    add(f, 1, "member");
    assert_int_equal(
        act(f, people_entry(f->h, f->people[0]->master, ENTRY_DELETE, NULL)),
        0);
    assert_agree_after_restart(f);
    assert_false(registry_is_shown(group_of(f), ROLE_NONE));
    assert_null(registry_group_named(f->registry, "lab"));
    assert_int_equal(
        registry_user_count(f->registry, f->people[0]->card.id, RECORD_GROUP),
        0);
    assert_int_equal(write_entry(f, f->h->entries[0]), 0);
    assert_true(group_of(f)->roster->is_deleted);
    /* The name is free. */
    assert_int_equal(people_create(other, f->people[1]), 0);
    assert_int_equal(write_entry(f, other->entries[0]), 0);
    assert_non_null(registry_group_named(f->registry, "lab"));
    history_free(other);
}

static void try_line(struct fixture *f, bool is_late)
{
    struct key *line = key_new();
    struct person *bob = f->people[1];
    char public[PUBKEY_SIZE], half[RECORD_ID] = "";
    struct entry *entry;

    make_group(f);
    pubkey_of(line, public);
    assert_int_equal(
        act(f, people_entry(f->h, f->people[0]->key, ENTRY_INVITE, public,
                            "reader", "1", "1700000100", NULL)),
        0);
    memcpy(half, f->h->roster->head, RECORD_ID - 1);
    assert_int_equal(registry_invitation(f->registry, half)->number, 1);
    entry =
        people_entry(f->h, line, ENTRY_ADD, bob->card_base64, bob->signature,
                     person_consent(bob, f->h->roster->group), "reader", NULL);
    f->now = 1700000100;
    f->bringer = bob;
    assert_int_equal(write_entry(f, entry), P2P_EACCES);
    if (is_late) { /* it was in time, but the tracker has lost it */
        f->bringer = f->people[0];
    } else {
        f->now--;
    }
    assert_int_equal(act(f, entry), 0);
    assert_agree_after_restart(f);
    key_free(line);
}

static void history_line_ends(void **state)
{
    try_line(*state, false);
}

static void history_line_that_ended_is_brought_back(void **state)
{
    try_line(*state, true);
}

/* Who is no admin cannot fill the history, unless an admin brings
 * his entries. */
static void history_member_has_a_limit(void **state)
{
    struct fixture *f = *state;
    struct person *bob = f->people[1];
    int i;

    make_group(f);
    add(f, 1, "member");
    f->bringer = bob;
    for (i = 0; i <= PLAN_HISTORY_ENTRIES; i++) {
        struct entry *entry;

        person_new_password(bob);
        entry = people_entry(f->h, bob->key, ENTRY_CARD, bob->card_base64,
                             bob->signature, NULL);
        if (i == PLAN_HISTORY_ENTRIES) {
            assert_int_equal(write_entry(f, entry), P2P_EBUSY);
            f->bringer = f->people[0];
        }
        assert_int_equal(act(f, entry), 0);
    }
    assert_agree(f);
}

static int in_group(struct fixture *f, enum mutation_type type, int actor,
                    int user)
{
    struct mutation *c = mutation_new(type, f->now);

    memcpy(c->actor_id, f->people[actor]->card.id, RECORD_ID);
    memcpy(c->user_id, f->people[user]->card.id, RECORD_ID);
    memcpy(c->group_id, f->h->roster->group, RECORD_ID - 1);
    c->signature =
        mem_strdup(person_consent(f->people[actor], f->h->roster->group));
    ledger_submit(f->ledger, c, on_done, f);
    ledger_settle(f->ledger);
    return f->code;
}

/* The tracker by itself changes nothing; a request ends when somebody lets the
 * newcomer in. */
static void history_only_entries_count(void **state)
{
    struct fixture *f = *state;

    make_group(f);
    add(f, 1, "member");
    assert_int_equal(in_group(f, MUTATION_JOIN, 2, 2), 0);
    assert_int_equal(in_group(f, MUTATION_JOIN, 2, 2), P2P_EEXIST);
    person_new_password(f->people[2]); /* so another consent is needed */
    assert_int_equal(in_group(f, MUTATION_JOIN, 2, 2), P2P_EEXIST);
    make_account(f, f->people[2]);
    assert_int_equal(in_group(f, MUTATION_JOIN, 2, 2), 0);
    assert_int_equal(in_group(f, MUTATION_LEAVE, 1, 1), P2P_ENOENT);
    assert_int_equal(in_group(f, MUTATION_USER_DELETE, 0, 1), 0);
    assert_agree_after_restart(f);
    assert_string_equal(registry_member_name(f->registry, group_of(f)->id,
                                             f->people[1]->card.id),
                        "bob");
    add(f, 2, "member");
    assert_int_equal(registry_count(f->registry, RECORD_REQUEST), 0);
    assert_int_equal(in_group(f, MUTATION_GROUP_DROP, 0, 0), 0);
    assert_int_equal(registry_count(f->registry, RECORD_ENTRY), 0);
    /* What an operator has deleted is not brought back. */
    assert_int_equal(write_entry(f, f->h->entries[0]), P2P_EACCES);
    make_account(f, f->people[1]);
    ledger_settle(f->ledger);
    assert_int_equal(f->code, P2P_EACCES);
}

/* ---- Items ----------------------------------------------------------------
 */

#define HASH "00000000000000000000000000000000000000000000000000000000000000bb"

/* Give an item of 7 bytes to the group, or its new signature. */
static int sign(struct fixture *f, enum mutation_type type, const char *hash,
                const struct person *by, const struct person *signer,
                uint32_t entries)
{
    struct mutation *c = mutation_new(type, f->now);
    struct listing l = {
        .name = "film", .size = 7, .serial = 3, .entries = entries};

    memcpy(l.group, f->h->roster->group, sizeof(l.group));
    memcpy(l.by, by->card.id, sizeof(l.by));
    memcpy(l.hash, hash, sizeof(l.hash));
    listing_sign(&l, signer->key);
    memcpy(c->actor_id, signer->card.id, RECORD_ID);
    memcpy(c->group_id, l.group, RECORD_ID - 1);
    memcpy(c->hash, HASH, sizeof(HASH));
    c->name = mem_strdup("film");
    c->size = 7;
    record_set_blob(&c->blob, "info", 4);
    c->text = listing_text(&l);
    c->signer = mem_strdup(l.signer);
    c->signature = mem_strdup(l.signature);
    ledger_submit(f->ledger, c, on_done, f);
    ledger_settle(f->ledger);
    return f->code;
}

/* An item counts by the signature of a member who may share; another member
 * signs it anew when that one is gone. */
static void listing_signer_decides(void **state)
{
    static const char other[] =
        "00000000000000000000000000000000000000000000000000000000000000cc";
    struct fixture *f = *state;
    struct person *alice = f->people[0], *bob = f->people[1];
    struct person *carol = f->people[2];
    const struct record_listing *l;

    make_group(f);
    add(f, 1, "member");
    add(f, 2, "reader");
    assert_int_equal(sign(f, MUTATION_PUBLISH, HASH, bob, carol, 3),
                     P2P_EACCES);
    assert_int_equal(sign(f, MUTATION_PUBLISH, HASH, bob, bob, 4), P2P_EAGAIN);
    assert_int_equal(sign(f, MUTATION_PUBLISH, other, bob, bob, 3), P2P_EINVAL);
    /* Nobody shares under another name. */
    assert_int_equal(sign(f, MUTATION_PUBLISH, HASH, bob, alice, 3),
                     P2P_EINVAL);
    assert_int_equal(registry_count(f->registry, RECORD_ITEM), 0);
    assert_int_equal(sign(f, MUTATION_PUBLISH, HASH, bob, bob, 3), 0);
    assert_int_equal(act(f, people_entry(f->h, alice->key, ENTRY_REMOVE,
                                         bob->card.id, NULL)),
                     0);
    assert_int_equal(sign(f, MUTATION_SIGN, HASH, bob, bob, 4), P2P_EACCES);
    assert_int_equal(sign(f, MUTATION_SIGN, HASH, alice, alice, 4), P2P_EINVAL);
    assert_int_equal(sign(f, MUTATION_SIGN, HASH, bob, alice, 4), 0);
    assert_agree_after_restart(f);
    l = registry_listing(f->registry, group_of(f)->id, bob->card.id, "film");
    assert_string_equal(l->signer, alice->card.key);
    assert_string_equal(l->by_id, bob->card.id);
    assert_int_equal(
        act(f, people_entry(f->h, alice->master, ENTRY_DELETE, NULL)), 0);
    assert_int_equal(registry_count(f->registry, RECORD_ITEM), 0);
    assert_int_equal(registry_count(f->registry, RECORD_LISTING), 0);
}

/* A "film" whose hash begins with the digit `version`, which is its serial. */
static int film(struct fixture *f, enum mutation_type type, bool is_restored,
                int by, int signer, int version)
{
    struct mutation *c = mutation_new(type, f->now);
    struct listing l = {.name = "film", .hash = HASH, .serial = version};

    l.hash[0] = (char)('0' + version);
    memcpy(l.group, f->h->roster->group, sizeof(l.group));
    memcpy(l.by, f->people[by]->card.id, sizeof(l.by));
    listing_sign(&l, f->people[signer]->key);
    memcpy(c->actor_id, f->people[signer]->card.id, RECORD_ID);
    memcpy(c->group_id, l.group, RECORD_ID - 1);
    memcpy(c->hash, l.hash, sizeof(l.hash));
    c->name = mem_strdup(l.name);
    c->is_restored = is_restored;
    record_set_blob(&c->blob, "info", 4);
    c->text = listing_text(&l);
    c->signer = mem_strdup(l.signer);
    c->signature = mem_strdup(l.signature);
    ledger_submit(f->ledger, c, on_done, f);
    ledger_settle(f->ledger);
    return f->code;
}

static void listing_one_for_each_person_and_name(void **state)
{
    struct fixture *f = *state;

    make_group(f);
    add(f, 1, "member");
    assert_int_equal(film(f, MUTATION_PUBLISH, false, 0, 0, 1), 0);
    assert_int_equal(film(f, MUTATION_PUBLISH, false, 0, 0, 2), P2P_EEXIST);
    assert_int_equal(film(f, MUTATION_PUBLISH, false, 1, 1, 1), P2P_EEXIST);
    assert_int_equal(film(f, MUTATION_PUBLISH, false, 1, 1, 2), 0);
    /* Nobody takes over what another one stands for. */
    assert_int_equal(film(f, MUTATION_PUBLISH, true, 0, 1, 3), P2P_EEXIST);
    assert_int_equal(film(f, MUTATION_SIGN, false, 0, 1, 1), P2P_EEXIST);
    assert_int_equal(film(f, MUTATION_UNPUBLISH, false, 0, 1, 1), P2P_EACCES);
    /* What no longer counts is in nobody's way. */
    person_new_password(f->people[1]);
    assert_int_equal(act(f, people_entry(f->h, f->people[1]->key, ENTRY_CARD,
                                         f->people[1]->card_base64,
                                         f->people[1]->signature, NULL)),
                     0);
    assert_int_equal(film(f, MUTATION_UNPUBLISH, false, 0, 0, 1), 0);
    assert_int_equal(film(f, MUTATION_PUBLISH, false, 0, 0, 2), 0);
    assert_agree_after_restart(f);
    assert_int_equal(registry_count(f->registry, RECORD_ITEM), 1);
    assert_int_equal(registry_count(f->registry, RECORD_LISTING), 1);
}

static void listing_brought_back_unless_withdrawn(void **state)
{
    struct fixture *f = *state;

    make_group(f);
    assert_int_equal(film(f, MUTATION_PUBLISH, true, 0, 0, 1), 0);
    assert_int_equal(film(f, MUTATION_PUBLISH, true, 0, 0, 2), 0);
    assert_int_equal(registry_count(f->registry, RECORD_ITEM), 1);
    assert_int_equal(film(f, MUTATION_PUBLISH, true, 0, 0, 1), P2P_EVERIFY);
    assert_int_equal(film(f, MUTATION_UNPUBLISH, false, 0, 0, 2), 0);
    assert_agree_after_restart(f);
    assert_int_equal(film(f, MUTATION_PUBLISH, true, 0, 0, 2), P2P_EVERIFY);
    assert_int_equal(film(f, MUTATION_PUBLISH, false, 0, 0, 2), 0);
}

/* In memory only: `count` withdrawals, ten in each second. */
static void load_withdrawn(struct fixture *f, size_t from, size_t count)
{
    for (size_t n = from; n < count; n++) {
        struct record_listing *l = record_new(RECORD_LISTING);

        memcpy(l->group_id, f->h->roster->group, RECORD_ID - 1);
        l->name = mem_printf("%zu", n);
        l->withdrawn = 1 + (int64_t)n / 10;
        registry_load(f->registry, RECORD_LISTING, l);
    }
}

/* How many listings one more withdrawal would drop. */
static size_t forgotten(struct fixture *f, bool is_raised)
{
    struct mutation *c = deed(MUTATION_UNPUBLISH, f->people[0], f->h, f->now);
    struct effects out;
    size_t count = 0;

    c->name = mem_strdup("film");
    c->has_raised_limits = is_raised;
    assert_int_equal(plan_mutation(f->registry, c, 99, &out, &f->error), 0);
    for (size_t i = 0; i < out.count; i++) {
        count += out.list[i].kind == RECORD_LISTING && out.list[i].next == NULL;
    }
    effects_close(&out);
    mutation_free(c);
    return count;
}

/* A log entry without has_raised_limits forgets as much as it always did. */
static void listing_withdrawals_are_bounded(void **state)
{
    struct fixture *f = *state;

    make_group(f);
    assert_int_equal(film(f, MUTATION_PUBLISH, false, 0, 0, 1), 0);
    load_withdrawn(f, 0, PLAN_OLD_WITHDRAWN_PER_GROUP);
    assert_int_equal(forgotten(f, false), 10);
    assert_int_equal(forgotten(f, true), 0);
    load_withdrawn(f, PLAN_OLD_WITHDRAWN_PER_GROUP, PLAN_WITHDRAWN_PER_GROUP);
    assert_int_equal(forgotten(f, true),
                     PLAN_WITHDRAWN_PER_GROUP / PLAN_WITHDRAWN_STEP + 10);
}

#define ON_STAGE(test) cmocka_unit_test_setup_teardown(test, set_up, tear_down)

/* The long run of "make bench": group after group. */
static int agree_about(long entries)
{
    void *state;

    setenv("CMOCKA_TEST_ABORT", "1", 1); /* else a failure says nothing */
    while (tried < entries) {
        set_up(&state);
        history_members_and_tracker_agree(&state);
        tear_down(&state);
    }
    printf("member, tracker and replay agree about %ld entries, %ld of them "
           "taken\n",
           tried, taken);
    return 0;
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        ON_STAGE(history_members_and_tracker_agree),
        ON_STAGE(history_two_at_once),
        ON_STAGE(history_two_admins_race),
        ON_STAGE(history_deleted_group_is_remembered),
        ON_STAGE(history_line_ends),
        ON_STAGE(history_line_that_ended_is_brought_back),
        ON_STAGE(history_member_has_a_limit),
        ON_STAGE(history_only_entries_count),
        ON_STAGE(listing_signer_decides),
        ON_STAGE(listing_one_for_each_person_and_name),
        ON_STAGE(listing_brought_back_unless_withdrawn),
        ON_STAGE(listing_withdrawals_are_bounded),
    };

    return argc > 1 ? agree_about(atol(argv[1]))
                    : cmocka_run_group_tests(tests, NULL, NULL);
}

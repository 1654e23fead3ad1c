/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "lib/people.h"
#include "util/buf.h"
#include "util/err.h"

/* alice owns the group, oscar too, bob and ada are admins, mary and max are
 * members, rita and ron read. */
enum { ALICE, OSCAR, BOB, ADA, MARY, MAX, RITA, RON, PEOPLE };

static const struct {
    const char *name, *role;
} cast[PEOPLE] = {
    {"alice", "owner"}, {"oscar", "owner"}, {"bob", "admin"},
    {"ada", "admin"},   {"mary", "member"}, {"max", "member"},
    {"rita", "reader"}, {"ron", "reader"},
};

struct stage {
    struct person *who[PEOPLE];
    struct history *h;
};

static int set_up(void **state)
{
    struct stage *s = calloc(1, sizeof *s);
    int i;

    s->h = history_new();
    for (i = 0; i < PEOPLE; i++) {
        s->who[i] = person_new(cast[i].name);
    }
    assert_int_equal(people_create(s->h, s->who[ALICE]), 0);
    for (i = 1; i < PEOPLE; i++) {
        assert_int_equal(people_add(s->h, s->who[ALICE]->key, s->who[i],
                                    i < RITA ? "member" : "reader"),
                         0);
        if (i < MARY) {
            assert_int_equal(people_act(s->h, s->who[ALICE]->master, ENTRY_ROLE,
                                        s->who[i]->card.id, cast[i].role, NULL),
                             0);
        }
    }
    *state = s;
    return 0;
}

static int tear_down(void **state)
{
    struct stage *s = *state;
    int i;

    for (i = 0; i < PEOPLE; i++) {
        person_free(s->who[i]);
    }
    history_free(s->h);
    free(s);
    return 0;
}

/* Everything that a roster says, as text. */
static char *describe(const struct roster *r)
{
    struct buf b;
    uint32_t i;
    int n;

    buf_init(&b, 1 << 20);
    buf_printf(&b, "%s %s %u %d\n", r->group, r->head, r->count, r->is_deleted);
    for (i = 0; i < r->member_count; i++) {
        buf_printf(&b, "%s %s %u %s\n", r->members[i].card.name,
                   r->members[i].card.key, r->members[i].card.number,
                   roster_role_word(r->members[i].role));
    }
    for (n = 0; n < r->invite_count; n++) {
        buf_printf(&b, "%s %s %u\n", r->invites[n].key,
                   roster_role_word(r->invites[n].role), r->invites[n].uses);
    }
    if (r->place.pin[0] != '\0') {
        buf_printf(&b, "%s %s\n", r->place.pin, r->place.addresses[0]);
    }
    buf_append(&b, "", 1);
    return (char *)b.data;
}

/* The act is refused with this code, and nothing has changed. */
static void refused(int rv, int code, const char *before,
                    const struct history *h)
{
    char *after = describe(h->roster);

    assert_int_equal(rv, code);
    assert_string_equal(before, after);
    free(after);
}

#define REFUSED(code, call)                     \
    do {                                        \
        char *before_ = describe(s->h->roster); \
        refused(call, code, before_, s->h);     \
        free(before_);                          \
    } while (0)

/* Who may take whom out: a row for each signer, by the role of the other.
 * "p": only with the password. */
static void roster_decides_who_takes_out_whom(void **state)
{
    struct stage *s = *state;
    static const struct {
        int who;
        const char *may; /* reader, member, admin, owner */
    } rows[] = {{ALICE, "yyyp"}, {BOB, "yynn"}, {MARY, "nnnn"}, {RITA, "nnnn"}};
    static const int whom[] = {RON, MAX, ADA, OSCAR};
    size_t i, w, strong;

    for (i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        for (w = 0; w < 4; w++) {
            for (strong = 0; strong < 2; strong++) {
                const struct person *by = s->who[rows[i].who];
                const struct person *p = s->who[whom[w]];
                const struct key *k = strong ? by->master : by->key;
                char may = rows[i].may[w];

                if (may == 'n' || (may == 'p' && !strong)) {
                    REFUSED(P2P_EACCES, people_act(s->h, k, ENTRY_REMOVE,
                                                   p->card.id, NULL));
                    continue;
                }
                assert_int_equal(
                    people_act(s->h, k, ENTRY_REMOVE, p->card.id, NULL), 0);
                assert_null(roster_find(s->h->roster, p->card.id));
                assert_int_equal(
                    people_add(s->h, s->who[ALICE]->key, p, "reader"), 0);
                if (w > 0) {
                    assert_int_equal(people_act(s->h, s->who[ALICE]->master,
                                                ENTRY_ROLE, p->card.id,
                                                cast[whom[w]].role, NULL),
                                     0);
                }
            }
        }
    }
}

static void roster_decides_who_gives_roles(void **state)
{
    struct stage *s = *state;
    const struct key *alice = s->who[ALICE]->key, *bob = s->who[BOB]->key;
    const char *max = s->who[MAX]->card.id, *ada = s->who[ADA]->card.id;

    assert_int_equal(people_act(s->h, bob, ENTRY_ROLE, max, "reader", NULL), 0);
    REFUSED(P2P_EEXIST, people_act(s->h, bob, ENTRY_ROLE, max, "reader", NULL));
    REFUSED(P2P_EACCES, people_act(s->h, bob, ENTRY_ROLE, max, "admin", NULL));
    REFUSED(P2P_EACCES, people_act(s->h, bob, ENTRY_ROLE, ada, "member", NULL));
    REFUSED(P2P_EACCES, people_act(s->h, s->who[MAX]->key, ENTRY_ROLE, max,
                                   "member", NULL));
    assert_int_equal(people_act(s->h, alice, ENTRY_ROLE, ada, "member", NULL),
                     0);
    REFUSED(P2P_EACCES,
            people_act(s->h, alice, ENTRY_ROLE, ada, "owner", NULL));
    REFUSED(P2P_EINVAL, people_act(s->h, alice, ENTRY_ROLE, ada, "king", NULL));
    REFUSED(P2P_ENOENT,
            people_act(s->h, alice, ENTRY_ROLE, "x", "admin", NULL));
    assert_int_equal(
        people_act(s->h, s->who[ALICE]->master, ENTRY_ROLE, ada, "owner", NULL),
        0);
}

static void roster_keeps_an_owner(void **state)
{
    struct stage *s = *state;
    struct person *alice = s->who[ALICE];

    assert_int_equal(people_act(s->h, alice->master, ENTRY_REMOVE,
                                s->who[OSCAR]->card.id, NULL),
                     0);
    REFUSED(P2P_EACCES, people_act(s->h, alice->master, ENTRY_REMOVE,
                                   alice->card.id, NULL));
    REFUSED(P2P_EACCES, people_act(s->h, alice->master, ENTRY_ROLE,
                                   alice->card.id, "admin", NULL));
}

/* What a tracker in the middle, or somebody with an old line, would try. */
static void roster_lets_nobody_slip_in(void **state)
{
    struct stage *s = *state;
    struct person *eve = person_new("eve"), *ghost = person_new("ghost");
    struct person *twin = person_new("MARY");
    struct person *unseen = person_new("mary\xef\xb8\x8f");
    const struct key *alice = s->who[ALICE]->key;
    struct card swapped = ghost->card;
    char *card;

    memcpy(swapped.key, eve->card.key, sizeof swapped.key);
    card = card_pack(&swapped);
    REFUSED(P2P_EVERIFY,
            people_act(s->h, alice, ENTRY_ADD, card, ghost->signature,
                       person_consent(eve, s->h->roster->group), "member",
                       NULL));
    free(card);
    REFUSED(P2P_EVERIFY,
            people_act(s->h, alice, ENTRY_ADD, ghost->card_base64,
                       ghost->signature, person_consent(ghost, ENTRY_NONE),
                       "member", NULL));
    REFUSED(P2P_EACCES, people_add(s->h, ghost->key, ghost, "member"));
    REFUSED(P2P_EACCES, people_add(s->h, s->who[MARY]->key, ghost, "member"));
    REFUSED(P2P_EACCES, people_add(s->h, alice, ghost, "admin"));
    REFUSED(P2P_EEXIST, people_add(s->h, alice, twin, "member"));
    REFUSED(P2P_EEXIST, people_add(s->h, alice, unseen, "member"));
    REFUSED(P2P_EEXIST, people_add(s->h, alice, s->who[MARY], "member"));
    person_free(eve);
    person_free(ghost);
    person_free(twin);
    person_free(unseen);
}

/* Consents stand in the history, and a card may name anybody's key. */
static void roster_takes_no_consent_for_another(void **state)
{
    struct stage *s = *state;
    struct person *eve = person_new("eve"), *ghost = person_new("ghost");
    struct card thief = eve->card;
    char signature[PUBKEY_SIGNATURE_MAX];
    char *text, *card;

    memcpy(thief.key, ghost->card.key, sizeof thief.key);
    text = card_text(&thief);
    card = card_pack(&thief);
    pubkey_sign(eve->master, text, strlen(text), signature);
    REFUSED(P2P_EVERIFY,
            people_act(s->h, s->who[BOB]->key, ENTRY_ADD, card, signature,
                       person_consent(ghost, s->h->roster->group), "member",
                       NULL));
    assert_int_equal(people_add(s->h, s->who[BOB]->key, ghost, "member"), 0);
    free(text);
    free(card);
    person_free(eve);
    person_free(ghost);
}

static void roster_opens_with_invitations(void **state)
{
    struct stage *s = *state;
    struct person *carol = person_new("carol"), *dora = person_new("dora");
    struct person *emil = person_new("emil");
    struct key *line = key_new(), *second = key_new();
    char key[PUBKEY_SIZE], other[PUBKEY_SIZE];

    pubkey_of(line, key);
    pubkey_of(second, other);
    REFUSED(P2P_EACCES, people_act(s->h, s->who[MARY]->key, ENTRY_INVITE, key,
                                   "member", "2", "0", NULL));
    REFUSED(P2P_EINVAL, people_act(s->h, s->who[BOB]->key, ENTRY_INVITE, key,
                                   "admin", "2", "0", NULL));
    assert_int_equal(people_act(s->h, s->who[BOB]->key, ENTRY_INVITE, key,
                                "member", "2", "0", NULL),
                     0);
    REFUSED(P2P_EACCES, people_add(s->h, line, carol, "reader"));
    assert_int_equal(people_add(s->h, line, carol, "member"), 0);
    assert_int_equal(people_add(s->h, line, dora, "member"), 0);
    REFUSED(P2P_EACCES, people_add(s->h, line, emil, "member")); /* used up */

    /* Who is taken out may know the secrets: all invitations are over. */
    assert_int_equal(people_act(s->h, s->who[BOB]->key, ENTRY_INVITE, other,
                                "member", "2", "0", NULL),
                     0);
    assert_int_equal(
        people_act(s->h, s->who[BOB]->key, ENTRY_REMOVE, carol->card.id, NULL),
        0);
    REFUSED(P2P_EACCES, people_add(s->h, second, carol, "member"));
    assert_int_equal(s->h->roster->invite_count, 0);

    /* So may an admin who leaves by himself, and come back as he likes. */
    assert_int_equal(people_act(s->h, s->who[BOB]->key, ENTRY_INVITE, other,
                                "member", "2", "0", NULL),
                     0);
    assert_int_equal(people_act(s->h, s->who[BOB]->key, ENTRY_REMOVE,
                                s->who[BOB]->card.id, NULL),
                     0);
    REFUSED(P2P_EACCES, people_add(s->h, second, s->who[BOB], "member"));
    key_free(line);
    key_free(second);
    person_free(carol);
    person_free(dora);
    person_free(emil);
}

static void roster_bounds_invitations(void **state)
{
    struct stage *s = *state;
    char key[PUBKEY_SIZE];
    struct key *k;
    int i;

    for (i = 0; i <= ROSTER_INVITES_MAX; i++) {
        k = key_new();
        pubkey_of(k, key);
        assert_int_equal(people_act(s->h, s->who[BOB]->key, ENTRY_INVITE, key,
                                    "reader", "1", "0", NULL),
                         i < ROSTER_INVITES_MAX ? 0 : P2P_EFULL);
        key_free(k);
    }
    pubkey_of(s->who[MARY]->key, key);
    assert_int_equal(
        people_act(s->h, s->who[BOB]->key, ENTRY_UNINVITE, key, NULL),
        P2P_ENOENT);
}

/* A thief has the owner's profile, so the member key, but no password. */
static void roster_shuts_a_thief_out(void **state)
{
    struct stage *s = *state;
    struct person *alice = s->who[ALICE];
    struct person old = *alice;
    const char *mary = s->who[MARY]->card.id;

    REFUSED(P2P_EACCES,
            people_act(s->h, alice->key, ENTRY_ROLE, mary, "owner", NULL));
    REFUSED(P2P_EACCES, people_act(s->h, alice->key, ENTRY_DELETE, NULL));
    REFUSED(P2P_EACCES,
            people_act(s->h, alice->key, ENTRY_SETTLE, ENTRY_NONE, NULL));
    old.key = account_member_key(alice->seed, 1);
    person_new_password(alice);
    REFUSED(P2P_EACCES, people_act(s->h, old.key, ENTRY_CARD,
                                   alice->card_base64, alice->signature, NULL));
    assert_int_equal(people_act(s->h, alice->key, ENTRY_CARD,
                                alice->card_base64, alice->signature, NULL),
                     0);
    REFUSED(P2P_EACCES, people_act(s->h, old.key, ENTRY_REMOVE, mary, NULL));
    REFUSED(P2P_EEXIST, people_act(s->h, alice->key, ENTRY_CARD,
                                   alice->card_base64, alice->signature, NULL));
    key_free(old.key);
}

/* Not even after leaving does an old card count. */
static void roster_remembers_old_cards(void **state)
{
    struct stage *s = *state;
    struct person *old = person_new("mary");
    const struct key *alice = s->who[ALICE]->key;

    person_new_password(s->who[MARY]);
    assert_int_equal(people_act(s->h, s->who[MARY]->key, ENTRY_CARD,
                                s->who[MARY]->card_base64,
                                s->who[MARY]->signature, NULL),
                     0);
    assert_int_equal(people_act(s->h, alice, ENTRY_REMOVE, old->card.id, NULL),
                     0);
    REFUSED(P2P_EACCES, people_add(s->h, alice, old, "member"));
    assert_int_equal(people_add(s->h, alice, s->who[MARY], "member"), 0);
    person_free(old);
}

/* A member who renews his card for weeks, or an admin who invites and takes
 * back, cannot fill the history so that nobody can take him out. */
static void roster_keeps_room_for_who_decides(void **state)
{
    struct stage *s = *state;
    struct person *alice = s->who[ALICE], *mary = s->who[MARY];
    static const struct {
        uint32_t left;
        bool mary, bob, alice;
    } rows[] = {{ROSTER_ENTRIES_MAX / 10, false, true, true},
                {ROSTER_ENTRIES_MAX / 20, false, false, true},
                {1, false, false, true},
                {0, false, false, false}};
    size_t i;

    person_new_password(mary);
    for (i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct entry *entries[] = {
            people_entry(s->h, mary->key, ENTRY_CARD, mary->card_base64,
                         mary->signature, NULL),
            people_entry(s->h, s->who[BOB]->key, ENTRY_REMOVE, mary->card.id,
                         NULL),
            people_entry(s->h, alice->key, ENTRY_REMOVE, s->who[BOB]->card.id,
                         NULL)};
        bool may[] = {rows[i].mary, rows[i].bob, rows[i].alice};
        int n;

        for (n = 0; n < 3; n++) {
            struct roster *r = roster_copy(s->h->roster);

            r->count = ROSTER_ENTRIES_MAX - rows[i].left;
            assert_int_equal(roster_apply(r, entries[n], &people_error),
                             may[n] ? 0 : P2P_EFULL);
            entry_free(entries[n]);
            roster_free(r);
        }
    }
}

/* Cards that go from member to member pass no tracker that counts them. */
static void roster_takes_no_cards_without_end(void **state)
{
    struct stage *s = *state;
    struct person *ron = s->who[RON];

    while (ron->card.number <= CARD_NUMBER_MAX) {
        person_new_password(ron);
        assert_int_equal(people_act(s->h, ron->key, ENTRY_CARD,
                                    ron->card_base64, ron->signature, NULL),
                         ron->card.number <= CARD_NUMBER_MAX ? 0 : P2P_EFULL);
    }
}

static void roster_ends_with_the_group(void **state)
{
    struct stage *s = *state;
    struct entry *late = people_entry(s->h, s->who[BOB]->key, ENTRY_REMOVE,
                                      s->who[RON]->card.id, NULL);

    REFUSED(P2P_EACCES,
            people_act(s->h, s->who[BOB]->master, ENTRY_DELETE, NULL));
    assert_int_equal(people_act(s->h, s->who[BOB]->key, ENTRY_REMOVE,
                                s->who[RON]->card.id, NULL),
                     0);
    REFUSED(P2P_EAGAIN, history_add(s->h, late, &people_error));
    assert_int_equal(
        people_act(s->h, s->who[ALICE]->master, ENTRY_DELETE, NULL), 0);
    REFUSED(P2P_ENOENT,
            people_add(s->h, s->who[BOB]->key, s->who[RON], "reader"));
}

static void roster_knows_where_it_meets(void **state)
{
    struct stage *s = *state;
    const struct key *bob = s->who[BOB]->key;
    const char *pin = ENTRY_NONE;

    REFUSED(P2P_EINVAL, people_act(s->h, bob, ENTRY_MEET, "x", "t", NULL));
    assert_int_equal(
        people_act(s->h, bob, ENTRY_MEET, pin, "t1.lab:1", "t2.lab:1", NULL),
        0);
    assert_int_equal(people_act(s->h, bob, ENTRY_MEET, pin, "t3.lab:1", NULL),
                     0);
    assert_string_equal(s->h->roster->place.addresses[0], "t3.lab:1");
    assert_null(s->h->roster->place.addresses[1]);
    assert_int_equal(
        people_act(s->h, bob, ENTRY_MEET, s->h->roster->group, "t4", NULL), 0);
    assert_string_equal(s->h->roster->place.pin, s->h->roster->group);
}

/* ---- Many acts of all kinds -------------------------------------------- */

enum { STEPS = 1500 };

static int random_act(struct stage *s, struct key *line, const char *line_key)
{
    const struct person *by = s->who[rand() % PEOPLE];
    const struct key *k = rand() % 3 == 0 ? by->master : by->key;
    struct person *whom = s->who[rand() % PEOPLE];

    switch (rand() % 7) {
    case 0:
        return people_act(s->h, k, ENTRY_REMOVE, whom->card.id, NULL);
    case 1:
        return people_act(s->h, k, ENTRY_ROLE, whom->card.id,
                          cast[rand() % PEOPLE].role, NULL);
    case 2:
        return people_act(s->h, k, ENTRY_INVITE, line_key, "member", "3", "0",
                          NULL);
    case 3:
        return people_add(s->h, line, whom, "member");
    case 4:
        person_new_password(whom);
        return people_act(s->h, whom->key, ENTRY_CARD, whom->card_base64,
                          whom->signature, NULL);
    default:
        return people_add(s->h, k, whom, cast[rand() % PEOPLE].role);
    }
}

static void roster_is_the_same_for_all_who_replay(void **state)
{
    struct stage *s = *state;
    struct history *again = history_new();
    struct key *line = key_new();
    char line_key[PUBKEY_SIZE];
    char *here, *there;
    uint32_t i, accepted = 0;

    pubkey_of(line, line_key);
    srand(7);
    for (i = 0; i < STEPS; i++) {
        char *before = describe(s->h->roster);
        int rv = random_act(s, line, line_key);

        if (rv < 0) {
            refused(rv, rv, before, s->h);
        } else {
            accepted++;
        }
        free(before);
        assert_true(roster_owners(s->h->roster) > 0);
    }
    assert_in_range(accepted, STEPS / 10, STEPS * 9 / 10);
    for (i = 0; i < s->h->roster->count; i++) {
        assert_int_equal(history_read(again, s->h->entries[i]->text,
                                      s->h->entries[i]->signature, NULL),
                         0);
    }
    here = describe(s->h->roster);
    there = describe(again->roster);
    assert_string_equal(here, there);
    free(here);
    free(there);
    history_free(again);
    key_free(line);
}

#define ON_STAGE(test) cmocka_unit_test_setup_teardown(test, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        ON_STAGE(roster_decides_who_takes_out_whom),
        ON_STAGE(roster_decides_who_gives_roles),
        ON_STAGE(roster_keeps_an_owner),
        ON_STAGE(roster_lets_nobody_slip_in),
        ON_STAGE(roster_takes_no_consent_for_another),
        ON_STAGE(roster_opens_with_invitations),
        ON_STAGE(roster_bounds_invitations),
        ON_STAGE(roster_shuts_a_thief_out),
        ON_STAGE(roster_remembers_old_cards),
        ON_STAGE(roster_keeps_room_for_who_decides),
        ON_STAGE(roster_takes_no_cards_without_end),
        ON_STAGE(roster_ends_with_the_group),
        ON_STAGE(roster_knows_where_it_meets),
        ON_STAGE(roster_is_the_same_for_all_who_replay),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}

/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdlib.h>

#include "lib/people.h"
#include "util/err.h"

struct stage {
    struct person *alice, *bob, *carol;
    struct history *known, *other;
};

/* `other` gets what `known` has, but the last `less` entries. */
static void copy(struct stage *s, uint32_t less)
{
    uint32_t i;

    history_free(s->other);
    s->other = history_new();
    for (i = 0; i + less < s->known->roster->count; i++) {
        assert_int_equal(history_read(s->other, s->known->entries[i]->text,
                                      s->known->entries[i]->signature, NULL),
                         0);
    }
}

static int set_up(void **state)
{
    struct stage *s = calloc(1, sizeof *s);

    s->alice = person_new("alice");
    s->bob = person_new("bob");
    s->carol = person_new("carol");
    s->known = history_new();
    assert_int_equal(people_create(s->known, s->alice), 0);
    assert_int_equal(people_add(s->known, s->alice->key, s->bob, "member"), 0);
    assert_int_equal(people_act(s->known, s->alice->key, ENTRY_ROLE,
                                s->bob->card.id, "admin", NULL),
                     0);
    *state = s;
    return 0;
}

static int tear_down(void **state)
{
    struct stage *s = *state;

    history_free(s->known);
    history_free(s->other);
    person_free(s->alice);
    person_free(s->bob);
    person_free(s->carol);
    free(s);
    return 0;
}

static void expect(const struct stage *s, enum history_relation to_known,
                   enum history_relation to_other, uint32_t parted)
{
    uint32_t at;

    assert_int_equal(history_compare(s->known, s->other, &at), to_known);
    assert_int_equal(at, parted);
    assert_int_equal(history_compare(s->other, s->known, &at), to_other);
}

static void history_grows(void **state)
{
    struct stage *s = *state;

    copy(s, 0);
    expect(s, HISTORY_SAME, HISTORY_SAME, 3);
    copy(s, 2);
    expect(s, HISTORY_SHORTER, HISTORY_LONGER, 1);
}

/* Somebody wrote to a tracker that was restored from a backup, or a former
 * admin and a tracker made a history of their own. Longer does not win. */
static void history_parts_until_an_owner_settles(void **state)
{
    struct stage *s = *state;

    copy(s, 0);
    assert_int_equal(people_act(s->known, s->alice->key, ENTRY_REMOVE,
                                s->bob->card.id, NULL),
                     0);
    assert_int_equal(people_add(s->other, s->bob->key, s->carol, "member"), 0);
    assert_int_equal(people_act(s->other, s->bob->key, ENTRY_ROLE,
                                s->carol->card.id, "reader", NULL),
                     0);
    expect(s, HISTORY_PARTED, HISTORY_PARTED, 3);
    assert_int_equal(people_act(s->known, s->alice->master, ENTRY_SETTLE,
                                s->other->entries[3]->hash, NULL),
                     0);
    expect(s, HISTORY_PARTED, HISTORY_SETTLED, 3);
}

#define OLD_PIN \
    "1111111111111111111111111111111111111111111111111111111111111111"
#define NEW_PIN \
    "2222222222222222222222222222222222222222222222222222222222222222"

static void meet(struct history *h, const struct person *p, const char *pin)
{
    assert_int_equal(
        people_act(h, p->key, ENTRY_MEET, pin, "example.org:1", NULL), 0);
}

/* The host has been away; `known` gets its new address, and an uninvite. */
static void part_from_host(struct stage *s, const char *invitation_end)
{
    const char *key = s->carol->card.master;

    meet(s->known, s->alice, OLD_PIN);
    assert_int_equal(people_act(s->known, s->alice->key, ENTRY_INVITE, key,
                                "member", "1", invitation_end, NULL),
                     0);
    copy(s, 0);
    meet(s->known, s->alice, OLD_PIN);
    assert_int_equal(
        people_act(s->known, s->alice->key, ENTRY_UNINVITE, key, NULL), 0);
}

static void history_of_routine_yields_to_a_move(void **state)
{
    struct stage *s = *state;

    part_from_host(s, "1");
    meet(s->other, s->bob, OLD_PIN);
    expect(s, HISTORY_PARTED, HISTORY_PARTED, 5);
    meet(s->other, s->bob, NEW_PIN);
    expect(s, HISTORY_SETTLED, HISTORY_PARTED, 5);
    assert_int_equal(people_act(s->known, s->alice->key, ENTRY_REMOVE,
                                s->bob->card.id, NULL),
                     0);
    expect(s, HISTORY_PARTED, HISTORY_PARTED, 5);
}

static void history_of_a_revocation_does_not_yield(void **state)
{
    struct stage *s = *state;

    part_from_host(s, "4000000000");
    meet(s->other, s->bob, NEW_PIN);
    expect(s, HISTORY_PARTED, HISTORY_PARTED, 5);
}

static void history_does_not_yield_to_its_own_admin(void **state)
{
    struct stage *s = *state;

    meet(s->known, s->alice, OLD_PIN);
    assert_int_equal(people_add(s->known, s->alice->key, s->carol, "member"),
                     0);
    copy(s, 0);
    meet(s->known, s->alice, OLD_PIN);
    assert_int_equal(people_act(s->other, s->alice->key, ENTRY_ROLE,
                                s->carol->card.id, "admin", NULL),
                     0);
    meet(s->other, s->carol, NEW_PIN);
    expect(s, HISTORY_PARTED, HISTORY_PARTED, 5);
}

/* Who became an owner only in the other history settles nothing. */
static void history_is_not_settled_by_its_own_owner(void **state)
{
    struct stage *s = *state;

    assert_int_equal(people_add(s->known, s->alice->key, s->carol, "member"),
                     0);
    copy(s, 1);
    assert_int_equal(people_act(s->other, s->alice->master, ENTRY_ROLE,
                                s->bob->card.id, "owner", NULL),
                     0);
    assert_int_equal(people_act(s->other, s->bob->master, ENTRY_SETTLE,
                                s->known->entries[3]->hash, NULL),
                     0);
    expect(s, HISTORY_PARTED, HISTORY_PARTED, 3);
}

/* Two owners settle at the same time, each for his own side: all must end at
 * the same one, whichever they knew. */
static void history_is_settled_one_way(void **state)
{
    struct stage *s = *state;
    uint32_t at;
    int first, second;

    assert_int_equal(people_act(s->known, s->alice->master, ENTRY_ROLE,
                                s->bob->card.id, "owner", NULL),
                     0);
    copy(s, 0);
    assert_int_equal(people_add(s->known, s->alice->key, s->carol, "member"),
                     0);
    assert_int_equal(people_add(s->other, s->bob->key, s->carol, "reader"), 0);
    assert_int_equal(people_act(s->known, s->alice->master, ENTRY_SETTLE,
                                s->other->entries[4]->hash, NULL),
                     0);
    assert_int_equal(people_act(s->other, s->bob->master, ENTRY_SETTLE,
                                s->known->entries[4]->hash, NULL),
                     0);
    first = history_compare(s->known, s->other, &at);
    second = history_compare(s->other, s->known, &at);
    assert_int_not_equal(first, second);
    assert_true(first == HISTORY_SETTLED || second == HISTORY_SETTLED);
    assert_true(first == HISTORY_PARTED || second == HISTORY_PARTED);
}

/* Who owns two groups cannot put one in the place of the other. */
static void history_stays_in_its_group(void **state)
{
    struct stage *s = *state;

    s->other = history_new();
    assert_int_equal(people_create(s->other, s->alice), 0);
    assert_int_equal(history_compare(s->known, s->other, &(uint32_t){0}),
                     HISTORY_SHORTER);
    history_free(s->other);
    s->other = history_new();
    assert_int_equal(people_act(s->other, s->alice->key, ENTRY_CREATE, "trap",
                                s->alice->card_base64, s->alice->signature,
                                "cm9vdA==", "00112233445566778899aabbccddeeff",
                                NULL),
                     0);
    assert_int_equal(people_act(s->other, s->alice->master, ENTRY_SETTLE,
                                s->known->entries[0]->hash, NULL),
                     0);
    expect(s, HISTORY_PARTED, HISTORY_PARTED, 0);
}

static void history_refuses_what_was_changed(void **state)
{
    struct stage *s = *state;
    struct entry *entry = people_entry(s->known, s->alice->key, ENTRY_REMOVE,
                                       s->bob->card.id, NULL);
    struct err e;

    entry->text[86] ^= 1;
    assert_int_equal(history_read(s->known, entry->text, entry->signature, &e),
                     P2P_EVERIFY);
    entry->text[86] ^= 1;
    assert_int_equal(history_read(s->known, "", "", &e), P2P_EINVAL);
    assert_int_equal(history_read(s->known, entry->text, entry->signature, &e),
                     0);
    entry_free(entry);
}

#define ON_STAGE(test) cmocka_unit_test_setup_teardown(test, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        ON_STAGE(history_grows),
        ON_STAGE(history_of_routine_yields_to_a_move),
        ON_STAGE(history_of_a_revocation_does_not_yield),
        ON_STAGE(history_does_not_yield_to_its_own_admin),
        ON_STAGE(history_parts_until_an_owner_settles),
        ON_STAGE(history_is_not_settled_by_its_own_owner),
        ON_STAGE(history_is_settled_one_way),
        ON_STAGE(history_stays_in_its_group),
        ON_STAGE(history_refuses_what_was_changed),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}

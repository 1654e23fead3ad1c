/* SPDX-License-Identifier: MIT */
/* Tests of engine/membership. */
#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "engine/peers/member/membership.h"
#include "lib/people.h"

static bool lets_in(const struct history *h, const struct cert *leaf)
{
    struct membership *m = membership_new("lab", "me", NULL, h);
    bool ok = membership_check(m, leaf) != NULL;

    membership_unref(m);
    return ok;
}

/* A key counts from when it is let in until a new password, a removal, or the
 * end of the group. */
static void membership_check_follows_the_history(void **state)
{
    struct person *anna = person_new("anna"), *bob = person_new("bob");
    struct cert *old = cert_make_member(bob->key, 0), *fresh;
    struct history *h = history_new();

    (void)state;
    assert_int_equal(people_create(h, anna), 0);
    assert_false(lets_in(h, old));
    assert_int_equal(people_add(h, anna->key, bob, "reader"), 0);
    assert_true(lets_in(h, old));
    person_new_password(bob);
    fresh = cert_make_member(bob->key, 0);
    assert_false(lets_in(h, fresh));
    assert_int_equal(people_act(h, bob->key, ENTRY_CARD, bob->card_base64,
                                bob->signature, NULL),
                     0);
    assert_true(lets_in(h, fresh));
    assert_false(lets_in(h, old));
    assert_int_equal(people_act(h, anna->key, ENTRY_REMOVE, bob->card.id, NULL),
                     0);
    assert_false(lets_in(h, fresh));
    assert_int_equal(people_add(h, anna->key, bob, "reader"), 0);
    assert_int_equal(people_act(h, anna->master, ENTRY_DELETE, NULL), 0);
    assert_false(lets_in(h, fresh));
    history_free(h);
    cert_free(fresh);
    cert_free(old);
    person_free(bob);
    person_free(anna);
}

/* Names come from the history, which may be gone by then. */
static void membership_check_ignores_names(void **state)
{
    struct person *anna = person_new("anna");
    struct history *h = history_new();
    struct membership *m;
    struct cert *leaf;

    (void)state;
    assert_int_equal(people_create(h, anna), 0);
    m = membership_new("lab", "me", NULL, h);
    assert_string_equal(membership_head(m), h->roster->head);
    history_free(h);
    assert_int_equal(cert_make_tracker(anna->key, "bob", 0, &leaf), 0);
    assert_string_equal(membership_check(m, leaf)->name, "anna");
    assert_string_equal(membership_check(m, leaf)->id, anna->card.id);
    assert_null(membership_find(m, anna->card.master));
    cert_free(leaf);
    membership_unref(m);
    person_free(anna);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(membership_check_follows_the_history),
        cmocka_unit_test(membership_check_ignores_names),
    };
    return cmocka_run_group_tests_name("engine/membership", tests, NULL, NULL);
}

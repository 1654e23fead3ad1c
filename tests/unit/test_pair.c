/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <string.h>

#include "crypto/cert.h"
#include "crypto/pubkey.h"
#include "trust/pair.h"
#include "util/hex.h"

static struct pair pair_of(const char *own, const char *other)
{
    struct key *a = pubkey_derive(own, strlen(own), "test");
    struct key *b = pubkey_derive(other, strlen(other), "test");
    char pubkey[PUBKEY_SIZE];
    struct pair p;

    pubkey_of(b, pubkey);
    assert_true(pair_derive(a, pubkey, &p));
    assert_false(pair_derive(a, "", &p));
    memset(pubkey + 2, 'f', PUBKEY_SIZE - 3); /* not on the curve */
    assert_false(pair_derive(a, pubkey, &p));
    key_free(a);
    key_free(b);
    return p;
}

static void pair_derive_only_for_the_two(void **state)
{
    struct pair ab = pair_of("alice", "bob"), ba = pair_of("bob", "alice");
    struct pair cb = pair_of("carol", "bob");

    (void)state;
    assert_memory_equal(&ab, &ba, sizeof ab);
    assert_memory_not_equal(&ab, &cb, sizeof ab);
}

/* The number is from Python's hmac. */
static void pair_prove_is_hmac(void **state)
{
    const struct pair p = {{1, 2}};
    uint8_t proof[PAIR_PROOF];
    char hex[2 * PAIR_PROOF + 1];

    (void)state;
    pair_prove(&p, "why", "data", 4, proof);
    hex_encode(proof, sizeof proof, hex);
    assert_string_equal(hex, "ea93f8418846fc612366a266b10e6064");
    assert_true(pair_check(&p, "why", "data", 4, proof));
    assert_false(pair_check(&p, "whyd", "ata", 3, proof));
    proof[PAIR_PROOF - 1] ^= 1;
    assert_false(pair_check(&p, "why", "data", 4, proof));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(pair_derive_only_for_the_two),
        cmocka_unit_test(pair_prove_is_hmac),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}

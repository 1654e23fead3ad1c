/* SPDX-License-Identifier: MIT */
/* Tests of dht/krpc, dht/nodeid and crypto/ed25519, with the vectors of BEP 42,
 * BEP 44 and RFC 8032. */
#include "config.h"

#include "dht/krpc.h"

#include <setjmp.h>
#include <stdarg.h>
#include <string.h>

#include <cmocka.h>

#include "crypto/sha1.h"
#include "util/buf.h"
#include "util/hex.h"

#define ID "2:id20:abcdefghij0123456789"
#define REPLY(body) "d1:rd" ID body "e1:t4:wxyz1:y1:re"
#define EIGHT_ENTRIES "0:0:0:0:0:0:0:0:0:0:0:0:0:0:0:0:"
#define K32 "kkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkk"

static const char bep44_key[] =
    "77ff84905a91936367c01360803104f92432fcd904a43511876df5cdf3e7e548";

static void decode(const char *hex, void *out)
{
    assert_int_equal(hex_decode(hex, out, strlen(hex) / 2), 0);
}

static void assert_hex(const void *data, const char *hex)
{
    char text[2 * ED25519_SIGNATURE_SIZE + 1];

    hex_encode(data, strlen(hex) / 2, text);
    assert_string_equal(text, hex);
}

static void ed25519_sign_rfc8032_test_2(void **state)
{
    struct ed25519_key key;
    uint8_t seed[ED25519_SEED_SIZE], signature[ED25519_SIGNATURE_SIZE];

    (void)state;
    decode("4ccd089b28ff96da9db6c346ec114e0f5b8a319f35aba624da8cf6ed4fb8a6fb",
           seed);
    ed25519_from_seed(seed, &key);
    assert_hex(
        key.public_key,
        "3d4017c3e843895a92b70aa74d1b7ebc9c982ccf2ec4968cc0cd55f12af4660c");
    ed25519_sign(&key, "\x72", 1, signature);
    assert_hex(
        signature,
        "92a009a9f0d4cab8720e820b5f642540a2b27b5416503f8fb3762223ebdb69da"
        "085ac1e43e15996e458f3613d0f11d8c387b2eaeb4302aeeb00d291612bb0c00");
    assert_true(ed25519_verify(key.public_key, "\x72", 1, signature));
    assert_false(ed25519_verify(key.public_key, "\x73", 1, signature));
}

static void krpc_verify_bep44_test_1(void **state)
{
    struct krpc_signed record = {.item = {1, 12, "Hello World!"}}, changed;
    struct nodeid target;

    (void)state;
    decode(bep44_key, record.key);
    decode("305ac8aeb6c9c151fa120f120ea2cfb923564e11552d06a5d856091e5e853cff"
           "1260d3f39e4999684aa92eb73ffd136e6f4f3ecbfda0ce53a1608ecd7ae21f01",
           record.signature);
    target = krpc_target(record.key);
    assert_hex(target.bytes, "4a533d47ec9c7d95b1ad75f576cffc641853b750");
    assert_true(krpc_verify(&record, record.key));
    changed = record;
    changed.item.seq++;
    assert_false(krpc_verify(&changed, record.key));
    changed = record;
    changed.item.size--;
    assert_false(krpc_verify(&changed, record.key));
    krpc_sign(&changed, &(struct ed25519_key){{1}, {2}});
    assert_false(krpc_verify(&changed, record.key));
}

/* The client uses neither salts nor immutable items, only their primitives. */
static void primitives_bep44_tests_2_and_3(void **state)
{
    static const char text[] = "4:salt6:foobar3:seqi1e1:v12:Hello World!";
    uint8_t salted[] = K32 "foobar", signature[ED25519_SIGNATURE_SIZE];
    uint8_t target[SHA1_SIZE];

    (void)state;
    decode(bep44_key, salted);
    decode("6834284b6b24c3204eb2fea824d82f88883a3d95e8b4a21b8c0ded553d17d17d"
           "df9a8a7104b1258f30bed3787e6cb896fca78c58f8e03b5f18f14951a87d9a08",
           signature);
    assert_true(ed25519_verify(salted, text, sizeof text - 1, signature));
    sha1_digest(salted, sizeof salted - 1, target);
    assert_hex(target, "411eba73b6f087ca51a3795d9c8c938d365e32c1");
    sha1_digest("12:Hello World!", 15, target);
    assert_hex(target, "e5f96f6f38320f0f33959cb4d3d656452117aadb");
}

static void nodeid_secure_bep42_vectors(void **state)
{
    static const struct {
        uint8_t ip[4];
        const char *id;
    } vectors[] = {
        {{124, 31, 75, 21}, "5fbfbff10c5d6a4ec8a88e4c6ab4c28b95eee401"},
        {{21, 75, 31, 124}, "5a3ce9c14e7a08645677bbd1cfe7d8f956d53256"},
        {{65, 23, 51, 170}, "a5d43220bc8f112a3d426c84764f8c2a1150e616"},
        {{84, 124, 73, 14}, "1b0321dd1bb1fe518101ceef99462b947a01ff41"},
        {{43, 213, 53, 83}, "e56f6cbf5b7c4be0237986d5243b87aa6d51305a"},
    };

    (void)state;
    for (size_t i = 0; i < sizeof vectors / sizeof vectors[0]; i++) {
        struct nodeid id;

        decode(vectors[i].id, id.bytes);
        assert_true(nodeid_is_secure(&id, vectors[i].ip));
        id.bytes[2] ^= 0x08; /* the last of the 21 bits */
        assert_false(nodeid_is_secure(&id, vectors[i].ip));
        id.bytes[0] = id.bytes[1] = 0;
        nodeid_secure(&id, vectors[i].ip);
        assert_hex(id.bytes, vectors[i].id);
    }
}

static void assert_written(const struct krpc_query *query, const char *expected)
{
    struct nodeid own;
    struct buf b;

    memcpy(own.bytes, "abcdefghij0123456789", NODEID_SIZE);
    buf_init(&b, DHT_PACKET_MAX);
    krpc_write(&b, query, &own, (const uint8_t *)"wxyz");
    assert_int_equal(buf_append(&b, "", 1), 0);
    assert_string_equal((const char *)buf_head(&b), expected);
    buf_close(&b);
}

static void krpc_write_each_method(void **state)
{
#define TARGET "6:target20:tttttttttttttttttttt"
#define END "2:roi1e1:t4:wxyz1:y1:qe"
#define PUT_BODY \
    ID "1:k32:" K32 "3:seqi5e3:sig64:" K32 K32 TARGET "5:token2:to1:v2:hie"
    struct krpc_signed record = {.item = {5, 2, "hi"}};
    struct krpc_token token = {2, "to"};
    struct krpc_query q = {KRPC_FIND_NODE, {{0}}, DHT_NO_SEQ, &token, &record};

    (void)state;
    memset(q.target.bytes, 't', NODEID_SIZE);
    memset(record.key, 'k', sizeof record.key);
    memset(record.signature, 'k', sizeof record.signature);
    assert_written(&q, "d1:ad" ID TARGET "e1:q9:find_node" END);
    q.method = KRPC_PUT;
    assert_written(&q, "d1:ad" PUT_BODY "1:q3:put" END);
    q.seq = 4;
    assert_written(&q, "d1:ad3:casi4e" PUT_BODY "1:q3:put" END);
    q.method = KRPC_GET;
    assert_written(&q, "d1:ad" ID "3:seqi4e" TARGET "e1:q3:get" END);
}

static bool read_text(const char *text, struct krpc_reply *out)
{
    return krpc_read((const uint8_t *)text, strlen(text), out);
}

static void krpc_read_replies_and_errors(void **state)
{
    struct krpc_reply r;

    (void)state;
    assert_true(read_text("d2:ip6:\1\2\3\4\5\6"
                          "1:rd" ID "1:k32:" K32
                          "5:nodes28:nnnnnnnnnnnnnnnnnnnn\7\7\7\7\x1a\xe1..3:"
                          "seqi9e3:sig64:" K32 K32
                          "5:token2:to1:v2:hie1:t4:wxyz1:v2:LT1:y1:re",
                          &r));
    assert_hex(r.seen.ip, "01020304");
    assert_int_equal(r.seen.port, 0x506);
    assert_int_equal(r.node_count, 1);
    assert_int_equal(r.nodes[0].address.port, 6881);
    assert_int_equal(r.token.size, 2);
    assert_true(r.has_record);
    assert_int_equal(r.record.item.seq, 9);
    assert_int_equal(r.record.item.size, 2);
    assert_true(read_text(REPLY("3:seqi9e5:token65:" K32 K32 "k"), &r));
    assert_true(!r.has_record && r.seq == 9 && r.token.size == 0);
    assert_true(read_text(REPLY("3:seqi9e1:vle"), &r) && !r.has_record);
    assert_true(read_text("d1:eli301e3:CASe1:t4:wxyz1:y1:ee", &r));
    assert_true(r.is_error && r.error == KRPC_CAS_MISMATCH);
}

/* The first is how bootstrap-dht answers when it is given a version. */
static void krpc_read_unsorted_keys(void **state)
{
    struct krpc_reply r;

    (void)state;
    assert_true(read_text("d2:ip6:\1\2\3\4\5\6"
                          "1:rd" ID "5:nodes26:nnnnnnnnnnnnnnnnnnnn\7\7\7\7\7\7"
                          "e1:t4:wxyz1:y1:r1:v4:LT01e",
                          &r));
    assert_int_equal(r.node_count, 1);
    assert_int_equal(r.seen.port, 0x506);
    assert_true(read_text("d1:y1:r1:t4:wxyz1:rd1:v2:hi5:token2:to3:seqi9e"
                          "3:sig64:" K32 K32 "1:k32:" K32 ID "ee",
                          &r));
    assert_true(r.has_record && r.seq == 9 && r.token.size == 2);
}

static void krpc_read_refuses_the_rest(void **state)
{
    static const char *const bad[] = {
        "",
        "le",
        "d1:ad" ID "e1:q4:ping1:t4:wxyz1:y1:qe",
        "d1:rd" ID "e1:t2:wx1:y1:re",
        "d1:rd2:id2:abe1:t4:wxyz1:y1:re",
        "d1:ri1e1:t4:wxyz1:y1:re",
        "d1:ele1:t4:wxyz1:y1:ee",
        "d1:ei1e1:t4:wxyz1:y1:ee",
        REPLY("") "x",
        REPLY("3:seqi-1e"),
        REPLY("3:seqi1e1:v2:hi"),
        REPLY("1:k32:" K32 "3:sig64:" K32 K32 "1:v2:hi"),
        "d1:rd" ID "1:t4:wxyz1:y1:re",
        REPLY("5:token"),
        REPLY("i1e1:x"),
        REPLY(EIGHT_ENTRIES EIGHT_ENTRIES EIGHT_ENTRIES),
    };
    struct krpc_reply r;

    (void)state;
    assert_true(read_text(REPLY(""), &r));
    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++) {
        assert_false(read_text(bad[i], &r));
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(ed25519_sign_rfc8032_test_2),
        cmocka_unit_test(krpc_verify_bep44_test_1),
        cmocka_unit_test(primitives_bep44_tests_2_and_3),
        cmocka_unit_test(nodeid_secure_bep42_vectors),
        cmocka_unit_test(krpc_write_each_method),
        cmocka_unit_test(krpc_read_replies_and_errors),
        cmocka_unit_test(krpc_read_unsorted_keys),
        cmocka_unit_test(krpc_read_refuses_the_rest),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}

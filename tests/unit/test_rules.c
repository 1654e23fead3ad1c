/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <stdlib.h>
#include <string.h>

#include "../lib/faultyread.h"
#include "../lib/sample.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/rules/rules.h"
#include "util/err.h"
#include "util/mem.h"

static void rules_judge_takes_the_first_row(void **state)
{
    static const struct {
        struct rules_facts facts;
        enum leftout_cause if_new, if_published;
    } cases[] = {
        {{.ignored = PRIVACY_FIRM, .is_outward_link = true},
         LEFTOUT_IGNORED,
         LEFTOUT_IGNORED},
        {{.ignored = PRIVACY_FIRM, .is_secret = true},
         LEFTOUT_IGNORED,
         LEFTOUT_IGNORED},
        {{.ignored = PRIVACY_SPARING},
         LEFTOUT_IGNORED,
         LEFTOUT_STILL_PUBLISHED},
        {{.is_secret = true, .is_hidden = true},
         LEFTOUT_SECRET,
         LEFTOUT_STILL_PUBLISHED},
        {{.is_secret = true, .is_directory = true},
         LEFTOUT_SECRET,
         LEFTOUT_NONE},
        {{.is_moved = true}, LEFTOUT_MOVED_PRIVATE, LEFTOUT_NONE},
        {{.holds_keys = true, .is_required = true}, LEFTOUT_KEYS, LEFTOUT_KEYS},
        {{.is_frozen = true, .is_junk = true}, LEFTOUT_FROZEN, LEFTOUT_FROZEN},
        {{.is_outward_link = true},
         LEFTOUT_OUTWARD_LINK,
         LEFTOUT_REPLACED_BY_LINK},
        {{.is_download = true}, LEFTOUT_DOWNLOAD, LEFTOUT_NONE},
        {{.is_junk = true}, LEFTOUT_LITTER, LEFTOUT_NONE},
        {{.is_kept = true}, LEFTOUT_KEPT, LEFTOUT_NONE},
        {{.is_hidden = true}, LEFTOUT_TEMPORARY, LEFTOUT_NONE},
        {{.is_directory = false}, LEFTOUT_NONE, LEFTOUT_NONE},
    };

    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct rules_facts f = cases[i].facts;
        const bool is_withdrawn = f.ignored == PRIVACY_FIRM || f.holds_keys;

        assert_int_equal(rules_judge(&f), cases[i].if_new);
        f.is_published = true;
        assert_int_equal(rules_judge(&f), cases[i].if_published);
        assert_int_equal(rules_judge(&f) == LEFTOUT_NONE ||
                             rules_keeps_content(rules_judge(&f)),
                         !is_withdrawn);
    }
}

static void rules_lies_in_secret_by_name(void **state)
{
    static const char *const secrets[] = {
        "/home/a/.ssh/key",          ".env",
        "a/.env.production",         ".Env~",
        "a/p2ptui-password",         ".env (my changes 2027-01-05).local",
        "a/.config/chromium/Default"};
    static const char *const others[] = {"",
                                         ".",
                                         "ssh",
                                         ".sshd",
                                         "p2ptui-password.c",
                                         ".environment",
                                         ".env.example",
                                         ".env.test.sample",
                                         "my.config/chromium",
                                         "chromium",
                                         ".config"};

    (void)state;
    for (size_t i = 0; i < sizeof secrets / sizeof secrets[0]; i++) {
        assert_true(rules_lies_in_secret(secrets[i]));
    }
    for (size_t i = 0; i < sizeof others / sizeof others[0]; i++) {
        assert_false(rules_lies_in_secret(others[i]));
    }
}

typedef int recover_fn(struct profiledb *db, const char *group,
                       const char *name, const char *top, struct err *e);

static int inherit_by_sample(struct profiledb *db, const char *group,
                             const char *name, const char *top, struct err *e)
{
    (void)group;
    (void)name;
    return rules_inherit_from_source(db, top, e);
}

/* Let each read fail in turn, until `recover` needs no more. */
static void check_failed_reads(recover_fn *recover)
{
    char *home = sample_directory();
    char *old = mem_join(home, "old"), *copy = mem_join(home, "copy");
    struct profiledb *db;
    int rv, failures = 0;

    sample_write(old, "a", 9);
    sample_write(copy, "a", 9);
    assert_int_equal(profiledb_open(home, &db, NULL), 0);
    rules_remember_patterns(db, old, "*.raw\n");
    rules_set_place(db, "club", "top", old);
    rules_note_original(db, "club", "top", old);
    do {
        profiledb_close(db);
        assert_int_equal(profiledb_open(home, &db, NULL), 0);
        faultyread_all_after(failures);
        rv = recover(db, "club", "top", copy, NULL);
    } while (faultyread_stop() && rv == P2P_EIO && ++failures > 0);
    assert_int_equal(rv, 1);
    assert_true(failures > 0);
    profiledb_close(db);
    free(copy);
    free(old);
    sample_remove(home);
}

static void failed_read_is_not_a_missing_row(void **state)
{
    (void)state;
    check_failed_reads(inherit_by_sample);
    check_failed_reads(rules_inherit);
    check_failed_reads(rules_follow_move);
}

#define PEM(label) "-----BEGIN " label "-----\nAAAA\n-----END " label "-----\n"

static void rules_is_key_by_first_blocks(void **state)
{
    static const char *const keys[] = {
        PEM("PRIVATE KEY"),
        PEM("ENCRYPTED PRIVATE KEY"),
        PEM("RSA PRIVATE KEY"),
        PEM("DSA PRIVATE KEY"),
        PEM("OPENSSH PRIVATE KEY"),
        PEM("PGP PRIVATE KEY BLOCK"),
        PEM("EC PARAMETERS") PEM("EC PRIVATE KEY"),
        PEM("CERTIFICATE") "\n" PEM("CERTIFICATE") PEM("PRIVATE KEY"),
        "\xef\xbb\xbf\r\n  -----BEGIN PRIVATE KEY-----\r\nAAAA\r\n",
        "Certificate:\n    Data:\n" PEM("CERTIFICATE") PEM("PRIVATE KEY"),
        "Private-Key: (256 bit)\npriv:\n    00:01\n" PEM("EC PRIVATE KEY"),
        "Bag Attributes\nsubject=CN = a\n" PEM(
            "CERTIFICATE") "Key Attributes: <No Attributes>\n" PEM("PRIVATE "
                                                                   "KEY"),
    };
    static const char *const others[] = {
        "",
        "-----BEGIN ",
        "Bag Attributes of a PRIVATE KEY",
        "ssh-ed25519 AAAA PRIVATE KEY",
        PEM("PUBLIC KEY"),
        PEM("PGP PUBLIC KEY BLOCK"),
        PEM("CERTIFICATE") PEM("CERTIFICATE"),
        "Certificate:\n    Data:\n" PEM("CERTIFICATE"),
        "-----BEGIN PGP SIGNED MESSAGE-----\nKeep your PRIVATE KEY safe.\n",
        "key = '''\n" PEM("PRIVATE KEY"),
        PEM("CERTIFICATE") "And its key:\n" PEM("PRIVATE KEY"),
    };
    char utf16[2 + 2 * sizeof PEM("PRIVATE KEY")] = "\xff\xfe";
    char digits[240];

    (void)state;
    for (size_t i = 0; i < sizeof keys / sizeof *keys; i++) {
        assert_true(rules_is_key(keys[i], strlen(keys[i])));
    }
    for (size_t i = 0; i < sizeof others / sizeof *others; i++) {
        assert_false(rules_is_key(others[i], strlen(others[i])));
    }
    for (size_t i = 0; keys[0][i] != '\0'; i++) {
        utf16[2 + 2 * i] = keys[0][i];
    }
    assert_true(rules_is_key(utf16, sizeof utf16));
    memset(digits, '3', sizeof digits);
    assert_false(rules_is_key(digits, sizeof digits));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(rules_judge_takes_the_first_row),
        cmocka_unit_test(rules_lies_in_secret_by_name),
        cmocka_unit_test(rules_is_key_by_first_blocks),
        cmocka_unit_test(failed_read_is_not_a_missing_row),
    };

    return cmocka_run_group_tests_name("engine/rules", tests, NULL, NULL);
}

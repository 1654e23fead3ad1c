/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include "engine/local/rules/rules.h"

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
    static const char *const secrets[] = {"/home/a/.ssh/key",
                                          ".env",
                                          "a/.env.production",
                                          ".Env~",
                                          ".env (my changes 2027-01-05).local",
                                          "a/.config/chromium/Default"};
    static const char *const others[] = {"",
                                         ".",
                                         "ssh",
                                         ".sshd",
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

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(rules_judge_takes_the_first_row),
        cmocka_unit_test(rules_lies_in_secret_by_name),
    };

    return cmocka_run_group_tests_name("engine/rules", tests, NULL, NULL);
}

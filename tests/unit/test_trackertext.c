/* SPDX-License-Identifier: MIT */
/* What trackers say: known sentences are found, and nothing else is touched. */
#include "config.h"

#include <libintl.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "engine/core/session/trackertext.h"
#include "tracker/state/plan.h"
#include "tracker/state/plan_card.h"

/* The language of these tests: the number stands first in it. */
static char *translated(const char *text)
{
    static char no_group[] = "ne estas tia grupo";
    static char too_often[] = "post %d s provu denove";

    if (strcmp(text, "no such group") == 0) {
        return no_group;
    }
    if (strcmp(text, "too many attempts; try again in %d s") == 0) {
        return too_often;
    }
    return (char *)(uintptr_t)text;
}

/* Whichever of these gettext() is a macro for. */
#undef gettext
#undef dgettext
#undef dcgettext
char *gettext(const char *text)
{
    return translated(text);
}

char *dgettext(const char *domain, const char *text)
{
    (void)domain;
    return translated(text);
}

char *dcgettext(const char *domain, const char *text, int category)
{
    (void)domain;
    (void)category;
    return translated(text);
}

static void trackertext_known(void **state)
{
    char out[64];

    (void)state;
    assert_string_equal(trackertext("no such group", out, sizeof(out)),
                        "ne estas tia grupo");
}

/* The number goes where the language wants it; what does not fit is cut. */
static void trackertext_number(void **state)
{
    char out[64], few[8];

    (void)state;
    assert_string_equal(
        trackertext("too many attempts; try again in 42 s", out, sizeof(out)),
        "post 42 s provu denove");
    assert_string_equal(
        trackertext("too many attempts; try again in 42 s", few, sizeof(few)),
        "post 42");
}

/* What only looks like it, and formats of others, are passed on untouched. */
static void trackertext_foreign(void **state)
{
    static const char *const foreign[] = {
        "",
        "no such group!",
        "no such",
        "%s%n",
        "too many attempts; try again in %d s",
        "too many attempts; try again in x s",
        "too many attempts; try again in 42 s, or not",
        "too many attempts; try again in ",
    };
    char out[64];
    size_t i;

    (void)state;
    for (i = 0; i < sizeof(foreign) / sizeof(foreign[0]); i++) {
        assert_ptr_equal(trackertext(foreign[i], out, sizeof(out)), foreign[i]);
    }
    assert_null(trackertext(NULL, out, sizeof(out)));
}

/* A newcomer is told when his invitation was used, and what to do. */
static void trackertext_invitation(void **state)
{
    char out[256];

    (void)state;
    assert_non_null(strstr(
        trackertext("this invitation was used at 1700000000", out, sizeof(out)),
        "was used on 2023-11-1"));
    assert_non_null(
        strstr(trackertext("this invitation is over", out, sizeof(out)),
               "Ask the friend"));
    assert_string_equal(
        trackertext("this invitation was used at 1 by the last of 3; ask ana",
                    out, sizeof(out)),
        "All 3 places are taken. Ask ana for a new invitation.");
}

/* A limit is said with its number and the way out, whichever tracker refuses.
 */
static void trackertext_limits(void **state)
{
    static const char *const cases[][2] = {
        {"the reason is too long", "shorten it to 512 bytes"},
        {"too many requests are waiting",
         "may have 32, a group 1024); withdraw"},
        {"there are too many accounts", "1000000 accounts; use another"},
        {"the group has the most entries that it can have",
         "100000 changes; start"},
        {"you have brought 64 groups already", "64 groups at a tracker; let"},
        {"your quota on this tracker is used up", "used up; unpublish"},
        {"your quota on this tracker is used up (3 items)",
         "(3 items); unpublish"},
        {"the group's quota on this tracker is used up (64 KiB)",
         "(64 KiB of manifests); unpublish"},
    };
    char out[256];

    (void)state;
    for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
        assert_non_null(
            strstr(trackertext(cases[i][0], out, sizeof(out)), cases[i][1]));
    }
    assert_int_equal(TRACKERTEXT_MESSAGE_MAX, PLAN_MESSAGE_MAX);
    assert_int_equal(TRACKERTEXT_USER_REQUESTS, PLAN_PENDING_PER_USER);
    assert_int_equal(TRACKERTEXT_GROUP_REQUESTS, PLAN_REQUESTS_PER_GROUP);
    assert_int_equal(TRACKERTEXT_ACCOUNTS, PLAN_CARD_USERS);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(trackertext_known),
        cmocka_unit_test(trackertext_number),
        cmocka_unit_test(trackertext_invitation),
        cmocka_unit_test(trackertext_limits),
        cmocka_unit_test(trackertext_foreign),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}

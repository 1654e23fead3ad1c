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

#include "util/name_fold.h"

static const char *const names[] = {
    "raw--2026--a", "lone--file", "raw",          "raw--b",
    "raw--2026--c", "raw---d",    "raw--old--e",  "raw--",
    "--x",          "--y",        "..--x",        "..--y",
    "ab--1",        "ab--1",      "Gr%FC%DFe--1", "Gr%FC%DFe--2",
};

/* Each entry is "LABEL" for an item, or "LABEL/COUNT". */
static void check_list(const char *prefix, const char *expected)
{
    struct name_fold f;
    char *text = NULL;
    size_t size;
    FILE *out = open_memstream(&text, &size);

    name_fold_make(&f, names, sizeof names / sizeof *names, prefix);
    for (size_t i = 0; i < f.count; i++) {
        const struct name_fold_entry *e = &f.entries[i];
        char *label = name_fold_label(names[e->members[e->count - 1]],
                                      strlen(prefix), e->end);

        fprintf(out, e->end != 0 ? "%s/%zu " : "%s ", label, e->count);
        free(label);
    }
    assert_int_equal(fclose(out), 0);
    assert_string_equal(text, expected);
    free(text);
    name_fold_close(&f);
}

static void make_folds_shared_prefixes(void **state)
{
    (void)state;
    check_list("", "raw/5 lone--file raw raw-- --x --y ..--x ..--y ab/2 "
                   "Gr\xc3\xbc\xc3\x9f"
                   "e/2 ");
    check_list("raw--", "2026/2 b -d old--e ");
    check_list("raw--2026--", "a c ");
    check_list("none--", "");
}

static void path_and_parent_of_prefixes(void **state)
{
    char *path = name_fold_path("raw---x--2026--");
    char *flat = name_fold_flat(path);

    (void)state;
    assert_string_equal(path, "raw/-x/2026");
    assert_string_equal(flat, "raw---x--2026");
    assert_int_equal(name_fold_parent("raw---x--2026--"), strlen("raw---x--"));
    assert_int_equal(name_fold_parent("raw--"), 0);
    assert_int_equal(name_fold_parent(""), 0);
    free(flat);
    free(path);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(make_folds_shared_prefixes),
        cmocka_unit_test(path_and_parent_of_prefixes),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}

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

#include "util/path_tree.h"

static const char *const names[] = {
    "raw/2026/a", "lone/file", "raw",    "raw/b", "raw/2026/c",  "raw/-d",
    "raw/old--e", "raw--x",    "raw--y", "ab/1",  "Gr%FC%DFe/1", "ab/1",
};

/* Each entry is "LABEL" for an item, or "LABEL/COUNT". */
static void check_list(const char *prefix, const char *expected)
{
    struct path_tree f;
    char *text = NULL;
    size_t size;
    FILE *out = open_memstream(&text, &size);

    path_tree_make(&f, names, sizeof names / sizeof *names, prefix);
    for (size_t i = 0; i < f.count; i++) {
        const struct path_tree_entry *e = &f.entries[i];
        char *label = path_tree_label(names[e->members[e->count - 1]],
                                      strlen(prefix), e->end);

        fprintf(out, e->end != 0 ? "%s/%zu " : "%s ", label, e->count);
        free(label);
    }
    assert_int_equal(fclose(out), 0);
    assert_string_equal(text, expected);
    free(text);
    path_tree_close(&f);
}

static void make_lists_one_directory(void **state)
{
    (void)state;
    check_list("", "raw/5 lone/1 raw raw--x raw--y ab/2 Gr\xc3\xbc\xc3\x9f"
                   "e/1 ");
    check_list("raw/", "2026/2 b -d old--e ");
    check_list("raw/2026/", "a c ");
    check_list("none/", "");
}

static void parent_of_paths_and_prefixes(void **state)
{
    (void)state;
    assert_int_equal(path_tree_parent("raw/-x/2026/"), strlen("raw/-x/"));
    assert_int_equal(path_tree_parent("raw/a--b"), strlen("raw/"));
    assert_int_equal(path_tree_parent("raw/"), 0);
    assert_int_equal(path_tree_parent(""), 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(make_lists_one_directory),
        cmocka_unit_test(parent_of_paths_and_prefixes),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}

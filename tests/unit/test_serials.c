/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "engine/store/serials.h"
#include "lib/itemlab.h"
#include "util/fd.h"
#include "util/mem.h"

static struct serials *restart(struct serials *s)
{
    serials_save(s, lab.core.port);
    itemlab_settle();
    serials_free(s);
    return serials_open(lab.directory);
}

static void serials_note_only_newer(void **state)
{
    struct listing old = {.by = "a", .name = "my song", .serial = 5};
    struct listing now = old, others = {.by = "b", .name = "my song"};
    struct serials *s = serials_open(lab.directory);

    (void)state;
    now.serial = 6;
    serials_note(s, &now, true);
    serials_note(s, &now, false);
    serials_note(s, &old, false);
    s = restart(s);
    assert_int_equal(serials_newest(s, &old), 6);
    assert_int_equal(serials_newest(s, &others), 0);
    assert_true(serials_is_withdrawn(s, &now));
    assert_false(serials_is_withdrawn(s, &old));
    serials_free(s);
}

static void serials_save_whole_and_short(void **state)
{
    static const char torn[] = "nonsense\n+3 a x\n+4 a";
    char *path = mem_printf("%s/serials", lab.directory);
    struct listing l = {.by = "a", .name = "x", .serial = 9};
    struct serials *s;
    uint8_t *data;
    size_t size;

    (void)state;
    assert_int_equal(fd_replace_file(path, torn, strlen(torn), 0600), 0);
    s = serials_open(lab.directory);
    assert_int_equal(serials_newest(s, &l), 3);
    serials_note(s, &l, false);
    s = restart(s);
    assert_int_equal(serials_newest(s, &l), 9);
    while (++l.serial < 2000) {
        serials_note(s, &l, false);
    }
    serials_free(restart(s));
    assert_int_equal(fd_read_file(path, 100, &data, &size), 0);
    assert_memory_equal(data, "+1999 a x\n", 10);
    free(data);
    free(path);
}

int main(void)
{
#define TEST(name) \
    cmocka_unit_test_setup_teardown(name, itemlab_set_up, itemlab_tear_down)
    const struct CMUnitTest tests[] = {
        TEST(serials_note_only_newer),
        TEST(serials_save_whole_and_short),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}

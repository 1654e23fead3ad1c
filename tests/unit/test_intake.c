/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "engine/local/disk/disk.h"
#include "engine/peers/swarm/intake.h"
#include "lib/swarmlab.h"

/* The sanitizers see the faults that these tests are about. */

static void on_room(void *arg)
{
    (void)arg;
    fail();
}

static struct intake *new_waiting(struct lab *lab, struct disk_port *port)
{
    static const struct intake_ops ops = {.on_room = on_room};
    const struct lab_file files[] = {{"data.bin", 70000}, {NULL, 0}};
    struct intake_setup setup = {.loop = lab->loop, .port = port, .ops = &ops};
    struct intake *in;

    lab_item(lab, files, false, 65536);
    setup.content = lab_node(lab, "lena", NULL, false)->content;
    in = intake_new(&setup);
    intake_await_room(in);
    assert_int_equal(disk_pending(port), 1);
    return in;
}

static bool is_idle(void *port)
{
    return disk_pending(port) == 0;
}

static void intake_free_while_awaiting_room(void **state)
{
    struct lab *lab = lab_new();

    (void)state;
    intake_free(new_waiting(lab, lab->port));
    assert_true(lab_run(lab, is_idle, lab->port, 60000));
    lab_free(lab);
}

/* The order in which the engine ends when it stops waiting for a slow disk. */
static void intake_free_after_wait_was_dropped(void **state)
{
    struct lab *lab = lab_new();
    struct disk *disk = disk_new(1);
    struct disk_port *port = disk_port_new(disk, lab->loop);
    struct intake *in = new_waiting(lab, port);

    (void)state;
    disk_port_free(port);
    disk_free(disk);
    intake_free(in);
    lab_free(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(intake_free_while_awaiting_room),
        cmocka_unit_test(intake_free_after_wait_was_dropped),
    };

    return cmocka_run_group_tests_name("engine/intake", tests, NULL, NULL);
}

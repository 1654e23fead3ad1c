/* SPDX-License-Identifier: MIT */
/* Front ends come and go at a whole engine, which listens on the loopback. */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <poll.h>
#include <semaphore.h>
#include <stdlib.h>
#include <string.h>

#include "engine/engine.h"
#include "engine/local/disk/diskping.h"
#include "lib/sample.h"
#include "msgq/command.h"
#include "msgq/event.h"
#include "msgq/link.h"
#include "util/err.h"
#include "util/mem.h"

enum { GUARD_MS = 120000 /* ends a run that hangs */ };

static const char sleeping_disk[] = "/sleeping disk";
static sem_t disk_wakes;

bool fake_answers(const char *path, enum diskping_timeout timeout) __asm__(
    "__wrap_diskping_answers");

bool fake_answers(const char *path, enum diskping_timeout timeout)
{
    return strcmp(path, sleeping_disk) != 0 ||
           (timeout == DISKPING_SPIN_UP && sem_wait(&disk_wakes) == 0);
}

/* Waits for the next reply, and returns its request. */
static uint64_t next_reply(struct link *l)
{
    for (;;) {
        struct pollfd p = {.fd = link_fd(l), .events = POLLIN};
        struct event *e = link_receive(l);

        if (e == NULL) {
            assert_int_equal(poll(&p, 1, GUARD_MS), 1);
        } else if (e->kind == EVENT_REPLY) {
            const uint64_t request = e->request;

            event_free(e);
            return request;
        } else {
            event_free(e);
        }
    }
}

/* The front end is gone before the disk of its download directory answers. */
static void send_and_leave(struct link *l, uint64_t front,
                           enum command_kind kind)
{
    const uint64_t detach = front << COMMAND_FRONT_SHIFT;
    struct command *command = command_new(kind, detach + 1);
    bool is_answered = false;

    command->path = mem_strdup(sleeping_disk);
    if (kind == COMMAND_SETTING) {
        command->name = mem_strdup("download.dir");
    }
    assert_true(link_send(l, command));
    assert_true(link_send(l, command_new(COMMAND_DETACH, detach)));
    while (next_reply(l) != detach) {
        is_answered = true;
    }
    assert_int_equal(sem_post(&disk_wakes), 0);
    if (!is_answered) {
        assert_int_equal(next_reply(l), detach + 1);
    }
}

/* None of them may keep a place in the table of front ends. */
static void play_fronts_that_leave(enum command_kind kind)
{
    char *directory = sample_directory(), off[] = "off";
    struct link *l = link_new();
    const struct engine_setup setup = {.link = l,
                                       .state_dir = directory,
                                       .download_dir = directory,
                                       .listen_host = "127.0.0.1",
                                       .dht = off};
    struct engine *engine;
    struct err e = {0};

    assert_int_equal(sem_init(&disk_wakes, 0, 0), 0);
    assert_int_equal(engine_new(&setup, &engine, &e), 0);
    for (uint64_t front = 1; front <= COMMAND_FRONTS_MAX + 1; front++) {
        send_and_leave(l, front, kind);
    }
    assert_true(link_send(l, command_new(COMMAND_QUIT, 1)));
    assert_int_equal(next_reply(l), 1);
    engine_free(engine);
    link_free(l);
    sample_remove(directory);
}

static void frontcmd_attach_front_leaves_first(void **state)
{
    (void)state;
    play_fronts_that_leave(COMMAND_ATTACH);
}

static void frontcmd_setting_front_leaves_first(void **state)
{
    (void)state;
    play_fronts_that_leave(COMMAND_SETTING);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(frontcmd_attach_front_leaves_first),
        cmocka_unit_test(frontcmd_setting_front_leaves_first),
    };

    return cmocka_run_group_tests_name("engine/frontcmd", tests, NULL, NULL);
}

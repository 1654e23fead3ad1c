/* SPDX-License-Identifier: MIT */
/* Names, and a tunnel with a played helper: this program, which takes its part
 * from the first host of the setting. */
#include "config.h"

#include <fcntl.h>
#include <poll.h>
#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cmocka.h>

#include "net/conn.h"
#include "net/loop.h"
#include "tunnel/message.h"
#include "tunnel/nodefile.h"
#include "tunnel/tunnel.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/mem.h"

#define NAME "abcdefgh234567yz.dht.invalid"
#define PUBLIC "11.1.2.3:4000"

static const uint8_t pin[TUNNEL_HALF_PIN] = {1, 2, 3};

/* ---- The played helper ---- */

static void answer(const char *part, const struct tunnel_message *asked,
                   unsigned stored_nodes)
{
    struct tunnel_message m = {.type = asked->type != TUNNEL_MSG_PUBLISH
                                           ? TUNNEL_MSG_OPENED
                                           : TUNNEL_MSG_ACCEPTED,
                               .id = asked->id,
                               .address = PUBLIC};
    int pair[2];

    if (socketpair(AF_UNIX, SOCK_STREAM, 0, pair) != 0 ||
        write(pair[1], "x", 1) != 1 || strcmp(part, "dies:1") == 0) {
        _exit(EXIT_FAILURE);
    }
    if (strcmp(part, "private:1") == 0) {
        snprintf(m.address, sizeof m.address, "127.0.0.1:4000");
    } else if (strcmp(part, "file:1") == 0) {
        pair[0] = open("/dev/null", O_RDONLY);
    } else if (strcmp(part, "short:1") == 0) {
        send(STDIN_FILENO, &m, sizeof m - 1, 0);
    }
    send(STDIN_FILENO, "a line of the log\n", 18, 0);
    tunnel_message_send(
        STDIN_FILENO,
        &(struct tunnel_message){.type = TUNNEL_MSG_NODES,
                                 .nodes = {1, {{{11, 0, 0, 9}, 6881}}}},
        -1);
    tunnel_message_send(STDIN_FILENO, &m, pair[0]);
    if (asked->type == TUNNEL_MSG_PUBLISH) {
        m = (struct tunnel_message){.type = TUNNEL_MSG_STATE,
                                    .id = asked->id,
                                    .answered = stored_nodes,
                                    .stored = 16};
        tunnel_message_send(STDIN_FILENO, &m, -1);
    }
    m.type = TUNNEL_MSG_IDLE;
    tunnel_message_send(STDIN_FILENO, &m, -1);
}

static int play_helper(const char *part)
{
    struct pollfd input = {.fd = STDIN_FILENO, .events = POLLIN};
    struct tunnel_message m;
    unsigned stored_nodes = 0;
    int fd;

    while (poll(&input, 1, -1) == 1 &&
           tunnel_message_receive(STDIN_FILENO, &m, &fd) == 0) {
        if (m.type == TUNNEL_MSG_NODES) {
            stored_nodes = m.nodes.count;
        } else if (m.type == TUNNEL_MSG_OFFER) {
            m.type = TUNNEL_MSG_PLACE;
            m.place[0] = m.secret[0];
            tunnel_message_send(STDIN_FILENO, &m, -1);
        } else if (m.type == TUNNEL_MSG_CALL || m.type == TUNNEL_MSG_PUBLISH ||
                   m.type == TUNNEL_MSG_PUNCH) {
            answer(part, &m, stored_nodes);
        }
    }
    return EXIT_SUCCESS;
}

/* ---- Its parent ---- */

struct parent {
    struct loop *loop;
    struct tunnel *tunnel;
    struct timer *timer;
    struct tunnel_publication *publication;
    struct tunnel_result result;
    struct tunnel_call *meeting;
    unsigned streams, places;
};

static void on_done(void *arg, const struct tunnel_result *result)
{
    struct parent *p = arg;

    p->result = *result;
    loop_stop(p->loop);
}

static void on_state(void *arg)
{
    const struct parent *p = arg;

    loop_stop(p->loop);
}

static void on_stream(void *arg, int fd, const char *address)
{
    struct parent *p = arg;

    assert_string_equal(address, PUBLIC);
    p->streams++;
    close(fd);
}

/* Ends the loop once this process has no child left. */
static void await_no_child(void *arg)
{
    const struct parent *p = arg;
    siginfo_t info;

    if (waitid(P_ALL, 0, &info, WEXITED | WNOHANG | WNOWAIT) != 0) {
        loop_stop(p->loop);
    } else {
        timer_start(p->timer, 5);
    }
}

static void begin(struct parent *p, const char *part, const char *dir)
{
    *p = (struct parent){.loop = loop_new()};
    p->tunnel = tunnel_new(p->loop, part, dir);
    p->timer = timer_new(p->loop, await_no_child, p);
}

static void end(struct parent *p)
{
    tunnel_withdraw(p->publication);
    tunnel_free(p->tunnel);
    timer_free(p->timer);
    loop_free(p->loop);
}

static enum tunnel_failure call(struct parent *p, const char *name)
{
    static const struct tunnel_caller caller = {.on_done = on_done};

    tunnel_call(p->tunnel, name, pin, 0, &caller, p);
    loop_run(p->loop, "test");
    return p->result.failure;
}

static const struct tunnel_state *publish(struct parent *p)
{
    static const struct tunnel_listener listener = {.on_state = on_state,
                                                    .on_stream = on_stream};

    p->publication = tunnel_publish(p->tunnel, NAME, pin, &listener, p);
    loop_run(p->loop, "test");
    return tunnel_state(p->publication);
}

static void is_name_only_for_sixteen_letters(void **state)
{
    static const char *const others[] = {
        "",
        ".dht.invalid",
        "abcdefgh234567y.dht.invalid",
        "abcdefgh234567yzz.dht.invalid",
        "abcdefgh134567yz.dht.invalid",
        "abcdefgh234567yz.dht.invalie",
        "abcdefgh234567yz.dht.invalid:16666",
    };
    char first[TUNNEL_NAME_SIZE], second[TUNNEL_NAME_SIZE];

    (void)state;
    tunnel_name_new(first);
    tunnel_name_new(second);
    assert_true(tunnel_is_name(first));
    assert_string_not_equal(first, second);
    assert_true(tunnel_is_name("ABCDEFGH234567YZ.DHT.Invalid"));
    for (size_t i = 0; i < sizeof others / sizeof *others; i++) {
        assert_false(tunnel_is_name(others[i]));
    }
}

static void secret_needs_pin_and_letters(void **state)
{
    uint8_t secret[TUNNEL_SECRET_SIZE], other[TUNNEL_SECRET_SIZE];

    (void)state;
    tunnel_secret(NAME, pin, secret);
    tunnel_secret("ABCDEFGH234567YZ.dht.invalid", pin, other);
    assert_memory_equal(secret, other, sizeof secret);
    tunnel_secret("abcdefgh234567yy.dht.invalid", pin, other);
    assert_memory_not_equal(secret, other, sizeof secret);
    tunnel_secret(NAME, (const uint8_t[TUNNEL_HALF_PIN]){1, 2, 3, [15] = 1},
                  other);
    assert_memory_not_equal(secret, other, sizeof secret);
}

static void setting_is_a_switch_or_a_list(void **state)
{
    struct contact nodes[TUNNEL_FIRST_NODES_MAX];

    (void)state;
    assert_true(tunnel_setting_is_on("on"));
    assert_false(tunnel_setting_is_on("off"));
    assert_true(tunnel_setting_is_always("Always"));
    assert_true(tunnel_setting_is_always("always, a:1"));
    assert_int_equal(tunnel_setting_nodes("always, a:1", nodes), 1);
    assert_false(tunnel_setting_is_always("always.example:1"));
    assert_false(tunnel_setting_is_on("always,off"));
    assert_false(tunnel_setting_is_on(NULL));
    assert_false(tunnel_setting_is_on(""));
    assert_int_equal(tunnel_setting_check("off", NULL), 0);
    assert_int_equal(tunnel_setting_check("a:1,b", NULL), P2P_EINVAL);
    assert_int_equal(tunnel_setting_nodes("a.example:1, 11.0.0.1:2", nodes), 2);
    assert_string_equal(nodes[1].host, "11.0.0.1");
    assert_false(tunnel_setting_is_on("a:1,a:2,a:3,a:4,a:5,a:6,a:7,a:8,a:9,"
                                      "b:1,b:2,b:3,b:4,b:5,b:6,b:7,b:8"));
}

static void call_gives_a_stream_and_the_idle_helper_ends(void **state)
{
    struct parent p;
    char byte;

    (void)state;
    begin(&p, "honest:1", NULL);
    assert_int_equal(call(&p, "short.dht.invalid"), TUNNEL_NO_RECORD);
    assert_int_equal(call(&p, NAME), TUNNEL_OK);
    assert_string_equal(p.result.address, PUBLIC);
    assert_true(carried_has(p.result.fd));
    assert_true(fcntl(p.result.fd, F_GETFL) & O_NONBLOCK);
    assert_int_equal(read(p.result.fd, &byte, 1), 1);
    close(p.result.fd);
    timer_start(p.timer, 0);
    loop_run(p.loop, "test");
    assert_int_equal(call(&p, NAME), TUNNEL_OK);
    close(p.result.fd);
    end(&p);
}

static void call_fails_with_a_helper_that_breaks_the_rules(void **state)
{
    static const char *const parts[] = {"private:1", "file:1", "short:1",
                                        "dies:1"};
    struct parent p;

    (void)state;
    for (size_t i = 0; i < sizeof parts / sizeof *parts; i++) {
        begin(&p, parts[i], NULL);
        assert_int_equal(call(&p, NAME), TUNNEL_NO_HELPER);
        assert_int_equal(p.result.fd, -1);
        end(&p);
    }
}

static void on_place(void *arg, const uint8_t place[TUNNEL_PLACE_SIZE])
{
    struct parent *p = arg;

    assert_int_equal(place[0], 7);
    p->places++;
    tunnel_punch(p->meeting, place);
}

/* A next helper would be elsewhere than the other side was told. */
static void meet_gives_a_stream_or_ends_with_its_helper(void **state)
{
    static const struct tunnel_caller caller = {.on_done = on_done};
    static const uint8_t secret[TUNNEL_SECRET_SIZE] = {7};
    struct parent p;

    (void)state;
    for (int dies = 0; dies < 2; dies++) {
        begin(&p, dies ? "dies:1" : "honest:1", NULL);
        p.meeting = tunnel_meet(p.tunnel, secret, NULL, on_place, &caller, &p);
        loop_run(p.loop, "test");
        assert_int_equal(p.places, 1);
        assert_int_equal(p.result.failure, dies ? TUNNEL_NO_HELPER : TUNNEL_OK);
        fd_close(p.result.fd);
        end(&p);
    }
}

static void publish_takes_no_caller_from_a_private_address(void **state)
{
    struct parent p;

    (void)state;
    begin(&p, "private:1", NULL);
    assert_int_equal(publish(&p)->failure, TUNNEL_NO_HELPER);
    assert_int_equal(p.streams, 0);
    end(&p);
}

/* The played helper tells as `answered` how many stored nodes it was given. */
static void publish_keeps_nodes_for_the_same_setting(void **state)
{
    static const struct {
        const char *setting;
        unsigned nodes;
    } runs[] = {{"honest:1", 0}, {"honest:1", 1}, {"other:1", 0}};
    char dir[] = "/tmp/p2p-test.XXXXXX";
    char *file = mem_join(mkdtemp(dir), NODEFILE_NAME);
    struct parent p;

    (void)state;
    for (size_t i = 0; i < sizeof runs / sizeof *runs; i++) {
        begin(&p, runs[i].setting, dir);
        assert_int_equal(publish(&p)->stored, 16);
        assert_int_equal(tunnel_state(p.publication)->answered, runs[i].nodes);
        assert_int_equal(p.streams, 1);
        end(&p);
    }
    assert_int_equal(unlink(file), 0);
    assert_int_equal(rmdir(dir), 0);
    free(file);
}

static void nodefile_read_leaves_out_what_is_not_public(void **state)
{
    static const char text[] = "on\n10.0.0.1:6881\nnonsense\n11.0.0.1:6881\n"
                               "[2a00::1]:6881\n11.0.0.";
    char file[] = "/tmp/p2p-test.XXXXXX";
    const int fd = mkstemp(file);
    struct tunnel_nodes nodes;

    (void)state;
    assert_int_equal(fd_write_all(fd, text, strlen(text)), 0);
    nodefile_read(file, "on", &nodes);
    assert_int_equal(nodes.count, 1);
    assert_int_equal(nodes.list[0].ip[0], 11);
    close(fd);
    unlink(file);
}

static void call_and_publish_without_the_library(void **state)
{
    struct parent p;

    (void)state;
    begin(&p, "on", NULL);
    assert_int_equal(call(&p, NAME), TUNNEL_UNSUPPORTED);
    assert_int_equal(publish(&p)->failure, TUNNEL_UNSUPPORTED);
    end(&p);
}

int main(int argc, char **argv)
{
    const struct CMUnitTest always[] = {
        cmocka_unit_test(is_name_only_for_sixteen_letters),
        cmocka_unit_test(secret_needs_pin_and_letters),
        cmocka_unit_test(setting_is_a_switch_or_a_list),
        cmocka_unit_test(nodefile_read_leaves_out_what_is_not_public),
    };
    const struct CMUnitTest with[] = {
        cmocka_unit_test(call_gives_a_stream_and_the_idle_helper_ends),
        cmocka_unit_test(call_fails_with_a_helper_that_breaks_the_rules),
        cmocka_unit_test(meet_gives_a_stream_or_ends_with_its_helper),
        cmocka_unit_test(publish_takes_no_caller_from_a_private_address),
        cmocka_unit_test(publish_keeps_nodes_for_the_same_setting),
    };
    const struct CMUnitTest without[] = {
        cmocka_unit_test(call_and_publish_without_the_library),
    };

    if (argc == 2 && strcmp(argv[0], TUNNEL_PROGRAM) == 0) {
        _exit(play_helper(argv[1]));
    }
    return cmocka_run_group_tests(always, NULL, NULL) +
           (tunnel_is_supported()
                ? cmocka_run_group_tests(with, NULL, NULL)
                : cmocka_run_group_tests(without, NULL, NULL));
}

/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "engine/local/store/content.h"
#include "engine/peers/peer/hashes.h"
#include "engine/peers/peer/runpool.h"
#include "engine/peers/peer/upload.h"
#include "lib/swarmlab.h"
#include "lib/tcppair.h"
#include "net/conn.h"
#include "util/clock.h"
#include "wire/manifest.h"
#include "wire/peermsg.h"

enum {
    PIECE = 64 * 1024,
    ASKED = 500,     /* blocks */
    ON_THE_WAY = 24, /* blocks that a cancel may come too late for */
};

/* Somebody who takes what is sent. */
struct taker {
    struct runpool *pool;
    struct hashes *hashes;
    struct upload *upload;
    struct conn *conn;
    int fd, giver_fd;
    size_t got;
    bool is_open;
};

static void on_open(void *arg)
{
    ((struct taker *)arg)->is_open = true;
}

static void on_readable(void *arg)
{
    (void)arg;
}

static void on_drained(void *arg)
{
    upload_pump(((struct taker *)arg)->upload);
}

static void on_close(void *arg, int code, const char *why)
{
    (void)arg;
    (void)code;
    fail_msg("closed: %s", why);
}

static const struct conn_ops conn_calls = {
    .on_open = on_open,
    .on_readable = on_readable,
    .on_drained = on_drained,
    .on_close = on_close,
};

static void on_sent(void *arg, size_t bytes)
{
    (void)arg;
    (void)bytes;
}

static const struct upload_ops upload_calls = {.on_sent = on_sent};

static bool is_open(void *arg)
{
    return ((struct taker *)arg)->is_open;
}

/* Reads up to `most` bytes. */
static void take(struct taker *t, size_t most)
{
    uint8_t bytes[PIECE];
    ssize_t n = recv(t->fd, bytes, most, 0);

    t->got += n > 0 ? (size_t)n : 0;
}

/* The line takes 200 KB/s. */
static bool has_read_a_while(void *arg)
{
    struct taker *t = arg;

    take(t, 4096);
    clock_freeze(clock_now_us() + 20000, clock_wall());
    return t->got > (size_t)ASKED / 2 * PEERMSG_BLOCK;
}

static bool has_read_two_runs(void *arg)
{
    struct taker *t = arg;

    take(t, PIECE);
    clock_freeze(clock_now_us() + 1000, clock_wall());
    return t->got > (size_t)2 * RUN_BYTES;
}

/* `t` has asked for all blocks. */
static void start(struct lab *l, struct taker *t)
{
    const struct lab_file files[] = {{"data", (uint64_t)ASKED * PEERMSG_BLOCK},
                                     {NULL, 0}};
    struct conn_setup conn = {.loop = l->loop, .ops = &conn_calls, .arg = t};
    struct upload_setup setup = {
        .loop = l->loop, .port = l->port, .fast = true, .ops = &upload_calls};
    int fds[2], room = PIECE;

    lab_item(l, files, false, PIECE);
    setup.content = lab_node(l, "sara", NULL, true)->content;
    tcppair_make(fds);
    t->fd = fds[1];
    t->giver_fd = fds[0];
    setsockopt(t->fd, SOL_SOCKET, SO_RCVBUF, &room, sizeof room);
    conn.fd = fds[0];
    t->conn = conn_new(&conn);
    assert_true(lab_run(l, is_open, t, 10000));
    t->pool = runpool_new();
    t->hashes = hashes_new(setup.content);
    setup.conn = t->conn;
    setup.pool = t->pool;
    setup.hashes = t->hashes;
    t->upload = upload_new(&setup);
    upload_set_choked(t->upload, false);
    for (uint32_t i = 0; i < ASKED; i++) {
        assert_int_equal(upload_request(t->upload, i / 4, i % 4 * PEERMSG_BLOCK,
                                        PEERMSG_BLOCK, clock_now_ms()),
                         0);
    }
}

static void stop_taker(struct taker *t)
{
    upload_stop(t->upload);
    conn_free(t->conn);
    upload_free(t->upload);
    hashes_unref(t->hashes);
    runpool_free(t->pool);
    close(t->fd);
}

/* Little waits in the connection of a slow taker, so that what it asked for can
 * still be canceled. */
static void upload_keeps_little_on_the_way(void **state)
{
    struct lab *l = lab_new();
    struct taker t = {0};

    (void)state;
    start(l, &t);
    upload_pump(t.upload);
    assert_true(lab_run(l, has_read_a_while, &t, 600000));
    clock_thaw();
    assert_in_range(ASKED - upload_waiting(t.upload) - t.got / PEERMSG_BLOCK, 0,
                    ON_THE_WAY);
    stop_taker(&t);
    lab_free(l);
}

/* A fast line is known by what it took, not only after a while. */
static void upload_fills_a_fast_line_at_once(void **state)
{
    struct lab *l = lab_new();
    struct taker t = {0};
    unsigned unsent = 0;
    socklen_t size = sizeof unsent;

    (void)state;
    start(l, &t);
    upload_pump(t.upload);
    assert_true(lab_run(l, has_read_two_runs, &t, 10000));
    clock_thaw();
    assert_int_equal(
        getsockopt(t.giver_fd, IPPROTO_TCP, TCP_NOTSENT_LOWAT, &unsent, &size),
        0);
    assert_int_equal(unsent, 0); /* no limit */
    stop_taker(&t);
    lab_free(l);
}

static bool has_sent_all(void *arg)
{
    struct taker *t = arg;

    take(t, PIECE);
    return upload_is_idle(t->upload);
}

/* More of them fit in a run than in one read. */
static void upload_serves_many_short_adjacent_blocks(void **state)
{
    enum { SHORT = 100, COUNT = 3 * RUN_PARTS };
    struct lab *l = lab_new();
    struct taker t = {0};

    (void)state;
    start(l, &t);
    upload_pump(t.upload);
    assert_true(lab_run(l, has_sent_all, &t, 600000));
    for (uint32_t i = 0; i < COUNT; i++) {
        assert_int_equal(
            upload_request(t.upload, 0, i * SHORT, SHORT, clock_now_ms()), 0);
    }
    assert_int_equal(upload_waiting_bytes(t.upload), COUNT * SHORT);
    upload_pump(t.upload);
    assert_true(lab_run(l, has_sent_all, &t, 600000));
    assert_int_equal(upload_waiting_bytes(t.upload), 0);
    assert_int_equal(upload_total(t.upload),
                     ASKED * PEERMSG_BLOCK + COUNT * SHORT);
    stop_taker(&t);
    lab_free(l);
}

static bool is_queued(struct taker *t, uint32_t piece, uint32_t begin,
                      uint32_t length)
{
    const size_t before = upload_waiting(t->upload);

    assert_int_equal(
        upload_request(t->upload, piece, begin, length, clock_now_ms()), 0);
    return upload_waiting(t->upload) > before;
}

static void upload_request_must_lie_within_a_piece(void **state)
{
    enum { LAST_BLOCK = PIECE - PEERMSG_BLOCK, PIECES = ASKED / 4 };
    struct lab *l = lab_new();
    struct taker t = {0};

    (void)state;
    start(l, &t);
    upload_pump(t.upload);
    assert_true(lab_run(l, has_sent_all, &t, 600000));
    assert_true(is_queued(&t, 0, LAST_BLOCK, PEERMSG_BLOCK));
    assert_false(is_queued(&t, 0, LAST_BLOCK + 1, PEERMSG_BLOCK));
    assert_true(is_queued(&t, 0, PIECE - 1, 1));
    assert_false(is_queued(&t, 0, PIECE - 1, 2));
    assert_false(is_queued(&t, 0, PIECE, 1));
    assert_false(is_queued(&t, 0, UINT32_MAX, 2));
    assert_false(is_queued(&t, 0, 0, 0));
    assert_false(is_queued(&t, 0, 0, PEERMSG_BLOCK + 1));
    assert_false(is_queued(&t, PIECES, 0, 1));
    stop_taker(&t);
    lab_free(l);
}

struct answer_gate {
    bool is_open;
    unsigned answers;
};

static unsigned allow_all(void *arg, unsigned blocks)
{
    (void)arg;
    return blocks;
}

static bool may_answer(void *gate)
{
    return ((struct answer_gate *)gate)->is_open;
}

static void on_answer(void *gate, size_t bytes, int64_t work_us)
{
    assert_true(bytes > PIECE / PEERMSG_BLOCK * MANIFEST_HASH && work_us >= 0);
    ((struct answer_gate *)gate)->answers++;
}

/* The upload's own time stands still, so no rate could let the answers go. */
static void upload_hash_request_waits_only_for_the_gate(void **state)
{
    enum { ROUNDS = 100 };
    static const struct upload_gate calls = {allow_all, on_sent, on_sent,
                                             may_answer, on_answer};
    struct lab *l = lab_new();
    struct answer_gate gate = {0};
    struct peermsg_hash_request r;
    struct taker t = {0};

    (void)state;
    start(l, &t);
    upload_set_gate(t.upload, &calls, &gate);
    hashes_request(l->manifest, 1, 0, &r);
    for (unsigned round = 0; round < ROUNDS; round++) {
        gate.is_open = false;
        for (unsigned i = 0; i < UPLOAD_HASH_QUEUE; i++) {
            assert_int_equal(upload_hash_request(t.upload, &r, 0), 0);
        }
        assert_int_equal(gate.answers, round * UPLOAD_HASH_QUEUE);
        gate.is_open = true;
        upload_pump(t.upload);
        assert_true(lab_run(l, has_sent_all, &t, 600000));
    }
    assert_int_equal(gate.answers, ROUNDS * UPLOAD_HASH_QUEUE);
    stop_taker(&t);
    lab_free(l);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(upload_keeps_little_on_the_way),
        cmocka_unit_test(upload_fills_a_fast_line_at_once),
        cmocka_unit_test(upload_serves_many_short_adjacent_blocks),
        cmocka_unit_test(upload_request_must_lie_within_a_piece),
        cmocka_unit_test(upload_hash_request_waits_only_for_the_gate),
    };

    return cmocka_run_group_tests_name("engine/upload", tests, NULL, NULL);
}

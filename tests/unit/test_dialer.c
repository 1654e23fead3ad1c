/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>
#include <string.h>

#include "engine/local/index/index.h"
#include "engine/peers/member/membership.h"
#include "engine/peers/server/server.h"
#include "engine/peers/trunk/dialer.h"
#include "lib/swarmlab.h"
#include "msgq/rows.h"
#include "engine/peers/policy/book.h"
#include "engine/peers/swarm/swarm_dial.h"
#include "engine/peers/swarm/swarm_parts.h"
#include "net/conn.h"
#include "net/dial.h"
#include "net/loop.h"
#include "net/timeout.h"
#include "util/err.h"
#include "wire/manifest.h"
#include "wire/peermsg.h"

enum { MIB = 1024 * 1024, LIMIT_MS = 60000, ITEMS = 20 };

/* A meeting or a relay, which comes about when the test says so. */
struct ask {
    dialer_helped_cb cb; /* NULL: not asked for */
    void *arg;
};

struct scene {
    struct lab *lab;
    struct lab_node *lena, *sara;
    struct dialer *dialer; /* lena's */
    struct endpoint to;    /* sara */
    struct ask asks[RUNGS];
    unsigned waiting, failed; /* wishes */
    enum way_kind way;        /* of the last one */
    struct index *index;      /* of the server; may be NULL */
    struct conn *held[SERVER_WAITING_EACH + 1];
    unsigned held_count;
    bool has_udp;
};

static void *on_ask(void *arg, enum rung r, const char *group, const char *key,
                    dialer_helped_cb cb, void *cb_arg)
{
    struct scene *s = arg;

    assert_string_equal(group, "lab");
    assert_string_equal(key, s->to.key);
    s->asks[r] = (struct ask){cb, cb_arg};
    return &s->asks[r];
}

static void on_cancel(void *ask)
{
    ((struct ask *)ask)->cb = NULL;
}

static bool is_hard(void *arg, const char *group, const struct endpoint *p)
{
    (void)arg;
    (void)group;
    return p->callable == CALLABLE_STRICT;
}

static bool is_local(void *arg, const char *group)
{
    (void)arg;
    (void)group;
    return true;
}

static bool has_udp(void *arg, const char *group)
{
    const struct scene *s = arg;

    (void)group;
    return s->has_udp;
}

static bool is_asked(void *ask)
{
    return ((struct ask *)ask)->cb != NULL;
}

static void answer(void *ask, int fd, const char *why)
{
    struct ask a = *(struct ask *)ask;

    (void)why;
    on_cancel(ask);
    a.cb(a.arg, fd, "carol");
}

/* It leads to this node; NULL: it fails. */
static void grant(struct scene *s, enum rung r, const struct lab_node *to)
{
    assert_true(lab_run(s->lab, is_asked, &s->asks[r], LIMIT_MS));
    if (to == NULL) {
        answer(&s->asks[r], P2P_ECONNECT, NULL);
    } else {
        (void)dial_start(s->lab->loop, "127.0.0.1", to->port, NULL, answer,
                         &s->asks[r]);
    }
}

static void scene_open(struct scene *s, uint64_t size, bool is_single)
{
    static const struct dialer_help help = {on_ask, on_cancel, is_hard,
                                            is_local, has_udp};
    const struct lab_file files[] = {{"data.bin", size}, {NULL, 0}};

    *s = (struct scene){.lab = lab_new()};
    lab_item(s->lab, files, false, 65536);
    s->sara = lab_node(s->lab, "sara", NULL, true);
    s->sara->is_single = is_single;
    s->lena = lab_node(s->lab, "lena", NULL, false);
    s->dialer = dialer_new(
        &(struct dialer_setup){s->lab->loop, NULL, s->lena->peer_id, &help, s});
    s->lena->dialer = s->dialer;
    lab_start(s->sara, false);
    lab_start(s->lena, true);
    s->to = lab_endpoint(s->sara);
}

static void hide_sara(struct scene *s)
{
    s->to.count = 0;
    s->to.callable = CALLABLE_STRICT;
}

static void scene_close(struct scene *s)
{
    lab_stop(s->lena);
    dialer_free(s->dialer);
    lab_free(s->lab);
}

static void on_conn(void *arg, struct conn *c)
{
    struct scene *s = arg;

    s->waiting--;
    s->way = conn_way(c)->kind;
    conn_free(c);
}

static void on_failed(void *arg, bool was_answered)
{
    struct scene *s = arg;

    (void)was_answered;
    s->waiting--;
    s->failed++;
}

static void want(struct scene *s, const uint8_t hash[32])
{
    static const struct dialer_wish_ops ops = {on_conn, on_failed, NULL};

    s->waiting++;
    (void)dialer_want(s->dialer, s->lena->membership, hash, &s->to, &ops, s);
}

static void want_many(struct scene *s)
{
    for (uint8_t i = 0; i < ITEMS; i++) {
        want(s, (const uint8_t[32]){i});
    }
}

static bool is_answered(void *scene)
{
    return ((struct scene *)scene)->waiting == 0;
}

static void expect(struct scene *s, enum way_kind way, uint64_t handshakes)
{
    assert_true(lab_run(s->lab, is_answered, s, LIMIT_MS));
    assert_int_equal(s->failed, 0);
    assert_int_equal(s->way, way);
    assert_int_equal(dialer_counts(s->dialer).handshakes, handshakes);
}

static void dialer_shakes_hands_once_or_for_each(void **state)
{
    struct scene s;

    (void)state;
    for (int is_single = 0; is_single < 2; is_single++) {
        scene_open(&s, 1, is_single);
        want_many(&s);
        expect(&s, WAY_LAN, is_single ? ITEMS : 1);
        scene_close(&s);
    }
}

/* A relay that would answer late is not waited for, so it replaces nothing. */
static void dialer_meets_once(void **state)
{
    struct scene s;

    (void)state;
    scene_open(&s, 1, false);
    hide_sara(&s);
    want_many(&s);
    grant(&s, RUNG_MEET, s.sara);
    assert_true(is_asked(&s.asks[RUNG_RELAY]));
    expect(&s, WAY_MET, 1);
    assert_false(is_asked(&s.asks[RUNG_RELAY]));
    want_many(&s);
    expect(&s, WAY_MET, 1);
    assert_int_equal(dialer_counts(s.dialer).meetings, 1);
    scene_close(&s);
}

static void dialer_refuses_other_member(void **state)
{
    struct scene s;
    const struct lab_node *bert;

    (void)state;
    scene_open(&s, 1, false);
    bert = lab_seeder(s.lab, "bert", NULL);
    hide_sara(&s);
    want_many(&s);
    grant(&s, RUNG_RELAY, NULL);
    grant(&s, RUNG_MEET, bert);
    assert_true(lab_run(s.lab, is_answered, &s, LIMIT_MS));
    assert_int_equal(s.failed, ITEMS);
    scene_close(&s);
}

/* Both see one connection, of the scene's way, and blocks have come by it. */
static bool flows(void *scene)
{
    const struct scene *s = scene;
    const struct row_peer *p;
    struct rows rows;
    bool result;

    rows_init(&rows, ROWS_PEERS);
    swarm_get_peers(s->lena->swarm, &rows);
    swarm_get_peers(s->sara->swarm, &rows);
    result = rows.count == 2;
    for (size_t i = 0; i < rows.count; i++) {
        p = rows_at(&rows, i);
        result = result && p->way == s->way &&
                 p->total_down + p->total_up > 0 &&
                 (p->via != NULL) == (s->way == WAY_RELAY);
    }
    rows_close(&rows);
    return result;
}

static void leave_relay_for(enum rung better)
{
    struct scene s;

    scene_open(&s, 64 * MIB, false);
    s.has_udp = better == RUNG_UDP;
    hide_sara(&s);
    swarm_add_peer(s.lena->swarm, &s.to);
    grant(&s, RUNG_RELAY, s.sara);
    s.way = WAY_RELAY;
    assert_true(lab_run_to_piece(s.lab, flows, &s, LIMIT_MS));
    grant(&s, better, s.sara);
    s.way = WAY_MET;
    assert_true(lab_run_to_piece(s.lab, flows, &s, LIMIT_MS));
    assert_true(lab_run(s.lab, lab_is_complete, s.lena, LIMIT_MS));
    assert_true(lab_is_same(s.lena));
    assert_int_equal(dialer_counts(s.dialer).handshakes, 2);
    scene_close(&s);
}

static void dialer_changes_way_while_data_flows(void **state)
{
    (void)state;
    leave_relay_for(RUNG_MEET);
    leave_relay_for(RUNG_UDP);
}

static bool complaints_are_heard(void *scene)
{
    struct scene *s = scene;

    dialer_complain(s->dialer, s->lena->membership, s->lab->manifest->hash,
                    s->to.key);
    return is_asked(&s->asks[RUNG_RELAY]);
}

static void dialer_learns_from_false_alarm(void **state)
{
    struct scene s;
    int64_t before;

    (void)state;
    scene_open(&s, 1, false);
    hide_sara(&s);
    want_many(&s);
    grant(&s, RUNG_MEET, s.sara);
    expect(&s, WAY_MET, 1);
    assert_true(lab_run(s.lab, complaints_are_heard, &s, LIMIT_MS));
    before = loop_now_ms(s.lab->loop);
    swarm_add_peer(s.lena->swarm, &s.to);
    assert_true(lab_run(s.lab, lab_is_complete, s.lena, LIMIT_MS));
    if (is_asked(&s.asks[RUNG_RELAY])) {
        grant(&s, RUNG_RELAY, NULL);
    }
    assert_true(lab_run(s.lab, complaints_are_heard, &s, LIMIT_MS));
    /* Two spans, since it spoke in the first; each is twice as long now. */
    assert_true(loop_now_ms(s.lab->loop) - before > 3 * DIALER_DOUBT_MS);
    scene_close(&s);
}

/* ---- A real server, with its two threads ------------------------------- */

static void on_incoming(void *node, const uint8_t hash[32], struct conn *c,
                        const uint8_t handshake[68])
{
    (void)hash;
    swarm_add_incoming(((struct lab_node *)node)->swarm, c, handshake);
}

static void open_never(void *node, const uint8_t hash[32])
{
    (void)node;
    (void)hash;
}

static struct server *open_server(struct scene *s, struct lab_node *n,
                                  struct loop *downloader)
{
    static const struct server_ops ops = {.on_incoming = on_incoming,
                                          .on_wanted = open_never};
    struct server_setup setup = {.loop = downloader,
                                 .disk = s->lab->disk,
                                 .host = "127.0.0.1",
                                 .peer_id = n->peer_id,
                                 .index = s->index,
                                 .ops = &ops,
                                 .arg = n};
    struct server *server;

    assert_int_equal(server_new(&setup, &server, NULL), 0);
    s->to = lab_endpoint(n);
    s->to.id[0] = '\0';
    (void)snprintf(s->to.addresses[0], ENDPOINT_ADDRESS, "127.0.0.1:%u",
                   server_port(server));
    return server;
}

static void on_takers(void *scene, struct rows *takers)
{
    (void)takers;
    ((struct scene *)scene)->waiting--;
}

/* When the server has read its letters, make a trunk that names this item. */
static void name_first(struct scene *s, struct server *server,
                       const uint8_t hash[32])
{
    s->waiting++;
    server_ask_takers(server, on_takers, s);
    assert_true(lab_run(s->lab, is_answered, s, LIMIT_MS));
    want(s, hash);
    expect(s, WAY_LAN, 1);
}

static void stop_loop(void *loop, struct rows *takers)
{
    (void)takers;
    loop_stop(loop);
}

/* Also on a trunk that began for an item which is being loaded. */
static void server_gives_while_downloader_stands(void **state)
{
    const uint8_t loading[32] = {1};
    struct loop *downloader = loop_new();
    struct server *server;
    struct scene s;

    (void)state;
    scene_open(&s, 8 * MIB, false);
    server = open_server(&s, s.sara, downloader);
    server_serve(server, s.sara->content, s.sara->membership);
    server_expect(server, loading, s.sara->membership);
    server_ask_takers(server, stop_loop, downloader);
    loop_run(downloader, "test");
    want(&s, loading);
    expect(&s, WAY_LAN, 1);
    swarm_add_peer(s.lena->swarm, &s.to);
    assert_true(lab_run(s.lab, lab_is_complete, s.lena, LIMIT_MS));
    assert_true(lab_is_same(s.lena));
    assert_int_equal(dialer_counts(s.dialer).handshakes, 1);
    server_free(server);
    loop_free(downloader);
    scene_close(&s);
}

/* Dial `to` even from a complete copy, which wants no peers. */
static void dial_from(struct swarm *s, const struct endpoint *to)
{
    swarm_dial_now(s, book_add(s->book, to));
}

/* Bert is called at his server, and loads from who called. */
static void ferry_brings_what_is_loading(void **state)
{
    const struct lab_file files[] = {{"other", 1}, {NULL, 0}};
    struct lab *other = lab_new();
    struct lab_node *bert;
    struct server *server;
    struct scene s;

    (void)state;
    scene_open(&s, 8 * MIB, false);
    s.to = lab_endpoint(s.lena);
    dial_from(s.sara->swarm, &s.to);
    assert_true(lab_run(s.lab, lab_is_complete, s.lena, LIMIT_MS));
    lab_stop(s.sara);
    bert = lab_loader(s.lab, "bert", NULL);
    lab_item(other, files, false, 65536);
    server = open_server(&s, bert, s.lab->loop);
    server_serve(server, lab_node(other, "bert", NULL, true)->content,
                 bert->membership);
    server_expect(server, s.lab->manifest->hash, bert->membership);
    name_first(&s, server, other->manifest->hash);
    dial_from(s.lena->swarm, &s.to);
    assert_true(lab_run(s.lab, lab_is_complete, bert, LIMIT_MS));
    assert_true(lab_is_same(bert));
    assert_int_equal(dialer_counts(s.dialer).handshakes, 1);
    server_free(server);
    scene_close(&s);
    lab_free(other);
}

static bool is_unreached(void *node)
{
    return lab_is_complete(node) ||
           lab_stats(node).reason == SWARM_REASON_UNREACHED;
}

/* A trunk is of one group, on whichever thread the item of another one is. */
static void server_keeps_groups_apart(void **state)
{
    const uint8_t loading[32] = {1};
    struct scene s;

    (void)state;
    for (int is_served = 0; is_served < 2; is_served++) {
        struct membership *other;
        struct server *server;

        scene_open(&s, 1, false);
        other =
            membership_new("other", membership_own_user_id(s.sara->membership),
                           membership_tls(s.sara->membership), s.lab->history);
        server = open_server(&s, s.sara, s.lab->loop);
        server_expect(server, loading, s.sara->membership);
        server_expect(server, s.lab->manifest->hash, other);
        if (is_served) {
            server_serve(server, s.sara->content, other);
        }
        name_first(&s, server, loading);
        endpoint_id(s.sara->peer_id, s.to.id);
        swarm_add_peer(s.lena->swarm, &s.to);
        assert_true(lab_run(s.lab, is_unreached, s.lena, LIMIT_MS));
        assert_int_equal(s.lena->pieces, 0);
        membership_unref(other);
        server_free(server);
        scene_close(&s);
    }
}

static void on_held_event(void *scene)
{
    (void)scene;
}

static void on_held_close(void *scene, int code, const char *why)
{
    (void)code;
    (void)why;
    ((struct scene *)scene)->failed++;
}

static void hold(void *scene, struct conn *c)
{
    static const struct conn_ops ops = {.on_open = on_held_event,
                                        .on_readable = on_held_event,
                                        .on_close = on_held_close};
    struct scene *s = scene;
    struct peermsg_handshake h = {0};
    uint8_t greeting[PEERMSG_HANDSHAKE];

    s->held[s->held_count++] = c;
    conn_set_ops(c, &ops, s);
    memcpy(h.info_hash, s->lab->manifest->hash, sizeof h.info_hash);
    peermsg_write_handshake(&h, greeting);
    conn_write(c, greeting, sizeof greeting);
}

static bool has_failure(void *scene)
{
    return ((struct scene *)scene)->failed > 0;
}

/* Of `count` connections for an item that never opens, one is closed. */
static void wait_in_vain(unsigned count, int64_t seconds)
{
    static const struct dialer_wish_ops ops = {hold, on_failed, NULL};
    const int64_t usual = timeout_ms(TIMEOUT_REQUEST) / 1000;
    const int64_t to_connect = timeout_ms(TIMEOUT_CONNECT) / 1000;
    struct index_row row = {.group = "lab",
                            .group_id = "",
                            .by = "",
                            .name = "",
                            .publisher = "",
                            .directory = "",
                            .file_name = ""};
    struct server *server;
    struct scene s;

    timeout_set(TIMEOUT_REQUEST, seconds);
    timeout_set(TIMEOUT_CONNECT, LIMIT_MS / 1000); /* the caller stays */
    scene_open(&s, 1, false);
    s.index = index_new();
    memcpy(row.hash, s.lab->manifest->hash, sizeof row.hash);
    index_set_offered(s.index, index_put(s.index, &row), true);
    server = open_server(&s, s.sara, s.lab->loop);
    server_set_membership(server, s.sara->membership);
    name_first(&s, server, row.hash);
    for (unsigned i = 0; i < count; i++) {
        (void)dialer_want(s.dialer, s.lena->membership, row.hash, &s.to, &ops,
                          &s);
    }
    assert_true(lab_run(s.lab, has_failure, &s, LIMIT_MS / 4));
    assert_int_equal(s.held_count, count);
    assert_int_equal(s.failed, 1);
    while (s.held_count > 0) {
        conn_free(s.held[--s.held_count]);
    }
    server_free(server);
    index_free(s.index);
    scene_close(&s);
    timeout_set(TIMEOUT_REQUEST, usual);
    timeout_set(TIMEOUT_CONNECT, to_connect);
}

static void server_ends_a_long_wait_for_an_item(void **state)
{
    (void)state;
    wait_in_vain(1, 1);
}

static void server_caps_those_who_wait_for_an_item(void **state)
{
    (void)state;
    wait_in_vain(SERVER_WAITING_EACH + 1, LIMIT_MS / 1000);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(dialer_shakes_hands_once_or_for_each),
        cmocka_unit_test(dialer_meets_once),
        cmocka_unit_test(dialer_refuses_other_member),
        cmocka_unit_test(dialer_changes_way_while_data_flows),
        cmocka_unit_test(dialer_learns_from_false_alarm),
        cmocka_unit_test(server_gives_while_downloader_stands),
        cmocka_unit_test(ferry_brings_what_is_loading),
        cmocka_unit_test(server_keeps_groups_apart),
        cmocka_unit_test(server_ends_a_long_wait_for_an_item),
        cmocka_unit_test(server_caps_those_who_wait_for_an_item),
    };

    return cmocka_run_group_tests_name("engine/dialer", tests, NULL, NULL);
}

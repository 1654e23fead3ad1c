/* SPDX-License-Identifier: MIT */
/* Who is served when more want something than are served at once. */
#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <arpa/inet.h>
#include <netinet/in.h>
#include <sys/socket.h>
#include <unistd.h>

#include "crypto/random.h"
#include "engine/local/store/content.h"
#include "engine/peers/member/membership.h"
#include "engine/peers/peer/hashes.h"
#include "engine/peers/peer/peer.h"
#include "engine/peers/peer/runpool.h"
#include "engine/peers/policy/turns.h"
#include "lib/swarmlab.h"
#include "msgq/rows.h"
#include "net/conn.h"
#include "net/loop.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/hex.h"
#include "wire/manifest.h"

enum {
    PIECE = 64 * 1024,
    PIECES = TURNS_LEAST, /* each who is served is suggested one at first */
    OF_ONE_USER = 8,
    TAKERS = TURNS_LEAST + 5
};

/* Wants the item and never asks for a block, so that it stays. */
struct taker {
    struct crowd *crowd;
    struct peer *peer;
    bool is_up;
    uint64_t free_slots;    /* as it was told */
    bool suggested[PIECES]; /* in its turn */
};

struct crowd {
    struct lab *lab;
    struct lab_node *seeder, *nothing;
    struct hashes *hashes;
    struct runpool *pool;
    struct membership *user;
    struct taker takers[TAKERS];
    unsigned count, served; /* wanted by is_served() */
    unsigned suggested[PIECES];
};

static int on_open(void *arg, struct peer *p, const struct cert *leaf,
                   struct err *e)
{
    (void)arg;
    (void)p;
    (void)leaf;
    (void)e;
    return 0;
}

static int on_handshake(void *arg, struct peer *p, struct err *e)
{
    (void)arg;
    (void)p;
    (void)e;
    return 0;
}

static void on_active(void *arg, struct peer *p)
{
    struct taker *t = arg;

    peer_set_interested(p, true);
    t->is_up = true;
}

static void ignore(void *arg, struct peer *p)
{
    (void)arg;
    (void)p;
}

static void on_suggest(void *arg, struct peer *p, uint32_t piece)
{
    struct taker *t = arg;

    (void)p;
    t->crowd->suggested[piece]++;
    t->suggested[piece] = true;
}

static void on_choke(void *arg, struct peer *p)
{
    struct taker *t = arg;

    if (peer_chokes_us(p)) {
        memset(t->suggested, 0, sizeof t->suggested);
    }
}

static void on_load(void *arg, struct peer *p, const struct peermsg_load *l)
{
    struct taker *t = arg;

    (void)p;
    t->free_slots = l->slots;
}

static void on_closed(void *arg, struct peer *p, int code, const char *why)
{
    (void)arg;
    (void)p;
    fail_msg("closed: %s: %s", err_word(code), why);
}

static int on_history(void *arg, struct peer *p,
                      const struct peermsg_history *h)
{
    (void)arg;
    (void)p;
    (void)h;
    return 0;
}

static const struct peer_ops taker_calls = {
    .on_history = on_history,
    .on_open = on_open,
    .on_handshake = on_handshake,
    .on_active = on_active,
    .on_extended = ignore,
    .on_pieces = ignore,
    .on_choke = on_choke,
    .on_interest = ignore,
    .on_suggest = on_suggest,
    .on_load = on_load,
    .on_turn = ignore,
    .on_closed = on_closed,
};

static int call(uint16_t port)
{
    struct sockaddr_in to = {.sin_family = AF_INET, .sin_port = htons(port)};
    int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);

    to.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    assert_int_equal(connect(fd, (struct sockaddr *)&to, sizeof to), 0);
    assert_int_equal(fd_set_nonblocking(fd), 0);
    return fd;
}

static bool is_up(void *taker)
{
    return ((struct taker *)taker)->is_up;
}

static void set_flag(void *flag)
{
    *(bool *)flag = true;
}

static bool is_set(void *flag)
{
    return *(bool *)flag;
}

static struct conn *shake_hands(const struct crowd *c)
{
    static const struct conn_ops ops = {.on_open = set_flag};
    bool is_open = false;
    char sni[2 * MANIFEST_ID + 1];
    struct conn_setup setup = {.loop = c->lab->loop,
                               .fd = call(c->seeder->port),
                               .tls = membership_tls(c->user),
                               .sni = sni,
                               .ops = &ops,
                               .arg = &is_open};
    struct conn *conn;

    hex_encode(c->lab->manifest->hash, MANIFEST_ID, sni);
    conn = conn_new(&setup);
    assert_true(lab_run(c->lab, is_set, &is_open, 10000));
    return conn;
}

static void add_taker(struct crowd *c)
{
    uint8_t id[PEER_ID];
    struct taker *t = &c->takers[c->count];
    struct peer_setup setup = {.loop = c->lab->loop,
                               .port = c->lab->port,
                               .content = c->nothing->content,
                               .hashes = c->hashes,
                               .pool = c->pool,
                               .own_id = id,
                               .ops = &taker_calls,
                               .arg = t};

    if (c->count % OF_ONE_USER == 0) {
        char name[16];

        (void)snprintf(name, sizeof name, "user%u", c->count);
        membership_unref(c->user);
        c->user = lab_membership(c->lab, name);
    }
    t->crowd = c;
    random_fill(id, sizeof id);
    t->peer = peer_new_outgoing(&setup, shake_hands(c));
    peer_admit(t->peer);
    c->count++;
    assert_true(lab_run(c->lab, is_up, t, 10000));
}

static unsigned count_served(const struct crowd *c)
{
    unsigned count = 0;

    for (unsigned i = 0; i < c->count; i++) {
        count +=
            c->takers[i].peer != NULL && !peer_chokes_us(c->takers[i].peer);
    }
    return count;
}

static bool is_served(void *crowd)
{
    const struct crowd *c = crowd;

    return count_served(c) == c->served;
}

static void crowd_open_empty(struct crowd *c)
{
    const struct lab_file files[] = {{"data.bin", PIECES * PIECE}, {NULL, 0}};

    /* Or the first turns end while the last takers still connect. */
    clock_freeze(clock_now_us(), clock_wall());
    memset(c, 0, sizeof *c);
    c->lab = lab_new();
    lab_item(c->lab, files, false, PIECE);
    c->seeder = lab_seeder(c->lab, "sara", NULL);
    c->nothing = lab_node(c->lab, "nothing", NULL, false);
    c->hashes = hashes_new(c->nothing->content);
    c->pool = runpool_new();
}

static void crowd_open(struct crowd *c)
{
    crowd_open_empty(c);
    while (c->count < TAKERS) {
        add_taker(c);
    }
    c->served = TURNS_LEAST;
    assert_true(lab_run(c->lab, is_served, c, 10000));
}

static void end_taker(struct taker *t)
{
    if (t->peer != NULL) {
        peer_free(t->peer);
        t->peer = NULL;
    }
}

static void crowd_close(struct crowd *c)
{
    for (unsigned i = 0; i < c->count; i++) {
        end_taker(&c->takers[i]);
    }
    membership_unref(c->user);
    hashes_unref(c->hashes);
    runpool_free(c->pool);
    lab_free(c->lab);
    clock_thaw();
}

static bool last_is_served(void *crowd)
{
    const struct crowd *c = crowd;

    return !peer_chokes_us(c->takers[TAKERS - 1].peer) &&
           !peer_chokes_us(c->takers[TAKERS - 2].peer);
}

static bool next_are_served(void *crowd)
{
    const struct crowd *c = crowd;

    return !peer_chokes_us(c->takers[TURNS_LEAST].peer) &&
           !peer_chokes_us(c->takers[TURNS_LEAST + 1].peer);
}

static bool knows_free_slots(void *taker)
{
    clock_freeze(clock_now_us() + 2000, clock_wall());
    return ((struct taker *)taker)->free_slots > 0;
}

/* The place of one who leaves, or wants nothing more, is passed on at once. */
static void member_gets_free_place(void **state)
{
    struct crowd c;

    (void)state;
    crowd_open(&c);
    end_taker(&c.takers[0]);
    peer_set_interested(c.takers[1].peer, false);
    assert_true(lab_run(c.lab, next_are_served, &c, 10000));
    for (unsigned i = 2; i < TAKERS - 2; i++) {
        end_taker(&c.takers[i]);
    }
    assert_true(lab_run(c.lab, last_is_served, &c, 10000));
    c.served = 2;
    assert_true(lab_run(c.lab, is_served, &c, 10000));
    assert_true(lab_run(c.lab, knows_free_slots, &c.takers[TAKERS - 1], 10000));
    crowd_close(&c);
}

static bool last_had_turn(void *crowd)
{
    clock_freeze(clock_now_us() + 20000, clock_wall());
    return last_is_served(crowd);
}

/* While nobody leaves they take turns. */
static void member_gets_a_turn(void **state)
{
    struct crowd c;

    (void)state;
    crowd_open(&c);
    assert_true(lab_run(c.lab, last_had_turn, &c, 60000));
    crowd_close(&c);
}

static bool is_each_suggested_once(void *crowd)
{
    const struct crowd *c = crowd;

    for (unsigned i = 0; i < PIECES; i++) {
        unsigned count = 0;

        for (unsigned k = 0; k < c->count; k++) {
            count += c->takers[k].suggested[i];
        }
        if (count != 1) {
            return false;
        }
    }
    return true;
}

/* The first holder suggests each piece to one of those who are served, so that
 * it does not give any twice before all are out. */
static void member_suggests_each_piece_once(void **state)
{
    struct crowd c;

    (void)state;
    crowd_open(&c);
    assert_true(lab_run(c.lab, is_each_suggested_once, &c, 10000));
    crowd_close(&c);
}

/* Else an album would be given away at once, to whoever came first. */
static void member_suggests_in_one_window_for_all_items(void **state)
{
    struct crowd first, second;

    (void)state;
    crowd_open(&first);
    assert_true(lab_run(first.lab, is_each_suggested_once, &first, 10000));
    crowd_open(&second);
    for (unsigned i = 0; i < PIECES; i++) {
        assert_int_equal(second.suggested[i], 0);
    }
    crowd_close(&first);
    assert_true(lab_run(second.lab, is_each_suggested_once, &second, 10000));
    crowd_close(&second);
}

static bool are_suggested_again(void *crowd)
{
    const struct crowd *c = crowd;
    bool are = true;

    for (unsigned i = 0; i < PIECES; i++) {
        are = are && c->suggested[i] > 1;
    }
    return are;
}

/* What somebody was to bring who left is suggested to others. */
static void member_suggests_again_what_left(void **state)
{
    struct crowd c;

    (void)state;
    crowd_open(&c);
    for (unsigned i = 0; i <= PIECES; i++) {
        end_taker(&c.takers[i]);
    }
    assert_true(lab_run(c.lab, are_suggested_again, &c, 10000));
    crowd_close(&c);
}

/* All but one piece are loaded by those they were suggested to. */
static void load_all_but_one(struct crowd *c)
{
    bool is_slow = true;

    for (unsigned i = 0; i < TAKERS; i++) {
        struct taker *t = &c->takers[i];

        peer_send_pieces(t->peer, content_verified(c->nothing->content));
        for (uint32_t k = 0; k < PIECES; k++) {
            if (t->suggested[k] && !is_slow) {
                peer_send_have(t->peer, k);
            }
            is_slow = is_slow && !t->suggested[k];
        }
    }
}

static bool is_one_suggested_again(void *crowd)
{
    const struct crowd *c = crowd;
    unsigned sum = 0;

    clock_freeze(clock_now_us() + 20000, clock_wall());
    for (unsigned i = 0; i < PIECES; i++) {
        sum += c->suggested[i];
    }
    return sum > PIECES;
}

/* Nobody waits for ever for what a slow taker was to bring. */
static void member_suggests_again_what_is_late(void **state)
{
    struct crowd c;

    (void)state;
    crowd_open(&c);
    load_all_but_one(&c);
    assert_true(lab_run(c.lab, is_one_suggested_again, &c, 60000));
    crowd_close(&c);
}

static bool knows_of_a_piece(void *seeder)
{
    struct rows rows;
    bool knows = false;

    rows_init(&rows, ROWS_PEERS);
    swarm_get_peers(((struct lab_node *)seeder)->swarm, &rows);
    for (size_t i = 0; i < rows.count; i++) {
        knows = knows || rows.peers[i].pieces > 0;
    }
    rows_close(&rows);
    return knows;
}

/* The first holder suggests more when it hears of a piece, so that must not
 * wait for a tick. These takers have none. */
static void member_hears_of_a_piece_at_once(void **state)
{
    struct crowd c;

    (void)state;
    crowd_open(&c);
    for (unsigned i = 0; i < TAKERS; i++) {
        peer_send_pieces(c.takers[i].peer,
                         content_verified(c.nothing->content));
        peer_send_have(c.takers[i].peer, 0);
    }
    assert_true(lab_run(c.lab, knows_of_a_piece, c.seeder, 10000));
    crowd_close(&c);
}

static bool is_unchoked(void *taker)
{
    return !peer_chokes_us(((struct taker *)taker)->peer);
}

/* The only taker would wait for the pieces that were left to the holder. */
static void member_suggests_nothing_beside_a_partial_holder(void **state)
{
    struct crowd c;

    (void)state;
    crowd_open_empty(&c);
    add_taker(&c);
    peer_send_pieces(c.takers[0].peer, content_verified(c.nothing->content));
    peer_set_interested(c.takers[0].peer, false);
    peer_send_have(c.takers[0].peer, 0);
    assert_true(lab_run(c.lab, knows_of_a_piece, c.seeder, 10000));
    add_taker(&c);
    assert_true(lab_run(c.lab, is_unchoked, &c.takers[1], 10000));
    for (unsigned i = 0; i < PIECES; i++) {
        assert_int_equal(c.suggested[i], 0);
    }
    crowd_close(&c);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        /* First, since the line remembers that other items were spread. */
        cmocka_unit_test(member_suggests_nothing_beside_a_partial_holder),
        cmocka_unit_test(member_suggests_in_one_window_for_all_items),
        cmocka_unit_test(member_gets_free_place),
        cmocka_unit_test(member_gets_a_turn),
        cmocka_unit_test(member_hears_of_a_piece_at_once),
        cmocka_unit_test(member_suggests_each_piece_once),
        cmocka_unit_test(member_suggests_again_what_left),
        cmocka_unit_test(member_suggests_again_what_is_late),
    };

    return cmocka_run_group_tests_name("engine/member", tests, NULL, NULL);
}

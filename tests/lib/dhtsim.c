/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tests/lib/dhtsim.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "dht/krpc.h"
#include "util/buf.h"
#include "util/mem.h"
#include "wire/bencode.h"

enum {
    PREFIX_BITS = 20,
    INPUT_BITS = 23, /* that BEP 42 hashes */
    BUCKET = 8,
    HEADERS = 28,      /* of IPv4 and UDP */
    SECURE_NET = 44,   /* to 47 */
    INSECURE_NET = 64, /* to 79 */
    NODE_PORT = 6880,  /* plus BEP 42's r */
    PHANTOM_PORT = 7000,
    PACKETS_MAX = 4096,
    ITEMS_MAX = 256,
    LOGGED = 1024, /* queries of each client */
    METERS = 1 << 14,
    BAN_PACKETS = 50,
    BAN_WINDOW_MS = 10000,
    BAN_MS = 300000,
};

static const struct dht_address router = {{99, 0, 1, 1}, 6881};
static const struct dht_address dead_router = {{99, 0, 2, 1}, 6881};

struct sim_packet {
    int64_t at;
    bool is_reply;
    struct dhtsim_client *client;
    enum dht_socket socket;
    uint16_t port; /* the client's, when it sent the query */
    struct dht_address node;
    struct buf data;
};

struct sim_item {
    uint32_t node;
    struct nodeid target;
    struct krpc_signed record;
};

/* The packets of one IP address at one node. */
struct sim_meter {
    uint8_t ips[8];
    unsigned count;
    int64_t until;
};

struct dhtsim_state {
    struct sim_meter meters[METERS];
    uint64_t draws;
    uint32_t inverse[PREFIX_BITS]; /* the input that flips a bit of the id */
    size_t packet_count, item_count;
    struct sim_packet packets[PACKETS_MAX];
    struct sim_item items[ITEMS_MAX];
    struct {
        int64_t at;
        uint32_t node;
    } log[DHTSIM_CLIENTS][LOGGED];
};

/* A query as its node sees it. */
struct sim_query {
    const struct sim_packet *packet;
    uint32_t node;
    enum dhtsim_kind kind;
    struct bencode arguments, method, transaction;
    struct nodeid target;
    uint64_t token;
};

/* ---- Computed nodes ---- */

static uint64_t mix(const struct dhtsim *s, uint64_t a, uint64_t b)
{
    uint64_t x =
        s->shape.seed + a * 0x9e3779b97f4a7c15 + b * 0xd1b54a32d192ed03;

    x = (x ^ x >> 30) * 0xbf58476d1ce4e5b9;
    x = (x ^ x >> 27) * 0x94d049bb133111eb;
    return x ^ x >> 31;
}

static uint64_t draw(const struct dhtsim *s)
{
    return mix(s, ++s->state->draws, UINT32_MAX);
}

static uint32_t prefix_of(const struct nodeid *id)
{
    return (uint32_t)(id->bytes[0] << 12 | id->bytes[1] << 4 |
                      id->bytes[2] >> 4);
}

static struct dht_address spread(uint32_t input, uint64_t free_bits)
{
    return (struct dht_address){
        {(uint8_t)(SECURE_NET | (input >> 18 & 3)),
         (uint8_t)((free_bits & 0xf0) | (input >> 14 & 15)),
         (uint8_t)((free_bits >> 8 & 0xc0) | (input >> 8 & 63)),
         (uint8_t)input},
        (uint16_t)(NODE_PORT + (input >> 20))};
}

static struct nodeid secure_id(const struct dht_address *a, uint64_t filler)
{
    struct nodeid id = {{0}};

    memcpy(id.bytes + 2, &filler, sizeof filler);
    id.bytes[NODEID_SIZE - 1] = (uint8_t)(a->port & 7);
    nodeid_secure(&id, a->ip);
    return id;
}

static uint32_t forward(uint32_t input)
{
    struct dht_address a = spread(input, 0);
    struct nodeid id = secure_id(&a, 0);

    return prefix_of(&id);
}

/* A CRC is linear, so Gauss finds the address that suits a prefix. */
static void invert(uint32_t inverse[PREFIX_BITS])
{
    uint64_t rows[INPUT_BITS];

    for (int i = 0; i < INPUT_BITS; i++) {
        rows[i] = (uint64_t)1 << (32 + i) | (forward(1u << i) ^ forward(0));
    }
    for (int bit = 0; bit < PREFIX_BITS; bit++) {
        int pivot = bit;
        uint64_t row;

        while (pivot < INPUT_BITS - 1 && !(rows[pivot] >> bit & 1)) {
            pivot++;
        }
        row = rows[pivot];
        assert_true(row >> bit & 1);
        rows[pivot] = rows[bit];
        for (int i = 0; i < INPUT_BITS; i++) {
            rows[i] ^= rows[i] >> bit & 1 ? row : 0;
        }
        rows[bit] = row;
    }
    for (int bit = 0; bit < PREFIX_BITS; bit++) {
        inverse[bit] = (uint32_t)(rows[bit] >> 32);
    }
}

static struct krpc_node secure_node(const struct dhtsim *s, uint32_t prefix,
                                    uint64_t filler)
{
    struct krpc_node node;
    uint32_t input = 0;

    prefix ^= forward(0);
    for (int bit = 0; bit < PREFIX_BITS; bit++) {
        input ^= prefix >> bit & 1 ? s->state->inverse[bit] : 0;
    }
    node.address = spread(input, filler >> 40);
    node.id = secure_id(&node.address, filler);
    return node;
}

static struct krpc_node node_of(const struct dhtsim *s, uint32_t i)
{
    int rest = PREFIX_BITS - s->shape.bits;
    uint32_t prefix = i << rest | (uint32_t)(mix(s, i, 1) % (1u << rest));
    struct krpc_node node = secure_node(s, prefix, mix(s, i, 2));

    if ((int)(mix(s, i >> s->shape.insecure_bits, 3) % 100) <
        s->shape.insecure) {
        node.address =
            (struct dht_address){{(uint8_t)(INSECURE_NET + (i >> 16)),
                                  (uint8_t)(i >> 8), (uint8_t)i, 1},
                                 NODE_PORT};
    }
    return node;
}

struct dht_address dhtsim_address(const struct dhtsim *s, uint32_t index)
{
    return node_of(s, index).address;
}

static bool find_index(const struct dhtsim *s, const struct dht_address *a,
                       uint32_t *i)
{
    struct nodeid id = secure_id(a, 0);
    struct dht_address real;

    *i = prefix_of(&id) >> (PREFIX_BITS - s->shape.bits);
    if ((a->ip[0] & 0xf0) == INSECURE_NET) {
        *i = (uint32_t)((a->ip[0] & 15) << 16 | a->ip[1] << 8 | a->ip[2]);
    }
    real = dhtsim_address(s, *i);
    return dht_address_is_equal(a, &real);
}

static bool is_replaced(const struct dhtsim *s, uint32_t i)
{
    return (int)(mix(s, i, 4) % 100) < s->churn;
}

static enum dhtsim_kind kind_of(const struct dhtsim *s, uint32_t i)
{
    uint64_t chance = mix(s, i, is_replaced(s, i) ? 5 : 6);
    int percent = (int)(chance % 100) - s->shape.silent;

    if (s->forced >= 0) {
        return (enum dhtsim_kind)s->forced;
    }
    if (percent < 0) {
        return DHTSIM_SILENT;
    }
    if (percent < s->shape.lying) {
        return (enum dhtsim_kind)(DHTSIM_PHANTOMS + chance / 100 % 4);
    }
    if (percent < s->shape.lying + s->shape.legacy) {
        return (enum dhtsim_kind)(DHTSIM_ERROR + chance / 100 % 3);
    }
    return DHTSIM_HONEST;
}

/* Entry `k` of the bucket that node `i` has for the target. Silent nodes are
 * as common there as anywhere. */
static uint32_t neighbour(const struct dhtsim *s, uint32_t i,
                          const struct nodeid *target, uint32_t k)
{
    uint32_t goal = prefix_of(target) >> (PREFIX_BITS - s->shape.bits);
    uint32_t size = 1;

    while (size * 2 <= (goal ^ i)) {
        size *= 2;
    }
    if (size < BUCKET) {
        return goal ^ (k < (goal ^ i) ? k : k + 1);
    }
    return (goal & ~(size - 1)) |
           (uint32_t)((mix(s, i, size + 8) + k * (mix(s, i, size + 9) | 1)) %
                      size);
}

static struct nodeid claimed_id(const struct dhtsim *s, uint32_t i,
                                const struct nodeid *target)
{
    struct nodeid id = *target;
    uint64_t filler = mix(s, i, 7);

    /* In every other network the lie is modest enough to be believed. */
    memcpy(id.bytes + (s->shape.seed % 2 == 0 ? 3 : 4), &filler, sizeof filler);
    return id;
}

static struct krpc_node named_node(const struct dhtsim *s,
                                   const struct sim_query *q, uint32_t k)
{
    static const struct dht_address aims[BUCKET] = {
        {{127, 0, 0, 1}, 6881},   {{192, 168, 1, 1}, 6881},
        {{169, 254, 0, 7}, 6881}, {{224, 0, 0, 1}, 6881},
        {{98, 1, 1, 1}, 53},      {{100, 64, 0, 1}, 6881},
        {{97, 1, 1, 1}, 0},       {{97, 1, 1, 2}, 0}};
    uint32_t count = 1u << s->shape.bits, i;
    struct krpc_node node;

    switch (q->kind) {
    case DHTSIM_PHANTOMS:
        node = secure_node(s, prefix_of(&q->target) ^ k / 2, draw(s));
        node.address.port = PHANTOM_PORT;
        return node;
    case DHTSIM_ACCOMPLICE:
        do {
            i = (uint32_t)(draw(s) % count);
        } while (kind_of(s, i) != DHTSIM_ACCOMPLICE);
        return (struct krpc_node){claimed_id(s, i, &q->target),
                                  dhtsim_address(s, i)};
    case DHTSIM_AIMER:
        node = (struct krpc_node){claimed_id(s, k, &q->target), aims[k]};
        if (node.address.port == 0) {
            node.address.port = (uint16_t)(2000 + draw(s) % 60000);
        }
        return node;
    default:
        if (dht_address_is_equal(&q->packet->node, &router)) {
            return node_of(s, (uint32_t)(draw(s) % count));
        }
        return node_of(s, neighbour(s, q->node, &q->target, k));
    }
}

/* ---- Their replies ---- */

static void put_bytes(struct buf *b, const char *key, const void *data,
                      size_t size)
{
    bencode_put_text(b, key);
    bencode_put_string(b, data, size);
}

static void write_address(uint8_t *out, const struct dht_address *a)
{
    memcpy(out, a->ip, 4);
    out[4] = (uint8_t)(a->port >> 8);
    out[5] = (uint8_t)a->port;
}

static void put_nodes(const struct dhtsim *s, const struct sim_query *q,
                      struct buf *b)
{
    uint8_t list[BUCKET][NODEID_SIZE + 6];

    for (uint32_t k = 0; k < BUCKET; k++) {
        struct krpc_node node = named_node(s, q, k);

        memcpy(list[k], node.id.bytes, NODEID_SIZE);
        write_address(list[k] + NODEID_SIZE, &node.address);
    }
    put_bytes(b, "nodes", list, sizeof list);
}

static struct sim_item *find_item(struct dhtsim *s, const struct sim_query *q)
{
    uint32_t node = q->node * 2 + is_replaced(s, q->node);

    for (size_t i = 0; i < s->state->item_count; i++) {
        struct sim_item *item = &s->state->items[i];

        if (item->node == node &&
            memcmp(&item->target, &q->target, sizeof q->target) == 0) {
            return item;
        }
    }
    return NULL;
}

static size_t copy_string(const struct bencode *dict, const char *key,
                          void *out, size_t room)
{
    const uint8_t *text = NULL;
    size_t length = 0;

    assert_true(bencode_find_string(dict, key, &text, &length));
    assert_in_range(length, 0, room);
    memcpy(out, text, length);
    return length;
}

/* The error's code, or 0. */
static int store(struct dhtsim *s, const struct sim_query *q)
{
    const struct bencode *a = &q->arguments;
    struct sim_item *item = find_item(s, q);
    struct krpc_signed r = {.item.size = 0};
    uint64_t token = 0;
    int64_t cas;

    q->packet->client->puts++;
    assert_int_equal(q->packet->socket, DHT_SOCKET_PUT);
    (void)copy_string(a, "token", &token, sizeof token);
    assert_true(token == q->token);
    (void)copy_string(a, "k", r.key, sizeof r.key);
    (void)copy_string(a, "sig", r.signature, sizeof r.signature);
    r.item.size = copy_string(a, "v", r.item.value, sizeof r.item.value);
    assert_true(bencode_find_integer(a, "seq", &r.item.seq));
    if (q->kind != DHTSIM_HONEST) {
        return 0;
    }
    if (item == NULL) {
        assert_in_range(s->state->item_count, 0, ITEMS_MAX - 1);
        s->state->items[s->state->item_count++] = (struct sim_item){
            q->node * 2 + is_replaced(s, q->node), q->target, r};
    } else if (bencode_find_integer(a, "cas", &cas) &&
               cas != item->record.item.seq) {
        return KRPC_CAS_MISMATCH;
    } else if (r.item.seq < item->record.item.seq) {
        return KRPC_OLD_SEQ;
    } else if (r.item.seq > item->record.item.seq) {
        item->record = r;
    }
    return 0;
}

static void put_item(struct dhtsim *s, const struct sim_query *q, struct buf *b)
{
    const struct sim_item *item = find_item(s, q);
    struct krpc_signed r = {.item.seq = DHT_NO_SEQ};
    int64_t known = DHT_NO_SEQ;

    if (q->kind == DHTSIM_FORGER) {
        if (s->state->item_count > 0) {
            r = s->state->items[0].record;
        }
        r.item.seq = INT64_MAX;
    } else if (item != NULL) {
        r = item->record;
    }
    (void)bencode_find_integer(&q->arguments, "seq", &known);
    if (r.item.seq > known) {
        put_bytes(b, "k", r.key, sizeof r.key);
    }
    put_nodes(s, q, b);
    if (r.item.seq != DHT_NO_SEQ) {
        (void)buf_printf(b, "3:seqi%llde", (long long)r.item.seq);
    }
    if (r.item.seq > known) {
        put_bytes(b, "sig", r.signature, sizeof r.signature);
    }
    put_bytes(b, "token", &q->token, sizeof q->token);
    if (r.item.seq > known) {
        put_bytes(b, "v", r.item.value, r.item.size);
    }
}

static bool is_method(const struct sim_query *q, const char *name)
{
    return q->method.length == strlen(name) &&
           memcmp(q->method.text, name, q->method.length) == 0;
}

static void put_response(struct dhtsim *s, const struct sim_query *q,
                         struct buf *b)
{
    const struct dhtsim_client *c = q->packet->client;
    struct dht_address seen = c->outside;
    struct nodeid id = node_of(s, q->node).id;
    uint8_t compact[6];

    seen.port = (uint16_t)(seen.port + q->packet->socket);
    if (q->kind >= DHTSIM_PHANTOMS) {
        seen = (struct dht_address){{96, 6, 6, 6}, 6666};
    } else if (c->random_ports) {
        seen.port = (uint16_t)(2000 + mix(s, q->node, 8) % 60000);
    }
    if (q->kind == DHTSIM_ACCOMPLICE) {
        id = claimed_id(s, q->node, &q->target);
    }
    write_address(compact, &seen);
    if (is_method(q, "find_node") ||
        (int)(mix(s, q->node, 10) % 100) >= s->shape.omit_ip) {
        put_bytes(b, "ip", compact, sizeof compact);
    }
    (void)buf_append_text(b, "1:rd");
    put_bytes(b, "id", id.bytes, NODEID_SIZE);
    if (is_method(q, "get") && q->kind != DHTSIM_NODES_ONLY) {
        put_item(s, q, b);
    } else if (!is_method(q, "put")) {
        put_nodes(s, q, b);
    }
    bencode_put_end(b);
}

static struct buf *post(struct dhtsim *s, struct sim_packet packet)
{
    uint32_t ip;
    int mean = s->shape.round_trip / 2;

    memcpy(&ip, packet.node.ip, sizeof ip);
    packet.at = s->now + mean / 2 + (int64_t)(mix(s, ip, 9) % (uint64_t)mean);
    buf_init(&packet.data, DHT_PACKET_MAX);
    assert_in_range(s->state->packet_count, 0, PACKETS_MAX - 1);
    s->state->packets[s->state->packet_count] = packet;
    return &s->state->packets[s->state->packet_count++].data;
}

static void read_query(const struct sim_packet *p, struct sim_query *q)
{
    struct bencode top;
    int64_t read_only = 0;

    assert_int_equal(
        bencode_parse(buf_head(&p->data), buf_length(&p->data), &top), 0);
    assert_true(bencode_find(&top, "a", &q->arguments));
    assert_true(bencode_find(&top, "q", &q->method));
    assert_true(bencode_find(&top, "t", &q->transaction));
    assert_true(bencode_find_integer(&top, "ro", &read_only) && read_only == 1);
    (void)copy_string(&q->arguments, "id", &p->client->id, NODEID_SIZE);
    (void)copy_string(&q->arguments, "target", &q->target, NODEID_SIZE);
}

static struct sim_meter *meter_of(struct dhtsim *s, const struct sim_packet *p)
{
    struct sim_meter fresh = {.count = 0}, *idle = NULL;
    uint64_t key;

    memcpy(fresh.ips, p->node.ip, 4);
    memcpy(fresh.ips + 4, p->client->outside.ip, 4);
    memcpy(&key, fresh.ips, sizeof key);
    for (uint64_t i = 0; i < BUCKET; i++) {
        struct sim_meter *m = &s->state->meters[mix(s, key, i) % METERS];

        if (memcmp(m->ips, fresh.ips, sizeof m->ips) == 0) {
            return m;
        }
        idle = m->until <= s->now ? m : idle;
    }
    assert_non_null(idle);
    *idle = fresh;
    return idle;
}

static bool is_banned(struct dhtsim *s, const struct sim_packet *p)
{
    struct sim_meter *m = meter_of(s, p);

    if (s->now >= m->until) {
        m->count = 0;
        m->until = s->now + BAN_WINDOW_MS;
    }
    if (++m->count == BAN_PACKETS) {
        m->until = s->now + BAN_MS;
        s->bans++;
    }
    return m->count >= BAN_PACKETS;
}

static void answer(struct dhtsim *s, const struct sim_packet *p)
{
    struct sim_query q = {.packet = p, .kind = DHTSIM_NODES_ONLY};
    struct sim_packet back = *p;
    struct buf *b;
    int error = 0;

    if (!dht_address_is_equal(&p->node, &router)) {
        q.kind = find_index(s, &p->node, &q.node) ? kind_of(s, q.node)
                                                  : DHTSIM_SILENT;
    }
    read_query(p, &q);
    if (q.kind == DHTSIM_SILENT || s->forced == DHTSIM_SILENT ||
        (s->has_bans && is_banned(s, p)) ||
        (int)(draw(s) % 100) < s->shape.loss ||
        (q.kind == DHTSIM_NOTHING && !is_method(&q, "find_node"))) {
        return;
    }
    q.token = mix(s, q.node, (uint64_t)p->port + p->socket);
    if (q.kind == DHTSIM_ERROR && !is_method(&q, "find_node")) {
        error = 204;
    } else if (is_method(&q, "put")) {
        error = store(s, &q);
    }
    back.is_reply = true;
    b = post(s, back);
    bencode_put_begin_dict(b);
    if (error != 0) {
        (void)buf_printf(b, "1:eli%de2:noe", error);
    } else {
        put_response(s, &q, b);
    }
    put_bytes(b, "t", q.transaction.text, q.transaction.length);
    (void)buf_append_text(b, error != 0 ? "1:y1:ee" : "1:y1:re");
}

/* ---- Clients and time ---- */

static void count_flood(struct dhtsim_client *c, const struct dht_address *to)
{
    struct dhtsim *s = c->sim;
    size_t who = (size_t)(c - s->clients), same = 1;
    uint32_t ip;

    memcpy(&ip, to->ip, sizeof ip);
    for (size_t i = 0; i < c->sent && i < LOGGED; i++) {
        same += s->state->log[who][i].node == ip &&
                s->state->log[who][i].at > s->now - 10000;
    }
    s->floods += same >= 50;
    s->state->log[who][c->sent % LOGGED].node = ip;
    s->state->log[who][c->sent % LOGGED].at = s->now;
}

static void on_send(void *user, enum dht_socket socket,
                    const struct dht_address *to, const uint8_t *packet,
                    size_t size)
{
    struct dhtsim_client *c = user;
    struct sim_packet p = {
        .client = c, .socket = socket, .port = c->outside.port, .node = *to};

    count_flood(c, to);
    c->sent++;
    c->bytes += size + HEADERS;
    c->to_victim += to->ip[0] == 97;
    c->to_first += to->ip[0] == router.ip[0];
    c->to_private += to->ip[0] == 98 || to->ip[0] >= 100;
    assert_int_equal(buf_append(post(c->sim, p), packet, size), 0);
}

static void on_outside(void *user)
{
    ((struct dhtsim_client *)user)->outside_changes++;
}

static void on_random(void *user, void *out, size_t size)
{
    for (size_t i = 0; i < size; i++) {
        ((uint8_t *)out)[i] =
            (uint8_t)draw(((struct dhtsim_client *)user)->sim);
    }
}

struct dhtsim_client *dhtsim_client(struct dhtsim *s)
{
    uint8_t n = (uint8_t)s->client_count++;
    struct dhtsim_client *c = &s->clients[n];

    assert_in_range(n, 0, DHTSIM_CLIENTS - 1);
    c->sim = s;
    c->outside = (struct dht_address){{95, 1, n, 7}, (uint16_t)(40000 + 2 * n)};
    c->dht = dht_new(&(struct dht_hooks){on_send, on_outside, on_random, c});
    dht_add_first_node(c->dht, &dead_router, DHT_BUILT_IN);
    dht_add_first_node(c->dht, &router, DHT_BUILT_IN);
    return c;
}

static void deliver(struct dhtsim *s, size_t index)
{
    struct sim_packet p = s->state->packets[index];

    s->state->packets[index] = s->state->packets[--s->state->packet_count];
    s->now = p.at;
    if (p.is_reply) {
        p.client->received++;
        p.client->bytes += buf_length(&p.data) + HEADERS;
        (void)dht_receive(p.client->dht, p.socket, &p.node, buf_head(&p.data),
                          buf_length(&p.data), s->now);
    } else {
        answer(s, &p);
    }
    buf_close(&p.data);
}

bool dhtsim_step(struct dhtsim *s, int64_t until)
{
    const struct sim_packet *packets = s->state->packets;
    int64_t due = until;
    size_t first = 0;

    for (size_t i = 0; i < s->client_count; i++) {
        int64_t own = dht_run(s->clients[i].dht, s->now);

        due = own < due ? own : due;
    }
    if (due == INT64_MAX) {
        return false;
    }
    for (size_t i = 1; i < s->state->packet_count; i++) {
        first = packets[i].at < packets[first].at ? i : first;
    }
    if (s->state->packet_count > 0 && packets[first].at <= due) {
        deliver(s, first);
    } else {
        s->now = due;
    }
    return true;
}

void dhtsim_run(struct dhtsim *s)
{
    while (dhtsim_step(s, INT64_MAX)) {
    }
}

void dhtsim_forget(struct dhtsim *s)
{
    s->state->item_count = 0;
}

struct dhtsim *dhtsim_new(const struct dhtsim_shape *shape)
{
    struct dhtsim *s = mem_calloc(1, sizeof *s);

    s->shape = *shape;
    s->forced = -1;
    s->state = mem_calloc(1, sizeof *s->state);
    invert(s->state->inverse);
    return s;
}

void dhtsim_free(struct dhtsim *s)
{
    for (size_t i = 0; i < s->client_count; i++) {
        dht_free(s->clients[i].dht);
    }
    for (size_t i = 0; i < s->state->packet_count; i++) {
        buf_close(&s->state->packets[i].data);
    }
    free(s->state);
    free(s);
}

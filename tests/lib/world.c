/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "lib/world.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "tracker/state/mutation.h"
#include "tracker/state/plan.h"
#include "tracker/state/registry.h"
#include "util/buf.h"
#include "util/err.h"
#include "util/mem.h"

enum {
    CARGO_BYTES = 400, /* so that items and entries travel beside the log */
    FIRST_INDEX = 7    /* of the state before the cluster */
};

struct world_packet {
    struct world_packet *next;
    int64_t at;
    size_t size;
    uint8_t bytes[];
};

/* A command is known by its time, which counts them. */
static struct {
    void (*first)(struct registry *r);
    struct {
        bool is_known;
        struct mutation *mutation;
        int verdict;
    } entries[WORLD_ENTRIES];
    struct world_command {
        bool is_in_log, was_refused;
    } commands[WORLD_ENTRIES];
    int64_t command_count;
    uint64_t leaders[WORLD_ENTRIES]; /* by term */
    uint64_t ids;
} truth;

struct world world;
struct world_totals world_totals;

static uint64_t draw(void)
{
    uint64_t z = world.dice += UINT64_C(0x9e3779b97f4a7c15);

    z = (z ^ z >> 30) * UINT64_C(0xbf58476d1ce4e5b9);
    z = (z ^ z >> 27) * UINT64_C(0x94d049bb133111eb);
    return z ^ z >> 31;
}

unsigned world_roll(unsigned below)
{
    return (unsigned)(draw() % below);
}

static void show(const struct world_node *n)
{
    const struct raftlog_head *h = &n->disk.head;
    struct replica_status s;

    replica_status(n->replica, &s);
    printf("%s: %s, term %" PRIu64 ", log %" PRIu64 "..%" PRIu64
           ", applied %" PRIu64 ", %s;",
           n->address, s.role, s.term, h->first, h->last, s.applied,
           s.problem != NULL ? s.problem : "ready");
    for (size_t i = 0; i < s.count; i++) {
        printf(" %s %s", s.members[i].address, s.members[i].role);
    }
    putchar('\n');
}

void world_check(bool holds, const char *what)
{
    if (holds) {
        return;
    }
    printf("FAILED: seed %u at %" PRId64 " ms: %s\n", world.seed, world.now,
           what);
    for (int i = 0; i < WORLD_NODES; i++) {
        if (world.nodes[i].replica != NULL) {
            show(&world.nodes[i]);
        }
    }
    exit(EXIT_FAILURE);
}

/* ---- The state ---------------------------------------------------------- */

int world_apply(struct registry *r, const struct mutation *m, uint64_t index)
{
    struct effects effects;
    struct err e;
    int rv = plan_mutation(r, m, index, &effects, &e);

    if (rv == 0) {
        registry_perform(r, &effects);
        effects_shrink(&effects);
    }
    effects_close(&effects);
    return rv;
}

/* Whoever made that state had the one history, so it can be made anew. */
static void load_state(struct world_node *n, uint64_t index)
{
    registry_free(n->registry);
    n->registry = registry_new();
    n->applied = n->stored = index;
    if (index > 0) {
        truth.first(n->registry);
    }
    for (uint64_t i = 0; i <= index; i++) {
        if (truth.entries[i].mutation != NULL &&
            truth.entries[i].verdict == 0) {
            world_apply(n->registry, truth.entries[i].mutation, i);
        }
    }
}

static void compare(uint64_t index, struct mutation *m, int verdict)
{
    const struct mutation *known = truth.entries[index].mutation;

    if (truth.entries[index].is_known) {
        world_check((known == NULL ? 0 : known->time) ==
                        (m == NULL ? 0 : m->time),
                    "one history");
        world_check(truth.entries[index].verdict == verdict, "one verdict");
        mutation_free(m);
        return;
    }
    truth.entries[index].is_known = true;
    truth.entries[index].mutation = m;
    truth.entries[index].verdict = verdict;
    if (m != NULL) {
        world_check(!truth.commands[m->time].is_in_log, "exactly once");
        world_check(!truth.commands[m->time].was_refused, "refused is refused");
        truth.commands[m->time].is_in_log = true;
        world_totals.effects += verdict == 0;
    }
}

static void apply(struct world_node *n, const struct replica_entry *e)
{
    struct mutation *m = NULL;
    int verdict = 0;

    world_check(e->index == MAX(n->applied, FIRST_INDEX + 2) + 1 &&
                    e->index < WORLD_ENTRIES,
                "no entry is left out");
    if (e->data != NULL) {
        world_check(mutation_decode(e->data, e->size, &m, NULL) == 0,
                    "a mutation");
        verdict = world_apply(n->registry, m, e->index);
    }
    if (e->tag != NULL) {
        world_check(m != NULL && e->tag == &truth.commands[m->time],
                    "the answer to its own command");
        world.told = MAX(world.told, e->index);
        world_totals.acknowledged++;
    }
    compare(e->index, m, verdict);
    n->applied = e->index;
    replica_shown(n->replica, e->index);
}

/* ---- Clients ------------------------------------------------------------ */

struct replica *world_touch(struct world_node *n)
{
    if (n->replica == NULL || n->frozen_until > world.now) {
        return NULL;
    }
    replica_set_time(n->replica, world.now);
    n->due = world.now;
    return n->replica;
}

void world_write(struct world_node *n, struct mutation *m)
{
    struct buf b;

    if (world_touch(n) != NULL) {
        m->time = ++truth.command_count;
        world_check(m->time < WORLD_ENTRIES, "room for the command");
        buf_init(&b, PACKET_MAX);
        mutation_encode(m, &b);
        replica_submit(n->replica, buf_head(&b), buf_length(&b),
                       &truth.commands[m->time]);
        buf_close(&b);
    }
}

static void on_lost(void *arg, void *tag, bool was_sent)
{
    struct world_command *c = tag;

    (void)arg;
    c->was_refused = !was_sent;
    world_check(was_sent || !c->is_in_log, "refused is refused");
}

void world_read(struct world_node *n)
{
    if (world_touch(n) != NULL) {
        replica_read(n->replica, mem_dup(&world.told, sizeof(world.told)));
    }
}

static void on_read(void *arg, void *tag, enum replica_reading how)
{
    const struct world_node *n = arg;

    if (how == REPLICA_CURRENT) {
        world_check(n->applied >= *(uint64_t *)tag, "no stale read");
        world.told = MAX(world.told, n->applied);
        world_totals.reads++;
    }
    free(tag);
}

/* ---- The network -------------------------------------------------------- */

static struct world_node *node_at(const char *address)
{
    return &world.nodes[address[0] - 'a'];
}

/* As TCP: a loss holds up what follows, and each further one twice as long. */
static int64_t stall(int64_t *until, int64_t at)
{
    if (at > *until) {
        *until = at;
        for (int ms = 200; ms <= 800 && world_roll(100) < world.stall;
             ms *= 2) {
            *until += ms;
        }
    }
    return *until;
}

static void post(const struct world_node *from, struct world_node *to,
                 const uint8_t *bytes, size_t size, enum packet_lane lane)
{
    struct world_packet *p = mem_alloc(sizeof(*p) + size), **at = &to->inbox;

    p->at = world.now + 1 + world_roll(world.delay_ms);
    if (world_roll(100) < world.late) {
        p->at += world_roll(2000);
    } else if (lane !=
               PACKET_URGENT) { /* in its order, and overtaken by the rest */
        p->at = world.now + world.delay_ms;
    }
    if (world.stall > 0) {
        p->at = stall(&to->stalled_until[from - world.nodes][lane], p->at);
    }
    p->size = size;
    memcpy(p->bytes, bytes, size);
    while (*at != NULL && (*at)->at <= p->at) {
        at = &(*at)->next;
    }
    p->next = *at;
    *at = p;
}

/* What a member promises is on its disk. */
static void overhear(const struct world_node *n, const struct packet *p)
{
    const struct raftlog_head *h = &n->disk.head;

    if (p->kind == PACKET_APPEND) {
        uint64_t *leader = &truth.leaders[p->raft.term];

        world_check(*leader == 0 || *leader == p->from, "one leader in a term");
        world_totals.terms += *leader == 0;
        *leader = p->from;
    } else if (p->kind == PACKET_VOTED && p->raft.is_granted &&
               !p->raft.is_trial) {
        world_check(h->term > p->raft.term ||
                        (h->term == p->raft.term && h->vote == p->to),
                    "a vote is on disk");
    } else if (p->kind == PACKET_APPENDED && p->raft.rejected == 0) {
        world_check(h->term > p->raft.term || h->last >= p->raft.index,
                    "entries are on disk");
    }
}

static void send_bytes(void *arg, const char *address, const uint8_t *bytes,
                       size_t size, enum packet_lane lane)
{
    const struct world_node *from = arg;
    struct world_node *to = node_at(address);
    struct packet p;

    world_check(packet_decode(bytes, size, &p), "a packet");
    overhear(from, &p);
    world_totals.by_hash += p.kind == PACKET_APPEND && p.raft.is_short;
    if (to->is_cut_from[from - world.nodes] || world_roll(100) < world.loss) {
        world_totals.lost++;
        return;
    }
    do {
        post(from, to, bytes, size, lane);
    } while (world_roll(100) < world.twice);
}

static void deliver(struct world_node *n, int64_t until)
{
    while (n->inbox != NULL && n->inbox->at <= until) {
        struct world_packet *one = n->inbox;
        struct packet p;

        n->inbox = one->next;
        if (world_touch(n) != NULL &&
            packet_decode(one->bytes, one->size, &p)) {
            replica_receive(n->replica, &p);
        }
        free(one);
    }
}

/* ---- Disks and images --------------------------------------------------- */

static void copy_rows(struct raftlog *to, const struct raftlog *from,
                      uint64_t last)
{
    while (to->head.last < last) {
        const struct raftlog_row *row = raftlog_row(from, to->head.last + 1);

        world_check(row != NULL, "no gap in a log");
        raftlog_append(to, row->term, row->type, row->data, row->size);
    }
}

static void commit(struct world_node *n)
{
    const struct raftlog_write *w = n->write;
    struct raftlog old = n->disk;

    if (w->head.first == old.head.first &&
        w->head.last - w->count == old.head.last) {
        n->disk.head = w->head;
        n->disk.head.last = old.head.last;
    } else {
        raftlog_init(&n->disk, &w->head);
        copy_rows(&n->disk, &old, w->head.last - w->count);
        raftlog_close(&old);
    }
    for (size_t i = 0; i < w->count; i++) {
        raftlog_append(&n->disk, w->rows[i]->term, w->rows[i]->type,
                       w->rows[i]->data, w->rows[i]->size);
    }
    if (w->has_image) {
        load_state(n, n->image);
        replica_applied(n->replica, n->image);
        world_totals.images++;
    }
    world_check(n->stored >= MIN(n->applied, w->head.snapshot.index),
                "the log keeps what the store lacks");
    n->applied = MAX(n->applied, w->head.snapshot.index);
    n->disk_applied = n->stored = MAX(n->stored, w->head.snapshot.index);
}

static bool try_commit(struct world_node *n)
{
    bool works =
        n->full_until <= world.now &&
        (!n->write->has_image || n->image >= n->write->head.snapshot.index);

    if (works) {
        commit(n);
    }
    n->write = NULL;
    return works;
}

static void begin_write(void *arg, const struct raftlog_write *w)
{
    struct world_node *n = arg;

    n->write = w;
    n->write_at = world.now + world_roll(world.sync_ms);
}

static void fetch(void *arg, const char *address)
{
    struct world_node *n = arg;

    n->source = address == NULL ? NULL : node_at(address);
    n->image_at = world.now + world.image_ms + world_roll(300);
}

static void end_fetch(struct world_node *n)
{
    const struct world_node *from = n->source;

    n->source = NULL;
    n->image = from->stored;
    replica_fetched(world_touch(n), from->replica != NULL &&
                                        !n->is_cut_from[from - world.nodes]);
}

/* ---- Life --------------------------------------------------------------- */

void world_start(struct world_node *n)
{
    static const struct replica_ops ops = {send_bytes, begin_write, fetch,
                                           on_lost, on_read};
    struct replica_setup setup = {.ops = &ops,
                                  .arg = n,
                                  .random = draw(),
                                  .applied = n->disk_applied,
                                  .has_data = n->disk_applied > 0,
                                  .may_found = true,
                                  .cargo_bytes = CARGO_BYTES,
                                  .keep_rows = world.keep,
                                  .keep_bytes = 200 * (uint64_t)world.keep};
    struct raftlog log;

    for (int i = 0, count = 0; i < WORLD_NODES; i++) {
        if (world.nodes[i].exists) {
            setup.seeds[count++] = world.nodes[i].address;
        }
    }
    raftlog_init(&log, &n->disk.head);
    copy_rows(&log, &n->disk, n->disk.head.last);
    load_state(n, n->disk_applied);
    n->replica = replica_new(&setup, &log, world.now);
}

static void stop_node(struct world_node *n)
{
    if (n->replica != NULL) {
        replica_free(n->replica);
    }
    n->replica = NULL;
    n->write = NULL;
    n->frozen_until = 0;
}

/* A write under way may have reached the disk, and so may the state. */
void world_crash(struct world_node *n)
{
    world_totals.crashes += n->replica != NULL;
    world_totals.torn += n->write != NULL;
    if (n->write != NULL && world_roll(2) == 0) {
        try_commit(n);
    }
    if (n->replica != NULL && world_roll(2) == 0) {
        n->disk_applied = n->stored;
    }
    stop_node(n);
}

void world_wipe(struct world_node *n)
{
    struct raftlog_head head = {.id = draw() >> 1 | 1};

    stop_node(n);
    snprintf(n->address, sizeof(n->address), "%c:1",
             'a' + (int)(n - world.nodes));
    memcpy(head.address, n->address, sizeof(n->address));
    raftlog_close(&n->disk);
    raftlog_init(&n->disk, &head);
    n->disk_applied = truth.ids++ == 0 ? FIRST_INDEX : 0;
    n->exists = true;
}

static void run_node(struct world_node *n)
{
    struct replica_entry e;

    if (n->source != NULL && n->image_at <= world.now) {
        end_fetch(n);
    }
    if (n->write != NULL && n->write_at <= world.now) {
        if (n->write->has_image && world.swap_ms > 0 &&
            n->frozen_until < n->write_at) {
            n->frozen_until = world.now + world.swap_ms;
            return;
        }
        replica_written(world_touch(n), try_commit(n));
    }
    while (n->apply_at <= world.now && replica_next(n->replica, &e)) {
        apply(n, &e);
        n->apply_at =
            world.now + (world_roll(8) == 0 ? world_roll(world.sync_ms) : 0);
        n->due = world.now;
    }
    if (n->stored < n->applied && world_roll(20) == 0) {
        n->stored = n->applied;
        replica_applied(world_touch(n), n->stored);
    }
    if (n->due <= world.now) {
        int64_t wait = replica_turn(world_touch(n));

        n->due = world.now + wait;
    }
}

void world_tick(void)
{
    world.now++;
    for (struct world_node *n = world.nodes; n < world.nodes + WORLD_NODES;
         n++) {
        if (n->frozen_until <= world.now) {
            /* A swap ends before the packets of its time are read. */
            if (world.swap_ms == 0 || n->frozen_until < world.now) {
                deliver(n, world.now);
            }
            if (n->replica != NULL) {
                run_node(n);
            }
        }
    }
}

void world_begin(unsigned seed, void (*first)(struct registry *r))
{
    world = (struct world){.seed = seed, .dice = seed};
    memset(&truth, 0, sizeof(truth));
    truth.first = first;
}

void world_end(void)
{
    for (struct world_node *n = world.nodes; n < world.nodes + WORLD_NODES;
         n++) {
        stop_node(n);
        deliver(n, INT64_MAX);
        raftlog_close(&n->disk);
        registry_free(n->registry);
    }
    for (int i = 0; i < WORLD_ENTRIES; i++) {
        mutation_free(truth.entries[i].mutation);
    }
}

/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "lib/world.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "lib/deeds.h"
#include "tracker/state/registry.h"
#include "util/log.h"
#include "util/mem.h"

/* sim_cluster [SEEDS [FIRST]]: all faults at random under clients. world.c sees
 * to one history, exactly once and no stale read. When the faults end, all must
 * become members again, take changes, and have one state with all that was
 * acknowledged. One seed alone shows its log. */
enum { FAULTS_MS = 20000, RECOVERY_MS = 30000, PEOPLE = 3, DEEDS = 8 * PEOPLE };

static struct mutation *beginning[PEOPLE + 1], *deeds[DEEDS];
static struct world_node *doomed; /* the operator is taking it out */
static unsigned long wiped, added, removed;

/* ---- What people do ----------------------------------------------------- */

static struct mutation *about_item(struct mutation *m, int number)
{
    m->name = mem_printf("file%d", number);
    snprintf(m->hash, sizeof(m->hash), "%064d", number);
    record_set_blob(&m->blob, "manifest", 8);
    return m;
}

/* Each depends on what came before it, so the order shows in the state. */
static void prepare_deeds(void)
{
    static const enum mutation_type types[] = {MUTATION_REJECT, MUTATION_LOCK,
                                               MUTATION_UNLOCK};
    struct person *p[PEOPLE] = {person_new("alice"), person_new("bob"),
                                person_new("carol")};
    struct history *h = history_new();
    struct mutation **next = deeds;

    people_create(h, p[0]);
    beginning[PEOPLE] = deed_entries(p[0], h, 0, 1);
    for (int i = 0; i < PEOPLE; i++) {
        beginning[i] = deed_account(p[i], 1);
        *next++ = deed_sign(about_item(deed(MUTATION_PUBLISH, p[0], h, 0), i),
                            p[0], h);
        *next++ = about_item(deed(MUTATION_UNPUBLISH, p[0], h, 0), i);
        *next++ = deed(MUTATION_JOIN, p[i], h, 0);
        *next++ = deed(MUTATION_LEAVE, p[i], h, 0);
        for (size_t k = 0; k < sizeof(types) / sizeof(types[0]); k++) {
            *next = deed(types[k], p[0], h, 0);
            memcpy((*next++)->user_id, p[i]->card.id, RECORD_ID);
        }
        if (i == 1) {
            people_add(h, p[0]->key, p[i], "member");
        }
        *next++ = deed_entries(p[0], h, h->roster->count - 1, 0);
    }
    for (int i = 0; i < PEOPLE; i++) {
        person_free(p[i]);
    }
    history_free(h);
}

static void first_state(struct registry *r)
{
    for (int i = 0; i <= PEOPLE; i++) {
        world_check(world_apply(r, beginning[i], 1) == 0, "the first state");
    }
}

static struct world_node *any_node(void)
{
    return &world.nodes[world_roll(WORLD_NODES)];
}

/* Some operation ids come again, as after a lost answer. */
static void write_some(struct world_node *n)
{
    do {
        unsigned which = world_roll(DEEDS);

        snprintf(deeds[which]->op, RECORD_ID, "%016x%016x", which,
                 world_roll(100));
        world_write(n, deeds[which]);
    } while (world_roll(2) == 0);
}

/* ---- The operator ------------------------------------------------------- */

/* How many there are; 0 while one of them comes or goes. */
static unsigned count_members(void)
{
    unsigned count = 0;

    for (int i = 0; i < WORLD_NODES; i++) {
        const struct world_node *n = &world.nodes[i];

        if (n->exists &&
            (n == doomed || n->disk.head.standing != RAFTLOG_JOINED)) {
            return 0;
        }
        count += n->exists;
    }
    return count;
}

static void change_members(struct world_node *n)
{
    unsigned count = count_members();

    if (!n->exists && count > 0) {
        world_wipe(n);
        added++;
    } else if (n->exists && count >= 3 && world_roll(2) == 0) {
        world_wipe(n);
        wiped++;
    } else if (n->exists && count >= 2) {
        doomed = n;
    }
}

static void look_after(struct world_node *n)
{
    if (n->exists && n->disk.head.standing == RAFTLOG_OUT) {
        world_check(n == doomed, "only who was removed is out");
        world_wipe(n);
        n->exists = false;
        doomed = NULL;
        removed++;
    } else if (n->exists && n->replica == NULL) {
        world_start(n);
    } else if (doomed != NULL && world_touch(n) != NULL) {
        replica_remove(n->replica, doomed->address, NULL);
    }
}

/* ---- Faults ------------------------------------------------------------- */

static void heal(void)
{
    for (int i = 0; i < WORLD_NODES; i++) {
        memset(world.nodes[i].is_cut_from, 0,
               sizeof(world.nodes[i].is_cut_from));
    }
}

/* Some lines stay, in one direction or both. */
static void cut(struct world_node *n)
{
    heal();
    for (int i = 0; i < WORLD_NODES; i++) {
        n->is_cut_from[i] = world_roll(5) != 0;
        world.nodes[i].is_cut_from[n - world.nodes] = world_roll(5) != 0;
    }
}

/* Often the leader. */
static struct world_node *victim(void)
{
    for (int i = 0; i < WORLD_NODES; i++) {
        struct replica_status s;

        if (world.nodes[i].replica != NULL) {
            replica_status(world.nodes[i].replica, &s);
            if (s.is_leader && world_roll(3) == 0) {
                return &world.nodes[i];
            }
        }
    }
    return any_node();
}

static void harm(struct world_node *n)
{
    unsigned which = world_roll(30);

    if (which < 7) {
        world_crash(n);
    } else if (which < 11) {
        cut(n);
    } else if (which < 17) {
        heal();
    } else if (which < 20) {
        n->frozen_until = world.now + world_roll(2000);
    } else if (which < 22) {
        n->full_until = world.now + world_roll(1500);
    } else if (which < 29) {
        change_members(n);
    } else {
        for (int i = 0; i < WORLD_NODES; i++) {
            world_crash(&world.nodes[i]);
        }
    }
}

/* ---- One seed ----------------------------------------------------------- */

static void live(bool has_faults)
{
    if (has_faults && world_roll(400) == 0) {
        harm(victim());
    }
    if (has_faults && world_roll(50) == 0) {
        write_some(any_node());
    }
    if (world_roll(40) == 0) {
        world_read(any_node());
    }
    if (world_roll(100) == 0) {
        look_after(any_node());
    }
    world_tick();
}

static bool is_calm(void)
{
    unsigned count = count_members(), leaders = 0;

    for (int i = 0; i < WORLD_NODES; i++) {
        struct world_node *n = &world.nodes[i];
        struct replica_status s;

        if (!n->exists) {
            continue;
        }
        if (world_touch(n) == NULL || n->full_until > world.now) {
            return false;
        }
        replica_status(n->replica, &s);
        if (s.problem != NULL || !s.is_idle || s.count != count ||
            n->applied != world.told || n->disk.head.last != world.told) {
            return false;
        }
        leaders += s.is_leader;
    }
    return leaders == 1;
}

static void calm_down(void)
{
    do {
        live(false);
        world_check(world.now < FAULTS_MS + RECOVERY_MS,
                    "a leader, and all have all that was acknowledged");
    } while (world.now % 100 != 0 || !is_calm());
}

static void check_end(void)
{
    uint8_t hash[32], first[32];
    bool is_first = true;

    for (int i = 0; i < WORLD_NODES; i++) {
        unsigned long before = world_totals.acknowledged;

        world_write(&world.nodes[i], deeds[0]);
        calm_down();
        world_check(world_totals.acknowledged == before + world.nodes[i].exists,
                    "each takes a change");
    }
    for (int i = 0; i < WORLD_NODES; i++) {
        if (world.nodes[i].exists) {
            registry_hash(world.nodes[i].registry, is_first ? first : hash);
            world_check(is_first || memcmp(first, hash, sizeof(hash)) == 0,
                        "one state");
            is_first = false;
        }
    }
}

static void run_seed(unsigned seed)
{
    world_begin(seed, first_state);
    world.loss = world_roll(3) * world_roll(8);
    world.twice = world_roll(10);
    world.late = world_roll(4);
    world.delay_ms = 1u << world_roll(6);
    world.sync_ms = 2u << world_roll(7);
    world.keep = 8u << world_roll(6);
    for (unsigned i = seed % 2 == 0 ? 3 : 5; i-- > 0;) {
        world_wipe(&world.nodes[i]);
    }
    while (world.now < FAULTS_MS) {
        live(true);
    }
    heal();
    world.loss = world.late = 0;
    calm_down();
    check_end();
    world_end();
}

/* ---- Time-outs that follow the path ------------------------------------- */

static void pass(int64_t ms)
{
    for (int64_t end = world.now + ms; world.now < end;) {
        world_tick();
    }
}

static struct world_node *find_leader(void)
{
    for (int i = 0; i < WORLD_NODES; i++) {
        struct replica_status s;

        if (world.nodes[i].replica != NULL) {
            replica_status(world.nodes[i].replica, &s);
            if (s.is_leader) {
                return &world.nodes[i];
            }
        }
    }
    return NULL;
}

static void write_through_loss(void)
{
    enum { WRITES = 60 };
    struct world_totals before;

    world.stall = 20;
    pass(5000);
    before = world_totals;
    for (int i = 0; i < WRITES; i++) {
        world_write(&world.nodes[i % 3], deeds[0]);
        pass(1000);
    }
    world.stall = 0;
    pass(5000);
    world_check(world_totals.terms - before.terms <= 2,
                "few elections at 20 % loss");
    world_check(world_totals.acknowledged - before.acknowledged == WRITES,
                "no write is refused at 20 % loss");
}

/* The path is good again, but for one outage just before the leader fails. */
static void fail_over(void)
{
    struct world_node *leader;

    pass(40000);
    leader = find_leader();
    world_check(leader != NULL, "a leader");
    world.nodes[(leader - world.nodes + 1) % 3].frozen_until = world.now + 2000;
    pass(2500);
    world_crash(leader);
    pass(1000);
    world_check(find_leader() != NULL, "failover within a second");
}

static void run_bad_path(unsigned seed)
{
    world_begin(seed, first_state);
    world.delay_ms = world.sync_ms = 4;
    world.keep = 256;
    for (int i = 0; i < 3; i++) {
        world_wipe(&world.nodes[i]);
    }
    calm_down();
    write_through_loss();
    fail_over();
    world_end();
}

/* ---- A large state ------------------------------------------------------ */

static void write_for(struct world_node *leader, int64_t ms)
{
    for (int64_t end = world.now + ms; world.now < end; world_tick()) {
        if (world.now % 20 == 0) {
            world_write(leader, deeds[0]);
        }
    }
}

/* The leader compacts its log during each copy, and repeats its offer while the
 * member's loop is busy with the new state. One member gets its vote while the
 * other still copies. */
static void run_slow_image(unsigned seed)
{
    enum { COPY_MS = 10000, SWAP_MS = 1100, GAP_MS = 3000, END_MS = 120000 };
    struct world_node *leader;
    unsigned long before;

    world_begin(seed, first_state);
    world.delay_ms = world.sync_ms = 4;
    world.keep = 2000;
    for (int i = 0; i < 3; i++) {
        world_wipe(&world.nodes[i]);
    }
    calm_down();
    leader = find_leader();
    write_for(leader, COPY_MS);
    world.image_ms = COPY_MS;
    world.swap_ms = SWAP_MS;
    before = world_totals.images;
    for (int i = 3; i < 5; i++) {
        world_wipe(&world.nodes[i]);
        world_start(&world.nodes[i]);
        write_for(leader, GAP_MS);
    }
    while (count_members() != 5) {
        write_for(leader, 1);
        world_check(world.now < END_MS, "members join under load");
    }
    world_check(world_totals.images == before + 2, "one image each is enough");
    world_end();
}

int main(int argc, char **argv)
{
    const struct world_totals *t = &world_totals;
    unsigned seeds = argc > 1 ? (unsigned)strtoul(argv[1], NULL, 10) : 200;
    unsigned first = argc > 2 ? (unsigned)strtoul(argv[2], NULL, 10) : 1;

    log_set_level(seeds == 1 ? LOG_LEVEL_INFO : LOG_LEVEL_ERROR);
    prepare_deeds();
    for (unsigned i = 0; i < seeds; i++) {
        run_seed(first + i);
    }
    printf("%u seeds: %lu commands acknowledged, %lu had an effect, %lu reads; "
           "%lu packets lost, %lu crashes (%lu in a write), %lu leaders, %lu "
           "images, %lu entries fed by hash; members: %lu wiped, %lu added, "
           "%lu removed\n",
           seeds, t->acknowledged, t->effects, t->reads, t->lost, t->crashes,
           t->torn, t->terms, t->images, t->by_hash, wiped, added, removed);
    world_check(seeds < 100 ||
                    (t->effects > 50ul * seeds && t->reads > 50ul * seeds &&
                     t->torn > 0 && t->by_hash > 0 && wiped > 0 && added > 0 &&
                     removed > 0),
                "enough has happened");
    /* Always the same seeds: a rare run of losses outlasts any time-out. */
    for (unsigned seed = 1; seeds > 1 && seed <= 10; seed++) {
        run_bad_path(seed);
        run_slow_image(seed);
    }
    return EXIT_SUCCESS;
}

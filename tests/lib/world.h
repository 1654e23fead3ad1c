/* SPDX-License-Identifier: MIT */
/* world: members of a cluster in virtual time, with the tracker's own replica,
 * packets, mutations and registry. Played are the disks, which forget what was
 * not synced, and a network that loses, repeats, delays and is cut. It keeps
 * the one history, and ends the program when anybody departs from it.
 */
#ifndef P2P_TESTS_WORLD_H
#define P2P_TESTS_WORLD_H

#include "tracker/cluster/replica.h"

struct mutation;

enum { WORLD_NODES = 5, WORLD_ENTRIES = 1 << 14 };

struct world_node {
    char address[8];
    bool exists;
    struct replica *replica; /* NULL: it does not run */
    struct registry *registry;
    int64_t due, frozen_until, full_until;
    bool is_cut_from[WORLD_NODES];
    int64_t stalled_until[WORLD_NODES][PACKET_LANES]; /* by the sender */
    struct world_packet *inbox;                       /* by their time */
    uint64_t applied;
    uint64_t stored; /* follows it, and reaches the disk with the next write */
    int64_t apply_at;
    /* The disk, and what is on its way there. */
    struct raftlog disk;
    uint64_t disk_applied;
    const struct raftlog_write *write;
    int64_t write_at;
    struct world_node *source;
    int64_t image_at;
    uint64_t image;
};

extern struct world {
    unsigned seed;
    uint64_t dice;
    int64_t now;
    struct world_node nodes[WORLD_NODES];
    unsigned loss, twice, late; /* percent of the packets */
    unsigned stall; /* percent that TCP has to repeat; then lanes keep order */
    unsigned delay_ms, sync_ms, keep;
    unsigned image_ms; /* the least that a copy of the state takes */
    unsigned swap_ms;  /* for which it then occupies the loop */
    uint64_t told;     /* the highest index that any client has heard of */
} world;

/* Over all seeds. */
extern struct world_totals {
    unsigned long acknowledged, effects, reads, lost, crashes, torn, images,
        by_hash, terms;
} world_totals;

/* `first` makes the state that a tracker had before the cluster. */
void world_begin(unsigned seed, void (*first)(struct registry *r));
void world_end(void);
void world_tick(void); /* a millisecond */
unsigned world_roll(unsigned below);
void world_check(bool holds, const char *what);

/* A node gets an empty disk; the very first one has data. */
void world_wipe(struct world_node *n);
void world_start(struct world_node *n);
void world_crash(struct world_node *n);

/* Its replica, to do something with; NULL when it does not run now. */
struct replica *world_touch(struct world_node *n);

/* A client at this node; the mutation is borrowed. */
void world_write(struct world_node *n, struct mutation *m);
void world_read(struct world_node *n);

/* Plan and perform it; what plan_mutation() says. */
int world_apply(struct registry *r, const struct mutation *m, uint64_t index);

#endif /* P2P_TESTS_WORLD_H */

/* SPDX-License-Identifier: MIT */
/* announce: tell the trackers what this computer holds, in batches, and bring
 * the peers it names to the transfers.
 */
#ifndef P2P_ENGINE_ANNOUNCE_H
#define P2P_ENGINE_ANNOUNCE_H

#include <jansson.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct core;
struct announce;
struct contact;
struct endpoint;
struct index_row;
struct portmap_state;

enum {
    ANNOUNCE_BATCH = 500,       /* items in a call; the tracker takes 1000 */
    ANNOUNCE_BYTES = 48 * 1024, /* of items in a call; an ordinary line has
                                   64 KiB (JSONRPC_LINE_MAX) */
    ANNOUNCE_WINDOW = 4, /* calls without an answer, while idle items go out */
    ANNOUNCE_SOON_MS = 20,     /* gathers what changes together */
    ANNOUNCE_HAVE_MS = 5000,   /* between progress reports of one item */
    ANNOUNCE_HUNGRY_MS = 5000, /* between questions for more peers */
    ANNOUNCE_SETTLE_MS =
        1000, /* between looks for items that are still being opened, */
    ANNOUNCE_SETTLE_TRIES = 30, /* and how many */
    ANNOUNCE_LAST_MS = 500,     /* for a tracker to confirm a copy at the end */
    ANNOUNCE_AGAIN_MS = 600000, /* own addresses are told again */
};

/* What is announced, asked through these, so that announce does not know
 * transfer. */
struct announce_item {
    const char *pin; /* of the only tracker that may hear of it */
    uint32_t have;   /* pieces */
    uint64_t left;   /* bytes */
    uint8_t *bitmap; /* or NULL; released by announce */
    size_t bitmap_size;
};
struct announce_ops {
    /* Fill `out` for an item; false: it is not announced any more. */
    bool (*describe)(void *arg, const struct index_row *row,
                     struct announce_item *out);
    void (*add_peer)(void *arg, const uint8_t hash[32],
                     const struct endpoint *p);
    void (*drop_peer)(void *arg, const uint8_t hash[32], const char *key);
    bool (*is_hosting)(void *arg); /* the profile runs a tracker of its own */
    /* Add to what that tracker is told of this computer. May be NULL. */
    void (*describe_place)(void *arg, const char *pin, json_t *params);
    /* These may be NULL, too. A relay or a hub is told without items. */
    bool (*helps_others)(void *arg);
    void (*on_router)(void *arg, const struct portmap_state *state);
    void (*on_hungry)(void *arg, const struct index_row *row);
};

struct announce *announce_new(struct core *c, const struct announce_ops *ops,
                              void *arg);
void announce_free(struct announce *a); /* NULL is allowed. */

/* This item is new, complete, or more of it is here. */
void announce_item(struct announce *a, const uint8_t hash[32],
                   const char *event);
void announce_leave(struct announce *a, const uint8_t hash[32]);

/* The same for very many: they follow as fast as the tracker answers. */
void announce_row(struct announce *a, struct index_row *row);
void announce_all(struct announce *a);

/* Why a tracker took not all items, as a sentence; or NULL. */
const char *announce_refusal(const struct announce *a,
                             const struct index_row *row);

/* Is the tracker's first word on who has this download still to come? */
bool announce_is_unanswered(const struct announce *a, const uint8_t hash[32]);

/* Is anything still on its way to a tracker? */
bool announce_is_busy(const struct announce *a);

/* The engine is about to stop: tell of new and removed copies now. `done` is
 * called when the trackers have answered, or after a short time; at once if
 * there is nothing to wait for. */
void announce_finish(struct announce *a, void (*done)(void *arg));

/* This address of the tracker knows nothing of us: tell it everything. */
void announce_all_to(struct announce *a, const char *pin,
                     const struct contact *address);

/* This computer has other addresses than before: tell where it is now. */
void announce_moved(struct announce *a);

/* More peers are wanted for it; asks at most every ANNOUNCE_HUNGRY_MS. */
void announce_hungry(struct announce *a, const uint8_t hash[32]);

/* The push swarm.changed. */
void announce_push(struct announce *a, json_t *params);

/* A peer as trackers name it: {"user_id","id","addresses","seed"}. False when
 * it names nobody. */
bool announce_read_peer(const struct announce *a, json_t *o,
                        struct endpoint *out);

#endif /* P2P_ENGINE_ANNOUNCE_H */

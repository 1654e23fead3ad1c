/* SPDX-License-Identifier: MIT */
/* transfer_queue: which downloads load, and in which order the others wait.
 *
 * The first few that can move do, and so does one with a holder whom none of
 * them uses, unless the user has set their number. Who stands still takes
 * nobody's turn, and what is small never waits. Those that wait have their
 * connections, so it is known who has them, and the next begins without a gap.
 */
#ifndef P2P_ENGINE_TRANSFER_QUEUE_H
#define P2P_ENGINE_TRANSFER_QUEUE_H

#include <stdbool.h>
#include <stdint.h>

struct core;
struct transfer;

enum { TRANSFER_QUEUE_SMALL = 1024 * 1024 /* bytes that are missing */ };

void transfer_queue_look(struct core *c);

/* Is it downloading, or waiting for its turn? */
bool transfer_queue_has(const struct transfer *t);

/* Does it stand still, until a member or the user does something? */
bool transfer_queue_is_stalled(const struct transfer *t);
bool transfer_queue_is_parked(const struct transfer *t); /* by its disk */

/* As swarm_awaits_blocks(). */
bool transfer_queue_awaits_blocks(const struct transfer *t, uint32_t *rtt_ms);

/* It has begun to load; a piece of it has come. */
void transfer_queue_enter(struct transfer *t);
void transfer_queue_note(struct transfer *t);

/* When any download last received a piece from a peer, or 0. */
int64_t transfer_queue_piece_ms(const struct core *c);

/* Whether it only waits behind the user's other downloads. */
bool transfer_queue_is_behind(const struct transfer *t);

/* Whether data is arriving. `t` may be NULL. */
bool transfer_queue_is_receiving(const struct transfer *t);

/* A number that is new each time a download begins or is reopened; 0 unless `t`
 * is downloading. */
uint64_t transfer_queue_serial(const struct transfer *t);

/* The callbacks must not change the transfer. */
struct transfer_observer {
    void (*on_piece)(void *arg, const struct transfer *t, uint32_t piece);
    void (*on_complete)(void *arg, const struct transfer *t);
};
/* Set the one observer of all downloads, which is borrowed; or NULL. */
void transfer_queue_observe(struct core *c, const struct transfer_observer *o,
                            void *arg);

/* To this place among those that wait; 0: in front of all. Answers. */
void transfer_queue_move(struct transfer *t, uint64_t place, uint64_t request);

/* As swarm_read() and swarm_leaves(). What is being read waits in no queue. A
 * new swarm knows no readers, so they say it again from time to time. */
void transfer_queue_read(struct transfer *t, const void *who, uint64_t from,
                         uint64_t end);
uint32_t transfer_queue_leaves(const struct transfer *t, uint32_t piece,
                               uint32_t block, uint8_t (*leaves)[32]);
/* As swarm_is_available(); false without a swarm. */
bool transfer_queue_is_available(const struct transfer *t, uint32_t piece);

/* `timer` fires whenever a transfer has moved, or a reader can get more. */
struct timer;
struct transfer_watcher *transfer_queue_watch(struct core *c,
                                              struct timer *timer);
void transfer_queue_unwatch(struct transfer_watcher *w);

#endif /* P2P_ENGINE_TRANSFER_QUEUE_H */

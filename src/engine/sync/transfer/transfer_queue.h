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

/* When this download last received a verified piece, or 0. If it only waits
 * behind the user's other downloads, or is NULL: when any download did. */
int64_t transfer_queue_piece_ms(const struct core *c, const struct transfer *t);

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

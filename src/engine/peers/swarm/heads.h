/* SPDX-License-Identifier: MIT */
/* heads: p2p_history on the connections of a swarm.
 *
 * Both sides tell where their history of the group ends, when they meet and
 * when it changes. While that is the same, nothing else happens. All other
 * messages go to the swarm's owner, who has the entries; here it is seen to
 * that a connection has one page at most under way in each direction.
 */
#ifndef P2P_ENGINE_HEADS_H
#define P2P_ENGINE_HEADS_H

#include <stdbool.h>
#include <stdint.h>

struct member;
struct peermsg_history;
struct swarm;

enum {
    HEADS_HOLD_MS = 5000, /* a connection is kept for the next message */
};

void heads_start(struct swarm *s, struct member *m);

/* Tell ours if that is due. */
void heads_tell(struct swarm *s, struct member *m);

/* A message came. P2P_EPROTO when it was not its turn. */
int heads_take(struct swarm *s, struct member *m,
               const struct peermsg_history *h);

/* Send the owner's PEERMSG_WANT or PEERMSG_PAGE. */
void heads_answer(struct member *m, const struct peermsg_history *h);

/* Is one of the two still learning from the other? */
bool heads_are_busy(const struct swarm *s, const struct member *m);

/* Tell what had to wait, and remind the owner of a difference. */
void heads_tick(struct swarm *s, struct member *m);

#endif /* P2P_ENGINE_HEADS_H */

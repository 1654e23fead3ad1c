/* SPDX-License-Identifier: MIT */
/* busy: the load reports (p2p_load) that we send and receive. By them a taker
 * chooses whom to ask, and a seeder who gets new pieces.
 */
#ifndef P2P_ENGINE_BUSY_H
#define P2P_ENGINE_BUSY_H

struct member;
struct peermsg_load;
struct swarm;

/* Sends a report, if it is news to `m` and of use to it. */
void busy_tell(struct member *m);
void busy_poll(struct swarm *s); /* the same for all */
void busy_heard(struct member *m, const struct peermsg_load *l);

/* Takes over what its computer last told, through whatever item. */
void busy_recall(struct member *m);

#endif /* P2P_ENGINE_BUSY_H */

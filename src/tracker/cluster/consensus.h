/* SPDX-License-Identifier: MIT */
/* consensus: libraft's raft_step() on a raftlog: no sockets, files or clock.
 *
 * This is the only place that steps the library. It hides who owns which memory
 * there, and works round its faults; each is named where that happens. Debian's
 * build has no assertions, so try any change with many seeds of sim_cluster.
 */
#ifndef P2P_TRACKER_CONSENSUS_H
#define P2P_TRACKER_CONSENSUS_H

#include <raft.h>

#include "tracker/cluster/packet.h"

enum {
    CONSENSUS_ELECTION_MS = 300,
    CONSENSUS_HEARTBEAT_MS = 50,
};

/* The owner sets the first four, and may ask `raft` questions. */
struct consensus {
    struct raftlog *log;
    /* PACKET_APPEND comes without entries. Nothing may leave before the log's
     * term and vote are on disk. */
    void (*send)(void *arg, const char *address, struct packet *p);
    void *arg;
    const int64_t *now;
    struct raft raft;
    bool needs_image; /* with all up to this snapshot, or more: */
    struct raftlog_snapshot image;
};

/* All of the log is on disk. Closing is the only way to give up an image. */
void consensus_open(struct consensus *c, unsigned seed);
void consensus_close(struct consensus *c);

void consensus_receive(struct consensus *c, const struct packet *p);

/* Of elections; a follower waits between once and twice as long. */
void consensus_set_timeout(struct consensus *c, unsigned ms);

/* Do what is due by now. */
void consensus_tick(struct consensus *c);

/* False when this is not the leader, or no change is possible now. */
bool consensus_submit(struct consensus *c, enum raftlog_type type,
                      const void *data, size_t size);

/* The log is on disk up to here. */
void consensus_written(struct consensus *c, uint64_t index);

/* As raftlog_compact(); `index` is committed, applied and on disk. */
void consensus_compact(struct consensus *c, uint64_t index, uint64_t first);

/* The image is the state now. */
void consensus_installed(struct consensus *c);

/* The other one must have the whole log, or it ignores this. */
void consensus_hand_over(struct consensus *c, uint64_t id);

/* Up to where the leader knows another one's log to be equal; else 0. */
uint64_t consensus_match(const struct consensus *c, uint64_t id);

#endif /* P2P_TRACKER_CONSENSUS_H */

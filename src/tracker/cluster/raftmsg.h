/* SPDX-License-Identifier: MIT */
/* raftmsg: libraft's messages and lists of members, to and from ours. */
#ifndef P2P_TRACKER_RAFTMSG_H
#define P2P_TRACKER_RAFTMSG_H

#include <raft.h>

#include "tracker/cluster/packet.h"

/* The numbers alone: entries and members are added by who has the log. */
void raftmsg_to_packet(const struct raft_message *m, struct packet *out);

/* With entries and members in new memory, as the library takes them. */
void raftmsg_from_packet(const struct packet *p, struct raft_message *out);

/* Release `out` with raft_configuration_close(). */
void raftmsg_read_servers(const void *data, size_t size,
                          struct raft_configuration *out);
void raftmsg_write_servers(const struct raft_configuration *c,
                           struct raftlog_servers *out);

/* End the process unless `rv` is 0: a call that fails leaves the library half
 * changed, and what is on disk is good for a new start. */
void raftmsg_must(int rv);

#endif /* P2P_TRACKER_RAFTMSG_H */

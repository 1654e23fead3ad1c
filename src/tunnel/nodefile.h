/* SPDX-License-Identifier: MIT */
/* nodefile: a cache of the DHT nodes that have answered, to bootstrap the next
 * run.
 *
 * The first line is the DHT setting, because other bootstrap nodes may lead to
 * a different DHT, where the cached nodes are useless. Each further line is
 * "ip:port". The file is not synced, and read and write errors are ignored.
 */
#ifndef P2P_TUNNEL_NODEFILE_H
#define P2P_TUNNEL_NODEFILE_H

#include "tunnel/message.h"

#define NODEFILE_NAME "dht-nodes"

/* `out` is empty if the file is unreadable or was written for another
 * `setting`. Addresses that are not public are skipped. */
void nodefile_read(const char *path, const char *setting,
                   struct tunnel_nodes *out);
void nodefile_write(const char *path, const char *setting,
                    const struct tunnel_nodes *nodes);

#endif /* P2P_TUNNEL_NODEFILE_H */

/* SPDX-License-Identifier: MIT */
/* nodefile: the DHT's nodes that answered, kept for the next run.
 *
 * The first line is the setting, because the nodes of one DHT are of no use in
 * another; each further line is "ip:port". It is a cache: it is not synced, and
 * what cannot be read or written is left out.
 */
#ifndef P2P_TUNNEL_NODEFILE_H
#define P2P_TUNNEL_NODEFILE_H

#include "tunnel/message.h"

#define NODEFILE_NAME "dht-nodes"

void nodefile_read(const char *path, const char *setting,
                   struct tunnel_nodes *out);
void nodefile_write(const char *path, const char *setting,
                    const struct tunnel_nodes *nodes);

#endif /* P2P_TUNNEL_NODEFILE_H */

/* SPDX-License-Identifier: MIT */
/* bootstrap: gives the DHT client its bootstrap nodes. Each host name is
 * resolved on its own thread, so that a slow lookup blocks nothing. */
#ifndef P2P_NAT_BOOTSTRAP_H
#define P2P_NAT_BOOTSTRAP_H

#include <stdbool.h>

#include "tunnel/status.h"

struct dht;
struct dht_address;
struct bootstrap;
struct loop;
struct sockaddr;

/* `setting` lists the bootstrap nodes (tunnel/name.h); if it lists none, the
 * built-in ones are used. `added` is called after a resolver thread has
 * delivered a node. Returns NULL if descriptors run out. The object is never
 * freed, because a thread may block in the resolver until the process ends. */
struct bootstrap *bootstrap_new(struct loop *l, struct dht *d,
                                const char *setting, void (*added)(void *arg),
                                void *arg);

/* Add the nodes with numeric addresses to the DHT client, and start resolving
 * each host name that is not being resolved already. */
void bootstrap_resolve(struct bootstrap *f);

/* The likely cause if the DHT does not answer: TUNNEL_CAUSE_DNS, _BOOTSTRAP or
 * _NO_REPLY. */
enum tunnel_cause bootstrap_diagnose(const struct bootstrap *f);

/* Convert a socket address to a DHT address. Returns false unless it is
 * IPv4. */
bool bootstrap_convert(const struct sockaddr *address, struct dht_address *out);

#endif /* P2P_NAT_BOOTSTRAP_H */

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

/* The nodes that `setting` lists, or else the built-in ones. `added` runs when
 * the client has got a node. NULL without descriptors. It is never freed: a
 * thread may wait for the resolver until the process ends. */
struct bootstrap *bootstrap_new(struct loop *l, struct dht *d,
                                const char *setting, void (*added)(void *arg),
                                void *arg);

/* Resolve all names, but those that are being resolved. */
void bootstrap_resolve(struct bootstrap *f);

/* Why the DHT may be silent: TUNNEL_CAUSE_DNS, _BOOTSTRAP or _NO_REPLY. */
enum tunnel_cause bootstrap_diagnose(const struct bootstrap *f);

/* False unless it is IPv4. */
bool bootstrap_convert(const struct sockaddr *address, struct dht_address *out);

#endif /* P2P_NAT_BOOTSTRAP_H */

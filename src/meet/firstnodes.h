/* SPDX-License-Identifier: MIT */
/* firstnodes: tells the DHT's client where to begin. Names are resolved on a
 * thread each, so that neither the loop nor another name waits for a slow one.
 */
#ifndef P2P_MEET_FIRSTNODES_H
#define P2P_MEET_FIRSTNODES_H

#include <stdbool.h>

#include "tunnel/status.h"

struct dht;
struct dht_address;
struct firstnodes;
struct loop;
struct sockaddr;

/* The nodes that `setting` lists, or else the built-in ones. `added` runs when
 * the client has got a node. NULL without descriptors. It is never freed: a
 * thread may wait for the resolver until the process ends. */
struct firstnodes *firstnodes_new(struct loop *l, struct dht *d,
                                  const char *setting, void (*added)(void *arg),
                                  void *arg);

/* Resolve all names, but those that are being resolved. */
void firstnodes_resolve(struct firstnodes *f);

/* Why the DHT may be silent: TUNNEL_CAUSE_DNS, _BOOTSTRAP or _NO_REPLY. */
enum tunnel_cause firstnodes_diagnose(const struct firstnodes *f);

/* False unless it is IPv4. */
bool firstnodes_convert(const struct sockaddr *address,
                        struct dht_address *out);

#endif /* P2P_MEET_FIRSTNODES_H */

/* SPDX-License-Identifier: MIT */
/* signpost: at which addresses others find this tracker. It asks the router for
 * the port, and turns to the DHT if that fails. It tells the tracker's line in
 * the log and in a bulletin (net/bulletin.h), whose lines are "key = value":
 *
 *   line     p2p:HOST,.../CODE
 *   local    HOST:PORT,sha256:PIN for programs on this computer
 *   router   a word of net/portmap.h
 *   reach    who can come: everywhere, home or computer
 *   direct   yes: it has found a mapped port or a public address by itself
 *   inside   the address of this computer in the router's network
 *   vpn      yes: a VPN takes the traffic to the internet
 *   relay, relay-links   bytes a second that it may relay; connections now
 *   relay-for            whose groups: owner or all
 *   dht      off, unused, trying, published, not_saved, or a failure of
 *            tunnel/tunnel.h
 *   dht-answered, dht-stored, dht-router   its state, while it is in use
 *   confined             a word of confine_result()
 */
#ifndef P2P_TRACKER_SIGNPOST_H
#define P2P_TRACKER_SIGNPOST_H

#include <stdbool.h>
#include <stdint.h>

#include "net/listener.h"
#include "util/contact.h"

struct loop;
struct relay_stats;
struct replica_status;
struct signpost;

struct signpost_setup {
    const char *data_dir, *pin; /* borrowed */
    struct contact listen;      /* as it is bound */
    struct contact address; /* as the operator names it; host "": he does not */
    bool asks_router;
    const char *dht;           /* the setting, see tunnel/name.h */
    listener_accept_cb accept; /* for those who come through the DHT */
    void *accept_arg;
};

struct signpost *signpost_new(struct loop *l,
                              const struct signpost_setup *setup);

/* A change is posted. NULL is allowed for `s`. */
void signpost_set_relay(struct signpost *s, const struct relay_stats *relay,
                        bool is_for_owner);

/* The line also names other members of the cluster, as many as fit. */
void signpost_set_members(struct signpost *s,
                          const struct replica_status *cluster);

/* As dhtname_reload() and dhtname_expect_calls(). NULL is allowed. */
void signpost_reload(struct signpost *s);
void signpost_expect_calls(struct signpost *s);

/* Readers take it for the end of the tracker: free it after all that another
 * one would need. NULL is allowed. */
void signpost_free(struct signpost *s);

#endif /* P2P_TRACKER_SIGNPOST_H */

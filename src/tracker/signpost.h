/* SPDX-License-Identifier: MIT */
/* signpost: at which addresses others find this tracker. It asks the router for
 * the port, and tells the tracker's line in the log and in a bulletin
 * (net/bulletin.h), whose lines are "key = value":
 *
 *   line     p2p:HOST,.../CODE
 *   local    HOST:PORT,sha256:PIN for programs on this computer
 *   router   a word of net/portmap.h
 *   reach    who can come: everywhere, home or computer
 *   inside   the address of this computer in the router's network
 *   relay, relay-links   bytes a second that it may relay; connections now
 *   relay-for            whose groups: owner or all
 *   confined             a word of confine_result()
 */
#ifndef P2P_TRACKER_SIGNPOST_H
#define P2P_TRACKER_SIGNPOST_H

#include <stdbool.h>
#include <stdint.h>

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
};

struct signpost *signpost_new(struct loop *l,
                              const struct signpost_setup *setup);

/* A change is posted. NULL is allowed for `s`. */
void signpost_set_relay(struct signpost *s, const struct relay_stats *relay,
                        bool is_for_owner);

/* The line also names other members of the cluster, as many as fit. */
void signpost_set_members(struct signpost *s,
                          const struct replica_status *cluster);

/* Readers take it for the end of the tracker: free it after all that another
 * one would need. NULL is allowed. */
void signpost_free(struct signpost *s);

#endif /* P2P_TRACKER_SIGNPOST_H */

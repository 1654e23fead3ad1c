/* SPDX-License-Identifier: MIT */
/* trackerless_dht: finds members behind NAT by DHT while a tracker is offline.
 *
 * While a tracker that has a name is absent, this computer publishes its own
 * name (membernames.h). It calls the others in their common order until it has
 * LAN_HUBS talks, so all meet at the same hubs, as in trackerless_dial.h.
 *
 * Whoever comes online calls those who wait. So a name that has failed is
 * seldom called again, and waiting costs little. A tracker's host calls too,
 * and members hear in those talks that it is back.
 */
#ifndef P2P_ENGINE_TRACKERLESS_DHT_H
#define P2P_ENGINE_TRACKERLESS_DHT_H

#include "engine/sync/lan/lan_parts.h"

/* Begins a talk, as trackerless_conn_take_stream() does. */
typedef void trackerless_dht_stream_cb(struct lan *l, int fd,
                                       const char *address, const char *called);

struct trackerless_dht *
trackerless_dht_new(struct lan *l, trackerless_dht_stream_cb *take_stream);
void trackerless_dht_free(struct trackerless_dht *d);

/* Publish or withdraw, call, and mark the talks that are wanted. */
void trackerless_dht_review(struct trackerless_dht *d);

/* A command waits for the tracker of `g`. Call members beside the first call to
 * it, which takes 10 s to count as failed. */
void trackerless_dht_call_early(struct trackerless_dht *d,
                                const struct group *g);

/* End the rests of the computers with this member key, or with NULL of all.
 * Only a few such calls are made in a day. */
void trackerless_dht_hurry(struct trackerless_dht *d, const char *key);

/* Has a member of `g` yet to be called, since its tracker went? */
bool trackerless_dht_is_calling(const struct trackerless_dht *d,
                                const struct group *g);

/* Are any being called, or may they not have missed the tracker yet? It ends
 * within TUNNEL_CALL_SEARCH_MS of the tracker's loss. */
bool trackerless_dht_expects_members(const struct trackerless_dht *d,
                                     const struct group *g);

/* Are any being called, in the first seconds after the start or waking? */
bool trackerless_dht_is_starting(const struct trackerless_dht *d,
                                 const struct group *g);

#endif /* P2P_ENGINE_TRACKERLESS_DHT_H */

/* SPDX-License-Identifier: MIT */
/* trackerless_dht: finds members behind NAT through the DHT while a tracker is
 * offline.
 *
 * While a tracker that has a DHT name is offline, this computer publishes its
 * own name (membernames.h). It dials the other names in an order common to all
 * members until it has LAN_HUBS connections, so everybody converges on the same
 * hubs, as in trackerless_dial.h.
 *
 * A computer that comes online dials those that are waiting. So a name that has
 * failed is retried only rarely, and waiting costs little. The computer that
 * hosts the tracker dials too, which tells members that the tracker is back.
 */
#ifndef P2P_ENGINE_TRACKERLESS_DHT_H
#define P2P_ENGINE_TRACKERLESS_DHT_H

#include "engine/sync/lan/lan_parts.h"

/* Receives each new stream; see trackerless_conn_take_stream(). */
typedef void trackerless_dht_stream_cb(struct lan *l, int fd,
                                       const char *address, const char *called);

struct trackerless_dht *
trackerless_dht_new(struct lan *l, trackerless_dht_stream_cb *take_stream);
void trackerless_dht_free(struct trackerless_dht *d);

/* Publish or withdraw our name as needed, dial the names that are due, and set
 * `is_wanted` on the connections to keep. */
void trackerless_dht_review(struct trackerless_dht *d);

/* A command is waiting for the tracker of `g`. Dial members in parallel with
 * the first attempt to reach the tracker, which takes 10 s to count as
 * failed. */
void trackerless_dht_call_early(struct trackerless_dht *d,
                                const struct group *g);

/* Skip the backoff for the computers with this member key, or for all if `key`
 * is NULL. Such early attempts are rate-limited to a few a day. */
void trackerless_dht_hurry(struct trackerless_dht *d, const char *key);

/* Whether the tracker of `g` is offline and the first attempts to reach its
 * members are still unfinished. */
bool trackerless_dht_is_calling(const struct trackerless_dht *d,
                                const struct group *g);

/* Whether members of `g` may still turn up, because they are being dialled or
 * may not have noticed yet that the tracker is offline. Becomes false within
 * TUNNEL_CALL_SEARCH_MS of losing the tracker. */
bool trackerless_dht_expects_members(const struct trackerless_dht *d,
                                     const struct group *g);

/* Whether members of `g` are being dialled in the first seconds after startup,
 * waking or a change of our addresses, before its tracker has been reached. */
bool trackerless_dht_is_starting(const struct trackerless_dht *d,
                                 const struct group *g);

#endif /* P2P_ENGINE_TRACKERLESS_DHT_H */

/* SPDX-License-Identifier: MIT */
/* loadmeter: this computer's upload load, summed over all items on both
 * threads, and the facts about each other computer that hold for all items.
 *
 * A process has one uplink, so it has one meter, protected by a mutex. Each
 * connection (struct member) adds its own counts from its own thread.
 */
#ifndef P2P_ENGINE_LOADMETER_H
#define P2P_ENGINE_LOADMETER_H

#include "engine/peers/policy/upload_bandwidth.h"

struct member;

/* Add a connection once its peer id is known, or remove it. */
void loadmeter_join(struct member *m);
void loadmeter_leave(struct member *m);

/* Send `m` compressed blocks, if its extension handshake names p2p_zstd. */
void loadmeter_enable_compression(struct member *m);

/* Update the upload counts of `m`. May query the kernel. */
void loadmeter_count(struct member *m);

/* Update the bandwidth estimate and copy it to `out`. Returns the bytes that
 * all peers have requested from us and not yet acknowledged. */
uint64_t loadmeter_read(struct upload_bandwidth *out, int64_t now_ms);

/* As bandwidth_expect(). */
void loadmeter_expect(const struct bandwidth_download *d, int64_t now_ms);

/* Record that super-seeding some item is keeping the uplink busy. */
void loadmeter_spread(int64_t now_ms);

/* The queuing delay to `m`: its round-trip time less the lowest one seen for
 * that computer. Returns 0 if it is unknown. */
uint32_t loadmeter_delay_us(const struct member *m);

/* Whether delay-based throttling (upload_control.h) is holding back our uploads
 * to `m`, for the sake of other traffic on the uplink. */
bool loadmeter_yields(const struct member *m);

/* As bandwidth_allow() and bandwidth_spend(), and for a peer outside the LAN
 * also through upload_control_shared.h. If no block may be sent, `*due_ms` says
 * when to ask again. */
unsigned loadmeter_allow(struct member *m, unsigned blocks, int64_t now_ms,
                         int64_t *due_ms);
void loadmeter_spend(struct member *m, uint64_t bytes, int64_t now_ms);

#endif /* P2P_ENGINE_LOADMETER_H */

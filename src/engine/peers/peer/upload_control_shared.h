/* SPDX-License-Identifier: MIT */
/* upload_control_shared: the one pacer (policy/upload_control.h) of a process,
 * for all that it sends beyond the LAN: to members, to browsers and as a relay.
 *
 * The pacer is behind a mutex. Each sender keeps its flow on its own thread.
 */
#ifndef P2P_ENGINE_UPLOAD_CONTROL_SHARED_H
#define P2P_ENGINE_UPLOAD_CONTROL_SHARED_H

#include "engine/peers/policy/upload_control.h"

/* All zeros: it has sent nothing. */
struct upload_control_shared_flow {
    struct upload_control_turn turn;
    uint64_t sent, acked; /* bytes */
    int64_t acked_ms;     /* its round trip was last known to be fresh */
    int64_t observed_ms;
    int64_t held_ms;  /* it was last refused */
    double return_ms; /* set by its owner; see struct upload_control_path */
};

void upload_control_shared_enable(bool is_on); /* it begins off */
bool upload_control_shared_is_enabled(void);

/* Whether traffic to "ip:port" takes the uplink. Asks the kernel. */
bool upload_control_shared_applies(const char *address);

/* As upload_control_allow(), upload_control_spend() and
 * upload_control_is_holding(). */
size_t upload_control_shared_allow(struct upload_control_shared_flow *f,
                                   int64_t now_ms, int64_t *due_ms);
void upload_control_shared_spend(struct upload_control_shared_flow *f,
                                 size_t bytes);
bool upload_control_shared_is_holding(int64_t now_ms);

/* To be called while `f` has bytes under way, at each multiple of
 * UPLOAD_CONTROL_SAMPLE_MS; further calls are ignored. A round trip of 0 is
 * unknown. */
void upload_control_shared_observe(struct upload_control_shared_flow *f,
                                   uint32_t rtt_us, uint32_t least_us,
                                   uint64_t unacked, int64_t now_ms);
void upload_control_shared_leave(struct upload_control_shared_flow *f);

#endif /* P2P_ENGINE_UPLOAD_CONTROL_SHARED_H */

/* SPDX-License-Identifier: MIT */
/* upload_control_shared: the process's one upload pacer
 * (policy/upload_control.h). It covers the bulk data sent beyond the LAN:
 * blocks for members, downloads by browsers, and relayed streams. Control
 * traffic is not paced, nor is a tracker's relay that serves all groups.
 *
 * A mutex protects the pacer. Each sender has a flow, which only that sender's
 * thread uses.
 */
#ifndef P2P_ENGINE_UPLOAD_CONTROL_SHARED_H
#define P2P_ENGINE_UPLOAD_CONTROL_SHARED_H

#include "engine/peers/policy/upload_control.h"

/* One sender's state. All zeros: it has sent nothing. */
struct upload_control_shared_flow {
    struct upload_control_turn turn;
    uint64_t sent, acked; /* bytes */
    int64_t acked_ms;     /* when its round-trip time was last fresh */
    int64_t observed_ms;
    int64_t held_ms;  /* when it was last told to wait */
    double return_ms; /* set by the sender; see struct upload_control_path */
};

void upload_control_shared_enable(bool is_on); /* initially off */
bool upload_control_shared_is_enabled(void);

/* Whether traffic to "ip:port" leaves the LAN, and so is to be paced. Queries
 * the kernel. */
bool upload_control_shared_applies(const char *address);

/* As upload_control_allow(), upload_control_spend(), upload_control_refund()
 * and upload_control_is_holding(). */
size_t upload_control_shared_allow(struct upload_control_shared_flow *f,
                                   int64_t now_ms, int64_t *due_ms);
void upload_control_shared_spend(struct upload_control_shared_flow *f,
                                 size_t bytes);
void upload_control_shared_refund(struct upload_control_shared_flow *f,
                                  size_t bytes);
bool upload_control_shared_is_holding(int64_t now_ms);

/* Report the flow's round-trip time (0: unknown), its minimum, and the
 * unacknowledged bytes. Call this at each multiple of UPLOAD_CONTROL_SAMPLE_MS
 * while `f` has bytes in flight; further calls in a period are ignored. */
void upload_control_shared_observe(struct upload_control_shared_flow *f,
                                   uint32_t rtt_us, uint32_t least_us,
                                   uint64_t unacked, int64_t now_ms);
/* End the flow: give up its turn, and reset `f` to zeros. */
void upload_control_shared_leave(struct upload_control_shared_flow *f);

#endif /* P2P_ENGINE_UPLOAD_CONTROL_SHARED_H */

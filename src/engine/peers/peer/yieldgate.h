/* SPDX-License-Identifier: MIT */
/* yieldgate: the rule of policy/upload_control.h for all that this process
 * sends beyond the local network: to members, to guests of a link, and as a
 * relay.
 *
 * A process has one line, so it has one gate, behind a mutex. Each sender keeps
 * its flow on its own thread.
 */
#ifndef P2P_ENGINE_YIELDGATE_H
#define P2P_ENGINE_YIELDGATE_H

#include "engine/peers/policy/upload_control.h"

/* All zeros: it has sent nothing. */
struct yieldgate_flow {
    struct upload_control_turn turn;
    uint64_t sent, acked; /* bytes */
    int64_t acked_ms;     /* its round trip was last known to be fresh */
    int64_t observed_ms;
    int64_t held_ms;  /* it was last refused */
    double return_ms; /* set by its owner; see struct upload_control_path */
    bool is_carried;  /* set by its owner; see carried_add() */
    uint64_t observed_sent; /* for those: `sent` at `observed_ms`, */
    double rate;            /* and bytes a millisecond, lately */
};

void yieldgate_enable(bool is_on); /* it begins off */
bool yieldgate_is_enabled(void);

/* Whether traffic to "ip:port" takes the uplink. Asks the kernel. */
bool yieldgate_applies(const char *address);

/* As upload_control_allow(), upload_control_spend() and
 * upload_control_is_holding(). */
size_t yieldgate_allow(struct yieldgate_flow *f, int64_t now_ms,
                       int64_t *due_ms);
void yieldgate_spend(struct yieldgate_flow *f, size_t bytes);
bool yieldgate_is_holding(int64_t now_ms);

/* To be called while `f` has bytes under way, at each multiple of
 * UPLOAD_CONTROL_SAMPLE_MS; further calls are ignored. A round trip of 0 is
 * unknown. */
void yieldgate_observe(struct yieldgate_flow *f, uint32_t rtt_us,
                       uint32_t least_us, uint64_t unacked, int64_t now_ms);
void yieldgate_leave(struct yieldgate_flow *f);

#endif /* P2P_ENGINE_YIELDGATE_H */

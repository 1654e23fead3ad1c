/* SPDX-License-Identifier: MIT */
/* urgency: shares an uplink between urgent peers, whose users are waiting for
 * the data, and all others.
 *
 * While urgent requests wait for the uplink, the others are held: they take
 * turns at one byte for every three that urgent peers get. Holding them must
 * not leave the uplink idle, so it needs one of two signs that it is full:
 *
 *   Refusal  Our speed limit or pacer has just refused an urgent peer a block.
 *   Trial    Urgent blocks wait in the network, at our uplink or at their slow
 *            receiver. We measure the delivery rate, hold the others, and stop
 *            as soon as that rate falls.
 *
 * Each peer and each trial belongs to one thread. The threads meet only in the
 * atomic words of the ledger, as they do in a budget's limits.
 *
 * Pure: times are milliseconds of a steady clock that the threads share.
 */
#ifndef P2P_ENGINE_URGENCY_H
#define P2P_ENGINE_URGENCY_H

#include <stdatomic.h>
#include <stdbool.h>
#include <stdint.h>

/* Peers in the LAN do not compete with those beyond it. */
enum urgency_link { URGENCY_LAN, URGENCY_INTERNET, URGENCY_LINKS };

/* The accounts of one link. All zeros: nobody is held. */
struct urgency_ledger {
    /* Running totals of the others' bytes: reserved by their turns, and earned
     * by what urgent peers were sent. */
    _Atomic int64_t booked, granted;
    _Atomic int refused;            /* urgent peers that wait for a limiter */
    _Atomic int64_t trial_until_ms; /* a trial holds the others until then */
    _Atomic uint64_t acked, acked_urgent; /* running totals of bytes */
};

/* One connection's entries in a ledger. All zeros: it has none. */
struct urgency_peer {
    int64_t turn_at;    /* its turn begins when `granted` reaches this */
    int64_t turn_bytes; /* left of that turn; 0: it has no turn */
    bool is_refused;
};

/* For a peer that is not urgent. Returns 0 if it may send now, or else the
 * milliseconds after which to ask again. Peers take turns in the order in which
 * they first asked. */
int urgency_delay_ms(struct urgency_ledger *l, struct urgency_peer *p,
                     int64_t now_ms);

/* Count bytes that begin to leave, or that their receiver has acknowledged. */
void urgency_sent(struct urgency_ledger *l, struct urgency_peer *p,
                  bool is_urgent, uint64_t bytes);
void urgency_acked(struct urgency_ledger *l, bool is_urgent, uint64_t bytes);

/* Whether this urgent peer waits for a limiter that all on the link share. */
void urgency_set_refused(struct urgency_ledger *l, struct urgency_peer *p,
                         bool is_refused);

/* Remove the peer's entries. */
void urgency_leave(struct urgency_ledger *l, struct urgency_peer *p);

/* All zeros: no trial has run. */
struct urgency_trial {
    bool is_holding;  /* otherwise it measures */
    int64_t begun_ms; /* of the holding or measuring */
    int64_t polled_ms;
    /* The ledger's totals when measuring began, or at the last poll of a hold.
     */
    uint64_t acked, acked_urgent;
    double rate;       /* bytes per second that were measured */
    double idle;       /* bytes by which the hold has fallen behind that rate */
    unsigned failures; /* a score of recent holds that left the link idle */
};

/* Call this about ten times a second while urgent requests wait. A hold ends by
 * itself when the calls stop. */
void urgency_poll(struct urgency_trial *t, struct urgency_ledger *l,
                  int64_t now_ms);

#endif /* P2P_ENGINE_URGENCY_H */

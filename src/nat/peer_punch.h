/* SPDX-License-Identifier: MIT */
/* peer_punch: UDP hole punching between two peers, for tunnel_meet(). Each
 * attempt learns our public address from the DHT and opens one stream.
 *
 * The side that answers the offer is the first to know both addresses. So it
 * takes the role PATH_CALLER, and has opened its NAT before the offering side
 * sends a probe.
 */
#ifndef P2P_NAT_PEER_PUNCH_H
#define P2P_NAT_PEER_PUNCH_H

struct helper;
struct tunnel_message;

/* Handle the parent's TUNNEL_MSG_OFFER, _ANSWER, _PUNCH and _CANCEL. Other
 * messages are ignored. */
void peer_punch_take(struct helper *h, const struct tunnel_message *message);
/* Advance the attempts that are still waiting for our public address. */
void peer_punch_run(struct helper *h);

#endif /* P2P_NAT_PEER_PUNCH_H */

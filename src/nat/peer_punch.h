/* SPDX-License-Identifier: MIT */
/* peer_punch: UDP hole punching between two peers, for tunnel_meet(). Each
 * attempt learns our public address from the DHT and opens one stream.
 *
 * The answering side knows both addresses first. So it is the path's caller,
 * and has opened its NAT before the other sends a probe. */
#ifndef P2P_NAT_PEER_PUNCH_H
#define P2P_NAT_PEER_PUNCH_H

struct helper;
struct tunnel_message;

/* It ignores the messages that are about names. */
void peer_punch_take(struct helper *h, const struct tunnel_message *message);
void peer_punch_run(struct helper *h);

#endif /* P2P_NAT_PEER_PUNCH_H */

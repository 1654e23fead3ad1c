/* SPDX-License-Identifier: MIT */
/* meetings: the helper's side of tunnel_meet(). Each meeting asks the DHT for
 * our address, and punches a path of its own for one stream.
 *
 * The side that answers is the first to know both places. So it is the path's
 * caller, and has opened its router before the other sends a probe.
 */
#ifndef P2P_MEET_MEETINGS_H
#define P2P_MEET_MEETINGS_H

struct helper;
struct tunnel_message;

/* It ignores the messages that are about names. */
void meetings_take(struct helper *h, const struct tunnel_message *message);
void meetings_run(struct helper *h);

#endif /* P2P_MEET_MEETINGS_H */

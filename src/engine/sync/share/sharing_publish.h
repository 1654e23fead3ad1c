/* SPDX-License-Identifier: MIT */
/* sharing_publish: signs what was hashed, and lists it in its group.
 */
#ifndef P2P_ENGINE_SHARING_PUBLISH_H
#define P2P_ENGINE_SHARING_PUBLISH_H

struct sharecmd;

/* Goes on with sharing_adopt(), or ends `s`. With s->has_old it is the next
 * version of that item, unless it is the same. */
void sharing_publish(struct sharecmd *s);

#endif /* P2P_ENGINE_SHARING_PUBLISH_H */

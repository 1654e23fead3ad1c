/* SPDX-License-Identifier: MIT */
/* sharing_publish: signs what was hashed, and lists it in its group.
 */
#ifndef P2P_ENGINE_SHARING_PUBLISH_H
#define P2P_ENGINE_SHARING_PUBLISH_H

struct sharecmd;

/* Both go on with sharing_adopt(), or end `s`. */
void sharing_publish(struct sharecmd *s);

/* A served file that was the item s->replaces: that is withdrawn first, unless
 * the content is the same. */
void sharing_replace(struct sharecmd *s);

#endif /* P2P_ENGINE_SHARING_PUBLISH_H */

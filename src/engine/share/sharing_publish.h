/* SPDX-License-Identifier: MIT */
/* sharing_publish: signs what was hashed, and lists it in its group.
 */
#ifndef P2P_ENGINE_SHARING_PUBLISH_H
#define P2P_ENGINE_SHARING_PUBLISH_H

struct sharing;

/* Both go on with sharing_adopt(), or end `s`. */
void sharing_publish(struct sharing *s);

/* A served file that was the item s->replaces: that is withdrawn first, unless
 * the content is the same. */
void sharing_replace(struct sharing *s);

#endif /* P2P_ENGINE_SHARING_PUBLISH_H */

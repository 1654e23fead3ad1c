/* SPDX-License-Identifier: MIT */
/* sharing_publish: the step of a share that signs the hashed files and lists
 * them in their group, at the tracker or else with the reachable members. */
#ifndef P2P_ENGINE_SHARING_PUBLISH_H
#define P2P_ENGINE_SHARING_PUBLISH_H

struct sharecmd;

/* Publish `s`, and then continue with sharing_adopt(), or end `s` on failure.
 * With s->has_old, changed files become the next version of that item. */
void sharing_publish(struct sharecmd *s);

#endif /* P2P_ENGINE_SHARING_PUBLISH_H */

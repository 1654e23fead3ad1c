/* SPDX-License-Identifier: MIT */
/* restore: an item whose stored manifest is damaged gets it again from its
 * tracker, or from a neighbour.
 */
#ifndef P2P_ENGINE_RESTORE_H
#define P2P_ENGINE_RESTORE_H

struct core;
struct restore;

/* It finds such items in the feed of the index. Free it after the inquiries. */
struct restore *restore_new(struct core *c);
void restore_free(struct restore *r);

/* A tracker answers again. */
void restore_retry(struct restore *r);

#endif /* P2P_ENGINE_RESTORE_H */

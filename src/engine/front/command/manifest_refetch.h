/* SPDX-License-Identifier: MIT */
/* manifest_refetch: replaces a damaged stored manifest with one from the
 * tracker or from a peer. */
#ifndef P2P_ENGINE_MANIFEST_REFETCH_H
#define P2P_ENGINE_MANIFEST_REFETCH_H

struct core;
struct manifest_refetch;

/* It finds such items in the feed of the index. Free it after the inquiries. */
struct manifest_refetch *manifest_refetch_new(struct core *c);
void manifest_refetch_free(struct manifest_refetch *r);

/* A tracker answers again. */
void manifest_refetch_retry(struct manifest_refetch *r);

#endif /* P2P_ENGINE_MANIFEST_REFETCH_H */

/* SPDX-License-Identifier: MIT */
/* manifest_refetch: replaces a damaged stored manifest with one from the
 * tracker or a peer. If neither has it and the copy is complete, the files are
 * hashed again. */
#ifndef P2P_ENGINE_MANIFEST_REFETCH_H
#define P2P_ENGINE_MANIFEST_REFETCH_H

struct core;
struct manifest_refetch;

/* Start observing the index for items whose record is unreadable. Free the
 * result only after inquiry_cancel_all(), since requests point into it. */
struct manifest_refetch *manifest_refetch_new(struct core *c);
void manifest_refetch_free(struct manifest_refetch *r);

/* Ask again for the manifests that are still missing. Call it when a tracker is
 * reachable again. */
void manifest_refetch_retry(struct manifest_refetch *r);

#endif /* P2P_ENGINE_MANIFEST_REFETCH_H */

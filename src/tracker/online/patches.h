/* SPDX-License-Identifier: MIT */
/* patches: a cache of the manifest patches (wire/patch.h) with which recent
 * versions were published, for members who have an earlier version. It is only
 * in memory: if a patch is missing, the whole manifest is sent. */
#ifndef P2P_TRACKER_PATCHES_H
#define P2P_TRACKER_PATCHES_H

#include <jansson.h>
#include <stdint.h>

struct mutation;
struct patches;

enum { PATCHES_MEMORY = 16 * 1024 * 1024 /* bytes; the oldest are evicted */ };

struct patches *patches_new(void);
void patches_free(struct patches *all);

/* Cache the patch of the publication `c`, if it has one. */
void patches_add(struct patches *all, const struct mutation *c);

/* A new JSON array of the patches that lead from version `base` to `hash`, in
 * order and in base64. Returns NULL if one is missing, or the chain exceeds
 * PATCH_CHAIN_MAX or PATCH_MAX. Also NULL if one was published before `since`,
 * when the member joined: it could reveal file names of a version that this
 * member never saw. */
json_t *patches_between(const struct patches *all, const char *base,
                        const char *hash, int64_t since);

#endif /* P2P_TRACKER_PATCHES_H */

/* SPDX-License-Identifier: MIT */
/* patches: those that the latest versions were published with (wire/patch.h),
 * for members who hold an earlier one. Only in memory: without them the whole
 * manifest travels.
 */
#ifndef P2P_TRACKER_PATCHES_H
#define P2P_TRACKER_PATCHES_H

#include <jansson.h>
#include <stdint.h>

struct mutation;
struct patches;

enum { PATCHES_MEMORY = 16 * 1024 * 1024 /* bytes; then the oldest go */ };

struct patches *patches_new(void);
void patches_free(struct patches *all);

/* Keep that of a publication, if it has one. */
void patches_add(struct patches *all, const struct mutation *c);

/* A new array of those that lead from `base` to `hash`, in base64 and in that
 * order. NULL when one is missing, or they are too many or too long, or one was
 * published before `since`: it has names of a version that a member who came
 * then never saw. */
json_t *patches_between(const struct patches *all, const char *base,
                        const char *hash, int64_t since);

#endif /* P2P_TRACKER_PATCHES_H */

/* SPDX-License-Identifier: MIT */
/* newest_version: who can confirm that a version is the newest. The stored list
 * of files cannot, since the author may have published another meanwhile. */
#ifndef P2P_ENGINE_NEWEST_VERSION_H
#define P2P_ENGINE_NEWEST_VERSION_H

#include <stdbool.h>

struct core;

/* Whether the list that has just come is that of a tracker with a majority. */
bool newest_version_has_tracker(struct core *c, const char *group);

/* Whether a member who stands in for the tracker offers this version, and no
 * newer one is known. */
bool newest_version_is_offered(struct core *c, const char *group,
                               const char *hash);

/* The error for the item `name` if neither is true; free(). */
char *newest_version_describe_doubt(struct core *c, const char *group,
                                    const char *name);

#endif /* P2P_ENGINE_NEWEST_VERSION_H */

/* SPDX-License-Identifier: MIT */
/* moved: keeps an ignored entry private when a directory above it is renamed or
 * moved. */
#ifndef P2P_ENGINE_RULES_MOVED_H
#define P2P_ENGINE_RULES_MOVED_H

#include "engine/local/rules/rules_internal.h"

struct ignore_hit;

int moved_open(struct rules *r); /* returns 0 or P2P_EIO */
void moved_close(struct rules *r);
/* Note that a line of `owner` hides this entry. */
void moved_remember(struct rules *r, struct rules_directory *owner,
                    const char *path, bool is_directory,
                    const struct ignore_hit *hit);
/* A quick test that comes before moved_match(). */
bool moved_knows_name(const struct rules *r, const char *path);
/* Whether this name was hidden at this path, or in this very directory wherever
 * that was. */
bool moved_knows_place(struct rules *r, const char *path);
/* Whether an entry may be one that was hidden elsewhere. If so, it
 * is remembered at this path too, and `m` gets its origin. */
bool moved_match(struct rules *r, const char *path, bool is_directory,
                 struct rules_match *m);
/* Returns whether the walk has met a hidden entry. */
bool moved_store(struct rules *r, bool is_whole);

#endif /* P2P_ENGINE_RULES_MOVED_H */

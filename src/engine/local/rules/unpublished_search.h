/* SPDX-License-Identifier: MIT */
/* unpublished_search: recognizes the unpublished files (store/unpublished.h)
 * during a walk, also after a move or a copy of their directory. As for ignored
 * entries (moved.h), that needs evidence. */
#ifndef P2P_ENGINE_RULES_UNPUBLISHED_SEARCH_H
#define P2P_ENGINE_RULES_UNPUBLISHED_SEARCH_H

#include "engine/local/rules/rules_internal.h"

struct unpublished_file;

/* Set r->unpublished, if the group has such files. Returns 0 or P2P_EIO. */
int unpublished_search_open(struct rules *r);
void unpublished_search_free(struct unpublished_search *s); /* or NULL */

/* Returns the unpublished file that this entry is, or NULL. If another rule
 * leaves the entry out, only its path counts. */
const struct unpublished_file *
unpublished_search_match(struct rules *r, const struct treewalk_entry *x,
                         bool is_left_out);

/* Store what the walk has found, with fresh samples. */
void unpublished_search_store(struct rules *r, bool is_whole);

#endif /* P2P_ENGINE_RULES_UNPUBLISHED_SEARCH_H */

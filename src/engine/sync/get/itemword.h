/* SPDX-License-Identifier: MIT */
/* itemword: finds out whether `get` could download a word: whether it is an
 * item, or FOLDER/INSIDE for an entry that the folder has. */
#ifndef P2P_ENGINE_ITEMWORD_H
#define P2P_ENGINE_ITEMWORD_H

#include <stdbool.h>

struct core;

typedef void itemword_cb(void *arg, bool is_item);

/* Search `group`, or all of the user's groups if it is NULL. Without the
 * tracker the stored lists count. `cb` runs once, maybe inside this call. */
void itemword_check(struct core *c, const char *group, const char *word,
                    itemword_cb *cb, void *arg);

#endif /* P2P_ENGINE_ITEMWORD_H */

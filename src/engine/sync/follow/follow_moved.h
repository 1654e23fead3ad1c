/* SPDX-License-Identifier: MIT */
/* follow_moved: finds a copy that the user has moved into a rule's directory.
 *
 * If a copy is missing, and the rule's directory has an untracked file or
 * folder of the same name, the old row is forgotten and the rule downloads the
 * item there. That download verifies the existing content, and inherits --keep
 * and the selection (storage_update.c). trash_moved.c takes care of the trash.
 */
#ifndef P2P_ENGINE_FOLLOW_MOVED_H
#define P2P_ENGINE_FOLLOW_MOVED_H

#include <stdbool.h>

struct follow_item;
struct index_row;

/* Whether `row` is a download that lies elsewhere than a rule with this
 * `directory` would put it. A single file may be in a subdirectory, as served
 * files are. */
bool follow_moved_is_elsewhere(const struct index_row *row,
                               const char *directory);

/* Call whenever the item is examined, with its copy or NULL. Starts a search if
 * one is due, and sets `i->search_ms`. Returns true while it is too early to
 * say that the user has removed the copy. */
bool follow_moved_seek(struct follow_item *i, const struct index_row *copy);

#endif /* P2P_ENGINE_FOLLOW_MOVED_H */

/* SPDX-License-Identifier: MIT */
/* state: what a folder's rules answer without looking at the disk or the
 * database. */
#ifndef P2P_ENGINE_RULES_STATE_H
#define P2P_ENGINE_RULES_STATE_H

#include "engine/local/rules/rules_internal.h"

/* Whether the previous version has this path. */
bool state_is_published(const struct rules *r, const char *path);
/* The same, also for a caller that has given only the manifest. */
bool state_is_in_previous(const struct rules *r, const char *path);
/* Whether it has the entry, in a directory that has been renamed since. */
bool state_has_moved(const struct rules *r, const char *path);

#endif /* P2P_ENGINE_RULES_STATE_H */

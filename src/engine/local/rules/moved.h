/* SPDX-License-Identifier: MIT */
/* moved: keeps an ignored entry private when a directory above it is renamed,
 * moved or copied, also into another folder.
 *
 * Each walk records what its patterns hide (private_records.h, moved_store.c).
 * An entry with a recorded name is held back if there is evidence that it is
 * the recorded one (moved_evidence.c), for as long as any pattern lasts that
 * has hidden it (moved_pattern.c). */
#ifndef P2P_ENGINE_RULES_MOVED_H
#define P2P_ENGINE_RULES_MOVED_H

#include "engine/local/rules/private_records.h"
#include "engine/local/rules/rules_internal.h"

struct ignore_hit;

/* Returns the profile's records, which the first call loads. */
struct private_records *moved_records(struct rules *r);

/* Note that a line of `owner` hides this entry. */
void moved_remember(struct rules *r, const struct rules_directory *owner,
                    const char *path, bool is_directory,
                    const struct ignore_hit *hit);

/* Whether an entry that no pattern hides is one that was hidden elsewhere. If
 * so, it is recorded at this path too, and `m` gets its origin. */
bool moved_match(struct rules *r, const char *path, bool is_directory,
                 struct rules_match *m);

/* The same for an entry that is private anyway. It is only recorded, so that it
 * stays private if that other cause ends. */
void moved_trace(struct rules *r, const char *path, bool is_directory);

#endif /* P2P_ENGINE_RULES_MOVED_H */

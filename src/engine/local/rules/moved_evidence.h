/* SPDX-License-Identifier: MIT */
/* moved_evidence: decides whether an entry is a recorded one that has been
 * moved or copied with its directory. An equal name alone proves nothing, and
 * neither does a directory's inode, which FAT and a restore change. */
#ifndef P2P_ENGINE_RULES_MOVED_EVIDENCE_H
#define P2P_ENGINE_RULES_MOVED_EVIDENCE_H

#include "engine/local/rules/private_records.h"
#include "engine/local/rules/rules_internal.h"

/* Returns the private entries of other paths that the one at `path` resembles
 * most, linked by `next_match`; or NULL. `*is_suspect` is set if it lacks their
 * content. Marks those that have been found. */
struct private_entry *moved_evidence_find(struct rules *r,
                                          const struct private_records *all,
                                          const char *path, bool is_directory,
                                          bool *is_suspect);

#endif /* P2P_ENGINE_RULES_MOVED_EVIDENCE_H */

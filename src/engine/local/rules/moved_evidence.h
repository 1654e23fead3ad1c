/* SPDX-License-Identifier: MIT */
/* moved_evidence: decides whether an entry is a recorded one that has been
 * moved or copied with its directory. An equal name alone proves nothing, and
 * neither does a directory's inode, which FAT and a restore change. */
#ifndef P2P_ENGINE_RULES_MOVED_EVIDENCE_H
#define P2P_ENGINE_RULES_MOVED_EVIDENCE_H

#include "engine/local/rules/private_records.h"
#include "engine/local/rules/rules_internal.h"

/* Returns the list of the recorded entries that `path` could be, or NULL. */
struct private_entry *moved_evidence_list(struct rules *r,
                                          const struct private_records *all,
                                          const char *path);
/* Whether `h`, which has the name of `path`, is recorded at that very path. */
bool moved_evidence_is_at(struct rules *r, const struct private_entry *h,
                          const char *path);
/* Whether a private entry is recorded at `path`, and no other has replaced it.
 */
bool moved_evidence_has_stayed(struct rules *r,
                               const struct private_records *all,
                               const char *path);

enum moved_evidence {
    EVIDENCE_NONE,
    EVIDENCE_OF_PLACE, /* its directory fits, but its content does not */
    EVIDENCE_FULL,
};

/* Whether the entry at `path` is `h`. Sets h->is_found. */
enum moved_evidence moved_evidence_find(struct rules *r,
                                        const struct private_records *all,
                                        struct private_entry *h,
                                        const char *path);

#endif /* P2P_ENGINE_RULES_MOVED_EVIDENCE_H */

/* SPDX-License-Identifier: MIT */
/* moved_evidence: decides whether an entry is a recorded one that has been
 * moved or copied with its directory. An equal name alone proves nothing, and
 * neither does a directory's inode, which FAT and a restore change. */
#ifndef P2P_ENGINE_RULES_MOVED_EVIDENCE_H
#define P2P_ENGINE_RULES_MOVED_EVIDENCE_H

#include "engine/local/rules/private_records.h"
#include "engine/local/rules/rules_internal.h"

enum moved_evidence {
    EVIDENCE_NONE,
    EVIDENCE_SUSPECT, /* its place fits, but none of its own content does */
    EVIDENCE_CONTENT,
};

/* Whether the entry at `path`, which has the name of `h`, is `h`. */
enum moved_evidence moved_evidence_find(struct rules *r,
                                        const struct private_entry *h,
                                        const char *path);

#endif /* P2P_ENGINE_RULES_MOVED_EVIDENCE_H */

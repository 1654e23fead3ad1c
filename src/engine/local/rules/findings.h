/* SPDX-License-Identifier: MIT */
/* findings: words the verdicts that need the user's attention, and stores them
 * for `status`. */
#ifndef P2P_ENGINE_RULES_FINDINGS_H
#define P2P_ENGINE_RULES_FINDINGS_H

#include "engine/local/rules/rules_internal.h"

/* Note what the user should know about a verdict. */
void findings_add(struct rules *r, const char *path, enum leftout_cause cause,
                  const struct rules_match *m);
/* The same for an entry that is published although it is junk. */
void findings_add_junk(struct rules *r, const char *path);

#endif /* P2P_ENGINE_RULES_FINDINGS_H */

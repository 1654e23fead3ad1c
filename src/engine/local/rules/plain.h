/* SPDX-License-Identifier: MIT */
/* plain: the facts about an entry that hold in any folder, whatever its
 * patterns are. */
#ifndef P2P_ENGINE_RULES_PLAIN_H
#define P2P_ENGINE_RULES_PLAIN_H

#include "engine/local/rules/rules_internal.h"

/* The last component of `path`. */
const char *plain_last_name(const char *path);
/* Set the facts that follow from the path alone. */
void plain_examine_name(const char *path, struct rules_facts *f);

#endif /* P2P_ENGINE_RULES_PLAIN_H */

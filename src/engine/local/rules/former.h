/* SPDX-License-Identifier: MIT */
/* former: asks the folder from which a directory was carried off about its
 * entries. */
#ifndef P2P_ENGINE_RULES_FORMER_H
#define P2P_ENGINE_RULES_FORMER_H

#include "engine/local/rules/rules_internal.h"

/* Whether an entry is private where its directory used to be. If so, `m` gets
 * its origin. */
bool former_match(struct rules *r, const char *path, bool is_directory,
                  struct rules_match *m);

#endif /* P2P_ENGINE_RULES_FORMER_H */

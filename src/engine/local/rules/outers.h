/* SPDX-License-Identifier: MIT */
/* outers: asks the enclosing folders, which enclosing.c has loaded, about an
 * entry. */
#ifndef P2P_ENGINE_RULES_OUTERS_H
#define P2P_ENGINE_RULES_OUTERS_H

#include "engine/local/rules/rules_internal.h"

/* What the enclosing folders say about this very entry. */
struct rules_match outers_match(const struct rules *r, const char *path,
                                bool is_directory);

#endif /* P2P_ENGINE_RULES_OUTERS_H */

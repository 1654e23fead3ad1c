/* SPDX-License-Identifier: MIT */
/* lines: matches a path against the lines of the .p2pignore files above it, and
 * remembers what they hide. */
#ifndef P2P_ENGINE_RULES_LINES_H
#define P2P_ENGINE_RULES_LINES_H

#include "engine/local/rules/rules_internal.h"

/* What the lines in the directories above `path` say about that very entry. */
struct rules_match lines_match(struct rules *r, const char *path,
                               bool is_directory);
/* The same for the lines of the enclosing folders. */
struct rules_match lines_match_outers(const struct rules *r, const char *path,
                                      bool is_directory);

#endif /* P2P_ENGINE_RULES_LINES_H */

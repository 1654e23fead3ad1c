/* SPDX-License-Identifier: MIT */
/* absolute: recognizes the lines of a .p2pignore that are absolute paths into
 * its directory. */
#ifndef P2P_ENGINE_RULES_ABSOLUTE_H
#define P2P_ENGINE_RULES_ABSOLUTE_H

#include "engine/local/rules/rules_internal.h"

/* Parse `text` as patterns of `d`, which may be absolute paths. */
struct ignore *absolute_parse(const struct rules *r,
                              const struct rules_directory *d,
                              const char *text);

#endif /* P2P_ENGINE_RULES_ABSOLUTE_H */

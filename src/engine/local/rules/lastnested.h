/* SPDX-License-Identifier: MIT */
/* lastnested: remembers the last text of a folder's nested .p2pignore files, so
 * that it still applies when a file is missing. */
#ifndef P2P_ENGINE_RULES_LASTNESTED_H
#define P2P_ENGINE_RULES_LASTNESTED_H

#include "engine/local/rules/rules_internal.h"

/* Load what is remembered about the folder, or about the one of which it is a
 * copy. Returns 0 or P2P_EIO. */
int lastnested_open(struct rules *r);
/* Returns whether the walk has met nested patterns. */
bool lastnested_store(struct rules *r, bool is_whole);
/* Store what recognizes the folder after a move or in a copy. */
void lastnested_store_sample(const struct rules *r);
/* The text for a directory that has no usable file: NULL if there is none,
 * or ROW_UNKNOWN. */
const char *lastnested_recall(const struct rules *r,
                              const struct rules_directory *d);

#endif /* P2P_ENGINE_RULES_LASTNESTED_H */

/* SPDX-License-Identifier: MIT */
/* public_namesakes: recognizes an entry that has the name of a private one, but
 * is public. Otherwise deleting an ignored dist/index.html while src is renamed
 * would withdraw src/index.html. moved_store.c records such entries. */
#ifndef P2P_ENGINE_RULES_PUBLIC_NAMESAKES_H
#define P2P_ENGINE_RULES_PUBLIC_NAMESAKES_H

#include "engine/local/rules/private_records.h"
#include "engine/local/rules/rules_internal.h"

/* Whether `path` is recorded, and untouched since. */
bool public_namesakes_is_current(struct rules *r,
                                 const struct private_records *all,
                                 const char *path);
/* Whether the entry at `path` is a recorded one, or a copy of it. Copies do not
 * count with `needs_move`, since a sample sees only a part of an entry. */
bool public_namesakes_has(struct rules *r, const struct private_records *all,
                          const char *path, bool needs_move);
/* Whether it is a file whose content the previous version has, under any name.
 */
bool public_namesakes_has_content(struct rules *r, const char *path);

#endif /* P2P_ENGINE_RULES_PUBLIC_NAMESAKES_H */

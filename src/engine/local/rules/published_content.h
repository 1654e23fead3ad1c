/* SPDX-License-Identifier: MIT */
/* published_content: looks up what the group has of a folder or a served
 * directory. The answers are false if that is unknown. */
#ifndef P2P_ENGINE_RULES_PUBLISHED_CONTENT_H
#define P2P_ENGINE_RULES_PUBLISHED_CONTENT_H

#include "engine/local/rules/rules_internal.h"

bool published_content_is_empty(const struct rules *r, const char *path);

/* Whether the previous version has the file's content, under any name. */
bool published_content_has(struct rules *r, const char *path);

/* Whether the file has the content of a published one that has left its path.
 * If so, `root` is its Merkle root. */
bool published_content_has_moved(const struct rules *r, const char *path,
                                 uint8_t root[32]);

#endif /* P2P_ENGINE_RULES_PUBLISHED_CONTENT_H */

/* SPDX-License-Identifier: MIT */
/* key_files: remembers which files of a folder hold a private key, so that a
 * scan need not open the other files that it has seen before. */
#ifndef P2P_ENGINE_RULES_KEY_FILES_H
#define P2P_ENGINE_RULES_KEY_FILES_H

#include "engine/local/rules/rules_internal.h"

void key_files_open(struct rules *r);

/* Whether the file held a key when it was last read. */
bool key_files_has(const struct rules *r, const char *path);
/* Whether it is known that no key was published at this path. */
bool key_files_is_withheld(const struct rules *r, const char *path);
/* Record a key, and whether a '!' line includes it. */
void key_files_add(struct rules *r, const char *path, bool is_included);
/* Record the key instead as a published one that has moved, if it is that. */
bool key_files_accept_move(struct rules *r, const char *path);

/* Whether the file holds a key. It is opened only if it held one before, or if
 * the rules' setup asks for that. */
bool key_files_match(const struct rules *r, const char *path);

#endif /* P2P_ENGINE_RULES_KEY_FILES_H */

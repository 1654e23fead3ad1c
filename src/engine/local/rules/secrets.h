/* SPDX-License-Identifier: MIT */
/* secrets: recognizes the usual places of keys and passwords. */
#ifndef P2P_ENGINE_RULES_SECRETS_H
#define P2P_ENGINE_RULES_SECRETS_H

#include "engine/local/rules/rules_internal.h"

/* Whether the directory is $HOME, or the home directory of its owner. */
bool secrets_is_home(int fd);

/* Whether this very entry is a secret, whatever its directory is. */
bool secrets_match(const struct rules *r, const char *path, bool is_directory);

#endif /* P2P_ENGINE_RULES_SECRETS_H */

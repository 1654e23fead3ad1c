/* SPDX-License-Identifier: MIT */
/* hidden_names: lists the hidden names (those with a leading dot) in a folder's
 * paths, to warn the user of what sharing it publishes. The "secrets" among
 * them are .ssh, .gnupg, .env, .aws and .netrc. No I/O. */
#ifndef P2P_ENGINE_HIDDEN_NAMES_H
#define P2P_ENGINE_HIDDEN_NAMES_H

#include <stdbool.h>

struct hash_reuse;
struct err;
struct manifest;
struct tree;

enum { HIDDEN_NAMES_SHOWN = 3 /* in a report, besides the secrets */ };

/* Whether any component of `path` is a secret. */
bool hidden_names_is_secret(const char *path);

/* The next two functions return a list such as ".ssh, .env", or NULL if it is
 * empty; free() it. */

/* Lists the secrets in `m`, then up to `others` other hidden names. */
char *hidden_names_list(const struct manifest *m, unsigned others);

/* Lists the secrets in the paths of files that are in `t` but not in the
 * previous version `base`, which may be NULL. */
char *hidden_names_new_secrets(const struct tree *t,
                               const struct hash_reuse *base);

/* hidden_names_check() returns this internal code if `t` has new secrets, or if
 * there is no `base` and the item is itself in a secret. `e` then holds the
 * text for asking the user. Otherwise it returns 0. */
enum { HIDDEN_NAMES_ESECRETS = -200 };
int hidden_names_check(const struct tree *t, const struct hash_reuse *base,
                       struct err *e);

#endif /* P2P_ENGINE_HIDDEN_NAMES_H */

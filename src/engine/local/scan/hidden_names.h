/* SPDX-License-Identifier: MIT */
/* hidden_names: collects the names with a leading dot in the paths of a folder,
 * so that the user can be told what a share publishes. No I/O.
 */
#ifndef P2P_ENGINE_HIDDEN_NAMES_H
#define P2P_ENGINE_HIDDEN_NAMES_H

#include <stdbool.h>

struct hash_reuse;
struct err;
struct manifest;
struct tree;

enum { HIDDEN_NAMES_SHOWN = 3 /* in a report, besides the secrets */ };

/* Whether `path` is a well-known secret, or lies inside one. */
bool hidden_names_is_secret(const char *path);

/* Both return a list such as ".ssh, .env", or NULL for none; free(). */

/* The well-known secrets, then up to `others` other hidden names. */
char *hidden_names_list(const struct manifest *m, unsigned others);

/* The well-known secrets with files that `base` (or NULL) does not have. */
char *hidden_names_new_secrets(const struct tree *t,
                               const struct hash_reuse *base);

/* Fails with this internal code if there are any, or if a new item is itself a
 * secret. `e` gets the text of the question to ask. */
enum { HIDDEN_NAMES_ESECRETS = -200 };
int hidden_names_check(const struct tree *t, const struct hash_reuse *base,
                       struct err *e);

#endif /* P2P_ENGINE_HIDDEN_NAMES_H */

/* SPDX-License-Identifier: MIT */
/* hidden_names: lists the hidden names (those with a leading dot) in a folder's
 * paths, to tell the user that sharing it publishes them. No I/O. */
#ifndef P2P_ENGINE_HIDDEN_NAMES_H
#define P2P_ENGINE_HIDDEN_NAMES_H

struct manifest;

/* Returns the first few hidden names in `m`, such as ".git, .vscode", or NULL
 * if there are none; free() it. Secrets are always listed, and come first. */
char *hidden_names_list(const struct manifest *m);

#endif /* P2P_ENGINE_HIDDEN_NAMES_H */

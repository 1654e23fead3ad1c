/* SPDX-License-Identifier: MIT */
/* share_preview: `share` with COMMAND_OPTION_PREVIEW, which looks for
 * well-known secret files that sharing the path would publish. It publishes
 * nothing and needs no account. The reply's text lists their names; it is "."
 * if the path itself is a secret, and NULL if there are none. */
#ifndef P2P_ENGINE_SHARE_PREVIEW_H
#define P2P_ENGINE_SHARE_PREVIEW_H

struct command;
struct core;

void share_preview_run(struct core *c, const struct command *command);

#endif /* P2P_ENGINE_SHARE_PREVIEW_H */

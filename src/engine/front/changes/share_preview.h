/* SPDX-License-Identifier: MIT */
/* share_preview: `share` with COMMAND_OPTION_PREVIEW. It publishes nothing and
 * needs no account. The reply's text lists the well-known secrets that the path
 * would publish, and is NULL if there are none.
 */
#ifndef P2P_ENGINE_SHARE_PREVIEW_H
#define P2P_ENGINE_SHARE_PREVIEW_H

struct command;
struct core;

void share_preview_run(struct core *c, const struct command *command);

#endif /* P2P_ENGINE_SHARE_PREVIEW_H */

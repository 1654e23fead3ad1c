/* SPDX-License-Identifier: MIT */
/* weblinkcmd: the commands `link`, `links` and `unlink`, which create, list and
 * revoke browser links. */
#ifndef P2P_ENGINE_WEBLINKCMD_H
#define P2P_ENGINE_WEBLINKCMD_H

struct command;
struct core;

void weblinkcmd_make(struct core *c, const struct command *command);
void weblinkcmd_list(struct core *c, const struct command *command);
void weblinkcmd_end(struct core *c, const struct command *command);

/* Apply a COMMAND_SETTING if it names a link.* setting, and ignore any other.
 * Sends no reply. */
void weblinkcmd_setting(struct core *c, const struct command *command);

/* Continue the `link` commands whose listener no longer waits for the router
 * (weblisten_awaits_router()). If the engine is stopping, they end instead. */
void weblinkcmd_resume(struct core *c);

#endif /* P2P_ENGINE_WEBLINKCMD_H */

/* SPDX-License-Identifier: MIT */
/* weblinkcmd: the commands link, links and unlink. */
#ifndef P2P_ENGINE_WEBLINKCMD_H
#define P2P_ENGINE_WEBLINKCMD_H

struct command;
struct core;

void weblinkcmd_make(struct core *c, const struct command *command);
void weblinkcmd_list(struct core *c, const struct command *command);
void weblinkcmd_end(struct core *c, const struct command *command);

/* Take a COMMAND_SETTING if it is one of link.*; it is not answered here. */
void weblinkcmd_setting(struct core *c, const struct command *command);

/* Go on with those that waited for the router; when the engine stops they end.
 */
void weblinkcmd_resume(struct core *c);

#endif /* P2P_ENGINE_WEBLINKCMD_H */

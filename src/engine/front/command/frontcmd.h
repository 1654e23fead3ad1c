/* SPDX-License-Identifier: MIT */
/* frontcmd: screens and scripts come to an engine that runs, change its
 * settings, and go.
 */
#ifndef P2P_ENGINE_FRONTCMD_H
#define P2P_ENGINE_FRONTCMD_H

struct command;
struct core;

/* Refused when the commands that follow would go to another tracker than the
 * one that was named. */
void frontcmd_attach(struct core *c, const struct command *command);
void frontcmd_detach(struct core *c, const struct command *command);

/* Keys that mean nothing to the engine are passed over. The directory for
 * downloads comes as `path`, and is that front end's own. */
void frontcmd_setting(struct core *c, const struct command *command);

#endif /* P2P_ENGINE_FRONTCMD_H */

/* SPDX-License-Identifier: MIT */
/* hostcmd: "meet at this computer": the commands about the profile's own
 * tracker.
 */
#ifndef P2P_ENGINE_HOSTCMD_H
#define P2P_ENGINE_HOSTCMD_H

#include <jansson.h>
#include <stdbool.h>

struct command;
struct core;
struct group;
struct hostcmd;

struct hostcmd *hostcmd_new(struct core *c);
void hostcmd_free(struct hostcmd *h); /* after trackercmd_free() */

/* Start the tracker unless the user stopped it. It blocks, before the loop
 * runs, so that the first command finds it. */
void hostcmd_resume(struct hostcmd *h);

/* It should run, and does not. */
bool hostcmd_is_down(const struct hostcmd *h);

/* Friends have found it through the DHT, and now cannot. */
bool hostcmd_is_cut_off(const struct hostcmd *h);

/* A sentence if another computer runs a copy of our tracker; else NULL. */
const char *hostcmd_duplicate(const struct hostcmd *h);

/* A tracker is connected anew: it may be ours, started by somebody else. */
void hostcmd_session_ready(struct hostcmd *h);

/* A group that meets here gets the addresses of now into its history. */
void hostcmd_tell_group(struct hostcmd *h, struct group *g);

/* As hostoffer_notified() and hostoffer_refresh(). */
void hostcmd_offers_notified(struct hostcmd *h);
void hostcmd_offers_changed(struct hostcmd *h, const char *group);

/* A push recovery.*; it counts only from our own tracker. */
void hostcmd_recovery_push(struct hostcmd *h, const char *pin,
                           const char *method, json_t *params);

void hostcmd_show(struct core *c, const struct command *command);
/* With `number` 1 it answers before the router does, and without rows. */
void hostcmd_start(struct core *c, const struct command *command);
void hostcmd_stop(struct core *c, const struct command *command);
void hostcmd_relay(struct core *c, const struct command *command);
void hostcmd_rename(struct core *c, const struct command *command);
void hostcmd_backup(struct core *c, const struct command *command);

/* An invitation waits until it is known where friends find that tracker. */
void hostcmd_invite(struct core *c, const struct command *command);
void hostcmd_move(struct core *c, const struct command *command);
void hostcmd_note(struct core *c, const struct command *command);

/* These of groupcmd.h need to know which tracker is ours. */
void hostcmd_leave(struct core *c, const struct command *command);
void hostcmd_transfer(struct core *c, const struct command *command);

/* The two sides of hostfriend.h. */
void hostcmd_ask(struct core *c, const struct command *command);
void hostcmd_host_for(struct core *c, const struct command *command);

#endif /* P2P_ENGINE_HOSTCMD_H */

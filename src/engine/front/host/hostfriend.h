/* SPDX-License-Identifier: MIT */
/* hostfriend: the two messages that people exchange so that a friend hosts
 * their group's tracker.
 *
 * The request is "host for" followed by an ordinary invitation. The reply is
 * the address of the friend's tracker, to be given to `move_group`. An
 * invitation is tied to its entry in the membership log, not to a tracker, so
 * after the move it works at the friend's tracker.
 */
#ifndef P2P_ENGINE_HOSTFRIEND_H
#define P2P_ENGINE_HOSTFRIEND_H

struct command;
struct core;
struct hostnews;
struct invitation;
struct rows;

/* The command `host ask`: create an invitation, and reply with the request to
 * send. `own` is the address of the tracker that this computer hosts, or
 * NULL. */
void hostfriend_ask(struct core *c, const struct command *command,
                    const struct invitation *own);

/* Initialise `rows` with the ROWS_FIELDS that answer `host for`: the message to
 * send back, and the invitation `request` rewritten for this computer's
 * tracker, which `n` describes. */
void hostfriend_reply(const struct hostnews *n,
                      const struct invitation *request, struct rows *rows);

#endif /* P2P_ENGINE_HOSTFRIEND_H */

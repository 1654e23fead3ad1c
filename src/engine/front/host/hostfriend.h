/* SPDX-License-Identifier: MIT */
/* hostfriend: the two messages by which a friend comes to host a group.
 *
 * The request is "host for" and an ordinary invitation. The reply is the line
 * of the friend's tracker, for 'move_group'. An invitation names its entry, not
 * the place of the history, so after the move it works at that tracker.
 */
#ifndef P2P_ENGINE_HOSTFRIEND_H
#define P2P_ENGINE_HOSTFRIEND_H

struct command;
struct core;
struct hostnews;
struct invitation;
struct rows;

/* 'host ask'. `own` is the line of this computer's tracker, or NULL. */
void hostfriend_ask(struct core *c, const struct command *command,
                    const struct invitation *own);

/* Make the ROWS_FIELDS of 'host for'. `n` is our tracker. */
void hostfriend_reply(const struct hostnews *n,
                      const struct invitation *request, struct rows *rows);

#endif /* P2P_ENGINE_HOSTFRIEND_H */

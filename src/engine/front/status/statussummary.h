/* SPDX-License-Identifier: MIT */
/* statussummary: the three lines that `status` prints when there is no problem:
 * what is shared, what is followed, and who else has copies. For the last it
 * waits briefly for the trackers. */
#ifndef P2P_ENGINE_STATUSSUMMARY_H
#define P2P_ENGINE_STATUSSUMMARY_H

struct command;
struct core;
struct rows;
struct statuscensus;

/* Answers the command with `entries`, which it takes. */
void statussummary_reply(struct core *c, const struct command *command,
                         const struct statuscensus *census,
                         struct rows *entries);

#endif /* P2P_ENGINE_STATUSSUMMARY_H */

/* SPDX-License-Identifier: MIT */
/* statussummary: the three lines that `status` prints when there is no problem:
 * what is shared, what is downloaded automatically, and who else has copies. It
 * waits briefly for the trackers to answer the last. */
#ifndef P2P_ENGINE_STATUSSUMMARY_H
#define P2P_ENGINE_STATUSSUMMARY_H

struct command;
struct core;
struct rows;
struct statuscensus;

/* Answer the command with the summary and `entries`. Takes ownership of
 * `entries`. */
void statussummary_reply(struct core *c, const struct command *command,
                         const struct statuscensus *census,
                         struct rows *entries);

#endif /* P2P_ENGINE_STATUSSUMMARY_H */

/* SPDX-License-Identifier: MIT */
/* hostport: the port of the profile's tracker. p2ptui chooses a free one at the
 * first start. It chooses again if another tracker has taken that one since, as
 * happens to two users of one computer.
 */
#ifndef P2P_ENGINE_HOSTPORT_H
#define P2P_ENGINE_HOSTPORT_H

struct contact;
struct core;

/* The text `config` with a line for 'listen'; free() it. `address` is the
 * tracker's public name, or NULL. */
char *hostport_choose(const struct core *c, const char *config,
                      const char *address);

/* Replace the text `config` if the tracker of `dir` has to move. A port that
 * the user wrote there stays, and so does one that another kind of program
 * holds. */
void hostport_choose_again(const struct core *c, const char *dir,
                           char **config);

/* The tracker is at `local`, which has its pin. Put that in the list of
 * trackers in place of the same host with an earlier port. */
void hostport_follow(struct core *c, const struct contact *local);

#endif /* P2P_ENGINE_HOSTPORT_H */

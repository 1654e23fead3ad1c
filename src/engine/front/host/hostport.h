/* SPDX-License-Identifier: MIT */
/* hostport: chooses the port of the tracker that this profile hosts. p2ptui
 * picks a free port at the first start. It picks again if another tracker has
 * taken that port since, as happens when two users share a computer. */
#ifndef P2P_ENGINE_HOSTPORT_H
#define P2P_ENGINE_HOSTPORT_H

struct contact;
struct core;

/* Returns a copy of the configuration text `config` with `listen` set to a free
 * port; free() it. `address` is the tracker's public address, or NULL. */
char *hostport_choose(const struct core *c, const char *config,
                      const char *address);

/* If another tracker has taken the port of the tracker in `dir`, free `*config`
 * and replace it with a text that has a new port. The port is kept if the user
 * chose it, or if the program that holds it is not a tracker. */
void hostport_choose_again(const struct core *c, const char *dir,
                           char **config);

/* The hosted tracker listens at `local`, which includes its pin. If the list of
 * trackers has the same pin and host with an earlier port, replace that entry
 * and tell the user. */
void hostport_follow(struct core *c, const struct contact *local);

#endif /* P2P_ENGINE_HOSTPORT_H */

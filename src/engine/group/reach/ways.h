/* SPDX-License-Identifier: MIT */
/* ways: the dialer of the downloads, which has meetings and relays to help. */
#ifndef P2P_ENGINE_WAYS_H
#define P2P_ENGINE_WAYS_H

struct core;
struct dialer;

/* `from` is the local address of calls; "" or NULL: any. */
struct dialer *ways_new_dialer(struct core *c, const char *from);

#endif /* P2P_ENGINE_WAYS_H */

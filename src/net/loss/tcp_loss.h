/* SPDX-License-Identifier: MIT */
/* tcp_loss: moves a TCP connection to BBR while it suffers from random loss. */
#ifndef P2P_NET_TCP_LOSS_H
#define P2P_NET_TCP_LOSS_H

#include <stdbool.h>

struct tcp_loss;

/* For the whole process. It is off at first, and in a tracker. */
void tcp_loss_enable(void);

/* Call it when much is being sent. `*t` begins as NULL; free() it. */
void tcp_loss_check(struct tcp_loss **t, int fd);

/* Whether loss limits it, because the kernel has refused BBR. NULL is allowed.
 */
bool tcp_loss_is_limit(const struct tcp_loss *t);

#endif /* P2P_NET_TCP_LOSS_H */

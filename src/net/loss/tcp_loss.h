/* SPDX-License-Identifier: MIT */
/* tcp_loss: switches a TCP connection to BBR congestion control while it
 * suffers random packet loss (see detector.h). */
#ifndef P2P_NET_TCP_LOSS_H
#define P2P_NET_TCP_LOSS_H

#include <stdbool.h>

struct tcp_loss;

/* Enable the switching for the whole process. It is off by default, and a
 * tracker leaves it off. */
void tcp_loss_enable(void);

/* Sample the socket `fd`, and change its congestion control if needed. Call it
 * before each large write. `*t` starts as NULL and is allocated here; the
 * caller releases it with free(). */
void tcp_loss_check(struct tcp_loss **t, int fd);

/* Whether random loss limits the connection, because the kernel has refused to
 * switch it to BBR. False for NULL. */
bool tcp_loss_is_limit(const struct tcp_loss *t);

#endif /* P2P_NET_TCP_LOSS_H */

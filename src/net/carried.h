/* SPDX-License-Identifier: MIT */
/* carried: a socket pair that stands for a connection to another computer.
 *
 * Another process carries its bytes (tunnel/tunnel.h), so the kernel knows
 * neither who is at the far end nor how the line does. Whoever hands out the
 * descriptor says so here. A conn on it then answers conn_address(),
 * conn_rtt_us() and conn_is_unheard() as one on TCP does; conn_own_port() is 0.
 *
 * Nothing is to be released: what was said ends when the descriptor is closed.
 * It does not pass to a copy by dup(). Any thread may call.
 */
#ifndef P2P_NET_CARRIED_H
#define P2P_NET_CARRIED_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct sockaddr_storage;

/* `fd` leads to `address`, which is "ip:port". Before it is handed out. */
void carried_add(int fd, const char *address);

/* News of the path to `address`, for all descriptors that lead there.
 * `unacked_ms`: for how long data has waited for an acknowledgement; 0 when
 * none waits. Above 0 it counts on by itself, so report when the path falls
 * silent, when it answers again, and when the round trip has changed much. */
void carried_report(const char *address, uint32_t rtt_us, uint32_t unacked_ms);

/* Was `fd` added? Then no TCP port is at either end. */
bool carried_has(int fd);
bool carried_leads_to(const char *address); /* was one added for it? */

/* In place of getpeername() and TCP_INFO, for a socket of either kind. */
bool carried_get_peer(int fd, struct sockaddr_storage *out);
uint32_t carried_rtt_us(int fd); /* 0: unknown */
size_t carried_unacked(int fd);  /* as conn_unacked() */

#endif /* P2P_NET_CARRIED_H */

/* SPDX-License-Identifier: MIT */
/* address: socket addresses as text, IPv4 in IPv6 shown as plain IPv4. */
#ifndef P2P_NET_ADDRESS_H
#define P2P_NET_ADDRESS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "util/ipscope.h"

struct sockaddr;
struct sockaddr_storage;

enum { ADDRESS_TEXT_MAX = 64 /* "[v6]:port" with its NUL */ };

/* "127.0.0.1" or "::1" into `out`; "?" for other families. */
void address_host(const struct sockaddr *a, char out[ADDRESS_TEXT_MAX]);

/* "127.0.0.1:80" or "[::1]:80"; "?" for other families. */
void address_format(const struct sockaddr *a, char out[ADDRESS_TEXT_MAX]);

/* The other way round, for both forms; no name is looked up. */
bool address_from_host(const char *host, uint16_t port,
                       struct sockaddr_storage *out);
bool address_from_text(const char *text, struct sockaddr_storage *out);

uint16_t address_port(const struct sockaddr *a);
uint16_t address_own_port(int fd); /* 0 when it has none */

/* The network of `host` ("127.0.0.1", "::1"), as "10.1.2.0/24" or
 * "2001:db8::/48"; the text itself when it is no address. */
void address_block(const char *host, unsigned v4_bits, unsigned v6_bits,
                   char out[ADDRESS_TEXT_MAX]);

/* True when both name the same host and port. */
bool address_is_equal(const struct sockaddr *a, const struct sockaddr *b);

enum ipscope address_scope(const struct sockaddr *a);

/* Can somebody at `to` answer a call from the local address `from`? */
bool address_can_call(const struct sockaddr *from, const struct sockaddr *to);

#endif /* P2P_NET_ADDRESS_H */

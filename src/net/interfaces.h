/* SPDX-License-Identifier: MIT */
/* interfaces: the addresses of this computer that others may call. */
#ifndef P2P_NET_INTERFACES_H
#define P2P_NET_INTERFACES_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "net/address.h"

/* Write "ip:port" of those that a listener at `host` ("" = all) and `port`
 * answers at, IPv4 first: none of the loopback, nor link-local ones, which mean
 * something else elsewhere. Returns how many, at most `max`. */
size_t interfaces_list(const char *host, uint16_t port,
                       char (*out)[ADDRESS_TEXT_MAX], size_t max);

/* The same for the private IPv4 addresses of VPN interfaces. */
size_t interfaces_of_vpns(uint16_t port, char (*out)[ADDRESS_TEXT_MAX],
                          size_t max);

/* The same for all private and link-local IPv4 addresses. Those of bridges for
 * containers and virtual machines come last. */
size_t interfaces_of_lans(uint16_t port, char (*out)[ADDRESS_TEXT_MAX],
                          size_t max);

/* Whether the interface of this name, such as "tun0", belongs to a VPN. */
bool interfaces_is_vpn(const char *name);
bool interfaces_is_vpn_index(unsigned index);

/* Whether a connected interface has the IP address `host`. An `index` other
 * than 0 says which interface. */
bool interfaces_owns(unsigned index, const char *host);

/* Has this computer a network that leads to "ip:port"? Nothing is sent. */
bool interfaces_lead_to(const char *address);

/* Is "ip:port" this computer, or in one of its own subnets? */
bool interfaces_are_near(const char *address);

/* The same without the subnets of VPNs, whose packets take the uplink. */
bool interfaces_are_in_lan(const char *address);

/* Does a socket still have an address of this computer? When it moved to
 * another network, nothing comes any more on those of before, and nobody says
 * so. */
bool interfaces_have(int fd);

#endif /* P2P_NET_INTERFACES_H */

/* SPDX-License-Identifier: MIT */
/* ssdp: parses a UPnP device's response to an SSDP search. No I/O. */
#ifndef P2P_WIRE_SSDP_H
#define P2P_WIRE_SSDP_H

#include <stddef.h>

enum { SSDP_DATAGRAM = 1536 };

/* The Location header, which is the URL of the device's description; free() it.
 * Returns NULL if there is none. */
char *ssdp_location(const char *answer, size_t size);

#endif /* P2P_WIRE_SSDP_H */

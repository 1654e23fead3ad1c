/* SPDX-License-Identifier: MIT */
/* ssdp: reads the answer of a UPnP device to a search. No I/O. */
#ifndef P2P_WIRE_SSDP_H
#define P2P_WIRE_SSDP_H

#include <stddef.h>

enum { SSDP_DATAGRAM = 1536 };

/* The URL of the device's description, to be freed; NULL if there is none. */
char *ssdp_location(const char *answer, size_t size);

#endif /* P2P_WIRE_SSDP_H */

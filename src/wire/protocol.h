/* SPDX-License-Identifier: MIT */
/* protocol: the protocol numbers in server.hello. In the parameters and in the
 * result "protocol" is the newest that a side speaks, and "min_protocol" the
 * oldest, if that is another one. */
#ifndef P2P_WIRE_PROTOCOL_H
#define P2P_WIRE_PROTOCOL_H

#include <jansson.h>
#include <stdbool.h>
#include <stdint.h>

enum { PROTOCOL_NUMBER = 1 };

/* The other side needs a later protocol than ours. */
bool protocol_is_too_new(const json_t *hello);

/* The ABILITY_BIT()s of those that it reports and that we know. */
uint64_t protocol_abilities(const json_t *hello);

/* Does this error message say that a method is unknown or a parameter missing?
 * Between our own programs that means different versions. NULL is allowed. */
bool protocol_is_mismatch(const char *message);

#endif /* P2P_WIRE_PROTOCOL_H */

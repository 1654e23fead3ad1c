/* SPDX-License-Identifier: MIT */
/* protocol: version negotiation in server.hello. In both its parameters and its
 * result, "protocol" is the newest protocol number that the sender speaks, and
 * "min_protocol" the oldest, if that differs. */
#ifndef P2P_WIRE_PROTOCOL_H
#define P2P_WIRE_PROTOCOL_H

#include <jansson.h>
#include <stdbool.h>
#include <stdint.h>

enum { PROTOCOL_NUMBER = 1 };

/* Whether the sender of `hello` needs a later protocol than ours. */
bool protocol_is_too_new(const json_t *hello);

/* Whether `hello` states a version before the oldest supported release. One
 * without a version does not. */
bool protocol_is_too_old(const json_t *hello);

/* Whether an error message says that a method is unknown or a parameter is
 * missing. Between our own programs, that means that their versions differ.
 * NULL is allowed. */
bool protocol_is_mismatch(const char *message);

#endif /* P2P_WIRE_PROTOCOL_H */

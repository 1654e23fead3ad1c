/* SPDX-License-Identifier: MIT */
/* dial_internal: a handle that only the tests of dial use. */
#ifndef P2P_NET_DIAL_INTERNAL_H
#define P2P_NET_DIAL_INTERNAL_H

#include <stdint.h>

struct dial;

/* Right after dial_start(): another limit than TIMEOUT_CONNECT. */
void dial_set_limit(struct dial *d, int64_t ms);

#endif /* P2P_NET_DIAL_INTERNAL_H */

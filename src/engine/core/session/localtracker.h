/* SPDX-License-Identifier: MIT */
/* localtracker: finds a tracker on this computer. */
#ifndef P2P_ENGINE_LOCALTRACKER_H
#define P2P_ENGINE_LOCALTRACKER_H

#include <stdbool.h>
#include <stdint.h>

#define LOCALTRACKER_HOST "127.0.0.1"

/* Whether a TLS handshake with a tracker succeeds at this local address. Stores
 * nothing. Blocks, for 3 s if the listener stays silent. */
bool localtracker_is_at(const char *host, uint16_t port);

/* localtracker_is_at() for the default tracker port on 127.0.0.1. Returns false
 * without connecting unless the listening socket belongs to this user or a
 * system account, since any other user could pose as a tracker. */
bool localtracker_answers(void);

#endif /* P2P_ENGINE_LOCALTRACKER_H */

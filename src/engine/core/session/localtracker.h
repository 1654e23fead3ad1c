/* SPDX-License-Identifier: MIT */
/* localtracker: finds a tracker on this computer. */
#ifndef P2P_ENGINE_LOCALTRACKER_H
#define P2P_ENGINE_LOCALTRACKER_H

#include <stdbool.h>
#include <stdint.h>

#define LOCALTRACKER_HOST "127.0.0.1"

/* Whether a tracker's TLS handshake succeeds at this address of the computer.
 * Stores nothing. A silent listener blocks the caller for 3 s. */
bool localtracker_is_at(const char *host, uint16_t port);

/* The same at the usual port, if that belongs to this user or a system account.
 * Any other user could pose as a tracker, so such a socket is not called. */
bool localtracker_answers(void);

#endif /* P2P_ENGINE_LOCALTRACKER_H */

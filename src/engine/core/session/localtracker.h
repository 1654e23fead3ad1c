/* SPDX-License-Identifier: MIT */
/* localtracker: finds a tracker on this computer, to offer it to a new user. */
#ifndef P2P_ENGINE_LOCALTRACKER_H
#define P2P_ENGINE_LOCALTRACKER_H

#include <stdbool.h>

#define LOCALTRACKER_HOST "127.0.0.1"

/* Whether a TLS server answers there at the usual port, and belongs to this
 * user or a system account. Any other user could pose as a tracker, so such a
 * socket is not even called. Stores nothing; blocks for 2 s at most. */
bool localtracker_answers(void);

#endif /* P2P_ENGINE_LOCALTRACKER_H */

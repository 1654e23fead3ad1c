/* SPDX-License-Identifier: MIT */
/* trackerprobe: finds out whether a tracker holds a port of this computer. */
#ifndef P2P_CRYPTO_TRACKERPROBE_H
#define P2P_CRYPTO_TRACKERPROBE_H

#include <stdbool.h>
#include <stdint.h>

/* Does the listener show a tracker's certificate? `host` is a numeric address.
 * This blocks, for a silent listener a few seconds. */
bool trackerprobe(const char *host, uint16_t port);

#endif /* P2P_CRYPTO_TRACKERPROBE_H */

/* SPDX-License-Identifier: MIT */
/* itemwindow: how many bytes of small items are downloaded at a time.
 *
 * A member can pass a small item on only once it is complete. If all members
 * began all items together, the first holder would send each of them a copy. So
 * the window is only as large as is needed to keep the line busy. Like TCP's,
 * it grows while requests are answered promptly, and halves when they queue up.
 * Pure: no sockets, no clock.
 */
#ifndef P2P_ENGINE_ITEMWINDOW_H
#define P2P_ENGINE_ITEMWINDOW_H

#include <stdbool.h>
#include <stdint.h>

enum {
    ITEMWINDOW_MIN = 256 * 1024, /* also its first size */
    ITEMWINDOW_MAX = 256 * 1024 * 1024,
    ITEMWINDOW_QUEUE_MS = 250, /* that requests may wait at a holder */
};

/* The sizes of the items under way, in bytes. Each includes the next. */
struct itemwindow_use {
    uint64_t active;
    uint64_t requested; /* those that wait for a holder's blocks */
    uint64_t late;      /* those that have done so for too long */
};

/* Whether the round trip does not explain so long a wait for blocks. */
bool itemwindow_is_late(int64_t waited_ms, uint32_t rtt_ms);

/* The window after an item of `size` bytes has arrived without being late. */
uint64_t itemwindow_grow(uint64_t window, uint64_t size);

/* The window after a periodic look at the items under way. */
uint64_t itemwindow_adjust(uint64_t window, const struct itemwindow_use *use);

#endif /* P2P_ENGINE_ITEMWINDOW_H */

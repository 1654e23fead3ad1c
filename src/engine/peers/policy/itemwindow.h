/* SPDX-License-Identifier: MIT */
/* itemwindow: how many bytes of small items are downloaded at a time.
 *
 * A member can pass a small item on only once it is complete. If all members
 * started all items at once, the first seeder would have to send each member
 * its own copy. So the window is only as large as needed to keep the link busy.
 * Like TCP's, it grows while requests are answered promptly, and halves when
 * they queue up. Pure: no sockets, no clock.
 */
#ifndef P2P_ENGINE_ITEMWINDOW_H
#define P2P_ENGINE_ITEMWINDOW_H

#include <stdbool.h>
#include <stdint.h>

enum {
    ITEMWINDOW_MIN = 256 * 1024, /* also the initial window */
    ITEMWINDOW_MAX = 256 * 1024 * 1024,
    ITEMWINDOW_QUEUE_MS = 250, /* acceptable queuing delay at a seeder */
};

/* Total sizes of the running downloads, in bytes. Each field counts a subset of
 * the one before it. */
struct itemwindow_use {
    uint64_t active;
    uint64_t requested; /* those that wait for requested blocks */
    uint64_t late;      /* those for which itemwindow_is_late() */
};

/* Whether a wait for blocks is longer than the round-trip time and
 * ITEMWINDOW_QUEUE_MS explain. */
bool itemwindow_is_late(int64_t waited_ms, uint32_t rtt_ms);

/* The window after an item of `size` bytes has arrived without being late. */
uint64_t itemwindow_grow(uint64_t window, uint64_t size);

/* The window after a periodic check of the running downloads. It halves if most
 * are late, and may grow if none is waiting for blocks. */
uint64_t itemwindow_adjust(uint64_t window, const struct itemwindow_use *use);

#endif /* P2P_ENGINE_ITEMWINDOW_H */

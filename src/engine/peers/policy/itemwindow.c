/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/peers/policy/itemwindow.h"

static uint64_t bounded(uint64_t window)
{
    if (window < ITEMWINDOW_MIN) {
        return ITEMWINDOW_MIN;
    }
    return window < ITEMWINDOW_MAX ? window : ITEMWINDOW_MAX;
}

bool itemwindow_is_late(int64_t waited_ms, uint32_t rtt_ms)
{
    return waited_ms > ITEMWINDOW_QUEUE_MS + 2 * (int64_t)rtt_ms;
}

uint64_t itemwindow_grow(uint64_t window, uint64_t size)
{
    return bounded(window + size);
}

uint64_t itemwindow_adjust(uint64_t window, const struct itemwindow_use *use)
{
    /* The line is idle: all wait for a tracker, a connection or the disk. */
    if (use->requested == 0 && 2 * use->active > window) {
        return bounded(2 * use->active);
    }
    return 2 * use->late > use->active ? bounded(window / 2) : window;
}

/* SPDX-License-Identifier: MIT */
/* asked: our requests under way at one peer, oldest first. Canceled ones stay
 * until they are answered.
 */
#ifndef P2P_ENGINE_ASKED_H
#define P2P_ENGINE_ASKED_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "engine/peers/policy/picker.h"

struct asked_block {
    struct picker_block block;
    bool canceled;
};

/* The requests are items[first] to items[end - 1]. All zero: none. */
struct asked {
    struct asked_block *items;
    size_t first, end, room;
    size_t expected; /* bytes of those that are not canceled */
};

void asked_close(struct asked *a);
size_t asked_count(const struct asked *a);
void asked_add(struct asked *a, const struct picker_block *b);

/* Its place, or a->end when it is not under way. */
size_t asked_find(const struct asked *a, uint32_t piece, uint32_t offset,
                  uint32_t length);
struct asked_block asked_take(struct asked *a, size_t i); /* it was answered */

#endif /* P2P_ENGINE_ASKED_H */

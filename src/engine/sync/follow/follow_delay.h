/* SPDX-License-Identifier: MIT */
/* follow_delay: spreads the downloads of --copies over the members. No I/O. */
#ifndef P2P_ENGINE_FOLLOW_DELAY_H
#define P2P_ENGINE_FOLLOW_DELAY_H

#include <stdint.h>

enum { FOLLOW_SLOT_MS = 2000, FOLLOW_SLOTS = 100 };

/* With --copies: how long to leave an item to the other members before
 * downloading it, so that not all download it at once.
 *
 * The item's `dice` rotates the member list, which turns our `position` in it
 * into a rank that differs from item to item. Ranks share a time slot in groups
 * of `missing`, the number of copies still needed. `own_dice` adds jitter that
 * separates the computers of one member.
 */
int64_t follow_delay_ms(uint32_t position, uint32_t members, uint32_t missing,
                        uint64_t dice, uint64_t own_dice);

#endif /* P2P_ENGINE_FOLLOW_DELAY_H */

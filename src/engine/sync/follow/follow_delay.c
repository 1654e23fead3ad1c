/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/follow/follow_delay.h"

int64_t follow_delay_ms(uint32_t position, uint32_t members, uint32_t missing,
                        uint64_t dice, uint64_t own_dice)
{
    uint64_t rank = (position + dice % members) % members;
    uint64_t slot = rank / missing % FOLLOW_SLOTS;

    return (int64_t)(slot * FOLLOW_SLOT_MS + own_dice % (FOLLOW_SLOT_MS / 3));
}

/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/follow/follow_decide.h"

#include "engine/local/index/indexrow.h"

enum follow_state follow_decide(const struct follow_facts *f)
{
    const struct index_row *held = f->held;
    const bool is_fixed =
        held != NULL && held->is_original && !f->updates_original;

    if (is_fixed && (f->is_own || (held->is_away && f->is_newest))) {
        return FOLLOW_DONE;
    }
    if (f->is_checking || f->is_damaged) {
        return f->is_checking ? FOLLOW_COMING : FOLLOW_DAMAGED;
    }
    if (held != NULL && held->is_away) {
        return held->is_unmounted ? FOLLOW_AWAY : FOLLOW_REMOVED;
    }
    if (held != NULL && f->is_newest && held->state != INDEX_INCOMPLETE) {
        return FOLLOW_DONE;
    }
    /* A pause lasts as long as its version is the listed one. */
    if (f->is_ordered ||
        (held != NULL && !held->is_withdrawn && f->is_newest)) {
        return FOLLOW_COMING;
    }
    if (is_fixed) {
        return FOLLOW_ORIGINAL;
    }
    if (held == NULL && f->is_declined) {
        return FOLLOW_REMOVED;
    }
    if (held == NULL && f->goal > 0 && f->copies >= f->goal) {
        return FOLLOW_DONE;
    }
    return f->cost > f->room ? FOLLOW_NO_ROOM : FOLLOW_WANTED;
}

int64_t follow_delay_ms(uint32_t position, uint32_t members, uint32_t missing,
                        uint64_t dice, uint64_t own_dice)
{
    uint64_t rank = (position + dice % members) % members;
    uint64_t slot = rank / missing % FOLLOW_SLOTS;

    return (int64_t)(slot * FOLLOW_SLOT_MS + own_dice % (FOLLOW_SLOT_MS / 3));
}

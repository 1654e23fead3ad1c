/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/local_copies/plan_active.h"

/* The copy with the highest rank is active. */
enum active_rank {
    RANK_NONE,
    RANK_MAIN_IDLE,
    RANK_SECONDARY_STALLED,
    RANK_SECONDARY_PART,
    RANK_MAIN_PART,
    RANK_SECONDARY_WHOLE,
    RANK_MAIN_WHOLE,
    RANK_MAIN_AWAITS_SPACE, /* only its swarm notices when there is some */
    RANK_SECONDARY_DOWNLOAD,
    RANK_MAIN_DOWNLOAD,
    RANK_SECONDARY_FIRST,
};

static const struct {
    enum active_rank main, secondary;
} ranks[] = {
    [ACTIVITY_NONE] = {RANK_MAIN_IDLE, RANK_NONE},
    [ACTIVITY_SEEDS_PART] = {RANK_MAIN_PART, RANK_SECONDARY_PART},
    [ACTIVITY_SEEDS_WHOLE] = {RANK_MAIN_WHOLE, RANK_SECONDARY_WHOLE},
    [ACTIVITY_AWAITS_SPACE] = {RANK_MAIN_AWAITS_SPACE, RANK_SECONDARY_DOWNLOAD},
    [ACTIVITY_DOWNLOADS] = {RANK_MAIN_DOWNLOAD, RANK_SECONDARY_DOWNLOAD},
};

static enum active_rank rank_of(const struct active_facts *copy)
{
    if (copy->is_main) {
        return ranks[copy->activity].main;
    }
    if (copy->is_stalled) {
        return RANK_SECONDARY_STALLED;
    }
    return copy->goes_first ? RANK_SECONDARY_FIRST
                            : ranks[copy->activity].secondary;
}

/* On a tie, the copy that is active stays so. */
size_t plan_active(const struct active_facts *copies, size_t count)
{
    enum active_rank highest = RANK_NONE;
    size_t best = count;

    for (size_t n = 0; n < count; n++) {
        const enum active_rank rank = rank_of(&copies[n]);
        const bool stays =
            rank == highest && best < count && copies[n].is_active;

        if (rank > highest || stays) {
            highest = rank;
            best = n;
        }
    }
    return best;
}

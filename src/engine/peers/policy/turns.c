/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/peers/policy/turns.h"

uint32_t turns_places(double rate)
{
    double places = rate / TURNS_SHARE;

    if (places < TURNS_LEAST) {
        return TURNS_LEAST;
    }
    return places < TURNS_MOST ? (uint32_t)places : TURNS_MOST;
}

bool turns_has_choice(uint32_t its, uint32_t ours, uint32_t all)
{
    return ours == all || ours >= its + TURNS_CHOICE;
}

static bool waits_before(const struct turns_taker *a,
                         const struct turns_taker *b)
{
    return a->has_nothing != b->has_nothing ? a->has_nothing
                                            : a->since_ms < b->since_ms;
}

/* First who wants nothing any more, then who was served longest. */
static bool ends_before(const struct turns_taker *a,
                        const struct turns_taker *b)
{
    return a->wants != b->wants ? !a->wants : a->since_ms < b->since_ms;
}

static bool is_over(const struct turns_taker *t, int64_t now_ms)
{
    int64_t turn_ms = t->is_idle ? TURNS_IDLE_MS : TURNS_MS;

    return !t->wants ||
           ((t->is_between || t->is_idle) && now_ms - t->since_ms >= turn_ms);
}

/* It could ask and does not, as under a speed limit of its own. */
static bool is_resting(const struct turns_taker *t, int64_t now_ms)
{
    return t->is_served && t->wants && t->has_choice && t->is_idle &&
           is_over(t, now_ms);
}

struct turns_tally {
    uint32_t taken;   /* places */
    uint32_t untried; /* of them: by takers who have yet to ask */
    uint32_t resting, leaving, laggards;
};

static void tally(struct turns_tally *n, const struct turns_taker *t,
                  int64_t now_ms)
{
    if (is_resting(t, now_ms)) {
        n->resting++;
    } else if (t->lags && n->laggards < TURNS_LAGGARDS) {
        n->laggards++;
    } else {
        n->taken += t->is_served || t->is_leaving;
        n->untried += t->is_served && t->wants && t->is_idle;
        n->leaving += t->is_leaving;
    }
}

/* Each resting taker lets one more be tried, so their number can double. */
static bool has_room(const struct turns_tally *n, uint32_t places)
{
    return n->taken - n->untried < places && n->taken < places + n->resting;
}

size_t turns_next(const struct turns_taker *takers, size_t count,
                  uint32_t places, int64_t now_ms)
{
    size_t ends = TURNS_NOBODY, begins = TURNS_NOBODY;
    struct turns_tally n = {0};

    for (size_t i = 0; i < count; i++) {
        const struct turns_taker *t = &takers[i];

        tally(&n, t, now_ms);
        if (t->is_served) {
            if (is_over(t, now_ms) && !is_resting(t, now_ms) &&
                (ends == TURNS_NOBODY || ends_before(t, &takers[ends]))) {
                ends = i;
            }
        } else if (t->wants && !t->is_leaving &&
                   (begins == TURNS_NOBODY ||
                    waits_before(t, &takers[begins]))) {
            begins = i;
        }
    }
    /* Resting takers who ask again can be more than there are places. */
    if (begins == TURNS_NOBODY ? n.taken - n.untried <= places
                               : has_room(&n, places)) {
        return begins;
    }
    return n.leaving == 0 ? ends : TURNS_NOBODY; /* one after the other */
}

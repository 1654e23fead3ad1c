/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/policy/turns.h"

uint32_t turns_places(double rate)
{
    double places = rate / TURNS_SHARE;

    if (places < TURNS_LEAST) {
        return TURNS_LEAST;
    }
    return places < TURNS_MOST ? (uint32_t)places : TURNS_MOST;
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

size_t turns_next(const struct turns_taker *takers, size_t count,
                  uint32_t places, int64_t now_ms)
{
    size_t ends = TURNS_NOBODY, begins = TURNS_NOBODY;
    uint32_t served = 0, leaving = 0, laggards = 0;

    for (size_t i = 0; i < count; i++) {
        const struct turns_taker *t = &takers[i];

        if (t->lags && laggards < TURNS_LAGGARDS) {
            laggards++;
        } else {
            served += t->is_served;
            leaving += t->is_leaving;
        }
        if (t->is_served) {
            if (is_over(t, now_ms) &&
                (ends == TURNS_NOBODY || ends_before(t, &takers[ends]))) {
                ends = i;
            }
        } else if (t->wants && !t->is_leaving &&
                   (begins == TURNS_NOBODY ||
                    waits_before(t, &takers[begins]))) {
            begins = i;
        }
    }
    if (begins == TURNS_NOBODY || served + leaving < places) {
        return begins;
    }
    return leaving == 0 ? ends : TURNS_NOBODY; /* one after the other */
}

/* SPDX-License-Identifier: MIT */
/* turns: who is served when more want something than our line carries at once.
 *
 * So many that each gets two blocks a second: whole pieces arrive soon and are
 * passed on, while everybody else waits for a turn. A turn ends between two
 * pieces. Who has nothing yet comes first, since its line is idle. Who takes
 * next to nothing does not keep our line from the others: a taker who has had
 * time to ask and does not stays served, but holds no place meanwhile.
 *
 * Pure: no clock, no I/O. Times are milliseconds of any steady clock.
 */
#ifndef P2P_ENGINE_TURNS_H
#define P2P_ENGINE_TURNS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum {
    TURNS_LEAST = 3,     /* served at once, however slow the line: one may be
                            slower than we are */
    TURNS_MOST = 64,     /* and however fast */
    TURNS_LAGGARDS = 3,  /* hold no place; not more, for it may be our line */
    TURNS_SHARE = 32768, /* bytes per second for each */
    TURNS_MS = 2000,     /* a turn, at least */
    TURNS_IDLE_MS = 500, /* to ask for something */
    TURNS_CHOICE = 16,   /* pieces: more than a slow line has under way */
};

struct turns_taker {
    bool wants, is_served;
    bool is_leaving;  /* not served any more, but not all has left yet */
    bool lags;        /* what is sent to it hardly moves */
    bool is_between;  /* no piece is half sent to it */
    bool is_idle;     /* it asks for nothing just now */
    bool has_choice;  /* turns_has_choice() */
    bool has_nothing; /* that it could pass on */
    int64_t since_ms; /* it is served, or waits */
};

#define TURNS_NOBODY SIZE_MAX

/* How many to serve at once on a line of so many bytes per second. */
uint32_t turns_places(double rate);

/* By the numbers of pieces. Without a choice an idle taker may only be waiting
 * for our next piece, and all such would ask for it at once. */
bool turns_has_choice(uint32_t its, uint32_t ours, uint32_t all);

/* Whose turn ends, or else begins, now; TURNS_NOBODY when there is none. */
size_t turns_next(const struct turns_taker *takers, size_t count,
                  uint32_t places, int64_t now_ms);

#endif /* P2P_ENGINE_TURNS_H */

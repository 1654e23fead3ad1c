/* SPDX-License-Identifier: MIT */
/* speed: a speed limit and its hours, as people write them: "1M 8-18". */
#ifndef P2P_UTIL_SPEED_H
#define P2P_UTIL_SPEED_H

#include <stdbool.h>
#include <stdint.h>

struct err;

enum {
    SPEED_PAUSED = 1,   /* the lowest rate: nothing moves */
    SPEED_LEAST = 1024, /* bytes per second: a block in 16 s */
    SPEED_DAY = 1440,   /* minutes */
    SPEED_TEXT = 48,    /* bytes of any text made here */
};
#define SPEED_MOST (UINT64_C(1) << 40)

enum speed_direction { SPEED_DOWN, SPEED_UP, SPEED_DIRECTIONS };

struct speed {
    uint64_t rate;     /* bytes per second; 0: no limit */
    uint16_t from, to; /* minutes of the day; equal: all day */
};

/* "500K", "1.5MiB/s", "paused" or "none"; "8-18" or "22:30-6"; the first, or
 * both with a blank between. P2P_EUSAGE with a sentence. */
int speed_parse_rate(const char *text, struct speed *out, struct err *e);
int speed_parse_hours(const char *text, struct speed *out, struct err *e);
int speed_parse(const char *text, struct speed *out, struct err *e);

/* What they read. Hours of all day are NULL. */
const char *speed_hours(const struct speed *s, char out[SPEED_TEXT]);
const char *speed_text(const struct speed *s, char out[SPEED_TEXT]);

bool speed_is_equal(const struct speed *a, const struct speed *b);
bool speed_has_hours(const struct speed *s);
bool speed_holds(const struct speed *s, int minute);
/* Whether their hours have a minute in common, whatever the rates. */
bool speed_overlaps(const struct speed *a, const struct speed *b);

#endif /* P2P_UTIL_SPEED_H */

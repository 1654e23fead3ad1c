/* SPDX-License-Identifier: MIT */
/* moment: a time in the past, as people say it in a sentence. */
#ifndef P2P_UTIL_MOMENT_H
#define P2P_UTIL_MOMENT_H

#include <stdint.h>

/* Each is "?" for a time that is unknown or in no calendar. */
struct moment {
    char day[64];   /* "Tuesday"; the date when that could be misread */
    char hour[8];   /* "18:02" */
    char brief[72]; /* both, but the hour alone if it is today */
};

/* Both in seconds since 1970. */
struct moment moment_of(int64_t then, int64_t now);

#endif /* P2P_UTIL_MOMENT_H */

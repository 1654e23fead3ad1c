/* SPDX-License-Identifier: MIT */
/* units: sizes, rates and times as people read and write them. */
#ifndef P2P_UTIL_UNITS_H
#define P2P_UTIL_UNITS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct err;

enum { UNITS_TEXT = 32 /* bytes that hold any result, with the NUL */ };

/* From now on sizes and rates are shown in units of 1000 (MB) or of 1024 (MiB),
 * in the whole process. For the thread that shows them. */
void units_use_decimal(bool decimal);

/* "670 MiB", "4.7 GiB", "880 KiB", "0 B": three significant digits at most. */
const char *units_size(uint64_t bytes, char out[UNITS_TEXT]);

/* "8.4 MiB/s". */
const char *units_rate(uint64_t bytes_per_second, char out[UNITS_TEXT]);

/* Short form for narrow columns: "8.4M", "880K", "0". */
const char *units_short(uint64_t value, char out[UNITS_TEXT]);

/* One of these without a decimal that is 0, in place: "4 MiB/s". */
const char *units_round(char text[UNITS_TEXT]);

/* "30 s", "50 min", "3 h 20 min", "2 d", "2 d 5 h"; "-" for a negative value.
 */
const char *units_duration(int64_t seconds, char out[UNITS_TEXT]);

/* "2046-12-26" in UTC, also where time_t ends in 2038; "" for 0, and outside
 * the years 1970 to 9999. */
const char *units_date(int64_t seconds, char out[UNITS_TEXT]);

/* "2026-12-24 18:30:15" in local time. Near a change of the clocks, which may
 * repeat an hour, the offset follows: "+0200". */
const char *units_timestamp(int64_t seconds, char out[UNITS_TEXT]);

/* Read "2026-12-24[ 18:30[:15]]", also with T, as the last second of that day
 * or minute. It is local time unless Z follows, or after the hour an offset:
 * "+01:00", "-0500", "+01". */
bool units_parse_timestamp(const char *text, int64_t *seconds);

/* A time in the past, as people say it in a sentence. Each is "?" for a time
 * that is unknown or in no calendar. */
struct moment {
    char day[64];   /* "Tuesday"; the date when that could be misread */
    char hour[8];   /* "18:02" */
    char brief[72]; /* both, but the hour alone if it is today */
};

/* Both in seconds since 1970. */
struct moment moment_of(int64_t then, int64_t now);

/* "2,147" with the thousands separated by commas. */
const char *units_count(uint64_t value, char out[UNITS_TEXT]);

/* Read "512K", "1,5M", "1.5 GiB", "100" (1024-based). P2P_EINVAL or P2P_ERANGE;
 * the second function gives a sentence with it. */
int units_parse_size(const char *text, uint64_t *bytes);
int units_read_size(const char *text, uint64_t *bytes, struct err *e);

/* "1,500" may be 1500 or 1.5, and is refused. */
bool units_is_ambiguous(const char *text);

#endif /* P2P_UTIL_UNITS_H */

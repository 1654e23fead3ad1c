/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "util/units.h"

#include <inttypes.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "util/clock.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/spelling.h"

/* Everything here is done with integers: printf("%f") writes a comma in many
 * locales, and these texts are also read by scripts. */
static const char prefixes[] = "KMGTPE";

static _Atomic bool is_decimal; /* for reading; nothing is parsed by it */

void units_use_decimal(bool decimal)
{
    is_decimal = decimal;
}

/* "4.7" with prefix 'G', or "670" with 'M', or "12" without. */
struct shown {
    char number[8];
    char prefix; /* 0 for none */
};

/* Round to at most three digits; one decimal below ten of a unit. */
static struct shown shorten(uint64_t value)
{
    struct shown s = {.prefix = 0};
    uint64_t unit = 1;

    if (value < 1000) {
        snprintf(s.number, sizeof(s.number), "%u", (unsigned)value);
        return s;
    }
    for (const char *prefix = prefixes; *prefix != '\0'; prefix++) {
        uint64_t whole, rest, tenths;

        unit *= is_decimal ? 1000 : 1024;
        whole = value / unit;
        rest = value % unit;
        tenths = whole * 10 + (rest * 10 + unit / 2) / unit;
        s.prefix = *prefix;
        if (tenths < 100) {
            snprintf(s.number, sizeof(s.number), "%u.%u",
                     (unsigned)(tenths / 10), (unsigned)(tenths % 10));
            return s;
        }
        whole += rest >= unit / 2 ? 1 : 0;
        if (whole < 1000) {
            snprintf(s.number, sizeof(s.number), "%u", (unsigned)whole);
            return s;
        }
    }
    return s; /* not reached: UINT64_MAX is 16 E */
}

static const char *format_size(uint64_t bytes, const char *suffix,
                               char out[UNITS_TEXT])
{
    struct shown s = shorten(bytes);

    if (s.prefix == 0) {
        snprintf(out, UNITS_TEXT, "%s B%s", s.number, suffix);
    } else {
        snprintf(out, UNITS_TEXT, "%s %c%sB%s", s.number,
                 is_decimal && s.prefix == 'K' ? 'k' : s.prefix,
                 is_decimal ? "" : "i", suffix);
    }
    return out;
}

const char *units_size(uint64_t bytes, char out[UNITS_TEXT])
{
    return format_size(bytes, "", out);
}

const char *units_rate(uint64_t bytes_per_second, char out[UNITS_TEXT])
{
    return format_size(bytes_per_second, "/s", out);
}

const char *units_short(uint64_t value, char out[UNITS_TEXT])
{
    struct shown s = shorten(value);

    if (s.prefix == 0) {
        snprintf(out, UNITS_TEXT, "%s", s.number);
    } else {
        snprintf(out, UNITS_TEXT, "%s%c", s.number, s.prefix);
    }
    return out;
}

const char *units_round(char text[UNITS_TEXT])
{
    char *point = strpbrk(text, ".,");

    if (point != NULL && point[1] == '0' &&
        (point[2] < '0' || point[2] > '9')) {
        memmove(point, point + 2, strlen(point + 2) + 1);
    }
    return text;
}

/* "3 h 20 min", or "3 h" when there is nothing of the smaller unit. */
static void format_two(int64_t large, const char *large_unit, int64_t small,
                       const char *small_unit, char out[UNITS_TEXT])
{
    if (small == 0) {
        snprintf(out, UNITS_TEXT, "%" PRId64 " %s", large, large_unit);
    } else {
        snprintf(out, UNITS_TEXT, "%" PRId64 " %s %" PRId64 " %s", large,
                 large_unit, small, small_unit);
    }
}

const char *units_duration(int64_t seconds, char out[UNITS_TEXT])
{
    int64_t minutes, hours;

    if (seconds < 0) {
        snprintf(out, UNITS_TEXT, "-");
        return out;
    }
    if (seconds < 60) {
        format_two(seconds, "s", 0, "", out);
        return out;
    }
    minutes = seconds / 60 + (seconds % 60 >= 30 ? 1 : 0);
    if (minutes < 60) {
        format_two(minutes, "min", 0, "", out);
        return out;
    }
    if (minutes < 24 * 60) {
        format_two(minutes / 60, "h", minutes % 60, "min", out);
        return out;
    }
    hours = minutes / 60 + (minutes % 60 >= 30 ? 1 : 0);
    format_two(hours / 24, "d", hours % 24, "h", out);
    return out;
}

/* Years begin in March here, so that a leap day is the last of its year. */
const char *units_date(int64_t seconds, char out[UNITS_TEXT])
{
    out[0] = '\0';
    if (seconds > 0 && seconds < INT64_C(253402300800)) {
        int day = (int)(seconds / 86400) + 719468; /* since 0000-03-01 */
        int century = (4 * day + 3) / 146097;
        int in_century = (4 * day + 3) % 146097 | 3; /* in quarter days */
        int in_year = in_century % 1461 / 4 * 5 + 2; /* in fifths of a day */
        int month = in_year / 153 + 2;

        snprintf(out, UNITS_TEXT, "%d-%02d-%02d",
                 100 * century + in_century / 1461 + month / 12, month % 12 + 1,
                 in_year % 153 / 5 + 1);
    }
    return out;
}

enum { CLOCK_CHANGE = 2 * 3600 /* seconds; the largest for summer time */ };

static long utc_offset(int64_t seconds)
{
    struct tm tm;

    return clock_localtime(&(time_t){(time_t)seconds}, &tm) != NULL
               ? tm.tm_gmtoff
               : 0;
}

const char *units_timestamp(int64_t seconds, char out[UNITS_TEXT])
{
    const time_t when = (time_t)seconds;
    struct tm tm;

    if (when != seconds || clock_localtime(&when, &tm) == NULL ||
        strftime(out, UNITS_TEXT,
                 utc_offset(seconds - CLOCK_CHANGE) ==
                         utc_offset(seconds + CLOCK_CHANGE)
                     ? "%Y-%m-%d %H:%M:%S"
                     : "%Y-%m-%d %H:%M:%S%z",
                 &tm) == 0) {
        return units_date(seconds, out);
    }
    return out;
}

bool units_parse_timestamp(const char *text, int64_t *seconds)
{
    struct tm tm = {.tm_hour = 23, .tm_min = 59, .tm_sec = 59, .tm_isdst = -1};
    struct tm zone = {0};
    const char *rest = strptime(text, "%Y-%m-%d", &tm);
    const int day = tm.tm_mday;
    const bool has_hour = rest != NULL && (*rest == ' ' || *rest == 'T');
    bool is_local;

    rest = has_hour ? strptime(rest + 1, "%H:%M", &tm) : rest;
    if (has_hour && rest != NULL && *rest == ':') {
        rest = strptime(rest + 1, "%S", &tm);
    }
    is_local = rest == NULL || *rest == '\0';
    if (!is_local && strchr(has_hour ? " Z+-" : "Z", *rest) != NULL) {
        rest = strcmp(rest, " UTC") == 0 ? "" : strptime(rest, " %z", &zone);
    }
    if (rest == NULL || *rest != '\0') {
        return false;
    }
    *seconds = is_local ? mktime(&tm) : (int64_t)timegm(&tm) - zone.tm_gmtoff;
    return tm.tm_mday == day; /* no 30 February */
}

enum { MOMENT_WEEK = 6 * 86400 /* seconds back in which no weekday repeats */ };

struct moment moment_of(int64_t then, int64_t now)
{
    struct moment m = {"?", "?", "?"};
    struct tm at, today;
    bool is_today, is_recent;

    if (then <= 0 || clock_localtime(&(time_t){(time_t)then}, &at) == NULL ||
        clock_localtime(&(time_t){(time_t)now}, &today) == NULL) {
        return m;
    }
    is_today = at.tm_year == today.tm_year && at.tm_yday == today.tm_yday;
    is_recent = is_today || (then <= now && then >= now - MOMENT_WEEK);
    if (!is_recent || strftime(m.day, sizeof m.day, "%A", &at) == 0) {
        strftime(m.day, sizeof m.day, "%Y-%m-%d", &at);
    }
    strftime(m.hour, sizeof m.hour, "%H:%M", &at);
    snprintf(m.brief, sizeof m.brief, "%s%s%s", is_today ? "" : m.day,
             is_today ? "" : " ", m.hour);
    return m;
}

const char *units_count(uint64_t value, char out[UNITS_TEXT])
{
    char number[24];
    int length = snprintf(number, sizeof(number), "%" PRIu64, value);
    char *to = out;

    for (int i = 0; i < length; i++) {
        if (i > 0 && (length - i) % 3 == 0) {
            *to++ = ',';
        }
        *to++ = number[i];
    }
    *to = '\0';
    return out;
}

/* The factor of "", "B", "K", "KB", "KiB" ..., in either case; 0 when it is
 * none of these. */
static uint64_t parse_unit(const char *text)
{
    char letter = text[0];
    unsigned shift = 0;

    if (letter >= 'a' && letter <= 'z') {
        letter = (char)(letter - 'a' + 'A');
    }
    for (unsigned i = 0; prefixes[i] != '\0'; i++) {
        if (letter == prefixes[i]) {
            shift = 10 * (i + 1);
            text++;
            if (*text == 'i' || *text == 'I') {
                text++;
                if (*text == '\0') {
                    return 0;
                }
            }
            break;
        }
    }
    if (*text == 'B' || *text == 'b') {
        text++;
    }
    return *text == '\0' ? UINT64_C(1) << shift : 0;
}

/* floor(unit * 0.DIGITS); unit is at most 2^60, so nothing overflows. */
static uint64_t parse_fraction(const char *digits, size_t count, uint64_t unit)
{
    uint64_t part = 0;

    while (count > 0) {
        count--;
        part = ((uint64_t)(digits[count] - '0') * unit + part) / 10;
    }
    return part;
}

static const char digits[] = "0123456789";

/* The number of commas in a number like "1,500" or "12,345,678"; else 0. */
static size_t count_groups(const char *text)
{
    size_t first = strspn(text, digits), groups = 0;

    if (first < 1 || first > 3 || text[0] == '0') {
        return 0;
    }
    for (text += first; *text == ',' && strspn(text + 1, digits) == 3;
         text += 4) {
        groups++;
    }
    return *text == ',' ? 0 : groups;
}

static int parse_size(const char *text, uint64_t *bytes)
{
    size_t whole_digits, fraction_digits = 0;
    const char *fraction = "";
    uint64_t value = 0;
    uint64_t unit;

    whole_digits = strspn(text, digits);
    if (whole_digits == 0) {
        return P2P_EINVAL;
    }
    for (size_t i = 0; i < whole_digits; i++) {
        if (__builtin_mul_overflow(value, 10, &value) ||
            __builtin_add_overflow(value, (uint64_t)(text[i] - '0'), &value)) {
            return P2P_ERANGE;
        }
    }
    text += whole_digits;
    if (text[0] == '.' || text[0] == ',') {
        fraction = text + 1;
        fraction_digits = strspn(fraction, digits);
        text = fraction + fraction_digits;
        if (fraction_digits == 0) {
            return P2P_EINVAL;
        }
    }
    text += strspn(text, " ");
    unit = parse_unit(text);
    if (unit == 0 || (unit == 1 && fraction_digits > 0)) {
        return P2P_EINVAL;
    }
    if (__builtin_mul_overflow(value, unit, &value) ||
        __builtin_add_overflow(
            value, parse_fraction(fraction, fraction_digits, unit), &value)) {
        return P2P_ERANGE;
    }
    *bytes = value;
    return 0;
}

int units_read_size(const char *text, uint64_t *bytes, struct err *e)
{
    char *value = spelling_value(text), *to = value;
    size_t groups = count_groups(value);
    int rv;

    for (const char *at = value; groups > 1 && *at != '\0'; at++) {
        *to = *at;
        to += *at != ',';
    }
    if (groups > 1) {
        *to = '\0';
    }
    if (groups == 1) {
        rv = err_set(e, P2P_EINVAL,
                     _("the comma in '%s' may separate thousands or decimals; "
                       "leave it out, or write a point"),
                     value);
    } else if ((rv = parse_size(value, bytes)) < 0) {
        err_set(e, rv, _("'%s' is not a size"), value);
    }
    free(value);
    return rv;
}

int units_parse_size(const char *text, uint64_t *bytes)
{
    return units_read_size(text, bytes, NULL);
}

bool units_is_ambiguous(const char *text)
{
    return count_groups(text) == 1;
}

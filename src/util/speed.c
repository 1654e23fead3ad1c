/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "util/speed.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "util/err.h"
#include "util/intl.h"
#include "util/spelling.h"
#include "util/units.h"

int speed_parse_rate(const char *text, struct speed *out, struct err *e)
{
    char *size = spelling_value(text);
    size_t length = strlen(size);
    bool is_none = spelling_is(size, "none") || spelling_switch(size) == 0;
    uint64_t rate = 0;
    int rv = 0;

    if (length > 2 && spelling_is(size + length - 2, "/s")) {
        size[length - 2] = '\0';
    }
    if (spelling_is(size, "paused")) {
        out->rate = SPEED_PAUSED;
    } else if (units_is_ambiguous(size)) {
        (void)units_read_size(size, &rate, e);
        rv = err_set(e, P2P_EUSAGE, "%s", e != NULL ? e->text : "");
    } else if (!is_none &&
               (units_parse_size(size, &rate) < 0 || rate > SPEED_MOST ||
                (rate > 0 && rate < SPEED_LEAST))) {
        rv = err_set(
            e, P2P_EUSAGE,
            _("a limit is like 500K or 2M, at least 1K; or none, or paused"));
    } else {
        out->rate = rate;
    }
    free(size);
    return rv;
}

/* Of `least` to two digits; -1: there is none. */
static int take_number(const char **at, size_t least)
{
    size_t digits = strspn(*at, "0123456789");
    const char *p = *at;

    if (digits < least || digits > 2) {
        return -1;
    }
    *at += digits;
    return digits == 1 ? p[0] - '0' : 10 * (p[0] - '0') + p[1] - '0';
}

static bool take_time(const char **at, char end, uint16_t *out)
{
    int hour = take_number(at, 1), minute = 0;

    if (**at == ':') {
        (*at)++;
        minute = take_number(at, 2);
    }
    if (hour < 0 || minute < 0 || minute >= 60 ||
        60 * hour + minute > SPEED_DAY || **at != end) {
        return false;
    }
    (*at)++;
    *out = (uint16_t)((60 * hour + minute) % SPEED_DAY);
    return true;
}

int speed_parse_hours(const char *text, struct speed *out, struct err *e)
{
    const char *at = text;
    uint16_t from, to;

    if (!take_time(&at, '-', &from) || !take_time(&at, '\0', &to)) {
        return err_set(e, P2P_EUSAGE,
                       _("\"%.40s\" is not two times from 0 to 24; hours are "
                         "like 8-18 or 22:30-6"),
                       text);
    }
    out->from = from;
    out->to = to;
    return 0;
}

int speed_parse(const char *text, struct speed *out, struct err *e)
{
    const char *blank = strrchr(text, ' ');
    char rate[SPEED_TEXT] = "";
    int rv;

    *out = (struct speed){0};
    if (blank == NULL || strchr(blank, '-') == NULL ||
        blank - text >= SPEED_TEXT) {
        return speed_parse_rate(text, out, e);
    }
    memcpy(rate, text, (size_t)(blank - text));
    rv = speed_parse_rate(rate, out, e);
    return rv < 0 ? rv : speed_parse_hours(blank + 1, out, e);
}

const char *speed_hours(const struct speed *s, char out[SPEED_TEXT])
{
    (void)snprintf(out, SPEED_TEXT, "%02d:%02d-%02d:%02d", s->from / 60,
                   s->from % 60, s->to / 60, s->to % 60);
    return s->from == s->to ? NULL : out;
}

const char *speed_text(const struct speed *s, char out[SPEED_TEXT])
{
    static const char *const units[] = {"", "K", "M", "G"};
    char hours[SPEED_TEXT], number[SPEED_TEXT / 2];
    bool has_hours = speed_hours(s, hours) != NULL;
    uint64_t rate = s->rate;
    size_t unit = 0;

    if (rate == 0) {
        return "none";
    }
    for (; unit < 3 && rate % 1024 == 0; unit++) {
        rate /= 1024;
    }
    (void)snprintf(number, sizeof number, "%" PRIu64 "%s", rate, units[unit]);
    (void)snprintf(out, SPEED_TEXT, "%s%s%.11s",
                   s->rate == SPEED_PAUSED ? "paused" : number,
                   has_hours ? " " : "", has_hours ? hours : "");
    return out;
}

bool speed_is_equal(const struct speed *a, const struct speed *b)
{
    return a->rate == b->rate && a->from == b->from && a->to == b->to;
}

bool speed_has_hours(const struct speed *s)
{
    return s->from != s->to;
}

static bool has_minute(const struct speed *s, int minute)
{
    return s->from < s->to ? minute >= s->from && minute < s->to
                           : minute >= s->from || minute < s->to;
}

bool speed_holds(const struct speed *s, int minute)
{
    return s->rate > 0 && has_minute(s, minute);
}

bool speed_overlaps(const struct speed *a, const struct speed *b)
{
    return has_minute(a, b->from) || has_minute(b, a->from);
}

/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/ui/wording.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <wctype.h>

#include "msgq/rows.h"
#include "tui/terminal/draw.h"
#include "util/clock.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"
#include "util/units.h"

/* The words of rows that are the same in every language for programs. */
static const char *const words[] = {
    N_("minute"),
    N_("hour"),
    N_("day"),
    N_("month"),
    /* The context in front of a word is no missing comma.
     * NOLINTNEXTLINE(bugprone-suspicious-missing-comma) */
    NC_("word", "none"),
    N_("pending"),
    N_("rejected"),
    N_("reader"),
    N_("member"),
    N_("admin"),
    N_("owner"),
    N_("hashing"),
    N_("queued"),
    N_("checking"),
    N_("waiting"),
    N_("paused"),
    N_("sharing"),
    N_("stopped"),
    N_("failed"),
    N_("new"),
    N_("changed"),
    N_("renamed"),
    N_("removed"),
    N_("disk"),
    N_("newest"),
    N_("version"),
    N_("part"),
    N_("whole"),
    N_("yes"),
    N_("no"),
};

const char *wording_word(const char *word)
{
    size_t i;

    if (strcmp(word, "loading") == 0) { /* its name in JSON */
        return _("downloading");
    }
    for (i = 0; i < sizeof(words) / sizeof(words[0]); i++) {
        const char *end = strchr(words[i], '\004');

        if (strcmp(end == NULL ? words[i] : end + 1, word) == 0) {
            return intl_in_context(words[i]);
        }
    }
    return word;
}

const char *wording_value(const struct row_field *field)
{
    if (field->value != NULL && (strcmp(field->key, "state") == 0 ||
                                 strcmp(field->key, "connected") == 0)) {
        return wording_word(field->value);
    }
    return field->value;
}

const char *wording_state(enum transfer_state state, uint32_t sources)
{
    static const char *const states[] = {
        [TRANSFER_NONE] = N_("not here"),
        [TRANSFER_HASHING] = N_("hashing"),
        [TRANSFER_QUEUED] = N_("queued"),
        [TRANSFER_CHECKING] = N_("checking"),
        [TRANSFER_LOADING] = N_("downloading"),
        [TRANSFER_WAITING] = N_("waiting"),
        [TRANSFER_PAUSED] = N_("paused"),
        [TRANSFER_SHARING] = N_("sharing"),
        [TRANSFER_STOPPED] = N_("stopped"),
        [TRANSFER_FAILED] = N_("failed"),
        [TRANSFER_OLDER] = N_("older"),
        [TRANSFER_PUBLISHING] = N_("publishing"),
    };

    return state == TRANSFER_NONE && sources == 0 ? _("nobody online")
                                                  : _(states[state]);
}

const char *wording_way(const struct row_peer *p, char out[WORDING_MAX])
{
    if (p->way == WAY_NONE) {
        return p->banned           ? _("banned")
               : p->reason != NULL ? _("not reachable")
                                   : "-";
    }
    if (p->is_udp) {
        return _("direct, UDP");
    }
    if (p->way != WAY_RELAY) {
        return p->way == WAY_LAN ? _("direct, LAN") : _("direct");
    }
    if (p->via == NULL) {
        return _("through tracker");
    }
    snprintf(out, WORDING_MAX, _("through %s"), p->via);
    return out;
}

void wording_peer_line(const struct row_peer *p, char *out, size_t size)
{
    const char *state = p->reason != NULL   ? p->reason
                        : p->client != NULL ? p->client
                                            : "";
    char way[WORDING_MAX];

    if (p->address == NULL) {
        snprintf(out, size, "%s", state);
    } else {
        snprintf(out, size, "%s  %s  %s", wording_way(p, way), p->address,
                 state);
    }
}

const char *wording_low_load(void)
{
    /* TRANSLATORS: at most five columns. */
    return intl_in_context(NC_("load", "low"));
}

const char *wording_peer(const struct row_peer *p)
{
    if (p->banned) {
        return _("banned");
    }
    if (p->way == WAY_NONE) {
        return _("no way");
    }
    if (p->is_slow) {
        return p->rate_down > 0 ? _("slow") : _("stalled");
    }
    if (p->rate_down > 0) {
        return p->load >= WORDING_BUSY ? _("busy") : _("sending");
    }
    if (p->rate_up > 0) {
        return _("getting");
    }
    if (p->chokes_us) {
        return _("choked");
    }
    return p->is_origin ? _("origin") : _("idle");
}

/* Is the first word one of a language, not an address or a path? */
static bool begins_with_word(const char *text)
{
    size_t n = 0;

    while ((text[n] >= 'a' && text[n] <= 'z') || (text[n] & 0x80) != 0) {
        n++;
    }
    return n > 0 && strchr(" ,;", text[n]) != NULL;
}

/* The length of the home directory if `path` lies in it; else 0. */
static size_t home_length(const char *path)
{
    const char *home = path[0] == '/' ? getenv("HOME") : NULL;
    size_t length = home == NULL ? 0 : strlen(home);

    return length > 1 && strncmp(path, home, length) == 0 && path[length] == '/'
               ? length
               : 0;
}

const char *wording_paths(const char *text, char *out, size_t size)
{
    size_t used = 0;

    for (const char *at = text; *at != '\0' && used + 1 < size; used++) {
        size_t home = at == text || at[-1] == ' ' ? home_length(at) : 0;

        out[used] = *(home > 0 ? "~" : at);
        at += home > 0 ? home : 1;
    }
    out[used] = '\0';
    return out;
}

const char *wording_sentence(const char *text, char *out, size_t size)
{
    uint32_t first;
    size_t used = text[0] == '\0' ? 0 : text_decode(text, strlen(text), &first);
    char capital[5] = "";

    if (used > 0 && begins_with_word(text)) {
        capital[text_encode((uint32_t)towupper((wint_t)first), capital)] = '\0';
    } else {
        used = 0;
    }
    snprintf(out, size, "%s", capital);
    (void)wording_paths(text + used, out + strlen(out), size - strlen(out));
    return out;
}

char *wording_clause(const char *sentence)
{
    static const char *const stops[] = {".", "。"};
    const size_t length = strlen(sentence);

    for (size_t i = 0; i < sizeof stops / sizeof stops[0]; i++) {
        const size_t end = length - strlen(stops[i]);

        /* The dots of a path, such as "../..", are no stop. */
        if (length > strlen(stops[i]) &&
            strcmp(sentence + end, stops[i]) == 0 &&
            strchr("./ ", sentence[end - 1]) == NULL) {
            return mem_strndup(sentence, end);
        }
    }
    return mem_strdup(sentence);
}

const char *wording_title(const char *label, char *out, size_t size)
{
    size_t length = strlen(label);

    if (length > 3 && strcmp(label + length - 3, "...") == 0) {
        length -= 3;
    }
    snprintf(out, size, "%.*s", (int)length, label);
    return out;
}

const char *wording_time_left(int64_t seconds, char out[WORDING_MAX])
{
    long long s = seconds;

    if (seconds < 0) {
        out[0] = '\0';
    } else if (seconds < 60) {
        snprintf(out, WORDING_MAX, _("%lld s"), s);
    } else if (seconds < 3600) {
        snprintf(out, WORDING_MAX, _("%lld min"), s / 60);
    } else if (seconds < 86400) {
        snprintf(out, WORDING_MAX, _("%lld h"), s / 3600);
    } else if (seconds < 86400 * 1000LL) {
        snprintf(out, WORDING_MAX, _("%lld d"), s / 86400);
    } else {
        out[0] = '\0';
    }
    return out;
}

const char *wording_amount(uint64_t part, uint64_t whole, char out[WORDING_MAX])
{
    char a[UNITS_TEXT], b[UNITS_TEXT];
    char *unit_a, *unit_b;

    units_size(part, a);
    units_size(whole, b);
    unit_a = strrchr(a, ' ');
    unit_b = strrchr(b, ' ');
    if (unit_a != NULL && unit_b != NULL &&
        (part == 0 || strcmp(unit_a, unit_b) == 0)) {
        *unit_a = '\0';
    }
    snprintf(out, WORDING_MAX, _("%s of %s"), a, b);
    return out;
}

const char *wording_percent(uint64_t part, uint64_t whole,
                            char out[WORDING_MAX])
{
    snprintf(out, WORDING_MAX, "%d%%", draw_percent(part, whole));
    return out;
}

static void local_time(int64_t seconds, struct tm *out)
{
    time_t t = (time_t)seconds;

    memset(out, 0, sizeof(*out));
    if (clock_localtime(&t, out) == NULL) {
        memset(out, 0, sizeof(*out)); /* a year too far to count */
    }
}

static bool has_12_hours;

void wording_use_12_hours(bool twelve)
{
    has_12_hours = twelve;
}

int wording_clock_width(bool full)
{
    return (full ? 8 : 5) + (has_12_hours ? 3 : 0);
}

static const char *clock_of_12(const struct tm *tm, bool full,
                               char out[WORDING_MAX])
{
    const char *half = tm->tm_hour < 12 ? "am" : "pm";
    int hour = (tm->tm_hour + 11) % 12 + 1;

    if (full) {
        snprintf(out, WORDING_MAX, "%2d:%02d:%02d %s", hour, tm->tm_min,
                 tm->tm_sec, half);
    } else {
        snprintf(out, WORDING_MAX, "%2d:%02d %s", hour, tm->tm_min, half);
    }
    return out;
}

const char *wording_clock(int64_t seconds, bool full, char out[WORDING_MAX])
{
    struct tm tm;

    local_time(seconds, &tm);
    if (has_12_hours) {
        return clock_of_12(&tm, full, out);
    }
    if (strftime(out, WORDING_MAX, full ? "%H:%M:%S" : "%H:%M", &tm) == 0) {
        out[0] = '\0';
    }
    return out;
}

const char *wording_day(int64_t seconds, int64_t now, char out[WORDING_MAX])
{
    struct tm then, today, yesterday;
    char clock[WORDING_MAX];

    local_time(seconds, &then);
    local_time(now, &today);
    local_time(now - 86400, &yesterday);
    if (then.tm_yday == today.tm_yday && then.tm_year == today.tm_year) {
        wording_clock(seconds, false, clock);
        snprintf(out, WORDING_MAX, _("today %.10s"),
                 clock + strspn(clock, " "));
    } else if (then.tm_yday == yesterday.tm_yday &&
               then.tm_year == yesterday.tm_year) {
        snprintf(out, WORDING_MAX, "%s", _("yesterday"));
    } else if (strftime(out, WORDING_MAX, "%Y-%m-%d", &then) == 0) {
        out[0] = '\0';
    }
    return out;
}

const char *wording_age(int64_t seconds, int64_t now, char out[WORDING_MAX])
{
    struct tm then;
    size_t length;

    if (seconds <= 0 || now - seconds < 60) {
        return seconds <= 0 ? "" : _("now");
    }
    if (now - seconds < 86400) {
        return wording_time_left(now - seconds, out);
    }
    local_time(seconds, &then);
    if (now - seconds < 6 * 86400) {
        length = strftime(out, WORDING_MAX, "%a", &then);
    } else if (now - seconds < 360 * 86400) {
        /* TRANSLATORS: a day and its month in 6 columns, for strftime(3). */
        length = strftime(out, WORDING_MAX, _("%e %b"), &then);
    } else {
        length = strftime(out, WORDING_MAX, "%Y", &then);
    }
    return length == 0 ? "" : out + strspn(out, " ");
}

const char *wording_when(int64_t seconds, int64_t now, char out[WORDING_MAX])
{
    struct tm then, today;

    local_time(seconds, &then);
    local_time(now, &today);
    if (then.tm_year == today.tm_year && then.tm_yday == today.tm_yday) {
        return wording_clock(seconds, false, out);
    }
    return wording_age(seconds, now - 86400 < seconds ? now + 86400 : now, out);
}

const char *wording_moment(int64_t seconds, int64_t now, bool full,
                           char out[WORDING_MAX])
{
    struct tm then, today;

    local_time(seconds, &then);
    local_time(now, &today);
    if (then.tm_yday == today.tm_yday && then.tm_year == today.tm_year) {
        return wording_clock(seconds, true, out);
    }
    if (strftime(out, WORDING_MAX, full ? "%m-%d %H:%M" : "%m-%d", &then) ==
        0) {
        out[0] = '\0';
    }
    return out;
}

const char *wording_tracker(const struct row_tracker *t)
{
    if (!t->connected) {
        return t->problem != NULL ? t->problem : _("connecting");
    }
    if (t->is_primary) {
        return _("in use");
    }
    return t->logged_in ? _("up") : _("no login");
}

char *wording_path(const char *path)
{
    /* A name that is joined to the root directory gets a second slash. */
    const char *plain = path + (strncmp(path, "//", 2) == 0);
    size_t home = home_length(plain);

    return mem_printf("%s%s", home > 0 ? "~" : "", plain + home);
}

char *wording_link_uploads(const struct row_link *l)
{
    char files[UNITS_TEXT], added[UNITS_TEXT], quota[UNITS_TEXT];

    return mem_printf(_("Files added by guests: %s (%s of %s)"),
                      units_count(l->added_files, files),
                      units_size(l->added, added), units_size(l->quota, quota));
}

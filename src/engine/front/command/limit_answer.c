/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/command/limit_answer.h"

#include <stdlib.h>

#include "engine/core/state/limits.h"
#include "msgq/status.h"
#include "util/buf.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/units.h"

static const char *scope_name(const struct budget_rule *r)
{
    return r->user != NULL    ? r->user
           : r->name != NULL  ? r->name
           : r->group != NULL ? r->group
                              : _("all");
}

static void put_speed(struct buf *out, const struct speed *s)
{
    char rate[UNITS_TEXT], hours[SPEED_TEXT];

    buf_append_text(out, s->rate == 0              ? _("none")
                         : s->rate == SPEED_PAUSED ? _("paused")
                                                   : units_rate(s->rate, rate));
    if (speed_hours(s, hours) != NULL) {
        buf_printf(out, ", %s", hours);
    }
}

static bool has_stayed(const struct limit_change *c, const struct speed *s)
{
    for (size_t i = 0; i < c->after_count; i++) {
        if (budget_rule_has_same_scope(c->asked, &c->after[i]) &&
            speed_is_equal(s, &c->after[i].speed)) {
            return true;
        }
    }
    return false;
}

static void put_replaced(struct buf *out, const struct limit_change *c)
{
    size_t replaced = 0;

    for (size_t i = 0; i < c->before_count; i++) {
        if (!has_stayed(c, &c->before[i])) {
            buf_append_text(out, replaced++ == 0 ? _(" (replaces ") : "; ");
            put_speed(out, &c->before[i]);
        }
    }
    buf_append_text(out, replaced > 0 ? ")" : "");
}

static void put_stricter(struct buf *out, const struct budget_rule *r)
{
    char text[SPEED_TEXT];
    const char *hours = speed_hours(&r->speed, text);
    char *command = status_inline(status_command(
        "limit", r->direction == SPEED_UP ? "up" : "down", "none",
        r->group != NULL ? r->group : "", r->name != NULL ? r->name : "",
        r->user != NULL ? "--user" : "", r->user != NULL ? r->user : "",
        hours != NULL ? "--hours" : "", hours != NULL ? hours : "", NULL));

    buf_printf(out, _(" A stricter limit for %s stays: "), scope_name(r));
    put_speed(out, &r->speed);
    buf_printf(out,
               hours != NULL ? _("; %s removes it.")
                             : _("; %s removes it, and any with hours."),
               command);
    free(command);
}

static void put_limit(struct buf *out, const struct limit_change *c)
{
    const struct budget_rule *r = c->asked;
    size_t stricter = 0;

    buf_printf(out,
               r->direction == SPEED_UP ? _("Upload limit for %s: ")
                                        : _("Download limit for %s: "),
               scope_name(r));
    put_speed(out, &r->speed);
    put_replaced(out, c);
    for (size_t i = 0; i < c->after_count; i++) {
        if (budget_rule_overrides(&c->after[i], r)) {
            buf_append_text(out, stricter++ == 0 ? "." : "");
            put_stricter(out, &c->after[i]);
        }
    }
    if (r->speed.rate == 0 && speed_has_hours(&r->speed)) {
        buf_printf(
            out, "%s %s", stricter == 0 ? "." : "",
            _("To stop transfers during these hours, use the rate 'paused'."));
    }
}

char *limit_answer(const struct limit_change *change)
{
    const struct budget_rule *r = change->asked;
    struct buf out;
    char *text;

    if (r->priority > 0) {
        return mem_printf(_("%s has priority %u"), scope_name(r), r->priority);
    }
    buf_init(&out, ERR_TEXT_MAX * LIMITS_MAX);
    put_limit(&out, change);
    text = mem_strndup((const char *)buf_head(&out), buf_length(&out));
    buf_close(&out);
    return text;
}

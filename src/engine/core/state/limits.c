/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/core/state/limits.h"

#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "engine/core/state/core.h"
#include "engine/local/index/jsonrow.h"
#include "engine/local/profile/profile.h"
#include "engine/peers/server/server.h"
#include "engine/peers/swarm/throttle.h"
#include "engine/peers/peer/upload_control_shared.h"
#include "net/loop.h"
#include "net/stream.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/log.h"
#include "util/mem.h"
#include "util/text.h"

static const char *const directions[] = {"down", "up"};

struct limits {
    struct core *core;
    struct limits_settings settings;
    /* The first two are those for all, by direction; their rate may be 0. */
    struct budget_rule rules[LIMITS_MAX];
    size_t count;
    struct budget *budget;
    bool holds_uploads;
    struct timer *timer; /* until hours begin or end */
    int minute;          /* of the day, that the budget is made for */
    uint64_t measured[SPEED_DIRECTIONS];
};

/* ---- Rules ------------------------------------------------------------- */

static bool is_same(const char *a, const char *b)
{
    return a == b || text_equal(a, b);
}

static size_t find(const struct limits *l, const struct budget_rule *r)
{
    for (size_t i = 0; i < l->count; i++) {
        const struct budget_rule *o = &l->rules[i];

        if (o->direction == r->direction &&
            (o->priority > 0) == (r->priority > 0) &&
            is_same(o->group, r->group) && is_same(o->name, r->name) &&
            is_same(o->user, r->user)) {
            return i;
        }
    }
    return l->count;
}

bool limits_have(const struct limits *l, const struct budget_rule *r)
{
    return find(l, r) < l->count;
}

/* False: there is no room. */
static bool put(struct limits *l, const struct budget_rule *r)
{
    size_t i = find(l, r);

    if (i < SPEED_DIRECTIONS) {
        l->rules[i].speed = r->speed;
        return true;
    }
    if (i < l->count) {
        budget_rule_close(&l->rules[i]);
        l->count--;
        memmove(l->rules + i, l->rules + i + 1, (l->count - i) * sizeof *r);
    }
    if (r->speed.rate == 0 && r->priority <= 1) {
        return true;
    }
    if (l->count == LIMITS_MAX) {
        return false;
    }
    l->rules[l->count++] = budget_rule_copy(r);
    return true;
}

/* ---- Hours ------------------------------------------------------------- */

static int second_of_day(void)
{
    time_t now = (time_t)clock_wall();
    struct tm tm = {0};

    (void)localtime_r(&now, &tm);
    return 3600 * tm.tm_hour + 60 * tm.tm_min + tm.tm_sec;
}

static void await_hours(struct limits *l, int second)
{
    int least = 0; /* minutes */

    for (size_t i = 0; i < l->count; i++) {
        const struct speed *s = &l->rules[i].speed;
        int next = speed_holds(s, second / 60) ? s->to : s->from;
        int left = (next - second / 60 + SPEED_DAY) % SPEED_DAY;

        if (s->rate > 0 && s->from != s->to && (least == 0 || left < least)) {
            least = left;
        }
    }
    timer_stop(l->timer);
    if (least > 0) {
        timer_start(l->timer, INT64_C(1000) * (60 * least - second % 60));
    }
}

static void hand_out(void *arg)
{
    struct limits *l = arg;
    struct core *c = l->core;
    struct budget_rule now[LIMITS_MAX] = {0};
    int second = second_of_day();
    size_t count = 0;

    l->minute = second / 60;
    for (size_t i = 0; i < l->count; i++) {
        if (l->rules[i].priority > 0 ||
            speed_holds(&l->rules[i].speed, l->minute)) {
            now[count++] = l->rules[i];
        }
    }
    budget_unref(l->budget);
    l->budget = budget_new(now, count, loop_now_ms(c->loop));
    l->budget->exempts_lan = l->settings.exempts_lan;
    l->budget->holds_uploads = l->holds_uploads;
    throttle_set_budget(c->throttle, l->budget);
    server_set_budget(c->server, l->budget);
    await_hours(l, second);
    c->seen.rates = 0; /* screens are told */
    core_touch_transfer(c, NULL);
    core_stir(c);
}

void limits_hold_uploads(struct limits *l, bool is_held)
{
    l->holds_uploads = is_held;
    hand_out(l);
}

void limits_tick(struct limits *l)
{
    const uint64_t rates[] = {l->core->rate_down, l->core->rate_up};
    int minute = timer_is_running(l->timer) ? second_of_day() / 60 : l->minute;

    for (size_t d = 0; d < SPEED_DIRECTIONS; d++) {
        l->measured[d] = rates[d] > l->measured[d] ? rates[d] : l->measured[d];
    }
    /* The timer knows nothing of summer time, or of a computer that slept. */
    for (size_t i = 0; i < l->count; i++) {
        if (speed_holds(&l->rules[i].speed, minute) !=
            speed_holds(&l->rules[i].speed, l->minute)) {
            hand_out(l);
            return;
        }
    }
}

/* ---- The row ----------------------------------------------------------- */

static json_t *rule_json(const struct limits *l, size_t i)
{
    const struct budget_rule *r = &l->rules[i];
    char limit[SPEED_TEXT], setting[SPEED_TEXT];

    return json_pack(
        "{s:b,s:s,s:i,s:s*,s:s*,s:s*,s:s*}", "up", r->direction == SPEED_UP,
        "limit", speed_text(&r->speed, limit), "priority", (int)r->priority,
        "group", r->group, "name", r->name, "user", r->user, "setting",
        i < SPEED_DIRECTIONS ? speed_text(&l->settings.all[i], setting) : NULL);
}

static void save(const struct limits *l)
{
    json_t *all = json_array();

    for (size_t i = 0; i < l->count; i++) {
        json_array_append_new(all, rule_json(l, i));
    }
    jsonrow_put(profile_db(l->core->profile), PROFILEDB_LIMITS, LIMITS_KEY,
                all);
}

static bool read_speed(json_t *one, const char *key, struct speed *out)
{
    const char *text = json_string_value(json_object_get(one, key));

    return text != NULL && speed_parse(text, out, NULL) == 0;
}

static void read_rule(struct limits *l, json_t *one)
{
    int64_t priority = core_json_integer(one, "priority");
    struct budget_rule r = {
        .group = core_json_text(one, "group"),
        .name = core_json_text(one, "name"),
        .user = core_json_text(one, "user"),
        .direction =
            json_is_true(json_object_get(one, "up")) ? SPEED_UP : SPEED_DOWN,
        .priority = (unsigned)priority};
    struct speed setting;

    if (priority < 0 || priority > ROWS_PRIORITY_MAX ||
        !read_speed(one, "limit", &r.speed) || !put(l, &r)) {
        log_warn("limits", "a stored rule is left out");
    } else if (read_speed(one, "setting", &setting)) {
        l->settings.all[r.direction] = setting;
    }
    budget_rule_close(&r);
}

static void load(struct limits *l)
{
    int rv;
    json_t *all = jsonrow_get(profile_db(l->core->profile), PROFILEDB_LIMITS,
                              LIMITS_KEY, &rv);

    if (rv != P2P_ENOENT && !json_is_array(all)) {
        log_warn("limits", "%s",
                 _("the stored speed limits and priorities are damaged; set "
                   "them again"));
    }
    for (size_t i = 0; i < json_array_size(all); i++) {
        read_rule(l, json_array_get(all, i));
    }
    json_decref(all);
}

/* ---- Life -------------------------------------------------------------- */

static void configure(struct limits *l, const struct limits_settings *s)
{
    bool ends_command = false;

    for (size_t d = 0; d < SPEED_DIRECTIONS; d++) {
        if (!speed_is_equal(&l->settings.all[d], &s->all[d])) {
            ends_command |=
                !speed_is_equal(&l->rules[d].speed, &l->settings.all[d]);
            l->rules[d].speed = s->all[d];
        }
    }
    l->settings = *s;
    upload_control_shared_enable(s->yields);
    hand_out(l);
    if (ends_command) {
        save(l);
    }
}

struct limits *limits_new(struct core *c, const struct limits_settings *s)
{
    struct limits *l = mem_calloc(1, sizeof *l);

    l->core = c;
    l->timer = timer_new(c->loop, hand_out, l);
    l->rules[SPEED_UP].direction = SPEED_UP;
    l->count = SPEED_DIRECTIONS;
    c->throttle = throttle_new(c->loop);
    stream_set_dscp(s->dscp);
    load(l);
    configure(l, s);
    return l;
}

struct budget *limits_budget(const struct limits *l)
{
    return l != NULL ? l->budget : NULL;
}

unsigned limits_at_once(const struct limits *l)
{
    return l != NULL ? l->settings.at_once : 0;
}

bool limits_is_at_once_set(const struct limits *l)
{
    return l != NULL && l->settings.is_at_once_set;
}

void limits_free(struct limits *l)
{
    if (l == NULL) {
        return;
    }
    for (size_t i = 0; i < l->count; i++) {
        budget_rule_close(&l->rules[i]);
    }
    throttle_free(l->core->throttle);
    budget_unref(l->budget);
    timer_free(l->timer);
    free(l);
}

void limits_setting(struct limits *l, const char *key, const char *value,
                    bool is_set)
{
    struct limits_settings s = l->settings;
    bool is_up = strcmp(key, "limit.up") == 0;

    if (is_up || strcmp(key, "limit.down") == 0) {
        (void)speed_parse(value, &s.all[is_up], NULL);
        l->rules[is_up].speed = s.all[is_up];
        l->settings = s;
        save(l);
    } else if (strcmp(key, "limit.lan") == 0) {
        s.exempts_lan = strcmp(value, "off") == 0;
    } else if (strcmp(key, "net.yield") == 0) {
        s.yields = strcmp(value, "off") != 0;
    } else if (strcmp(key, "limit.downloads") == 0) {
        s.at_once = (unsigned)strtoul(value, NULL, 10);
        s.is_at_once_set = is_set;
    } else {
        return;
    }
    configure(l, &s);
}

void limits_put(struct limits *l, const struct budget_rule *r, uint64_t request,
                const char *sentence)
{
    if (!put(l, r)) {
        struct err e = {0};

        err_set(&e, P2P_EFULL,
                _("there can be at most %d speed limits and priorities; remove "
                  "some with 'none' or priority 1"),
                LIMITS_MAX);
        core_reply(l->core, request, e.code, e.text);
        return;
    }
    hand_out(l);
    save(l);
    core_reply(l->core, request, 0, sentence);
}

/* ---- For people -------------------------------------------------------- */

void limits_fill_rows(const struct limits *l, struct rows *rows)
{
    char hours[SPEED_TEXT];

    rows_init(rows, ROWS_LIMITS);
    for (size_t i = 0; i < l->count; i++) {
        const struct budget_rule *r = &l->rules[i];

        if (r->speed.rate > 0) {
            *(struct row_limit *)rows_add(rows) = (struct row_limit){
                .direction = mem_strdup(directions[r->direction]),
                .group = mem_strdup(r->group),
                .name = mem_strdup(r->name),
                .user = mem_strdup(r->user),
                .hours = mem_strdup(speed_hours(&r->speed, hours)),
                .rate = r->speed.rate,
                .holds = speed_holds(&r->speed, l->minute)};
        }
    }
}

void limits_fill_rates(const struct limits *l, struct event *e)
{
    for (size_t d = 0; l != NULL && d < SPEED_DIRECTIONS; d++) {
        struct event_limit *out = d == SPEED_UP ? &e->limit_up : &e->limit_down;
        const struct speed *s = &l->rules[d].speed;

        out->now = speed_holds(s, l->minute) ? s->rate : 0;
        out->rate = s->rate;
        out->from = s->from;
        out->to = s->to;
        out->measured = l->measured[d];
    }
}

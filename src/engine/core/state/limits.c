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
#include "net/loss/tcp_loss.h"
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
    /* The first two are the overall ones that a setting replaces, by direction;
     * their rate may be 0. */
    struct budget_rule rules[LIMITS_MAX];
    size_t count;
    struct budget *budget;
    bool holds_uploads;
    bool is_paused; /* by `pause --all` */
    void (*on_change)(struct core *c);
    struct timer *timer; /* runs while a limit has hours */
    int minute;          /* of the day, that the budget is made for */
    uint64_t measured[SPEED_DIRECTIONS];
};

/* ---- Rules ------------------------------------------------------------- */

const struct budget_rule *limits_rules(const struct limits *l, size_t *count)
{
    *count = l->count;
    return l->rules;
}

static bool is_overall(const struct budget_rule *r)
{
    return r->group == NULL && r->name == NULL && r->user == NULL &&
           r->priority == 0;
}

/* False: there is no room. `is_first` as in limits_put(). */
static bool put(struct limits *l, const struct budget_rule *r, bool is_first)
{
    static const struct speed unlimited;
    struct budget_rule *first = &l->rules[r->direction];
    const bool is_removal = r->speed.rate == 0 && r->priority <= 1;

    for (size_t i = l->count; i-- > SPEED_DIRECTIONS;) {
        if (budget_rule_replaces(r, &l->rules[i]) &&
            !(is_first && is_removal)) {
            budget_rule_close(&l->rules[i]);
            l->count--;
            memmove(l->rules + i, l->rules + i + 1, (l->count - i) * sizeof *r);
        }
    }
    if (is_overall(r) && (is_first || first->speed.rate == 0 ||
                          budget_rule_replaces(r, first))) {
        first->speed = is_removal ? unlimited : r->speed;
    } else if (!is_removal && l->count == LIMITS_MAX) {
        return false;
    } else if (!is_removal) {
        l->rules[l->count++] = budget_rule_copy(r);
    }
    return true;
}

/* A setting replaces the first limit, but a command's paused hours stay. */
static void put_setting(struct limits *l, enum speed_direction d,
                        struct speed speed)
{
    const struct budget_rule r = {.direction = d, .speed = speed};
    const struct budget_rule before = l->rules[d];

    (void)put(l, &r, true);
    if (before.speed.rate == SPEED_PAUSED && speed_has_hours(&before.speed) &&
        !budget_rule_replaces(&r, &before) &&
        !speed_is_equal(&before.speed, &l->settings.all[d])) {
        (void)put(l, &before, false);
    }
}

/* ---- Hours ------------------------------------------------------------- */

static int second_of_day(void)
{
    time_t now = (time_t)clock_wall();
    struct tm tm = {0};

    (void)clock_localtime(&now, &tm);
    return 3600 * tm.tm_hour + 60 * tm.tm_min + tm.tm_sec;
}

/* A longer timer would miss a change to summer time, or a night's sleep. */
static void await_minute(struct limits *l, int second)
{
    timer_stop(l->timer);
    for (size_t i = 0; i < l->count; i++) {
        if (speed_has_hours(&l->rules[i].speed)) {
            timer_start(l->timer, INT64_C(1000) * (60 - second % 60));
        }
    }
}

static void hand_out(struct limits *l)
{
    struct core *c = l->core;
    struct budget_rule now[SPEED_DIRECTIONS + LIMITS_MAX] = {0};
    int second = second_of_day();
    size_t count = 0;

    l->minute = second / 60;
    for (enum speed_direction d = 0; l->is_paused && d < SPEED_DIRECTIONS;
         d++) {
        now[count++] =
            (struct budget_rule){.direction = d, .speed.rate = SPEED_PAUSED};
    }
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
    await_minute(l, second);
    c->seen.rates = 0; /* screens are told */
    core_touch_transfer(c, NULL);
    core_stir(c);
    if (l->on_change != NULL) {
        l->on_change(c);
    }
}

static void check_hours(void *arg)
{
    struct limits *l = arg;
    const int second = second_of_day();

    for (size_t i = 0; i < l->count; i++) {
        if (speed_holds(&l->rules[i].speed, second / 60) !=
            speed_holds(&l->rules[i].speed, l->minute)) {
            hand_out(l);
            return;
        }
    }
    await_minute(l, second);
}

void limits_watch(struct limits *l, void (*on_change)(struct core *c))
{
    l->on_change = on_change;
    on_change(l->core);
}

void limits_hold_uploads(struct limits *l, bool is_held)
{
    l->holds_uploads = is_held;
    hand_out(l);
}

void limits_tick(struct limits *l)
{
    const uint64_t rates[] = {l->core->rate_down, l->core->rate_up};

    for (size_t d = 0; d < SPEED_DIRECTIONS; d++) {
        l->measured[d] = rates[d] > l->measured[d] ? rates[d] : l->measured[d];
    }
    if (timer_is_running(l->timer)) {
        check_hours(l);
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
    if (l->is_paused) {
        json_array_append_new(all, json_pack("{s:b}", "all_paused", 1));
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

    if (json_is_true(json_object_get(one, "all_paused"))) {
        l->is_paused = true;
    } else if (priority < 0 || priority > ROWS_PRIORITY_MAX ||
               !read_speed(one, "limit", &r.speed) || !put(l, &r, false)) {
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

    for (enum speed_direction d = 0; d < SPEED_DIRECTIONS; d++) {
        if (!speed_is_equal(&l->settings.all[d], &s->all[d])) {
            ends_command |=
                !speed_is_equal(&l->rules[d].speed, &l->settings.all[d]);
            put_setting(l, d, s->all[d]);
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
    l->timer = timer_new(c->loop, check_hours, l);
    l->rules[SPEED_UP].direction = SPEED_UP;
    l->count = SPEED_DIRECTIONS;
    c->throttle = throttle_new(c->loop);
    stream_set_dscp(s->dscp);
    tcp_loss_enable();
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
        put_setting(l, is_up ? SPEED_UP : SPEED_DOWN, s.all[is_up]);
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

int limits_put(struct limits *l, const struct budget_rule *r, bool is_first,
               struct err *e)
{
    if (!put(l, r, is_first)) {
        return err_set(
            e, P2P_EFULL,
            _("there can be at most %d speed limits and priorities; remove "
              "some with 'none' or priority 1"),
            LIMITS_MAX);
    }
    hand_out(l);
    save(l);
    return 0;
}

void limits_set_paused(struct limits *l, bool is_paused)
{
    if (is_paused != l->is_paused) {
        l->is_paused = is_paused;
        hand_out(l);
        save(l);
    }
}

bool limits_is_paused(const struct limits *l)
{
    return l != NULL && l->is_paused;
}

/* ---- For people -------------------------------------------------------- */

/* Of the limits of a scope that are in force, the lowest applies. */
static bool applies_now(const struct limits *l, const struct budget_rule *r)
{
    for (const struct budget_rule *o = l->rules; o < l->rules + l->count; o++) {
        if (budget_rule_has_same_scope(r, o) &&
            speed_holds(&o->speed, l->minute) &&
            o->speed.rate < r->speed.rate) {
            return false;
        }
    }
    return speed_holds(&r->speed, l->minute);
}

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
                .rate = r->speed.rate > SPEED_PAUSED ? r->speed.rate : 0,
                .is_paused = r->speed.rate == SPEED_PAUSED,
                .holds = applies_now(l, r)};
        }
    }
}

void limits_fill_rates(const struct limits *l, struct event *e)
{
    e->is_all_paused = limits_is_paused(l);
    for (enum speed_direction d = 0; l != NULL && d < SPEED_DIRECTIONS; d++) {
        struct event_limit *out = d == SPEED_UP ? &e->limit_up : &e->limit_down;
        const struct speed *s = &l->rules[d].speed;

        out->now = budget_lowest(l->budget, d, NULL, NULL);
        out->is_paused =
            budget_find_pause(l->budget, d, NULL, NULL, NULL) != NULL;
        out->rate = s->rate;
        out->from = s->from;
        out->to = s->to;
        out->measured = l->measured[d];
    }
}

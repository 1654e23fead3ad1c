/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/core/diary/diary.h"

#include <stdlib.h>

#include "engine/core/diary/traffic.h"
#include "engine/core/state/core.h"
#include "engine/core/state/task.h"
#include "engine/local/index/jsonrow.h"
#include "engine/local/profile/profile.h"
#include "engine/peers/policy/speedometer.h"
#include "engine/peers/swarm/swarm_ops.h"
#include "msgq/status.h"
#include "net/loop.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"

struct diary_rates {
    int64_t down, up;
};

struct diary {
    struct core *core;
    void (*on_rates)(struct core *c);
    char *user;
    struct lately *lately;
    struct traffic *traffic;
    struct map *rates; /* user -> struct diary_rates, unless both are 0 */
    struct speedometer brief_down, brief_up;
    struct rows notes;
    struct timer *show, *save;
    bool has_news, has_moved; /* since it was shown */
    int64_t wall_ms; /* the time of day when the loop's clock was at 0 */
};

/* False while nobody is logged in. */
static bool open_for_user(struct diary *d)
{
    const char *user = d != NULL ? profile_user(d->core->profile) : NULL;
    json_t *kept;

    if (user == NULL || text_equal(user, d->user)) {
        return user != NULL;
    }
    kept = jsonrow_get(profile_db(d->core->profile), PROFILEDB_META, DIARY_KEY,
                       NULL);
    if (!text_equal(json_string_value(json_object_get(kept, "user")), user)) {
        json_object_clear(kept);
    }
    lately_free(d->lately);
    traffic_free(d->traffic);
    d->lately = lately_new(json_object_get(kept, "lately"));
    d->traffic = traffic_new(json_object_get(kept, "traffic"));
    mem_set_string(&d->user, user);
    json_decref(kept);
    return true;
}

/* The clock of the day has only seconds; the other one gives what is between.
 */
static int64_t now_ms(struct diary *d)
{
    int64_t now = clock_now_ms(), wall = clock_wall() * 1000;

    if (llabs(d->wall_ms + now - wall) >= 2000) {
        d->wall_ms = wall - now;
    }
    return d->wall_ms + now;
}

static void save(void *arg)
{
    struct diary *d = arg;

    timer_stop(d->save);
    jsonrow_put(profile_db(d->core->profile), PROFILEDB_META, DIARY_KEY,
                json_pack("{s:s,s:o,s:o}", "user", d->user, "lately",
                          lately_to_json(d->lately), "traffic",
                          traffic_to_json(d->traffic)));
}

static void fill(struct diary *d, enum rows_kind kind, struct rows *rows)
{
    if (kind == ROWS_LATELY) {
        lately_fill(d->lately, rows);
    } else {
        traffic_fill(d->traffic, now_ms(d) / 1000, rows);
    }
}

static void post(struct diary *d, enum rows_kind kind)
{
    struct rows rows;

    if (open_for_user(d)) {
        fill(d, kind, &rows);
        core_post_rows(d->core, NULL, NULL, &rows);
    }
}

static void on_show(void *arg)
{
    struct diary *d = arg;

    if (d->has_news || map_count(d->rates) == 0) {
        save(d);
    }
    if (d->has_news) {
        post(d, ROWS_LATELY);
    }
    if (d->has_moved) {
        post(d, ROWS_TRAFFIC);
        d->on_rates(d->core);
    }
    d->has_news = d->has_moved = false;
}

static void changed(struct diary *d)
{
    if (!timer_is_running(d->show)) {
        timer_start(d->show, DIARY_SHOW_MS);
    }
    if (!timer_is_running(d->save)) {
        timer_start(d->save, DIARY_SAVE_MS);
    }
}

bool diary_add(struct diary *d, struct lately_news n)
{
    bool is_news = false;

    if (open_for_user(d)) {
        n.time = n.time > 0 && n.time < clock_wall() ? n.time : clock_wall();
        is_news = lately_add(d->lately, &n);
        d->has_news = true;
        changed(d);
    }
    return is_news;
}

static void add_rates(struct diary *d, const struct swarm_tally *y)
{
    struct diary_rates *r = map_get_text(d->rates, y->user);

    if (r == NULL) {
        r = mem_calloc(1, sizeof *r);
        map_put_text(d->rates, y->user, r);
    }
    r->down += y->faster_down;
    r->up += y->faster_up;
    if (r->down == 0 && r->up == 0) {
        free(map_remove_text(d->rates, y->user));
    }
}

static void add_brief(struct diary *d, struct speedometer *s, uint64_t bytes)
{
    if (bytes > 0) {
        speedometer_add(s, bytes, loop_now_ms(d->core->loop));
        core_stir(d->core);
    }
}

void diary_brief_rates(const struct diary *d, uint64_t *down, uint64_t *up)
{
    int64_t now = d != NULL ? loop_now_ms(d->core->loop) : 0;

    *down = d != NULL ? speedometer_read(&d->brief_down, now) : 0;
    *up = d != NULL ? speedometer_read(&d->brief_up, now) : 0;
}

void diary_count(struct diary *d, const struct swarm_tally *y)
{
    if (d == NULL ||
        (y->down + y->up == 0 && y->faster_down == 0 && y->faster_up == 0)) {
        return;
    }
    add_rates(d, y);
    add_brief(d, &d->brief_down, y->brief_down);
    add_brief(d, &d->brief_up, y->brief_up);
    if (open_for_user(d)) {
        traffic_add(d->traffic, y->user, y->down, y->up, now_ms(d), y->ms);
        d->has_moved = true;
        changed(d);
    }
}

void diary_fill_member(const struct diary *d, struct row_member *row)
{
    const struct diary_rates *r =
        d != NULL ? map_get_text(d->rates, row->user) : NULL;

    if (r != NULL) {
        row->rate_down = (uint64_t)r->down;
        row->rate_up = (uint64_t)r->up;
    }
}

void diary_show(struct diary *d)
{
    post(d, ROWS_LATELY);
    post(d, ROWS_TRAFFIC);
}

void diary_reply(struct diary *d, uint64_t request, enum rows_kind kind)
{
    struct rows rows;

    if (!open_for_user(d)) {
        core_reply(d->core, request, P2P_ENOTLOGIN, NULL);
        return;
    }
    if (timer_is_running(d->save)) {
        save(d); /* what somebody was told is not lost afterwards */
    }
    fill(d, kind, &rows);
    core_reply_rows(d->core, request, &rows);
}

struct diary *diary_new(struct core *c, void (*on_rates)(struct core *c))
{
    struct diary *d = mem_calloc(1, sizeof *d);

    d->core = c;
    d->on_rates = on_rates;
    d->rates = map_new();
    rows_init(&d->notes, ROWS_STATUS);
    d->show = timer_new(c->loop, on_show, d);
    d->save = timer_new(c->loop, save, d);
    return d;
}

void diary_free(struct diary *d)
{
    if (timer_is_running(d->save)) {
        save(d);
    }
    timer_free(d->show);
    timer_free(d->save);
    rows_close(&d->notes);
    map_free(d->rates, free);
    lately_free(d->lately);
    traffic_free(d->traffic);
    free(d->user);
    free(d);
}

void diary_keep_note(struct diary *d, struct status_entry note)
{
    struct row_status *queued;
    char *id;

    if (d == NULL || tasks_are_leaving(d->core, note.group)) {
        free(note.message);
        free(note.command);
        return;
    }
    id = status_id(&note);
    queued = status_find(&d->notes, id);
    if (queued != NULL) { /* status_add() drops the duplicate */
        queued->count += note.count;
    }
    free(id);
    status_add(&d->notes, note);
    core_touch_status(d->core);
}

void diary_take_notes(struct diary *d, struct rows *out)
{
    rows_init(out, ROWS_STATUS);
    if (d != NULL) {
        *out = d->notes;
        rows_init(&d->notes, ROWS_STATUS);
    }
}

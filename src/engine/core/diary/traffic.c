/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/core/diary/traffic.h"

#include <stdlib.h>
#include <string.h>

#include "msgq/rows.h"
#include "util/mem.h"
#include "util/text.h"

enum { DOWN, UP, WAYS };

static const struct {
    uint32_t slots, slot_s;
} spans[SPAN_COUNT] = {
    [SPAN_MINUTE] = {60, 1},
    [SPAN_HOUR] = {120, 30},
    [SPAN_DAY] = {96, 900},
    [SPAN_MONTH] = {120, 6 * 3600},
};

struct traffic_line {
    char *user;
    int64_t met;
    uint64_t bytes[SPAN_COUNT][WAYS][ROWS_RATES]; /* the oldest first */
};

struct traffic {
    int64_t now;  /* lies in the last slot of each span */
    int64_t back; /* seconds that the clock was set back by */
    size_t count;
    struct traffic_line lines[1 + TRAFFIC_PEOPLE]; /* the first is of all */
};

/* A clock that is set back takes nothing away: it goes on in the last slot. Nor
 * does the leap that makes up for most of that. */
static void follow_clock(struct traffic *t, int64_t now)
{
    int64_t step = now - t->now;

    if (step < 0) {
        t->back -= step;
    } else if (step > t->back / 2) {
        t->now += step < t->back ? step : t->back;
        t->back = 0;
    }
}

static void advance(struct traffic *t, int64_t now)
{
    follow_clock(t, now);
    for (int s = 0; s < SPAN_COUNT; s++) {
        int64_t due = now / spans[s].slot_s - t->now / spans[s].slot_s;
        size_t gone = due < spans[s].slots ? (size_t)due : spans[s].slots;

        for (size_t i = 0; due > 0 && i < t->count * WAYS; i++) {
            uint64_t *b = t->lines[i / WAYS].bytes[s][i % WAYS];

            memmove(b, b + gone, (spans[s].slots - gone) * sizeof *b);
            memset(b + spans[s].slots - gone, 0, gone * sizeof *b);
        }
    }
    t->now = now;
}

static struct traffic_line *line_of(struct traffic *t, const char *user)
{
    struct traffic_line *l = &t->lines[1];

    for (size_t i = 0; i < t->count; i++) {
        if (text_equal(t->lines[i].user, user)) {
            return &t->lines[i];
        }
        if (i > 0 && t->lines[i].met < l->met) {
            l = &t->lines[i];
        }
    }
    if (t->count <= TRAFFIC_PEOPLE) {
        l = &t->lines[t->count++];
    }
    mem_set_string(&l->user, user);
    memset(l->bytes, 0, sizeof l->bytes);
    return l;
}

/* Each slot gets its part, or a steady rate would look like a comb. */
static void spread(uint64_t *slots, int span, uint64_t bytes, int64_t now_ms,
                   int64_t ms)
{
    int64_t slot_ms = (int64_t)spans[span].slot_s * 1000;
    int64_t inside = now_ms % slot_ms;
    uint32_t at = spans[span].slots - 1;

    for (; at > 0 && ms > inside; at--) {
        uint64_t part = (uint64_t)((double)bytes * (double)inside / (double)ms);

        slots[at] += part;
        bytes -= part;
        ms -= inside;
        inside = slot_ms;
    }
    slots[at] += bytes;
}

void traffic_add(struct traffic *t, const char *user, uint64_t down,
                 uint64_t up, int64_t now_ms, int64_t ms)
{
    struct traffic_line *lines[] = {t->lines, line_of(t, user)};

    advance(t, now_ms / 1000);
    for (int i = 0; i < 2; i++) {
        lines[i]->met = t->now;
        for (int s = 0; s < SPAN_COUNT; s++) {
            spread(lines[i]->bytes[s][DOWN], s, down, now_ms, ms);
            spread(lines[i]->bytes[s][UP], s, up, now_ms, ms);
        }
    }
}

/* ---- The table ---------------------------------------------------------- */

static uint64_t sum_of(const uint64_t *slots)
{
    uint64_t sum = 0;

    for (int i = 0; i < ROWS_RATES; i++) {
        sum += slots[i];
    }
    return sum;
}

static void add_row(const struct traffic *t, const struct traffic_line *l,
                    enum traffic_span s, struct rows *rows)
{
    struct row_traffic *row = rows_add(rows);

    row->span = s;
    row->user = mem_strdup(l->user);
    row->slots = spans[s].slots;
    row->slot_s = spans[s].slot_s;
    row->until = (t->now / row->slot_s + 1) * row->slot_s;
    memcpy(row->down, l->bytes[s][DOWN], sizeof row->down);
    memcpy(row->up, l->bytes[s][UP], sizeof row->up);
    row->total_down = sum_of(row->down);
    row->total_up = sum_of(row->up);
}

/* They keep their order, so that the layers of a graph keep their places. */
static void add_people(const struct traffic *t, enum traffic_span s,
                       struct rows *rows)
{
    uint64_t sums[1 + TRAFFIC_PEOPLE] = {0};

    for (size_t i = 1; i < t->count; i++) {
        sums[i] = sum_of(t->lines[i].bytes[s][DOWN]) +
                  sum_of(t->lines[i].bytes[s][UP]);
    }
    for (size_t i = 1; i < t->count; i++) {
        int ahead = 0;

        for (size_t k = 1; k < t->count; k++) {
            ahead += sums[k] > sums[i] || (k < i && sums[k] == sums[i]);
        }
        if (sums[i] > 0 && ahead < TRAFFIC_NAMED) {
            add_row(t, &t->lines[i], s, rows);
        }
    }
}

void traffic_fill(struct traffic *t, int64_t now, struct rows *rows)
{
    advance(t, now);
    rows_init(rows, ROWS_TRAFFIC);
    for (enum traffic_span s = 0; s < SPAN_COUNT; s++) {
        add_row(t, t->lines, s, rows);
        add_people(t, s, rows);
    }
}

/* ---- Keeping it: [span, slot, down, up] for each slot that has bytes ------
 */

static json_t *line_to_json(const struct traffic_line *l)
{
    json_t *slots = json_array();

    for (int s = 0; s < SPAN_COUNT; s++) {
        for (int i = 0; i < ROWS_RATES; i++) {
            uint64_t down = l->bytes[s][DOWN][i], up = l->bytes[s][UP][i];

            if (down + up > 0) {
                json_array_append_new(slots, json_pack("[i,i,I,I]", s, i,
                                                       (json_int_t)down,
                                                       (json_int_t)up));
            }
        }
    }
    return json_pack("{s:s?,s:I,s:o}", "user", l->user, "met",
                     (json_int_t)l->met, "slots", slots);
}

json_t *traffic_to_json(const struct traffic *t)
{
    json_t *lines = json_array();

    for (size_t i = 0; i < t->count; i++) {
        json_array_append_new(lines, line_to_json(&t->lines[i]));
    }
    return json_pack("{s:I,s:I,s:o}", "now", (json_int_t)t->now, "back",
                     (json_int_t)t->back, "lines", lines);
}

/* 0 for anything that cannot be a count. */
static uint64_t stored_number(const json_t *value)
{
    json_int_t n = json_integer_value(value);

    return n > 0 && n < INT64_C(1) << 53 ? (uint64_t)n : 0;
}

static void read_line(struct traffic *t, const json_t *kept)
{
    struct traffic_line *l =
        line_of(t, json_string_value(json_object_get(kept, "user")));
    json_t *one;
    size_t n;

    l->met = (int64_t)stored_number(json_object_get(kept, "met"));
    json_array_foreach(json_object_get(kept, "slots"), n, one)
    {
        uint64_t s = stored_number(json_array_get(one, 0));
        uint64_t i = stored_number(json_array_get(one, 1));

        if (s < SPAN_COUNT && i < spans[s].slots) {
            l->bytes[s][DOWN][i] = stored_number(json_array_get(one, 2));
            l->bytes[s][UP][i] = stored_number(json_array_get(one, 3));
        }
    }
}

struct traffic *traffic_new(const json_t *kept)
{
    struct traffic *t = mem_calloc(1, sizeof *t);
    json_t *one;
    size_t i;

    t->count = 1;
    t->now = (int64_t)stored_number(json_object_get(kept, "now"));
    t->back = (int64_t)stored_number(json_object_get(kept, "back"));
    json_array_foreach(json_object_get(kept, "lines"), i, one)
    {
        read_line(t, one);
    }
    return t;
}

void traffic_free(struct traffic *t)
{
    for (size_t i = 0; t != NULL && i < t->count; i++) {
        free(t->lines[i].user);
    }
    free(t);
}

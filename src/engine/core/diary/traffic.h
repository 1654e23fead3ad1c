/* SPDX-License-Identifier: MIT */
/* traffic: the bytes of the last minute, hour, day and month, in all and for
 * each person. No I/O, and no clock: time passes when somebody says so.
 */
#ifndef P2P_ENGINE_TRAFFIC_H
#define P2P_ENGINE_TRAFFIC_H

#include <jansson.h>
#include <stdint.h>

struct rows;
struct traffic;

enum {
    TRAFFIC_PEOPLE = 16, /* that are kept apart: those who were met last */
    TRAFFIC_NAMED = 3,   /* of them in a table */
};

/* `kept` is what traffic_to_json() gave, or NULL. */
struct traffic *traffic_new(const json_t *kept);
void traffic_free(struct traffic *t); /* NULL is allowed. */
json_t *traffic_to_json(const struct traffic *t);

/* So much moved in the `ms` before `now_ms`, which counts from 1970. */
void traffic_add(struct traffic *t, const char *user, uint64_t down,
                 uint64_t up, int64_t now_ms, int64_t ms);

/* Makes `rows` ROWS_TRAFFIC; `now` is in seconds. */
void traffic_fill(struct traffic *t, int64_t now, struct rows *rows);

#endif /* P2P_ENGINE_TRAFFIC_H */

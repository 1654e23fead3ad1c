/* SPDX-License-Identifier: MIT */
/* lately: the last things that happened, as few as a person would tell: what is
 * alike and close in time becomes one line. No I/O.
 */
#ifndef P2P_ENGINE_LATELY_H
#define P2P_ENGINE_LATELY_H

#include <jansson.h>
#include <stdbool.h>
#include <stdint.h>

#include "engine/local/update/diff.h"
#include "msgq/rows.h"

struct lately;

enum {
    LATELY_MAX = 100,
    LATELY_OF_KIND = 30,    /* so that a flood of one kind leaves the others */
    LATELY_CLOSE_S = 600,   /* within so long, things become one line */
    LATELY_LONG_MS = 10000, /* a download that took so long has its own */
    LATELY_TEXT = 512,      /* bytes of a text that is taken */
};

struct lately_news {
    enum lately_kind kind;
    int64_t time;
    const char *user, *group, *name; /* as in struct row_lately, or NULL */
    const char *detail;              /* DONE: the givers; ASKS: the message */
    uint64_t bytes;
    uint32_t added;             /* UPDATED: files */
    uint64_t serial;            /* UPDATED */
    struct diff_counts changes; /* UPDATED; zeros: not known */
    int64_t took_ms;            /* DONE */
    bool is_part;               /* DONE, TOOK: not all of it was downloaded */
};

/* `kept` is what lately_to_json() gave, or NULL. */
struct lately *lately_new(const json_t *kept);
void lately_free(struct lately *l); /* NULL is allowed. */
json_t *lately_to_json(const struct lately *l);

/* "alice updated photos: 20 new"; free(). `changes` may be NULL. */
char *lately_version_text(const char *user, const char *name,
                          const struct diff_counts *changes);

/* False when it knew the changes of that version, or a later version. */
bool lately_add(struct lately *l, const struct lately_news *n);
void lately_fill(const struct lately *l, struct rows *rows); /* ROWS_LATELY */

#endif /* P2P_ENGINE_LATELY_H */

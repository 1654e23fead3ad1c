/* SPDX-License-Identifier: MIT */
/* rows_diary: the rows that tell of the past; a part of rows.h. */
#ifndef P2P_MSGQ_ROWS_DIARY_H
#define P2P_MSGQ_ROWS_DIARY_H

#include <stdbool.h>
#include <stdint.h>

enum { ROWS_RATES = 120 /* samples for a graph, newest last */ };

enum lately_kind {
    LATELY_SHARED,  /* by `user` */
    LATELY_DONE,    /* a download */
    LATELY_ASKS,    /* `user`, to join */
    LATELY_TOOK,    /* `user`, from here */
    LATELY_ONLINE,  /* `user` came */
    LATELY_JOINED,  /* I did; `user` let me in */
    LATELY_UPDATED, /* by `user`, who added `files` */
};

/* Something that happened; the newest comes first. */
struct row_lately {
    int64_t time;
    enum lately_kind kind;
    char *user, *group, *name; /* of several files the last */
    uint32_t files;
    uint32_t added, changed, renamed,
        removed; /* by an update; all 0: unknown */
    uint64_t bytes;
    char *text; /* all of it as a translated sentence */
};

enum traffic_span { SPAN_MINUTE, SPAN_HOUR, SPAN_DAY, SPAN_MONTH, SPAN_COUNT };

/* Bytes of files that came and went. Each span has a row for all, and after it
 * one for each of the few people with whom most was exchanged. */
struct row_traffic {
    enum traffic_span span;
    char *user; /* NULL: all */
    uint64_t total_down, total_up;
    int64_t until; /* the end of the last slot; nothing has moved since */
    uint32_t slots, slot_s; /* how many are used, and the seconds of each */
    uint64_t down[ROWS_RATES], up[ROWS_RATES]; /* bytes, the oldest first */
};

struct row_piece {
    uint32_t piece;
    bool is_here;
    char *giver; /* of most of it; NULL: it was on the disk, or is not known */
};

enum { ROWS_PRIORITY_MAX = 9 };

/* A speed limit. Without group and user it is for all. */
struct row_limit {
    char *direction; /* "down" or "up" */
    char *group, *name, *user;
    char *hours;   /* "08:00-18:00"; NULL: all day */
    uint64_t rate; /* bytes per second; 0 if paused */
    bool holds;    /* now, as the lowest of its scope */
    bool is_paused;
};

#endif /* P2P_MSGQ_ROWS_DIARY_H */

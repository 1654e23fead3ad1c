/* SPDX-License-Identifier: MIT */
/* mirror_parts: what a mirror is made of; for mirror*.c alone.
 *
 * mirror.c turns it on and off, serve_diff.c compares a scan with the index,
 * and mirror_work.c carries out the steps. They call each other in this order.
 */
#ifndef P2P_ENGINE_MIRROR_PARTS_H
#define P2P_ENGINE_MIRROR_PARTS_H

#include <stdbool.h>
#include <stddef.h>
#include <sys/queue.h>

#include "engine/sync/mirror/dirscan.h"
#include "engine/sync/mirror/mirroranswer.h"
#include "engine/sync/mirror/mirrorloss.h"
#include "engine/sync/mirror/mirrornews.h"
#include "util/err.h"
#include "util/state.h"

enum {
    MIRROR_RETRY_MS = 5000, /* after the tracker was busy or did not answer */
    MIRROR_PROBLEM_MS = 60000, /* after a full disk, here or at the tracker */
    MIRROR_FULL_MS = 600000,   /* after a quota, which may be raised */
    MIRROR_TRIM_MS = 15000,    /* after work, when its transfers are gone too */
    MIRROR_RELEASE_MS = 500,   /* between looks at the files that are held */
    MIRROR_PARALLEL = 8,       /* files hashed or published at once */
    MIRROR_SMALL =
        256 * 1024, /* bytes of files that mostly wait for the tracker */
    MIRROR_PARALLEL_SMALL = 64,
    MIRROR_NOTICES = 5, /* refused files that are told one by one */
};

/* A file that is not shared as long as it is as it was. */
struct mirror_refusal {
    struct storage_stamp stamp;
    struct dirscan_rights rights;
    enum leftout_cause cause;
    bool is_unpublished; /* taken out of the group: the rights do not matter */
};

/* A scan that is being compared, a slice at each turn of the loop. */
struct mirror_plan {
    struct dirscan *found;  /* borrowed from the watch; NULL: none */
    struct bitfield *known; /* its files that have a row */
    size_t row_cursor, file_cursor;
    bool has_seen_rows;
    struct timer *timer;
};

struct mirror {
    struct core *core;
    char *user_id, *group, *directory;
    void (*on_refused)(void *arg, struct mirror *s);
    void *arg;
    struct state state;
    bool keeps_litter;
    enum lastignore_state ignore; /* of the last scan */
    struct treewatch *watch;      /* while it is on */
    char *disks_prefix;
    struct map *disks; /* place_served_load() */
    struct mirror_plan plan;
    struct err away;        /* why its top is; else the code is 0 */
    const char *away_cause; /* the same as a word for scripts */

    struct map *refused; /* path -> struct mirror_refusal */
    struct map *held;    /* path -> struct mirror_hold */
    struct map *steps;   /* path -> struct mirror_step, waiting or under way */
    struct map *names;   /* listed names of the shares under way */
    TAILQ_HEAD(, mirror_step) queue;
    unsigned running;
    struct timer *retry, *trim, *release;
    int64_t planned_ms; /* when the last scan of all was compared */
    int64_t asked_ms;   /* for the last scan of all that somebody waits for */
    struct err problem; /* keeps it from being settled, until it passes */
    struct err full;    /* a limit that no new file gets past */

    struct mirroranswer answer;
    bool is_count_stale; /* the answer's figures */
    bool is_settled;     /* once everything found was shared */
    struct map *told;    /* path -> enum leftout_cause; each had a notice */
    bool told_unwatched, told_full;
    unsigned notices;
    struct mirrornews shared, withdrawn;
    struct mirrorloss loss;
};

#endif /* P2P_ENGINE_MIRROR_PARTS_H */

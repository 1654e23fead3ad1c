/* SPDX-License-Identifier: MIT */
/* mirror_parts: the internal state of a mirror (a served directory, in which
 * each file is an item of its own). Private to this folder.
 *
 * mirror.c turns a mirror on and off, serve_diff.c compares each scan with the
 * index, and mirror_work.c carries out the resulting steps. Calls among these
 * files go only in that order.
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
    /* Delay before a rescan when the tracker was busy or did not answer in
     * time. */
    MIRROR_RETRY_MS = 5000,
    /* Delay before a rescan when a disk was full, here or at the tracker, or
     * the tracker's cluster had no majority. */
    MIRROR_PROBLEM_MS = 60000,
    /* Delay before files over a quota are retried, since it may be raised. */
    MIRROR_FULL_MS = 600000,
    /* Delay from the last step to malloc_trim(), long enough for the steps'
     * transfers to be gone too. */
    MIRROR_TRIM_MS = 15000,
    MIRROR_RELEASE_MS = 500, /* interval for polling the held files */
    MIRROR_PARALLEL = 8,     /* files hashed or published at once */
    /* A file of at most this many bytes spends most of its time waiting for the
     * tracker, so the higher limit below applies to it. */
    MIRROR_SMALL = 256 * 1024,
    MIRROR_PARALLEL_SMALL = 64,
    MIRROR_NOTICES = 5, /* limit on notices about individual files */
};

/* A file that was refused, and is not tried again until its stamp or its
 * permissions change. */
struct mirror_refusal {
    struct storage_stamp stamp;
    struct dirscan_rights rights;
    enum leftout_cause cause;
    /* Another computer has published a newer version, so a change of its
     * permissions does not bring this one back. */
    bool is_replaced;
};

/* The comparison of a scan with the index. It runs in slices, one per turn of
 * the loop, so that a large directory does not stall the engine. */
struct mirror_plan {
    struct dirscan *found;  /* borrowed from the treewatch; NULL: idle */
    struct bitfield *known; /* the files of `found` that have a row */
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
    struct treewatch *watch; /* NULL unless the mirror is on */
    char *disks_prefix;
    struct map *disks; /* path -> struct place_mount */
    struct mirror_plan plan;
    struct map *changed_rows; /* hash -> path, for serve_renames.h */
    struct err away;          /* why the directory is unavailable, or code 0 */
    const char *away_cause;   /* that reason as a keyword for scripts */

    struct unpublished *unpublished; /* of the group */
    struct serve_question *question; /* under way, or NULL */
    bool has_asked;                  /* since the mirror was last woken */

    struct map *refused; /* path -> struct mirror_refusal */
    struct map *held;    /* path -> struct mirror_hold */
    struct map *steps;   /* path -> struct mirror_step, waiting or under way */
    struct map *names;   /* listed name -> running step of a new file */
    TAILQ_HEAD(, mirror_step) queue;
    unsigned running;
    unsigned in_doubt; /* running steps whose item may have been unpublished */
    struct timer *retry, *trim, *release;
    int64_t planned_ms; /* when the last full scan was compared */
    int64_t asked_ms;   /* when a command last asked for a full scan */
    struct err problem; /* the error that holds up publishing, or code 0 */
    struct err full;    /* the limit that keeps new files out, or code 0 */

    struct mirroranswer answer;
    bool is_count_stale; /* the counts in `answer` need a full scan */
    bool is_settled;     /* the initial publishing has finished */
    struct map *told;    /* path of a scan failure -> enum leftout_cause */
    bool told_unwatched, told_full;
    unsigned notices;
    struct mirrornews shared, withdrawn;
    struct mirrorloss loss;
};

#endif /* P2P_ENGINE_MIRROR_PARTS_H */

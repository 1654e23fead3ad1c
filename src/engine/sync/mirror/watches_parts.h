/* SPDX-License-Identifier: MIT */
/* watches_parts: the internal state of a watch (watches.h). Private to this
 * folder. An "order" is a share that the watch starts with sharecmd_order(). */
#ifndef P2P_ENGINE_WATCHES_PARTS_H
#define P2P_ENGINE_WATCHES_PARTS_H

#include <string.h>

#include "engine/core/state/core.h"
#include "engine/local/index/additions_name.h"
#include "engine/local/index/indexrow.h"
#include "engine/local/profile/profile.h"
#include "msgq/leftout.h"

enum { WATCH_TOLD_MAX = 100 /* paths that get a notice */ };

/* Why a watch is blocked until the user shares the item again. The characters
 * are stored in the profile. */
enum watch_block {
    BLOCK_NONE = 0,
    BLOCK_UNKNOWN = ' ',
    /* Most of the item's files have vanished. */
    BLOCK_VANISHED = 'v',
    /* Another computer has undone a mass change (PROVENANCE_UNDONE), and this
     * one has further changes. */
    BLOCK_UNDONE = 'u',
};

struct item_watch {
    struct core *core;
    /* Stored. */
    char *key; /* "USER_ID/GROUP/NAME" */
    char *group, *path;
    uint64_t disk;   /* mounts_identity() of `top`; 0: not seen yet */
    uint64_t top_id; /* mounts_directory_id() of `top` */
    bool is_directory, keeps_litter;
    enum watch_block block;
    /* The watch is for additions, and none are left that the folder lacks. It
     * goes on without a row. */
    bool is_empty;

    /* The watched directory: `path`, or for a single file its parent. */
    char *top;
    struct treewatch *tree;
    struct relocate *search; /* for the renamed folder; or NULL */
    struct map *recent;      /* path not yet quiet -> struct burst */
    struct map *told;        /* a set: left-out paths that were reported */
    struct map *arrivals;    /* new directory -> start of its wait, in ms */
    struct map *urgent, *renamed; /* as in struct share_setup */
    int64_t flush_ms;             /* last watches_flush(); 0: no `wait` runs */
    struct timer *timer;
    struct timer *whole_scan;
    struct rescan *rescan; /* the changes since the last order */
    uint64_t order;        /* the running order, or 0 */
    uint8_t version[INDEX_HASH];
    bool is_due, is_away, is_ended;
    bool waits_for_tracker; /* `failure` is a transient tracker error */
    int failure;            /* last result that set or cleared `problem` */
    bool is_behind;         /* waits for its original to be updated */
    int64_t resume_ms, retry_ms;
    uint64_t copy_serial;         /* version of the folder that it adds to */
    char *problem;                /* why it does not publish, or NULL */
    const char *cause;            /* that reason as a keyword for scripts */
    struct leftout left_out;      /* paths that the last order left out */
    int64_t shared_ms;            /* when a command started it; 0: at startup */
    int64_t began_ms;             /* start of the last order */
    int64_t checked_ms;           /* start of the last one that had a result */
    bool only_checks;             /* the last order must publish no change */
    bool is_partial;              /* the last order may have skipped a change */
    struct stray_count *counting; /* the scan for `strays`, or NULL */
    uint32_t strays; /* while blocked: files on disk that its version lacks */
    struct watches *all;
};

struct watches {
    struct core *core;
    struct map *by_key;
};

static inline const char *name_of(const struct item_watch *w)
{
    return strrchr(w->key, '/') + 1;
}

static inline bool has_additions(const struct item_watch *w)
{
    return additions_lie_in(name_of(w), profile_user(w->core->profile),
                            w->path);
}

#endif /* P2P_ENGINE_WATCHES_PARTS_H */

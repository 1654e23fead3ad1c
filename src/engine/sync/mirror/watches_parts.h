/* SPDX-License-Identifier: MIT */
/* watches_parts: a watch, for the files of this folder alone. */
#ifndef P2P_ENGINE_WATCHES_PARTS_H
#define P2P_ENGINE_WATCHES_PARTS_H

#include <string.h>

#include "engine/core/state/core.h"
#include "engine/local/index/additions_name.h"
#include "engine/local/index/indexrow.h"
#include "engine/local/profile/profile.h"
#include "msgq/leftout.h"

enum { WATCH_TOLD_MAX = 100 /* paths that get a notice */ };

/* Why a watch waits until the user shares again. The letters are stored. */
enum watch_block {
    BLOCK_NONE = 0,
    BLOCK_UNKNOWN = ' ', /* also stored by release 0.2 */
    BLOCK_VANISHED = 'v',
    BLOCK_UNDONE = 'u', /* PROVENANCE_UNDONE, and changes remain */
};

struct item_watch {
    struct core *core;
    /* Stored. */
    char *key; /* "USER_ID/GROUP/NAME" */
    char *group, *path;
    uint64_t disk;   /* mounts_identity() of `top`; 0: not seen yet */
    uint64_t top_id; /* its mounts_directory_id() */
    bool is_directory, keeps_litter;
    enum watch_block block;
    bool is_empty; /* additions that were all taken in: it needs no row */

    char *top;
    struct treewatch *tree;
    struct relocate *search; /* under way, or NULL */
    struct map *recent;      /* path -> struct burst */
    struct map *told;        /* a set: paths that were left out */
    struct map *arrivals;    /* new directory -> since when it waits, in ms */
    struct map *urgent;      /* as in struct share_setup */
    int64_t flush_ms;        /* when a `wait` last asked; 0: none is waiting */
    struct timer *timer;
    struct timer *whole_scan;
    struct rescan *rescan; /* the changes since the last order */
    uint64_t order;        /* under way, or 0 */
    uint8_t version[INDEX_HASH];
    bool is_due, is_away, is_ended;
    bool waits_for_tracker; /* that is its problem */
    int failure;            /* the code of its last order */
    bool is_behind; /* it waits until its original has a newer version */
    int64_t resume_ms, retry_ms;
    unsigned streak;
    uint64_t copy_serial;    /* of the folder that it adds to */
    char *problem;           /* that was told last */
    const char *cause;       /* the same as a word for scripts */
    struct leftout left_out; /* by the last order */
    int64_t shared_ms;       /* when a command began it; 0: in an earlier run */
    int64_t began_ms;        /* the last order */
    int64_t checked_ms;      /* the same, of the last one that had a result */
    bool only_checks;        /* that order publishes no change */
    bool is_partial;         /* that order has passed over a change */
    struct stray_count *counting; /* under way, or NULL */
    uint32_t strays; /* while blocked: files that its version lacks */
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

/* SPDX-License-Identifier: MIT */
/* watch_filter: decides what the automatic scan of a watched folder holds back:
 * files that have changed recently, and new directories that
 * are still being filled, since their .p2pignore may arrive last. */
#ifndef P2P_ENGINE_WATCH_FILTER_H
#define P2P_ENGINE_WATCH_FILTER_H

#include <stdbool.h>

#include "msgq/leftout.h"

struct hash_reuse;
struct map;
struct rules;
struct storage_stamp;

/* `recent`, `urgent` and `renamed` are as in struct share_setup. A file
 * counts as recently changed for `quiet_ms`. */
struct watch_filter {
    struct map *recent, *urgent, *renamed;
    /* Set of the directories above the paths in `recent` that are not left
     * out; filled on first use. */
    struct map *restless;
    int quiet_ms;
};

/* Copy the three sets into `f`. The caller then sets `quiet_ms`. */
void watch_filter_open(struct watch_filter *f, const struct map *recent,
                       const struct map *urgent, const struct map *renamed);
void watch_filter_close(struct watch_filter *f);

/* Returns why the entry at `path` below `top` is held back, or LEFTOUT_NONE.
 * `base` is the previous version, and `stamp` is NULL unless the entry is a
 * file, as for `filter` in struct tree_setup. Blocks. */
enum leftout_cause watch_filter_judge(struct watch_filter *f,
                                      const struct hash_reuse *base,
                                      struct rules *rules, const char *top,
                                      const char *path,
                                      const struct storage_stamp *stamp);

/* Returns `cause`, for which `path` is held back, unless it is a directory that
 * would not be published anyway and so must not be reported as waiting. */
enum leftout_cause watch_filter_explain(struct rules *rules, const char *top,
                                        const char *path,
                                        enum leftout_cause cause);

#endif /* P2P_ENGINE_WATCH_FILTER_H */

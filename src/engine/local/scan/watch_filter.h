/* SPDX-License-Identifier: MIT */
/* watch_filter: what the scan of a watch holds back: new hidden names, files
 * that are not quiet, and new directories that are still being filled, since
 * their .p2pignore may come last. */
#ifndef P2P_ENGINE_WATCH_FILTER_H
#define P2P_ENGINE_WATCH_FILTER_H

#include <stdbool.h>

#include "msgq/leftout.h"

struct exclusion;
struct hash_reuse;
struct map;
struct storage_stamp;

/* As in struct share_setup. */
struct watch_filter {
    struct map *recent, *urgent;
    struct map *restless; /* a set: the directories above `recent` */
    bool (*is_private)(const char *name);
    int quiet_ms;
};

/* The sets are copied. The caller sets the last two fields. */
void watch_filter_open(struct watch_filter *f, const struct map *recent,
                       const struct map *urgent);
void watch_filter_close(struct watch_filter *f);

/* As `filter` in struct tree_setup. Blocks. */
enum leftout_cause watch_filter_judge(const struct watch_filter *f,
                                      const struct hash_reuse *base,
                                      const struct exclusion *rules,
                                      const char *top, const char *path,
                                      const struct storage_stamp *stamp);

#endif /* P2P_ENGINE_WATCH_FILTER_H */

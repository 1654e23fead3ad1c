/* SPDX-License-Identifier: MIT */
/* pending_target: a cached check of a destination directory, shared by all
 * pending downloads into it. */
#ifndef P2P_ENGINE_PENDING_TARGET_H
#define P2P_ENGINE_PENDING_TARGET_H

#include <stdbool.h>
#include <stdint.h>

#include "util/err.h"

struct pending_targets {
    struct core *core;
    struct map *by_directory;
    struct timer *on_looked;  /* started after each look, */
    struct timer *on_changed; /* and after one that may end a cause */
};

struct pending_target {
    struct pending_targets *all;
    char *directory;
    unsigned refs;
    bool is_looking;
    int64_t looked_ms;  /* when the last finished look began; -1: never */
    struct err mount;   /* set while its disk is not mounted */
    uint64_t too_large; /* the least size that waits for room here; 0: none */
    struct err refusal; /* a file could not be created for lack of room, */
    int64_t refused_ms; /* and when */
};

struct pending_target *pending_target_get(struct pending_targets *all,
                                          const char *directory);
void pending_target_unref(struct pending_target *t);

/* True when it was looked at since then. Otherwise a look begins. */
bool pending_target_is_fresh(struct pending_target *t, int64_t since_ms);

#endif /* P2P_ENGINE_PENDING_TARGET_H */

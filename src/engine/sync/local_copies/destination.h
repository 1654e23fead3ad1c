/* SPDX-License-Identifier: MIT */
/* destination: a destination directory, shared by all pending downloads into
 * it. It caches whether the directory's disk is mounted and has space, so that
 * one check (a "look") serves many downloads. */
#ifndef P2P_ENGINE_DESTINATION_H
#define P2P_ENGINE_DESTINATION_H

#include <stdbool.h>
#include <stdint.h>

#include "util/err.h"

struct destinations {
    struct core *core;
    struct map *by_directory;
    struct item_queues *items;          /* woken after each check */
    void (*on_changed)(struct core *c); /* a check has changed `mount.code` */
};

struct destination {
    struct destinations *all;
    char *directory;
    unsigned refs;
    bool is_looking;
    int64_t looked_ms;  /* start of the last finished check; -1: none */
    struct err mount;   /* an error while the disk is not mounted */
    uint64_t too_large; /* smallest download that waits for space; 0: none */
    /* The last failure to create a file for lack of space. */
    struct err refusal;
    int64_t refused_ms; /* the time of that failure */
};

/* Returns a new reference to the target for `directory`, which is created if
 * needed. */
struct destination *destination_get(struct destinations *all,
                                    const char *directory);
void destination_unref(struct destination *t);

/* Whether the last finished check began at or after `since_ms`. */
bool destination_was_checked(const struct destination *t, int64_t since_ms);

/* The same. If not, starts a check on a worker, unless one is running. */
bool destination_is_fresh(struct destination *t, int64_t since_ms);

#endif /* P2P_ENGINE_DESTINATION_H */

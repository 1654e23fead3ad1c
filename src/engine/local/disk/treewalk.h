/* SPDX-License-Identifier: MIT */
/* treewalk: the walk through a directory that is shared or served. It follows
 * no symbolic link, and enters no directory with private keys. Blocks.
 */
#ifndef P2P_ENGINE_TREEWALK_H
#define P2P_ENGINE_TREEWALK_H

#include <dirent.h>
#include <stdatomic.h>
#include <stdint.h>
#include <sys/stat.h>

#include "engine/local/disk/exclusion.h"

struct treewalk_dir {
    int fd;
    const char *path; /* relative; "" for the top */
    unsigned depth;   /* 1: the top */
    uint64_t mount;   /* mounts_id() */
    bool is_mount;    /* the top, or on another mount than its parent */
    void *data;       /* the user's; at first that of the parent */
    const char *only; /* a path: all else in it is passed over; or NULL */
};

struct treewalk_entry {
    const struct treewalk_dir *parent;
    const char *name, *path;
    struct stat status;
};

/* A result other than 0 ends the walk, and is its result. */
struct treewalk {
    struct exclusion exclusion;
    const atomic_bool *cancel;
    const struct map *paths; /* a set: only these, and all below; NULL: all */
    bool (*passes_over)(const struct dirent *entry); /* or NULL */
    /* For exclusion_spares_published(). NULL: nothing is. */
    bool (*is_published)(void *arg, const char *path);
    /* May fill in the status of an entry that is known to be unchanged, which
     * saves its stat(). Returns whether it did. May be NULL. */
    bool (*recall)(void *arg, struct treewalk_entry *x);
    struct err *err; /* if set, an unusable nested .p2pignore ends the walk */
    /* Why it is left out, given the verdict of `exclusion`. */
    enum leftout_cause (*judge)(void *arg, const struct treewalk_entry *x,
                                enum leftout_cause rule);
    /* LEFTOUT_NONE: a call has failed, and errno says why. May be NULL. */
    int (*on_left_out)(void *arg, const char *path, enum leftout_cause cause);
    int (*on_file)(void *arg, const struct treewalk_entry *x); /* any kind */
    int (*on_directory)(void *arg, struct treewalk_dir *d);    /* may read it */
    void *arg;
};

/* `fd` is taken. After a cancel the result is P2P_ECANCELED. */
int treewalk_run(const struct treewalk *w, int fd);
int treewalk_read(const struct treewalk *w, struct treewalk_dir *d);

#endif /* P2P_ENGINE_TREEWALK_H */

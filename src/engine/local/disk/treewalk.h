/* SPDX-License-Identifier: MIT */
/* treewalk: walks a directory, and calls back for each entry. It follows no
 * symbolic link. Blocks. */
#ifndef P2P_ENGINE_TREEWALK_H
#define P2P_ENGINE_TREEWALK_H

#include <dirent.h>
#include <stdatomic.h>
#include <stdbool.h>
#include <stdint.h>
#include <sys/stat.h>

#include "msgq/leftout.h"

struct treewalk_dir {
    int fd;
    const char *path; /* relative; "" for the top */
    unsigned depth;   /* 1: the top */
    uint64_t mount;   /* mounts_id() */
    bool is_mount;    /* the top, or on another mount than its parent */
    void *data;       /* for the callbacks; starts as the parent's */
    const char *only; /* if set, the only relative path to visit */
};

struct treewalk_entry {
    const struct treewalk_dir *parent;
    const char *name, *path;
    struct stat status;
};

/* The options and callbacks of a walk. If an on_* callback returns nonzero, the
 * walk ends with that result. */
struct treewalk {
    const atomic_bool *cancel;
    /* The set of paths to visit, each with everything below it; NULL for
     * all. */
    const struct map *paths;
    /* Returns true to skip an entry before any stat(). May be NULL. */
    bool (*passes_over)(const struct dirent *entry);
    /* May fill in the status of an entry that is known to be unchanged, which
     * saves its stat(). Returns whether it did. May be NULL. */
    bool (*recall)(void *arg, struct treewalk_entry *x);
    /* Returns why the entry is left out, or LEFTOUT_NONE to accept it. This
     * callback must also limit the depth. */
    enum leftout_cause (*judge)(void *arg, const struct treewalk_entry *x);
    /* Reports an entry that is left out. The cause LEFTOUT_NONE means that a
     * system call failed; see errno. May be NULL. */
    int (*on_left_out)(void *arg, const char *path, enum leftout_cause cause);
    /* Called for every accepted entry that is not a directory. */
    int (*on_file)(void *arg, const struct treewalk_entry *x);
    /* Called for the top and every accepted directory. It descends by calling
     * treewalk_read(). */
    int (*on_directory)(void *arg, struct treewalk_dir *d);
    void *arg;
};

/* Walk the open directory `fd`, and close it. Returns 0, a callback's nonzero
 * result, or P2P_ECANCELED once `cancel` is set. */
int treewalk_run(const struct treewalk *w, int fd);
/* Visit the entries of `d`. Call it from on_directory(); the results are those
 * of treewalk_run(). */
int treewalk_read(const struct treewalk *w, struct treewalk_dir *d);

#endif /* P2P_ENGINE_TREEWALK_H */

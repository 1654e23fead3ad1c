/* SPDX-License-Identifier: MIT */
/* dirscan: look at a directory that is served: which files are in it and below,
 * and watch its directories (inotify) for changes.
 *
 * Hidden files, temporary names, symbolic links, what is no regular file and
 * what rules.h names are left out. Nothing outside of the directory is
 * reached.
 */
#ifndef P2P_ENGINE_DIRSCAN_H
#define P2P_ENGINE_DIRSCAN_H

#include <stdatomic.h>
#include <stdbool.h>
#include <stddef.h>

#include "engine/local/disk/exclusion.h"
#include "engine/local/rules/rules.h"
#include "engine/local/store/storage_stamp.h"
#include "msgq/leftout.h"

struct err;
struct map;

enum {
    DIRSCAN_DEPTH_MAX = 64,
    DIRSCAN_FILES_MAX = 200000, /* as many as a computer can hold */
};

/* Who may read a file: this changes without its stamp. */
struct dirscan_rights {
    uint32_t mode, user, group;
};

struct dirscan_file {
    char *path; /* relative, '/'-joined */
    struct storage_stamp stamp;
    struct dirscan_rights rights;
    bool needs_journal; /* sidecar_is_needed() */
};

struct dirscan_dir {
    char *path; /* relative; "" for the top */
    int watch;  /* dirwatch_add() */
};

/* The top, and each mount point below it. */
struct dirscan_mount {
    char *path;        /* relative; "" for the top */
    uint64_t identity; /* mounts_identity() */
};

struct dirscan_request {
    const char *top;        /* absolute */
    uint64_t profile_mount; /* for mounts_identity() */
    struct profiledb *db;   /* these two as in struct rules_setup */
    const char *group;
    bool is_new; /* it may be a copy of a directory with patterns */
    bool keeps_litter;
    struct map *published; /* a set of paths; or NULL */
    struct map *served;    /* as in struct rules_setup */
    bool only_directories; /* hidden ones too */
    bool is_flat;          /* only the top itself */
    /* A descriptor of dirwatch.c, or -1. Each directory is watched before it is
     * read, so that no change is missed. */
    int notify;
    const atomic_bool *cancel;
    struct map *paths; /* a set: only these, and all below them; NULL: all */
    bool has_directories, is_remounted; /* passed on to the result */
};

struct dirscan {
    const struct map *paths; /* of the request */
    bool has_directories;    /* one of them is or was a directory; or all */
    bool is_remounted;       /* mounts may have changed since the last scan */
    bool is_link;            /* the top is a symbolic link */
    uint64_t top_id;         /* mounts_directory_id() */
    uint64_t device, inode;  /* of the top */
    struct dirscan_mount *mounts;
    size_t mount_count;
    struct dirscan_file *files; /* sorted by path (strcmp) */
    size_t file_count, file_room;
    struct dirscan_dir *dirs; /* those that are watched */
    size_t dir_count, dir_room;
    struct leftout left_out;
    bool has_new_findings; /* rules_store_verdicts() */
    struct map *unread;    /* paths whose published content stays; or NULL */
    bool is_partial;    /* the same for all: too many files, or a read error */
    bool is_unwatched;  /* the system allows no more watches */
    bool misses_events; /* a file system such as NFS, which others change */
};

/* Blocks. An error only when the top or a .p2pignore cannot be used; release
 * with dirscan_close() in any case. */
int dirscan_run(const struct dirscan_request *r, struct dirscan *out,
                struct err *e);
void dirscan_close(struct dirscan *d);

/* The file with this path, or NULL. */
const struct dirscan_file *dirscan_find(const struct dirscan *d,
                                        const char *path);

/* Was this path, or a directory above it, asked for? */
bool dirscan_covers(const struct dirscan *d, const char *path);

/* Remove the files that are gone from a map by path. `drop` may be NULL. */
void dirscan_forget_gone(const struct dirscan *d, struct map *m,
                         void (*drop)(void *value));

/* May a file that was not found be there all the same? */
bool dirscan_may_hold(const struct dirscan *d, const char *path);

bool dirscan_same_rights(const struct dirscan_rights *a,
                         const struct dirscan_rights *b);

#endif /* P2P_ENGINE_DIRSCAN_H */

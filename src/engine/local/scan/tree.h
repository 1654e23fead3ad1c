/* SPDX-License-Identifier: MIT */
/* tree: the files of something that is going to be shared, in the order a
 * manifest has them (bencode keys: raw bytes of the stand-ins, component by
 * component).
 */
#ifndef P2P_ENGINE_TREE_H
#define P2P_ENGINE_TREE_H

#include <stdatomic.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "engine/local/rules/rules.h"
#include "engine/local/store/storage_stamp.h"
#include "msgq/leftout.h"
#include "wire/manifest.h"

struct err;
struct map;
struct profiledb;
struct rescan;
struct stat;

/* Hears of an entry that is left out, also past the limits of struct leftout.
 */
typedef void (*tree_left_out_cb)(void *arg, struct rules *rules,
                                 const char *path, enum leftout_cause cause);

struct tree_file {
    char *path;    /* relative to the top; the name itself for a single file */
    char *standin; /* the path in a manifest; NULL: the same */
    struct storage_stamp stamp;
    int64_t mtime; /* seconds */
    bool is_executable;
    atomic_int failure;                /* enum leftout_cause */
    uint32_t first_piece, piece_count; /* the user's */
    uint32_t
        source; /* hash_reuse.h: the file that has its hashes, plus 1; or 0 */
    bool is_decayed;  /* its content no longer has them */
    bool is_key;      /* hashing has found a private key (key_check.h) */
    bool is_restored; /* hash_checkpoint.h had the hashes of its pieces */
};

struct tree_extra {
    char *path;
    char *target; /* of a symbolic link, in the tree; NULL: empty directory */
    char *standin, *target_standin; /* as that of a file */
    bool has_litter;                /* a directory that is empty but for that */
};

struct tree {
    char *path;       /* of the top: no link, and no "." or ".." in it */
    const char *name; /* its last component */
    bool is_directory;
    bool has_modes; /* else `is_executable` of its files means nothing */
    int dir;        /* paths are relative to it */
    struct tree_file *files;
    size_t count;
    size_t room, extra_room;
    uint64_t size;             /* bytes of all files */
    struct tree_extra *extras; /* what is there beside files; in no order */
    size_t extra_count;
    struct manifest_extent extent; /* at least; info is the user's */
    struct leftout left_out;
    struct map *held;      /* a set: left out for what may pass; or NULL */
    struct map *temporary; /* a set: new names that wait; or NULL */
    uint32_t hidden;       /* names below the top that begin with a dot */
    struct rules *rules;   /* of a directory; else NULL */
    struct map *required;  /* for `rules` */
    tree_left_out_cb on_left_out; /* as in struct tree_setup */
    void *arg;
    bool is_whole; /* every directory was read */
};

struct tree_setup {
    const char *path; /* absolute: a file, or a directory with all below */
    const char *top;  /* a directory that holds it; no symbolic link is followed
                         on the way from there. NULL: none */
    bool is_shared;   /* so a lack of memory is blamed on it (mem.h) */
    struct rules_setup rules;
    const struct manifest *model; /* its paths are rules.required; or NULL */
    /* A set of paths and their directories: the rest is not even reported. Or
     * NULL. */
    const struct map *only;
    /* Take files that are LEFTOUT_STILL_PUBLISHED. The caller must check that
     * they have their published content. */
    bool takes_spared;
    const atomic_bool *cancel; /* stops it early, with P2P_ECANCELED */
    /* May postpone an entry that the rules publish; `stamp` is NULL unless it
     * is a file. Or NULL. */
    enum leftout_cause (*filter)(void *arg, struct rules *rules,
                                 const char *path,
                                 const struct storage_stamp *stamp);
    /* May replace the cause for which a new name waits. Or NULL. */
    enum leftout_cause (*explain)(struct rules *rules, const char *top,
                                  const char *path, enum leftout_cause cause);
    void (*on_mount)(void *arg, const char *point); /* or NULL */
    tree_left_out_cb on_left_out;                   /* or NULL */
    void *arg;
    /* Or NULL. `skip` counts the files that `fill` will add for a directory; 0:
     * it is read. `fill` tells whether they need stand-ins. `recall` is as in
     * treewalk.h. */
    struct rescan *rescan;
    size_t (*skip)(struct rescan *r, const char *directory);
    bool (*fill)(const struct rescan *r, struct tree *t);
    bool (*recall)(const struct rescan *r, const char *path, struct stat *out);
};

/* Look at the files. Blocks. An entry of a directory that cannot be shared is
 * left out; it is an error when no file remains. On failure nothing is left to
 * close. */
int tree_scan(struct tree *t, const struct tree_setup *setup, struct err *e);
void tree_close(struct tree *t);

void tree_hold(struct tree *t, const char *path); /* add it to `held` */
void tree_leave_out(struct tree *t, const char *path, enum leftout_cause cause);

/* Entries that the scan did not find; `target` is taken. tree_rearrange()
 * follows, and drops the later of two entries that exclude each other. */
struct tree_file *tree_add_file(struct tree *t, const char *path);
void tree_add_extra(struct tree *t, const char *path, char *target);
int tree_rearrange(struct tree *t, struct err *e);

/* Is `path`, or a directory above it, in the set (NULL: an empty one)? */
bool tree_is_below(const struct map *set, const char *path);

/* Add `path` and the directories above it. */
void tree_collect_path(struct map *set, const char *path);
void tree_collect_directories(struct map *set,
                              const char *path); /* only those */

/* The set of a manifest's true paths and of the directories above them. */
struct map *tree_collect_paths(const struct manifest *m);

/* Its paths take more than `limit` bytes: P2P_ETOOBIG with a sentence. */
int tree_refuse_paths(const struct tree *t, size_t limit, struct err *e);

/* A file failed, as `e` says with the code `code`. In a directory it is marked
 * with `cause`, `e` is cleared and the result is 0; for a single file, or with
 * LEFTOUT_NONE, it is `code`. Any thread, also tree_open(). */
int tree_fail(struct tree *t, size_t file, enum leftout_cause cause, int code,
              struct err *e);

/* Open a file for reading, when it is still what was seen; the caller closes
 * it. Otherwise *fd is -1, and the result that of tree_fail(): P2P_EVERIFY for
 * a single file that has changed. */
int tree_open(struct tree *t, size_t file, int *fd, struct err *e);

/* tree_fail() for each file that is no longer what was seen; then those that
 * are marked are left out. Blocks. */
int tree_finish(struct tree *t, struct err *e);

/* Give "." and a link to a directory their real name. Other paths stay as they
 * were typed: a link above them may be the stable name of a disk. */
int tree_resolve(char **path, struct err *e);

#endif /* P2P_ENGINE_TREE_H */

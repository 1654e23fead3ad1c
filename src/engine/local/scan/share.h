/* SPDX-License-Identifier: MIT */
/* share: turn a file or directory into a manifest: hash it in the worker pool,
 * with progress and cancel. The data is not copied or moved.
 */
#ifndef P2P_ENGINE_SHARE_H
#define P2P_ENGINE_SHARE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "engine/local/rules/rules.h"

struct bitfield;
struct share;
struct disk_port;
struct index_key;
struct item_layout;
struct manifest;
struct map;
struct profiledb;
struct rescan;
struct storage_stamp;
struct err;
struct leftout;
struct tree;

enum {
    SHARE_QUIET_MS = 2000 /* without a change, before a watch takes a file */
};

/* A scan, and what is known of its item once that is done. */
struct share_scan {
    struct profiledb *db;
    const struct tree *tree;
    const char *group, *name;
    const struct item_record *base; /* or NULL */
    const struct manifest *parent;  /* as in struct share_setup */
};

struct share_ops {
    /* On a worker, if `remembers` is set: 1 if it has
     * found lost patterns, so that the scan is repeated; 0; or a negative error
     * code. */
    int (*recover_patterns)(const struct share_scan *scan, struct err *e);
    /* At most 4 times a second. */
    void (*on_progress)(void *arg, uint64_t done, uint64_t total);
    /* Right before a successful on_done: the real path (no "." or link), what
     * was left out of a directory, the result of lost_content_find(), and how
     * many hidden names were not left out. All is borrowed. NULL: nobody wants
     * to know. */
    void (*on_report)(void *arg, const char *path, struct leftout *left_out,
                      struct leftout *lost, uint32_t hidden);
    /* Once. code 0: `m` and `stamps` (per file, manifest order) are handed
     * over (manifest_free, free). Otherwise both are NULL and `why` is a
     * sentence. */
    void (*on_done)(void *arg, int code, const char *why, struct manifest *m,
                    struct storage_stamp *stamps);
    /* After the scan: the row of a copy that these files may be, or NULL.
     * Those whose stamps prove it are not read. If that is so for all, with the
     * same paths, on_all_known follows. NULL: everything is hashed. */
    const struct index_key *(*find_known)(void *arg, uint64_t size,
                                          size_t count,
                                          const struct storage_stamp *first);
    void (*on_all_known)(void *arg);
    /* Asked before that, with the real path: the item of which this is the next
     * version, or NULL. If it can be read, on_base gets its manifest
     * (borrowed), and the layout of the result (handed over), before on_report.
     * Both may be NULL. */
    const struct index_key *(*find_base)(void *arg, const char *path);
    /* Right before it, in place of `name`; may be NULL. */
    const char *(*find_name)(void *arg, const char *path);
    /* Right after it, for struct manifest_source; may be NULL. */
    bool (*is_substitute)(void *arg);
    void (*on_base)(void *arg, const struct manifest *base,
                    struct item_layout *layout);
    /* Then too, if decayed files keep their old entries: the pieces that fit,
     * which are handed over. */
    void (*on_decay)(void *arg, struct bitfield *good);
};

struct share_setup {
    struct disk_port *port;
    struct profiledb *db;    /* for find_known */
    const char *path;        /* absolute; file or directory */
    const char *top;         /* `path` lies in this directory, and no symbolic
                                link below it is followed; NULL: anywhere */
    const char *name;        /* true name of the item; NULL: that of `path` */
    const char *group;       /* for recover_patterns */
    const char *root_pem;    /* group root, goes into the manifest */
    uint32_t piece_length;   /* 0: chosen from the size */
    const char *leaves_path; /* file to write the leaves to; replaced */
    char *downloads;         /* as in struct rules_setup; taken */
    const struct map
        *only;      /* as in struct tree_setup; borrowed until on_done */
    bool remembers; /* as in struct rules_setup */
    bool keeps_litter;
    bool accepts_decay;            /* as a change (index/bitrot.h) */
    const struct manifest *model;  /* no rule leaves its paths out; or NULL */
    const struct manifest *parsed; /* likely that of find_base; or NULL */
    const struct manifest *parent; /* the base that the manifest names, if that
                                      is not the one of find_base; or NULL */
    const char *computer;          /* that the manifest names, or NULL */
    const char *continues;         /* as in struct manifest_source */
    /* Of a watch, else NULL: the set of paths that are not quiet yet, which is
     * copied. They stay as they are in the base; new hidden names are
     * left out. */
    const struct map *recent;
    /* A set of printable paths, also copied: new directories that need not be
     * quiet; "" stands for all. Or NULL. */
    const struct map *urgent;
    /* A set, also copied: directories that arrived by a rename. Or NULL. */
    const struct map *renamed;
    bool is_watch;
    struct rescan *rescan; /* taken; NULL: every directory is read */
    const struct share_ops *ops;
    void *arg;
};

/* Start. Hashing runs in several workers for big files. What cannot be read
 * or changes meanwhile is left out of a directory; a single file is refused.
 * Never NULL; errors come to on_done.
 * When the port is freed everything is released and on_done is not called. */
struct share *share_start(const struct share_setup *setup);

/* Give up: on_done(P2P_ECANCELED) follows from the loop. Not after on_done: the
 * share is gone then. */
void share_cancel(struct share *s);

#endif /* P2P_ENGINE_SHARE_H */

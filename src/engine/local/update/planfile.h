/* SPDX-License-Identifier: MIT */
/* planfile: the steps of an update plan, their serialized form, and the
 * description of a file by which a step checks what is on disk. */
#ifndef P2P_ENGINE_PLANFILE_H
#define P2P_ENGINE_PLANFILE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "engine/local/store/storage_stamp.h"

struct beneath_cache;
struct buf;
struct item_record;
struct unpack;

/* A file, symbolic link or empty directory, as a step expects to find it. */
struct planfile {
    const char *path;          /* "NAME/...", with local names; NULL: no file */
    const char *link;          /* the text of a symbolic link */
    char *own_path, *own_link; /* the same strings if owned; else NULL */
    bool is_directory, is_executable, has_mtime;
    int64_t mtime;
    uint64_t size;
    uint8_t root[32];
    struct storage_stamp stamp; /* inode 0: unknown, so the file is hashed */
};

/* Describe entry `i` of `r`, where the links and empty directories are numbered
 * after the files. `top` is the first part of the path: the item's name or its
 * staging. Free the result with planfile_close(). */
struct planfile planfile_describe(const struct item_record *r, const char *top,
                                  size_t i);
/* Like planfile_describe(), but with the path at which the content is read.
 * That differs if the file was moved to an unpublished name
 * (layout_source()). */
struct planfile planfile_locate(const struct item_record *r, size_t i);
void planfile_close(const struct planfile *f);

enum plan_action {
    /* If `old` is unchanged and has no writer, move it to the trash. An empty
     * directory is deleted instead. */
    PLAN_REMOVE,
    PLAN_PLACE, /* move `new` in from the staging, replacing any `old` */
    /* The same, but from the file's old path, or from the trash if an earlier
     * step has parked it there. */
    PLAN_MOVE,
    PLAN_ADJUST, /* only set the date or mode of `new` */
    PLAN_MAKE,   /* create an empty directory, or a link in place of `old` */
    PLAN_KEPT,   /* only a record: a file was moved aside to `from` */
    PLAN_LEAVE,  /* only a record: another step exchanges `old` away */
    PLAN_KEEP,   /* move the file at old.path aside, to `from` */
};

struct plan_step {
    enum plan_action action;
    struct planfile old, new;
    /* The source of PLAN_PLACE and PLAN_MOVE, or the new path of PLAN_KEEP and
     * PLAN_KEPT. Absolute if PLAN_PLACE takes the file from an older trash
     * directory. */
    const char *from;
    uint32_t file; /* index in the new manifest */
    /* PLAN_REMOVE also deletes the empty directories above old.path, except for
     * those within its first `stays` bytes. */
    uint32_t stays;
    bool sets_date, sets_mode;
    bool replaces_any; /* replace the file even if it no longer matches `old` */
    bool is_private;   /* PLAN_PLACE: the file is for its owner alone */
    bool is_reported;  /* PLAN_REMOVE: the user is told of this removal */
    /* PLAN_REMOVE: an earlier step moves the file to a free name, so the trash
     * does not expect it. */
    bool follows_move;
    /* PLAN_KEEP: the move is left to the step that puts another file at
     * old.path, so that this name is never free. */
    bool is_deferred;
};

void planfile_pack(struct buf *out, const struct plan_step *s);

/* Read the next step. Returns false at the end. The strings in `s` point into
 * the buffer of `u`. */
bool planfile_unpack(struct unpack *u, struct plan_step *s);

/* The open directory that paths are relative to: the one that contains the
 * item, or its trash directory. */
struct plan_top {
    int fd;
    bool has_ctimes;             /* ctimes are reliable: guard_works() */
    struct beneath_cache *cache; /* while nothing is renamed; or NULL */
};

enum planfile_state { PLANFILE_ABSENT, PLANFILE_FITS, PLANFILE_OTHER };

/* Check whether `f` is at `path`, without following links. Returns an enum
 * planfile_state, or -1 with errno. If a file fits, `now` is its stamp. Worker.
 *
 * The content is hashed unless the stamp matches at least as well as `enough`.
 * STAMP_CHANGED stands for storage_stamp_equal(), which ignores the ctime and
 * so suffices after a rename of ours.
 */
int planfile_examine(const struct plan_top *top, const char *path,
                     const struct planfile *f, enum storage_likeness enough,
                     struct storage_stamp *now);

/* Whether the stamp alone proves that the file `f` is unchanged. Nothing is
 * hashed. Worker. */
bool planfile_has_stamp(const struct plan_top *top, const struct planfile *f,
                        struct storage_stamp *now);

/* Count the empty files and symbolic links that are missing from the folder
 * `r`. They have no pieces, so hashing cannot find that out. If there are any,
 * `*first` gets the path of the first, for free(). Worker. */
unsigned planfile_count_absent(const struct item_record *r, char **first);

#endif /* P2P_ENGINE_PLANFILE_H */

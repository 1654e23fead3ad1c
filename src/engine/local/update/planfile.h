/* SPDX-License-Identifier: MIT */
/* planfile: the steps of an update as bytes, and what they know of a file. */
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

struct planfile {
    const char *path;          /* "NAME/...", with local names; NULL: no file */
    const char *link;          /* the text of a symbolic link */
    char *own_path, *own_link; /* the same, unless they are borrowed */
    bool is_directory, is_executable, has_mtime;
    int64_t mtime;
    uint64_t size;
    uint8_t root[32];
    struct storage_stamp stamp; /* inode 0: only the hash tells */
};

/* File `i` of `r`, or behind the files its links and empty directories, below
 * `top`. */
struct planfile planfile_describe(const struct item_record *r, const char *top,
                                  size_t i);
/* The same at the path where its content is read: layout_source(). */
struct planfile planfile_locate(const struct item_record *r, size_t i);
void planfile_close(const struct planfile *f);

enum plan_action {
    PLAN_REMOVE, /* `old` goes to the trash, if it is still that */
    PLAN_PLACE,  /* `new` comes from the staging, in place of `old` if any */
    PLAN_MOVE,   /* the same from its old name, or from that in the trash */
    PLAN_ADJUST, /* `new` only gets its date or mode */
    PLAN_MAKE,   /* a link or an empty directory */
    PLAN_KEPT,   /* no order but a result: the user's file is now `from` */
    PLAN_LEAVE,  /* no order either: a PLAN_MOVE exchanges `old` */
    PLAN_KEEP,   /* the user's file at old.path becomes `from` */
};

struct plan_step {
    enum plan_action action;
    struct planfile old, new;
    const char *from; /* absolute if PLAN_PLACE takes it from an older trash */
    uint32_t file;    /* of the new manifest */
    uint32_t stays;   /* bytes of old.path: directories that are still needed */
    bool sets_date, sets_mode;
    bool replaces_any; /* also a file that is not `old` any more */
    bool is_reported;  /* PLAN_REMOVE: the user is told of this removal */
};

void planfile_pack(struct buf *out, const struct plan_step *s);

/* False at the end. The texts are borrowed. */
bool planfile_unpack(struct unpack *u, struct plan_step *s);

/* The directory of an item, or of its trash. */
struct plan_top {
    int fd;
    bool has_ctimes;             /* guard_works() */
    struct beneath_cache *cache; /* while nothing is renamed; or NULL */
};

enum planfile_state { PLANFILE_ABSENT, PLANFILE_FITS, PLANFILE_OTHER };

/* Is `f` at `path`? The content is hashed unless the stamp is at least
 * `enough`; STAMP_CHANGED stands for storage_stamp_equal(), which suffices
 * after a rename of ours. `now` is its stamp if it fits. No link is followed.
 * -1 with errno. Worker. */
int planfile_examine(const struct plan_top *top, const char *path,
                     const struct planfile *f, enum storage_likeness enough,
                     struct storage_stamp *now);

/* Does the file `f` fit by its stamp alone? Nothing is hashed. Worker. */
bool planfile_has_stamp(const struct plan_top *top, const struct planfile *f,
                        struct storage_stamp *now);

/* Count the empty files and symbolic links that the folder `r` lacks, which no
 * piece shows. `*first` gets the path of one; free(). Worker. */
unsigned planfile_count_absent(const struct item_record *r, char **first);

#endif /* P2P_ENGINE_PLANFILE_H */

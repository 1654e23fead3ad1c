/* SPDX-License-Identifier: MIT */
/* storage_files: what a storage is made of, and its files; for storage*.c
 * alone.
 *
 * Names on disk, beneath the target directory:
 *
 *   one file      STAGING          --storage_finish--> NAME
 *   a directory   STAGING/a/b.txt  --storage_finish--> NAME/a/b.txt
 *
 * NAME may hold some files already, which are "placed" and never written to.
 *
 * Files of a directory are made when their first byte is written.
 *
 * Descriptors are not kept here but in engine/filecache. The storage's own lock
 * guards what changes after it was made: stamps, and which files to sync.
 */
#ifndef P2P_ENGINE_STORAGE_FILES_H
#define P2P_ENGINE_STORAGE_FILES_H

#include <pthread.h>
#include <stdatomic.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "engine/local/disk/xattr_tag.h"

struct bitfield;
struct err;
struct item_layout;
struct item_record;
struct manifest;
struct stat;
struct staging_lock;
struct storage;
struct storage_site;
struct storage_source;
struct storage_stamp;

enum { STORAGE_SYNC_FEW = 64 }; /* files: they are always synced one by one */

/* What only update/storage_update.c can do for a storage; for workers. */
struct storage_ops {
    int (*stage)(struct storage *s, int dir,
                 const struct item_record *overtaken, struct err *e);
    /* Leave only the needed files in the staging; false when there are none. */
    bool (*clear)(struct storage *s, int dir,
                  const struct item_record *overtaken);
    /* Give the chosen files their names. 1 when one rename does that. */
    int (*apply)(struct storage *s, struct err *e);
    /* A staged file of this size lacks our sign: copy it to the trash if
     * somebody else wrote it. -1 with errno. */
    int (*rescue)(struct storage *s, size_t file, uint64_t size);
    /* Where the content of a file lies in the trash of the item `name`, or
     * NULL. Valid as long as the storage. */
    const struct storage_source *(*find_trashed)(struct storage *s, size_t file,
                                                 const char *name);
    void (*free)(struct storage *s);
};

struct storage {
    atomic_uint refs;
    const struct manifest *m;
    struct item_layout *layout;
    char *directory;
    char *name, *part;
    char *path; /* directory/name */
    char *disk; /* mounts_disk_of() */
    uint64_t remote_device;
    atomic_bool is_complete;
    bool was_begun; /* its staging was there before */
    struct staging_lock *staging_lock;
    struct xattr_tag mark; /* for when it is finished */

    /* NULL in one that is complete from the start. */
    struct bitfield *chosen;  /* files; also NULL for all */
    struct bitfield *placed;  /* files */
    struct bitfield *skipped; /* pieces */
    uint64_t wanted_bytes;
    bool is_scratch;   /* it never gets a final name */
    bool is_mapped;    /* read-only: its files lie at their `sources` */
    bool omits_extras; /* one rename places only some of its files */

    /* These never change once it is open. */
    const struct storage_ops *ops;  /* or NULL */
    struct storage_update *update;  /* theirs */
    struct storage_source *sources; /* for each file; or NULL */
    char **aliases;  /* for each file, NULL or its relative path; or NULL */
    uint32_t *twins; /* of storage_find_twins(), set before the first reuse */
    bool has_base, is_update; /* the latter: of another version */
    bool may_clone;

    pthread_mutex_t lock;
    struct storage_stamp *stamps; /* what files must look like, or NULL */
    struct bitfield *dirty;       /* files written since the last sync */
    uint64_t dirty_bytes;         /* written to them */
    struct bitfield *unsynced;    /* the pieces that they belong to */
    bool is_syncing;              /* other pieces, whose sync may yet fail */
    int syncfs_fd;            /* of the directory, opened before them; or -1 */
    struct bitfield *seen;    /* files that existed once */
    struct bitfield *touched; /* files others wrote to (guard.h) */
    struct bitfield *assumed; /* files taken for ours at the start */
    unsigned *writers;        /* of each file, how many of our writes run */
    int64_t *written_at; /* without the guard: its last one, or the opening */
    bool is_guarded;
    uint64_t device, inode; /* of `directory` at first; 0: it was missing */
    atomic_size_t undated;  /* files whose date the disk did not take */
    const atomic_bool *is_cancelled; /* nobody wants it any more; or NULL */
    unsigned tries;                  /* how often that was found at the end */
    struct bitfield *bad;            /* the pieces that were bad then */
    int sync_code; /* of a failed sync, until storage_take_lost() */
    /* These are taken before `lock`. */
    pthread_mutex_t sync_lock;  /* one sync at a time */
    pthread_mutex_t name_lock;  /* while files get their names */
    pthread_mutex_t claim_lock; /* while a file is made ready for a write */
};

/* With one reference, nothing on the disk yet. */
struct storage *storage_new(const struct storage_site *at);
void storage_free(struct storage *s); /* without asking for references */

/* STAGING or NAME, and below it the file; free(). */
char *storage_relative_path(const struct storage *s, size_t file);
char *storage_final_path(const struct storage *s, size_t file); /* "NAME/..." */

/* Open the source of a file that has one. Returns a descriptor, or -1. */
int storage_open_source_of(struct storage *s, size_t file, struct stat *status);

/* Does the file lie under its final name? */
bool storage_is_placed(const struct storage *s, size_t file);

/* Is it chosen, and does not yet? */
bool storage_is_pending(const struct storage *s, size_t file);

/* Make the target directory with its parents; 0 or a code. */
int storage_make_directory(const char *directory, struct err *e);

/* Say from errno why `name` could not be made in it; returns the code. */
int storage_refuse_top(const struct storage *s, const char *name,
                       struct err *e);

/* The stamp of one of its files, for storage_stamp_compare(). */
void storage_stamp_of(const struct storage *s, const struct stat *status,
                      struct storage_stamp *out);

/* The target directory, O_PATH; or a code. A download gets P2P_ENOENT when
 * another has taken its path, as the mount point does when a disk is gone. */
int storage_open_directory(const struct storage *s, struct err *e);

/* Open a file below it, and make one that is to be written; -1 with errno. */
int storage_open_beneath(struct storage *s, int dir, size_t file, bool writable,
                         const char *path);

/* Before a write: rescue the file if somebody else wrote to it. -1 with errno.
 */
int storage_claim(struct storage *s, size_t file, int fd);

/* Give a file whose content is complete the date that the manifest has for it.
 * False when there is none, or the file system refuses. */
bool storage_put_date(const struct storage *s, size_t file, int fd);

/* Stamp a file unless one of our writes is running. Under the lock, which is
 * given up while a network disk is asked: the loop takes that lock too. */
bool storage_stamp_idle(struct storage *s, size_t file, int fd,
                        struct storage_stamp *out);

/* Does this time show a write of somebody else? Under the lock. */
bool storage_is_foreign_time(const struct storage *s, size_t file,
                             int64_t mtime_ns);

/* Is this time the guard's sign, or the date, which takes its place? */
bool storage_is_our_time(const struct storage *s, size_t file,
                         int64_t mtime_ns);

/* The next sync is for this file too. */
void storage_note_written(struct storage *s, size_t file, uint64_t bytes);
void storage_note_piece(struct storage *s, uint32_t piece, size_t file,
                        uint64_t bytes);

/* With the text of errno; `format` takes the directory and the name. */
#define STORAGE_FAIL(s, format, name, e) \
    err_set_errno((e), errno, (format), (s)->directory, (name))

#endif /* P2P_ENGINE_STORAGE_FILES_H */

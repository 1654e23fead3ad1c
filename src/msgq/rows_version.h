/* SPDX-License-Identifier: MIT */
/* rows_version: the rows of versions, following, copies and the trash; a part
 * of rows.h. */
#ifndef P2P_MSGQ_ROWS_VERSION_H
#define P2P_MSGQ_ROWS_VERSION_H

#include <stdbool.h>
#include <stdint.h>

enum change_kind { CHANGE_NEW, CHANGE_CHANGED, CHANGE_RENAMED, CHANGE_REMOVED };

enum change_source {
    CHANGE_ON_DISK,    /* against the version that is held */
    CHANGE_IN_NEWEST,  /* against that too */
    CHANGE_IN_VERSION, /* the one asked for, against the one before */
};

struct row_change {
    char *path;
    char *from; /* of a renamed file; else NULL */
    enum change_kind kind;
    enum change_source source;
    uint64_t size;
    bool is_held_back; /* it is open or keeps changing */
};

enum version_here { HERE_NO, HERE_PART, HERE_WHOLE };

struct row_version {
    char *hash, *id; /* the latter: its first digits */
    int64_t date;
    uint64_t size;
    uint32_t added, changed, renamed, removed;
    enum version_here here;
    bool is_foreign;     /* no key of its author has signed it */
    bool is_recoverable; /* not whole here, but a member has it */
};

struct row_follow {
    char *group, *name;     /* NULL: the whole group */
    char *label;            /* the item as the list of files calls it */
    char *path;             /* the directory that it downloads to */
    char *reason;           /* why it is behind: a sentence, or NULL */
    char *only, *exclude;   /* one a line; or NULL */
    uint64_t max, used;     /* bytes; `max` 0: no limit */
    uint64_t excluded_size; /* these two only in the answer to `follow` */
    uint32_t excluded_files;
    uint32_t copies;  /* the goal; 0: everything is downloaded */
    uint32_t pending; /* items that are not up to date yet */
    /* Only in the answer to `follow`: items that it downloads, and those that
     * it cannot download or update. */
    uint32_t coming, untouched;
    bool takes_hidden;
    bool keeps_deleted; /* --keep */
    bool is_adoptable;  /* --adopt would let an item in that is refused */
};

/* A computer that holds the newest version of an item whole. */
struct row_copy {
    char *group, *name, *user;
    char *computer;      /* its lasting id; NULL: a client of 0.1 */
    char *computer_name; /* NULL before 0.3 */
    int64_t heard;       /* seconds since 1970 */
    bool is_online, is_own;
};

/* Why a file is still in the trash. A setting can give an archived file an
 * expiry date; the user's own work never has one. */
enum trash_retention { TRASH_EXPIRES, TRASH_OWN_WORK, TRASH_ARCHIVED };

struct row_trash {
    char *group, *name; /* of the item */
    char *path;         /* where the file was */
    char *place;        /* where it is now */
    uint64_t size;
    int64_t time, until; /* `until` is 0 if the file does not expire */
    enum trash_retention retention;
};

#endif /* P2P_MSGQ_ROWS_VERSION_H */

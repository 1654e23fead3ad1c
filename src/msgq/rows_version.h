/* SPDX-License-Identifier: MIT */
/* rows_version: the rows that describe versions and their changes, follow rules
 * (subscriptions), copies and the trash; a part of rows.h. */
#ifndef P2P_MSGQ_ROWS_VERSION_H
#define P2P_MSGQ_ROWS_VERSION_H

#include <stdbool.h>
#include <stdint.h>

enum change_kind { CHANGE_NEW, CHANGE_CHANGED, CHANGE_RENAMED, CHANGE_REMOVED };

/* The two states that a row_change compares. */
enum change_source {
    CHANGE_ON_DISK,    /* the files on disk, against the local version */
    CHANGE_IN_NEWEST,  /* the newest version, against the local one */
    CHANGE_IN_VERSION, /* the requested version, against its predecessor */
};

struct row_change {
    char *path;
    char *from; /* the old path of a renamed file; else NULL */
    enum change_kind kind;
    enum change_source source;
    uint64_t size;
    bool is_held_back; /* not published yet: it is open or keeps changing */
};

/* How much of a version's content is on this computer. */
enum version_here { HERE_NO, HERE_PART, HERE_WHOLE };

struct row_version {
    char *hash, *id; /* `id` is the abbreviated hash */
    int64_t date;
    uint64_t size;
    uint32_t added, changed, renamed, removed;
    enum version_here here;
    bool is_foreign;     /* not signed by any key of the item's author */
    bool is_recoverable; /* incomplete here, but a member has it */
};

/* A follow rule: a subscription to one item or to a whole group. */
struct row_follow {
    char *group, *name;   /* `name` is NULL for a whole group */
    char *label;          /* the item's name in the group's file list */
    char *path;           /* the directory that it downloads to */
    char *reason;         /* why it is behind: a sentence, or NULL */
    char *only, *exclude; /* --only, --exclude: one a line; or NULL */
    uint64_t max, used;   /* bytes; `max` 0: no limit */
    /* This and `excluded_files` are set only in the answer to `follow`. */
    uint64_t excluded_size;
    uint32_t excluded_files;
    uint32_t copies;  /* copies wanted of each item; 0: download everything */
    uint32_t pending; /* items that are not up to date yet */
    /* Set only in the answer to `follow`: how many items the rule is about to
     * download, and how many it cannot download or update. */
    uint32_t coming, untouched;
    bool has_changed_disk; /* only in the answer to --once */
    bool takes_hidden;
    bool keeps_deleted; /* --keep */
    bool is_adoptable;  /* an item's path is occupied; --adopt would allow it */
};

/* A computer that has a complete copy of an item's newest version. */
struct row_copy {
    char *group, *name, *user;
    char *computer;      /* its persistent id; NULL if it gave none */
    char *computer_name; /* NULL if the tracker has none */
    int64_t heard;       /* last seen, in seconds since 1970 */
    bool is_online, is_own;
};

/* Why a file is still in the trash. */
enum trash_retention {
    TRASH_EXPIRES,
    TRASH_OWN_WORK,  /* it is not provably a published revision */
    TRASH_ARCHIVED,  /* --keep holds it */
    TRASH_LAST_GOOD, /* an open mass change holds it */
    TRASH_LAST_COPY, /* it expires, but no setting makes that sooner */
};

struct row_trash {
    char *group, *name; /* of the item */
    char *path;         /* where the file was */
    char *place;        /* where it is now */
    uint64_t size;
    int64_t time, until; /* `until` is 0 if the file does not expire */
    enum trash_retention retention;
};

#endif /* P2P_MSGQ_ROWS_VERSION_H */

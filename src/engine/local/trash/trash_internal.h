/* SPDX-License-Identifier: MIT */
/* trash_internal: the bins (trash.h), as the files of this folder share them. A
 * bin changes only under trash_lock(). */
#ifndef P2P_ENGINE_TRASH_INTERNAL_H
#define P2P_ENGINE_TRASH_INTERNAL_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "engine/local/trash/trash_proof.h"
#include "msgq/rows.h"

struct err;
struct keylock;
struct map;
struct profiledb;

/* ---- trash_bin.c: rows and directories ----------------------------------- */

/* The row of a bin. `place` is its path, and `home` the directory that contains
 * the copy. The fields from `bytes` on are those of the last measurement. */
struct bin {
    char *place, *home, *group, *name;
    int64_t time_ms;
    /* It is from a removal, and another computer has confirmed that version.
     * The files that expire with `undo` then do not count in `bytes`. */
    bool is_confirmed;
    uint64_t bytes;
    /* The part of `bytes` that --keep holds and, if that is not 0, the size of
     * the bin's disk. */
    uint64_t archived, disk_size;
    uint64_t spared; /* the part of `bytes` that only --all deletes */
    char *top;       /* the name in `home` that its files had, or NULL */
};

struct bins {
    struct bin *all; /* oldest first */
    size_t count, last;
};

/* Load the bins whose path begins with `prefix`; free them with
 * trash_free_bins(). */
struct bins trash_load(struct profiledb *db, const char *prefix);
/* Load the bins that may have files at or below `path`. For "", load those of
 * all disks that respond. */
struct bins trash_load_near(struct profiledb *db, const char *path);
void trash_free_bins(struct bins list);

void trash_save_bin(struct profiledb *db, const struct bin *b);
/* Delete the row and the proof of a bin whose directory is gone. */
void trash_forget_bin(struct profiledb *db, struct bin *b);

/* Lock a bin that was loaded earlier, and read its row again. Returns false,
 * without the lock, if the bin is gone. */
bool trash_lock_bin(struct keylock *l, struct profiledb *db, struct bin *b);

/* Whether an interrupted plan still needs this bin. */
bool trash_is_in_use(struct profiledb *db, const struct bin *b);

/* Call `found` for all but the directories in the bin, with the path below it.
 * `found` may delete that file. */
typedef void (*trash_file_cb)(void *arg, const char *path, uint64_t size);
void trash_walk(const struct bin *b, trash_file_cb found, void *arg);

/* Remove the bin's empty directories, and forget it if that was all. */
void trash_prune(struct profiledb *db, struct bin *b);

/* If `path` is at or below `top`, returns the rest of it: "" or "/...".
 * Otherwise NULL. */
const char *trash_below(const char *path, const char *top);

/* ---- trash_rule.c: what may be deleted ----------------------------------- */

/* A locked bin, with all that is needed to judge its files. */
struct open_bin {
    struct profiledb *db;
    struct bin *bin;
    struct trash_proof *proof;
    int fd; /* -1 while its disk is missing */
    bool is_in_use, has_ctimes;
    bool awaits_undo; /* it is confirmed, and `undo` may still need it */
    int64_t keep_end; /* when its copy got --no-keep; else 0 */
    const struct trash_alarm *alarm;
    bool has_deleted;
};

/* `alarms` is a map in which the bins of one pass share what they have read;
 * free it with trash_free_alarms(). Closing stores what was learnt about the
 * files. */
struct open_bin trash_open_bin(struct profiledb *db, struct bin *b,
                               struct map *alarms);
void trash_close_bin(struct open_bin *o);
void trash_free_alarms(struct map *alarms);

struct trash_verdict {
    bool may_delete;
    enum trash_retention retention;
    int64_t until; /* when it expires; 0 unless `may_delete` */
};

/* Apply the rule to the file at `path` in the bin. */
struct trash_verdict trash_judge(struct open_bin *o, const char *path,
                                 enum proof_rigor rigor);

/* Whether `trash --empty` needs --all to delete the file. */
bool trash_is_spared(struct trash_verdict verdict);

enum trash_cause {
    TRASH_FOR_AGE,
    TRASH_FOR_SPACE,     /* also thinning */
    TRASH_FOR_UNDO,      /* `undo` has made the file anew */
    TRASH_FOR_EMPTY,     /* the user has asked */
    TRASH_FOR_EMPTY_ALL, /* the only cause that overrides the rule */
};

/* Delete the file if the rule and `cause` allow it. Returns 1 if it is deleted,
 * 0 if it stays, or a negative error code. `e` may be NULL. */
int trash_delete(struct open_bin *o, const char *path, enum trash_cause cause,
                 struct err *e);

/* ---- trash_settings.c ---------------------------------------------------- */

bool trash_thins(void);  /* the user has not set the days */
bool trash_yields(void); /* see trash_set_yielding() */

/* ---- trash_measure.c ----------------------------------------------------- */

/* Store the bin's sizes. If files were deleted, prune it too. */
void trash_measure(struct open_bin *o);

/* ---- trash.c ------------------------------------------------------------- */

/* Measure the bin `place`, which is locked. */
void trash_measure_place(struct profiledb *db, const char *place);

/* Lock the bin, delete the files that `cause` allows, and measure it. */
void trash_sweep(struct profiledb *db, struct bin *b, struct map *alarms,
                 enum trash_cause cause);

/* trash_list(), but without the bins of copies that are unrelated to `path`. */
void trash_list_near(struct profiledb *db, const char *path, struct rows *out);

/* ---- trash_thin.c -------------------------------------------------------- */

/* Delete the short-lived revisions whose successors are in `o`. */
void trash_thin(struct open_bin *o, struct map *alarms);

/* Returns the time until which the next update may thin this file, or 0. */
int64_t trash_thin_deadline(const struct open_bin *o, const char *path);

/* ---- trash_moved.c ------------------------------------------------------- */

/* If the bin's copy was renamed or is mounted elsewhere, update the paths in
 * `b`, in its row and in its proof. */
void trash_follow_copy(struct profiledb *db, struct bin *b);

#endif /* P2P_ENGINE_TRASH_INTERNAL_H */

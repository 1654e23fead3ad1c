/* SPDX-License-Identifier: MIT */
/* apply: updates a copy in place, from one version of an item to another. It
 * compares what we have put on disk with the new version, and plans the renames
 * that plan.h then carries out.
 *
 * `old` and `new` have the same directory and file name; for a repair or a
 * larger selection they have the same hash too. Both are only read. The steps
 * done so far are stored until item_base_drop(), so any call may be repeated,
 * also after a crash or with a still newer version. All functions are for
 * workers.
 */
#ifndef P2P_ENGINE_APPLY_H
#define P2P_ENGINE_APPLY_H

#include <stdbool.h>

struct bitfield;
struct err;
struct item_record;
struct profiledb;
struct storage_stamp;

struct apply_task {
    struct profiledb *db;
    const struct item_record *old, *new; /* only new->chosen are wanted */
    /* Take whatever is at the path for the copy. Otherwise it needs our mark
     * (xattr_tag.h) or one of our files, or we fail with P2P_EOCCUPIED. */
    bool is_sure;
    /* Files to treat as if `new` lacked them; or NULL. */
    const struct bitfield *omitted;
    const struct map *spared; /* paths ("NAME/...") to leave alone; or NULL */
    /* For each file of `new`, the real path in the trash from which it is moved
     * back, or NULL. The array itself may be NULL too. */
    char *const *trashed_at;
};

/* The sets of files and the stamps are indexed by the files of `new`. */
struct apply_result {
    struct bitfield *missing;  /* must be built in the staging */
    struct bitfield *in_place; /* have their final name and content */
    /* One for each file. A wanted file in neither set above is one that the
     * user has deleted (inode 0) or changed, or, after apply_survey(), one that
     * will be moved. */
    struct storage_stamp *stamps;
    struct bitfield *good; /* the pieces of `in_place`; NULL: all */
    /* Files that are not selected, but that we have put on disk earlier. They
     * are updated too. */
    struct bitfield *added;
    char *notice; /* about the user's own files, for core_notice(); or NULL */
    /* Whether files stay outdated because the user has changed them. */
    bool is_conflict;
    unsigned trashed; /* files moved from the staging to the trash */
    unsigned removed; /* files that the author deleted, now in the trash */
};

/* Find out which files of `new` are in place and which are missing. Call it
 * whenever the download is opened, before the staging is examined, because it
 * first finishes the renames that a crash has interrupted. Returns 0 or a
 * negative error code; on success, free `out` with apply_result_free(). */
int apply_survey(const struct apply_task *t, struct apply_result *out,
                 struct err *e);

/* Give the files that were built in the staging their final names, carry out
 * the rest of the update, and sync. Returns as apply_survey().
 *
 * `built` (may be NULL) has a stamp for each file in the staging that is
 * verified, has its date and mode, and is synced, empty files included. The
 * other stamps have inode 0.
 *
 * If no file is missing afterwards, the update is done and the staging is gone:
 * store `new` as complete with out->stamps and out->good, then drop `old`.
 * Otherwise only the old files that were in the way have been removed.
 */
int apply_update(const struct apply_task *t, const struct storage_stamp *built,
                 struct apply_result *out, struct err *e);

void apply_result_free(struct apply_result *r); /* frees only the members */

#endif /* P2P_ENGINE_APPLY_H */

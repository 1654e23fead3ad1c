/* SPDX-License-Identifier: MIT */
/* apply: turns the copy of one version of an item into another, in place.
 *
 * `old` and `new` have the same directory and file name; for a repair or a
 * larger choice they have the same hash too. Both are only read. What has been
 * done so far is kept until item_base_drop(), so any call may be repeated, also
 * after a crash or with a still newer version. All functions are for workers.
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
    bool is_sure; /* anything at the place is the copy; else P2P_EOCCUPIED */
    const struct bitfield
        *omitted;             /* files, as if `new` lacked them; or NULL */
    const struct map *spared; /* paths ("NAME/...") to leave alone; or NULL */
    /* For each file of `new`, NULL or the real path in the trash from which it
     * moves back; or NULL. */
    char *const *trashed_at;
};

/* All bits and stamps are those of the files of `new`. */
struct apply_result {
    struct bitfield *missing;  /* must be built in the staging */
    struct bitfield *in_place; /* have their final name and content */
    /* A wanted file in neither set is one that the user has deleted (inode 0)
     * or changed, or, after apply_survey(), one that will be moved. */
    struct storage_stamp *stamps;
    struct bitfield *good;  /* the pieces of `in_place`; NULL: all */
    struct bitfield *added; /* not chosen, but held, and so wanted too */
    char *notice; /* about the user's own files, for core_notice(); or NULL */
    bool is_conflict; /* it is not only about files that --keep has kept */
    unsigned trashed; /* files in the staging that we did not write */
    unsigned removed; /* deleted by their author, and now in the trash */
};

/* Whenever the download is opened, before the staging is looked at: it finishes
 * renames that a crash has interrupted. */
int apply_survey(const struct apply_task *t, struct apply_result *out,
                 struct err *e);

/* `built` (may be NULL) has a stamp for each file that lies in the staging
 * verified, dated, with its mode, and synced, also for empty ones; the others
 * have inode 0. They get their names, and all is synced.
 *
 * With nothing missing the update is done and the staging is gone: store `new`
 * as complete with out->stamps and out->good, then drop `old`. Otherwise only
 * what was in the way has been removed. */
int apply_update(const struct apply_task *t, const struct storage_stamp *built,
                 struct apply_result *out, struct err *e);

void apply_result_free(struct apply_result *r); /* its members */

#endif /* P2P_ENGINE_APPLY_H */

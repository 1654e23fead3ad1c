/* SPDX-License-Identifier: MIT */
/* plan: carries out the steps of an update (planfile.h) so that a crash loses
 * nothing. The steps are committed to the database first, and each can be
 * repeated. A plan never creates the item's folder, and never moves a file to
 * the trash while a program writes to it.
 *
 * The table `plans` has two rows under the key of the copy: the plan while it
 * runs, and the steps that all plans so far have carried out. `old` is the
 * record of the copy before the update. Functions that return int give 0 or a
 * negative error code. All functions are for workers.
 */
#ifndef P2P_ENGINE_PLAN_H
#define P2P_ENGINE_PLAN_H

#include <stdbool.h>

struct buf;
struct err;
struct item_record;
struct profiledb;

/* Store the packed `steps`, carry them out, and sync. If a step fails, the plan
 * stays stored for plan_resume(). Fails with P2P_EBUSY if another job holds the
 * copy's lock. */
int plan_run(struct profiledb *db, const struct item_record *old,
             const struct buf *steps, struct err *e);

/* Finish the plan that a crash or an error has interrupted, if there is one.
 * While the item's folder is missing, the plan stays stored and 0 is returned.
 * plan_resume_all() does this for all copies, and only logs failures. */
int plan_resume(struct profiledb *db, const struct item_record *old,
                struct err *e);
void plan_resume_all(struct profiledb *db);

/* If an exchange could not be undone, the staged file at `path` is the old one.
 * Copy it to the stored plan's trash directory, which has its proof. Returns
 * false if it is any other file, or cannot be copied. */
bool plan_rescue_exchanged(struct profiledb *db, const struct item_record *r,
                           const char *path);

/* Whether any plan has run since `old` was complete. */
bool plan_was_begun(struct profiledb *db, const struct item_record *old);

/* Append to `out` the steps that were carried out, with the stamps that they
 * left. */
int plan_load_done(struct profiledb *db, const struct item_record *old,
                   struct buf *out, struct err *e);
/* Replace the stored steps that were carried out. NULL deletes them. */
void plan_save_done(struct profiledb *db, const struct item_record *old,
                    const struct buf *steps);

enum {
    PLAN_NAME_TRIES = 10000
}; /* numbers that are tried for an unused name */

/* Rename `path` below `dir` to an unused "NAME (WORD DATE).EXT". Returns the
 * new path, for free(), or NULL with errno. */
char *plan_move_aside(int dir, const char *path, bool is_directory,
                      const char *word, const char *date);

#define PLAN_KEPT_WORD "my changes"

/* The path to which the user's file at "NAME/..." is moved aside, for free().
 * Usually the file's own name gets the label. A file in a hidden directory
 * would confuse that directory's program, so there the directory gets it:
 * "NAME/.git (my changes DATE)/HEAD". `number` is as for plan_label_path(). */
char *plan_kept_path(const char *path, bool is_directory, const char *date,
                     int number);

/* Put a label into the last name of `path`: "a (LABEL).jpg", or "a (LABEL
 * 2).jpg" if `number` is 2 or more. The caller frees the result. */
char *plan_label_path(const char *path, bool is_directory, const char *label,
                      int number);

#endif /* P2P_ENGINE_PLAN_H */

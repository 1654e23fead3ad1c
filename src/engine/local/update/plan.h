/* SPDX-License-Identifier: MIT */
/* plan: carries out the steps of an update (planfile.h) so that a crash loses
 * nothing. They are committed first, and each can be repeated. No plan makes
 * the item's folder, and none moves a file to the trash while a program writes
 * to it.
 *
 * The table `plans` has two rows under the key of the copy: the plan
 * while it runs, and the steps that all plans so far have carried out. All
 * functions are for workers.
 */
#ifndef P2P_ENGINE_PLAN_H
#define P2P_ENGINE_PLAN_H

#include <stdbool.h>

struct buf;
struct err;
struct item_record;
struct profiledb;

int plan_run(struct profiledb *db, const struct item_record *old,
             const struct buf *steps, struct err *e);

/* Finish the plan that a crash or an error has interrupted, if there is one. */
int plan_resume(struct profiledb *db, const struct item_record *old,
                struct err *e);
void plan_resume_all(struct profiledb *db);

/* Has any plan run since `old` was complete? */
bool plan_was_begun(struct profiledb *db, const struct item_record *old);

/* Append the steps that were carried out, with the stamps that they left. */
int plan_load_done(struct profiledb *db, const struct item_record *old,
                   struct buf *out, struct err *e);
void plan_save_done(struct profiledb *db, const struct item_record *old,
                    const struct buf *steps);

/* Rename `path` below `dir` to a free "NAME (WORD DATE).EXT". Returns the new
 * path, for free(), or NULL with errno. */
char *plan_move_aside(int dir, const char *path, bool is_directory,
                      const char *word, const char *date);

#define PLAN_KEPT_WORD "my changes"

/* Where the user's "NAME/..." is kept: beside it, but outside a hidden
 * directory, whose program would stumble over it: "NAME/.git (my changes
 * DATE)/HEAD". free(). */
char *plan_kept_path(const char *path, bool is_directory, const char *date,
                     int number);

/* "a (LABEL).jpg", or from 2 on "a (LABEL 2).jpg"; free(). */
char *plan_label_path(const char *path, bool is_directory, const char *label,
                      int number);

#endif /* P2P_ENGINE_PLAN_H */

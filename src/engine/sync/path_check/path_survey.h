/* SPDX-License-Identifier: MIT */
/* path_survey: the state of the directories of many copies when a `follow`
 * command begins, before its downloads can create any of them again. It tells a
 * file that the user has deleted from one whose whole directory is gone. */
#ifndef P2P_ENGINE_PATH_SURVEY_H
#define P2P_ENGINE_PATH_SURVEY_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "engine/sync/path_check/path_search.h"
#include "engine/sync/path_check/path_verdict.h"

struct index_row;
struct path_survey;
struct profiledb;

/* `root` is the rule's directory. */
struct path_survey *path_survey_new(const char *root);
void path_survey_free(struct path_survey *s); /* NULL is allowed */

/* Name what path_survey_run() is to examine: the location of a copy, or the
 * directory of a stored rule. Either may lie anywhere. */
void path_survey_add_copy(struct path_survey *s, const struct index_row *row);
void path_survey_add_directory(struct path_survey *s, const char *path);

/* Blocks. Nothing counts as gone while the root's disk is missing. */
void path_survey_run(struct path_survey *s, struct profiledb *db);

/* ---- For a stored rule, instead of the three above ---- */

struct tracked_copy {
    struct path_search search; /* it is run only with `is_sought` */
    bool is_sought, may_be_lost;
    bool is_unfinished;
    int64_t arrival_ns;
    /* It has vanished together with its directory. The root counts for all
     * copies below it. */
    bool is_lost;
};

/* With `is_sought`, find out whether the root has a copy of `row`, and with
 * `may_be_lost` whether it is lost. */
void path_survey_track(struct path_survey *s, const struct index_row *row,
                       bool is_sought, bool may_be_lost);

/* Blocks. `adopts` is that of path_search_run(). */
void path_survey_run_tracked(struct path_survey *s, struct profiledb *db,
                             bool adopts);

/* Returns the tracked copy with this index, or NULL after the last. */
const struct tracked_copy *path_survey_tracked(const struct path_survey *s,
                                               size_t n);

/* ---- After the run ---- */

/* The root, in the spelling that existing copies have for it. */
const char *path_survey_root(const struct path_survey *s);

/* Note whether a file that has no row lies at `path`. The first looks, and so
 * blocks; the second is told. */
void path_survey_find_file(struct path_survey *s, const char *path);
void path_survey_note_file(struct path_survey *s, const char *path,
                           bool exists);

/* The verdict on such a file, which was there at `ns`, a time since 1970. */
enum path_verdict path_survey_judge_file(const struct path_survey *s,
                                         const char *path, int64_t ns);

/* The verdict on the missing copy `row`. With `or_inner` its own folder, or the
 * subdirectory that held its single file, counts as well as the root. */
enum path_verdict path_survey_judge(const struct path_survey *s,
                                    const struct index_row *row, bool or_inner);

#endif /* P2P_ENGINE_PATH_SURVEY_H */

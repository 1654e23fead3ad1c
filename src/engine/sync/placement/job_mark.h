/* SPDX-License-Identifier: MIT */
/* job_mark: records that `follow --once --into` has made a copy. Such a "job
 * copy" is the main one if it came first, and a stored rule would then update
 * it instead of filling its own directory. */
#ifndef P2P_ENGINE_JOB_MARK_H
#define P2P_ENGINE_JOB_MARK_H

#include <stdbool.h>

struct profiledb;

struct job_copy {
    const char *group_key, *by;
    const char *directory, *file_name;
};

void job_mark_store(struct profiledb *db, struct job_copy copy,
                    const char *into, bool is_of_get);

/* The --into of the copy's mark, for free(). NULL if it has none, or one from
 * `get` of a served directory. The second function says whether there is one.
 */
char *job_mark_find_into(struct profiledb *db, struct job_copy copy);
bool job_mark_is_of_once(struct profiledb *db, struct job_copy copy);

/* Whether the copy was made for another --into than this. */
bool job_mark_is_for_other(struct profiledb *db, struct job_copy copy,
                           const char *into);

#endif /* P2P_ENGINE_JOB_MARK_H */

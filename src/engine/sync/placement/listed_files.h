/* SPDX-License-Identifier: MIT */
/* listed_files: a snapshot of the single files that a group lists or has
 * withdrawn. A worker uses it to tell whether an existing directory holds only
 * downloads, or also files of the user's. It compares only names and sizes;
 * each download still verifies the content at its own path. */
#ifndef P2P_ENGINE_LISTED_FILES_H
#define P2P_ENGINE_LISTED_FILES_H

#include <stdbool.h>

struct catalog;
struct listed_files;
struct index;
struct index_row;

/* Create and reference-count a snapshot, on the loop's thread only. Ref and
 * unref accept NULL. */
struct listed_files *listed_files_new(const struct catalog *k,
                                      const struct index *x, const char *group);
struct listed_files *listed_files_ref(struct listed_files *known);
void listed_files_unref(struct listed_files *known);

/* Whether `row` is a downloaded single file that the group no longer lists. */
bool listed_files_is_withdrawn(const struct catalog *k,
                               const struct index_row *row);

/* ---- These block; one worker at a time ---- */

/* Whether every file below the directory `path` is a staging file, or one that
 * the author `by` serves below the relative path `served`, or was downloaded
 * from there. */
bool listed_files_has_only_served(struct listed_files *known, const char *path,
                                  const char *by, const char *served);

/* Whether `path` is a withdrawn download, or a directory that holds at least
 * one and no other files. */
bool listed_files_has_only_withdrawn(struct listed_files *known,
                                     const char *path);

#endif /* P2P_ENGINE_LISTED_FILES_H */

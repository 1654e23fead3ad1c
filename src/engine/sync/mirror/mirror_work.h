/* SPDX-License-Identifier: MIT */
/* mirror_work: the steps that make a group hold what a served directory holds,
 * a few at a time: hash and publish, withdraw and publish anew, withdraw.
 */
#ifndef P2P_ENGINE_MIRROR_WORK_H
#define P2P_ENGINE_MIRROR_WORK_H

#include <stdbool.h>
#include <stdint.h>

struct command;
struct dirscan_file;
struct index_row;
struct mirror;

/* Without `file` the row is withdrawn; without `row` the file is new. */
void mirror_work_add(struct mirror *s, const char *path,
                     const struct dirscan_file *file,
                     const struct index_row *row);

/* Hold the change of `path` back; `file` and `row` as above. Or no longer. */
void mirror_work_hold(struct mirror *s, const char *path,
                      const struct dirscan_file *file,
                      const struct index_row *row);
void mirror_work_release(struct mirror *s, const char *path);
void mirror_work_on_release(void *mirror); /* of the timer */

/* Is every change from before `since_ms` published, refused or held back? */
bool mirror_work_is_flushed(const struct mirror *s, int64_t since_ms);

/* Drop the step that waits for `path`, or all that wait. */
void mirror_work_drop(struct mirror *s, const char *path);
void mirror_work_drop_all(struct mirror *s);

/* Those under way, too. */
void mirror_work_end(struct mirror *s);

bool mirror_work_is_running(const struct mirror *s, const char *path);

/* Begin steps; when none is left, answer who waits. */
void mirror_work_run(struct mirror *s);

/* The relative path when `row` is a file of the directory, else false. `path`
 * has room for PATH_MAX bytes. */
bool mirror_work_path(const struct mirror *s, const struct index_row *row,
                      char *path);

/* For mirror_accept(); false unless the file has decayed. */
bool mirror_work_accept(struct mirror *s, const char *path,
                        const struct command *command);

#endif /* P2P_ENGINE_MIRROR_WORK_H */

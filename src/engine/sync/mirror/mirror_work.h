/* SPDX-License-Identifier: MIT */
/* mirror_work: the work queue of a served directory. A step brings the group up
 * to date for one path: it hashes and publishes a new or changed file, or
 * withdraws a deleted one. A limited number of steps run at once.
 *
 * The change to a file that is still being written gets no step. It is held
 * (postponed) until the file is closed and quiet.
 */
#ifndef P2P_ENGINE_MIRROR_WORK_H
#define P2P_ENGINE_MIRROR_WORK_H

#include <stdbool.h>
#include <stdint.h>

struct command;
struct dirscan_file;
struct index_row;
struct mirror;

/* Queue a step for the relative `path` in place of any queued one, or hold the
 * change if the file is in use. If a step for `path` is running, nothing is
 * queued, and the path is rescanned when that step ends. `file` is the result
 * of the scan and `row` the current item. If `file` is NULL the item is
 * withdrawn; if `row` is NULL the file is new. */
void mirror_work_add(struct mirror *s, const char *path,
                     const struct dirscan_file *file,
                     const struct index_row *row);

/* Postpone the change to `path`; `file` and `row` are as above.
 * mirror_work_release() removes such a hold, if there is one. */
void mirror_work_hold(struct mirror *s, const char *path,
                      const struct dirscan_file *file,
                      const struct index_row *row);
void mirror_work_release(struct mirror *s, const char *path);
/* Callback of the `release` timer: rescan the held files that are no longer in
 * use, and warn of those that have been held for BACKLOG_NOTICE_MS. */
void mirror_work_on_release(void *mirror);

/* Whether every change made before `since_ms` is published, refused or held, or
 * was dropped after an error. The caller checks `away` and `problem` for
 * that. */
bool mirror_work_is_flushed(const struct mirror *s, int64_t since_ms);

/* Drop the queued step for `path`, or all queued steps. If the step for `path`
 * is running, mirror_work_drop() has the path rescanned when it ends. */
void mirror_work_drop(struct mirror *s, const char *path);
void mirror_work_drop_all(struct mirror *s);

/* Drop the queued steps and cancel the running ones. */
void mirror_work_end(struct mirror *s);

bool mirror_work_is_running(const struct mirror *s, const char *path);
bool mirror_work_is_withdrawing(const struct mirror *s, const char *path);

/* Start as many queued steps as the limits allow. Answer the waiting `serve`
 * commands once the changes made before them are handled. */
void mirror_work_run(struct mirror *s);

/* Whether `row` is the item of a file in this served directory. If so, its
 * relative path is stored in `path`, which has room for PATH_MAX bytes. */
bool mirror_work_path(const struct mirror *s, const struct index_row *row,
                      char *path);

/* For mirror_accept(): publish a file under its served name, and answer
 * `command`. */
void mirror_work_share(struct mirror *s, const char *path,
                       const struct command *command);

/* For mirror_accept(): publish the current content of a file that is damaged or
 * was refused for bit rot, and answer `command`. Returns false, without
 * answering, for any other file. */
bool mirror_work_accept(struct mirror *s, const char *path,
                        const struct command *command);

/* Record an error that holds up publishing, and is not the fault of one file.
 * `text` may be NULL. */
void mirror_work_note_problem(struct mirror *s, int code, const char *text);

#endif /* P2P_ENGINE_MIRROR_WORK_H */

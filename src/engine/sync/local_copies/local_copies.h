/* SPDX-License-Identifier: MIT */
/* local_copies: the owner of the copies on this computer. Only this folder adds
 * or forgets a copy, moves it, or chooses its role. Everybody else uses this
 * header. See docs/internals/download.md.
 *
 * A download that cannot start is "pending": it is stored in profile.db, is
 * listed as a row of the index, and starts by itself when the obstacle is gone.
 */
#ifndef P2P_ENGINE_LOCAL_COPIES_H
#define P2P_ENGINE_LOCAL_COPIES_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "engine/sync/local_copies/copy_lock.h"
#include "engine/sync/local_copies/copy_request.h"
#include "engine/sync/local_copies/rule_request.h"
#include "engine/sync/local_copies/rule_terms.h"

struct bitfield;
struct catalog_file;
struct command;
struct core;
struct err;
struct index_row;
struct item_layout;
struct item_record;
struct listing;
struct manifest;
struct open_request;
struct path_survey;
struct row_file;
struct storage_stamp;
struct tracked_copy;
struct transfer;

/* Open it after the pool of transfers. Loading reads the stored copies and
 * requests, starts them, and opens the path monitor with `check_days`. Close it
 * after the pool. */
void local_copies_open(struct core *c);
void local_copies_load(struct core *c, unsigned check_days);
void local_copies_close(struct core *c);

/* Call when the engine stops, before the transfers are shut down. Posts the
 * outstanding result notices, and abandons all attempts to start a download.
 * Those downloads stay pending. */
void local_copies_stop(struct core *c);

/* ---- Downloads ---------------------------------------------------------- */

/* Starts a download at once, without queueing it. The command `request` is
 * answered when the item is downloaded, when the download is refused, or when
 * it has to wait for a tracker or a disk. */
void local_copies_start(struct core *c, const struct copy_request *w,
                        uint64_t request);

/* Like local_copies_start(), for a known version, so that neither the file list
 * nor the manifest is fetched. `l` must be a listing that is valid in the
 * group, and `m` its manifest. Takes ownership of `m`. */
void local_copies_start_known(struct core *c, const struct copy_request *w,
                              const struct listing *l, const char *publisher,
                              struct manifest *m, uint64_t request);

/* Queues a download of `f` that no command waits for. Its result is reported in
 * a notice, or to `w->rule.on_result`, until which the returned handle is
 * valid. Returns NULL if the index is full. `e->code` must be 0 on entry. */
struct open_request *local_copies_enqueue(struct core *c,
                                          const struct copy_request *w,
                                          const struct catalog_file *f,
                                          struct err *e);

/* The parameters from the request's rule, with the current cost. */
const struct rule_demand *local_copies_demand(const struct open_request *o);

/* The rule wants no result any more. A download that has not begun is dropped;
 * one that has a transfer goes on. */
void local_copies_cancel(struct open_request *o);

/* Re-examines the held downloads, because a tracker, a group or a disk may be
 * available again. */
void local_copies_retry(struct core *c);

/* A version has left the list. Its pending downloads fail, unless it was
 * replaced and they can take the next one. */
void local_copies_end_requests(struct core *c, const uint8_t hash[32],
                               bool is_replaced);
/* The user is no longer in `group`. Its pending downloads fail. */
void local_copies_group_lost(struct core *c, const char *group);
/* The logged-in user has changed. Posts a notice that counts the downloads
 * which must wait for the next login, and calls local_copies_retry(). */
void local_copies_user_changed(struct core *c);

/* Returns which of --keep and --no-keep a `get` or `follow` command has. */
enum keep_choice local_copies_keep_choice(const struct command *command);

/* Refuses a command that has both --keep and --no-keep: answers it with an
 * error, and returns true. */
bool local_copies_refuse_options(struct core *c, const struct command *command);

/* ---- Rules -------------------------------------------------------------- */

/* `terms` is borrowed in between. Close its requests before removing it. */
void local_copies_add_rule(struct core *c, struct rule_terms *terms);
void local_copies_remove_rule(struct core *c, struct rule_terms *terms);

/* Recount the budget: the rule's copies below its directory, with unfinished
 * downloads, kept files and the trash. Returns that sum without the cost of
 * running updates, whose files may be counted twice. */
uint64_t local_copies_count_used(struct core *c, struct rule_terms *terms);

/* The bytes that --max still leaves, or UINT64_MAX without a limit. May recount
 * if `cost` does not seem to fit. */
uint64_t local_copies_room_left(struct core *c, struct rule_terms *terms,
                                uint64_t cost);

/* Delete old files from the trash so that `cost` fits under --max, but only if
 * the setting allows it and the trash is large enough for that. */
void local_copies_make_room(struct core *c, struct rule_terms *terms,
                            uint64_t cost);

/* The copy of the item of `l` that the rule is concerned with, or NULL: the one
 * in its directory if it stays there, otherwise the original or else the main
 * download. */
struct index_row *local_copies_rule_copy(const struct rule_terms *terms,
                                         const struct listing *l);

/* Whether `terms` are a stored rule's, and `row` is a job copy (job_mark.h) of
 * another directory. */
bool local_copies_is_job_copy(const struct rule_terms *terms,
                              const struct index_row *row);

/* Whether `follow --once --into` has made `row`, and no stored rule has taken
 * it over. Such files may be deleted once they are processed. */
bool local_copies_is_temporary(struct core *c, const struct index_row *row);

/* Whether `row` is a download that lies elsewhere than a rule with this
 * `directory` would put it. A single file may be in a subdirectory, as served
 * files are. */
bool local_copies_lies_elsewhere(const struct index_row *row,
                                 const char *directory);

/* Whether `terms` are a stored rule's for a whole group, which leaves this item
 * to a stored rule that names it. */
bool local_copies_yields(const struct rule_terms *terms, const char *by,
                         const char *name);

/* Whether the path of the main copy `row` is checked before a rule begins. */
bool local_copies_needs_check(const struct index_row *row);

/* For `follow --into`: returns a survey of the downloads that may have been
 * moved to that directory, or lost. `scope` needs only its core, traits, group,
 * item and directory. */
struct path_survey *local_copies_list_downloads(const struct rule_terms *scope);

/* Let the copies that it has found take over as main copies. If one of them may
 * not, none does, and the result is an error code. */
int local_copies_take_over(struct core *c, const struct path_survey *survey,
                           struct err *e);

/* After that: the row of a copy that is to be downloaded again, or NULL. */
struct index_row *local_copies_lost_row(struct core *c,
                                        const struct tracked_copy *tracked);

/* Another disk is mounted at the `directory` of stored rules. Has the files
 * that it lacks downloaded again, and then calls `then`, early if the engine
 * stops. `directory` is borrowed until then. */
void local_copies_fill_disk(struct core *c, const char *directory,
                            void (*then)(void *arg), void *arg);

/* Whether a command's rule may add files to the selection of this open copy. */
bool local_copies_may_widen(const struct rule_terms *terms,
                            const struct index_row *copy);

/* Delete what is stored about the selections of copies that were removed. */
void local_copies_delete_marks(struct core *c);

/* ---- A rule's requests -------------------------------------------------- */

/* `q` is all zero at first, and borrows `name`. Closing cancels its pending
 * download. */
void local_copies_open_request(struct rule_terms *terms, struct rule_request *q,
                               const char *by, const char *name);
void local_copies_close_request(struct rule_request *q);
struct rule_request *local_copies_find_request(const struct rule_terms *terms,
                                               const char *by,
                                               const char *name);

/* Put the request into `dirty` of its terms, or take it out. */
void local_copies_notify(struct rule_request *q);
void local_copies_clean(struct rule_request *q);

/* Take its steps until it waits. Returns true if the item needs nothing more.
 * Call it for a dirty request, and at its `due_ms`. */
bool local_copies_plan(struct rule_request *q,
                       const struct rule_inputs *inputs);

/* The rule does not know the item's version yet, and looks again soon. */
void local_copies_postpone(struct rule_request *q);

/* A piece has arrived that it had long waited for. */
void local_copies_note_progress(struct rule_request *q);

/* Rules run unattended, so a failed transfer is resumed: with exponential
 * backoff, or for a command a single time. Returns when to call this again,
 * which is the present if it has resumed one, or INT64_MAX. */
int64_t local_copies_resume_failed(struct rule_request *q);

/* Forget the vanished copy `row`, so that the item is downloaded as a new one.
 */
void local_copies_refill(struct rule_request *q, struct index_row *row);

/* The rule's copy of the version, or else its pending download, or NULL. */
struct index_row *local_copies_rule_row(const struct rule_request *q);

/* Of two downloads of one version, one waits to copy from the other. Returns
 * the one that `row` waits for, or else `row`, which may be NULL. */
const struct index_row *local_copies_active_row(const struct core *c,
                                                const struct index_row *row);

/* With OBSTACLE_DOWNLOAD: whether that is running or merely queued, as opposed
 * to stalled. */
bool local_copies_is_moving(const struct rule_request *q);

/* Why the item is not up to date, or NULL if nothing holds it up; free(). */
char *local_copies_explain(const struct rule_request *q);

/* The item's name with the hidden files that the rule leaves out of it, or NULL
 * if there are none; free(). */
char *local_copies_list_hidden(const struct rule_request *q);

/* The item's name as an operand for a suggested command line; free(). */
char *local_copies_operand(const struct rule_request *q);

/* The catalog's entry for the request's version, or NULL. */
const struct catalog_file *local_copies_listed(const struct rule_request *q);

/* The number of checks of paths that requests still wait for. */
size_t local_copies_count_looks(struct core *c);

/* ---- Commands for pending downloads ------------------------------------- */

/* Returns the row of the pending download that `command` names. NULL if there
 * is none, or if the name is ambiguous. */
struct index_row *local_copies_find_pending(struct core *c,
                                            const struct command *command);

/* Call before canceling the command `request`, to stop its download too. A
 * transfer that the command created or resumed is paused at the cancel. A
 * download that is neither running nor stored is dropped. */
void local_copies_interrupt(struct core *c, uint64_t request);

/* Lets the download of `row` go on, if it is paused or has failed. It may be
 * pending, or idle. */
void local_copies_resume(struct core *c, struct index_row *row);

/* Forgets the pending downloads that have failed; returns their number. */
unsigned local_copies_clear_failed(struct core *c);

/* Handles a command that names a pending download: answers it, and returns
 * true. Otherwise returns false, and the command's usual handler must run. A
 * command for all downloads is applied to the pending main copies first. */
bool local_copies_run_command(struct core *c, const struct command *command);

/* ---- Exclusive writes (copy_lock.h) ------------------------------------- */

/* Call `on_held` with the lock, in a later turn of the loop. The transfer has
 * no job at that moment. A holder that needs such a moment again repeats the
 * call, and keeps its place in the queue. */
void local_copies_lock(struct core *c, struct copylock *l,
                       struct copylock_target target,
                       void (*on_held)(void *arg), void *arg);

/* The same for a task, as the last call of its step. `next` runs with the lock.
 * If the task is stopped while it waits, it ends at once. */
void local_copies_await_lock(struct task *t, struct copylock *l,
                             struct copylock_target target,
                             void (*next)(void *task));

/* Reserve temporary files. Returns false if somebody else has them. */
bool local_copies_try_lock(struct core *c, struct copylock *l,
                           struct copylock_target target);

/* Take COPYLOCK_SHARING without waiting, or change its target. `target.scope`
 * says who must wait: with COPYLOCK_FILES every writer at the same path,
 * otherwise those that ask for one of its scopes: COPYLOCK_RECORD at the same
 * path, or COPYLOCK_UPDATE of this copy. */
void local_copies_lock_for_share(struct core *c, struct copylock *l,
                                 struct copylock_target target);

/* Unlock, or leave the queue. Does nothing if `l` is not held or requested. */
void local_copies_unlock(struct copylock *l);

/* The lock that is held on any part of `scope`, or NULL. */
const struct copylock *local_copies_lock_holder(const struct core *c,
                                                const uint8_t copy[INDEX_HASH],
                                                unsigned scope);

/* Whether any part of `scope` is held, or asked for and not held up by a share.
 */
bool local_copies_is_lock_wanted(const struct core *c,
                                 const uint8_t copy[INDEX_HASH],
                                 unsigned scope);

/* The lock of a command other than `request` that has the files at the place of
 * `copy`, for whatever item; or NULL. `request` is told that it must wait. */
const struct copylock *local_copies_find_writer(struct core *c,
                                                const uint8_t copy[INDEX_HASH],
                                                uint64_t request);

/* ---- Copies ------------------------------------------------------------- */

/* Record a share. Takes `r`; the other arguments are those of
 * transfer_adopt(). */
void local_copies_add_original(struct core *c, struct item_record *r,
                               const char *leaves_path, uint64_t request);

/* `undo` has brought a copy's files and its record `r` back. Takes `r`. The
 * reply to `request` reports a change of roles. */
void local_copies_add_restored(struct core *c, struct item_record *r,
                               uint64_t request);

/* Add a duplicate of a row whose record is stored. An outdated one is retired,
 * and waits for a later version. */
void local_copies_add_stored(struct core *c, const struct index_row *stored);
void local_copies_add_outdated(struct core *c, const struct index_row *row);

/* Download all files of an open folder again that are missing. */
void local_copies_restore_files(const struct index_row *row);

/* Forget a copy, and answer `request` (0: none) when that is done. Its files
 * stay. May free `row`. */
void local_copies_forget(struct core *c, struct index_row *row,
                         uint64_t request);

/* Make a main download secondary. An unfinished one is paused. */
void local_copies_demote(struct core *c, struct index_row *row);

/* The member `by` has withdrawn a version, or it was replaced. Its main copy is
 * no longer offered, and the user's own original may be forgotten. */
void local_copies_retire(struct core *c, const uint8_t hash[32], const char *by,
                         bool is_replaced);

/* The commands `pause` and `resume` for an open copy. They answer `request` (0:
 * none) once that has taken effect. */
void local_copies_pause_copy(struct transfer *t, uint64_t request);
void local_copies_resume_copy(struct transfer *t, uint64_t request);

/* Whether `row` is missing, and a secondary copy can be seeded in its place.
 * The main copy holds the paused state of the whole item, so it can then still
 * be paused and resumed. */
bool local_copies_has_stand_in(struct core *c, const struct index_row *row);

/* Set whether the copy is a file of a served directory, and whether it runs. */
void local_copies_set_served(struct index_row *row, bool is_served);
void local_copies_set_running(struct core *c, struct index_row *row,
                              bool is_running);

struct copy_location {
    const char *directory, *name;
    const struct storage_stamp *stamps; /* NULL: an original, only renamed */
    const struct bitfield *good;        /* as in struct item_record */
    struct item_layout *layout;         /* with `stamps` */
    bool stays_download;                /* `remove` then needs --delete */
    bool has_exact_times; /* without `stamps`: guard_works_at() is true there */
};

/* Point the row at the path from which the user has shared the whole item,
 * which may be its old path. No files are moved. The row becomes an original,
 * unless `at->stays_download`. Call transfer_read_first() before. Returns false
 * if the row or a secondary copy at that path is busy, or the record is
 * unreadable. */
bool local_copies_move(struct core *c, struct index_row *row,
                       const struct copy_location *at);

/* Forget the secondary copy of the item `l` at this path, because a main copy
 * is about to take the path. Returns false until that copy is forgotten. */
bool local_copies_clear_path(struct core *c, const struct listing *l,
                             const char *directory, const char *name);

/* If `f` is newer than the local copy, describe the update in `out`. */
void local_copies_fill_update(struct core *c, const struct catalog_file *f,
                              struct row_file *out);

#endif /* P2P_ENGINE_LOCAL_COPIES_H */

/* SPDX-License-Identifier: MIT */
/* versionlocal: `revert --local`, which gives a download the files of an
 * earlier version and publishes nothing. The copy becomes a paused update. The
 * steps taken are stored with its base (item_base.h), so that the next update
 * knows which files are on disk. */
#ifndef P2P_ENGINE_VERSIONLOCAL_H
#define P2P_ENGINE_VERSIONLOCAL_H

#include <stdbool.h>

struct command;
struct core;
struct index_row;
struct versionjob;

/* Whether the command is `revert --local`. */
bool versionlocal_is_asked(const struct command *c);

/* Returns the download that `asked` names even though its item was withdrawn,
 * which hides it from other commands. NULL if there is none. */
struct index_row *versionlocal_find_withdrawn(struct core *c,
                                              const struct command *asked);

/* Set j->err if the revert is not possible. Changes no file. Runs on a disk
 * worker. */
void versionlocal_check(struct versionjob *j);

/* After versionlocal_check() has passed, suspend the copy's transfer and revert
 * its files. `done` is then called with the job, whose `err` or `text` holds
 * the result. When the job ends, the caller must reopen j->suspended with
 * transfer_come_back(). Call this on the loop's thread. */
void versionlocal_start(struct versionjob *j, void (*done)(void *job));

#endif /* P2P_ENGINE_VERSIONLOCAL_H */

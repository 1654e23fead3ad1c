/* SPDX-License-Identifier: MIT */
/* versionlocal: `revert --local`: a download gets the files of an earlier
 * version, and nothing is published. Its row becomes a paused update, and the
 * steps stay with its base, so the next update knows what lies at the place. */
#ifndef P2P_ENGINE_VERSIONLOCAL_H
#define P2P_ENGINE_VERSIONLOCAL_H

#include <stdbool.h>

struct command;
struct core;
struct index_row;
struct versionjob;

bool versionlocal_is_asked(const struct command *c);

/* The download of that name whose item was withdrawn, which other commands do
 * not see; or NULL. */
struct index_row *versionlocal_find_withdrawn(struct core *c,
                                              const struct command *asked);

/* Sets j->err if it cannot be done; changes nothing. For workers. */
void versionlocal_check(struct versionjob *j);

/* After that check. `done` is the next step of the job, and finds the answer
 * there. The job's end must bring `j->suspended` back. */
void versionlocal_start(struct versionjob *j, void (*done)(void *job));

#endif /* P2P_ENGINE_VERSIONLOCAL_H */

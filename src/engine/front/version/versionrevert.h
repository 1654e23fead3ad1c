/* SPDX-License-Identifier: MIT */
/* versionrevert: the disk worker's part of `revert`. It chooses the path and
 * the files, and restores them (update/revert.h). */
#ifndef P2P_ENGINE_VERSIONREVERT_H
#define P2P_ENGINE_VERSIONREVERT_H

#include <stdbool.h>

struct versionjob;

/* Run the revert until it ends, fails (j->err) or must wait. The command's
 * `path` is the download directory on entry, and after success the path to
 * publish. */
void versionrevert_run(struct versionjob *j);

/* Returns the job's command line with `option` added, to suggest in a message;
 * free() it. */
char *versionrevert_command(const struct versionjob *j, const char *option);

/* With COMMAND_OPTION_OR_EARLIER, switch a job whose version nobody has to the
 * version before it. Returns true if the job must run again. Call this on the
 * loop's thread. */
bool versionrevert_go_back(struct versionjob *j);

#endif /* P2P_ENGINE_VERSIONREVERT_H */

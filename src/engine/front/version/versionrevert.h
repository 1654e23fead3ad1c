/* SPDX-License-Identifier: MIT */
/* versionrevert: `revert`: choose the place and the files, and have them put
 * back (update/revert.h). The command's path is the download directory at
 * first, and in the end what is to be shared. For workers. */
#ifndef P2P_ENGINE_VERSIONREVERT_H
#define P2P_ENGINE_VERSIONREVERT_H

#include <stdbool.h>

struct versionjob;

void versionrevert_run(struct versionjob *j);

/* The job's own command with one more option, for a sentence; free(). */
char *versionrevert_command(const struct versionjob *j, const char *option);

/* With COMMAND_OPTION_OR_EARLIER, turn a job whose version nobody has to the
 * one before. On the loop. */
bool versionrevert_go_back(struct versionjob *j);

#endif /* P2P_ENGINE_VERSIONREVERT_H */

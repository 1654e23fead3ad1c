/* SPDX-License-Identifier: MIT */
/* upgrade: raises a profile of any release to today's format, through one chain
 * of steps. A new step is a file (see upgrade_step.h) and a row in upgrade.c.
 */
#ifndef P2P_ENGINE_UPGRADE_H
#define P2P_ENGINE_UPGRADE_H

#include <stdbool.h>

struct err;
struct profile;

/* Open the profile like profile_open(), and upgrade it. Blocks. Returns 0, or
 * an error code with `e` set. After a failure or a crash, the next call
 * finishes the upgrade. */
int upgrade_open_profile(const char *state_dir, struct profile **out,
                         struct err *e);

/* If the profile is of an older release, upgrade it and close it again. Blocks.
 * Returns 0 or an error code. */
int upgrade_if_due(const char *state_dir);

/* Whether a process has begun to upgrade the profile, and has not finished. */
bool upgrade_has_begun(const char *state_dir);

#endif /* P2P_ENGINE_UPGRADE_H */

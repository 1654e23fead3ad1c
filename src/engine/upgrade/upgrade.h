/* SPDX-License-Identifier: MIT */
/* upgrade: moves the files of release 0.1 into profile.db, and runs the
 * conversions for later releases. Release 0.1 ignores the profile's format
 * number and may write such files again, so each start looks for them and
 * merges them into the database. */
#ifndef P2P_ENGINE_UPGRADE_H
#define P2P_ENGINE_UPGRADE_H

#include <stdbool.h>

struct core;
struct err;
struct profile;

/* Open the profile like profile_open(), and upgrade it. Blocks. Returns 0, or
 * an error code with `e` set. After a failure or a crash, the next call
 * finishes the upgrade. */
int upgrade_open_profile(const char *state_dir, struct profile **out,
                         struct err *e);

/* If the profile has items of release 0.1, upgrade it and close it again.
 * Blocks. Returns 0 or an error code. */
int upgrade_items(const char *state_dir);

/* Whether a process has begun to upgrade old items, and has not finished. */
bool upgrade_has_begun(const char *state_dir);

/* Call this before the loop runs. It starts deleting the remaining old files on
 * disk workers, records old bit rot (oldbitrot.h), and warns if any records
 * could not be upgraded. */
void upgrade_finish(struct core *c);

#endif /* P2P_ENGINE_UPGRADE_H */

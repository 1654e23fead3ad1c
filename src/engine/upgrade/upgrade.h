/* SPDX-License-Identifier: MIT */
/* upgrade: moves the files of release 0.1 into profile.db. That release ignores
 * the format and may write such files again, so each start looks for them, and
 * adds them to what the database has.
 */
#ifndef P2P_ENGINE_UPGRADE_H
#define P2P_ENGINE_UPGRADE_H

#include <stdbool.h>

struct core;
struct err;
struct profile;

/* profile_open(), and the upgrade; it blocks. After a failure or a crash the
 * next call finishes it. */
int upgrade_open_profile(const char *state_dir, struct profile **out,
                         struct err *e);

/* The same if there are old items, and the profile is closed again. */
int upgrade_items(const char *state_dir);

/* Has a process begun with old items, and not ended? */
bool upgrade_has_begun(const char *state_dir);

/* Before the loop runs: let workers delete the old files that are left, record
 * old decay, and warn as long as some are kept that could not be upgraded. */
void upgrade_finish(struct core *c);

#endif /* P2P_ENGINE_UPGRADE_H */

/* SPDX-License-Identifier: MIT */
/* pre01_profile: reads a profile from before release 0.1, when the tracker kept
 * the accounts and group keys. Such a profile is moved to before-0.1/
 * (`old_dir` below) and never deleted. Afterwards only files named carried-*
 * are added there. */
#ifndef P2P_ENGINE_PRE01_PROFILE_H
#define P2P_ENGINE_PRE01_PROFILE_H

#include <jansson.h>
#include <stdbool.h>

struct err;

#define PRE01_PROFILE_DIR "before-0.1"

/* Move an old profile in `state_dir`, if there is one, to PRE01_PROFILE_DIR.
 * Call this before profile_open(). Returns 0, or an error code with `e` set.
 * After a failure or a crash, the next call finishes the move. */
int pre01_profile_set_aside(const char *state_dir, struct err *e);

/* Whether there is an old profile, moved or not. The marker files that `login
 * --upgrade` leaves do not count as one. */
bool pre01_profile_exists(const char *state_dir);

/* Returns the user who was logged in with the old profile, or NULL; free()
 * it. */
char *pre01_profile_user(const char *old_dir);

/* Whether the old profile used the tracker with this pin (hex). */
bool pre01_profile_has_tracker(const char *old_dir, const char *pin);

bool pre01_profile_has_item(const char *old_dir, const char *hash);

/* Returns a JSON object whose keys are the names of the groups in which the old
 * profile has items; json_decref() it. */
json_t *pre01_profile_groups(const char *old_dir);

#endif /* P2P_ENGINE_PRE01_PROFILE_H */

/* SPDX-License-Identifier: MIT */
/* pre01_profile: reads a profile from before release 0.1, when accounts and
 * group keys were at the tracker. It is moved to before-0.1/ and never deleted.
 * This version adds only files called carried-* there. */
#ifndef P2P_ENGINE_PRE01_PROFILE_H
#define P2P_ENGINE_PRE01_PROFILE_H

#include <jansson.h>
#include <stdbool.h>

struct err;

#define PRE01_PROFILE_DIR "before-0.1"

/* Before profile_open(). After a failure or a crash the next call finishes. */
int pre01_profile_set_aside(const char *state_dir, struct err *e);

/* Set aside or not. The marks of a `login --upgrade` alone are none. */
bool pre01_profile_exists(const char *state_dir);

/* Who was logged in there, or NULL; free() it. */
char *pre01_profile_user(const char *old_dir);

/* Did it use the tracker with this pin (hex)? */
bool pre01_profile_has_tracker(const char *old_dir, const char *pin);

bool pre01_profile_has_item(const char *old_dir, const char *hash);

/* An object whose keys are the names of the groups that it has items of. */
json_t *pre01_profile_groups(const char *old_dir);

#endif /* P2P_ENGINE_PRE01_PROFILE_H */

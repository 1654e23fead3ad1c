/* SPDX-License-Identifier: MIT */
/* firstprofile: the profile of the version before 0.1, which had accounts and
 * group keys at the tracker. It is moved to before-0.1/ and never deleted. This
 * version adds only files called carried-* there.
 */
#ifndef P2P_ENGINE_FIRSTPROFILE_H
#define P2P_ENGINE_FIRSTPROFILE_H

#include <jansson.h>
#include <stdbool.h>

struct err;

#define FIRSTPROFILE_DIR "before-0.1"

/* Before profile_open(). After a failure or a crash the next call finishes. */
int firstprofile_set_aside(const char *state_dir, struct err *e);

/* Set aside or not. The marks of a `login --upgrade` alone are none. */
bool firstprofile_exists(const char *state_dir);

/* Who was logged in there, or NULL; free() it. */
char *firstprofile_user(const char *old_dir);

/* Did it use the tracker with this pin (hex)? */
bool firstprofile_has_tracker(const char *old_dir, const char *pin);

bool firstprofile_has_item(const char *old_dir, const char *hash);

/* An object whose keys are the names of the groups that it has items of. */
json_t *firstprofile_groups(const char *old_dir);

#endif /* P2P_ENGINE_FIRSTPROFILE_H */

/* SPDX-License-Identifier: MIT */
/* profile_defaults: a profile that was set up interactively has
 * share.nested-ignore on by default. A file in the profile records that.
 */
#ifndef P2P_TUI_PROFILE_DEFAULTS_H
#define P2P_TUI_PROFILE_DEFAULTS_H

#include <stdbool.h>

struct settings;

void profile_defaults_load(struct settings *s, const char *state_dir);

/* Call when the user is logged in. If s->new_profile is set, stores the default
 * and returns true; the caller then tells the engine. `s` may be NULL. */
bool profile_defaults_adopt(struct settings *s);

#endif /* P2P_TUI_PROFILE_DEFAULTS_H */

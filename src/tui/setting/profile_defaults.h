/* SPDX-License-Identifier: MIT */
/* profile_defaults: a profile that was set up interactively has
 * share.nested-ignore on by default. A file in the profile records that.
 */
#ifndef P2P_TUI_PROFILE_DEFAULTS_H
#define P2P_TUI_PROFILE_DEFAULTS_H

#include <stdbool.h>

struct settings;

/* Set the defaults in `s` to those that the profile in `state_dir` records. */
void profile_defaults_load(struct settings *s, const char *state_dir);

/* Call it when the user is logged in. If s->new_profile is set, stores the
 * default in the profile, applies it and returns true; the caller then tells
 * the engine. `s` may be NULL. */
bool profile_defaults_adopt(struct settings *s);

#endif /* P2P_TUI_PROFILE_DEFAULTS_H */

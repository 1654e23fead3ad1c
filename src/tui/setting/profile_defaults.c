/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/setting/profile_defaults.h"

#include <stdlib.h>

#include "tui/setting/setting.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/mem.h"

static const char marker[] = "nested-ignore-default";

void profile_defaults_load(struct settings *s, const char *state_dir)
{
    settings_unset(s, SETTING_NESTED_IGNORE, ORIGIN_PROFILE);
    if (fd_exists_in(state_dir, marker)) {
        (void)settings_put(s, SETTING_NESTED_IGNORE, ORIGIN_PROFILE, "on",
                           &(struct err){0});
    }
}

/* If the file cannot be written, the setting stays off and shares warn. */
bool profile_defaults_adopt(struct settings *s)
{
    char *path;

    if (s == NULL || s->new_profile == NULL) {
        return false;
    }
    path = mem_join(s->new_profile, marker);
    (void)fd_create_file(path, "", 0, 0600);
    free(path);
    profile_defaults_load(s, s->new_profile);
    s->new_profile = NULL;
    return true;
}

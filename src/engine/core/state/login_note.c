/* SPDX-License-Identifier: MIT */
/* login_note: the fields of a recovery note; declared in login.h. */
#include "config.h"

#include "engine/core/state/login.h"

#include <stdlib.h>

#include "engine/core/session/session.h"
#include "engine/core/session/session_dht.h"
#include "engine/core/state/core.h"
#include "engine/local/profile/profile.h"
#include "util/intl.h"

void login_add_line(const struct core *c, const char *name, struct rows *fields)
{
    char *line =
        session_dht_line(c->session, rows_value(fields, "addresses"), name);

    if (line != NULL && rows_value(fields, "tracker_line") == NULL) {
        core_add_field(fields, "tracker_line", _("Its line"), line);
    }
    free(line);
}

void login_add_note(const struct core *c, const char *words, bool is_spare,
                    struct rows *fields)
{
    core_add_field(fields, "tracker", _("Tracker"),
                   c->session != NULL ? session_tracker(c->session) : NULL);
    core_add_field(fields, "user", _("User"), profile_user(c->profile));
    if (words[0] != '\0') {
        core_add_field(fields, is_spare ? "spare" : "password",
                       is_spare ? _("Five words") : _("Password"), words);
    }
    if (c->add_host_addresses != NULL) {
        c->add_host_addresses(c, fields);
    }
    if (c->session != NULL) {
        login_add_line(c, NULL, fields);
    }
}

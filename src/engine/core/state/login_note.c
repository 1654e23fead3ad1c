/* SPDX-License-Identifier: MIT */
/* login_note: the fields of a recovery note; declared in login.h. */
#include "config.h"

#include "engine/core/state/login.h"

#include <stdlib.h>

#include "engine/core/session/session.h"
#include "engine/core/session/session_dht.h"
#include "engine/core/state/core.h"
#include "engine/local/profile/identity.h"
#include "engine/local/profile/profile.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"

void login_add_line(const struct core *c, const char *name, struct rows *fields)
{
    char *line = session_dht_line(c->session, session_pin(c->session),
                                  rows_value(fields, "addresses"), name);

    if (line != NULL && rows_value(fields, "tracker_line") == NULL) {
        core_add_field(fields, "tracker_line", _("Address"), line);
    }
    free(line);
}

char *login_tracker_address(const struct core *c, const char *pin)
{
    const char *address =
        c->session != NULL ? session_address_at(c->session, pin) : pin;
    char *line;

    if (text_equal(address, pin)) {
        return NULL;
    }
    line = session_dht_line(c->session, pin, address, NULL);
    return line != NULL ? line : mem_strdup(address);
}

static void add_other_trackers(const struct core *c, struct rows *fields)
{
    const struct identity *own = profile_identity(c->profile);
    char *all = NULL;

    for (size_t n = 0; own != NULL && n < own->count; n++) {
        const struct deposit *d = &own->deposits[n];
        char *address = login_tracker_address(c, d->pin), *before = all;

        if (address != NULL && !d->is_distrusted &&
            !text_equal(session_address_at(c->session, d->pin),
                        session_tracker(c->session))) {
            all = before != NULL ? mem_printf("%s %s", before, address)
                                 : mem_strdup(address);
            free(before);
        }
        free(address);
    }
    if (all != NULL) {
        core_add_field(fields, "other_trackers", _("Other trackers"), all);
    }
    free(all);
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
        add_other_trackers(c, fields);
    }
}

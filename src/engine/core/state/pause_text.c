/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/core/state/pause_text.h"

#include <stdlib.h>

#include "engine/core/state/limits.h"
#include "util/intl.h"
#include "util/mem.h"

char *pause_text_of_rule(const struct budget_rule *r)
{
    char *subject, *text;

    if (r == NULL) {
        return mem_strdup(_("all transfers are paused until 'resume --all'"));
    }
    subject =
        mem_printf(r->direction == SPEED_UP ? _("your upload limit for %s")
                                            : _("your download limit for %s"),
                   r->user != NULL    ? r->user
                   : r->name != NULL  ? r->name
                   : r->group != NULL ? r->group
                                      : _("all"));
    text = speed_has_hours(&r->speed)
               ? mem_printf(_("%s is \"paused\" until %02d:%02d by this "
                              "computer's clock"),
                            subject, r->speed.to / 60, r->speed.to % 60)
               : mem_printf(_("%s is \"paused\" until you change it"), subject);
    free(subject);
    return text;
}

char *pause_text_find(const struct limits *l, enum speed_direction d,
                      const char *group, const char *name, const char *user)
{
    const struct budget_rule *r =
        budget_find_pause(limits_budget(l), d, group, name, user);

    return r != NULL ? pause_text_of_rule(limits_is_paused(l) ? NULL : r)
                     : NULL;
}

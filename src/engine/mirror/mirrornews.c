/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/mirror/mirrornews.h"

#include <stdio.h>

#include "engine/core/core.h"
#include "util/intl.h"

void mirrornews_add(struct mirrornews *n, const char *path)
{
    n->count++;
    snprintf(n->last, sizeof n->last, "%s", path);
}

void mirrornews_tell(struct core *c, const char *group,
                     struct mirrornews *shared, struct mirrornews *withdrawn)
{
    if (withdrawn->count == 1) {
        core_notice(c, NOTICE_INFO, group, NULL,
                    _("%s is gone and withdrawn from %s"), withdrawn->last,
                    group);
    } else if (withdrawn->count > 1) {
        core_notice(c, NOTICE_INFO, group, NULL,
                    ngettext("%u file is gone and withdrawn from %s",
                             "%u files are gone and withdrawn from %s",
                             withdrawn->count),
                    withdrawn->count, group);
    }
    if (shared->count == 1) {
        core_notice(c, NOTICE_DONE, group, NULL, _("%s is shared with %s"),
                    shared->last, group);
    } else if (shared->count > 1) {
        core_notice(c, NOTICE_DONE, group, NULL,
                    ngettext("%u file is shared with %s",
                             "%u files are shared with %s", shared->count),
                    shared->count, group);
    }
    shared->count = 0;
    withdrawn->count = 0;
}

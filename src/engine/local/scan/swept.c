/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/scan/swept.h"

#include <stdlib.h>

#include "engine/local/rules/rules.h"
#include "engine/local/store/unpublished.h"
#include "util/err.h"
#include "util/intl.h"

int swept_check(struct profiledb *db, const char *group, const char *path,
                struct err *e)
{
    struct unpublished *u = unpublished_load(db, group);
    char *real = realpath(path, NULL);
    int rv;

    if (unpublished_check(u) < 0) {
        rv = err_set(e, P2P_EIO, _("cannot read %s"), "profile.db");
    } else if (unpublished_has(u, real != NULL ? real : path, NULL)) {
        rv = err_set(
            e, RULES_EPRIVATE,
            _("Left out: %s (%s). It is shared only if you name it alone."),
            path, _("it was unpublished"));
    } else {
        rv = rules_check_swept(db, path, e);
    }
    free(real);
    unpublished_free(u);
    return rv;
}

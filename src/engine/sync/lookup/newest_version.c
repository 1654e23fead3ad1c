/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/lookup/newest_version.h"

#include <stdlib.h>

#include "engine/core/state/core.h"
#include "engine/group/catalog/catalog.h"
#include "engine/group/history/route.h"
#include "engine/sync/transfer/filelist.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/spelling.h"

bool newest_version_has_tracker(struct core *c, const char *group)
{
    return !filelist_is_old(c->files, group) && route_is_writable(c, group);
}

bool newest_version_is_offered(struct core *c, const char *group,
                               const char *hash)
{
    const struct catalog *k = filelist_loaded(c->files, group);
    const struct catalog_file *f = k != NULL ? catalog_get(k, hash) : NULL;

    return f != NULL && !catalog_file_is_older(f) &&
           filelist_has_offer(c->files, group, hash);
}

char *newest_version_describe_doubt(struct core *c, const char *group,
                                    const char *name)
{
    const char *absence = route_is_read_only(c, group)
                              ? _(err_text(P2P_ENOMAJORITY))
                              : route_absence(c, group);
    char *shown = spelling_shown(name);
    char *text = mem_printf(
        _("%s may be outdated, since nobody could confirm its version: %s"),
        shown, absence);

    free(shown);
    return text;
}

/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/transfer/dedup_access.h"

#include <string.h>

#include "engine/core/state/core.h"
#include "engine/group/catalog/catalog.h"
#include "engine/group/history/group.h"
#include "engine/local/index/indexrow.h"
#include "engine/local/store/itemrecord.h"
#include "engine/sync/transfer/filelist.h"
#include "engine/sync/transfer/transfer_row.h"

static bool is_listed(struct core *c, const struct group *g, const char *group,
                      const struct listing *own)
{
    const struct catalog *k = filelist_catalog(c->files, group);
    const struct catalog_file *f = k != NULL ? catalog_get(k, own->hash) : NULL;
    struct listing l;

    if (f == NULL || strcmp(f->by, own->by) != 0) {
        return false;
    }
    l = catalog_listing(f);
    return listing_is_by_author(&l, group_roster(g)) &&
           !catalog_is_gone(k, own);
}

bool dedup_access_is_allowed(void *core, const struct index_row *row,
                             const struct item_record *wanted)
{
    const struct group *g = group_find(core, wanted->group);
    struct listing l;

    return g != NULL && (!row->is_paused || row->is_retired) && !row->is_away &&
           transfer_row_listing(core, row, &l) &&
           listing_is_by_author(&l, group_roster(g)) &&
           listing_is_by_author(&wanted->listing, group_roster(g)) &&
           (strcmp(l.by, wanted->listing.by) == 0 ||
            (!row->is_withdrawn && is_listed(core, g, wanted->group, &l)));
}

/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/lookup/original.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/group/catalog/catalog.h"
#include "engine/group/history/group.h"
#include "engine/local/index/index.h"
#include "engine/local/index/metarow.h"
#include "engine/local/profile/profile.h"
#include "engine/local/trash/trash.h"
#include "engine/local/update/versions.h"
#include "engine/sync/transfer/copy_describe.h"
#include "engine/sync/transfer/filelist.h"
#include "engine/sync/transfer/transfer_row.h"
#include "engine/sync/transfer/transfer_view.h"
#include "engine/local/index/additions_name.h"
#include "msgq/rows.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"

bool original_is_mine(const struct core *c, const struct index_row *row)
{
    return row != NULL && row->is_original && !row->is_served &&
           !additions_is_row(row) &&
           text_equal(row->by, profile_user_id(c->profile));
}

struct index_row *original_of(const struct core *c, const struct listing *l)
{
    struct index_row *row = index_main(c->index, l, INDEX_ORIGINAL);

    return original_is_mine(c, row) && !transfer_is_going(row->transfer) ? row
                                                                         : NULL;
}

static bool was_sent(const struct core *c, const struct listing *l)
{
    return metarow_has(profile_db(c->profile),
                       mem_printf(SENT_KEY, l->group, l->name, l->hash));
}

struct index_row *original_behind(struct core *c, const struct listing *l)
{
    struct index_row *row = original_of(c, l);
    const struct group *g = row != NULL ? group_find(c, row->group) : NULL;

    return g != NULL && row->serial < l->serial &&
                   row != index_listed(c->index, l) &&
                   listing_is_by_author(l, group_roster(g)) && !was_sent(c, l)
               ? row
               : NULL;
}

const struct catalog_file *original_newer(struct core *c,
                                          const struct index_row *row)
{
    const struct catalog *k =
        original_is_mine(c, row) ? filelist_loaded(c->files, row->group) : NULL;
    const struct catalog_file *f =
        k != NULL ? catalog_named(k, row->name) : NULL;

    for (; f != NULL; f = catalog_next_named(f)) {
        const struct listing l = catalog_listing(f);

        if (f->publisher != NULL && !catalog_is_older(k, &l) &&
            original_behind(c, &l) == row) {
            break;
        }
    }
    return f;
}

bool original_may_be_replaced(struct core *c, const struct index_row *row)
{
    const struct catalog *k = filelist_loaded(c->files, row->group);
    const struct catalog_file *f =
        k != NULL ? catalog_named(k, row->name) : NULL;

    while (f != NULL && strcmp(f->by, row->by) != 0) {
        f = catalog_next_named(f);
    }
    return f != NULL || row->wish == INDEX_NEWEST ||
           !filelist_is_current(c->files, row->group);
}

/* The tracker counts only the copies of the newest version. Other members may
 * hold earlier ones, so the version history is consulted too. */
bool original_has_no_copy(struct core *c, const struct index_row *row)
{
    struct profiledb *db = profile_db(c->profile);
    const struct group *g = group_find(c, row->group);
    const struct catalog *k = filelist_loaded(c->files, row->group);
    const struct catalog_file *f;
    struct listing l;

    indexrow_listing(row, &l);
    f = k != NULL ? catalog_get(k, l.hash) : NULL;
    return g != NULL && f != NULL &&
           filelist_is_current(c->files, row->group) &&
           f->copies.online + f->copies.off + f->leechers <= row->is_offered &&
           (group_roster(g)->member_count == 1 ||
            versions_get(db, &l, row->hash, &(struct version){0}) != 0) &&
           copy_traffic(row).up == 0 && trash_size(db, row->directory) == 0;
}

char *original_name_version(const char *hash, const char *computer)
{
    return computer != NULL
               ? mem_printf(_("%.8s, from %s"), hash, computer)
               : mem_printf(_("%.8s, from another computer of yours"), hash);
}

char *original_describe_behind(const char *hash, const char *computer)
{
    char *version = original_name_version(hash, computer);
    char *text = mem_printf(_("this computer is behind version %s; 'get' "
                              "takes that, 'share --replace' undoes it"),
                            version);

    free(version);
    return text;
}

/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/pending/pending_older.h"

#include <stdlib.h>
#include <string.h>

#include "engine/group/history/group.h"
#include "engine/local/index/index.h"
#include "engine/sync/pending/pending_store.h"
#include "engine/sync/transfer/filelist.h"
#include "engine/sync/transfer/transfer_row.h"
#include "engine/sync/transfer/transfer_view.h"
#include "engine/sync/pending/original.h"
#include "msgq/status.h"
#include "util/intl.h"
#include "util/mem.h"
#include "wire/manifest.h"

static struct index_row *next_version(const struct pending_item *o,
                                      const struct index_row *row)
{
    return o->by != NULL ? index_version(o->all->core->index, o->group_id,
                                         o->by, o->name, row)
                         : NULL;
}

bool pending_is_at_target(const struct pending_item *o,
                          const struct index_row *row)
{
    return strcmp(row->directory, o->target->directory) == 0 &&
           (o->file_name == NULL || strcmp(row->file_name, o->file_name) == 0);
}

bool pending_updates_original(const struct pending_item *o,
                              const struct index_row *row)
{
    return o->updates_original && original_is_mine(o->all->core, row) &&
           !row->is_away && row->serial < o->serial;
}

static int preference(const struct pending_item *o, const struct index_row *row)
{
    return pending_updates_original(o, row) ? 2 : !row->is_original;
}

struct index_row *pending_older(const struct pending_item *o)
{
    struct index_row *row = NULL, *best = NULL;

    while ((row = next_version(o, row)) != NULL) {
        if (memcmp(row->hash, o->hash, INDEX_HASH) != 0 &&
            (pending_is_at_target(o, row) ||
             (o->is_usual && !o->is_pinned && !o->is_anew &&
              (o->updates_original || !original_is_mine(o->all->core, row)))) &&
            (best == NULL || (preference(o, row) != preference(o, best)
                                  ? preference(o, row) > preference(o, best)
                                  : row->serial > best->serial))) {
            best = row;
        }
    }
    return best != NULL && (!o->is_pinned || best->serial < o->serial) ? best
                                                                       : NULL;
}

static int refuse_other_signer(struct pending_item *o, const struct group *g)
{
    struct pending_attempt *a = o->attempt;
    struct core *c = o->all->core;
    const char *group = group_name(g);
    char *label = transfer_row_label(c, filelist_loaded(c->files, group), group,
                                     &a->listing, a->publisher);
    char *item = status_operand(label, a->listing.hash);
    char *place = mem_printf(_("from-%s/"), a->publisher);
    char *get = status_command("get", group, item, place, NULL);

    err_set(&a->err, P2P_EVERIFY,
            _("the new version of %s is signed by %s, not by who shared it, "
              "and so does not change your copy. To download it to another "
              "path: p2ptui %s"),
            o->name, a->publisher, get);
    free(get);
    free(place);
    free(item);
    free(label);
    return P2P_EVERIFY;
}

int pending_older_check(struct pending_item *o, const struct transfer *older,
                        const struct group *g)
{
    struct pending_attempt *a = o->attempt;
    const struct manifest *old = transfer_manifest(older);
    const struct index_row *row;

    if (!listing_is_by_author(&a->listing, group_roster(g))) {
        return refuse_other_signer(o, g);
    }
    if (listing_is_by_author(transfer_listing(older), group_roster(g)) &&
        transfer_listing(older)->serial >= a->listing.serial) {
        return err_set(&a->err, P2P_EVERIFY,
                       _("your copy of %s is newer than what the tracker "
                         "lists, and stays"),
                       o->name);
    }
    row = transfer_row(older);
    if ((old->has_hidden && !row->lacks_consent) || row->is_original) {
        o->is_usual = false; /* dotfiles were accepted for this copy */
        o->takes_hidden = true;
    }
    return 0;
}

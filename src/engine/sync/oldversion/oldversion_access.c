/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/oldversion/oldversion_access.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/group/catalog/catalog.h"
#include "engine/group/history/group.h"
#include "engine/local/index/index.h"
#include "engine/local/index/metarow.h"
#include "engine/local/profile/profile.h"
#include "engine/local/store/serials.h"
#include "engine/sync/transfer/filelist.h"
#include "util/mem.h"

/* Key in the table meta. The value is the highest withheld serial. */
#define WITHHELD_KEY "withheld %s/%s/%s" /* group id, by, name */

bool oldversion_access_is_withheld(struct core *c, const struct listing *l)
{
    char *serial =
        metarow_get(profile_db(c->profile),
                    mem_printf(WITHHELD_KEY, l->group, l->by, l->name));
    const bool is = serial != NULL && strtoull(serial, NULL, 10) >= l->serial;

    free(serial);
    return is;
}

void oldversion_access_withhold(struct core *c, const struct listing *l)
{
    char *serial = mem_printf("%" PRIu64, l->serial);

    if (!oldversion_access_is_withheld(c, l)) {
        metarow_set(profile_db(c->profile),
                    mem_printf(WITHHELD_KEY, l->group, l->by, l->name), serial);
    }
    free(serial);
}

void oldversion_access_note_withdrawal(struct core *c, const char *group,
                                       const char *hash)
{
    const struct catalog *k = filelist_loaded(c->files, group);
    const struct catalog_file *f = k != NULL ? catalog_get(k, hash) : NULL;

    if (f != NULL) {
        const struct listing l = catalog_listing(f);
        const struct index_row *row = index_main(c->index, &l, INDEX_ANY_KIND);

        if (row != NULL &&
            (row->serial < l.serial || row->state == INDEX_INCOMPLETE)) {
            oldversion_access_withhold(c, &l);
        }
    }
}

static bool is_current(const struct catalog_file *f)
{
    return f->publisher != NULL && !catalog_file_is_older(f);
}

const struct catalog_file *oldversion_access_listed(const struct catalog *k,
                                                    const char *by,
                                                    const char *name)
{
    const struct catalog_file *f = k != NULL ? catalog_named(k, name) : NULL;
    const struct catalog_file *best = NULL;

    for (; f != NULL; f = catalog_next_named(f)) {
        if (f->check == CATALOG_SIGNED && strcmp(f->by, by) == 0 &&
            (best == NULL ||
             (is_current(f) != is_current(best) ? is_current(f)
                                                : f->serial > best->serial))) {
            best = f;
        }
    }
    return best;
}

static bool is_stopped(struct core *c, const struct index_row *row)
{
    struct listing l;

    indexrow_listing(row, &l);
    return row->is_paused && (row->state == INDEX_INCOMPLETE
                                  ? oldversion_access_is_withheld(c, &l)
                                  : !row->is_retired);
}

const struct index_row *oldversion_access_row(struct core *c,
                                              const struct group *g,
                                              const char *by, const char *name)
{
    const struct index_row *row = NULL, *best = NULL;

    while ((row = index_version(c->index, group_roster(g)->group, by, name,
                                row)) != NULL) {
        if (best == NULL || row->serial > best->serial) {
            best = row;
        }
    }
    return best != NULL && best->wish != INDEX_NOT_WANTED &&
                   !is_stopped(c, best)
               ? best
               : NULL;
}

bool oldversion_access_is_author(const struct group *g, const char *by,
                                 const char *key)
{
    const struct roster_member *m = roster_find_key(group_roster(g), key);

    return m != NULL && m->role >= ROSTER_MEMBER && strcmp(m->card.id, by) == 0;
}

/* Whether a later version than `f` is known to be withdrawn. A tracker that was
 * restored from a backup may list an earlier version again. */
static bool is_withdrawn(const struct catalog *k, const struct catalog_file *f)
{
    struct listing last = catalog_listing(f);

    if (catalog_is_older(k, &last)) {
        last.serial = serials_newest(catalog_seen(k), &last);
    }
    return last.serial > f->serial &&
           serials_is_withdrawn(catalog_seen(k), &last);
}

bool oldversion_access_find(struct core *c, const struct group *g,
                            const struct oldversion_msg_query *q,
                            struct oldversion_access *out)
{
    const struct index_row *row =
        g != NULL ? oldversion_access_row(c, g, q->by, q->name) : NULL;
    const struct catalog_file *f =
        row != NULL
            ? oldversion_access_listed(
                  filelist_catalog(c->files, group_name(g)), q->by, q->name)
            : NULL;
    struct oldversion_msg_query opening;

    if (f == NULL ||
        is_withdrawn(filelist_catalog(c->files, group_name(g)), f)) {
        return false;
    }
    *out = (struct oldversion_access){.row = row, .listed = catalog_listing(f)};
    opening = oldversion_msg_query_of(OLDVERSION_MSG_OPEN, &out->listed);
    out->is_listed_version =
        q->kind == OLDVERSION_MSG_OPEN &&
        memcmp(q->version, opening.version, sizeof q->version) == 0;
    /* Members get only the version that the author has signed. Any member could
     * sign a listing whose manifest has the Merkle root of a removed file. */
    out->is_for_members = out->is_listed_version && is_current(f) &&
                          listing_is_by_author(&out->listed, group_roster(g)) &&
                          (!row->is_paused || row->is_retired);
    return true;
}

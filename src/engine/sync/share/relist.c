/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/share/relist.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/group/catalog/catalog.h"
#include "engine/group/history/group.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/local/store/serials.h"
#include "engine/sync/oldversion/oldversion_access.h"
#include "engine/sync/share/publication.h"
#include "engine/sync/transfer/filelist.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "engine/sync/transfer/transfer_row.h"
#include "util/err.h"
#include "util/mem.h"
#include "util/text.h"
#include "wire/manifest.h"

struct relist {
    struct core *core;
    char *group;
    const struct oldversion_msg_query *query;
    size_t cursor;
    struct listing listing;    /* the one being restored */
    struct manifest *manifest; /* of `listing` */
    void (*then)(void *arg);
    void *arg;
};

static bool is_asked(const struct oldversion_msg_query *q,
                     const struct index_row *row)
{
    return strcmp(row->by, q->by) == 0 &&
           (strcmp(q->name, OLDVERSION_MSG_FOLDERS) == 0
                ? row->is_directory
                : strcmp(row->name, q->name) == 0);
}

/* Whether the item is missing from the group's list, and is not known here to
 * be withdrawn. */
static bool is_lost(struct core *c, const struct index_row *row)
{
    const struct catalog *k = filelist_catalog(c->files, row->group);
    const struct catalog_file *f;
    struct listing last;

    if (k == NULL) {
        return false;
    }
    f = catalog_named(k, row->name);
    while (f != NULL && strcmp(f->by, row->by) != 0) {
        f = catalog_next_named(f);
    }
    indexrow_listing(row, &last);
    if (catalog_is_older(k, &last)) {
        last.serial = serials_newest(catalog_seen(k), &last);
    }
    return f == NULL && (!row->is_withdrawn || row->wish == INDEX_NEWEST) &&
           !serials_is_withdrawn(catalog_seen(k), &last) &&
           !oldversion_access_is_withheld(c, &last);
}

static const struct manifest *manifest_of(void *relist)
{
    return ((struct relist *)relist)->manifest;
}

static void next(void *relist, int code, const char *text);

/* Start restoring the listing of `row`; returns false if the row is skipped or
 * publishing cannot start. The row itself is not changed: if it holds a
 * replaced version, that is listed again, but seeding does not resume. */
static bool restore(struct relist *r, const struct index_row *row)
{
    static const struct publication_ops ops = {.manifest = manifest_of,
                                               .on_done = next};
    struct core *c = r->core;
    const struct group *g = group_find(c, r->group);
    struct listing l;

    if (!is_asked(r->query, row) ||
        row != oldversion_access_row(c, g, row->by, row->name) ||
        !is_lost(c, row) || !transfer_row_listing(c, row, &l) ||
        !listing_is_signed(&l)) {
        return false;
    }
    if (listing_state(&l, group_roster(g)) != LISTING_COUNTS) {
        if (!row->is_original &&
            text_equal(row->by, profile_user_id(c->profile))) {
            /* A thief of the user's old key may have made this version, so the
             * new key must not vouch for it. */
            return false;
        }
        l.entries = group_roster(g)->count;
        listing_sign(&l, profile_key(c->profile));
    }
    r->listing = l;
    manifest_free(r->manifest);
    r->manifest = transfer_read_manifest(c, row);
    return publication_start(c, PUBLICATION_RESTORE, r->group, &l, &ops, r,
                             &(struct err){0}) != NULL;
}

/* Go on to the next row. Errors are not reported: the author sees the outcome
 * in the file list. */
static void next(void *relist, int code, const char *text)
{
    struct relist *r = relist;
    const struct index_row *row;

    (void)text;
    if (code == P2P_EVERIFY) { /* the tracker remembers a withdrawal */
        oldversion_access_withhold(r->core, &r->listing);
    }
    while (publication_check(r->core, r->group, NULL) == 0 &&
           (row = index_next(r->core->index, r->group, &r->cursor)) != NULL) {
        if (restore(r, row)) {
            return;
        }
    }
    r->then(r->arg);
    manifest_free(r->manifest);
    free(r->group);
    free(r);
}

void relist_start(struct core *c, const struct group *g,
                  const struct oldversion_msg_query *q, void (*then)(void *arg),
                  void *arg)
{
    const struct relist r = {.core = c,
                             .group = mem_strdup(group_name(g)),
                             .query = q,
                             .then = then,
                             .arg = arg};

    next(mem_dup(&r, sizeof r), 0, NULL);
}

/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/upgrade/oldbitrot.h"

#include "engine/core/state/core.h"
#include "engine/local/index/bitrot.h"
#include "engine/local/index/index.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/profile/profile.h"
#include "engine/local/store/choice.h"
#include "engine/local/store/item.h"
#include "engine/local/store/storage_stamp.h"
#include "engine/sync/transfer/transfer_heal.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "util/err.h"
#include "wire/manifest.h"

enum {
    CLOCK_SLACK_S = 60, /* between a ctime and a serial, the tracker's time */
    NS_PER_S = 1000000000,
};

static const char done[] = "old decay recorded"; /* in the table meta */

/* Those that nobody has written to since their version was published. */
static bool record_files(struct profiledb *db, const struct item_record *r)
{
    bool has_any = false;

    for (size_t i = 0; i < r->manifest->file_count; i++) {
        const struct manifest_file *f = &r->manifest->files[i];
        const struct storage_stamp *s = &r->stamps[i];

        if (!choice_is_whole(f, r->good) && s->size == f->size &&
            (!f->has_mtime || f->mtime == s->mtime_ns / NS_PER_S) &&
            s->ctime_ns != 0 &&
            s->ctime_ns / NS_PER_S + CLOCK_SLACK_S <
                (int64_t)r->listing.serial) {
            bitrot_note_file(db, f->root, INDEX_STAMP_OF(s), true);
            has_any = true;
        }
    }
    return has_any;
}

void oldbitrot_record(struct core *c)
{
    struct profiledb *db = profile_db(c->profile);
    struct index_row *row;
    size_t cursor = 0;

    if (profiledb_get(db, PROFILEDB_META, done, sizeof done - 1, NULL, NULL) ==
        0) {
        return;
    }
    while ((row = index_next(c->index, NULL, &cursor)) != NULL) {
        struct item_record *r = NULL;
        struct transfer *t;

        if (row->is_original && (row->is_directory || row->needs_details) &&
            item_load(db, row->key, &r, &(struct err){0}) == 0 &&
            r->stamps != NULL && r->good != NULL && record_files(db, r) &&
            (t = transfer_of(c, row)) != NULL) {
            transfer_confirm(t, 0); /* its check records the roots */
        }
        item_record_free(r);
    }
    profiledb_put(db, PROFILEDB_META, done, sizeof done - 1, "", 0);
}

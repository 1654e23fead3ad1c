/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/transfer/transfer_secondary.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/diary/receipt.h"
#include "engine/core/state/core.h"
#include "engine/core/state/task.h"
#include "engine/local/disk/disk.h"
#include "engine/local/disk/filecache.h"
#include "engine/local/index/index.h"
#include "engine/local/index/kept.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/index/roles.h"
#include "engine/local/profile/profile.h"
#include "engine/local/store/content.h"
#include "engine/local/store/item.h"
#include "engine/local/store/item_base.h"
#include "engine/local/store/place.h"
#include "engine/local/store/storage_files.h"
#include "engine/local/update/base.h"
#include "engine/local/update/fill.h"
#include "engine/local/update/leftovers.h"
#include "engine/local/update/plan.h"
#include "engine/sync/transfer/transfer_choice.h"
#include "engine/sync/transfer/transfer_receipt.h"
#include "engine/sync/transfer/transfer_stage.h"
#include "engine/sync/transfer/transfer_view.h"
#include "engine/sync/transfer/transfer_wait.h"
#include "util/bitfield.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/hex.h"
#include "util/intl.h"
#include "util/mem.h"

/* ---- Beside other copies ------------------------------------------------ */

void transfer_secondary_end_waits(struct transfer *t)
{
    char *why = transfer_stopped_text(t);

    transfer_refuse_waiters(t, GOAL_COMPLETE, P2P_ECANCELED, why);
    free(why);
}

/* Whether this computer has another copy of its version. */
static bool has_twin(const struct transfer *t)
{
    const struct index_row *row = NULL;

    do {
        row = index_with_hash(t->core->index, t->hash, row);
    } while (row != NULL && (row == t->row || row->pending != NULL ||
                             transfer_is_going(row->transfer)));
    return row != NULL;
}

static uint64_t count_missing(const struct transfer *t)
{
    const struct choice_sum sum = transfer_sum(t);

    return sum.bytes - sum.bytes_here;
}

bool transfer_secondary_goes_first(const struct transfer *t)
{
    const struct index_row *rival = index_get(t->core->index, t->hash);

    if (rival == NULL || rival->transfer == NULL ||
        !transfer_is_awaited(t, GOAL_COMPLETE)) {
        return false;
    }
    return count_missing(t) < count_missing(rival->transfer) / 2;
}

void transfer_secondary_opened(struct transfer *t)
{
    struct item_record *r = t->record;
    const struct index_row *rival = index_get(t->core->index, t->hash);

    r->becomes_main = false;
    t->to_fill =
        t->row->role == INDEX_FURTHER && (has_twin(t) || r->mode == ITEM_REPAIR)
            ? 0
            : BITFIELD_NONE;
    if (t->to_fill == 0 && t->origin != FILEJOB_DISK && rival != NULL &&
        rival->state == INDEX_INCOMPLETE && !rival->is_paused &&
        !transfer_secondary_goes_first(t)) {
        core_notice(t->core, NOTICE_WARNING, r->group, r->name,
                    _("%s must first finish in %s, where its download began, "
                      "and is then copied to %s"),
                    r->name, rival->directory, r->directory);
    }
}

/* ---- The version -------------------------------------------------------- */

struct identification {
    struct transfer *transfer;
    struct profiledb *db;
    struct item_record *hint, *found;
    void (*then)(struct transfer *t);
};

static void identify_work(void *arg)
{
    struct identification *k = arg;

    k->found = base_identify(k->db, k->hint);
}

static void identify_drop(void *arg)
{
    struct identification *k = arg;

    item_record_free(k->hint);
    item_record_free(k->found);
    free(k);
}

/* Switch the transfer to the record `r`, which it takes over if this returns
 * true. The previous version becomes the base, so that the history keeps it. */
static bool take_version(struct transfer *t, struct item_record *r)
{
    struct profiledb *db = profile_db(t->core->profile);
    const struct index_key key = item_key(r);

    if (!item_exists(db, t->row->key) ||
        index_find(t->core->index, &key) != NULL ||
        item_begin(db, t->record, r, NULL) < 0) {
        return false;
    }
    transfer_refuse_all(
        t, P2P_EBUSY, _("another disk is mounted at its path now; try again"));
    transfer_deactivate(t->core, t->row);
    index_set_offered(t->core->index, t->row, false);
    transfer_tell_key(t, key);
    item_record_free(t->record);
    t->record = r;
    memcpy(t->hash, key.hash, sizeof t->hash);
    hex_encode(t->hash, sizeof t->hash, t->hex);
    receipt_free(t->receipt);
    transfer_receipt_open(t);
    bitfield_free(t->more);
    t->more = NULL;
    return true;
}

static void identify_done(void *arg)
{
    struct identification *k = arg;
    struct transfer *t = k->transfer;

    t->jobs--;
    if (k->found != NULL && !transfer_is_going(t) &&
        take_version(t, k->found)) {
        k->found = NULL;
    }
    k->then(t);
    identify_drop(k);
}

void transfer_secondary_identify(struct transfer *t,
                                 void (*then)(struct transfer *t))
{
    const struct identification k = {t, profile_db(t->core->profile),
                                     item_record_copy(t->record), NULL, then};

    k.hint->role = INDEX_FURTHER;
    k.hint->is_paused = false;
    t->jobs++;
    disk_submit(t->core->port, &(struct disk_job){.work = identify_work,
                                                  .done = identify_done,
                                                  .drop = identify_drop,
                                                  .arg = mem_dup(&k, sizeof k),
                                                  .class = DISK_NORMAL});
}

/* ---- Filling ------------------------------------------------------------ */

struct filling {
    struct transfer *transfer;
    transfer_filled_cb on_end;
    struct content *content;
    struct item_record record; /* a shallow copy of the transfer's record */
    struct bitfield *filled;
    uint32_t next;
    int result; /* of fill_some() */
    struct err err;
};

/* If the disk is full, the temporary files are deleted to free the space again,
 * unless the stored plan of an update needs them. */
static void fill_work(void *arg)
{
    struct filling *f = arg;
    struct storage *s = content_storage(f->content);
    struct profiledb *db = content_db(f->content);

    f->result = fill_some(f->content, &f->next, f->filled, &f->err);
    if (f->result < 0) {
        filecache_forget(s);
    }
    if (err_is_no_room(f->result) && plan_resume(db, &f->record, NULL) == 0) {
        const int dir = storage_open_directory(s, NULL);

        (void)leftovers_clear(db, &f->record, dir, NULL, NULL);
        fd_close(dir);
    }
}

static void fill_drop(void *arg)
{
    struct filling *f = arg;

    content_unref(f->content);
    bitfield_free(f->filled);
    free(f);
}

static void take_pieces(struct transfer *t, const struct bitfield *filled)
{
    for (uint32_t i = bitfield_next_set(filled, 0); i != BITFIELD_NONE;
         i = bitfield_next_set(filled, i + 1)) {
        const uint32_t length = manifest_piece_size(t->record->manifest, i);

        (void)bitfield_set(content_verified(t->content), i);
        transfer_receipt_given(t, i, NULL, length);
    }
    transfer_update_row(t);
    core_stir(t->core);
}

static void fill_done(void *arg)
{
    struct filling *f = arg;
    struct transfer *t = f->transfer;

    t->jobs--;
    t->to_fill = f->next;
    if (f->result < 0 && !transfer_is_going(t)) {
        f->err.code = f->result;
        f->on_end(t, &f->err);
    } else if (f->result >= 0 && !t->core->is_stopping) {
        take_pieces(t, f->filled);
        if (f->result > 0) {
            f->on_end(t, NULL);
        } else {
            transfer_touch(t);
        }
    } else {
        transfer_touch(t);
    }
    fill_drop(f);
}

void transfer_secondary_fill(struct transfer *t, transfer_filled_cb on_end)
{
    const struct filling f = {
        .transfer = t,
        .on_end = on_end,
        .content = content_ref(t->content),
        .record = *t->record,
        .filled = bitfield_new(t->record->manifest->piece_count),
        .next = t->to_fill};

    t->jobs++;
    disk_submit(t->core->port, &(struct disk_job){.work = fill_work,
                                                  .done = fill_done,
                                                  .drop = fill_drop,
                                                  .arg = mem_dup(&f, sizeof f),
                                                  .class = DISK_BULK});
}

/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/transfer/transfer_receipt.h"

#include <stdlib.h>

#include "engine/core/diary/diary.h"
#include "engine/core/diary/receipt.h"
#include "engine/core/diary/updatenews.h"
#include "engine/core/state/core.h"
#include "engine/local/index/index.h"
#include "engine/local/index/kept.h"
#include "engine/local/index/pack.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/profile/profile.h"
#include "engine/local/store/content.h"
#include "engine/local/store/item.h"
#include "engine/local/store/storage.h"
#include "engine/local/update/storage_update.h"
#include "engine/local/trash/trash.h"
#include "engine/sync/transfer/filelist.h"
#include "engine/sync/transfer/transfer_row.h"
#include "engine/sync/transfer/transfer_stage.h"
#include "engine/sync/transfer/transfer_wait.h"
#include "msgq/status.h"
#include "net/loop.h"
#include "util/bitfield.h"
#include "util/buf.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "util/units.h"

void transfer_receipt_open(struct transfer *t)
{
    uint8_t *kept = NULL;
    size_t size = 0;

    if (t->origin == FILEJOB_DISK &&
        profiledb_get(profile_db(t->core->profile), PROFILEDB_RECEIPTS,
                      t->record->copy, INDEX_HASH, &kept,
                      &size) == P2P_EVERIFY) {
        profiledb_report(profile_db(t->core->profile),
                         _("The record of who sent %s in group %s was damaged, "
                           "and is dropped"),
                         t->record->name, t->record->group);
        profiledb_delete(profile_db(t->core->profile), PROFILEDB_RECEIPTS,
                         t->record->copy, INDEX_HASH);
    }
    t->receipt = receipt_new(t->record->manifest->piece_count, kept, size);
    free(kept);
}

void transfer_receipt_save(struct transfer *t)
{
    struct buf value;

    /* A new item is stored by its opening, which then calls again. */
    if (t->receipt_due_ms != 0 && !transfer_is_in(t, STAGE_OPENING) &&
        !transfer_is_in(t, STAGE_FORGETTING)) {
        t->receipt_due_ms = 0;
        buf_init(&value, PACK_MAX);
        receipt_pack(t->receipt, &value);
        item_save_receipt(profile_db(t->core->profile), t->row->key,
                          buf_head(&value), buf_length(&value));
        buf_close(&value);
    }
}

static void changed(struct transfer *t)
{
    int64_t now = loop_now_ms(t->core->loop);

    if (t->receipt_due_ms == 0) {
        t->receipt_due_ms = now + TRANSFER_RECEIPT_MS;
    } else if (now >= t->receipt_due_ms) {
        transfer_receipt_save(t);
    }
}

/* All that an update has before its first piece, of `first` bytes, lies in
 * unchanged files. */
static void note_unchanged(struct transfer *t, uint32_t first)
{
    if (storage_has_base(content_storage(t->content)) &&
        receipt_is_blank(t->receipt)) {
        const uint64_t here = transfer_sum(t).bytes_here;

        receipt_reuse(t->receipt, here > first ? here - first : 0);
    }
}

static void tell_changes(const struct transfer *t)
{
    const struct item_record *r = t->record;
    struct updatenews n = {.stage = UPDATE_APPLIED,
                           .group = r->group,
                           .publisher = r->publisher,
                           .listing = &r->listing};

    if (r->manifest->is_directory &&
        storage_update_changes(content_storage(t->content), &n.changes)) {
        char *label = transfer_row_label(
            t->core, filelist_loaded(t->core->files, r->group), r->group,
            &r->listing, r->publisher);

        n.label = label;
        updatenews_tell(t->core, &n);
        free(label);
    }
}

/* statusremoval.c adds the counts up, and writes the message. */
static void note_removed(const struct transfer *t, unsigned count)
{
    const struct item_record *r = t->record;
    char *key = mem_join(r->listing.by, r->name);

    diary_keep_note(t->core->diary,
                    (struct status_entry){.kind = STATUS_FILES_REMOVED,
                                          .key = key,
                                          .group = r->group,
                                          .name = r->name,
                                          .cause = UPDATENEWS_REMOVED,
                                          .count = count});
    free(key);
}

void transfer_receipt_tell_removed(const struct transfer *t)
{
    const struct item_record *r = t->record;
    const unsigned count = storage_update_removed(content_storage(t->content));
    const char *advice = "";
    char date[UNITS_TEXT], *name, *fate;

    if (count == 0) {
        return;
    }
    if (!r->is_original &&
        kept_choice(profile_db(t->core->profile), r->copy) != KEEP_ON) {
        advice = _(" With --keep, files stay when their author deletes them.");
        if (!transfer_has_command(t)) {
            note_removed(t, count);
        }
    }
    name = spelling_shown(r->name);
    fate = trash_keeps_nothing()
               ? mem_strdup(_("The trash is turned off."))
               : mem_printf(
                     ngettext("'restore' gets it from the trash until %s.",
                              "'restore' gets them from the trash until %s.",
                              count),
                     units_date(trash_next_expiry(), date));
    core_notice(t->core, NOTICE_WARNING, r->group, r->name,
                ngettext("The update removed %u file from %s. %s%s",
                         "The update removed %u files from %s. %s%s", count),
                count, name, fate, advice);
    free(fate);
    free(name);
}

void transfer_receipt_finish(struct transfer *t)
{
    struct row_transfer row = {0};

    note_unchanged(t, 0);
    receipt_finish(t->receipt, clock_wall());
    changed(t);
    transfer_receipt_save(t);
    if (t->row->role == INDEX_FURTHER &&
        index_get(t->core->index, t->hash) != NULL) {
        return; /* its version is no news */
    }
    tell_changes(t);
    receipt_fill_row(t->receipt, &row);
    diary_add(t->core->diary,
              (struct lately_news){.kind = LATELY_DONE,
                                   .group = t->record->group,
                                   .name = t->record->name,
                                   .detail = row.givers,
                                   .bytes = transfer_sum(t).bytes,
                                   .is_part = t->row->is_partial,
                                   .took_ms = row.took_ms});
    free(row.givers);
    free(row.last_holder);
    free(row.left_out_summary);
}

void transfer_receipt_set_report(struct transfer *t,
                                 const struct receipt_report *report)
{
    receipt_set_report(t->receipt, report);
    changed(t);
    transfer_receipt_save(t);
}

const struct receipt_report *transfer_receipt_report(const struct transfer *t)
{
    return receipt_report(t->receipt);
}

static void note_taker(struct transfer *t, const struct swarm_tally *y)
{
    diary_add(
        t->core->diary,
        (struct lately_news){
            .kind = LATELY_TOOK,
            .user = y->user,
            .group = t->record->group,
            .name = t->record->name,
            .bytes = y->total_up,
            .is_part = !y->has_all && y->total_up < t->record->manifest->size,
        });
}

/* Perhaps nothing follows; but a member can come and go faster than we write.
 */
static void save_early(struct transfer *t)
{
    int64_t now = loop_now_ms(t->core->loop);

    if (now >= t->receipt_rest_ms) {
        t->receipt_rest_ms = now + TRANSFER_RECEIPT_MS;
        transfer_receipt_save(t);
    }
}

void transfer_receipt_tally(void *transfer, const struct swarm_tally *y)
{
    struct transfer *t = transfer;

    diary_count(t->core->diary, y);
    if (y->is_last && y->total_up > 0) {
        note_taker(t, y);
    }
    if (t->record->complete) {
        return;
    }
    if (y->down > 0) {
        receipt_loading(t->receipt, loop_now_ms(t->core->loop), y->ms);
    }
    if (y->has_all) {
        receipt_holder(t->receipt, y->user, clock_wall());
    }
    changed(t);
    if (y->is_last && t->content != NULL &&
        !bitfield_is_full(content_verified(t->content))) {
        save_early(t);
    }
}

void transfer_receipt_given(void *transfer, uint32_t piece, const char *user,
                            uint32_t reused)
{
    struct transfer *t = transfer;
    uint64_t offset;
    uint32_t length;

    manifest_piece(t->record->manifest, piece, &offset, &length);
    note_unchanged(t, length);
    receipt_reuse(t->receipt, reused);
    receipt_piece(t->receipt, piece, length - reused, user);
    if (reused < length) {
        t->core->pool->piece_ms = loop_now_ms(t->core->loop);
    }
    changed(t);
}

void transfer_receipt_fill_pieces(struct core *c, const struct index_row *row,
                                  struct event_pieces *p)
{
    uint8_t *kept = NULL;
    size_t size = 0;

    if (row->transfer != NULL) {
        receipt_fill_pieces(row->transfer->receipt, p);
    } else if (profiledb_get(profile_db(c->profile), PROFILEDB_RECEIPTS,
                             row->key.copy, INDEX_HASH, &kept, &size) == 0) {
        struct receipt *r = receipt_new(row->piece_count, kept, size);

        receipt_fill_pieces(r, p);
        receipt_free(r);
    }
    free(kept);
}

static void fill(const struct transfer *t, struct rows *rows)
{
    rows_init(rows, ROWS_PIECES);
    for (uint32_t i = 0; i < t->record->manifest->piece_count; i++) {
        struct row_piece *row = rows_add(rows);

        row->piece = i;
        row->is_here = t->content != NULL &&
                       bitfield_test(content_verified(t->content), i);
        row->giver =
            row->is_here ? mem_strdup(receipt_giver(t->receipt, i)) : NULL;
    }
}

static void reply_pieces(struct transfer *t, uint64_t request)
{
    struct rows rows;

    fill(t, &rows);
    core_reply_rows(t->core, request, &rows);
}

void transfer_receipt_reply(struct transfer *t, uint64_t request)
{
    transfer_when_settled(t, request, reply_pieces);
}

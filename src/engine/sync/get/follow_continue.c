/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/get/follow_continue.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/task.h"
#include "engine/group/history/group.h"
#include "engine/local/disk/disk.h"
#include "engine/local/disk/xattr_tag.h"
#include "engine/local/index/index.h"
#include "engine/local/index/kept.h"
#include "engine/local/index/pack.h"
#include "engine/local/profile/profile.h"
#include "engine/local/store/item.h"
#include "engine/local/store/item_base.h"
#include "engine/local/store/itemrow.h"
#include "engine/local/update/plan.h"
#include "engine/local/update/versions.h"
#include "engine/sync/follow/follow_rule.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/lookup/inquiry.h"
#include "engine/sync/oldversion/continuation.h"
#include "engine/sync/placement/removed_items.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "engine/sync/transfer/transfer_view.h"
#include "util/buf.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"
#include "wire/manifest.h"

struct handover {
    struct follows *all;
    struct core *core;
    struct profiledb *db;
    struct listing successor, orphan;
    char publisher[CARD_NAME_SIZE];
    uint8_t copy[INDEX_HASH];   /* key of the orphan's copy */
    struct item_record *record; /* that copy, converted to the successor */
    /* The locks of that path under the old and the new author. */
    struct copylock old_lock, new_lock;
    struct err err;
    follow_continue_cb cb;
    /* The successor is marked as declined, so that no rule downloads it during
     * the handover. */
    bool holds_successor;
};

static void decline(const struct handover *h, const struct listing *l, bool is)
{
    removed_items_set(h->core, l->group, l->by, l->name, is);
}

/* Store the orphan's base as a paused, outdated record of the successor. An
 * unfinished first download has no base, so nothing is converted. Worker. */
static void convert(void *task)
{
    struct handover *h = ((struct follow_task *)task)->handover;
    struct item_record *old, *r;
    struct buf steps;

    if (item_base_load(h->db, h->copy, &old) < 0) {
        return;
    }
    r = old->complete ? item_record_copy(old) : NULL;
    buf_init(&steps, PACK_MAX);
    if (r != NULL && plan_resume(h->db, old, &h->err) == 0 &&
        plan_load_done(h->db, old, &steps, &h->err) == 0) {
        memcpy(r->listing.by, h->successor.by, sizeof r->listing.by);
        memcpy(r->publisher, h->publisher, sizeof r->publisher);
        r->listing.signature[0] = '\0';
        if (r->listing.serial >= h->successor.serial) {
            r->listing.serial = h->successor.serial - 1;
        }
        r->role = INDEX_MAIN;
        r->is_paused = r->is_withdrawn = r->is_retired = true;
        item_set_key(r);
        item_base_drop(h->db, r);
        plan_save_done(h->db, r, &steps);
        versions_inherit(h->db, &old->listing, &r->listing);
        if (item_save(h->db, r, &h->err) == 0) {
            const enum keep_choice before = kept_choice(h->db, h->copy);

            kept_move(h->db, h->copy, r->copy);
            if (before == KEEP_ON) { /* trashed files keep the old key */
                kept_set_choice(h->db, h->copy, KEEP_ON);
            }
            item_base_drop(h->db, old);
            h->record = item_record_copy(r);
        }
    }
    buf_close(&steps);
    item_record_free(r);
    item_record_free(old);
}

static void release_successor(struct handover *h)
{
    if (h->holds_successor) {
        decline(h, &h->successor, false);
        h->holds_successor = false;
    }
}

static void unlock(struct handover *h)
{
    local_copies_unlock(&h->new_lock);
    local_copies_unlock(&h->old_lock);
}

static void on_converted(void *task)
{
    struct follow_task *p = task;
    struct handover *h = p->handover;
    struct index_row row;

    if (h->record != NULL) {
        itemrow_of(h->record, &row);
        local_copies_add_outdated(h->core, &row);
    }
    unlock(h);
    release_successor(h);
    if (task_resume(&p->task, h->err.code, h->err.text)) {
        h->cb(p, &h->orphan);
    }
}

/* Start forgetting the item's main download, and drop the item and its pending
 * download from every rule. Returns false once the item has no such
 * download. */
static bool forget_download(struct handover *h, const struct listing *l)
{
    struct index_row *row = index_main(h->core->index, l, INDEX_DOWNLOAD);
    struct follow_rule *r;

    TAILQ_FOREACH(r, &h->all->rules, link)
    {
        struct follow_item *i = follow_rule_item(r, l->by, l->name, false);

        if (i != NULL &&
            rule_terms_cover(&r->terms, l->group, l->by, l->name)) {
            follow_rule_drop_item(i);
        }
    }
    if (row != NULL && !transfer_is_going(row->transfer)) {
        local_copies_forget(h->core, row, 0);
    }
    return row != NULL;
}

/* Start forgetting a secondary copy of the successor at the orphan's path: a
 * path has one record per item, and convert() is about to write it. Returns
 * false once there is none. */
static bool forget_secondary(struct handover *h)
{
    struct index_row *row = NULL;

    do {
        row = index_named_copy(h->core->index, h->successor.name, row);
    } while (row != NULL &&
             (row->pending != NULL || row->role != INDEX_FURTHER ||
              memcmp(row->copy, h->new_lock.copy, INDEX_HASH) != 0));
    if (row != NULL && !transfer_is_going(row->transfer)) {
        local_copies_forget(h->core, row, 0);
    }
    return row != NULL;
}

static void lock_orphan(struct follow_task *p);

/* Forget one row at a time, and lock again until none is left. Forgetting an
 * unfinished update turns its base into a row, which must be forgotten too. */
static void forget_downloads(void *task)
{
    struct handover *h = ((struct follow_task *)task)->handover;

    if (forget_download(h, &h->successor) || forget_download(h, &h->orphan) ||
        forget_secondary(h)) {
        unlock(h);
        lock_orphan(task);
    } else {
        task_read(task, DISK_NORMAL, convert, on_converted);
    }
}

static void lock_place(struct follow_task *p, struct copylock *lock,
                       const struct listing *l, task_fn *next)
{
    uint8_t copy[INDEX_HASH];
    const struct copylock_target target = {copy, l->name,
                                           COPYLOCK_FILES | COPYLOCK_MAIN};

    memcpy(copy, p->handover->copy, INDEX_HASH);
    xattr_tag_item(l->group, l->by, l->name, copy);
    local_copies_await_lock(&p->task, lock, target, next);
}

static void lock_successor(void *task)
{
    struct handover *h = ((struct follow_task *)task)->handover;

    lock_place(task, &h->new_lock, &h->successor, forget_downloads);
}

static void lock_orphan(struct follow_task *p)
{
    lock_place(p, &p->handover->old_lock, &p->handover->orphan, lock_successor);
}

/* Set `h->orphan` from the former authors in `ids` who have left the group.
 * Takes the most recent one whose item we have downloaded, or else the most
 * recent one. Returns false if none has left. */
static bool choose_orphan(struct handover *h, const char *group,
                          const char *ids)
{
    struct listing l = h->successor;
    bool has_any = false;

    for (; ids != NULL && *ids != '\0'; ids += MANIFEST_AUTHOR) {
        memcpy(l.by, ids, MANIFEST_AUTHOR);
        if (continuation_is_gone(h->core, group, l.by) &&
            (!has_any ||
             (index_main(h->core->index, &h->orphan, INDEX_DOWNLOAD) == NULL &&
              index_main(h->core->index, &l, INDEX_DOWNLOAD) != NULL))) {
            h->orphan = l;
            has_any = true;
        }
    }
    return has_any;
}

static void hand_over(struct follow_task *p, const struct index_row *row)
{
    struct handover *h = p->handover;
    const struct index_row *second =
        index_main(h->core->index, &h->successor, INDEX_DOWNLOAD);

    if (second != NULL && second->state != INDEX_INCOMPLETE) {
        core_warn(h->core, p->task.command->request, "second_folder",
                  second->group,
                  _("%s/%s is no longer updated; you may delete it"),
                  second->directory, second->file_name);
    }
    memcpy(h->copy, row->copy, sizeof h->copy);
    removed_items_note_group(h->core, h->orphan.group);
    decline(h, &h->orphan, true);
    decline(h, &h->successor, true);
    h->holds_successor = true;
    lock_orphan(p);
}

static void on_manifest(void *task, int code, const char *text,
                        struct manifest *m)
{
    struct follow_task *p = task;
    struct handover *h = p->handover;
    struct core *c = h->core;
    const struct group *g = group_find_id(c, h->successor.group);
    const struct index_row *row;

    if (code != 0) {
        (void)err_set(&h->err, code, "%s", text);
    } else if (g == NULL) {
        (void)err_set(&h->err, P2P_ECANCELED, _("canceled"));
    } else if (!listing_is_by_author(&h->successor, group_roster(g)) ||
               h->successor.serial == 0 ||
               !choose_orphan(h, group_name(g), m->continues)) {
        (void)err_set(&h->err, P2P_EINVAL,
                      _("this %s continues no item whose author has left"),
                      h->successor.name);
    }
    manifest_free(m);
    if (!task_resume(&p->task, h->err.code, h->err.text)) {
        return;
    }
    /* Once the old rule is deleted, the new one must be made. */
    task_commit(&p->task, _("the command may still be carried out"));
    row = index_main(c->index, &h->orphan, INDEX_DOWNLOAD);
    if (row == NULL ||
        index_main(c->index, &h->successor, INDEX_ORIGINAL) != NULL) {
        h->cb(p, &h->orphan);
        return;
    }
    memcpy(h->publisher,
           roster_find(group_roster(g), h->successor.by)->card.name,
           sizeof h->publisher);
    hand_over(p, row);
}

void follow_continue(struct follow_task *p, struct follows *all,
                     const struct listing *successor, follow_continue_cb cb)
{
    struct core *c = all->core;

    p->handover = mem_alloc(sizeof *p->handover);
    *p->handover = (struct handover){.all = all,
                                     .core = c,
                                     .db = profile_db(c->profile),
                                     .successor = *successor,
                                     .cb = cb};
    inquiry_start(c, successor, on_manifest, p);
}

void follow_continue_clear(struct follow_task *p)
{
    if (p->handover != NULL) {
        unlock(p->handover);
        release_successor(p->handover);
        item_record_free(p->handover->record);
        free(p->handover);
    }
}

/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/follow/follow_continue.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/task.h"
#include "engine/group/history/group.h"
#include "engine/local/disk/disk.h"
#include "engine/local/index/index.h"
#include "engine/local/index/pack.h"
#include "engine/local/profile/profile.h"
#include "engine/local/store/item.h"
#include "engine/local/store/item_base.h"
#include "engine/local/store/itemrow.h"
#include "engine/local/update/plan.h"
#include "engine/local/update/versions.h"
#include "engine/sync/follow/follow_rule.h"
#include "engine/sync/order/inquiry.h"
#include "engine/sync/past/continuation.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "engine/sync/transfer/transfer_update.h"
#include "engine/sync/transfer/transfer_view.h"
#include "net/loop.h"
#include "util/buf.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"
#include "wire/manifest.h"

enum { BUSY_MS = 20 /* while a worker has one of the rows */ };

struct handover {
    struct follows *all;
    struct core *core;
    struct profiledb *db;
    uint64_t request;
    struct listing successor, orphan;
    char publisher[CARD_NAME_SIZE];
    uint8_t copy[INDEX_HASH]; /* the orphan's */
    struct timer *timer;
    struct item_record *record; /* that copy, as the successor has it */
    struct err err;
    follow_continue_cb cb;
    void *arg;
};

static void end(struct handover *h)
{
    h->cb(h->arg, &h->err, &h->orphan);
    timer_free(h->timer);
    item_record_free(h->record);
    free(h);
}

static void decline(const struct handover *h, const struct listing *l, bool is)
{
    follow_rule_decline(h->core, l->group, l->by, l->name, is);
}

/* A first download has no base, and so leaves nothing to go on with. */
static void convert(void *handover)
{
    struct handover *h = handover;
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
            item_base_drop(h->db, old);
            h->record = item_record_copy(r);
        }
    }
    buf_close(&steps);
    item_record_free(r);
    item_record_free(old);
}

static void on_converted(void *handover)
{
    struct handover *h = handover;
    struct core *c = h->core;
    struct index_row row;

    if (h->record != NULL && !h->core->is_stopping) {
        itemrow_of(h->record, &row);
        row.is_retired = true;
        transfer_update_retire(h->core, index_put(h->core->index, &row), true);
    }
    decline(h, &h->successor, false);
    end(h);
    core_ask_ended(c);
}

/* False when the item has no download left. A rule drops its order with it. */
static bool forget_download(struct handover *h, const struct listing *l)
{
    struct index_row *row = index_main(h->core->index, l, INDEX_DOWNLOAD);
    struct follow_rule *r;

    TAILQ_FOREACH(r, &h->all->rules, link)
    {
        struct follow_item *i = follow_rule_item(r, l->by, l->name, false);

        if (i != NULL && follow_rule_covers(r, l->group, l->by, l->name)) {
            follow_rule_drop_item(i);
        }
    }
    if (row != NULL && !transfer_is_going(row->transfer)) {
        transfer_pool_forget(h->core, row, 0);
    }
    return row != NULL;
}

/* Forgetting an unfinished update gives its base a row, which goes next. */
static void on_timer(void *handover)
{
    struct handover *h = handover;

    if (h->core->is_stopping) {
        (void)err_set(&h->err, P2P_ECANCELED, _("p2ptui is stopping"));
        on_converted(h);
    } else if (forget_download(h, &h->successor) ||
               forget_download(h, &h->orphan)) {
        timer_start(h->timer, BUSY_MS);
    } else {
        disk_submit(h->core->port, &(struct disk_job){.work = convert,
                                                      .done = on_converted,
                                                      .drop = free,
                                                      .arg = h,
                                                      .class = DISK_NORMAL});
    }
}

/* Of the former authors who are gone, the last whose item is here, or else the
 * last. False when there is none. */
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

static void hand_over(struct handover *h, const struct index_row *row)
{
    const struct index_row *second =
        index_main(h->core->index, &h->successor, INDEX_DOWNLOAD);

    if (second != NULL && second->state != INDEX_INCOMPLETE) {
        core_warn(h->core, h->request, "second_folder", second->group,
                  _("%s/%s is no longer updated; you may delete it"),
                  second->directory, second->file_name);
    }
    memcpy(h->copy, row->copy, sizeof h->copy);
    follow_rule_note_group(h->core, h->orphan.group);
    decline(h, &h->orphan, true);
    decline(h, &h->successor, true);
    h->core->asks++; /* the engine waits for the end */
    on_timer(h);
}

static void on_manifest(void *handover, int code, const char *text,
                        struct manifest *m)
{
    struct handover *h = handover;
    struct core *c = h->core;
    const struct group *g = group_find_id(c, h->successor.group);
    const struct index_row *row = NULL;

    if (code != 0) {
        (void)err_set(&h->err, code, "%s", text);
    } else if (g == NULL || c->is_stopping || task_is_canceled(c, h->request)) {
        (void)err_set(&h->err, P2P_ECANCELED, _("canceled"));
    } else if (!listing_is_by_author(&h->successor, group_roster(g)) ||
               h->successor.serial == 0 ||
               !choose_orphan(h, group_name(g), m->continues)) {
        (void)err_set(&h->err, P2P_EINVAL,
                      _("this %s continues no item whose author has left"),
                      h->successor.name);
    } else if (index_main(c->index, &h->successor, INDEX_ORIGINAL) == NULL) {
        row = index_main(c->index, &h->orphan, INDEX_DOWNLOAD);
    }
    manifest_free(m);
    if (row == NULL) {
        end(h);
        return;
    }
    memcpy(h->publisher,
           roster_find(group_roster(g), h->successor.by)->card.name,
           sizeof h->publisher);
    hand_over(h, row);
}

void follow_continue(struct follows *all, uint64_t request,
                     const struct listing *successor, follow_continue_cb cb,
                     void *arg)
{
    struct core *c = all->core;
    struct handover *h = mem_alloc(sizeof *h);

    *h = (struct handover){.all = all,
                           .core = c,
                           .db = profile_db(c->profile),
                           .request = request,
                           .successor = *successor,
                           .timer = timer_new(c->loop, on_timer, h),
                           .cb = cb,
                           .arg = arg};
    inquiry_start(c, successor, on_manifest, h);
}

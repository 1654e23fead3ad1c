/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/transfer/transfer_heal.h"

#include <stdlib.h>

#include "engine/core/core.h"
#include "engine/disk/layout.h"
#include "engine/store/item.h"
#include "engine/store/storage.h"
#include "engine/transfer/transfer.h"
#include "engine/transfer/transfer_internal.h"
#include "engine/transfer/transfer_stage.h"
#include "engine/transfer/transfer_update.h"
#include "engine/transfer/transfer_view.h"
#include "engine/transfer/transfer_wait.h"
#include "util/bitfield.h"
#include "util/intl.h"
#include "util/mem.h"

void transfer_repair(struct transfer *t, uint64_t request)
{
    if (transfer_is_opening(t)) {
        transfer_postpone(t, request, transfer_repair);
    } else if (t->record->is_original) {
        core_reply(t->core, request, P2P_EINVAL,
                   _("this is your original, which is never overwritten; "
                     "download a copy to another place"));
    } else if (!t->record->complete && transfer_is_update(t) &&
               !transfer_is_going(t)) {
        transfer_answer_later(t, request, NULL, NULL);
    } else {
        t->repair_request = request;
        transfer_verify(t, request);
    }
}

static bool is_at_hand(const struct transfer *t)
{
    return t->content != NULL && t->record->complete &&
           t->record->stamps != NULL && !transfer_is_going(t) &&
           !transfer_is_lost(t) && !transfer_is_checking(t) &&
           !t->core->is_stopping;
}

static void tell_decay(struct transfer *t, uint32_t file, uint32_t count)
{
    const struct item_record *r = t->record;
    bool is_folder = r->manifest->is_directory;
    char *path = mem_printf(
        "%s/%s%s%s", r->directory, r->file_name, is_folder ? "/" : "",
        is_folder ? layout_file(r->layout, r->manifest, file) : "");

    core_notice(t->core, r->is_original ? NOTICE_ERROR : NOTICE_WARNING,
                r->group, r->name,
                ngettext("%u file has decayed on disk (other content, same "
                         "date): %s; %s",
                         "%u files have decayed on disk (other content, same "
                         "date), the first is %s; %s",
                         count),
                (unsigned)count, path,
                r->is_original ? _("originals are never overwritten: restore "
                                   "from a backup or from a member's copy")
                : r->wish == ITEM_RUN ? _("a repair has begun")
                                      : _("use 'verify --repair'"));
    free(path);
}

/* A file that was written to while it was hashed has not decayed. Of the files
 * that do not fit, only decayed ones keep their stamp, which marks them for the
 * repair. */
static void on_looked(void *arg, int code, const char *why,
                      struct storage_stamp *now)
{
    struct transfer *t = arg;
    struct item_record *r = t->record;
    struct bitfield *decayed = t->decayed;
    uint32_t first = 0, count = 0;

    (void)why;
    t->jobs--;
    t->decayed = NULL;
    for (uint32_t i = 0; code == 0 && decayed != NULL && is_at_hand(t) &&
                         r->good != NULL && i < r->manifest->file_count;
         i++) {
        if (choice_is_whole(&r->manifest->files[i], r->good)) {
            continue;
        }
        if (bitfield_test(decayed, i) &&
            storage_stamp_compare(&r->stamps[i], &now[i]) == STAMP_PROVEN) {
            first = count++ == 0 ? i : first;
        } else if (!r->is_original && r->wish == ITEM_RUN) {
            r->stamps[i] = (struct storage_stamp){0};
        }
    }
    bitfield_free(decayed);
    free(now);
    if (count > 0) {
        tell_decay(t, first, count);
    }
    if (count > 0 && !r->is_original && r->wish == ITEM_RUN) {
        transfer_remember(t);
        transfer_update_repair(t, 0);
    }
    transfer_on_looked(t, false);
}

/* After the check: for that request, or with 0 for t->decayed. */
static void transfer_heal(struct transfer *t, uint64_t request)
{
    if (!is_at_hand(t)) {
        core_reply(t->core, request, P2P_EBUSY,
                   _("it changed while it was checked; try again"));
    } else if (request != 0) {
        transfer_remember(t);
        transfer_update_repair(t, request);
    } else {
        t->jobs++;
        filejob_stamp(t->core->port, t->content, t->record, FILEJOB_STAMPS_LOOK,
                      on_looked, t);
    }
}

void transfer_heal_open(struct core *c)
{
    c->pool->heal = transfer_heal;
}

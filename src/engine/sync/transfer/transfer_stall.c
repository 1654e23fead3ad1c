/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/transfer/transfer_stall.h"

#include <stdlib.h>

#include "engine/core/state/core.h"
#include "engine/group/catalog/catalog.h"
#include "engine/local/disk/disk.h"
#include "engine/local/index/index.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/content.h"
#include "engine/local/store/item.h"
#include "engine/local/store/itemrecord.h"
#include "engine/local/store/storage.h"
#include "engine/local/store/storage_sync.h"
#include "engine/peers/swarm/swarm.h"
#include "engine/sync/transfer/filelist.h"
#include "engine/sync/transfer/transfer_decide.h"
#include "engine/sync/transfer/transfer_events.h"
#include "engine/sync/transfer/transfer_missing.h"
#include "engine/sync/transfer/transfer_stage.h"
#include "engine/sync/transfer/transfer_why.h"
#include "msgq/event.h"
#include "net/loop.h"
#include "util/bitfield.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "wire/manifest.h"

enum {
    LOOK_MS = 1000,
    STALL_LOOKS = 5, /* polls in a row without a seeder that make a stall */
};

struct placing {
    struct transfer *transfer; /* only touched on the loop */
    struct content *content;
    struct bitfield *verified;
    struct err err;
};

static void placing_work(void *arg)
{
    struct placing *p = arg;

    p->err.code =
        storage_finish_some(content_storage(p->content), p->verified, &p->err);
}

static void placing_drop(void *arg)
{
    struct placing *p = arg;

    content_unref(p->content);
    bitfield_free(p->verified);
    free(p);
}

/* Post the notice about the placed files; takes `text`. While a command waits,
 * the notice is marked so that the shell omits it, since
 * transfer_lose_patience() tells that command what is missing. */
static void post_placed(const struct transfer *t, char *text)
{
    transfer_post_warning(t, spelling_shown_in(text, t->record->name),
                          transfer_has_command(t) ? mem_strdup("-") : NULL);
    free(text);
}

static void tell_placed(const struct transfer *t, const struct bitfield *placed,
                        const struct err *e)
{
    const struct item_record *r = t->record;
    char *names = transfer_missing_text(t, MISSING_IN_SENTENCE);

    if (e->code < 0) {
        core_notice(t->core, NOTICE_WARNING, r->group, r->name,
                    _("%s: the complete files cannot get their names yet: %s"),
                    r->name, e->text);
    } else if (names != NULL && e->code > 0) {
        post_placed(
            t, mem_printf(_("%s: %u of %u files are in %s/%s; missing: %s"),
                          r->name, (unsigned)bitfield_count(placed),
                          (unsigned)transfer_sum(t).files, r->directory,
                          r->file_name, names));
    }
    free(names);
}

/* Whether a file with its final name has unverified pieces. The user may have
 * put it there by hand, and the swarm would still download it. */
static bool has_unverified(const struct transfer *t,
                           const struct bitfield *placed)
{
    uint32_t i = bitfield_next_set(placed, 0);

    while (i != BITFIELD_NONE &&
           choice_is_whole(&t->record->manifest->files[i],
                           content_verified(t->content))) {
        i = bitfield_next_set(placed, i + 1);
    }
    return i != BITFIELD_NONE;
}

static void placing_done(void *arg)
{
    struct placing *p = arg;
    struct transfer *t = p->transfer;
    const struct bitfield *placed = storage_placed(content_storage(p->content));

    tell_placed(t, placed, &p->err);
    if (transfer_is_in(t, STAGE_LOADING) && t->more == NULL &&
        has_unverified(t, placed)) {
        t->more = bitfield_new(bitfield_size(placed));
        t->mode = t->record->mode;
    }
    placing_drop(p);
    t->jobs--;
    t->stall.is_placing = false;
    if (t->swarm != NULL) {
        swarm_set_queued(t->swarm, t->turn.is_queued);
    }
    transfer_touch(t);
}

/* Give the complete files their final names. The job runs in the same disk lane
 * as the journal, so that the download cannot finish meanwhile. The swarm
 * requests nothing during it, because it removes staging directories. */
static void place_complete(struct transfer *t)
{
    const struct placing p = {.transfer = t,
                              .content = content_ref(t->content),
                              .verified =
                                  choice_copy(content_verified(t->content))};

    t->jobs++;
    t->stall.is_placing = true;
    swarm_set_queued(t->swarm, true);
    disk_submit(t->core->port, &(struct disk_job){.work = placing_work,
                                                  .done = placing_done,
                                                  .drop = placing_drop,
                                                  .arg = mem_dup(&p, sizeof p),
                                                  .lane = t->content,
                                                  .class = DISK_NORMAL});
}

static bool may_place(const struct transfer *t)
{
    return t->record->manifest->is_directory &&
           bitfield_count(content_verified(t->content)) > 0;
}

/* Whether the version was replaced before the download began, as with an old
 * .torrent, so that no seeder will come. An item that is merely unlisted does
 * not count, since it may return. */
static bool is_outdated(const struct transfer *t)
{
    const struct catalog *k = filelist_loaded(t->core->files, t->row->group);

    return k != NULL && t->row->wish == INDEX_THIS_VERSION &&
           !t->row->is_original && catalog_get(k, t->hex) == NULL &&
           catalog_is_older(k, &t->record->listing);
}

static void on_look(void *arg)
{
    struct transfer *t = arg;
    const struct transfer_pool *pool = t->core->pool;
    struct swarm_stats stats;

    if (!transfer_is_in(t, STAGE_LOADING) || t->swarm == NULL ||
        t->record->complete) {
        return;
    }
    swarm_get_stats(t->swarm, &stats);
    t->stall.looks = transfer_why_is_alone(&stats) ? t->stall.looks + 1 : 0;
    /* A queued download of a replaced version may still reuse local data. */
    if (t->stall.looks < STALL_LOOKS || t->stall.is_placing ||
        storage_has_unsynced(content_storage(t->content)) ||
        (t->turn.is_queued && is_outdated(t))) {
        timer_start(t->stall.timer, LOOK_MS);
    } else if (is_outdated(t) && pool->events != NULL) {
        pool->events->on_outdated(t->core, t->row);
    } else if (may_place(t)) {
        place_complete(t);
    }
}

void transfer_stall_watch(struct transfer *t)
{
    if (!may_place(t) && !is_outdated(t)) {
        return;
    }
    if (t->stall.timer == NULL) {
        t->stall.timer = timer_new(t->core->loop, on_look, t);
    }
    t->stall.looks = 0;
    if (!timer_is_running(t->stall.timer)) {
        timer_start(t->stall.timer, LOOK_MS);
    }
}

/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/follow/follow_refill.h"

#include <fcntl.h>
#include <stdlib.h>
#include <string.h>

#include "engine/core/core.h"
#include "engine/disk/disk.h"
#include "engine/disk/mounts.h"
#include "engine/disk/part.h"
#include "engine/index/index.h"
#include "engine/place/places.h"
#include "engine/transfer/transfer.h"
#include "engine/transfer/transfer_pool.h"
#include "engine/transfer/transfer_view.h"
#include "net/loop.h"
#include "util/bitfield.h"
#include "util/fd.h"
#include "util/mem.h"
#include "wire/manifest.h"

enum { POLL_MS = 50 };

struct refill {
    struct core *core;
    char *directory;
    size_t cursor;
    struct timer *timer;
    uint8_t hash[INDEX_HASH]; /* of the row that is looked at */
    char *place;              /* likewise */
    void (*then)(void *arg);
    void *arg;
};

static void look_at_next(struct refill *f);

/* The wish for the missing files is stored only after the check of the others,
 * and a script's engine ends with the answer. */
static void on_timer(void *arg)
{
    struct refill *f = arg;
    struct core *c = f->core;
    const struct index_row *row = index_get(c->index, f->hash);
    const struct transfer *t = row != NULL ? row->transfer : NULL;

    if (!c->is_stopping && t != NULL &&
        (transfer_is_opening(t) || transfer_state(t) == TRANSFER_CHECKING ||
         (transfer_state(t) == TRANSFER_QUEUED &&
          row->state != INDEX_INCOMPLETE))) {
        timer_start(f->timer, POLL_MS);
        return;
    }
    look_at_next(f);
    core_ask_ended(c);
}

static struct index_row *row_of(const struct refill *f)
{
    struct index_row *row =
        f->core->is_stopping ? NULL : index_get(f->core->index, f->hash);

    return row != NULL && !transfer_is_going(row->transfer) ? row : NULL;
}

/* A restored folder has an older version's mark, or none. */
static void mark_work(void *arg)
{
    const struct refill *f = arg;
    struct manifest mark = {.is_directory = true};
    int top = open(f->place, O_PATH | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);

    memcpy(mark.hash, f->hash, sizeof mark.hash);
    part_mark(&mark, top, ".", PART_FINAL);
    fd_close(top);
}

static void mark_done(void *arg)
{
    struct refill *f = arg;
    struct index_row *row = row_of(f);

    if (row != NULL && row->transfer != NULL) {
        struct bitfield *all = bitfield_new(row->files);

        bitfield_set_all(all);
        transfer_wait_for(row->transfer, all, NULL, NULL, 0);
        bitfield_free(all);
    }
    timer_start(f->timer, POLL_MS);
}

static void on_looked(void *arg, enum place_state state, const char *why)
{
    struct refill *f = arg;
    struct index_row *row = row_of(f);

    (void)why;
    if (row != NULL && state == PLACE_PARTLY && !row->is_partial) {
        free(f->place);
        f->place = mem_join(row->directory, row->file_name);
        f->core->asks++;
        disk_submit(f->core->port, &(struct disk_job){.work = mark_work,
                                                      .done = mark_done,
                                                      .arg = f,
                                                      .class = DISK_NORMAL});
        return;
    }
    if (row != NULL && state == PLACE_MISSING) {
        transfer_pool_forget(f->core, row, 0); /* so it is new to the rule */
    }
    look_at_next(f);
}

static void look_at_next(struct refill *f)
{
    struct index_row *row;

    while (!f->core->is_stopping &&
           (row = index_next(f->core->index, NULL, &f->cursor)) != NULL) {
        if (!row->is_original && row->state != INDEX_ORDERED &&
            mounts_is_below(row->directory, f->directory)) {
            memcpy(f->hash, row->hash, sizeof f->hash);
            places_look(f->core, row, on_looked, f);
            return;
        }
    }
    f->then(f->arg);
    timer_free(f->timer);
    free(f->place);
    free(f->directory);
    free(f);
}

void follow_refill(struct core *c, const char *directory,
                   void (*then)(void *arg), void *arg)
{
    struct refill *f = mem_alloc(sizeof *f);

    *f = (struct refill){.core = c,
                         .directory = mem_strdup(directory),
                         .timer = timer_new(c->loop, on_timer, f),
                         .then = then,
                         .arg = arg};
    look_at_next(f);
}

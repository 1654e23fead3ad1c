/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/path_check/scrub.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/local/disk/disk.h"
#include "engine/local/index/index.h"
#include "engine/local/index/pack.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/profile/profile.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/item.h"
#include "engine/local/store/storage.h"
#include "engine/sync/transfer/transfer.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "net/loop.h"
#include "util/bitfield.h"
#include "util/buf.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"
#include "wire/manifest.h"

enum {
    FIRST_LOOK_MS = 5000,
    LOOK_MS = 86400 * 1000,       /* idle time; long, so that disks can sleep */
    PAUSE_MS = 250,               /* between steps, so 16 MiB/s at most */
    STEP_BYTES = 4 * 1024 * 1024, /* each piece costs 64 KiB extra */
    SAVE_STEPS = 256,
};

/* Key of the row in the table "meta" that stores `time` and `piece`. */
static const char position[] = "scrub";

struct scrub_item {
    int64_t time; /* at which it became due */
    struct index_key row;
};

struct scrub {
    struct core *core;
    struct timer *timer;
    int64_t period;
    int64_t time;           /* items due before this are done */
    int64_t until;          /* the others due before this are in `due` */
    uint32_t piece;         /* next piece of the current item */
    struct scrub_item *due; /* latest first; the last is the current item */
    size_t count;
    unsigned steps;
    struct scrub_step *step; /* the current item's state between jobs */
};

/* The state of scrubbing one item. A disk job owns it while it runs. */
struct scrub_step {
    struct scrub *scrub;
    struct core *core;
    struct profiledb *db;
    struct index_key row;
    struct item_record *record;
    struct storage *storage;
    uint32_t piece;
    bool is_done, is_bad;
};

/* ---- On a worker -------------------------------------------------------- */

static void step_free(void *arg)
{
    struct scrub_step *k = arg;

    if (k != NULL) {
        storage_unref(k->storage);
        item_record_free(k->record);
        free(k);
    }
}

static bool open_item(struct scrub_step *k)
{
    struct err e = {0};

    if (item_load(k->db, k->row, &k->record, &e) < 0 ||
        k->record->stamps == NULL ||
        storage_open_at(ITEM_SITE(k->record), &k->storage, &e) < 0) {
        return false;
    }
    storage_expect(k->storage, k->record->stamps);
    return true;
}

/* Hash the current piece, and return its cost in bytes. A file whose stamp has
 * changed was edited, which does not count as bit rot. */
static uint32_t check_piece(struct scrub_step *k, uint8_t (*leaves)[32])
{
    const struct item_record *r = k->record;
    uint64_t offset;
    uint32_t length;
    const struct manifest_file *f =
        manifest_piece(r->manifest, k->piece, &offset, &length);
    bool matches;
    int rv;

    if (!choice_has(r->chosen, (size_t)(f - r->manifest->files)) ||
        (r->good != NULL && !bitfield_test(r->good, k->piece))) {
        return 0;
    }
    rv = storage_hash_piece(k->storage, k->piece, leaves, &matches, NULL);
    k->is_bad = rv == P2P_EIO || (rv == 0 && !matches);
    return (rv == 0 ? length : 0) + 64 * 1024;
}

static void step_work(void *arg)
{
    struct scrub_step *k = arg;
    uint8_t(*leaves)[32] = mem_calloc(MANIFEST_PIECE_MAX / MANIFEST_BLOCK, 32);
    uint32_t count = k->storage != NULL || open_item(k)
                         ? k->record->manifest->piece_count
                         : 0;

    for (uint32_t bytes = 0;
         bytes < STEP_BYTES && k->piece < count && !k->is_bad; k->piece++) {
        bytes += check_piece(k, leaves);
    }
    k->is_done = k->piece >= count || k->is_bad;
    free(leaves);
}

/* ---- On the loop -------------------------------------------------------- */

static void save(const struct scrub *s)
{
    struct buf value;

    buf_init(&value, PACK_MAX);
    pack_number(&value, (uint64_t)s->time);
    pack_number(&value, s->piece);
    profiledb_put(profile_db(s->core->profile), PROFILEDB_META, position,
                  sizeof position - 1, buf_head(&value), buf_length(&value));
    buf_close(&value);
}

static struct index_row *held(struct core *c, struct index_key key)
{
    struct index_row *row = c->is_stopping ? NULL : index_find(c->index, &key);

    return row != NULL && row->state >= INDEX_COMPLETE && !row->is_away ? row
                                                                        : NULL;
}

static void end_item(struct scrub *s)
{
    step_free(s->step);
    s->step = NULL;
    s->piece = 0;
    s->time = s->due[--s->count].time + 1;
}

static void rest(struct scrub *s)
{
    s->time = s->until;
    save(s);
    timer_start(s->timer, LOOK_MS);
}

static void on_open(void *arg)
{
    struct scrub_step *k = arg;

    const struct index_row *row = held(k->core, k->row);

    if (row != NULL && row->transfer != NULL) {
        transfer_changed(row->transfer, _("the background check found damage"));
    }
    step_free(k);
}

static void step_done(void *arg)
{
    struct scrub_step *k = arg;
    struct scrub *s = k->scrub;

    s->piece = k->piece;
    s->step = k->is_bad ? NULL : k;
    if (k->is_bad) {
        end_item(s);
        transfer_when_open(s->core, held(s->core, k->row), on_open, k);
    } else if (k->is_done) {
        end_item(s);
    }
    if (++s->steps % SAVE_STEPS == 0) {
        save(s);
    }
    if (s->count > 0) {
        timer_start(s->timer, PAUSE_MS);
    } else {
        rest(s);
    }
}

static int latest_first(const void *left, const void *right)
{
    const struct scrub_item *a = left, *b = right;

    return (a->time < b->time) - (a->time > b->time);
}

static void find_due(struct scrub *s)
{
    const struct index *x = s->core->index;
    int64_t now = clock_wall();
    const struct index_row *row;
    size_t cursor = 0;

    if (s->time == 0 || s->time > now) {
        s->time = now;
    }
    s->due = mem_resize(s->due, index_count(x, NULL) + 1, sizeof *s->due);
    while ((row = index_next_copy(x, NULL, &cursor)) != NULL) {
        struct scrub_item *item = &s->due[s->count];
        uint32_t phase;

        memcpy(&phase, row->hash, sizeof phase);
        item->time =
            s->time +
            ((int64_t)phase + s->period - s->time % s->period) % s->period;
        item->row = row->key;
        s->count += item->time < now;
    }
    s->due = mem_resize(s->due, s->count + 1, sizeof *s->due);
    qsort(s->due, s->count, sizeof *s->due, latest_first);
    s->until = now;
}

static void on_timer(void *arg)
{
    struct scrub *s = arg;
    struct scrub_step *k;

    if (s->count == 0) {
        find_due(s);
    }
    while (s->count > 0 && held(s->core, s->due[s->count - 1].row) == NULL) {
        end_item(s);
    }
    if (s->count == 0) {
        rest(s);
        return;
    }
    k = s->step != NULL ? s->step : mem_calloc(1, sizeof *k);
    s->step = NULL;
    k->scrub = s;
    k->core = s->core;
    k->db = profile_db(s->core->profile);
    k->piece = s->piece;
    k->row = s->due[s->count - 1].row;
    disk_submit(s->core->port, &(struct disk_job){.work = step_work,
                                                  .done = step_done,
                                                  .drop = step_free,
                                                  .arg = k,
                                                  .class = DISK_BULK});
}

struct scrub *scrub_open(struct core *c, unsigned days)
{
    struct scrub *s;
    uint8_t *value = NULL;
    struct unpack u = {0};

    if (days == 0) {
        return NULL;
    }
    (void)profiledb_get(profile_db(c->profile), PROFILEDB_META, position,
                        sizeof position - 1, &value, &u.left);
    u.at = value;
    s = mem_calloc(1, sizeof *s);
    s->core = c;
    s->period = (int64_t)days * 24 * 3600;
    s->time = (int64_t)unpack_number(&u);
    s->piece = (uint32_t)unpack_number(&u);
    s->timer = timer_new(c->loop, on_timer, s);
    timer_start(s->timer, FIRST_LOOK_MS);
    free(value);
    return s;
}

void scrub_close(struct scrub *s)
{
    if (s != NULL) {
        if (s->count > 0) {
            save(s);
        }
        timer_free(s->timer);
        step_free(s->step);
        free(s->due);
        free(s);
    }
}

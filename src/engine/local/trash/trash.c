/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/trash/trash.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "engine/local/disk/disk.h"
#include "engine/local/disk/diskping.h"
#include "engine/local/disk/keylock.h"
#include "engine/local/store/itemrecord.h"
#include "engine/local/store/removal.h"
#include "engine/local/trash/trash_clock.h"
#include "engine/local/trash/trash_internal.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"

enum {
    LIST_TRIES = 16, /* retries in races with the jobs of other copies */
    DAY_S = 86400,
    /* A bin whose disk is missing is forgotten this long after it has
     * expired. */
    AWAY_S = 30 * DAY_S,
};

void trash_start(struct profiledb *db, bool has_history)
{
    struct bins list = trash_load(db, "");

    trash_clock_start(db, has_history,
                      list.count > 0 ? list.all[list.count - 1].time_ms : 0);
    trash_free_bins(list);
}

int64_t trash_next_expiry(void)
{
    return clock_wall() + trash_period();
}

bool trash_is_expired(int64_t since_ms)
{
    return trash_clock_agreed() >= since_ms / 1000 + trash_period();
}

/* ---- Measuring ---------------------------------------------------------- */

typedef void (*bin_work)(struct open_bin *o, struct map *alarms);

/* Do `work` on the bin `place`, which is locked, and measure it. */
static void work_on_place(struct profiledb *db, const char *place,
                          bin_work work)
{
    struct bins list = trash_load(db, place);

    if (list.count == 1) {
        struct map *alarms = map_new();
        struct open_bin o = trash_open_bin(db, list.all, alarms);

        if (work != NULL) {
            work(&o, alarms);
        }
        trash_measure(&o);
        trash_close_bin(&o);
        trash_free_alarms(alarms);
    }
    trash_free_bins(list);
}

void trash_measure_place(struct profiledb *db, const char *place)
{
    work_on_place(db, place, NULL);
}

void trash_recount(struct profiledb *db, const char *path)
{
    struct bins list = trash_load_near(db, path);
    struct keylock lock;

    for (size_t i = 0; i < list.count; i++) {
        if (trash_lock_bin(&lock, db, &list.all[i])) {
            trash_measure_place(db, list.all[i].place);
            keylock_release(&lock);
        }
    }
    trash_free_bins(list);
}

/* ---- A bin that was just filled ------------------------------------------ */

static void seal(struct open_bin *o, struct map *alarms)
{
    (void)alarms;
    if (o->fd >= 0) {
        trash_proof_seal(o->db, o->proof, o->fd);
        trash_proof_decide_keep(o->proof, o->fd);
    }
}

void trash_seal(struct profiledb *db, const char *place)
{
    work_on_place(db, place, seal);
}

static void prune_place(struct profiledb *db, const char *place)
{
    struct bins list = trash_load(db, place);

    if (list.count == 1) {
        trash_prune(db, list.all);
    }
    trash_free_bins(list);
}

void trash_settle(struct profiledb *db, const char *place)
{
    work_on_place(db, place, trash_thins() ? trash_thin : NULL);
    prune_place(db, place);
}

void trash_confirm_removal(struct profiledb *db, const char *place)
{
    struct bins list = trash_load(db, place);
    struct keylock lock;

    if (list.count == 1 && trash_lock_bin(&lock, db, list.all)) {
        list.all->is_confirmed = true;
        trash_save_bin(db, list.all);
        trash_measure_place(db, place);
        keylock_release(&lock);
    }
    trash_free_bins(list);
}

static void delete_link(void *open, const char *path, uint64_t size)
{
    struct open_bin *o = open;
    const struct proof_entry *entry = map_get_text(o->proof->entries, path);

    (void)size;
    if (entry != NULL && entry->link != NULL) {
        (void)trash_delete(o, path, TRASH_FOR_UNDO, NULL);
    }
}

/* `undo` makes symbolic links anew, and so leaves them in the bin. */
static void delete_links(struct open_bin *o, struct map *alarms)
{
    (void)alarms;
    trash_walk(o->bin, delete_link, o);
}

void trash_settle_undone(struct profiledb *db, const char *place)
{
    work_on_place(db, place, delete_links);
    prune_place(db, place);
}

/* ---- Expiry ------------------------------------------------------------- */

struct bin_sweep {
    struct open_bin *open;
    enum trash_cause cause;
};

static void sweep_file(void *sweep, const char *path, uint64_t size)
{
    const struct bin_sweep *s = sweep;

    (void)size;
    (void)trash_delete(s->open, path, s->cause, NULL);
}

static bool is_due(const struct bin *b)
{
    return b->is_confirmed || trash_keeps_nothing() ||
           trash_is_expired(b->time_ms);
}

static bool is_lost(const struct open_bin *o)
{
    return o->fd < 0 && o->bin->spared == 0 &&
           trash_is_expired(o->bin->time_ms + (int64_t)AWAY_S * 1000);
}

/* A removal fills its bin without the lock, so an empty one may be in use. */
static bool may_prune(const struct open_bin *o)
{
    return !o->is_in_use && is_due(o->bin) &&
           o->proof->removed_ms + (int64_t)DAY_S * 1000 < clock_wall_ms();
}

void trash_sweep(struct profiledb *db, struct bin *b, struct map *alarms,
                 enum trash_cause cause)
{
    struct keylock lock;
    struct open_bin o;
    bool prunes, forgets;

    if (!trash_lock_bin(&lock, db, b)) {
        b->bytes = 0;
        return;
    }
    trash_follow_copy(db, b);
    o = trash_open_bin(db, b, alarms);
    if (cause != TRASH_FOR_AGE || is_due(b)) {
        trash_walk(b, sweep_file, &(struct bin_sweep){&o, cause});
    }
    trash_measure(&o);
    forgets = !o.is_in_use && is_lost(&o);
    prunes = !o.has_deleted && may_prune(&o);
    trash_close_bin(&o);
    if (forgets) {
        trash_forget_bin(db, b);
    } else if (prunes) {
        trash_prune(db, b);
    }
    keylock_release(&lock);
}

/* Whether the stored sizes may be out of date: a hold may have ended, or the
 * bin was never measured, or it is not where it was. */
static bool needs_measuring(const struct bin *b)
{
    return b->spared > 0 || b->top == NULL || access(b->place, F_OK) < 0;
}

static void expire_near(struct profiledb *db, const char *path)
{
    struct bins list = trash_load_near(db, path);
    struct map *alarms = map_new();

    if (list.count > 0) {
        (void)trash_clock_stamp(db);
    }
    for (size_t i = 0; i < list.count && !disk_is_ending(); i++) {
        if (is_due(&list.all[i]) || needs_measuring(&list.all[i])) {
            trash_sweep(db, &list.all[i], alarms, TRASH_FOR_AGE);
        }
    }
    trash_free_alarms(alarms);
    trash_free_bins(list);
}

void trash_expire(struct profiledb *db)
{
    expire_near(db, "");
}

void trash_expire_removals(struct profiledb *db)
{
    struct bins list = trash_load(db, "");
    struct map *alarms = map_new();

    for (size_t i = 0; i < list.count && !disk_is_ending(); i++) {
        struct bin *b = &list.all[i];

        if (b->is_confirmed && diskping_answers(b->place, DISKPING_SPIN_UP)) {
            trash_sweep(db, b, alarms, TRASH_FOR_AGE);
        }
    }
    trash_free_alarms(alarms);
    trash_free_bins(list);
}

/* ---- Listing ------------------------------------------------------------ */

struct bin_listing {
    struct open_bin *open;
    struct rows *out;
};

static void list_file(void *listing, const char *path, uint64_t size)
{
    const struct bin_listing *l = listing;
    const struct bin *b = l->open->bin;
    const struct trash_verdict verdict =
        trash_judge(l->open, path, PROOF_BY_MTIME);
    const int64_t thinned =
        verdict.may_delete ? trash_thin_deadline(l->open, path) : 0;

    *(struct row_trash *)rows_add(l->out) =
        (struct row_trash){.group = mem_strdup(b->group),
                           .name = mem_strdup(b->name),
                           .path = mem_printf("%s/%s", b->home, path),
                           .place = mem_printf("%s/%s", b->place, path),
                           .size = size,
                           .time = b->time_ms / 1000,
                           .until = thinned != 0 ? thinned : verdict.until,
                           .retention = verdict.retention};
}

static int by_path(const void *a, const void *b)
{
    const struct row_trash *x = a, *y = b;

    return strcmp(x->path, y->path);
}

/* Returns false if a bin was deleted meanwhile, or has moved with its disk, so
 * that the list may be incomplete. */
static bool list_bins(struct profiledb *db, const char *path, struct rows *out)
{
    struct bins list = trash_load_near(db, path);
    struct map *alarms = map_new();
    bool is_whole = true;

    rows_init(out, ROWS_TRASH);
    for (size_t i = list.count; i-- > 0;) {
        struct bin *b = &list.all[i];
        const size_t first = out->count;
        struct keylock lock;
        struct open_bin o;

        if (!trash_lock_bin(&lock, db, b)) {
            is_whole = false;
            continue;
        }
        trash_follow_copy(db, b);
        o = trash_open_bin(db, b, alarms);
        trash_walk(b, list_file, &(struct bin_listing){&o, out});
        trash_measure(&o);
        trash_close_bin(&o);
        keylock_release(&lock);
        if (out->count > first) {
            qsort(rows_at(out, first), out->count - first,
                  sizeof(struct row_trash), by_path);
        }
    }
    trash_free_alarms(alarms);
    trash_free_bins(list);
    return is_whole;
}

void trash_list_near(struct profiledb *db, const char *path, struct rows *out)
{
    expire_near(db, path);
    for (int i = 1; !list_bins(db, path, out) && i < LIST_TRIES; i++) {
        rows_close(out);
    }
}

void trash_list(struct profiledb *db, struct rows *out)
{
    trash_list_near(db, "", out);
}

/* ---- Emptying ----------------------------------------------------------- */

struct bin_emptying {
    struct open_bin *open;
    struct trash_emptying *order;
    bool is_named; /* the bin has a file at or below order->path */
};

static bool is_named(const struct bin *b, const char *path, const char *named)
{
    char *was = mem_printf("%s/%s", b->home, path);
    char *place = mem_printf("%s/%s", b->place, path);
    const bool is = trash_below(was, named) != NULL ||
                    (trash_below(named, b->place) != NULL &&
                     trash_below(place, named) != NULL);

    free(was);
    free(place);
    return is;
}

static void empty_file(void *emptying, const char *path, uint64_t size)
{
    struct bin_emptying *x = emptying;
    struct trash_emptying *e = x->order;
    int rv;

    if (!is_named(x->open->bin, path, e->path)) {
        return;
    }
    x->is_named = true;
    rv = trash_delete(x->open, path,
                      e->takes_all ? TRASH_FOR_EMPTY_ALL : TRASH_FOR_EMPTY,
                      e->err);
    if (rv > 0) {
        e->freed += size;
    } else if (rv == 0) {
        list_file(&(struct bin_listing){x->open, e->spared}, path, size);
    }
}

/* Returns false if the bin has no file at or below `e->path`. */
static bool empty_bin(struct profiledb *db, struct bin *b, struct map *alarms,
                      struct trash_emptying *e)
{
    struct open_bin o;
    struct bin_emptying x = {.open = &o, .order = e};
    struct keylock lock;
    int64_t removed_ms;

    if (!trash_lock_bin(&lock, db, b)) {
        return false;
    }
    trash_follow_copy(db, b);
    o = trash_open_bin(db, b, alarms);
    trash_walk(b, empty_file, &x);
    if (x.is_named) {
        trash_measure(&o);
    }
    removed_ms = o.has_deleted ? o.proof->removed_ms : 0;
    trash_close_bin(&o);
    keylock_release(&lock);
    if (removed_ms != 0) { /* `undo` could no longer bring all of it back */
        removal_end_undo(db, removed_ms);
    }
    return x.is_named;
}

void trash_empty(struct profiledb *db, struct trash_emptying *e)
{
    bool is_known = e->path[0] == '\0';
    struct bins list = trash_load_near(db, e->path);
    struct map *alarms = map_new();

    rows_init(e->spared, ROWS_TRASH);
    for (size_t i = list.count; i-- > 0;) {
        is_known |= empty_bin(db, &list.all[i], alarms, e);
    }
    trash_free_alarms(alarms);
    trash_free_bins(list);
    if (!is_known) {
        (void)err_set(e->err, P2P_ENOENT, _("%s is not in the trash"), e->path);
    }
}

/* ---- Finding files ------------------------------------------------------ */

struct item_search {
    struct profiledb *db;
    const struct item_record *record;
    trash_root_cb found;
    void *arg;
    int64_t removed_ms;
    char *place;
};

static bool is_of_item(void *search, const struct trash_proof *head)
{
    const struct item_search *s = search;

    return text_equal(head->group_id, s->record->listing.group) &&
           text_equal(head->by, s->record->listing.by);
}

/* Such a bin is no source of files, since it goes within minutes. */
static bool is_confirmed_removal(struct profiledb *db,
                                 const struct trash_proof *head)
{
    struct bins list = {0};
    bool is_confirmed;

    if (head->removed_ms != 0) {
        list = trash_load(db, head->place);
    }
    is_confirmed = list.count == 1 && list.all->is_confirmed;
    trash_free_bins(list);
    return is_confirmed;
}

static bool is_source(void *search, const struct trash_proof *head)
{
    const struct item_search *s = search;

    return is_of_item(search, head) && !is_confirmed_removal(s->db, head);
}

static void offer_roots(void *search, struct trash_proof *p)
{
    const struct item_search *s = search;
    const struct proof_entry *entry;

    for (size_t at = 0;
         (entry = map_next(p->entries, &at, NULL, NULL)) != NULL;) {
        if (entry->size > 0 && entry->match != PROOF_DIFFERS) {
            s->found(s->arg, entry->root, p->place, entry->path);
        }
    }
    trash_proof_free(p);
}

void trash_each_root(struct profiledb *db, const struct item_record *r,
                     trash_root_cb found, void *arg)
{
    struct item_search s = {.db = db, .record = r, .found = found, .arg = arg};

    trash_proof_each(db, r->group, r->name,
                     (struct proof_search){is_source, offer_roots, &s});
}

static bool is_of_removal(void *search, const struct trash_proof *head)
{
    const struct item_search *s = search;

    return is_of_item(search, head) && head->removed_ms == s->removed_ms &&
           text_equal(head->home, s->record->directory);
}

static void take_place(void *search, struct trash_proof *p)
{
    struct item_search *s = search;

    mem_set_string(&s->place, p->place);
    trash_proof_free(p);
}

char *trash_find_removal(struct profiledb *db, const struct item_record *r,
                         int64_t removed_ms)
{
    struct item_search s = {.record = r, .removed_ms = removed_ms};

    trash_proof_each(db, r->group, r->name,
                     (struct proof_search){is_of_removal, take_place, &s});
    return s.place;
}

/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/follow/follow_run.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "engine/group/catalog/catalog.h"
#include "engine/group/history/group.h"
#include "engine/local/disk/disk.h"
#include "engine/local/disk/diskping.h"
#include "engine/local/disk/mounts.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/local/store/selection.h"
#include "engine/local/trash/trash.h"
#include "engine/sync/follow/follow_known.h"
#include "engine/sync/follow/follow_moved.h"
#include "engine/sync/pending/original.h"
#include "engine/sync/pending/pending_hidden.h"
#include "engine/sync/oldversion/continuation.h"
#include "engine/sync/location/location_monitor.h"
#include "engine/sync/location/replaced.h"
#include "engine/sync/pending/word_check.h"
#include "engine/sync/transfer/filelist.h"
#include "engine/sync/transfer/transfer.h"
#include "engine/sync/transfer/transfer_missing.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "engine/sync/transfer/transfer_queue.h"
#include "engine/sync/transfer/transfer_row.h"
#include "engine/sync/transfer/transfer_view.h"
#include "net/loop.h"
#include "util/hex.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"
#include "wire/manifest.h"
#include "util/log.h"

enum {
    BATCH = 2000,   /* items examined per turn of the loop */
    LOOKS_MAX = 64, /* concurrent disk checks for --once */
    /* Delay for the user's own items: their listing may arrive before their row
     * exists. */
    OWN_MS = 2000,
    /* Time for the tracker to count the author of a new item as a seeder. */
    COUNTED_MS = 5000,
    RETRY_MS = 2000, /* first retry delay; doubles with each failure */
    RETRY_DOUBLINGS = 10,
    RESUME_MS = 8000, /* the same for resuming a failed transfer */
    RESUME_DOUBLINGS = 8,
    /* Retry interval of an item that exceeds --max; the trash may have
     * shrunk. */
    ROOM_MS = 5000,
    /* Interval for measuring kept files, which the user may have deleted. */
    RECOUNT_MS = 30000,
    /* Lifetime of a follow_known snapshot; short, so that a retry gets a new
     * one. */
    KNOWN_MS = 1000,
    /* Other members see a download only once it runs, so a rule with --copies
     * starts only about this much at a time. */
    VOLUNTEER_FILES = 32,
    VOLUNTEER_BYTES = 64 << 20,
};

static struct core *core_of(const struct follow_rule *r)
{
    return r->all->core;
}

static int64_t now_of(const struct follow_rule *r)
{
    return loop_now_ms(core_of(r)->loop);
}

/* ---- Facts -------------------------------------------------------------- */

/* The item's newest version in the catalog, or NULL. With `or_unchecked`,
 * versions whose signature has not been checked yet count too. */
static const struct catalog_file *newest(const struct follow_item *i,
                                         bool or_unchecked)
{
    const struct catalog *k =
        filelist_loaded(core_of(i->rule)->files, i->rule->group);
    const struct catalog_file *f = k != NULL ? catalog_named(k, i->name) : NULL;
    const struct catalog_file *best = NULL;

    for (; f != NULL; f = catalog_next_named(f)) {
        if ((f->publisher != NULL ||
             (or_unchecked && f->check < CATALOG_SIGNED)) &&
            strcmp(f->by, i->by) == 0 && !catalog_file_is_older(f) &&
            (best == NULL || f->serial > best->serial)) {
            best = f;
        }
    }
    return best;
}

struct index_row *follow_run_main_copy(struct index *x, const struct listing *l)
{
    struct index_row *original = index_main(x, l, INDEX_ORIGINAL);

    return original != NULL ? original : index_main(x, l, INDEX_DOWNLOAD);
}

struct kept_recount_job {
    struct profiledb *db;
    uint8_t copy[INDEX_HASH];
    char path[];
};

static void recount_work(void *arg)
{
    const struct kept_recount_job *n = arg;
    struct map *list = map_new();

    if (diskping_answers(n->path, DISKPING_BRIEF) &&
        kept_load(n->db, n->copy, list) == 0) {
        kept_recount(n->db, n->copy, list, n->path);
    }
    map_free(list, free);
}

/* Returns the stored size of a folder's kept files. With `refreshes`, a worker
 * measures them again for a later call. */
static uint64_t count_kept(struct follow_rule *r, const struct index_row *row,
                           bool refreshes)
{
    struct profiledb *db = profile_db(core_of(r)->profile);
    const uint64_t bytes = kept_totals(db, row->copy).bytes;

    if (bytes > 0 && refreshes && row->state != INDEX_INCOMPLETE) {
        const size_t size = strlen(row->directory) + strlen(row->file_name) + 2;
        struct kept_recount_job *n = mem_alloc(sizeof *n + size);

        n->db = db;
        memcpy(n->copy, row->copy, INDEX_HASH);
        (void)snprintf(n->path, size, "%s/%s", row->directory, row->file_name);
        disk_submit(core_of(r)->port, &(struct disk_job){.work = recount_work,
                                                         .done = free,
                                                         .drop = free,
                                                         .arg = n,
                                                         .lane = r->all,
                                                         .class = DISK_NORMAL});
    }
    return bytes;
}

uint64_t follow_run_count(struct follow_rule *r)
{
    const bool refreshes = r->max > 0 && r->recount_ms <= now_of(r);
    const struct index_row *row;
    size_t cursor = 0;
    uint64_t updates = 0;

    r->used = r->trash =
        trash_size(profile_db(core_of(r)->profile), r->directory);
    r->is_counted = true;
    if (refreshes) {
        r->recount_ms = now_of(r) + RECOUNT_MS;
    }
    while ((row = index_next(core_of(r)->index, r->group, &cursor)) != NULL) {
        if (!row->is_original && (!row->is_away || row->is_unmounted) &&
            mounts_is_below(row->directory, r->directory) &&
            follow_rule_covers(r, row->group_id, row->by, row->name)) {
            const struct follow_item *i =
                map_get(r->all->ordered, row->hash, INDEX_HASH);

            const uint64_t size = i != NULL && row->state < INDEX_COMPLETE
                                      ? i->cost
                                      : row->chosen_size;

            r->used += size;
            r->used += row->is_directory ? count_kept(r, row, refreshes) : 0;
            if (i != NULL && row->state == INDEX_INCOMPLETE &&
                row->order == NULL) {
                /* The old version still takes space, but has no row. */
                r->used += i->held_size;
            }
            updates += i != NULL && i->is_update ? size : 0;
        }
    }
    return r->used - updates;
}

/* Counting visits all rows of the group, so it is repeated only when the
 * running sum leaves too little room. */
uint64_t follow_run_room(struct follow_rule *r, uint64_t cost)
{
    if (r->max == 0) {
        return UINT64_MAX;
    }
    if (!r->is_counted && cost + r->used > r->max) {
        (void)follow_run_count(r);
    }
    return r->max > r->used ? r->max - r->used : 0;
}

/* ---- Ordering ----------------------------------------------------------- */

void follow_run_fail(struct follow_item *i, enum follow_state state,
                     const char *why)
{
    struct follow_rule *r = i->rule;
    unsigned doublings =
        i->failures < RETRY_DOUBLINGS ? i->failures : RETRY_DOUBLINGS;

    i->failures += state == FOLLOW_FAILED;
    i->is_stuck |= i->failures > 1;
    i->state = state;
    i->due_ms =
        state == FOLLOW_FAILED ? now_of(r) + (RETRY_MS << doublings) : 0;
    mem_set_string(&i->why, why);
    timer_start(r->all->soon, 0);
}

void follow_run_ask_consent(struct follow_item *i)
{
    follow_run_fail(
        i, FOLLOW_HIDDEN,
        _("it has hidden names; allow them when you follow (--hidden)"));
}

struct file_selection *follow_run_selection(const struct follow_rule *r)
{
    struct file_selection *changes = NULL;

    selection_add(&changes, SELECT_EXCLUDE, "");
    selection_add(&changes, SELECT_ONLY, "");
    selection_append(&changes, r->words);
    return changes;
}

static void order(struct follow_item *i, const struct catalog_file *f,
                  const struct index_row *held)
{
    struct follow_rule *r = i->rule;
    struct index_row *same = index_get(core_of(r)->index, i->hash);
    const bool selects = (r->words != NULL || i->needs_selection) &&
                         (held == NULL || !held->is_original);
    const bool has_moved = i->moved_directory != NULL;
    struct pending_request w = {
        .filter = selects ? follow_run_selection(r) : NULL,
        .group = r->group,
        .words = i->name,
        .directory = held != NULL ? held->directory
                     : has_moved  ? i->moved_directory
                                  : r->directory,
        .file_name = held != NULL ? held->file_name
                     : has_moved  ? i->moved_name
                                  : NULL,
        /* Adopt an existing copy only if its update was refused: adopting would
         * bring back files that the user has deleted. */
        .adopts = i->may_adopt && (held == NULL || i->failure == P2P_EOCCUPIED),
        .updates_original = r->updates_original,
        .takes_hidden = r->takes_hidden,
        .is_followed = true};
    /* A new selection for the version that we have does not pass through
     * follow_admit.c, so its manifest is checked here. */
    const struct manifest *m = selects && same != NULL && same == held &&
                                       transfer_of(core_of(r), same) != NULL
                                   ? transfer_manifest(same->transfer)
                                   : NULL;
    struct follow_item *rival;
    struct err e = {0};
    int rv;

    if (m != NULL && same->lacks_consent && !r->takes_hidden &&
        pending_hidden_needs_consent(m, r->words)) {
        follow_run_ask_consent(i);
        selection_clear(&w.filter);
        return;
    }
    if (selects && i->needs_selection) {
        selection_add(&w.filter, SELECT_END_EXCEPTION, r->typed_exclude);
    }
    rv = pending_enqueue(core_of(r), &w, f, &e);
    selection_clear(&w.filter);
    if (rv < 0) {
        follow_run_fail(i, FOLLOW_FAILED, e.text);
        return;
    }
    i->state = FOLLOW_COMING;
    i->awaits_list =
        r->words != NULL ||
        (!r->takes_hidden && (f->is_directory || i->name[0] == '.'));
    if (m != NULL) {
        const struct choice_sum sum = selection_sum_excluded(r->words, m);

        word_check_add_item(r->check, m);
        follow_rule_count_excluded(i, sum.files, sum.bytes);
        r->may_unpark |= transfer_state(same->transfer) == TRANSFER_WAITING;
    }
    i->is_update = held != NULL || has_moved;
    i->held_size = held != NULL ? held->chosen_size : 0;
    i->needs_look = false; /* the download examines each file */
    i->due_ms = 0;
    r->used += i->cost;
    r->progress_ms = now_of(r);
    rival = map_put(r->all->ordered, i->hash, INDEX_HASH, i);
    /* If two rules order the same version, the later selection wins. Otherwise
     * they would undo each other's selection for ever. */
    if (rival != NULL && rival != i) {
        rival->needs_selection = false;
    }
}

static uint64_t dice(const char *seed, const uint8_t hash[INDEX_HASH])
{
    static const uint64_t no_secret[2];
    const uint64_t key[2] = {
        siphash(no_secret, (const uint8_t *)seed, strlen(seed)), 0};

    return siphash(key, hash, INDEX_HASH);
}

static uint32_t copies_of(const struct catalog_file *f)
{
    const uint32_t listed =
        (uint32_t)f->copies.online + f->copies.recent + f->leechers;
    const uint32_t offered = (uint32_t)f->near_seeders + f->near_leechers;

    return listed > offered ? listed : offered;
}

/* Schedule an item for --copies. The rarest items come first; among equally
 * rare ones, each computer has a different order. */
static void volunteer(struct follow_item *i, const struct catalog_file *f,
                      const struct roster *roster)
{
    struct profile *p = core_of(i->rule)->profile;
    const struct roster_member *me = roster_find(roster, profile_user_id(p));
    const uint64_t own = dice(profile_computer(p), i->hash);
    const int64_t delay = follow_delay_ms(
        me != NULL ? (uint32_t)(me - roster->members) : 0, roster->member_count,
        i->rule->goal - copies_of(f), dice("", i->hash), own);

    i->due_ms = i->since_ms + delay;
    i->urgency =
        (uint64_t)copies_of(f) << 48 | (uint64_t)delay << 16 | own >> 48;
}

static void want(struct follow_item *i, const struct catalog_file *f,
                 const struct index_row *held, bool has_turn)
{
    struct follow_rule *r = i->rule;
    const struct roster *roster = group_roster(follow_rule_group(r));
    const struct listing l = catalog_listing(f);
    const int64_t now = now_of(r);
    const bool volunteers =
        r->goal > 0 && held == NULL && i->moved_directory == NULL;
    const bool was_blocked = i->state == FOLLOW_BLOCKED;

    i->since_ms = i->state == FOLLOW_WANTED ? i->since_ms : now;
    i->state = FOLLOW_WANTED;
    i->due_ms = i->since_ms;
    i->urgency = 0;
    if (volunteers) {
        volunteer(i, f, roster);
    }
    if (text_equal(i->by, profile_user_id(core_of(r)->profile)) &&
        !original_is_mine(core_of(r), held)) {
        i->due_ms += OWN_MS;
    }
    if (!listing_is_by_author(&l, roster) &&
        (held != NULL || roster_find(roster, i->by) != NULL)) {
        follow_run_fail(
            i, FOLLOW_BLOCKED,
            _("its newest version is not signed by the member who shared it"));
    } else if (volunteers && f->seeders + f->near_seeders == 0) {
        if (was_blocked || now - i->since_ms >= COUNTED_MS) {
            follow_run_fail(i, FOLLOW_BLOCKED, _("nobody online has it"));
        }
    } else if (i->due_ms <= now && (i->urgency == 0 || has_turn)) {
        order(i, f, held);
    }
}

static void begin_version(struct follow_item *i, const uint8_t hash[INDEX_HASH])
{
    if (map_get(i->rule->all->ordered, i->hash, INDEX_HASH) == i) {
        map_remove(i->rule->all->ordered, i->hash, INDEX_HASH);
        pending_cancel_followed(core_of(i->rule), i->hash);
        i->rule->is_counted = false;
    }
    memcpy(i->hash, hash, INDEX_HASH);
    i->state = FOLLOW_DONE;
    i->cost = i->failures = 0;
    i->resume_ms = 0;
    i->is_told = i->is_skipped = false;
}

bool follow_run_yields(const struct follow_rule *r, const struct listing *l)
{
    const struct follow_rule *other;

    TAILQ_FOREACH(other, &r->all->rules, link)
    {
        if (r->name == NULL && r->once == 0 && other->name != NULL &&
            other->once == 0 && strcmp(other->key, r->key) == 0 &&
            follow_rule_covers(other, l->group, l->by, l->name)) {
            return true;
        }
    }
    return false;
}

/* Only wakes the rules. The check's findings change the row, and so arrive
 * through follow_run_on_row(). */
static void on_looked(void *core, enum place_state state, const char *why)
{
    struct core *c = core;

    (void)state;
    (void)why;
    if (!c->is_stopping) {
        timer_start(((struct follows *)pending_follower_arg(c))->soon, 0);
    }
}

size_t follow_run_count_looks(struct core *c)
{
    return location_count_looks(c, on_looked) + location_is_judging(c);
}

static bool is_checking(const struct index_row *row)
{
    return row->transfer != NULL &&
           transfer_state(row->transfer) == TRANSFER_CHECKING;
}

/* Fill in `is_checking` and `is_damaged` for a copy of the newest version. */
static void inspect(struct follow_item *i, struct index_row *row,
                    struct follow_facts *facts)
{
    char *damage = NULL;

    if (row->is_original && facts->is_own) {
        return;
    }
    if (i->needs_look && row->state != INDEX_INCOMPLETE) {
        location_look(core_of(i->rule), row, on_looked, core_of(i->rule));
    }
    i->needs_look = false;
    facts->is_checking = is_checking(row);
    if (transfer_row_is_unreadable(row)) {
        damage = mem_strdup(_("its record is damaged; share or download it "
                              "again at the same path, or 'forget' it"));
    } else if (row->transfer != NULL && !facts->is_checking) {
        damage = transfer_missing_damage(row->transfer);
    }
    facts->is_damaged = damage != NULL;
    if (damage != NULL) {
        free(i->why);
        i->why = damage;
    }
}

/* No manifest is read for a single file that we already have, so --only and
 * --exclude are checked against its name. `copy` may be NULL. */
static void check_single_file(struct follow_item *i,
                              const struct index_row *copy)
{
    struct manifest_file file = {.path = i->name, .true_path = i->name};
    const struct manifest m = {
        .true_name = i->name, .files = &file, .file_count = 1};

    if (copy != NULL && !copy->is_directory) {
        word_check_add_item(i->rule->check, &m);
    }
}

static void decide(struct follow_item *i, const struct catalog_file *f,
                   const struct listing *l, bool has_turn)
{
    struct follow_rule *r = i->rule;
    struct core *c = core_of(r);
    struct index_row *same = index_wanted(c->index, i->hash);

    const struct index_row *behind =
        r->updates_original ? original_behind(c, l) : NULL;
    const bool is_here = same != NULL && same->order == NULL &&
                         (behind == NULL || same->state != INDEX_COMPLETE);
    struct follow_facts facts = {
        .is_newest = is_here,
        .held = is_here ? same : follow_run_main_copy(c->index, l),
        .is_ordered = same != NULL && same->order != NULL,
        .updates_original = behind != NULL || (r->updates_original && is_here &&
                                               same->state == INDEX_INCOMPLETE),
        .is_own = text_equal(i->by, profile_user_id(c->profile)),
        .goal = i->moved_directory != NULL ? 0 : r->goal,
        .copies = copies_of(f)};
    static const char *const verdicts[] = {
        [FOLLOW_DONE] = "nothing to do",
        [FOLLOW_REMOVED] = "the user removed it",
        [FOLLOW_WANTED] = "download it",
        [FOLLOW_COMING] = "it is being downloaded",
        [FOLLOW_AWAY] = "its disk is not mounted",
        [FOLLOW_DAMAGED] = "its copy is damaged",
        [FOLLOW_ORIGINAL] = "the original is not updated",
        [FOLLOW_NO_ROOM] = "it exceeds --max",
    };
    enum follow_state state;

    if (follow_moved_seek(i, facts.held)) {
        i->state = FOLLOW_WANTED;
        i->due_ms = i->search_ms;
        return;
    }
    if (is_here) {
        inspect(i, same, &facts);
    }
    /* Check for overwritten files (replaced.h). An older version is checked
     * only after its update, unless it is away and so cannot be updated. */
    if (facts.held != NULL && (is_here || facts.held->is_away) &&
        replaced_has(facts.held) && !r->all->is_dismissed(c, facts.held)) {
        facts.is_damaged = true;
        mem_set_string(
            &i->why, _("most of its files were overwritten, or replaced by "
                       "unknown ones; 'verify --repair' downloads them again"));
    }
    /* The cost of an update or a selection is known only from the manifest. */
    if (r->words == NULL &&
        (facts.held == NULL ||
         !mounts_is_below(facts.held->directory, r->directory))) {
        i->cost = f->size;
    }
    facts.is_declined = facts.held == NULL && follow_rule_is_declined(c, l);
    facts.cost = i->cost;
    facts.room = follow_run_room(r, is_here ? 0 : i->cost);
    state = follow_decide(&facts);
    check_single_file(i, is_here ? same : NULL);
    i->needs_selection &=
        !is_here || (same->is_directory && !same->is_original);
    if (i->needs_selection && is_here && !same->is_paused &&
        !facts.is_checking &&
        (state == FOLLOW_DONE || state == FOLLOW_COMING)) {
        state = FOLLOW_WANTED;
    }
    log_trace("decide", "following %s: %s", i->name, verdicts[state]);
    if ((state == FOLLOW_DONE && !(i->needs_selection && is_here)) ||
        (facts.is_declined &&
         continuation_find(c, r->group, i->by, i->name) != NULL)) {
        i->clock.waited_ms = 0;
        follow_rule_drop_item(i);
    } else if ((i->state == FOLLOW_FAILED || i->state == FOLLOW_HIDDEN) &&
               facts.is_ordered) {
        /* Another download of this version is already pending, and counts as
         * the retry. If each rule queued its own, two rules would alternate
         * without any backoff. */
        if (i->state == FOLLOW_FAILED && i->due_ms <= now_of(r) &&
            !follow_run_is_moving(i)) {
            follow_run_fail(i, FOLLOW_FAILED, i->why);
        }
    } else if (state != FOLLOW_WANTED) {
        i->state = state;
        i->due_ms =
            state == FOLLOW_NO_ROOM ? now_of(r) + ROOM_MS : i->search_ms;
    } else if (i->state != FOLLOW_HIDDEN &&
               (i->state != FOLLOW_FAILED || i->due_ms <= now_of(r))) {
        want(i, f, facts.held, has_turn);
    }
}

static void examine(struct follow_item *i, bool has_turn)
{
    const struct catalog_file *f = newest(i, false);
    uint8_t hash[INDEX_HASH];
    struct listing l;

    if (f != NULL) {
        l = catalog_listing(f);
        i->rule->has_lost_item = false;
    } else if (i->clock.waited_ms > 0 && newest(i, true) != NULL) {
        /* A new version awaits its signature check. Dropping the item meanwhile
         * would clear its entry in `status`. */
        i->state = FOLLOW_WANTED;
        i->due_ms = now_of(i->rule);
        return;
    } else if (i->rule->name != NULL && i->state != FOLLOW_DONE) {
        i->rule->has_lost_item = true;
    }
    if (f == NULL || follow_run_yields(i->rule, &l)) {
        follow_rule_drop_item(i);
        return;
    }
    (void)hex_decode(f->hash, hash, sizeof hash);
    if (memcmp(hash, i->hash, sizeof hash) != 0) {
        begin_version(i, hash);
    }
    if (!i->is_skipped &&
        map_get(i->rule->all->ordered, hash, sizeof hash) != i) {
        decide(i, f, &l, has_turn);
    }
}

/* ---- Changes ------------------------------------------------------------ */

static void touch_file(struct follow_rule *r, const struct catalog_file *f)
{
    if (r->name != NULL && strcmp(r->name, f->name) != 0) {
        return;
    }
    if (f->is_dropped) {
        r->has_dropped = true;
        return;
    }
    if (f->is_directory) { /* notifies the user if it continues an orphan */
        (void)continuation_held(core_of(r), r->group, f);
    }
    if (r->by == NULL || strcmp(r->by, f->by) == 0) {
        follow_rule_touch(follow_rule_item(r, f->by, f->name, true));
    }
}

/* The catalog has one queue of changes for all rules of its group, so each
 * change is passed to all of them. */
static void read_changes(struct follow_rule *first, struct catalog *k)
{
    const bool is_new = !catalog_has_reader(k, CATALOG_FOR_FOLLOW);
    const struct catalog_file *f;
    struct follow_rule *r;

    catalog_add_reader(k, CATALOG_FOR_FOLLOW);
    do {
        f = catalog_next_changed(k, CATALOG_FOR_FOLLOW);
        TAILQ_FOREACH(r, &first->all->rules, link)
        {
            if (strcmp(r->key, first->key) != 0) {
                continue;
            }
            r->is_walked &= !is_new;
            if (f != NULL && r->is_walked) {
                touch_file(r, f);
            }
        }
    } while (f != NULL);
}

static void walk(struct follow_rule *r, const struct catalog *k)
{
    const struct catalog_file *f;
    struct follow_item *i;
    size_t cursor = 0;

    r->is_walked = true;
    (void)follow_run_count(r);
    while ((i = map_next(r->items, &cursor, NULL, NULL)) != NULL) {
        follow_rule_touch(i);
    }
    for (cursor = 0; (f = catalog_next(k, &cursor)) != NULL;) {
        touch_file(r, f);
    }
    for (cursor = 0; (i = map_next(r->items, &cursor, NULL, NULL)) != NULL;) {
        i->needs_look = r->once != 0;
        i->needs_selection |= r->has_new_selection;
    }
}

static void note_selected(struct follow_rule *r)
{
    const struct follow_item *i;
    size_t cursor = 0;

    do {
        i = map_next(r->items, &cursor, NULL, NULL);
    } while (i != NULL && (!i->needs_selection || i->is_skipped));
    r->has_new_selection = i != NULL;
    if (i == NULL && r->once == 0) {
        follow_rule_store(r);
    }
}

void follow_run_adopt(struct follow_rule *r, const struct catalog *k)
{
    struct follow_item *i;
    size_t cursor = 0;

    walk(r, k);
    r->is_walked = false;
    while ((i = map_next(r->items, &cursor, NULL, NULL)) != NULL) {
        i->may_adopt = true;
    }
}

void follow_run_expire_known(struct follow_rule *r)
{
    if (now_of(r) - r->known_ms >= KNOWN_MS || map_count(r->items) == 0) {
        follow_known_unref(r->known);
        r->known = NULL;
    }
}

void follow_run_changes(struct follow_rule *r)
{
    struct catalog *k = filelist_catalog(core_of(r)->files, r->group);
    struct follow_item *i;

    read_changes(r, k);
    if (!r->is_walked) {
        walk(r, k);
    }
    for (int n = 0; n < BATCH && (i = TAILQ_FIRST(&r->dirty)) != NULL; n++) {
        if (i->needs_look && follow_run_count_looks(core_of(r)) >= LOOKS_MAX) {
            return;
        }
        TAILQ_REMOVE(&r->dirty, i, link);
        i->is_dirty = false;
        examine(i, false);
    }
    if (!TAILQ_EMPTY(&r->dirty)) {
        timer_start(r->all->soon, 1);
    } else if (r->has_new_selection) {
        note_selected(r);
    }
    follow_run_expire_known(r);
}

/* Apply the rule's --keep to a copy that has no such setting yet, even if `get`
 * made the copy. */
static void pass_keeping(const struct follow_rule *r,
                         const struct index_row *row)
{
    struct profiledb *db = profile_db(core_of(r)->profile);
    struct listing l;

    indexrow_listing(row, &l);
    if (!row->is_original && row->order == NULL && !follow_run_yields(r, &l) &&
        kept_choice(db, row->copy) == KEEP_UNSET) {
        kept_set_choice(db, row->copy, KEEP_ON);
    }
}

void follow_run_on_row(void *follows, const struct index_row *row,
                       bool is_removed)
{
    const bool is_gone = is_removed || row->is_away;
    struct follow_rule *r;

    TAILQ_FOREACH(r, &((struct follows *)follows)->rules, link)
    {
        if (follow_rule_covers(r, row->group_id, row->by, row->name)) {
            struct follow_item *i = follow_rule_item(
                r, row->by, row->name,
                is_gone || row->needs_details || is_checking(row) ||
                    (row->is_paused && row->state == INDEX_INCOMPLETE));

            if (r->updates_original && r->once == 0 && !is_gone &&
                original_is_mine(core_of(r), row) &&
                strcmp(r->directory, row->directory) != 0) {
                mem_set_string(&r->directory, row->directory);
                follow_rule_store(r);
            }
            if (r->keeps_deleted && !is_gone) {
                pass_keeping(r, row);
            }
            r->is_counted &= !is_gone || row->order != NULL;
            if (i != NULL && i->state == FOLLOW_REMOVED && !is_gone) {
                r->used += row->chosen_size;
            }
            follow_rule_touch(i);
        }
    }
}

/* ---- Delayed work ------------------------------------------------------- */

static int compare_urgency(const void *left, const void *right)
{
    uint64_t a = (*(struct follow_item *const *)left)->urgency;
    uint64_t b = (*(struct follow_item *const *)right)->urgency;

    return (a > b) - (a < b);
}

bool follow_run_is_moving(const struct follow_item *i)
{
    struct core *c = core_of(i->rule);
    const struct index_row *row = index_wanted(c->index, i->hash);

    if (row != NULL && row->transfer != NULL) {
        return !transfer_queue_is_stalled(row->transfer) &&
               !transfer_queue_is_parked(row->transfer);
    }
    return row != NULL && transfer_row_state(c, row) == TRANSFER_QUEUED;
}

/* Rules run unattended, so a failed transfer is resumed automatically: with
 * exponential backoff, or a single time for --once. */
static void resume_failed(struct follow_item *i)
{
    struct follow_rule *r = i->rule;
    struct core *c = core_of(r);
    struct index_row *row = index_get(c->index, i->hash);
    const bool is_due = i->resume_ms != 0 || r->once != 0;
    unsigned doublings =
        i->failures < RESUME_DOUBLINGS ? i->failures : RESUME_DOUBLINGS;

    if (i->resume_ms > now_of(r) || row == NULL || row->is_away ||
        row->state != INDEX_INCOMPLETE || row->is_paused ||
        transfer_row_state(c, row) != TRANSFER_FAILED ||
        (is_due && transfer_must_wait(c, row))) {
        return;
    }
    i->resume_ms =
        r->once != 0 ? INT64_MAX : now_of(r) + (RESUME_MS << doublings);
    if (is_due && transfer_of(c, row) != NULL) {
        i->failures++;
        r->progress_ms = now_of(r);
        transfer_resume(row->transfer, 0);
    }
}

struct eviction {
    struct profiledb *db;
    uint64_t bytes;
    char directory[];
};

static void evict_work(void *arg)
{
    const struct eviction *e = arg;

    trash_make_room(e->db, e->directory, NULL, e->bytes);
}

/* Delete old files from the trash so that `cost` fits under --max, but only if
 * the setting allows it and the trash is large enough for that. */
static void evict_trash(struct follow_rule *r, uint64_t cost)
{
    struct eviction *e;
    uint64_t needed;

    (void)follow_run_count(r);
    needed = r->used + cost;
    if (needed > r->max && needed - r->max <= r->trash) {
        e = mem_alloc(sizeof *e + strlen(r->directory) + 1);
        e->db = profile_db(core_of(r)->profile);
        e->bytes = needed - r->max;
        memcpy(e->directory, r->directory, strlen(r->directory) + 1);
        disk_submit(core_of(r)->port, &(struct disk_job){.work = evict_work,
                                                         .done = free,
                                                         .drop = free,
                                                         .arg = e,
                                                         .lane = r->all,
                                                         .class = DISK_NORMAL});
    }
}

void follow_run_due(struct follow_rule *r)
{
    struct follow_item *i, **due = mem_calloc(map_count(r->items) + 1,
                                              sizeof(struct follow_item *));
    size_t cursor = 0, count = 0, files = 0;
    uint64_t bytes = 0, least = UINT64_MAX;

    r->has_wanted = false;
    while ((i = map_next(r->items, &cursor, NULL, NULL)) != NULL) {
        const bool is_due = i->due_ms != 0 && i->due_ms <= now_of(r);

        if (r->has_dropped && newest(i, false) == NULL) {
            follow_rule_touch(i);
        } else if (i->state == FOLLOW_COMING && follow_run_is_moving(i)) {
            files++;
            bytes += i->cost;
        } else if (i->state == FOLLOW_COMING) {
            resume_failed(i);
        } else if (is_due && i->state == FOLLOW_WANTED && i->urgency != 0) {
            due[count++] = i;
        } else if (is_due) {
            least =
                i->state == FOLLOW_NO_ROOM && i->cost < least ? i->cost : least;
            follow_rule_touch(i);
        }
        r->has_wanted |= i->state == FOLLOW_WANTED;
    }
    if (files > 0 || r->has_wanted) {
        r->progress_ms = now_of(r);
    }
    count = r->is_fresh ? count : 0;
    r->is_fresh = false;
    r->has_dropped = false;
    if (least != UINT64_MAX) {
        evict_trash(r, least);
    }
    qsort(due, count, sizeof(struct follow_item *), compare_urgency);
    for (size_t n = 0;
         n < count && files++ < VOLUNTEER_FILES + count / VOLUNTEER_FILES &&
         bytes < VOLUNTEER_BYTES;
         n++) {
        bytes += due[n]->cost;
        examine(due[n], true);
    }
    free(due);
}

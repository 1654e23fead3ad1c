/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/follow/follow_order.h"

#include <string.h>

#include "engine/group/catalog/catalog.h"
#include "engine/group/history/group.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/item.h"
#include "engine/sync/follow/follow_accepted.h"
#include "engine/sync/follow/follow_once.h"
#include "engine/sync/lookup/original.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/local_copies/hidden_consent.h"
#include "engine/sync/lookup/word_check.h"
#include "engine/sync/transfer/copy_describe.h"
#include "engine/sync/transfer/transfer_choice.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "engine/sync/transfer/transfer_queue.h"
#include "engine/sync/transfer/transfer_row.h"
#include "engine/sync/transfer/transfer_view.h"
#include "net/loop.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"

enum {
    /* Delay for the user's own items: their listing may arrive before their row
     * exists. */
    OWN_MS = 2000,
    /* Time for the tracker to count the author of a new item as a seeder. */
    COUNTED_MS = 5000,
    RETRY_MS = 2000, /* first retry delay; doubles with each failure */
    RETRY_DOUBLINGS = 10,
};

void follow_order_fail(struct follow_item *i, enum follow_state state,
                       const char *why)
{
    struct follow_rule *r = i->rule;
    unsigned doublings =
        i->failures < RETRY_DOUBLINGS ? i->failures : RETRY_DOUBLINGS;

    i->failures += state == FOLLOW_FAILED;
    i->is_stuck |= i->failures > 1;
    i->state = state;
    i->due_ms = state == FOLLOW_FAILED
                    ? follow_rule_now_ms(r) + (RETRY_MS << doublings)
                    : 0;
    mem_set_string(&i->why, why);
    timer_start(r->all->soon, 0);
}

/* A copy that takes over gets the selection of the old one, unless the rule has
 * its own. */
static struct file_selection *read_moved_selection(const struct follow_item *i)
{
    struct core *c = i->rule->all->core;
    const struct index_row *old = index_find(c->index, &i->moved_from);
    struct item_record *record = NULL;
    struct file_selection *words;

    if (old != NULL && old->transfer != NULL) {
        return transfer_choice_filter(old->transfer);
    }
    (void)item_load(profile_db(c->profile), i->moved_from, &record, NULL);
    words = record != NULL ? selection_copy(record->filter) : NULL;
    item_record_free(record);
    return words;
}

/* The changes to the copy's selection, or NULL; selection_clear(). */
static struct file_selection *choose_selection(const struct follow_item *i,
                                               const struct catalog_file *f,
                                               const struct index_row *held)
{
    const struct follow_rule *r = i->rule;
    struct file_selection *changes;

    if (held != NULL && held->is_original) {
        return NULL;
    }
    if (held == NULL && i->moved_directory != NULL &&
        (r->terms.is_once || r->terms.words == NULL)) {
        return read_moved_selection(i);
    }
    if (r->terms.is_once && f->is_directory) {
        return follow_once_selection(i, held);
    }
    if (r->terms.words == NULL && !i->needs_selection) {
        return NULL;
    }
    changes = follow_rule_selection(r);
    if (i->needs_selection) {
        selection_add(&changes, SELECT_END_EXCEPTION, r->typed_exclude);
    }
    return changes;
}

/* A stored rule has only given its selection to a finished copy, and was told
 * that the user has changed a file there. That is no failed download; `status`
 * has a note for it. */
static bool has_met_edit(const struct follow_item *i, int code)
{
    const struct index_row *row = index_get(i->rule->all->core->index, i->hash);

    if (code != P2P_EVERIFY && code != P2P_EEXIST) {
        return false;
    }
    return !i->rule->terms.is_once && i->needs_selection && row != NULL &&
           row->state == INDEX_DAMAGED;
}

static void note_end(struct follow_item *i, int code, const char *why)
{
    i->failure = code;
    i->is_stuck &= code != 0;
    i->may_adopt &= code != 0;
    i->was_widened |= i->needs_selection && code == 0;
    i->needs_selection &= code != 0;
    if (code != 0 && i->state != FOLLOW_HIDDEN && !i->is_skipped) {
        follow_order_fail(i, FOLLOW_FAILED,
                          why != NULL ? why : _(err_text(code)));
    }
}

/* A superseded request has not failed: the rule waits for the other one. */
static void on_result(void *item, struct request_result result)
{
    struct follow_item *i = item;

    i->request = NULL;
    i->cost = result.cost;
    i->is_skipped = result.is_skipped;
    if (result.is_skipped) {
        i->state = FOLLOW_DONE;
    } else if (result.needs_consent) {
        follow_order_fail(i, FOLLOW_HIDDEN,
                          _(obstacle_type(OBSTACLE_HIDDEN)->sentence));
    }
    if (!result.is_superseded) {
        note_end(i, has_met_edit(i, result.code) ? 0 : result.code, result.why);
    }
    follow_rule_touch(i);
}

static struct rule_demand make_demand(struct follow_item *i,
                                      const struct catalog_file *f,
                                      const struct index_row *held)
{
    struct rule_terms *terms = &i->rule->terms;
    const bool may_be_hidden = f->is_directory || i->name[0] == '.';

    return (struct rule_demand){
        .terms = terms,
        .on_result = on_result,
        .owner = i,
        .cost = i->cost,
        .replaced_size = held != NULL ? held->chosen_size : 0,
        .has_place = held != NULL || i->moved_directory != NULL,
        .is_moved = i->moved_directory != NULL,
        .may_adopt = i->may_adopt,
        .tallies =
            terms->words != NULL || (may_be_hidden && !terms->takes_hidden)};
}

/* The caller clears the result's `filter`. */
static struct copy_request make_request(struct follow_item *i,
                                        const struct catalog_file *f,
                                        const struct index_row *held)
{
    const struct follow_rule *r = i->rule;
    struct copy_request w = {
        .filter = choose_selection(i, f, held),
        .group = r->terms.group,
        .words = i->name,
        .directory = r->terms.directory,
        /* Adopt an existing copy only if its update was refused: adopting would
         * bring back files that the user has deleted. */
        .adopts = i->may_adopt && (held == NULL || i->failure == P2P_EOCCUPIED),
        .updates_original = r->updates_original,
        .takes_hidden = r->terms.takes_hidden,
        .source = SOURCE_RULE,
        .target = TARGET_MAIN,
        .is_paused = follow_accepted_is_paused(i),
        .rule = make_demand(i, f, held),
        /* What a folder lacks that is new to us has never arrived there. */
        .restores = r->terms.is_confined && held == NULL};

    if (r->terms.is_confined) {
        w.target = i->is_secondary ? TARGET_EXACT_SECONDARY : TARGET_EXACT;
    }
    if (held != NULL) {
        w.directory = held->directory;
        w.file_name = held->file_name;
    } else if (i->moved_directory != NULL) {
        w.directory = i->moved_directory;
        w.file_name = i->moved_name;
        w.keep =
            kept_choice(profile_db(r->all->core->profile), i->moved_from.copy);
        w.restores = i->moved_lacks_files;
    } else if (i->lost_serial != 0) {
        w.keep = kept_choice(profile_db(r->all->core->profile), i->lost.copy);
    }
    return w;
}

static bool is_for_same_copy(const struct follow_item *a,
                             const struct follow_item *b)
{
    if (memcmp(a->hash, b->hash, INDEX_HASH) != 0 ||
        a->is_secondary != b->is_secondary) {
        return false;
    }
    return !a->is_secondary ||
           strcmp(a->rule->terms.directory, b->rule->terms.directory) == 0;
}

/* If two rules ask for one copy, the later selection wins. Otherwise they would
 * undo each other's selection for ever. Call it before the request is made,
 * which may end the other one. */
static void overrule_others(const struct follow_item *i)
{
    struct follow_rule *r;

    TAILQ_FOREACH(r, &i->rule->all->rules, link)
    {
        struct follow_item *other =
            r != i->rule ? follow_rule_requesting(r, i->by, i->name) : NULL;

        if (other != NULL && is_for_same_copy(i, other)) {
            other->needs_selection = false;
        }
    }
}

static void order(struct follow_item *i, const struct catalog_file *f,
                  const struct index_row *held)
{
    struct follow_rule *r = i->rule;
    struct copy_request w = make_request(i, f, held);
    const bool reselects = w.filter != NULL && held != NULL &&
                           memcmp(held->hash, i->hash, INDEX_HASH) == 0;
    struct err e = {0};

    r->may_unpark |= reselects && held->transfer != NULL &&
                     transfer_state(held->transfer) == TRANSFER_WAITING;
    overrule_others(i);
    i->request = local_copies_enqueue(r->all->core, &w, f, &e);
    selection_clear(&w.filter);
    if (i->request == NULL) {
        follow_order_fail(i, FOLLOW_FAILED, e.text);
        return;
    }
    i->state = FOLLOW_COMING;
    i->needs_look = false; /* the download examines each file */
    i->due_ms = 0;
    r->progress_ms = follow_rule_now_ms(r);
}

static uint64_t dice(const char *seed, const uint8_t hash[INDEX_HASH])
{
    static const uint64_t no_secret[2];
    const uint64_t key[2] = {
        siphash(no_secret, (const uint8_t *)seed, strlen(seed)), 0};

    return siphash(key, hash, INDEX_HASH);
}

uint32_t follow_order_copies(const struct catalog_file *f)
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
    struct profile *p = i->rule->all->core->profile;
    const struct roster_member *me = roster_find(roster, profile_user_id(p));
    const uint64_t own = dice(profile_computer(p), i->hash);
    const int64_t delay = follow_delay_ms(
        me != NULL ? (uint32_t)(me - roster->members) : 0, roster->member_count,
        i->rule->goal - follow_order_copies(f), dice("", i->hash), own);

    i->due_ms = i->since_ms + delay;
    i->urgency = (uint64_t)follow_order_copies(f) << 48 |
                 (uint64_t)delay << 16 | own >> 48;
}

void follow_order_want(struct follow_item *i, const struct catalog_file *f,
                       const struct index_row *held, bool has_turn)
{
    struct follow_rule *r = i->rule;
    const struct roster *roster = group_roster(follow_rule_group(r));
    const struct listing l = catalog_listing(f);
    const int64_t now = follow_rule_now_ms(r);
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
    if (text_equal(i->by, profile_user_id(r->all->core->profile)) &&
        !original_is_mine(r->all->core, held)) {
        i->due_ms += OWN_MS;
    }
    if (!listing_is_by_author(&l, roster) &&
        (held != NULL || roster_find(roster, i->by) != NULL)) {
        follow_order_fail(
            i, FOLLOW_BLOCKED,
            _("its newest version is not signed by the member who shared it"));
    } else if (volunteers && f->seeders + f->near_seeders == 0) {
        if (was_blocked || now - i->since_ms >= COUNTED_MS) {
            follow_order_fail(i, FOLLOW_BLOCKED, _("nobody online has it"));
        }
    } else if (i->due_ms <= now && (i->urgency == 0 || has_turn)) {
        order(i, f, held);
    }
}

void follow_order_begin_version(struct follow_item *i,
                                const uint8_t hash[INDEX_HASH])
{
    follow_rule_cancel_order(i);
    memcpy(i->hash, hash, INDEX_HASH);
    i->state = FOLLOW_DONE;
    i->cost = i->failures = 0;
    i->resume_ms = 0;
    i->is_told = i->is_skipped = false;
}

struct index_row *follow_order_row(const struct follow_item *i)
{
    return i->rule->terms.is_confined
               ? follow_once_row(i)
               : index_wanted(i->rule->all->core->index, i->hash);
}

const struct index_row *follow_order_active(const struct core *c,
                                            const struct index_row *row)
{
    const struct index_row *active = row != NULL && row->is_standby
                                         ? index_active(c->index, row->hash)
                                         : NULL;
    const bool is_downloading = active != NULL &&
                                active->state == INDEX_INCOMPLETE &&
                                !active->is_paused;

    return is_downloading ? active : row;
}

bool follow_order_is_moving(const struct follow_item *i)
{
    struct core *c = i->rule->all->core;
    const struct index_row *row = follow_order_active(c, follow_order_row(i));

    if (row != NULL && row->transfer != NULL) {
        return !transfer_queue_is_stalled(row->transfer) &&
               !transfer_queue_is_parked(row->transfer);
    }
    return row != NULL && copy_state(c, row) == TRANSFER_QUEUED;
}

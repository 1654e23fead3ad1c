/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/follow/follow_examine.h"

#include <stdlib.h>
#include <string.h>

#include "engine/group/catalog/catalog.h"
#include "engine/local/disk/mounts.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/sync/follow/follow_accepted.h"
#include "engine/sync/follow/follow_lost.h"
#include "engine/sync/follow/follow_job.h"
#include "engine/sync/follow/follow_moved.h"
#include "engine/sync/follow/follow_once.h"
#include "engine/sync/follow/follow_order.h"
#include "engine/sync/placement/served_subtree.h"
#include "engine/sync/follow/follow_vanished.h"
#include "engine/sync/path_check/path_look.h"
#include "engine/sync/path_check/path_monitor.h"
#include "engine/sync/path_check/replaced.h"
#include "engine/sync/oldversion/continuation.h"
#include "engine/sync/lookup/original.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/lookup/word_check.h"
#include "engine/sync/transfer/copy_describe.h"
#include "engine/sync/transfer/filelist.h"
#include "engine/sync/transfer/transfer_choice.h"
#include "engine/sync/transfer/transfer_missing.h"
#include "engine/sync/transfer/transfer_row.h"
#include "engine/sync/transfer/transfer_view.h"
#include "net/loop.h"
#include "util/hex.h"
#include "util/intl.h"
#include "util/log.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"
#include "wire/manifest.h"

/* Retry interval of an item that exceeds --max; the trash may have shrunk. */
enum { ROOM_MS = 5000 };

/* The item's newest version in the catalog, or NULL. With `or_unchecked`,
 * versions whose signature has not been checked yet count too. */
static const struct catalog_file *newest(const struct follow_item *i,
                                         bool or_unchecked)
{
    const struct catalog *k =
        filelist_loaded(i->rule->all->core->files, i->rule->terms.group);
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

bool follow_examine_is_listed(const struct follow_item *i)
{
    return newest(i, false) != NULL;
}

struct index_row *follow_examine_main_copy(struct index *x,
                                           const struct listing *l)
{
    struct index_row *original = index_main(x, l, INDEX_ORIGINAL);

    return original != NULL ? original : index_main(x, l, INDEX_DOWNLOAD);
}

bool follow_examine_yields(const struct follow_rule *r, const struct listing *l)
{
    const struct follow_rule *other;

    TAILQ_FOREACH(other, &r->all->rules, link)
    {
        if (r->terms.name == NULL && !r->terms.is_once &&
            other->terms.name != NULL && !other->terms.is_once &&
            strcmp(other->terms.key, r->terms.key) == 0 &&
            rule_terms_cover(&other->terms, l->group, l->by, l->name)) {
            return true;
        }
    }
    return false;
}

/* Only wakes the rules. The check's findings change the row, and so arrive
 * through follow_run_on_row(). */
static void on_looked(void *core, enum path_verdict state, const char *why)
{
    struct core *c = core;

    (void)state;
    (void)why;
    if (!c->is_stopping) {
        timer_start(c->follows->soon, 0);
    }
}

size_t follow_examine_count_looks(struct core *c)
{
    return path_look_count(c, on_looked) + path_monitor_is_judging(c);
}

bool follow_examine_is_checking(const struct index_row *row)
{
    return row->transfer != NULL &&
           transfer_state(row->transfer) == TRANSFER_CHECKING;
}

/* Fill in `is_checking` and `is_damaged` for a copy of the newest version. */
static void inspect(struct follow_item *i, struct index_row *row,
                    struct follow_facts *facts)
{
    const bool is_own = row->is_original && facts->is_own;
    char *damage = NULL;

    if (is_own && !i->rule->terms.is_confined) {
        return;
    }
    if (i->needs_look && row->state != INDEX_INCOMPLETE) {
        path_look(i->rule->all->core, row, on_looked, i->rule->all->core);
    }
    i->needs_look = false;
    facts->is_checking = follow_examine_is_checking(row);
    if (copy_is_unreadable(row)) {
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
 * --exclude are checked against its name. */
static void check_single_file(struct follow_item *i,
                              const struct index_row *copy)
{
    struct manifest_file file = {.path = i->name, .true_path = i->name};
    const struct manifest m = {
        .true_name = i->name, .files = &file, .file_count = 1};

    if (!copy->is_directory) {
        word_check_add_item(i->rule->terms.check, &m);
    }
}

/* Check for overwritten files (replaced.h). An older version is checked only
 * after its update, unless it is away and so cannot be updated. */
static void check_replaced(struct follow_item *i, struct follow_facts *facts)
{
    const struct index_row *held = facts->held;

    if (held == NULL || !(facts->is_newest || held->is_away)) {
        return;
    }
    if (replaced_has(held) &&
        !i->rule->all->is_dismissed(i->rule->all->core, held)) {
        facts->is_damaged = true;
        mem_set_string(
            &i->why, _("most of its files were overwritten, or replaced by "
                       "unknown ones; 'verify --repair' downloads them again"));
    }
}

static bool is_downloading(const struct index_row *row)
{
    return row->state == INDEX_INCOMPLETE && !row->is_paused;
}

/* Fill in the facts about the item's main copy, and return that copy or
 * NULL. */
static struct index_row *find_main(const struct follow_item *i,
                                   const struct listing *l,
                                   struct follow_facts *facts)
{
    const struct follow_rule *r = i->rule;
    struct core *c = r->all->core;
    struct index_row *same = index_wanted(c->index, i->hash);
    const bool is_behind = r->updates_original && original_behind(c, l) != NULL;

    facts->is_ordered = same != NULL && same->pending != NULL;
    facts->is_newest = same != NULL && !facts->is_ordered &&
                       (!is_behind || is_downloading(same));
    facts->is_own = text_equal(i->by, profile_user_id(c->profile));
    facts->updates_original =
        is_behind || (r->updates_original && facts->is_newest &&
                      same->state == INDEX_INCOMPLETE);
    return facts->is_newest ? same : follow_examine_main_copy(c->index, l);
}

/* Like find_main(), for the copy in the directory of a confined rule. */
static struct index_row *find_confined(struct follow_item *i,
                                       const struct listing *l,
                                       struct follow_facts *facts)
{
    const struct follow_rule *r = i->rule;
    struct core *c = r->all->core;
    const struct index_row *same = follow_once_row(i);
    struct index_row *held = follow_once_copy(r, l);

    facts->is_ordered = same != NULL && same->pending != NULL;
    facts->is_newest = held != NULL && held == same;
    facts->is_own = text_equal(i->by, profile_user_id(c->profile));
    if (r->updates_original && held != NULL) {
        facts->updates_original = facts->is_newest
                                      ? held->state == INDEX_INCOMPLETE
                                      : held == original_behind(c, l);
    }
    /* A version has one main copy, and that elsewhere must stay so. */
    if (held != NULL && held->role == INDEX_MAIN && !held->is_original &&
        !facts->is_newest && index_get(c->index, i->hash) != NULL &&
        !transfer_is_going(held->transfer)) {
        local_copies_demote(c, held);
    }
    i->is_secondary = follow_once_is_secondary(i, l, held);
    return held;
}

static bool is_declined(const struct follow_item *i, const struct listing *l)
{
    if (i->refills > 0 || i->rule->terms.subtree != NULL) {
        return follow_accepted_is_removed(i);
    }
    return i->rule->terms.is_confined
               ? follow_once_is_declined(i, l)
               : follow_rule_is_declined(i->rule->all->core, l);
}

/* Fill in the facts that --max and --copies need. */
static void weigh(struct follow_item *i, const struct catalog_file *f,
                  struct follow_facts *facts)
{
    struct follow_rule *r = i->rule;
    const bool is_counted =
        facts->held != NULL &&
        mounts_is_below(facts->held->directory, r->terms.directory);

    /* The cost of an update or a selection is known only from the manifest. */
    if (r->terms.words == NULL && !is_counted) {
        i->cost = f->size;
    }
    facts->cost = i->cost;
    facts->room = local_copies_room_left(r->all->core, &r->terms,
                                         facts->is_newest ? 0 : i->cost);
    facts->goal = i->moved_directory != NULL ? 0 : r->goal;
    facts->copies = follow_order_copies(f);
}

/* Whether a copy of the newest version is to be given the rule's selection
 * now. Clears `needs_selection` for a copy that can have none. */
static bool is_selection_due(struct follow_item *i,
                             const struct follow_facts *facts)
{
    if (!facts->is_newest) {
        return false;
    }
    i->needs_selection &=
        facts->held->is_directory && !facts->held->is_original;
    return i->needs_selection && !facts->held->is_paused && !facts->is_checking;
}

static void trace(const struct follow_item *i, enum follow_state state)
{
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

    log_trace("decide", "following %s: %s", i->name, verdicts[state]);
}

static bool is_finished(const struct follow_item *i, enum follow_state state,
                        const struct follow_facts *facts)
{
    if (state == FOLLOW_DONE && !(i->needs_selection && facts->is_newest)) {
        return true;
    }
    if (state == FOLLOW_REMOVED && follow_accepted_is_removed(i)) {
        return true;
    }
    return facts->is_declined &&
           continuation_find(i->rule->all->core, i->rule->terms.group, i->by,
                             i->name) != NULL;
}

/* Act on the verdict `state`. May free the item. */
static void act(struct follow_item *i, const struct catalog_file *f,
                enum follow_state state, const struct follow_facts *facts,
                bool has_turn)
{
    const struct follow_rule *r = i->rule;
    const bool has_failed = i->state == FOLLOW_FAILED;
    const bool is_retry_due = has_failed && i->due_ms <= follow_rule_now_ms(r);

    if (is_finished(i, state, facts)) {
        if (!r->terms.is_once) {
            follow_waits_end(&r->all->waits, i->wait);
        }
        i->rule->has_finished = true;
        follow_accepted_finish(i);
        follow_rule_drop_item(i);
    } else if ((has_failed || i->state == FOLLOW_HIDDEN) && facts->is_ordered) {
        /* Another download of this version is already pending, and counts as
         * the retry. If each rule queued its own, two rules would alternate
         * without any backoff. */
        if (is_retry_due && !follow_order_is_moving(i)) {
            follow_order_fail(i, FOLLOW_FAILED, i->why);
        }
    } else if (state != FOLLOW_WANTED) {
        i->state = state;
        i->due_ms = state == FOLLOW_NO_ROOM ? follow_rule_now_ms(r) + ROOM_MS
                                            : i->search_ms;
    } else if (i->state != FOLLOW_HIDDEN && (!has_failed || is_retry_due)) {
        follow_order_want(i, f, facts->held, has_turn);
    }
}

/* After a start, a finished copy counts as present until a probe or its opening
 * misses it. A stored wait must not end on that assumption. */
static bool is_unconfirmed(const struct follow_item *i,
                           const struct index_row *held)
{
    if (i->rule->terms.is_once || !i->wait->is_stored || held == NULL) {
        return false;
    }
    return held->state != INDEX_INCOMPLETE && !held->is_away &&
           held->transfer != NULL && transfer_is_opening(held->transfer);
}

static void decide(struct follow_item *i, const struct catalog_file *f,
                   const struct listing *l, bool has_turn)
{
    struct follow_facts facts = {0};
    const struct follow_rule *r = i->rule;
    struct index_row *held = r->terms.is_confined ? find_confined(i, l, &facts)
                                                  : find_main(i, l, &facts);
    enum follow_state state;

    facts.held = held;
    if (r->terms.is_once ? follow_once_refill(i, held)
                         : follow_lost_is_going(i, held)) {
        i->state = FOLLOW_WANTED;
        i->due_ms = follow_rule_now_ms(r);
        return;
    }
    if (!r->terms.is_confined && follow_moved_seek(i, held)) {
        i->state = FOLLOW_WANTED;
        i->due_ms = i->search_ms;
        return;
    }
    if (is_unconfirmed(i, held) ||
        (!r->terms.is_confined && follow_vanished_check(i, held))) {
        i->state = FOLLOW_WANTED;
        i->due_ms = follow_rule_now_ms(i->rule);
        return;
    }
    if (facts.is_newest) {
        inspect(i, held, &facts);
        check_single_file(i, held);
    }
    check_replaced(i, &facts);
    facts.is_declined = held == NULL && is_declined(i, l);
    weigh(i, f, &facts);
    state = follow_decide(&facts);
    if (r->terms.is_once) {
        i->needs_selection = false;
        state = follow_once_judge(i, state, &facts, held);
    } else if (is_selection_due(i, &facts) &&
               (state == FOLLOW_DONE || state == FOLLOW_COMING)) {
        /* The new selection could drop the files that a `get` waits for. But
         * for a stalled download it may be the remedy. */
        if (transfer_choice_is_promised(held->transfer) &&
            (state == FOLLOW_DONE || follow_order_is_moving(i))) {
            i->state = FOLLOW_WANTED;
            i->due_ms = follow_rule_now_ms(r);
            return;
        }
        state = FOLLOW_WANTED;
    }
    trace(i, state);
    act(i, f, state, &facts, has_turn);
}

static bool is_awaited(const struct follow_item *i)
{
    return follow_clock_has_begun(&i->wait->clock) ||
           (i->rule->terms.subtree != NULL && i->state != FOLLOW_DONE);
}

/* Whether the list may yet get the item that it lacks. A new version may await
 * its signature check, and only the tracker's list proves a withdrawal. */
static bool may_be_listed(const struct follow_item *i)
{
    return (is_awaited(i) && newest(i, true) != NULL) ||
           (i->rule->accepted != NULL && !i->rule->is_listed);
}

void follow_examine(struct follow_item *i, bool has_turn)
{
    const struct catalog_file *f = newest(i, false);
    uint8_t hash[INDEX_HASH];
    struct listing l;

    if (follow_accepted_excludes(i)) {
        follow_rule_drop_item(i);
        return;
    }
    if (f != NULL) {
        l = catalog_listing(f);
        i->rule->has_lost_item = false;
        served_subtree_set_lost(i->rule->terms.subtree, i->by, i->name, false);
    } else if (may_be_listed(i)) {
        /* Dropping the item meanwhile would clear its entry in `status`, or end
         * a `get`. */
        i->state = FOLLOW_WANTED;
        i->due_ms = follow_rule_now_ms(i->rule);
        return;
    } else if (i->state != FOLLOW_DONE) {
        i->rule->has_lost_item = i->rule->terms.name != NULL;
        served_subtree_set_lost(i->rule->terms.subtree, i->by, i->name, true);
    }
    if (f == NULL || follow_examine_yields(i->rule, &l)) {
        follow_rule_drop_item(i);
        return;
    }
    (void)hex_decode(f->hash, hash, sizeof hash);
    if (memcmp(hash, i->hash, sizeof hash) != 0) {
        follow_order_begin_version(i, hash);
    }
    if (i->is_skipped || follow_rule_has_order(i)) {
        return;
    }
    if (follow_job_release(i->rule, &l)) {
        decide(i, f, &l, has_turn);
    } else {
        i->state = FOLLOW_WANTED;
        i->due_ms = follow_rule_now_ms(i->rule);
    }
}

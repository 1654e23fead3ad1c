/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/follow/follow_examine.h"

#include <string.h>

#include "engine/core/state/core.h"
#include "engine/group/catalog/catalog.h"
#include "engine/group/history/group.h"
#include "engine/local/index/index.h"
#include "engine/local/index/indexrow.h"
#include "engine/local/profile/profile.h"
#include "engine/sync/follow/follow_accepted.h"
#include "engine/sync/follow/follow_clock.h"
#include "engine/sync/follow/follow_delay.h"
#include "engine/sync/follow/follow_rule.h"
#include "engine/sync/follow/follow_waits.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/local_copies/rule_request.h"
#include "engine/sync/local_copies/rule_terms.h"
#include "engine/sync/obstacle/obstacle.h"
#include "engine/sync/oldversion/continuation.h"
#include "engine/sync/placement/served_subtree.h"
#include "engine/sync/transfer/filelist.h"
#include "trust/listing.h"
#include "trust/roster.h"
#include "util/hex.h"
#include "util/map.h"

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
            strcmp(f->by, i->request.by) == 0 && !catalog_file_is_older(f) &&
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

bool follow_examine_yields(const struct follow_rule *r, const struct listing *l)
{
    const struct follow_rule *other;

    TAILQ_FOREACH(other, &r->all->rules, link)
    {
        if (r->terms.name == NULL && !follow_rule_is_once(r) &&
            other->terms.name != NULL && !follow_rule_is_once(other) &&
            strcmp(other->terms.key, r->terms.key) == 0 &&
            rule_terms_cover(&other->terms, l->group, l->by, l->name)) {
            return true;
        }
    }
    return false;
}

/* ---- For --copies ------------------------------------------------------- */

static uint64_t dice(const char *seed, const uint8_t hash[INDEX_HASH])
{
    static const uint64_t no_secret[2];
    const uint64_t key[2] = {
        siphash(no_secret, (const uint8_t *)seed, strlen(seed)), 0};

    return siphash(key, hash, INDEX_HASH);
}

/* Running downloads count too. */
static uint32_t count_copies(const struct catalog_file *f)
{
    const uint32_t listed =
        (uint32_t)f->copies.online + f->copies.recent + f->leechers;
    const uint32_t offered = (uint32_t)f->near_seeders + f->near_leechers;

    return listed > offered ? listed : offered;
}

/* The rarest items come first. Among equally rare ones, each computer has a
 * different order. */
static void volunteer(struct follow_item *i, struct rule_inputs *inputs)
{
    struct profile *p = i->rule->all->core->profile;
    const struct roster *roster = group_roster(follow_rule_group(i->rule));
    const struct roster_member *me = roster_find(roster, profile_user_id(p));
    uint8_t hash[INDEX_HASH];
    uint64_t own;

    (void)hex_decode(inputs->file->hash, hash, sizeof hash);
    own = dice(profile_computer(p), hash);
    inputs->delay_ms = follow_delay_ms(
        me != NULL ? (uint32_t)(me - roster->members) : 0, roster->member_count,
        i->rule->terms.goal - inputs->copies, dice("", hash), own);
    i->urgency = (uint64_t)inputs->copies << 48 |
                 (uint64_t)inputs->delay_ms << 16 | own >> 48;
}

/* ---- Examining ---------------------------------------------------------- */

/* Whether the user no longer wants an item that has no copy. */
static bool is_given_up(const struct follow_item *i)
{
    const struct rule_request *q = &i->request;

    if (q->obstacle == OBSTACLE_REMOVED && follow_accepted_is_removed(i)) {
        return true;
    }
    return q->is_declined && continuation_find(q->terms->core, q->terms->group,
                                               q->by, q->name) != NULL;
}

static void finish(struct follow_item *i)
{
    if (!follow_rule_is_once(i->rule)) {
        follow_waits_end(&i->rule->all->waits, i->wait);
    }
    i->rule->has_finished = true;
    follow_accepted_finish(i);
    follow_rule_drop_item(i);
}

static void plan(struct follow_item *i, const struct catalog_file *f,
                 bool has_turn)
{
    struct follow_rule *r = i->rule;
    const struct rule_request before = i->request;
    struct rule_inputs inputs = {.file = f,
                                 .copies = count_copies(f),
                                 .has_turn = has_turn,
                                 .is_removed = follow_accepted_is_removed(i),
                                 .is_paused = follow_accepted_is_paused(i),
                                 .was_behind = !follow_rule_is_once(r) &&
                                               i->wait->is_stored};

    if (inputs.copies < r->terms.goal &&
        index_get_hex(r->all->core->index, f->hash) == NULL) {
        volunteer(i, &inputs);
    }
    if (local_copies_plan(&i->request, &inputs) || is_given_up(i)) {
        finish(i);
        return;
    }
    if (memcmp(before.hash, i->request.hash, INDEX_HASH) != 0) {
        i->is_told = false;
        r->progress_ms = follow_rule_now_ms(r);
    } else if (before.download == NULL && i->request.download != NULL) {
        r->progress_ms = follow_rule_now_ms(r);
    }
    r->all->waits.is_outdated |= i->wait->absence != i->request.absence &&
                                 i->request.absence != ABSENCE_UNKNOWN;
    i->wait->absence = i->request.absence;
}

static bool is_awaited(const struct follow_item *i)
{
    return follow_clock_has_begun(&i->wait->clock) ||
           (i->rule->terms.subtree != NULL &&
            i->request.obstacle != OBSTACLE_NONE);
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
    struct follow_rule *r = i->rule;
    const struct catalog_file *f = newest(i, false);
    struct listing l;

    if (follow_accepted_excludes(i)) {
        follow_rule_drop_item(i);
        return;
    }
    if (f != NULL) {
        l = catalog_listing(f);
        r->has_lost_item = false;
        served_subtree_set_lost(r->terms.subtree, i->request.by, i->name,
                                false);
    } else if (may_be_listed(i)) {
        /* Dropping the item meanwhile would clear its entry in `status`, or end
         * a `get`. */
        local_copies_postpone(&i->request);
        return;
    } else if (i->request.obstacle != OBSTACLE_NONE) {
        r->has_lost_item = r->terms.name != NULL;
        served_subtree_set_lost(r->terms.subtree, i->request.by, i->name, true);
    }
    if (f == NULL || follow_examine_yields(r, &l)) {
        follow_rule_drop_item(i);
    } else {
        plan(i, f, has_turn);
    }
}

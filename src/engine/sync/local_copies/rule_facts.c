/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/local_copies/rule_facts.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/group/catalog/catalog.h"
#include "engine/group/catalog/catalog_paths.h"
#include "engine/group/history/group.h"
#include "engine/local/disk/mounts.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/local/selection/selection.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/local_copies/plan_rule.h"
#include "engine/sync/local_copies/request_goal.h"
#include "engine/sync/local_copies/request_queue.h"
#include "engine/sync/local_copies/request_source.h"
#include "engine/sync/local_copies/rule_request.h"
#include "engine/sync/local_copies/rule_selection.h"
#include "engine/sync/local_copies/rule_state.h"
#include "engine/sync/local_copies/rule_target.h"
#include "engine/sync/local_copies/rule_terms.h"
#include "engine/sync/local_copies/step_take_over.h"
#include "engine/sync/local_copies/step_vanished.h"
#include "engine/sync/lookup/original.h"
#include "engine/sync/lookup/word_check.h"
#include "engine/sync/obstacle/obstacle.h"
#include "engine/sync/path_check/path_survey.h"
#include "engine/sync/path_check/path_verdict.h"
#include "engine/sync/path_check/replaced.h"
#include "engine/sync/placement/removed_items.h"
#include "engine/sync/transfer/copy_describe.h"
#include "engine/sync/transfer/transfer_choice.h"
#include "engine/sync/transfer/transfer_missing.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "engine/sync/transfer/transfer_view.h"
#include "msgq/rows.h"
#include "trust/listing.h"
#include "trust/roster.h"
#include "util/text.h"
#include "wire/manifest.h"

enum {
    /* Delay for the user's own items: their listing may arrive before their row
     * exists. */
    OWN_MS = 2000,
    /* Most times that a command forgets a copy. An unfinished update takes two,
     * since the version before it comes back. */
    REFILLS_MAX = 3,
};

/* ---- Which copy --------------------------------------------------------- */

static bool is_used(const struct local_copies *all, const struct index_row *row)
{
    const struct rule_terms *terms;

    TAILQ_FOREACH(terms, &all->rules, link)
    {
        if (terms->traits->stays_in_directory &&
            mounts_is_below(row->directory, terms->directory) &&
            rule_terms_cover(terms, row->group_id, row->by, row->name)) {
            return true;
        }
    }
    return transfer_is_going(row->transfer) ||
           transfer_choice_is_awaited(row->transfer) ||
           local_copies_is_lock_wanted(all->core, row->copy,
                                       COPYLOCK_RECORD | COPYLOCK_MAIN);
}

static void find_job_copy(struct rule_pass *pass, struct rule_facts *f)
{
    const struct rule_terms *terms = pass->request->terms;
    struct index_row *row =
        index_main(terms->core->index, &pass->listing, INDEX_DOWNLOAD);

    f->has_job_copy = row != NULL && local_copies_is_job_copy(terms, row);
    f->job_copy_is_used =
        f->has_job_copy && is_used(terms->core->local_copies, row);
    pass->job_copy = f->has_job_copy ? row : NULL;
}

/* While an original is behind, a finished copy of the newest version elsewhere
 * does not count. */
static void find_main_copy(struct rule_pass *pass, struct index_row *same,
                           struct followed_copy *copy)
{
    const struct rule_terms *terms = pass->request->terms;
    const bool is_behind = terms->updates_original &&
                           original_behind(terms->core, &pass->listing) != NULL;
    const bool is_unfinished = same != NULL && same->state == INDEX_INCOMPLETE;

    copy->is_newest = same != NULL && same->pending == NULL &&
                      (!is_behind || (is_unfinished && !same->is_paused));
    copy->may_update = is_behind || (terms->updates_original &&
                                     copy->is_newest && is_unfinished);
    pass->copy =
        copy->is_newest ? same : local_copies_rule_copy(terms, &pass->listing);
}

static void find_own_copy(struct rule_pass *pass, const struct index_row *same,
                          struct followed_copy *copy)
{
    struct rule_request *q = pass->request;
    struct core *c = q->terms->core;
    struct index_row *row = local_copies_rule_copy(q->terms, &pass->listing);

    copy->is_newest = row != NULL && row == same;
    copy->has_rival = row != NULL && index_get(c->index, q->hash) != NULL;
    if (q->terms->updates_original && row != NULL) {
        copy->may_update = copy->is_newest
                               ? row->state == INDEX_INCOMPLETE
                               : row == original_behind(c, &pass->listing);
    }
    q->is_secondary = rule_target_is_secondary(q, &pass->listing, row);
    pass->copy = row;
}

/* ---- The copy ----------------------------------------------------------- */

static bool is_lost_for_command(const struct rule_request *q,
                                const struct index_row *row)
{
    const struct source_traits *traits = q->terms->traits;

    if (!row->is_away || row->is_unmounted || row->is_original ||
        transfer_is_forbidden(row->transfer) ||
        q->refill.count == REFILLS_MAX) {
        return false;
    }
    if (traits->refills_deleted) {
        return true;
    }
    if (traits->stays_in_directory && row->state == INDEX_INCOMPLETE) {
        return true; /* it has not arrived, so it is not excused */
    }
    return path_verdict_is_lost(
        path_survey_judge(q->terms->survey, row, traits->stays_in_directory));
}

/* A stored rule loses a copy only by local_copies_refill(). Forgetting an
 * unfinished update brings back the version before, which is lost too. */
static void describe_loss(const struct rule_pass *pass, struct rule_facts *f)
{
    struct request_refill *refill = &pass->request->refill;
    const struct index_row *row = pass->copy;

    if (f->traits->refills_directory) {
        f->copy.is_lost =
            row != NULL && is_lost_for_command(pass->request, row);
        f->has_forgotten = refill->count > 0;
        return;
    }
    refill->is_running &=
        row != NULL && memcmp(row->copy, refill->copy.copy, INDEX_HASH) == 0 &&
        (f->copy.is_going || row->serial < refill->serial);
    f->copy.is_lost = f->has_forgotten = refill->is_running;
}

static void describe_absence(const struct rule_pass *pass, struct rule_facts *f)
{
    struct rule_request *q = pass->request;

    if (!f->traits->stays_in_directory) {
        step_take_over_load(q);
    }
    if (!plan_rule_seeks(f)) {
        q->move.search_ms = q->move.searches = 0;
    }
    if (!f->copy.is_away) {
        q->absence = ABSENCE_UNKNOWN;
    }
    f->has_move = q->move.directory != NULL;
    f->has_searched = q->move.searches > 0;
    f->is_search_due = q->move.search_ms <= rule_state_now_ms(q);
    f->knows_absence = q->absence != ABSENCE_UNKNOWN;
    f->is_checking_absence = q->check != NULL;
    f->is_recheck_due = step_vanished_recheck_ms(q) <= rule_state_now_ms(q);
}

static enum rule_flaw find_damage(const struct index_row *row, bool is_checking)
{
    char *damage;
    bool has_damage;

    if (copy_is_unreadable(row)) {
        return FLAW_RECORD;
    }
    if (row->transfer == NULL || is_checking) {
        return FLAW_NONE;
    }
    damage = transfer_missing_damage(row->transfer);
    has_damage = damage != NULL;
    free(damage);
    return has_damage ? FLAW_FILES : FLAW_NONE;
}

/* The user's own original is the watch's business, unless a job asks for it. An
 * older version is judged only after its update, unless it is away. */
static void inspect(const struct rule_pass *pass, struct rule_facts *f)
{
    struct core *c = pass->request->terms->core;
    const struct index_row *row = pass->copy;
    const bool is_own = row->is_original && f->listed.is_own;

    if (f->copy.is_newest && (!is_own || f->traits->stays_in_directory)) {
        f->needs_look = pass->request->needs_look;
        f->copy.is_checking =
            row->transfer != NULL &&
            transfer_state(row->transfer) == TRANSFER_CHECKING;
        f->copy.flaw = find_damage(row, f->copy.is_checking);
    }
    if ((f->copy.is_newest || row->is_away) && replaced_has(row) &&
        (c->is_dismissed == NULL || !c->is_dismissed(c, row))) {
        f->copy.flaw = FLAW_OVERWRITTEN;
    }
}

/* No manifest is read for a single file that is already here, so --only and
 * --exclude are checked against its name. */
static void check_single_file(struct rule_request *q, char *name)
{
    struct manifest_file file = {.path = name, .true_path = name};
    const struct manifest m = {
        .true_name = name, .files = &file, .file_count = 1};

    word_check_add_item(q->terms->check, &m);
    q->lacks_match = !catalog_paths_may_be_served(name) &&
                     selection_is_void(q->terms->words, &m);
}

/* For a copy of the newest version. */
static void describe_selection(struct rule_pass *pass, struct rule_facts *f)
{
    struct rule_request *q = pass->request;
    const struct followed_copy *copy = &f->copy;
    const bool is_settled =
        !copy->is_checking && (!copy->is_incomplete || copy->flaw != FLAW_NONE);

    if (!copy->is_folder) {
        check_single_file(q, pass->listing.name);
    }
    if (!copy->is_folder || copy->is_original) {
        q->needs_selection = false;
    } else if (f->traits->widens_selection && copy->is_open && is_settled &&
               !copy->is_away) {
        const struct manifest *m = transfer_manifest(pass->copy->transfer);

        word_check_add_item(q->terms->check, m);
        q->lacks_match = selection_is_void(q->terms->words, m);
        f->copy.lacks_hidden &= selection_needs_consent(q->terms->words, m);
        f->selection = rule_selection_compare(q, pass->copy);
    }
}

/* ---- The item ----------------------------------------------------------- */

/* Whether the user has removed the item from the rule's directory, and that
 * directory has stayed. A file that was forgotten, and still lies there, must
 * be current like any other. A folder may outlast `remove`, with the user's own
 * files in it. */
static bool is_removed_here(const struct rule_pass *pass)
{
    const struct rule_terms *terms = pass->request->terms;
    int64_t ms = 0;
    char *path = removed_items_find_path(terms->core, &pass->listing,
                                         terms->directory, &ms);
    bool is = false;

    if (path != NULL && mounts_is_below(path, terms->directory)) {
        const enum path_verdict verdict =
            path_survey_judge_file(terms->survey, path, ms * 1000000);

        is = !path_verdict_is_lost(verdict) &&
             (pass->inputs->file->is_directory ||
              path_verdict_is_missing(verdict));
    }
    free(path);
    return is;
}

static bool is_declined(const struct rule_pass *pass)
{
    const struct rule_terms *terms = pass->request->terms;
    const struct listing *l = &pass->listing;

    if (pass->request->refill.count > 0 || terms->traits->refills_deleted) {
        return pass->inputs->is_removed;
    }
    return terms->traits->stays_in_directory
               ? is_removed_here(pass)
               : removed_items_has(terms->core, l->group, l->by, l->name);
}

static void describe_listing(const struct rule_pass *pass, struct rule_facts *f)
{
    const struct rule_terms *terms = pass->request->terms;
    const struct catalog_file *file = pass->inputs->file;
    const bool is_current =
        f->copy.is_newest && !f->copy.is_incomplete && !f->copy.lacks_hidden &&
        !f->selection.lacks_files && !pass->request->needs_selection;
    struct listed_facts *listed = &f->listed;
    const struct roster *roster;

    if (is_current) {
        return; /* these facts concern a download, and a roster may be long */
    }
    roster = group_roster(group_find(terms->core, terms->group));
    listed->is_by_author = listing_is_by_author(&pass->listing, roster);
    listed->has_author = roster_find(roster, pass->request->by) != NULL;
    listed->has_seeder = file->seeders + file->near_seeders > 0;
    listed->goal = terms->goal;
    listed->copies = pass->inputs->copies;
    listed->has_turn = pass->inputs->has_turn;
    listed->delay_ms =
        pass->copy == NULL && !f->has_move ? pass->inputs->delay_ms : 0;
    if (listed->is_own && !original_is_mine(terms->core, pass->copy)) {
        listed->delay_ms += OWN_MS;
    }
}

/* The cost of an update or a selection is known only from the manifest. */
static void weigh(const struct rule_pass *pass, struct rule_facts *f)
{
    struct rule_request *q = pass->request;
    struct rule_terms *terms = q->terms;
    const bool is_counted =
        pass->copy != NULL &&
        mounts_is_below(pass->copy->directory, terms->directory);

    if (terms->words == NULL && !is_counted) {
        q->cost = pass->inputs->file->size;
    }
    f->cost = q->cost;
    f->room = local_copies_room_left(terms->core, terms,
                                     f->copy.is_newest ? 0 : q->cost);
}

static void describe_request(const struct rule_pass *pass, struct rule_facts *f)
{
    const struct rule_request *q = pass->request;
    const int64_t now_ms = rule_state_now_ms(q);

    f->obstacle = q->obstacle;
    f->waited_ms =
        q->obstacle == OBSTACLE_IN_PROGRESS ? now_ms - q->since_ms : 0;
    f->is_retry_due = q->obstacle == OBSTACLE_FAILED && q->due_ms <= now_ms;
    f->needs_selection = q->needs_selection && !f->traits->widens_selection;
    f->needs_consent = q->needs_consent;
    f->takes_hidden = q->terms->takes_hidden;
    f->is_canceled = pass->inputs->is_removed;
    f->has_successor = pass->inputs->has_successor;
    f->was_behind = pass->inputs->was_behind;
    f->copy.makes_progress =
        (f->is_retry_due || f->copy.is_awaited) && local_copies_is_moving(q);
}

void rule_facts_gather(struct rule_pass *pass, struct rule_facts *out)
{
    struct rule_request *q = pass->request;
    struct index_row *same = local_copies_rule_row(q);

    *out = (struct rule_facts){
        .traits = q->terms->traits,
        .is_pending = same != NULL && same->pending != NULL,
        .listed.is_own =
            text_equal(q->by, profile_user_id(q->terms->core->profile))};
    find_job_copy(pass, out);
    if (out->traits->stays_in_directory) {
        find_own_copy(pass, same, &out->copy);
    } else {
        find_main_copy(pass, same, &out->copy);
    }
    if (pass->copy != NULL) {
        rule_target_describe(pass->copy, q->terms->directory, &out->copy);
        out->copy.cannot_open = pass->cannot_open;
        inspect(pass, out);
    }
    if (pass->copy != NULL) {
        request_goal_note_for_rule(q, pass->copy);
    }
    if (out->copy.is_newest) {
        describe_selection(pass, out);
    }
    describe_loss(pass, out);
    describe_absence(pass, out);
    describe_listing(pass, out);
    weigh(pass, out);
    describe_request(pass, out);
    out->is_declined = pass->copy == NULL && is_declined(pass);
}

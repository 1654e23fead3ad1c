/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/local_copies/step_rule_download.h"

#include <string.h>
#include <sys/param.h>

#include "engine/core/state/core.h"
#include "engine/group/catalog/catalog.h"
#include "engine/local/index/index.h"
#include "engine/local/index/kept.h"
#include "engine/local/profile/profile.h"
#include "engine/local/selection/selection.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/local_copies/plan_facts.h"
#include "engine/sync/local_copies/rule_facts.h"
#include "engine/sync/local_copies/rule_request.h"
#include "engine/sync/local_copies/rule_selection.h"
#include "engine/sync/local_copies/rule_state.h"
#include "engine/sync/local_copies/rule_target.h"
#include "engine/sync/local_copies/rule_terms.h"
#include "engine/sync/obstacle/obstacle.h"
#include "engine/sync/transfer/copy_describe.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "engine/sync/transfer/transfer_view.h"
#include "msgq/rows.h"
#include "util/err.h"
#include "util/intl.h"

enum {
    RESUME_MS = 8000, /* first delay for resuming a failed transfer; doubles */
    RESUME_DOUBLINGS = 8,
};

/* ---- Its end ------------------------------------------------------------ */

/* A stored rule has only given its selection to a finished copy, and was told
 * that the user has changed a file there. That is no failed download; `status`
 * has a note for it. */
static bool has_met_edit(const struct rule_request *q, int code)
{
    const struct index_row *row = index_get(q->terms->core->index, q->hash);

    if (code != P2P_EVERIFY && code != P2P_EEXIST) {
        return false;
    }
    return q->terms->traits->is_standing && q->needs_selection && row != NULL &&
           row->state == INDEX_DAMAGED;
}

static void note_success(struct rule_request *q)
{
    q->retry.is_stuck = q->may_adopt = false;
    q->may_widen &= !q->needs_selection;
    q->needs_selection = false;
}

/* A superseded download has not failed: the rule waits for the other one. */
static void on_result(void *request, struct request_result result)
{
    struct rule_request *q = request;

    q->download = NULL;
    q->cost = result.cost;
    q->is_skipped = result.is_skipped;
    q->needs_consent = result.needs_consent;
    local_copies_notify(q);
    if (result.is_superseded) {
        return;
    }
    q->retry.code = has_met_edit(q, result.code) ? 0 : result.code;
    if (result.is_skipped || result.needs_consent) {
        q->obstacle = OBSTACLE_NONE;
    } else if (q->retry.code != 0) {
        rule_state_fail(q, result.why != NULL ? result.why
                                              : _(err_text(result.code)));
    } else {
        note_success(q);
    }
}

/* ---- Its beginning ------------------------------------------------------ */

/* A copy is no job copy if it only replaces one that a stored rule has been
 * updating. This is settled together with its role, so that a rule which is
 * made later cannot claim the copy. */
static bool makes_job_copy(const struct rule_request *q)
{
    return q->terms->traits->stays_in_directory && !q->is_secondary &&
           rule_target_stored_rule(q) == NULL;
}

static struct rule_demand make_demand(const struct rule_pass *pass)
{
    struct rule_request *q = pass->request;

    return (struct rule_demand){
        .terms = q->terms,
        .on_result = on_result,
        .owner = q,
        .cost = q->cost,
        .replaced_size = pass->copy != NULL ? pass->copy->chosen_size : 0,
        .has_place = pass->copy != NULL || q->move.directory != NULL,
        .is_moved = q->move.directory != NULL,
        .may_adopt = q->may_adopt,
        .makes_job_copy = makes_job_copy(q)};
}

/* A copy that replaces another one gets its --keep. */
static void choose_path(const struct rule_pass *pass, struct copy_request *w)
{
    const struct rule_request *q = pass->request;
    struct profiledb *db = profile_db(q->terms->core->profile);

    w->directory = q->terms->directory;
    if (pass->copy != NULL) {
        w->directory = pass->copy->directory;
        w->file_name = pass->copy->file_name;
    } else if (q->move.directory != NULL) {
        w->directory = q->move.directory;
        w->file_name = q->move.name;
        w->options.keep = kept_choice(db, q->move.from.copy);
        w->options.restores = q->move.lacks_files;
    } else if (q->refill.serial != 0) {
        w->options.keep = kept_choice(db, q->refill.copy.copy);
    }
}

/* The caller clears the result's `filter`. */
static struct copy_request make_request(const struct rule_pass *pass)
{
    const struct rule_request *q = pass->request;
    const struct rule_terms *terms = q->terms;
    struct copy_request w = {
        .rule = make_demand(pass),
        .filter = rule_selection_changes(q, pass->inputs->file, pass->copy),
        .group = terms->group,
        .words = q->name,
        .target = TARGET_MAIN,
        /* Adopt an existing copy only if its update was refused: adopting would
         * bring back files that the user has deleted. */
        .options.adopts = q->may_adopt && (pass->copy == NULL ||
                                           q->retry.code == P2P_EOCCUPIED),
        .options.updates_original = terms->updates_original,
        .options.takes_hidden = terms->takes_hidden,
        .options.omits_hidden = !terms->takes_hidden,
        .is_paused = pass->inputs->is_paused};

    if (terms->traits->stays_in_directory) {
        w.target = q->is_secondary ? TARGET_EXACT_SECONDARY : TARGET_EXACT;
        /* What a folder lacks that is new to us has never arrived there. */
        w.options.restores = pass->copy == NULL;
    }
    choose_path(pass, &w);
    return w;
}

static bool is_for_same_copy(const struct rule_request *a,
                             const struct rule_request *b)
{
    if (memcmp(a->hash, b->hash, INDEX_HASH) != 0 ||
        a->is_secondary != b->is_secondary) {
        return false;
    }
    return !a->is_secondary ||
           strcmp(a->terms->directory, b->terms->directory) == 0;
}

/* If two rules ask for one copy, the later selection wins. Otherwise they would
 * undo each other's selection for ever. Call it before the download is queued,
 * which may end the other one. */
static void overrule_others(const struct rule_pass *pass)
{
    const struct rule_request *q = pass->request;
    const struct index_row item = {
        .group_id = pass->listing.group, .by = q->by, .name = q->name};
    struct rule_request *other = NULL;

    while ((other = rule_state_next(q->terms->core->local_copies, &item,
                                    other)) != NULL) {
        if (other->download != NULL && is_for_same_copy(q, other)) {
            other->needs_selection = false;
        }
    }
}

static bool waits_for_space(const struct rule_pass *pass)
{
    const struct index_row *copy = pass->copy;

    return copy != NULL && copy->transfer != NULL &&
           memcmp(copy->hash, pass->request->hash, INDEX_HASH) == 0 &&
           transfer_state(copy->transfer) == TRANSFER_WAITING;
}

void step_rule_download_begin(const struct rule_pass *pass)
{
    struct rule_request *q = pass->request;
    struct copy_request w = make_request(pass);
    struct err e = {0};

    q->terms->may_unpark |= w.filter != NULL && waits_for_space(pass);
    overrule_others(pass);
    q->download =
        local_copies_enqueue(q->terms->core, &w, pass->inputs->file, &e);
    selection_clear(&w.filter);
    if (q->download == NULL) {
        rule_state_fail(q, e.text);
        return;
    }
    q->obstacle = OBSTACLE_DOWNLOAD;
    q->due_ms = 0;
    q->needs_look = false; /* the download examines each file */
}

/* ---- A transfer that has failed ----------------------------------------- */

static bool has_failed(struct core *c, const struct index_row *row)
{
    if (row == NULL || row->pending != NULL || row->is_away) {
        return false;
    }
    return row->state == INDEX_INCOMPLETE && !row->is_paused &&
           copy_state(c, row) == TRANSFER_FAILED;
}

int64_t local_copies_resume_failed(struct rule_request *q)
{
    struct core *c = q->terms->core;
    struct request_retry *retry = &q->retry;
    struct index_row *row = local_copies_rule_row(q);
    const int64_t now_ms = rule_state_now_ms(q);
    const bool is_standing = q->terms->traits->is_standing;
    const bool is_due = retry->resume_ms != 0 || !is_standing;

    if (!has_failed(c, row)) {
        return INT64_MAX;
    }
    if (retry->resume_ms > now_ms || (is_due && transfer_must_wait(c, row))) {
        return retry->resume_ms;
    }
    retry->resume_ms =
        is_standing
            ? now_ms + (RESUME_MS << MIN(retry->failures, RESUME_DOUBLINGS))
            : INT64_MAX;
    if (is_due && transfer_of(c, row) != NULL) {
        retry->failures++;
        local_copies_resume_copy(row->transfer, 0);
        return now_ms;
    }
    return retry->resume_ms;
}

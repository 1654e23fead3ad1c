/* SPDX-License-Identifier: MIT */
/* step_rule: the life of a rule's request. It gathers the facts, asks
 * plan_rule(), takes that step, and repeats until the request waits or ends. */
#include "config.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "engine/core/state/core.h"
#include "engine/group/catalog/catalog.h"
#include "engine/local/index/indexrow.h"
#include "engine/local/profile/profile.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/place.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/local_copies/plan_rule.h"
#include "engine/sync/local_copies/request_goal.h"
#include "engine/sync/local_copies/request_queue.h"
#include "engine/sync/local_copies/rule_facts.h"
#include "engine/sync/local_copies/rule_request.h"
#include "engine/sync/local_copies/rule_selection.h"
#include "engine/sync/local_copies/rule_state.h"
#include "engine/sync/local_copies/rule_target.h"
#include "engine/sync/local_copies/rule_terms.h"
#include "engine/sync/local_copies/step_rule_download.h"
#include "engine/sync/local_copies/step_take_over.h"
#include "engine/sync/local_copies/step_vanished.h"
#include "engine/sync/obstacle/obstacle.h"
#include "engine/sync/path_check/path_look.h"
#include "engine/sync/path_check/path_monitor.h"
#include "engine/sync/placement/job_mark.h"
#include "engine/sync/placement/removed_items.h"
#include "engine/sync/transfer/transfer_missing.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "engine/sync/transfer/transfer_view.h"
#include "net/loop.h"
#include "util/hex.h"
#include "util/intl.h"
#include "util/log.h"
#include "util/map.h"
#include "util/mem.h"

enum {
    STEPS_MAX = 16, /* in one pass; a plan needs fewer */
    ROOM_MS = 5000, /* for ALARM_ROOM */
};

void local_copies_open_request(struct rule_terms *terms, struct rule_request *q,
                               const char *by, const char *name)
{
    char *key = mem_printf("%s%s", by, name);

    q->terms = terms;
    snprintf(q->by, sizeof q->by, "%s", by);
    q->name = name;
    map_put_text(terms->requests, key, q);
    free(key);
}

void local_copies_close_request(struct rule_request *q)
{
    char *key = mem_printf("%s%s", q->by, q->name);

    rule_state_cancel_download(q);
    step_vanished_abandon(q);
    local_copies_clean(q);
    map_remove_text(q->terms->requests, key);
    free(key);
    selection_clear(&q->goal);
    free(q->why);
    free(q->move.directory);
    free(q->move.name);
}

/* ---- Steps -------------------------------------------------------------- */

/* The check's findings change the row. This only lets more checks begin. */
static void on_looked(void *core, enum path_verdict verdict, const char *why)
{
    struct core *c = core;
    const struct rule_terms *terms;

    (void)verdict;
    (void)why;
    if (!c->is_stopping &&
        (terms = TAILQ_FIRST(&c->local_copies->rules)) != NULL) {
        timer_start(terms->wake, 0);
    }
}

size_t local_copies_count_looks(struct core *c)
{
    return path_look_count(c, on_looked) + path_monitor_is_judging(c);
}

static void check_path(const struct rule_pass *pass)
{
    struct core *c = pass->request->terms->core;

    pass->request->needs_look = false;
    if (pass->copy->state != INDEX_INCOMPLETE) {
        path_look(c, pass->copy, on_looked, c);
    }
}

/* Returns false if a worker reads the record first, which changes the row. */
static bool open_copy(struct rule_pass *pass)
{
    struct rule_request *q = pass->request;

    if (transfer_must_wait(q->terms->core, pass->copy)) {
        q->obstacle = OBSTACLE_DOWNLOAD;
        q->due_ms = 0;
        return false;
    }
    pass->cannot_open = transfer_of(q->terms->core, pass->copy) == NULL;
    return true;
}

void local_copies_refill(struct rule_request *q, struct index_row *row)
{
    struct core *c = q->terms->core;

    if (q->terms->traits->is_standing) {
        q->refill = (struct request_refill){
            .copy = row->key, .serial = row->serial, .is_running = true};
        removed_items_set(c, row->group_id, row->by, row->name, false);
    } else {
        q->refill.count++;
        q->refill.was_main |= row->role == INDEX_MAIN;
        selection_clear(&q->goal);
    }
    if (!q->terms->traits->is_standing && row->role == INDEX_MAIN) {
        /* A stored rule must not take the gap for a new item of its own. */
        removed_items_set(c, row->group_id, row->by, row->name,
                          rule_target_has_rule_elsewhere(q));
    }
    local_copies_forget(c, row, 0);
}

/* A secondary copy that a job delivers is the job's, whoever has made it. */
static void finish(const struct rule_pass *pass)
{
    const struct rule_terms *terms = pass->request->terms;
    const struct index_row *row = pass->copy;

    pass->request->obstacle = OBSTACLE_NONE;
    if (row != NULL && row->role == INDEX_FURTHER && terms->subtree == NULL) {
        struct profiledb *db = profile_db(terms->core->profile);
        const struct job_copy copy = {terms->key, row->by, row->directory,
                                      row->file_name};

        if (!job_mark_is_of_once(db, copy)) {
            job_mark_store(db, copy, terms->directory, false);
        }
    }
}

/* ---- Waiting ------------------------------------------------------------ */

/* The caller frees the result. */
static char *describe_flaw(const struct rule_pass *pass, enum rule_flaw flaw)
{
    const struct rule_request *q = pass->request;
    const struct index_row *copy = pass->copy;

    switch (flaw) {
    case FLAW_RECORD:
        return mem_strdup(_("its record is damaged; share or download it "
                            "again at the same path, or 'forget' it"));
    case FLAW_FILES:
        return transfer_missing_damage(copy->transfer);
    case FLAW_OVERWRITTEN:
        return mem_strdup(
            _("most of its files were overwritten, or replaced by "
              "unknown ones; 'verify --repair' downloads them again"));
    case FLAW_FORBIDDEN:
        return mem_strdup(transfer_reason(copy->transfer));
    case FLAW_MISSING_ORIGINAL:
        return place_missing_text(copy->directory, copy->file_name);
    case FLAW_EMPTIED:
        return mem_printf(
            _("all files of %s/%s were deleted; 'get' restores them"),
            copy->directory, copy->file_name);
    case FLAW_NARROWED:
        return request_goal_error(copy->transfer, q->goal, q->terms->words);
    case FLAW_LEAVES_OUT:
        return rule_selection_describe_lack(q, copy);
    case FLAW_UNSIGNED:
        return mem_strdup(
            _("its newest version is not signed by the member who shared it"));
    case FLAW_NO_SEEDER:
        return mem_strdup(_("nobody online has it"));
    case FLAW_NONE:
        break;
    }
    return NULL;
}

/* Returns the time of the next search or check, or 0. */
static int64_t next_disk_work_ms(const struct rule_request *q)
{
    const int64_t recheck_ms = step_vanished_recheck_ms(q);

    if (recheck_ms == INT64_MAX || recheck_ms <= rule_state_now_ms(q)) {
        return q->move.search_ms;
    }
    return q->move.search_ms != 0 ? MIN(q->move.search_ms, recheck_ms)
                                  : recheck_ms;
}

static int64_t alarm_ms(const struct rule_request *q,
                        const struct rule_facts *f, enum rule_alarm alarm)
{
    switch (alarm) {
    case ALARM_UNCHANGED:
        return q->due_ms;
    case ALARM_SOON:
        return rule_state_now_ms(q) + RULE_SOON_MS;
    case ALARM_DELAY:
    case ALARM_TURN:
        return q->since_ms + f->listed.delay_ms;
    case ALARM_ROOM:
        return rule_state_now_ms(q) + ROOM_MS;
    case ALARM_DISK:
        return next_disk_work_ms(q);
    case ALARM_NONE:
        break;
    }
    return 0;
}

static void await(const struct rule_pass *pass, const struct rule_facts *f,
                  const struct rule_step *step)
{
    struct rule_request *q = pass->request;

    q->obstacle = step->obstacle;
    q->due_ms = alarm_ms(q, f, step->alarm);
    q->awaits_turn = step->alarm == ALARM_TURN;
    if (step->flaw != FLAW_NONE && step->alarm != ALARM_UNCHANGED) {
        free(q->why);
        q->why = describe_flaw(pass, step->flaw);
    }
}

/* ---- The loop ----------------------------------------------------------- */

/* Returns whether the next step is planned at once. */
static bool take_step(struct rule_pass *pass, const struct rule_facts *f,
                      const struct rule_step *step)
{
    struct rule_request *q = pass->request;

    switch (step->kind) {
    case RULE_OPEN:
        return open_copy(pass);
    case RULE_CHECK_PATH:
        check_path(pass);
        return true;
    case RULE_CHECK_DIRECTORY:
        step_vanished_check(q, pass->copy);
        return true;
    case RULE_SEARCH:
        step_take_over_search(q, pass->copy);
        return true;
    case RULE_DEMOTE:
        local_copies_demote(q->terms->core, pass->copy);
        return true;
    case RULE_DEMOTE_JOB_COPY:
        local_copies_demote(q->terms->core, pass->job_copy);
        return true;
    case RULE_FORGET_LOST:
        /* The other lost copies go first, so that --max is recounted once. */
        local_copies_refill(q, pass->copy);
        local_copies_postpone(q);
        local_copies_notify(q);
        return false;
    case RULE_END_MOVE:
        step_take_over_end(q, pass->copy);
        return true;
    case RULE_DOWNLOAD:
        step_rule_download_begin(pass);
        return false;
    case RULE_BACK_OFF:
        rule_state_fail(q, q->why);
        return false;
    case RULE_WAIT:
        await(pass, f, step);
        return false;
    default:
        finish(pass);
        return false;
    }
}

static void begin_version(struct rule_request *q, const uint8_t *hash)
{
    rule_state_cancel_download(q);
    memcpy(q->hash, hash, INDEX_HASH);
    q->obstacle = OBSTACLE_NONE;
    q->cost = q->retry.failures = 0;
    q->retry.resume_ms = 0;
    q->is_skipped = q->needs_consent = false;
}

bool local_copies_plan(struct rule_request *q, const struct rule_inputs *inputs)
{
    struct rule_pass pass = {.request = q,
                             .inputs = inputs,
                             .listing = catalog_listing(inputs->file)};
    uint8_t hash[INDEX_HASH];

    (void)hex_decode(inputs->file->hash, hash, sizeof hash);
    if (memcmp(hash, q->hash, sizeof hash) != 0) {
        begin_version(q, hash);
        q->is_folder = inputs->file->is_directory;
    }
    if (q->is_skipped || q->download != NULL) {
        return false;
    }
    for (int n = 0; n < STEPS_MAX; n++) {
        struct rule_facts facts;
        struct rule_step step;

        rule_facts_gather(&pass, &facts);
        step = plan_rule(&facts);
        log_trace("decide", "following %s: %s", q->name,
                  plan_rule_name(step.kind));
        if (step.is_wanted) {
            q->since_ms = rule_state_now_ms(q) - facts.waited_ms;
        }
        if (facts.traits->widens_selection) {
            q->needs_selection = step.widens;
        }
        if (!take_step(&pass, &facts, &step)) {
            return step.kind == RULE_FINISH;
        }
    }
    local_copies_postpone(q);
    return false;
}

/* SPDX-License-Identifier: MIT */
/* following: invariant 4. At rest the disk has the newest version of each
 * followed item, or `status` has an entry for it. A stuck item is a problem
 * after three days. One event gives one entry. The rules tell only what the
 * user has asked for; the engine's own idea of its copies is not consulted. */
#include "config.h"

#include <glob.h>
#include <stdlib.h>
#include <string.h>

#include "engine/local/index/index.h"
#include "engine/sync/follow/follow_rule.h"
#include "engine/sync/local_copies/local_copies.h"
#include "msgq/status.h"
#include "sim/sim.h"
#include "util/mem.h"
#include "util/text.h"

static struct rows last, before_event;
static int64_t last_ms = -1; /* when `last` was answered */
static unsigned last_disturbances;
static bool has_event;
static bool was_behind; /* at the last rest, with an entry */

static bool is_of_item(const struct row_status *entry)
{
    return text_equal(entry->name, SIM_ITEM);
}

/* A note about an earlier loss does not say that the copy is out of date. */
static bool explains_lag(enum status_kind kind)
{
    switch (kind) {
    case STATUS_STALLED:
    case STATUS_BEHIND:
    case STATUS_DAMAGED:
    case STATUS_CHANGED:
    case STATUS_CONTINUED:
    case STATUS_UNLISTED:
    case STATUS_UNPUBLISHED:
        return true;
    case STATUS_MASS_CHANGE: /* `revert --local` pauses the update */
        return world->has_reverted;
    default:
        return false;
    }
}

/* A copy may lack files that the user has deleted or has not selected, and an
 * excluded file keeps its old content. So does an unselected file in a folder
 * that was an original. */
static bool has_version(const char *top, unsigned version, unsigned skipped)
{
    const bool may_lack = world->has_edited || world->has_selected ||
                          places_keep_deletions() || world->open_removals > 0 ||
                          world->open_undos > 0;

    return places_may_have_unknown_files() ||
           (world->has_selected && world->has_former_original) ||
           place_has_except(top, version, may_lack,
                            world->typed_exclusions | skipped);
}

/* The files do not show which copy is the main one, so any will do. It may have
 * its author in its name, or lie on the unplugged stick. */
static bool is_at_newest(const struct follow_rule *rule, unsigned skipped)
{
    char *plain = mem_printf("%s/*/" SIM_ITEM, world->root);
    char *beside = mem_printf("%s ([!+]*)", plain);
    unsigned version = world->version_count - 1;
    glob_t tops;
    bool is = false;

    if (rule->terms.by != NULL &&
        strcmp(rule->terms.by, world->versions[version].listing.by) != 0) {
        version = world->orphan_versions - 1;
    }
    (void)glob(plain, 0, NULL, &tops);
    (void)glob(beside, GLOB_APPEND, NULL, &tops);
    for (size_t i = 0; i < tops.gl_pathc && !is; i++) {
        is = has_version(tops.gl_pathv[i], version, skipped);
    }
    globfree(&tops);
    free(beside);
    free(plain);
    return is;
}

/* A rule skips an item of which it selects nothing. A rule that does not update
 * the author's original leaves it to him, also an update that he has begun. */
static bool is_left_alone(const struct follow_rule *rule)
{
    const struct sim_version *v = &world->versions[world->version_count - 1];
    bool selects = rule->terms.words == NULL;

    for (unsigned i = 0; i < SIM_PATHS; i++) {
        selects |= v->contents[i] != CONTENT_NONE &&
                   !keeping_excludes(rule->terms.words, album_paths[i]);
    }
    return !selects || (world->role == ROLE_AUTHOR && world->has_original &&
                        !rule->terms.updates_original);
}

static void trace_entries(const struct rows *list)
{
    for (size_t i = 0; i < list->count; i++) {
        sim_trace("status: %s: %s", list->status[i].id,
                  list->status[i].message);
    }
}

static bool is_paused(void)
{
    const struct index_row *row = NULL;

    do {
        row = index_named_copy(sim_core()->index, SIM_ITEM, row);
    } while (row != NULL && !(row->role == INDEX_MAIN && row->is_paused));
    return row != NULL;
}

/* No command explains a missing seeder or consent, but a paused copy may lack
 * consent too. */
static bool may_be_stopped(const struct row_status *entry)
{
    if (text_equal(entry->cause, "hidden")) {
        return world->has_stopped_clock && is_paused();
    }
    return world->has_stopped_clock && !text_equal(entry->cause, "no_holder");
}

static bool is_any_visible(void)
{
    const struct sim_version *v = &world->versions[world->version_count - 1];
    bool is = false;

    for (unsigned i = 0; i < SIM_PATHS; i++) {
        is |= i != SIM_HIDDEN_PATH && v->contents[i] != CONTENT_NONE;
    }
    return is;
}

/* Returns whether its item is behind, so that its clock must run. */
static bool check_rule(const struct follow_rule *rule)
{
    const struct row_status *found = NULL;
    bool has_other_cause = false;

    for (size_t i = 0; i < last.count; i++) {
        if (is_of_item(&last.status[i]) && explains_lag(last.status[i].kind)) {
            found = found != NULL ? found : &last.status[i];
            has_other_cause |= !text_equal(last.status[i].cause, "hidden");
        }
    }
    if (found != NULL && !has_other_cause && is_any_visible() &&
        !is_at_newest(rule, delivery_hidden_paths())) {
        sim_trace_rows();
        trace_entries(&last);
        sim_fail("consent: a hidden file keeps other files from arriving");
    }
    if (is_at_newest(rule, 0)) {
        counters_add(COUNT_NEWEST, 1);
    } else if (found != NULL) {
        counters_add(COUNT_BEHIND, 1);
        counters_add(COUNT_NO_CONSENT, text_equal(found->cause, "hidden"));
        return !is_left_alone(rule) && !may_be_stopped(found);
    } else if (!world->has_dismissed_lag && !is_left_alone(rule) &&
               world->now_ms >= world->deletion_seen_ms) {
        sim_trace("rule for %s by %.8s in %s", rule->terms.name, rule->terms.by,
                  rule->terms.directory);
        sim_trace_rows();
        trace_entries(&last);
        sim_fail("invariant 4: a followed item is behind, and status has no "
                 "entry for it");
    }
    return false;
}

static void check_overdue(void)
{
    if (status_count_problems(&last) == 0) {
        sim_trace_rows();
        trace_entries(&last);
        sim_fail("invariant 4: three days behind, and status has no problem");
    }
    counters_add(COUNT_OVERDUE, 1);
}

void following_check(const struct rows *list)
{
    const struct follows *all = sim_core()->follows;
    const struct follow_rule *rule;
    /* Nothing has happened between two rests but a jump of the clock. The
     * played swarm may reuse a piece only after it, which is progress. */
    const bool has_waited =
        world->now_ms - last_ms >= STATUS_PATIENCE_MS &&
        world->now_ms - world->piece_ms >= STATUS_PATIENCE_MS &&
        world->disturbances <= last_disturbances + 1;
    bool is_behind = false;

    rows_close(&last);
    rows_copy(&last, list);
    last_disturbances = world->disturbances;
    last_ms = world->now_ms;
    counters_add(COUNT_RESTS, 1);
    delivery_check_consent();
    for (rule = follow_rule_next_stored(all, NULL); rule != NULL;
         rule = follow_rule_next_stored(all, rule)) {
        is_behind |= check_rule(rule);
    }
    if (is_behind && was_behind && has_waited) {
        check_overdue();
    }
    was_behind = is_behind;
}

/* Only a command stops the clock. Sharing a download makes it an original,
 * `revert --local` and Ctrl-C pause an update, and `clear` forgets. */
void following_note_command(enum command_kind kind)
{
    static const enum command_kind stopping[] = {
        COMMAND_PAUSE,  COMMAND_STOP_SHARE, COMMAND_CANCEL,
        COMMAND_REVERT, COMMAND_REMOVE,     COMMAND_FORGET,
        COMMAND_CLEAR,  COMMAND_DISMISS,    COMMAND_UPLOAD_FILE,
        COMMAND_IMPORT};

    for (size_t i = 0; i < sizeof stopping / sizeof *stopping; i++) {
        world->has_stopped_clock |= kind == stopping[i];
    }
}

void following_note_dismissal(enum status_kind kind)
{
    world->has_dismissed_lag |= explains_lag(kind);
}

void following_begin_event(void)
{
    has_event = last_ms == world->now_ms;
    rows_close(&before_event);
    rows_copy(&before_event, &last);
}

/* The user's edits and conflicts, an orphan's copy that was adopted for its
 * successor, the size of the trash, a missing seeder, a withdrawn namesake,
 * a selection that leaves files out, hidden files, each word that no longer
 * matches and the number of copies on other computers have causes of their own.
 */
static bool is_of_event(const struct row_status *entry)
{
    return is_of_item(entry) && entry->kind != STATUS_LARGE_ARCHIVE &&
           entry->kind != STATUS_ONLY_COPY &&
           entry->kind != STATUS_UNPUBLISHED &&
           !text_equal(entry->cause, "no_holder") &&
           strstr(entry->message, "nobody online has") == NULL &&
           !text_equal(entry->cause, "unlisted") &&
           !text_equal(entry->cause, "nothing_excluded") &&
           !text_equal(entry->cause, "no_match") &&
           !text_equal(entry->cause, "partial_copy") &&
           !text_equal(entry->cause, "hidden") &&
           !text_equal(entry->cause, "conflict") &&
           !(entry->kind == STATUS_CHANGED &&
             (world->has_edited ||
              (world->has_adopted && world->orphan_versions > 0))) &&
           status_find(&before_event, entry->id) == NULL;
}

void following_end_event(void)
{
    unsigned count = 0;

    if (!has_event || last_ms != world->now_ms) {
        return;
    }
    for (size_t i = 0; i < last.count; i++) {
        count += is_of_event(&last.status[i]);
    }
    if (count > 1) {
        sim_trace_rows();
        trace_entries(&before_event);
        sim_trace("and then:");
        trace_entries(&last);
        sim_fail("invariant 4: one version gives %u entries", count);
    }
    counters_add(COUNT_EVENTS, 1);
    counters_add(COUNT_EVENT_ENTRIES, count);
}

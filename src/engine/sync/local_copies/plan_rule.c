/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/local_copies/plan_rule.h"

#include "engine/sync/local_copies/request_source.h"
#include "engine/sync/obstacle/obstacle.h"

/* Time for the tracker to count the author of a new item as a seeder. */
enum { COUNTED_MS = 5000 };

/* Each rule below fills in `step`. Those that return a bool return whether they
 * have chosen it. */
struct rule_planning {
    const struct rule_facts *facts;
    const struct source_traits *traits;
    const struct followed_copy *copy;
    struct rule_step step;
};

static bool take(struct rule_planning *p, enum rule_step_kind kind)
{
    p->step.kind = kind;
    return true;
}

static bool await(struct rule_planning *p, enum obstacle obstacle,
                  enum rule_alarm alarm)
{
    p->step.obstacle = obstacle;
    p->step.alarm = alarm;
    return take(p, RULE_WAIT);
}

/* ---- Which copy is the rule's ------------------------------------------- */

/* A stored rule fills its own directory. Demotion pauses an unfinished copy, so
 * it waits for a job or a `get` that uses it. */
static bool releases_job_copy(struct rule_planning *p)
{
    if (!p->facts->has_job_copy) {
        return false;
    }
    return p->facts->job_copy_is_used
               ? await(p, OBSTACLE_IN_PROGRESS, ALARM_SOON)
               : take(p, RULE_DEMOTE_JOB_COPY);
}

/* A version has one main copy, and a job leaves that role where it is. */
static bool yields_role(struct rule_planning *p)
{
    const struct followed_copy *copy = p->copy;
    const bool is_old_download =
        copy->is_main && !copy->is_original && !copy->is_newest;

    return p->traits->stays_in_directory && is_old_download &&
           copy->has_rival && !copy->is_going && take(p, RULE_DEMOTE);
}

static bool forgets_lost_copy(struct rule_planning *p)
{
    if (p->copy->is_going) {
        return p->facts->has_forgotten &&
               await(p, OBSTACLE_IN_PROGRESS, ALARM_NONE);
    }
    return p->copy->is_lost && take(p, RULE_FORGET_LOST);
}

/* ---- A copy that has vanished ------------------------------------------- */

static bool has_vanished(const struct followed_copy *copy)
{
    return copy->is_away && !copy->is_unmounted;
}

static bool is_paused_by_user(const struct followed_copy *copy)
{
    return copy->is_paused && !copy->is_retired;
}

bool plan_rule_seeks(const struct rule_facts *f)
{
    const struct followed_copy *copy = &f->copy;

    if (f->traits->stays_in_directory || !has_vanished(copy)) {
        return false;
    }
    return copy->is_elsewhere && !copy->is_forbidden &&
           !is_paused_by_user(copy);
}

/* Before the first search, it is too early to say that the copy was removed. */
static bool follows_move(struct rule_planning *p)
{
    if (p->facts->has_move && p->copy->exists && !p->copy->is_incomplete) {
        return take(p, RULE_END_MOVE);
    }
    if (!plan_rule_seeks(p->facts)) {
        return false;
    }
    if (p->facts->is_search_due) {
        return take(p, RULE_SEARCH);
    }
    return !p->facts->has_searched &&
           await(p, OBSTACLE_IN_PROGRESS, ALARM_DISK);
}

/* After a start, a finished copy counts as present until its opening misses it.
 * An earlier run's wait must not end on that assumption. */
static bool awaits_opening(struct rule_planning *p)
{
    const struct followed_copy *copy = p->copy;
    const bool seems_present = !copy->is_incomplete && !copy->is_away;

    return p->facts->was_behind && seems_present && copy->is_opening &&
           await(p, OBSTACLE_IN_PROGRESS, ALARM_SOON);
}

/* The check may let an unfinished download start again. */
static bool checks_directory(struct rule_planning *p)
{
    const struct rule_facts *f = p->facts;
    const struct followed_copy *copy = p->copy;

    if (p->traits->stays_in_directory || !has_vanished(copy) ||
        (copy->is_incomplete && is_paused_by_user(copy))) {
        return false;
    }
    if ((!f->knows_absence || f->is_recheck_due) && !f->is_checking_absence &&
        !copy->is_going) {
        return take(p, RULE_CHECK_DIRECTORY);
    }
    return !f->knows_absence && copy->is_incomplete &&
           await(p, OBSTACLE_IN_PROGRESS, ALARM_NONE);
}

/* ---- What the item lacks ------------------------------------------------ */

/* In this part, OBSTACLE_NONE means that the item needs nothing, and
 * OBSTACLE_IN_PROGRESS that it needs a download. */

static enum obstacle flaw(struct rule_planning *p, enum rule_flaw kind)
{
    p->step.flaw = kind;
    return OBSTACLE_DAMAGED;
}

static enum obstacle judge_room(const struct rule_facts *f)
{
    return f->cost > f->room ? OBSTACLE_OVER_MAX : OBSTACLE_IN_PROGRESS;
}

static enum obstacle judge_new_item(const struct rule_facts *f)
{
    const bool has_enough = !f->has_move && f->listed.goal > 0 &&
                            f->listed.copies >= f->listed.goal;

    if (f->is_pending) {
        return OBSTACLE_DOWNLOAD;
    }
    if (f->is_declined) {
        return OBSTACLE_REMOVED;
    }
    return has_enough ? OBSTACLE_NONE : judge_room(f);
}

static enum obstacle judge_copy(struct rule_planning *p)
{
    const struct followed_copy *copy = p->copy;
    const bool is_fixed = copy->is_original && !copy->may_update;

    if (is_fixed &&
        (p->facts->listed.is_own || (copy->is_away && copy->is_newest))) {
        return OBSTACLE_NONE;
    }
    if (copy->is_checking) {
        return OBSTACLE_DOWNLOAD;
    }
    if (copy->flaw != FLAW_NONE) {
        return flaw(p, copy->flaw);
    }
    if (copy->is_away) {
        return copy->is_unmounted ? OBSTACLE_AWAY : OBSTACLE_REMOVED;
    }
    if (copy->is_newest && !copy->is_incomplete) {
        return OBSTACLE_NONE;
    }
    /* A pause lasts as long as its version is the listed one. */
    if (p->facts->is_pending || (copy->is_newest && !copy->is_withdrawn)) {
        return OBSTACLE_DOWNLOAD;
    }
    return is_fixed ? OBSTACLE_ORIGINAL : judge_room(p->facts);
}

/* A job asks for the data in its directory, so not just any original will do.
 */
static enum obstacle judge_original(struct rule_planning *p,
                                    enum obstacle verdict)
{
    if (!p->traits->stays_in_directory || verdict != OBSTACLE_NONE) {
        return verdict;
    }
    if (p->copy->is_away) {
        return flaw(p, FLAW_MISSING_ORIGINAL);
    }
    if (!p->copy->is_newest) {
        return OBSTACLE_ORIGINAL;
    }
    return p->copy->is_incomplete ? OBSTACLE_DOWNLOAD : OBSTACLE_NONE;
}

/* A folder without any of its files cannot be opened, so it gets no others. */
static enum obstacle judge_removal(struct rule_planning *p)
{
    const struct followed_copy *copy = p->copy;
    const bool has_had_all =
        copy->is_newest && !copy->is_incomplete && !copy->is_partial;

    if (copy->is_forbidden) {
        return flaw(p, FLAW_FORBIDDEN); /* it was not deleted */
    }
    if (p->traits->stays_in_directory && copy->is_folder && !has_had_all) {
        return flaw(p, FLAW_EMPTIED);
    }
    return OBSTACLE_REMOVED;
}

/* Words that a command inherits from a stored rule do not fail it. */
static enum obstacle judge_selection(struct rule_planning *p,
                                     enum obstacle verdict)
{
    const struct selection_facts *selection = &p->facts->selection;

    if (!selection->lacks_files) {
        return verdict;
    }
    if (selection->may_widen) {
        p->step.widens = true;
        p->step.flaw = FLAW_NONE;
        return OBSTACLE_IN_PROGRESS;
    }
    if (selection->was_narrowed) {
        return flaw(p, FLAW_NARROWED);
    }
    return selection->lacks_typed_files && verdict == OBSTACLE_NONE
               ? flaw(p, FLAW_LEAVES_OUT)
               : verdict;
}

static bool compares_selection(const struct rule_planning *p,
                               enum obstacle verdict)
{
    const struct followed_copy *copy = p->copy;
    const bool is_settled =
        verdict == OBSTACLE_NONE || verdict == OBSTACLE_DAMAGED;

    return p->traits->widens_selection && is_settled && copy->is_newest &&
           copy->is_folder && !copy->is_original && !copy->is_away;
}

/* A command's success means that the data is there. */
static enum obstacle judge_for_command(struct rule_planning *p,
                                       enum obstacle verdict)
{
    const struct followed_copy *copy = p->copy;

    if (copy->is_original) {
        return judge_original(p, verdict);
    }
    if (verdict == OBSTACLE_REMOVED) {
        return judge_removal(p);
    }
    /* An unfinished secondary copy runs only while somebody waits for it. */
    if (verdict == OBSTACLE_DOWNLOAD && !copy->is_main && copy->is_incomplete &&
        !p->facts->is_pending) {
        return OBSTACLE_IN_PROGRESS;
    }
    return compares_selection(p, verdict) ? judge_selection(p, verdict)
                                          : verdict;
}

/* A copy stays behind while it lacks its hidden files. An edit in it does not
 * keep them away. */
static enum obstacle judge_consent(struct rule_planning *p,
                                   enum obstacle verdict)
{
    const struct followed_copy *copy = p->copy;
    const bool has_the_rest =
        verdict == OBSTACLE_NONE || p->step.flaw == FLAW_FILES;

    if (verdict == OBSTACLE_IN_PROGRESS && p->facts->needs_consent) {
        return OBSTACLE_HIDDEN;
    }
    if (!copy->lacks_hidden || !has_the_rest) {
        return verdict;
    }
    p->step.flaw = FLAW_NONE;
    if (!p->facts->takes_hidden) {
        return OBSTACLE_HIDDEN;
    }
    return copy->is_paused ? OBSTACLE_PAUSED : OBSTACLE_IN_PROGRESS;
}

/* ---- Acting on the verdict ---------------------------------------------- */

/* A version that its author has not signed has no holder that counts. */
static void refuse_listing(struct rule_planning *p, enum rule_flaw kind)
{
    p->step.flaw = kind;
    await(p, OBSTACLE_NO_HOLDER, ALARM_NONE);
}

static void download_when_due(struct rule_planning *p)
{
    const struct rule_facts *f = p->facts;
    const struct listed_facts *listed = &f->listed;
    const bool volunteers =
        listed->goal > 0 && !p->copy->exists && !f->has_move;
    const bool lacks_seeder = volunteers && !listed->has_seeder;
    const bool is_due =
        f->waited_ms >= listed->delay_ms && (!volunteers || listed->has_turn);

    p->step.is_wanted = true;
    if (!listed->is_by_author && (p->copy->exists || listed->has_author)) {
        refuse_listing(p, FLAW_UNSIGNED);
    } else if (lacks_seeder && (f->obstacle == OBSTACLE_NO_HOLDER ||
                                f->waited_ms >= COUNTED_MS)) {
        refuse_listing(p, FLAW_NO_SEEDER);
    } else if (lacks_seeder || !is_due) {
        await(p, OBSTACLE_IN_PROGRESS, volunteers ? ALARM_TURN : ALARM_DELAY);
    } else {
        take(p, RULE_DOWNLOAD);
    }
}

/* Another pending download of the version counts as the retry. If each rule
 * queued its own, two rules would alternate without any backoff. */
static bool keeps_waiting(struct rule_planning *p, enum obstacle verdict)
{
    const struct rule_facts *f = p->facts;

    if (f->obstacle != OBSTACLE_FAILED) {
        return false;
    }
    if (f->is_pending && f->is_retry_due && !p->copy->makes_progress) {
        return take(p, RULE_BACK_OFF);
    }
    if (f->is_pending ||
        (verdict == OBSTACLE_IN_PROGRESS && !f->is_retry_due)) {
        return await(p, f->obstacle, ALARM_UNCHANGED);
    }
    return false;
}

static void act(struct rule_planning *p, enum obstacle verdict)
{
    const bool lacks_selection =
        p->facts->needs_selection && p->copy->is_newest;

    if (verdict == OBSTACLE_NONE && !lacks_selection) {
        take(p, RULE_FINISH);
    } else if (keeps_waiting(p, verdict)) {
        return;
    } else if (verdict == OBSTACLE_IN_PROGRESS) {
        download_when_due(p);
    } else if (verdict == OBSTACLE_REMOVED && p->facts->is_canceled) {
        take(p, RULE_FINISH);
    } else {
        await(p, verdict,
              verdict == OBSTACLE_OVER_MAX ? ALARM_ROOM : ALARM_DISK);
    }
}

/* A stored rule's new selection could drop the files that a `get` waits for.
 * But for a stalled download it may be the remedy. */
static bool reselects(struct rule_planning *p, enum obstacle verdict)
{
    const struct followed_copy *copy = p->copy;

    if (!p->facts->needs_selection || !copy->is_newest || copy->is_paused ||
        copy->is_checking) {
        return false;
    }
    if (verdict != OBSTACLE_NONE && verdict != OBSTACLE_DOWNLOAD) {
        return false;
    }
    if (copy->is_awaited &&
        (verdict == OBSTACLE_NONE || copy->makes_progress)) {
        return await(p, OBSTACLE_IN_PROGRESS, ALARM_SOON);
    }
    act(p, OBSTACLE_IN_PROGRESS);
    return true;
}

static void judge(struct rule_planning *p)
{
    const struct followed_copy *copy = p->copy;
    enum obstacle verdict =
        copy->exists ? judge_copy(p) : judge_new_item(p->facts);

    if (compares_selection(p, verdict) && !copy->is_open &&
        !copy->cannot_open) {
        take(p, RULE_OPEN);
        return;
    }
    if (copy->exists && !p->traits->is_standing) {
        verdict = judge_for_command(p, verdict);
    }
    if (!reselects(p, verdict)) {
        act(p, judge_consent(p, verdict));
    }
}

struct rule_step plan_rule(const struct rule_facts *f)
{
    struct rule_planning p = {
        .facts = f, .traits = f->traits, .copy = &f->copy};

    if (releases_job_copy(&p) || yields_role(&p) || forgets_lost_copy(&p)) {
        return p.step;
    }
    if (follows_move(&p) || awaits_opening(&p) || checks_directory(&p)) {
        return p.step;
    }
    if (f->is_declined && f->has_successor) {
        take(&p, RULE_FINISH);
    } else if (f->needs_look) {
        take(&p, RULE_CHECK_PATH);
    } else {
        judge(&p);
    }
    return p.step;
}

/* ---- A repeated command ------------------------------------------------- */

/* A withdrawn item cannot be downloaded again, and a pause comes first. */
bool plan_rule_may_refill(const struct followed_copy *copy)
{
    if (copy->is_original || copy->is_being_created) {
        return false;
    }
    return !copy->is_unlisted && !is_paused_by_user(copy);
}

/* A rule does not use a download whose item has an original here. */
bool plan_rule_may_move(const struct followed_copy *copy, bool has_original)
{
    return copy->is_elsewhere && !copy->is_unlisted && !has_original;
}

bool plan_rule_checks(const struct followed_copy *copy)
{
    const bool awaits_update = copy->is_retired && copy->is_replaced;

    return !copy->is_original && (!copy->is_paused || awaits_update);
}

/* The user did not delete what the new disk lacks. A folder without any valid
 * piece is not the copy at all. */
enum new_disk_step plan_rule_new_disk(const struct new_disk_facts *f)
{
    if (f->verdict != PATH_LACKS_FILES || f->was_partial) {
        return path_verdict_is_missing(f->verdict) ? NEW_DISK_FORGET
                                                   : NEW_DISK_DONE;
    }
    if (!f->is_settled) {
        return NEW_DISK_WAIT;
    }
    if (f->is_restored) {
        return NEW_DISK_DONE;
    }
    return f->has_pieces ? NEW_DISK_RESTORE : NEW_DISK_FORGET;
}

const char *plan_rule_name(enum rule_step_kind kind)
{
    static const char *const names[RULE_STEP_KINDS] = {
        [RULE_WAIT] = "wait",
        [RULE_FINISH] = "nothing to do",
        [RULE_OPEN] = "open the copy",
        [RULE_CHECK_PATH] = "check the path",
        [RULE_CHECK_DIRECTORY] = "check the directory",
        [RULE_SEARCH] = "search for a moved copy",
        [RULE_DEMOTE] = "make the copy secondary",
        [RULE_DEMOTE_JOB_COPY] = "make a job's copy secondary",
        [RULE_FORGET_LOST] = "forget the lost copy",
        [RULE_END_MOVE] = "forget the copy that was replaced",
        [RULE_DOWNLOAD] = "download it",
        [RULE_BACK_OFF] = "retry later",
    };

    return names[kind];
}

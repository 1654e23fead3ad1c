/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/local_copies/plan_step.h"

#include "engine/sync/local_copies/plan_target.h"

enum { ABSENCES_MAX = 3 /* a remounted disk looks unmounted at first */ };

/* Each rule below fills in `step`. Those that return a bool return whether they
 * have chosen it. */
struct planning {
    const struct item_facts *facts;
    const struct request_facts *request;
    const struct request_progress *progress;
    struct copy_step step;
};

/* ---- Kinds of steps ----------------------------------------------------- */

static bool take(struct planning *p, enum step_kind kind,
                 const struct copy_facts *copy)
{
    p->step.kind = kind;
    p->step.copy = copy;
    return true;
}

static bool await(struct planning *p, enum obstacle obstacle,
                  const struct copy_facts *copy)
{
    p->step.obstacle = obstacle;
    return take(p, STEP_WAIT, copy);
}

static bool refuse(struct planning *p, enum step_refusal refusal,
                   const struct copy_facts *copy)
{
    p->step.refusal = refusal;
    return take(p, STEP_REFUSE, copy);
}

static bool opens(struct planning *p, const struct copy_facts *copy)
{
    return !copy->is_open && !copy->cannot_open && take(p, STEP_OPEN, copy);
}

/* A running share of an original does not block a download that only copies
 * from it. */
static bool awaits_writers(struct planning *p, const struct copy_facts *copy)
{
    if (copy->is_going) {
        return await(p, OBSTACLE_CLOSING, copy);
    }
    if (copy->is_original && !copy->has_waiting_writer) {
        return false;
    }
    return copy->is_locked && await(p, OBSTACLE_LOCKED, copy);
}

/* A copy that is back after it was forgotten cannot be forgotten at all, unless
 * it is a rule's new attempt, which may be refused. */
static void forget(struct planning *p, const struct copy_facts *copy)
{
    if (awaits_writers(p, copy)) {
        return;
    }
    if (!copy->was_forgotten) {
        if (copy->is_main && p->step.role == ROLE_UNDECIDED) {
            p->step.role = ROLE_VACATED;
        }
        take(p, STEP_FORGET, copy);
    } else if (copy->is_being_created) {
        await(p, OBSTACLE_OPENING, copy);
    } else {
        refuse(p, REFUSAL_NOT_FORGOTTEN, copy);
    }
}

static bool demote(struct planning *p, const struct copy_facts *copy)
{
    return awaits_writers(p, copy) || take(p, STEP_DEMOTE, copy);
}

/* ---- What a download needs ---------------------------------------------- */

/* The main copy from which a secondary one can be made, or NULL. That needs
 * neither the tracker nor the group. */
static const struct copy_facts *find_source(const struct planning *p)
{
    const struct copy_facts *current = plan_target_current(p->facts);

    if (p->step.role != ROLE_SECONDARY || current == NULL) {
        return NULL;
    }
    return !current->is_away && !current->is_unreadable ? current : NULL;
}

/* A command gets its download even on a full disk, where it waits for space. */
static bool needs_destination(struct planning *p)
{
    const struct destination_facts *d = &p->facts->destination;

    if (!d->is_checked) {
        return take(p, STEP_CHECK_DESTINATION, NULL);
    }
    if (d->obstacle == OBSTACLE_NONE ||
        (d->obstacle != OBSTACLE_AWAY && p->request->has_command)) {
        return false;
    }
    p->step.obstacle = d->obstacle;
    return take(p, STEP_DEFER, NULL);
}

/* If nothing is missing, the step that follows checks the manifest. */
static bool needs_manifest(struct planning *p, const struct copy_facts *base)
{
    const struct copy_facts *source = find_source(p);
    const bool checks_signer =
        base != NULL && (base->is_main || p->request->traits->needs_admission);

    if (!p->progress->has_manifest) {
        return take(p, STEP_FETCH_MANIFEST, source);
    }
    if (!p->progress->has_group && (source == NULL || checks_signer)) {
        return take(p, STEP_FETCH_GROUP, NULL);
    }
    p->step.checks_manifest = true;
    p->step.checks_signer = checks_signer;
    p->step.base = base;
    p->step.source = source;
    return false;
}

/* Another copy of the item lies at the path that was chosen for a new one. */
static bool clears_path(struct planning *p)
{
    const struct copy_facts *there = plan_target_in_the_way(p->facts);
    const enum copy_target target = p->request->target;

    if (there == NULL) {
        return false;
    }
    if (there->is_main && there->is_going) {
        return await(p, OBSTACLE_CLOSING, there);
    }
    if (there->is_main && target != TARGET_EXACT &&
        target != TARGET_EXACT_SECONDARY) {
        return false; /* it was judged when the path was chosen */
    }
    if (!plan_target_names_path(target)) {
        forget(p, there);
        return true;
    }
    if (p->request->traits->needs_admission) { /* the retry builds on it */
        return refuse(p, REFUSAL_DESTINATION_BUSY, there);
    }
    return take(p, STEP_TAKE_CHOSEN_NAME, there);
}

/* An update keeps the role of its base. A new copy takes the main role from
 * another only once it is open, since its creation may fail. */
static void choose_role(struct planning *p, const struct copy_facts *base)
{
    const enum planned_role role = p->step.role;
    const bool stays_secondary =
        base == NULL && plan_target_stays_secondary(p->facts, role);
    const bool fills_vacancy =
        base == NULL && plan_target_is_vacant(p->facts, role);

    p->step.is_main = base != NULL ? base->is_main
                                   : plan_target_begins_as_main(p->facts, role);
    p->step.becomes_main = !p->step.is_main && !stays_secondary &&
                           (role == ROLE_MAIN || fills_vacancy);
}

/* `base` is the copy to update, or NULL. */
static void download(struct planning *p, const struct copy_facts *base)
{
    const bool is_local = find_source(p) != NULL;

    if (p->progress->list_failed && !is_local) {
        refuse(p, REFUSAL_NOT_LISTED, NULL);
        return;
    }
    if ((!is_local && needs_destination(p)) || needs_manifest(p, base)) {
        return;
    }
    if (!p->progress->has_path &&
        (base == NULL || p->request->traits->needs_admission)) {
        take(p, STEP_CHOOSE_PATH, NULL);
    } else if (base != NULL || !clears_path(p)) {
        choose_role(p, base);
        take(p, STEP_DOWNLOAD, NULL);
    }
}

/* ---- The copy that the request means is there --------------------------- */

/* On a terminal, a request may replace the destination or the selection of a
 * first download that no rule looks after. Returns that download, or NULL. */
static const struct copy_facts *find_overridable(const struct planning *p)
{
    const struct copy_facts *copy = plan_target_main_download(p->facts);

    if (!p->request->options.is_interactive || !p->progress->is_listed) {
        return NULL;
    }
    return copy != NULL && copy->is_incomplete && !copy->has_rule ? copy : NULL;
}

static bool refuses_options(struct planning *p, const struct copy_facts *copy)
{
    if (copy->is_original && p->request->options.keep == KEEP_ON) {
        return refuse(p, REFUSAL_KEEP_ORIGINAL, copy);
    }
    if (copy->is_original && p->request->has_exclude &&
        p->request->traits->has_typed_selection) {
        return refuse(p, REFUSAL_EXCLUDE_ORIGINAL, copy);
    }
    p->step.meant = copy;
    p->step.replaces_selection = p->request->has_only && copy->is_abandoned &&
                                 copy == find_overridable(p);
    return false;
}

static void join(struct planning *p, const struct copy_facts *copy)
{
    const bool has_selection =
        p->request->has_selection_changes || copy->has_selection;

    if (copy->is_original && copy->is_locked) {
        /* Joining would restore files that a running share removes. */
        await(p, OBSTACLE_LOCKED, copy);
    } else if (has_selection && copy->is_opening) {
        /* Opening would overwrite the selection in the record. */
        await(p, OBSTACLE_OPENING, copy);
    } else {
        p->step.obstacle =
            copy->is_rule_update ? OBSTACLE_RULE_UPDATE : OBSTACLE_NONE;
        take(p, STEP_JOIN, copy);
    }
}

/* A version has only one main copy, so one of the two is made secondary first.
 * That is never an original, whose files `remove` would then delete. */
static void update(struct planning *p, const struct copy_facts *base)
{
    const struct copy_facts *elsewhere =
        base->is_main ? plan_target_current(p->facts) : NULL;

    if (!plan_target_is_at_destination(base) || !p->request->names_file) {
        take(p, STEP_TAKE_PATH, base);
    } else if (elsewhere == NULL) {
        download(p, base);
    } else if (elsewhere->is_original && base->is_original) {
        refuse(p, REFUSAL_ORIGINAL, base);
    } else if (!needs_manifest(p, base)) {
        demote(p, elsewhere->is_original ? base : elsewhere);
    }
}

static void update_or_refuse(struct planning *p, const struct copy_facts *copy)
{
    const struct request_facts *r = p->request;

    if (copy->is_original &&
        !(r->options.updates_original && copy->is_own_original)) {
        refuse(p,
               r->has_only && copy->is_own_original ? REFUSAL_PART_OF_ORIGINAL
                                                    : REFUSAL_ORIGINAL,
               copy);
    } else if (!refuses_options(p, copy)) {
        update(p, copy);
    }
}

/* ---- The copy is missing, or is wanted elsewhere ------------------------ */

/* True if replacing this followed folder would reduce its file selection to the
 * request's --only patterns. */
static bool would_narrow_rule(const struct request_facts *r,
                              const struct copy_facts *copy)
{
    const bool is_followed_folder = copy->is_main && copy->is_folder &&
                                    !copy->is_original && copy->has_rule &&
                                    !copy->is_outside_rules;

    return r->has_only && r->traits->keeps_selection && is_followed_folder &&
           plan_target_is_at_destination(copy);
}

/* Forgets the copy, so that the item is downloaded afresh. The manifest is
 * checked first, so that a refused command forgets nothing. Without the tracker
 * it cannot be: the request must be stored to wait, and has no row of its own
 * while the copy has one. */
static void replace(struct planning *p, const struct copy_facts *copy)
{
    const struct request_facts *r = p->request;

    if (!p->progress->is_listed) {
        refuse(p, copy->is_forbidden ? REFUSAL_FORBIDDEN : REFUSAL_NOT_LISTED,
               copy);
        return;
    }
    if (!p->progress->list_failed && !p->progress->has_manifest &&
        copy->is_open && copy->has_wanted_version) {
        take(p, STEP_FETCH_MANIFEST, copy);
        return;
    }
    if (!p->progress->list_failed && needs_manifest(p, NULL)) {
        return;
    }
    if (!copy->is_main && r->options.adopts &&
        plan_target_current(p->facts) == NULL) {
        p->step.role = ROLE_UNDECIDED;
    }
    if (would_narrow_rule(r, copy)) {
        p->step.inheritance = INHERIT_ALL;
    } else if (r->options.adopts && plan_target_is_at_destination(copy)) {
        p->step.inheritance = INHERIT_EXCLUSIONS;
    }
    forget(p, copy);
}

/* An original has the wanted version, so an older download at the destination
 * becomes a secondary copy, and is then updated as one. */
static bool demotes_older_download(struct planning *p,
                                   const struct copy_facts *copy)
{
    const struct copy_facts *older = plan_target_older(p->facts);

    if (!copy->is_original || older == NULL || older->is_original ||
        !plan_target_is_at_destination(older)) {
        return false;
    }
    return demote(p, older);
}

/* Makes a second copy of the version that `copy` has. */
static void copy_beside(struct planning *p, const struct copy_facts *copy,
                        enum planned_role role)
{
    const bool has_version = copy->has_wanted_version &&
                             p->progress->is_listed &&
                             p->progress->has_manifest;

    if (role == ROLE_SECONDARY && copy->is_incomplete &&
        plan_target_older(p->facts) != NULL) {
        /* The older copy at the destination is updated from it. */
        await(p, OBSTACLE_OTHER_DOWNLOAD, copy);
    } else if ((copy->shares_disk || copy->is_original) && copy->is_checking) {
        await(p, OBSTACLE_CHECKING, copy); /* it may turn out to be changed */
    } else if (copy->is_being_created) {
        await(p, OBSTACLE_OPENING, copy); /* its creation may fail */
    } else if (demotes_older_download(p, copy)) {
        return;
    } else if (!p->request->traits->chooses_role) {
        join(p, copy); /* the version has a main copy, and that is enough */
    } else {
        p->step.role = role;
        if (has_version) {
            download(p, NULL);
        } else {
            take(p, STEP_TAKE_VERSION, copy);
        }
    }
}

/* A changed download gives up the main role to a fresh one on the same disk. A
 * followed copy always keeps that role. */
static bool starts_afresh(const struct planning *p,
                          const struct copy_facts *copy)
{
    const bool is_changed =
        !copy->is_original && !p->facts->destination.had_copy &&
        (copy->verdict == PATH_LACKS_FILES || copy->has_changed);

    return is_changed && copy->shares_disk && !copy->has_rule &&
           p->progress->is_listed && !p->request->has_only;
}

static void copy_elsewhere(struct planning *p, const struct copy_facts *copy)
{
    if (copy->verdict != PATH_DISK_ABSENT) {
        copy_beside(p, copy,
                    starts_afresh(p, copy) ? ROLE_MAIN : ROLE_SECONDARY);
    } else if (copy->is_original || !p->progress->is_listed) {
        replace(p, copy);
    } else {
        copy_beside(p, copy, copy->has_rule ? ROLE_SECONDARY : ROLE_MAIN);
    }
}

/* The disk of a secondary copy seems unmounted. After a few checks the request
 * fails, unless it needs the network and can wait for its destination. */
static void miss_backup_disk(struct planning *p, const struct copy_facts *copy)
{
    if (p->progress->absences + 1 < ABSENCES_MAX) {
        take(p, STEP_CHECK_PATH_AGAIN, copy);
    } else if (find_source(p) != NULL || !needs_destination(p)) {
        refuse(p, REFUSAL_NO_DISK, copy);
    }
}

/* ---- Judging the copy --------------------------------------------------- */

static bool is_older(const struct planning *p, const struct copy_facts *copy)
{
    const enum copy_target target = p->request->target;

    if (!p->progress->is_listed || copy->has_wanted_version) {
        return false;
    }
    return !copy->is_main || target == TARGET_EXACT ||
           target == TARGET_EXACT_SECONDARY ||
           copy == plan_target_older(p->facts);
}

static bool is_wanted_elsewhere(const struct planning *p,
                                const struct copy_facts *copy)
{
    return copy->is_main && p->request->target != TARGET_ANYWHERE &&
           (!copy->is_in_destination || copy->wants_other_name);
}

/* --adopt builds on the files at the path instead of the copy's record. */
static bool adopts_files(const struct planning *p,
                         const struct copy_facts *copy)
{
    if (!p->request->options.adopts || !plan_target_is_at_destination(copy)) {
        return false;
    }
    if (!p->progress->is_listed || copy->verdict == PATH_DISK_ABSENT) {
        return false;
    }
    return !copy->is_original && !is_older(p, copy) &&
           (copy->is_main || !p->progress->list_failed);
}

static void judge_missing(struct planning *p, const struct copy_facts *copy)
{
    const bool restores = p->request->traits->restores_deleted;

    if (copy->is_forbidden && (!restores || !is_wanted_elsewhere(p, copy))) {
        refuse(p, REFUSAL_FORBIDDEN, copy);
    } else if (!restores) {
        refuse(p, REFUSAL_DELETED, copy);
    } else {
        replace(p, copy);
    }
}

/* A former main copy gets its role back if no other copy needs it. */
static enum planned_role role_of_secondary(const struct planning *p,
                                           const struct copy_facts *copy)
{
    const bool returns = p->progress->is_listed && !copy->is_outside_rules &&
                         copy->may_be_main_again;

    return returns ? ROLE_MAIN : ROLE_SECONDARY;
}

static void judge(struct planning *p, const struct copy_facts *copy)
{
    if (!copy->is_main && p->request->traits->chooses_role) {
        p->step.role = role_of_secondary(p, copy);
    }
    if (!copy->is_main && copy->verdict == PATH_DISK_ABSENT) {
        miss_backup_disk(p, copy);
    } else if (path_verdict_is_missing(copy->verdict) || !copy->is_open) {
        judge_missing(p, copy); /* also if its record is unreadable */
    } else if (adopts_files(p, copy)) {
        replace(p, copy);
    } else if (is_older(p, copy)) {
        update_or_refuse(p, copy);
    } else if (is_wanted_elsewhere(p, copy)) {
        copy_elsewhere(p, copy);
    } else if (!refuses_options(p, copy)) {
        join(p, copy);
    }
}

/* A rule's update finds the changed files itself. */
static bool checks_path(struct planning *p, const struct copy_facts *copy)
{
    if (awaits_writers(p, copy)) {
        p->step.voids_verdict = true;
        return true;
    }
    if (!copy->has_verdict) {
        p->step.looks_inside = p->request->traits->restores_deleted ||
                               !p->progress->is_listed ||
                               copy == plan_target_current(p->facts);
        return take(p, STEP_CHECK_PATH, copy);
    }
    return !path_verdict_is_missing(copy->verdict) && opens(p, copy);
}

/* ---- What the request means --------------------------------------------- */

/* Only an open copy shows whether its download was abandoned. */
static bool overrides_download(struct planning *p)
{
    const struct copy_facts *copy = find_overridable(p);
    const bool names_path = p->request->target != TARGET_ANYWHERE;

    if (copy == NULL || !(names_path || p->request->has_only)) {
        return false;
    }
    if (opens(p, copy)) {
        return true;
    }
    if (copy->is_opening) {
        return await(p, OBSTACLE_OPENING, copy);
    }
    if (!names_path || plan_target_is_at_destination(copy) ||
        p->progress->list_failed || !copy->is_abandoned) {
        return false;
    }
    p->step.role = ROLE_MAIN;
    return !copy->gives_way && take(p, STEP_GIVE_WAY, copy);
}

/* A secondary copy is brought up to the main copy's version, which may be the
 * only one that is known. */
static bool takes_local_version(struct planning *p)
{
    const struct copy_facts *secondary = plan_target_secondary(p->facts);
    const struct copy_facts *main_copy = plan_target_main(p->facts);

    if (secondary == NULL || main_copy == NULL || main_copy->cannot_open) {
        return false;
    }
    if (secondary->has_wanted_version ||
        (main_copy->has_wanted_version && p->progress->is_listed)) {
        return false;
    }
    return (main_copy->serial >= secondary->serial || p->request->is_pinned) &&
           take(p, STEP_TAKE_VERSION, main_copy);
}

static bool needs_lineage(const struct planning *p)
{
    return p->request->asks_lineage && !p->progress->has_manifest &&
           !p->progress->list_failed && plan_target_current(p->facts) == NULL;
}

static void choose(struct planning *p)
{
    const struct copy_facts *copy;

    if (p->facts->has_open_queries) {
        take(p, STEP_QUERY_PATHS, NULL);
        return;
    }
    if (overrides_download(p)) {
        return;
    }
    if (p->request->target == TARGET_EXACT_SECONDARY ||
        plan_target_spares_followed_copy(p->facts, p->step.role)) {
        p->step.role = ROLE_SECONDARY;
    }
    if (takes_local_version(p)) {
        return;
    }
    copy = plan_target_copy(p->facts, p->step.role);
    if (copy == NULL && !p->progress->is_listed) {
        refuse(p, REFUSAL_NOT_LISTED, NULL);
    } else if (copy == NULL) {
        download(p, NULL);
    } else if (needs_lineage(p)) {
        take(p, STEP_FETCH_LINEAGE, NULL);
    } else if (!checks_path(p, copy)) {
        judge(p, copy);
    }
}

struct copy_step plan_step(const struct item_facts *f)
{
    struct planning p = {.facts = f,
                         .request = &f->request,
                         .progress = &f->progress,
                         .step.role = f->progress.role};

    choose(&p);
    return p.step;
}

const char *plan_step_name(enum step_kind kind)
{
    static const char *const names[STEP_KINDS] = {
        [STEP_WAIT] = "wait",
        [STEP_OPEN] = "open the copy",
        [STEP_QUERY_PATHS] = "compare the paths",
        [STEP_CHECK_PATH] = "check the path",
        [STEP_CHECK_PATH_AGAIN] = "check the path again",
        [STEP_CHECK_DESTINATION] = "check the destination",
        [STEP_FETCH_LINEAGE] = "ask whether it was shared anew",
        [STEP_FETCH_MANIFEST] = "fetch the manifest",
        [STEP_FETCH_GROUP] = "fetch the group",
        [STEP_TAKE_VERSION] = "take the copy's version",
        [STEP_TAKE_PATH] = "take the copy's path",
        [STEP_CHOOSE_PATH] = "choose the path",
        [STEP_TAKE_CHOSEN_NAME] = "take the chosen name",
        [STEP_GIVE_WAY] = "replace the abandoned download",
        [STEP_DEMOTE] = "make a copy secondary",
        [STEP_FORGET] = "forget a copy",
        [STEP_JOIN] = "wait for the existing copy",
        [STEP_DOWNLOAD] = "download it",
        [STEP_DEFER] = "defer",
        [STEP_REFUSE] = "refuse",
    };

    return names[kind];
}

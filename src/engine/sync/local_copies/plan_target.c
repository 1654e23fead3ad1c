/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/local_copies/plan_target.h"

#include <string.h>

static const struct copy_facts *newer_of(const struct copy_facts *best,
                                         const struct copy_facts *copy)
{
    return best == NULL || copy->serial > best->serial ? copy : best;
}

static bool is_exact(enum copy_target target)
{
    return target == TARGET_EXACT || target == TARGET_EXACT_SECONDARY;
}

static bool is_undecided(enum planned_role role)
{
    return role == ROLE_UNDECIDED || role == ROLE_VACATED;
}

bool plan_target_names_path(enum copy_target target)
{
    return target == TARGET_NAMED || is_exact(target);
}

bool plan_target_is_at_destination(const struct copy_facts *copy)
{
    return copy->is_in_destination && copy->has_file_name;
}

/* ---- Main copies -------------------------------------------------------- */

const struct copy_facts *plan_target_current(const struct item_facts *f)
{
    for (size_t n = 0; n < f->copy_count; n++) {
        const struct copy_facts *copy = &f->copies[n];

        if (copy->is_main && copy->has_wanted_version) {
            return copy;
        }
    }
    return NULL;
}

const struct copy_facts *plan_target_main_download(const struct item_facts *f)
{
    const struct copy_facts *best = NULL;

    for (size_t n = 0; n < f->copy_count; n++) {
        const struct copy_facts *copy = &f->copies[n];

        if (copy->is_main && copy->is_of_item && !copy->is_original) {
            best = newer_of(best, copy);
        }
    }
    return best;
}

static bool updates_original(const struct request_facts *r,
                             const struct copy_facts *copy)
{
    return r->options.updates_original && copy->is_own_original &&
           !copy->is_away && copy->serial < r->serial;
}

/* A request without a destination updates a copy wherever that lies. */
static bool may_update(const struct request_facts *r,
                       const struct copy_facts *copy)
{
    if (!copy->is_main || !copy->is_of_item || copy->has_wanted_version) {
        return false;
    }
    if (plan_target_is_at_destination(copy)) {
        return true;
    }
    if (r->target != TARGET_ANYWHERE || r->is_pinned || r->is_shared_anew) {
        return false;
    }
    return r->options.updates_original || !copy->is_own_original;
}

/* An original that may be updated comes first, and any other original last. */
static int preference(const struct request_facts *r,
                      const struct copy_facts *copy)
{
    return updates_original(r, copy) ? 2 : !copy->is_original;
}

const struct copy_facts *plan_target_older(const struct item_facts *f)
{
    const struct request_facts *r = &f->request;
    const struct copy_facts *best = NULL;

    for (size_t n = 0; n < f->copy_count; n++) {
        const struct copy_facts *copy = &f->copies[n];

        if (!may_update(r, copy)) {
            continue;
        }
        if (best == NULL || preference(r, copy) == preference(r, best)) {
            best = newer_of(best, copy);
        } else if (preference(r, copy) > preference(r, best)) {
            best = copy;
        }
    }
    if (best != NULL && r->is_pinned && best->serial >= r->serial) {
        return NULL; /* no copy goes back to an earlier version */
    }
    return best;
}

/* Whether `older` is updated although `current` has the version already, which
 * then becomes secondary. A running download is awaited instead, and a request
 * without a destination resumes a paused one. */
static bool prefers_older(const struct request_facts *r,
                          const struct copy_facts *older,
                          const struct copy_facts *current)
{
    const bool has_destination = r->target != TARGET_ANYWHERE;

    if (current->is_original || older->path == current->path) {
        return false;
    }
    if (current->is_incomplete && !(current->is_paused && has_destination)) {
        return false;
    }
    return has_destination || updates_original(r, older);
}

static const struct copy_facts *find_by_name(const struct item_facts *f)
{
    for (size_t n = 0; n < f->copy_count; n++) {
        const struct copy_facts *copy = &f->copies[n];

        if (copy->has_typed_name) {
            return copy;
        }
    }
    return NULL;
}

const struct copy_facts *plan_target_main(const struct item_facts *f)
{
    if (f->progress.is_listed) {
        const struct copy_facts *current = plan_target_current(f);
        const struct copy_facts *older = plan_target_older(f);

        if (older != NULL &&
            (current == NULL || prefers_older(&f->request, older, current))) {
            return older;
        }
        if (current != NULL) {
            return current;
        }
    }
    return f->progress.may_use_name ? find_by_name(f) : NULL;
}

/* ---- Copies at the destination ------------------------------------------ */

static bool is_secondary_there(const struct copy_facts *copy)
{
    return !copy->is_main && copy->is_in_destination && copy->has_asked_name;
}

/* The main copy is found by its hash, so it may belong to another author's
 * item. A copy of the requested item is preferred to a copy of that one. */
const struct copy_facts *plan_target_secondary(const struct item_facts *f)
{
    const struct copy_facts *main_copy = plan_target_main(f);
    const struct copy_facts *own = NULL, *of_main = NULL;

    if (f->request.target != TARGET_NAMED) {
        return NULL;
    }
    if (main_copy != NULL && main_copy == plan_target_older(f)) {
        return NULL;
    }
    for (size_t n = 0; n < f->copy_count; n++) {
        const struct copy_facts *copy = &f->copies[n];

        if (!is_secondary_there(copy)) {
            continue;
        }
        if (copy->is_of_item && f->progress.is_listed) {
            own = newer_of(own, copy);
        }
        if (main_copy != NULL && copy->item == main_copy->item) {
            of_main = newer_of(of_main, copy);
        }
    }
    return own != NULL ? own : of_main;
}

static const struct copy_facts *find_exact(const struct item_facts *f)
{
    const struct copy_facts *best = NULL;

    if (!f->progress.is_listed || !f->request.names_file) {
        return NULL;
    }
    for (size_t n = 0; n < f->copy_count; n++) {
        const struct copy_facts *copy = &f->copies[n];

        if (copy->is_of_item && plan_target_is_at_destination(copy)) {
            best = newer_of(best, copy);
        }
    }
    return best;
}

/* A main copy elsewhere matters only while the request may take its role. */
static const struct copy_facts *find_meant(const struct item_facts *f,
                                           enum planned_role role)
{
    const struct copy_facts *main_copy, *secondary;

    if (is_exact(f->request.target)) {
        return find_exact(f);
    }
    secondary = plan_target_secondary(f);
    main_copy = plan_target_main(f);
    if (secondary != NULL || main_copy == NULL) {
        return secondary;
    }
    if (is_undecided(role) || f->request.target == TARGET_ANYWHERE) {
        return main_copy;
    }
    return main_copy == plan_target_older(f) ||
                   plan_target_is_at_destination(main_copy)
               ? main_copy
               : NULL;
}

/* A copy has two rows while an update opens or is removed. The one that has the
 * wanted version counts, since a second update must not begin. */
const struct copy_facts *plan_target_copy(const struct item_facts *f,
                                          enum planned_role role)
{
    const struct copy_facts *meant = find_meant(f, role);

    if (meant == NULL || !f->progress.is_listed) {
        return meant;
    }
    for (size_t n = 0; n < f->copy_count; n++) {
        const struct copy_facts *copy = &f->copies[n];

        if (copy->has_wanted_version && copy->is_open &&
            memcmp(copy->key.copy, meant->key.copy, INDEX_HASH) == 0) {
            return copy;
        }
    }
    return meant;
}

const struct copy_facts *plan_target_in_the_way(const struct item_facts *f)
{
    const struct copy_facts *secondary = NULL, *any = NULL;

    for (size_t n = 0; n < f->copy_count; n++) {
        const struct copy_facts *copy = &f->copies[n];

        if (!copy->is_of_item || !copy->is_in_chosen_directory) {
            continue;
        }
        if (!copy->is_main && copy->has_asked_chosen_name) {
            secondary = newer_of(secondary, copy);
        }
        if (copy->has_chosen_name) {
            any = newer_of(any, copy);
        }
    }
    return secondary != NULL ? secondary : any;
}

/* ---- Roles -------------------------------------------------------------- */

/* Otherwise the rule would update the wrong directory from then on. Unknown
 * files at the destination may be that copy, which the user has moved. */
bool plan_target_spares_followed_copy(const struct item_facts *f,
                                      enum planned_role role)
{
    const struct copy_facts *followed = plan_target_main_download(f);

    if (f->request.target != TARGET_NAMED || !f->progress.is_listed ||
        !is_undecided(role)) {
        return false;
    }
    if (followed == NULL || plan_target_is_at_destination(followed)) {
        return false;
    }
    if (!followed->is_away && followed == plan_target_current(f)) {
        return false;
    }
    return followed->is_outside_rules && !f->destination.has_unknown_files;
}

static bool has_main_copy(const struct item_facts *f)
{
    for (size_t n = 0; n < f->copy_count; n++) {
        const struct copy_facts *copy = &f->copies[n];

        if (copy->is_main && (copy->has_wanted_version || copy->is_of_item)) {
            return true;
        }
    }
    return false;
}

/* A stored rule updates the main copy where it lies, so its own directory would
 * never get the item. */
bool plan_target_stays_secondary(const struct item_facts *f,
                                 enum planned_role role)
{
    const struct rival_facts *rival = &f->rival;
    /* A rule finds no copy meanwhile, and asks for its own. */
    const bool restores_main = role == ROLE_VACATED && !f->request.has_only;

    if (f->request.target != TARGET_NAMED) {
        return f->request.target == TARGET_EXACT_SECONDARY;
    }
    if (rival->is_of_rule && !restores_main) {
        return !rival->contains_destination;
    }
    if (role == ROLE_VACATED || role == ROLE_MAIN) {
        return false;
    }
    if (!has_main_copy(f) && f->destination.is_outside_rules) {
        return true;
    }
    if (!rival->exists || rival->has_same_path) {
        return false;
    }
    /* Only on a terminal does a command replace a first download. */
    return !f->request.options.is_interactive || has_main_copy(f);
}

bool plan_target_begins_as_main(const struct item_facts *f,
                                enum planned_role role)
{
    if (plan_target_stays_secondary(f, role)) {
        return false;
    }
    if (!plan_target_names_path(f->request.target)) {
        return true;
    }
    return role != ROLE_SECONDARY && plan_target_current(f) == NULL &&
           plan_target_main_download(f) == NULL;
}

const struct copy_facts *plan_target_role_holder(const struct item_facts *f,
                                                 enum planned_role role)
{
    const struct copy_facts *current = plan_target_current(f);

    if (!is_undecided(role) || plan_target_stays_secondary(f, role) ||
        plan_target_begins_as_main(f, role)) {
        return NULL;
    }
    if (current == NULL) {
        return plan_target_main_download(f);
    }
    return current->is_of_item && !current->is_original ? current : NULL;
}

/* Of two new copies, the first takes the role. */
bool plan_target_is_vacant(const struct item_facts *f, enum planned_role role)
{
    const struct copy_facts *holder = plan_target_role_holder(f, role);

    for (size_t n = 0; n < f->copy_count; n++) {
        if (f->copies[n].is_of_item && f->copies[n].becomes_main) {
            return false;
        }
    }
    return holder != NULL && holder->is_missing;
}

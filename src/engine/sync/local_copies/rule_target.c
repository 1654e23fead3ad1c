/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/local_copies/rule_target.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/group/catalog/catalog_paths.h"
#include "engine/group/history/group.h"
#include "engine/local/disk/mounts.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/local_copies/plan_rule.h"
#include "engine/sync/local_copies/rule_list.h"
#include "engine/sync/local_copies/rule_request.h"
#include "engine/sync/local_copies/rule_terms.h"
#include "engine/sync/placement/job_mark.h"
#include "engine/sync/placement/rule_place.h"
#include "engine/sync/transfer/copy_describe.h"
#include "engine/sync/transfer/transfer_choice.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "engine/sync/transfer/transfer_queue.h"
#include "engine/sync/transfer/transfer_view.h"
#include "msgq/rows.h"
#include "trust/listing.h"
#include "util/hex.h"
#include "util/mem.h"
#include "util/text.h"
#include "wire/manifest.h"

/* A copy that the user has saved under another name is not the rule's. */
static bool is_at_top(const struct rule_terms *terms,
                      const struct index_row *row)
{
    if (strcmp(row->directory, terms->directory) != 0) {
        return false;
    }
    return row->has_own_name ||
           rule_place_has_given(profile_db(terms->core->profile),
                                terms->directory, row->file_name);
}

/* Whether the first component of `relative` is the name that a rule would give
 * the item of `m`, or one that a rule has given instead. */
static bool has_top_name(const struct rule_terms *terms,
                         const struct manifest *m, const char *relative)
{
    char *usual = rule_place_top_name(m);
    char *top = mem_strndup(relative, strcspn(relative, "/"));
    const bool has = strcmp(top, usual) == 0 ||
                     rule_place_has_given(profile_db(terms->core->profile),
                                          terms->directory, top);

    free(top);
    free(usual);
    return has;
}

/* Whether a single file whose name may stand for a served path is in its tree.
 * `get` saves such a file under that name, in any directory. */
static bool is_in_tree(const struct rule_terms *terms,
                       const struct index_row *row, const char *relative)
{
    char *name = manifest_served_name(relative, false);
    bool is = strchr(relative, '/') != NULL && strcmp(name, row->name) == 0;
    struct manifest *m = is ? NULL : transfer_read_manifest(terms->core, row);

    if (m != NULL && m->served_path == NULL) {
        is = is_at_top(terms, row);
    } else if (m != NULL) { /* names on the way may be escaped */
        is = rule_place_is_at(m, relative) && has_top_name(terms, m, relative);
    }
    manifest_free(m);
    free(name);
    return is;
}

bool rule_target_is_in_directory(const struct rule_terms *terms,
                                 const struct index_row *row)
{
    char *path = mem_join(row->directory, row->file_name);
    const char *rest = path + strnlen(path, strlen(terms->directory));
    bool is;

    if (!mounts_is_below(path, terms->directory)) {
        is = false;
    } else if (row->pending != NULL || *rest == '\0') {
        is = true;
    } else if (!row->is_directory && catalog_paths_may_be_served(row->name)) {
        is = is_in_tree(terms, row, rest + (*rest == '/'));
    } else {
        is = is_at_top(terms, row);
    }
    free(path);
    return is;
}

/* A copy of the listed version is preferred. */
static struct index_row *find_in_directory(const struct rule_terms *terms,
                                           const struct listing *l)
{
    struct index_row *row = NULL, *newest = NULL;
    uint8_t hash[INDEX_HASH] = {0};

    (void)hex_decode(l->hash, hash, sizeof hash);
    while ((row = index_named_copy(terms->core->index, l->name, row)) != NULL) {
        const bool is_same = memcmp(row->hash, hash, sizeof hash) == 0;

        if (row->pending != NULL || !(is_same || index_is_of(row, l)) ||
            !rule_target_is_in_directory(terms, row)) {
            continue;
        }
        if (is_same) {
            return row;
        }
        if (newest == NULL || row->serial > newest->serial) {
            newest = row;
        }
    }
    return newest;
}

struct index_row *local_copies_rule_copy(const struct rule_terms *terms,
                                         const struct listing *l)
{
    struct index *x = terms->core->index;
    struct index_row *original;

    if (terms->traits->stays_in_directory) {
        return find_in_directory(terms, l);
    }
    original = index_main(x, l, INDEX_ORIGINAL);
    return original != NULL ? original : index_main(x, l, INDEX_DOWNLOAD);
}

struct index_row *local_copies_rule_row(const struct rule_request *q)
{
    const struct index *x = q->terms->core->index;
    struct index_row *row = NULL, *pending = NULL;

    if (!q->terms->traits->stays_in_directory) {
        return index_wanted(x, q->hash);
    }
    while ((row = index_with_hash(x, q->hash, row)) != NULL) {
        if (rule_target_is_in_directory(q->terms, row)) {
            if (row->pending == NULL) {
                return row;
            }
            pending = row;
        }
    }
    return pending;
}

const struct index_row *local_copies_active_row(const struct core *c,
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

bool local_copies_is_moving(const struct rule_request *q)
{
    struct core *c = q->terms->core;
    const struct index_row *row =
        local_copies_active_row(c, local_copies_rule_row(q));

    if (row != NULL && row->transfer != NULL) {
        return !transfer_queue_is_stalled(row->transfer) &&
               !transfer_queue_is_parked(row->transfer);
    }
    return row != NULL && copy_state(c, row) == TRANSFER_QUEUED;
}

const struct rule_terms *rule_target_stored_rule(const struct rule_request *q)
{
    return rule_list_find_stored(q->terms->core->local_copies, q->terms, q->by,
                                 q->name);
}

bool rule_target_has_rule_elsewhere(const struct rule_request *q)
{
    const struct rule_terms *stored = rule_target_stored_rule(q);

    return stored != NULL &&
           strcmp(stored->directory, q->terms->directory) != 0;
}

/* A stored rule updates the main copy where it lies. So a main copy here would
 * be missing from that rule's own directory. */
bool rule_target_is_secondary(const struct rule_request *q,
                              const struct listing *l,
                              const struct index_row *copy)
{
    struct index *x = q->terms->core->index;
    const struct index_row *other = index_wanted(x, q->hash);

    if (copy != NULL) {
        return copy->role == INDEX_FURTHER;
    }
    if (rule_target_has_rule_elsewhere(q) && !q->refill.was_main) {
        return true;
    }
    other = other != NULL ? other : index_main(x, l, INDEX_ANY_KIND);
    return other != NULL &&
           (other->is_original || !other->is_away || other->is_unmounted);
}

bool local_copies_is_job_copy(const struct rule_terms *terms,
                              const struct index_row *row)
{
    const struct job_copy copy = {terms->key, row->by, row->directory,
                                  row->file_name};

    if (!terms->traits->is_standing || row->is_original ||
        strcmp(row->directory, terms->directory) == 0) {
        return false;
    }
    return job_mark_is_for_other(profile_db(terms->core->profile), copy,
                                 terms->directory);
}

bool local_copies_is_temporary(struct core *c, const struct index_row *row)
{
    const struct group *g = group_find(c, row->group);
    const struct job_copy copy = {g != NULL ? group_key(g) : "", row->by,
                                  row->directory, row->file_name};
    const bool is_in_archive =
        row->role == INDEX_MAIN && rule_list_covers(c->local_copies, row) &&
        !rule_list_is_outside(c->local_copies, row, row->directory);

    return !row->is_original && !is_in_archive &&
           job_mark_is_of_once(profile_db(c->profile), copy);
}

bool local_copies_lies_elsewhere(const struct index_row *row,
                                 const char *directory)
{
    return !row->is_original &&
           (row->is_directory ? strcmp(row->directory, directory) != 0
                              : !mounts_is_below(row->directory, directory));
}

void rule_target_describe(const struct index_row *row, const char *directory,
                          struct followed_copy *copy)
{
    const struct transfer *t = row->transfer;

    copy->exists = true;
    copy->is_main = row->role == INDEX_MAIN;
    copy->is_original = row->is_original;
    copy->is_folder = row->is_directory;
    copy->is_partial = row->is_partial;
    copy->lacks_hidden = row->lacks_hidden;
    copy->is_incomplete = row->state == INDEX_INCOMPLETE;
    copy->is_paused = row->is_paused;
    copy->is_retired = row->is_retired;
    copy->is_withdrawn = row->is_withdrawn;
    copy->is_replaced = row->wish == INDEX_NEWEST;
    copy->is_unlisted = row->wish == INDEX_NOT_WANTED;
    copy->is_away = row->is_away;
    copy->is_unmounted = row->is_unmounted;
    copy->is_forbidden = transfer_is_forbidden(t);
    copy->is_open = t != NULL;
    copy->is_opening = t != NULL && transfer_is_opening(t);
    copy->is_being_created = t != NULL && transfer_is_being_created(t);
    copy->is_going = transfer_is_going(t);
    copy->is_awaited = transfer_choice_is_awaited(t);
    copy->is_elsewhere =
        directory != NULL && local_copies_lies_elsewhere(row, directory);
}

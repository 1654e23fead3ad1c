/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/local_copies/step_admit.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/group/history/group.h"
#include "engine/group/history/group_parts.h"
#include "engine/local/disk/disk.h"
#include "engine/local/disk/mounts.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/local/selection/selection.h"
#include "engine/local/selection/selection_internal.h"
#include "engine/local/store/item.h"
#include "engine/local/store/item_base.h"
#include "engine/local/store/itemrecord.h"
#include "engine/local/update/diff.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/local_copies/plan_facts.h"
#include "engine/sync/local_copies/request_attempt.h"
#include "engine/sync/local_copies/request_queue.h"
#include "engine/sync/local_copies/request_selection.h"
#include "engine/sync/local_copies/request_store.h"
#include "engine/sync/local_copies/rule_terms.h"
#include "engine/sync/lookup/word_check.h"
#include "engine/sync/placement/job_mark.h"
#include "engine/sync/placement/listed_files.h"
#include "engine/sync/placement/rule_place.h"
#include "engine/sync/placement/served_subtree.h"
#include "engine/sync/transfer/filelist.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "engine/sync/transfer/transfer_view.h"
#include "msgq/event.h"
#include "net/loop.h"
#include "trust/card.h"
#include "trust/roster.h"
#include "util/bitfield.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"
#include "wire/manifest.h"

struct admission_job {
    struct core *core;
    struct request_attempt *attempt;
    struct profiledb *db;
    struct manifest *manifest, *base; /* `base`: old version, for the cost */
    struct bitfield *excluded;        /* or NULL */
    struct rule_place place;
    char author[CARD_ID_SIZE];
    bool has_place, needs_known;
    uint64_t cost;
    struct err err;
};

/* ---- On a worker -------------------------------------------------------- */

/* The bytes of the selected files that the old version does not have. */
static uint64_t count_cost(const struct admission_job *a)
{
    struct diff *d = a->base != NULL ? diff_new(a->base, a->manifest) : NULL;
    uint64_t cost = 0;

    if (a->excluded == NULL) {
        cost = d != NULL ? d->bytes : a->manifest->size;
    }
    for (uint32_t i = 0; a->excluded != NULL && i < a->manifest->file_count;
         i++) {
        if (!bitfield_test(a->excluded, i) &&
            (d == NULL || d->new_files[i].content == DIFF_NONE)) {
            cost += a->manifest->files[i].size;
        }
    }
    diff_free(d);
    return cost;
}

static void admission_work(void *arg)
{
    struct admission_job *a = arg;
    const int rv =
        a->has_place
            ? rule_place_check(a->db, a->manifest, &a->place, &a->err)
            : rule_place_prepare(a->db, a->manifest, &a->place, &a->err);

    a->cost = count_cost(a);
    a->needs_known = rv == P2P_EAGAIN && a->err.code == 0;
}

/* ---- With the worker's findings ----------------------------------------- */

static void admission_free(struct admission_job *a)
{
    manifest_free(a->manifest);
    manifest_free(a->base);
    bitfield_free(a->excluded);
    free(a->place.top);
    free(a->place.directory);
    free(a->place.file_name);
    free(a->place.cleared);
    free(a->place.aside);
    listed_files_unref(a->place.known);
    free(a);
}

/* Frees the request. `result` needs no code. */
static void cancel(struct open_request *o, struct request_result result)
{
    result.code = P2P_ECANCELED;
    request_queue_answer_rule(o, result);
    request_store_drop(o);
}

/* Set the exact cost, and reserve any increase. Returns false if the increase
 * would exceed --max. */
static bool reserve(struct core *c, struct rule_demand *rule, uint64_t cost)
{
    struct rule_terms *terms = rule->terms;
    const uint64_t more = cost > rule->cost ? cost - rule->cost : 0;
    bool fits;

    if (rule->has_place && terms->keeps_deleted) {
        /* The size of the kept files may have changed. */
        terms->budget.is_counted = false;
    }
    fits = more <= local_copies_room_left(c, terms, more);
    rule->cost = cost;
    terms->budget.used += fits ? more : 0;
    return fits;
}

/* Forget the withdrawn downloads that were renamed out of the way, and notify
 * the user. Those files are the user's from here on; if such an item is shared
 * again, it is downloaded as a new one. */
static void note_aside(struct core *c, const struct rule_place *p)
{
    struct index_row *row;
    size_t cursor = 0;

    while ((row = index_next(c->index, NULL, &cursor)) != NULL) {
        const struct catalog *k = filelist_loaded(c->files, row->group);
        char *path = k != NULL && listed_files_is_withdrawn(k, row)
                         ? mem_join(row->directory, row->file_name)
                         : NULL;

        if (path != NULL && mounts_is_below(path, p->cleared)) {
            local_copies_forget(c, row, 0);
        }
        free(path);
    }
    core_notice(c, NOTICE_WARNING, NULL, NULL,
                _("%s was in the way of a new file, and is now called %s"),
                p->cleared, p->aside);
}

static struct listed_files *list_files(const struct open_request *o)
{
    struct core *c = o->all->core;
    struct rule_terms *terms = o->rule.terms;

    rule_terms_expire(terms, loop_now_ms(c->loop));
    if (terms->known == NULL) {
        terms->known = listed_files_new(filelist_catalog(c->files, o->group),
                                        c->index, o->group);
        terms->known_ms = loop_now_ms(c->loop);
    }
    return listed_files_ref(terms->known);
}

static void note_new_copy(const struct open_request *o,
                          const struct admission_job *a)
{
    const struct rule_terms *terms = o->rule.terms;
    const struct rule_place *p = &a->place;
    char *name = rule_place_top_name(a->manifest);

    if (a->manifest->served_path == NULL && !text_equal(name, p->file_name)) {
        core_notice(a->core, NOTICE_INFO, o->group, o->name,
                    _("%s from %s goes to %s/%s, since its name is taken"),
                    name, p->user, p->directory, p->file_name);
    }
    if (o->rule.makes_job_copy) {
        const struct job_copy copy = {terms->key, o->by, p->directory,
                                      p->file_name};

        job_mark_store(a->db, copy, terms->directory, terms->subtree != NULL);
    }
    free(name);
}

static void take_place(struct open_request *o, const struct admission_job *a)
{
    if (a->err.code != 0) {
        o->attempt->err = a->err;
        request_attempt_refuse(o);
    } else if (!reserve(a->core, &o->rule, a->cost)) {
        cancel(o, (struct request_result){0});
    } else {
        if (!a->has_place) {
            note_new_copy(o, a);
        }
        o->attempt->directory = mem_strdup(a->place.directory);
        o->attempt->file_name = mem_strdup(a->place.file_name);
        o->attempt->on_answer(o, NULL);
    }
}

static void submit(struct open_request *o, struct admission_job *a);

static void admission_done(void *arg)
{
    struct admission_job *a = arg;
    struct open_request *o;

    if (a->place.aside != NULL && !a->core->is_stopping) {
        note_aside(a->core, &a->place);
    }
    o = request_attempt_resume(a->attempt);
    if (o == NULL) {
        admission_free(a);
    } else if (o->rule.terms == NULL || !request_attempt_has_group(o)) {
        cancel(o, (struct request_result){0}); /* its rule or catalog is gone */
        admission_free(a);
    } else if (a->needs_known) {
        a->place.known = list_files(o);
        submit(o, a);
    } else {
        take_place(o, a);
        admission_free(a);
    }
}

static void admission_drop(void *arg)
{
    struct admission_job *a = arg;

    (void)request_attempt_resume(a->attempt);
    admission_free(a);
}

static void submit(struct open_request *o, struct admission_job *a)
{
    a->attempt = request_attempt_await(o, false);
    disk_submit(a->core->port, &(struct disk_job){.work = admission_work,
                                                  .done = admission_done,
                                                  .drop = admission_drop,
                                                  .arg = a,
                                                  .lane = rule_place_lane,
                                                  .class = DISK_NORMAL});
}

/* ---- Before the worker -------------------------------------------------- */

/* The top-level name is claimed for the listing's signer, not for the author
 * that it names. So only the author's own signature puts an item into that
 * author's directories. */
static void set_owner(struct rule_place *p, const struct open_request *o)
{
    const struct group *g = group_find(o->all->core, o->group);
    const struct roster_member *m =
        g != NULL ? roster_find_key(group_roster(g), o->attempt->listing.signer)
                  : NULL;

    snprintf(p->by, sizeof p->by, "%s", m != NULL ? m->card.id : "");
    snprintf(p->user, sizeof p->user, "%s", m != NULL ? m->card.name : "");
}

static bool has_namesake(struct index *x, const struct rule_place *p,
                         const struct manifest *m)
{
    char *name = rule_place_top_name(m);
    const struct index_row *row = index_at_copy(x, p->directory, name, NULL);

    free(name);
    return row != NULL && strcmp(row->by, p->author) != 0;
}

static void begin_job(struct open_request *o, struct index_row *base,
                      const struct file_selection *filter)
{
    struct core *c = o->all->core;
    const struct manifest *m = o->attempt->manifest;
    const char *top = o->rule.terms->directory;
    struct admission_job *a = mem_alloc(sizeof *a);

    *a = (struct admission_job){
        .core = c,
        .db = profile_db(c->profile),
        .manifest = manifest_ref(m),
        .excluded = filter != NULL ? selection_excluded(filter, m) : NULL,
        .place.top = mem_strdup(top),
        .place.directory = mem_strdup(o->destination->directory),
        .place.file_name = mem_strdup(o->file_name),
        .place.author = a->author,
        .place.adopts = o->rule.may_adopt,
        .has_place = o->rule.has_place};
    snprintf(a->author, sizeof a->author, "%s", o->by);
    set_owner(&a->place, o);
    a->place.has_namesake = has_namesake(c->index, &a->place, m);
    if (base != NULL && mounts_is_below(base->directory, top) &&
        transfer_of(c, base) != NULL) {
        a->base = manifest_ref(transfer_manifest(base->transfer));
    }
    submit(o, a);
}

static void note_strays(void *has_strays, struct item_record *base)
{
    *(bool *)has_strays |= selection_has(base->filter, SELECT_LOST, NULL);
    item_record_free(base);
}

/* Whether a folder without a row may have files that the rule's words no longer
 * match: it was moved here, or was forgotten with stray files. */
static bool may_have_strays(const struct open_request *o)
{
    const struct item_record item = {.listing = o->attempt->listing,
                                     .name = o->name};
    bool has_strays = o->rule.is_moved;

    item_base_each(profile_db(o->all->core->profile), &item, note_strays,
                   &has_strays);
    return has_strays;
}

/* A folder that is here is updated even if nothing of it is selected. */
static bool is_skipped(const struct open_request *o,
                       const struct index_row *base,
                       const struct file_selection *filter)
{
    const struct rule_terms *terms = o->rule.terms;
    const struct manifest *m = o->attempt->manifest;
    const struct choice_sum excluded = selection_sum_excluded(
        terms->traits->widens_selection ? terms->words : filter, m);

    if (!served_subtree_admits(terms->subtree, o->all->core, o->group, m)) {
        return true;
    }
    if (m->file_count == 0 || excluded.files < m->file_count) {
        return false;
    }
    return !m->is_directory || (base == NULL && !may_have_strays(o));
}

/* Whether nothing can arrive without consent. */
static bool is_all_hidden(const struct open_request *o,
                          const struct index_row *base,
                          const struct file_selection *filter)
{
    const struct manifest *m = o->attempt->manifest;

    if (m->name[0] == '.') {
        return request_selection_withholds(o, base);
    }
    return base == NULL && selection_lacks_hidden(filter, m) &&
           selection_is_void(filter, m);
}

/* Whether `m` is not a version of the file `held`, but another served path that
 * has inherited its name: "a--b" after "a/b" was withdrawn. A copy outside the
 * rule's tree goes by that name, and is updated. */
static bool is_other_path(const struct open_request *o,
                          const struct index_row *held,
                          const struct manifest *m)
{
    const char *top = o->rule.terms->directory;
    char *path = mem_join(held->directory, held->file_name);
    const char *rest = path + strnlen(path, strlen(top));
    struct manifest *old = NULL;
    bool is;

    rest += *rest == '/';
    if (!held->is_original && !held->is_directory &&
        mounts_is_below(path, top) && !rule_place_is_at(m, rest)) {
        old = transfer_read_manifest(o->all->core, held);
    }
    is = old != NULL && !text_equal(old->served_path, m->served_path) &&
         rule_place_is_at(old, rest);
    manifest_free(old);
    free(path);
    return is;
}

void step_admit_tally(struct open_request *o,
                      const struct file_selection *filter,
                      const struct manifest *m)
{
    struct rule_terms *terms = o->rule.terms;

    word_check_add_item(terms->check, m);
    if (!o->rule.is_tallied && filter != NULL) {
        const struct choice_sum excluded = selection_sum_excluded(filter, m);

        terms->excluded_files += excluded.files;
        terms->excluded_size += excluded.bytes;
    }
    o->rule.is_tallied = true;
}

void step_admit(struct open_request *o, struct index_row *base)
{
    struct core *c = o->all->core;
    const struct manifest *m = o->attempt->manifest;
    struct file_selection *filter = request_selection_filter(o, m, base);
    struct file_selection *wanted = selection_with_consent(filter);

    step_admit_tally(o, wanted, m);
    if (is_skipped(o, base, wanted)) {
        cancel(o, (struct request_result){.is_skipped = true});
    } else if (is_all_hidden(o, base, filter)) {
        cancel(o, (struct request_result){.needs_consent = true});
    } else if (base != NULL && is_other_path(o, base, m)) {
        /* The old file stays. The retry downloads `m` as a new item. */
        cancel(o, (struct request_result){0});
        local_copies_forget(c, base, 0);
    } else {
        begin_job(o, base, filter);
    }
    selection_clear(&wanted);
    selection_clear(&filter);
}

/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/follow/follow_admit.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "engine/group/history/group.h"
#include "engine/local/disk/disk.h"
#include "engine/local/disk/mounts.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/item.h"
#include "engine/local/store/item_base.h"
#include "engine/local/update/diff.h"
#include "engine/sync/follow/follow_examine.h"
#include "engine/sync/follow/follow_job.h"
#include "engine/sync/follow/follow_known.h"
#include "engine/sync/follow/follow_once.h"
#include "engine/sync/follow/follow_order.h"
#include "engine/sync/follow/follow_place.h"
#include "engine/sync/follow/follow_room.h"
#include "engine/sync/follow/follow_run.h"
#include "engine/sync/follow/follow_subtree.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/lookup/original.h"
#include "engine/sync/local_copies/hidden_consent.h"
#include "engine/sync/lookup/word_check.h"
#include "engine/sync/transfer/filelist.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "engine/sync/transfer/transfer_view.h"
#include "net/loop.h"
#include "util/bitfield.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"
#include "wire/manifest.h"

struct admission {
    struct follows *all;
    struct profiledb *db;
    struct manifest *manifest, *base; /* `base`: old version, for the cost */
    struct bitfield *excluded;        /* or NULL */
    struct follow_place place;
    char author[CARD_ID_SIZE];
    struct follow_item *item; /* NULL once its request has ended */
    bool is_update, needs_known;
    uint64_t cost;
    struct err err;
    pending_admitted_cb cb;
    void *arg;
};

static void admission_free(void *arg)
{
    struct admission *a = arg;

    if (a->item != NULL) {
        a->item->admission_slot = NULL;
    }
    manifest_free(a->manifest);
    manifest_free(a->base);
    bitfield_free(a->excluded);
    free(a->place.top);
    free(a->place.directory);
    free(a->place.file_name);
    free(a->place.cleared);
    free(a->place.aside);
    follow_known_unref(a->place.known);
    free(a);
}

static void admission_work(void *arg)
{
    struct admission *a = arg;
    struct diff *d = a->base != NULL ? diff_new(a->base, a->manifest) : NULL;

    a->cost = a->excluded != NULL ? 0 : d != NULL ? d->bytes : a->cost;
    for (uint32_t i = 0; a->excluded != NULL && i < a->manifest->file_count;
         i++) {
        if (!bitfield_test(a->excluded, i) &&
            (d == NULL || d->new_files[i].content == DIFF_NONE)) {
            a->cost += a->manifest->files[i].size;
        }
    }
    diff_free(d);
    a->needs_known =
        (a->is_update ? follow_place_check : follow_place_prepare)(
            a->db, a->manifest, &a->place, &a->err) == P2P_EAGAIN &&
        a->err.code == 0;
}

/* Set the item's exact cost, and reserve any increase. Returns false if the
 * increase would exceed --max. */
static bool take_room(struct follow_item *i, uint64_t cost)
{
    const uint64_t more = cost > i->cost ? cost - i->cost : 0;
    bool fits;

    if (i->is_update && i->rule->keeps_deleted) {
        i->rule->is_counted = false; /* the size of kept files may be newer */
    }
    fits = more <= follow_room_left(i->rule, more);
    i->cost = cost;
    i->rule->used += fits ? more : 0;
    return fits;
}

/* Forget the withdrawn downloads that were renamed out of the way, and notify
 * the user. Those files are the user's from here on; if such an item is shared
 * again, it is downloaded as a new one. */
static void note_aside(struct core *c, const struct follow_place *p)
{
    struct index_row *row;
    size_t cursor = 0;

    while ((row = index_next(c->index, NULL, &cursor)) != NULL) {
        const struct catalog *k = filelist_loaded(c->files, row->group);
        char *path = k != NULL && follow_known_is_withdrawn(k, row)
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

static struct follow_known *known_of(struct follow_rule *r)
{
    struct core *c = r->all->core;

    follow_run_expire_known(r);
    if (r->known == NULL) {
        r->known = follow_known_new(filelist_catalog(c->files, r->group),
                                    c->index, r->group);
        r->known_ms = loop_now_ms(c->loop);
    }
    return follow_known_ref(r->known);
}

static void tell_other_name(const struct follow_item *i,
                            const struct admission *a)
{
    const struct follow_place *p = &a->place;
    char *name = follow_place_top_name(a->manifest);

    if (a->manifest->served_path == NULL && !text_equal(name, p->file_name)) {
        core_notice(a->all->core, NOTICE_INFO, i->rule->group, i->name,
                    _("%s from %s goes to %s/%s, since its name is taken"),
                    name, p->user, p->directory, p->file_name);
    }
    free(name);
}

static void submit_admission(struct admission *a);

static void admission_done(void *arg)
{
    struct admission *a = arg;
    struct follow_item *i = a->item;

    if (a->place.aside != NULL && !a->all->core->is_stopping) {
        note_aside(a->all->core, &a->place);
    }
    if (i != NULL && follow_rule_group(i->rule) == NULL) {
        i = NULL; /* a logout keeps the rule's items, but not its catalog */
    }
    if (i != NULL && a->needs_known) {
        a->place.known = known_of(i->rule);
        submit_admission(a);
        return;
    }
    if (i == NULL || (a->err.code == 0 && !take_room(i, a->cost))) {
        err_set(&a->err, P2P_ECANCELED, "%s", _("canceled"));
    }
    if (i != NULL && a->err.code == 0 && !a->is_update) {
        tell_other_name(i, a);
        if (follow_once_makes_job_copy(i)) {
            follow_job_note(i, a->place.directory, a->place.file_name);
        }
    }
    a->cb(a->arg, &a->err, a->place.directory, a->place.file_name);
    admission_free(a);
}

static void admission_drop(void *arg)
{
    struct admission *a = arg;

    a->cb(a->arg, NULL, NULL, NULL);
    admission_free(a);
}

static void submit_admission(struct admission *a)
{
    disk_submit(a->all->core->port, &(struct disk_job){.work = admission_work,
                                                       .done = admission_done,
                                                       .drop = admission_drop,
                                                       .arg = a,
                                                       .lane = a->all,
                                                       .class = DISK_NORMAL});
}

/* The top-level name is claimed for the listing's signer, not for the author
 * that it names. So only the author's own signature puts an item into that
 * author's directories. */
static void set_owner(struct follow_place *p, struct follow_rule *r,
                      const struct listing *l)
{
    const struct group *g = follow_rule_group(r);
    const struct roster_member *m =
        g != NULL ? roster_find_key(group_roster(g), l->signer) : NULL;

    snprintf(p->by, sizeof p->by, "%s", m != NULL ? m->card.id : "");
    snprintf(p->user, sizeof p->user, "%s", m != NULL ? m->card.name : "");
}

static bool has_namesake(struct index *x, const struct follow_place *p,
                         const struct manifest *m)
{
    char *name = follow_place_top_name(m);
    const struct index_row *row = index_at_copy(x, p->directory, name, NULL);

    free(name);
    return row != NULL && strcmp(row->by, p->author) != 0;
}

static void note_strays(void *has_strays, struct item_record *base)
{
    *(bool *)has_strays |= selection_has(base->filter, SELECT_LOST, NULL);
    item_record_free(base);
}

/* Whether a folder without a row may have files that the rule's words no longer
 * match: it was moved here, or was forgotten with stray files. */
static bool may_have_strays(struct follow_item *i, const struct listing *l)
{
    const struct item_record item = {.listing = *l, .name = i->name};
    bool has_strays = i->moved_directory != NULL;

    item_base_each(profile_db(i->rule->all->core->profile), &item, note_strays,
                   &has_strays);
    return has_strays;
}

static bool selects_nothing(const struct file_selection *s,
                            const struct manifest *m)
{
    return m->file_count > 0 &&
           selection_sum_excluded(s, m).files == m->file_count;
}

/* Whether `m` is not a version of the file `held`, but another served path that
 * has inherited its name: "a--b" after "a/b" was withdrawn. A copy outside the
 * rule's tree goes by that name, and is updated. */
static bool is_other_path(const struct follow_rule *r,
                          const struct index_row *held,
                          const struct manifest *m)
{
    char *path = mem_join(held->directory, held->file_name);
    const char *rest = path + strnlen(path, strlen(r->directory));
    struct manifest *old = NULL;
    bool is;

    rest += *rest == '/';
    if (!held->is_original && !held->is_directory &&
        mounts_is_below(path, r->directory) && !follow_place_is_at(m, rest)) {
        old = transfer_read_manifest(r->all->core, held);
    }
    is = old != NULL && !text_equal(old->served_path, m->served_path) &&
         follow_place_is_at(old, rest);
    manifest_free(old);
    free(path);
    return is;
}

static void admit(void *item, const struct pending_admission *w,
                  pending_admitted_cb cb, void *arg)
{
    struct follow_item *i = item;
    struct follows *all = i->rule->all;
    struct core *c = all->core;
    const struct listing *l = w->listing;
    const struct manifest *m = w->manifest;
    struct index_row *main_copy = follow_examine_main_copy(c->index, l);
    struct index_row *held =
        i->rule->is_confined ? follow_once_copy(i->rule, l) : main_copy;
    const struct choice_sum excluded = selection_sum_excluded(w->filter, m);
    struct admission *a;

    word_check_add_item(i->rule->check, m);
    follow_rule_count_excluded(i, excluded.files, excluded.bytes);
    i->is_skipped =
        selects_nothing(i->rule->is_once ? i->rule->words : w->filter, m) &&
        (!m->is_directory || (held == NULL && !may_have_strays(i, l)));
    i->is_skipped |=
        !follow_subtree_admits(i->rule->subtree, c, i->rule->group, m);
    if (i->is_skipped) {
        i->state = FOLLOW_DONE;
        cb(arg, &(struct err){.code = P2P_ECANCELED}, NULL, NULL);
        return;
    }
    if (!i->rule->takes_hidden && !w->has_consent &&
        hidden_consent_needs_consent(m, w->filter) &&
        !original_is_mine(c, main_copy)) {
        follow_order_ask_consent(i);
        cb(arg, &(struct err){.code = P2P_ECANCELED}, NULL, NULL);
        return;
    }
    if (held != NULL && is_other_path(i->rule, held, m)) {
        /* The old file stays. The retry downloads `m` as a new item. */
        local_copies_forget(c, held, 0);
        cb(arg, &(struct err){.code = P2P_ECANCELED}, NULL, NULL);
        return;
    }
    a = mem_alloc(sizeof *a);
    *a = (struct admission){
        .all = all,
        .db = profile_db(c->profile),
        .manifest = manifest_ref(m),
        .excluded = w->filter != NULL ? selection_excluded(w->filter, m) : NULL,
        .place.top = mem_strdup(i->rule->directory),
        .place.directory = mem_strdup(w->directory),
        .place.file_name = mem_strdup(w->file_name),
        .place.author = a->author,
        .place.adopts = i->may_adopt,
        .is_update = i->is_update,
        .cost = m->size,
        .cb = cb,
        .arg = arg};
    memcpy(a->author, i->by, sizeof a->author);
    follow_rule_watch_request(i, &a->item);
    set_owner(&a->place, i->rule, l);
    a->place.has_namesake = has_namesake(c->index, &a->place, m);
    if (held != NULL && mounts_is_below(held->directory, i->rule->directory) &&
        transfer_of(c, held) != NULL) {
        a->base = manifest_ref(transfer_manifest(held->transfer));
    }
    submit_admission(a);
}

static bool has_rule(void *follows, const struct index_row *row)
{
    const struct follow_rule *r =
        TAILQ_FIRST(&((struct follows *)follows)->rules);

    while (r != NULL &&
           !follow_rule_covers(r, row->group_id, row->by, row->name)) {
        r = TAILQ_NEXT(r, link);
    }
    return r != NULL;
}

static bool is_outside_rules(void *follows, const struct index_row *row,
                             const char *directory)
{
    const struct follow_rule *r;
    bool is_covered = false;

    TAILQ_FOREACH(r, &((struct follows *)follows)->rules, link)
    {
        if (!r->is_once &&
            follow_rule_covers(r, row->group_id, row->by, row->name)) {
            if (mounts_is_below(directory, r->directory)) {
                return false;
            }
            is_covered = true;
        }
    }
    return is_covered;
}

const struct pending_follower follow_admit_follower = {admit, has_rule,
                                                       is_outside_rules};

/* SPDX-License-Identifier: MIT */
/* The planner compares local paths, not the manifests as diff.h does: local
 * names may differ between the two versions, and an earlier plan may already
 * have replaced some files. */
#include "config.h"

#include "engine/local/update/apply.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>

#include "engine/local/disk/beneath.h"
#include "engine/local/disk/guard.h"
#include "engine/local/disk/xattr_tag.h"
#include "engine/local/disk/sidecar.h"
#include "engine/local/disk/open_writers.h"
#include "engine/local/index/pack.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/item.h"
#include "engine/local/store/item_base.h"
#include "engine/local/update/apply_internal.h"
#include "engine/local/update/base.h"
#include "engine/local/update/leftovers.h"
#include "engine/local/update/plan.h"
#include "engine/local/update/planfile.h"
#include "engine/local/update/set_aside.h"
#include "engine/local/update/update_patterns.h"
#include "engine/local/store/provenance.h"
#include "util/bitfield.h"
#include "util/buf.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "wire/manifest.h"

/* ---- What is here ------------------------------------------------------- */

static bool is_file(const struct planfile *f)
{
    return f->link == NULL && !f->is_directory;
}

static bool needs_step(const struct node *w)
{
    return w->f.path != NULL && !w->is_settled;
}

static bool is_repair(const struct planner *p)
{
    return p->t->new->mode == ITEM_REPAIR;
}

static void add_step(struct planner *p, struct plan_step s,
                     const struct node *w, const struct node *source)
{
    s.new = w->f;
    s.file = (uint32_t)(w - p->wanted);
    if (source != NULL) {
        s.sets_mode = source->f.is_executable != w->f.is_executable;
        s.sets_date = source->f.has_mtime && w->f.has_mtime &&
                      source->f.mtime != w->f.mtime;
    }
    if (s.action != PLAN_ADJUST || s.sets_mode || s.sets_date) {
        planfile_pack(w->moves_early ? &p->early : &p->steps, &s);
    }
}

/* Count a file that stays because the user has changed it. Report its stamp, so
 * that the caller can tell it from a deleted file. */
static void note_changed(struct planner *p, size_t i)
{
    struct stat status;

    p->stay++;
    if (i < p->t->new->manifest->file_count &&
        beneath_stat(p->home.fd, p->wanted[i].f.path, &status) == 0 &&
        S_ISREG(status.st_mode)) {
        storage_make_stamp(&status, &p->out->stamps[i]);
    }
}

/* Report a file that the user has deleted. It may only have been renamed to a
 * path that is not published yet, so its stamp keeps what identifies it. */
static void note_deleted(struct planner *p, const struct node *w,
                         const struct node *h)
{
    const size_t i = (size_t)(w - p->wanted);

    if (i < p->t->new->manifest->file_count) {
        p->out->stamps[i] = storage_stamp_gone(&h->f.stamp);
    }
}

/* Whether entry `i` is to be updated. That includes an unselected file that we
 * have put on disk earlier: it would otherwise be forgotten, and later be taken
 * for the user's. */
static bool is_wanted(struct planner *p, size_t i)
{
    const struct node *w = &p->wanted[i];
    struct stat status;

    if (apply_is_chosen(p->t->new, p->unchosen_extras, &w->f, i)) {
        return true;
    }
    if (w->old == NULL || !is_file(&w->f) ||
        beneath_stat(p->home.fd, w->f.path, &status) < 0) {
        return false;
    }
    (void)bitfield_set(p->out->added, (uint32_t)i);
    return true;
}

/* Decide whether entry `i` of the new version is settled, so that nothing is
 * put at its path. An omitted or unwanted entry is settled. So is one that is
 * the same in both versions, or that the user has deleted.
 *
 * The exceptions are an entry that `displaces`, a missing file that is to be
 * restored, an edited file in a repair, and a change by the author's other
 * computer.
 */
static int settle_path(struct planner *p, size_t i)
{
    struct node *w = &p->wanted[i];
    bool same = w->old != NULL && apply_is_same(&w->old->f, &w->f);
    int state = PLANFILE_OTHER;

    if (p->t->omitted != NULL && is_file(&w->f) &&
        bitfield_test(p->t->omitted, (uint32_t)i)) {
        w->is_settled = true;
        return 0;
    }
    w->is_settled = !is_wanted(p, i);
    if (!w->is_settled && !w->displaces && w->old != NULL &&
        (same || !(p->brings_back || apply_updates_original(p)))) {
        state = apply_examine(p, &w->old->f, STAMP_ASSUMED, &w->f.stamp);
        w->is_settled = state == PLANFILE_ABSENT ? !p->brings_back
                        : state == PLANFILE_FITS ? same
                                                 : same && !is_repair(p);
        if (w->is_settled && state == PLANFILE_OTHER) {
            note_changed(p, i);
        } else if (w->is_settled && same && state == PLANFILE_ABSENT) {
            note_deleted(p, w, w->old);
        }
    }
    if (w->is_settled && w->old != NULL) {
        w->old->fate = FATE_STAYS;
    }
    if (w->is_settled && state == PLANFILE_FITS) {
        apply_put_in_place(p, i, &w->f.stamp);
        add_step(p, (struct plan_step){.action = PLAN_ADJUST}, w, w->old);
    }
    return state < 0 ? state : 0;
}

static void push_twin(struct map *roots, struct node *h)
{
    h->twin = map_put(roots, h->f.root, sizeof h->f.root, h);
}

static struct node *pop_twin(struct map *roots, const struct node *w)
{
    struct node *h = map_remove(roots, w->f.root, sizeof w->f.root);

    if (h != NULL && h->twin != NULL) {
        map_put(roots, w->f.root, sizeof w->f.root, h->twin);
    }
    return h;
}

/* Look for a held file with the content of `w`, which can be moved to its path.
 * A file that the user has deleted stays deleted under its new name too, unless
 * another held file has the same content. */
static int find_source(struct planner *p, struct node *w)
{
    struct node *h;

    while (w->from == NULL && (h = pop_twin(p->movable, w)) != NULL) {
        int state = apply_examine(p, &h->f, STAMP_PROVEN, &w->f.stamp);

        if (state < 0) {
            return state;
        }
        if (state == PLANFILE_FITS && h->f.size == w->f.size) {
            h->f.stamp = w->f.stamp;
            h->fate = FATE_MOVES;
            h->to = w;
            w->from = h;
        } else if (state == PLANFILE_ABSENT) {
            push_twin(p->deleted, h);
        }
    }
    if (w->from == NULL && !p->brings_back && w->old == NULL && !w->displaces &&
        (h = pop_twin(p->deleted, w)) != NULL) {
        w->is_settled = true;
        note_deleted(p, w, h);
    }
    return 0;
}

static bool is_built(const struct planner *p, size_t i)
{
    return p->built != NULL && p->built[i].inode != 0;
}

static bool is_trashed(const struct planner *p, size_t i)
{
    return p->t->trashed_at != NULL && i < p->t->new->manifest->file_count &&
           p->t->trashed_at[i] != NULL;
}

/* If the new version brings back a kept file unchanged, use the one on disk.
 * The step records that it is held again. */
static void adopt_kept(struct planner *p, size_t i)
{
    struct node *w = &p->wanted[i];
    struct storage_stamp now;

    if (w->displaces) { /* it is renamed together with its journals */
        apply_unkeep(p, w->f.path);
    } else if (needs_step(w) && apply_is_kept(p, w->f.path, w->f.root) &&
               planfile_examine(&p->home, w->f.path, &w->f, STAMP_PROVEN,
                                &now) == PLANFILE_FITS) {
        w->is_settled = true;
        w->f.stamp = now;
        apply_put_in_place(p, i, &now);
        planfile_pack(&p->steps,
                      &(struct plan_step){.action = PLAN_ADJUST,
                                          .new = w->f,
                                          .file = (uint32_t)i,
                                          .sets_mode = true,
                                          .sets_date = w->f.has_mtime});
    }
}

static void set_missing(struct planner *p, size_t i)
{
    p->wanted[i].f.stamp = (struct storage_stamp){0};
    p->wanted[i].is_settled = true;
    (void)bitfield_set(p->out->missing, (uint32_t)i);
}

/* Find the content for wanted file `i`, or mark the file as missing. It may
 * come from the staging, the trash or a move, or the user may have put the same
 * content at its path already. */
static int find_content(struct planner *p, size_t i)
{
    struct node *w = &p->wanted[i];
    struct storage_stamp now;
    int rv;

    if (!needs_step(w) || is_built(p, i) || is_trashed(p, i)) {
        return 0;
    }
    rv = find_source(p, w);
    if (rv < 0 || w->from != NULL || w->is_settled) {
        return rv;
    }
    set_missing(p, i);
    if (w->displaces ||
        (w->old != NULL && w->old->f.stamp.inode != 0 &&
         apply_examine(p, &w->old->f, STAMP_ASSUMED, &now) == PLANFILE_FITS)) {
        return 0;
    }
    rv = apply_examine(p, &w->f, STAMP_PROVEN, &now);
    if (rv == PLANFILE_FITS) {
        apply_put_in_place(p, i, &now);
        apply_let_go(p, w->f.path);
    }
    return rv < 0 ? rv : 0;
}

/* Returns the held entry whose place wanted entry `i` has, or NULL. */
static struct node *find_old(const struct planner *p, size_t i)
{
    const struct planfile *f = &p->wanted[i].f;
    struct node *h = map_get_text(p->paths, f->path);

    if (h != NULL && h->was_stray &&
        !apply_is_chosen(p->t->new, p->unchosen_extras, f, i)) {
        return NULL;
    }
    return h;
}

/* The wanted file that the old file at the path of `w` becomes, or NULL. */
static struct node *next_in_chain(const struct node *w)
{
    return w->old != NULL ? w->old->to : NULL;
}

/* Three or more files cannot take each other's names without one name being
 * free for a moment. So one of them is copied instead of moved. It is parked if
 * it is too late to build a copy, or if --keep would keep the old file too. */
static void break_cycle(struct planner *p, struct node *w)
{
    if (p->built != NULL || p->keeps) {
        w->from->is_parked = true;
        return;
    }
    w->from->fate = FATE_OPEN;
    w->from->to = NULL;
    w->from = NULL;
    set_missing(p, (size_t)(w - p->wanted));
}

static void break_cycles(struct planner *p)
{
    for (size_t i = 0;
         (i = apply_next_node(p, i)) < p->t->new->manifest->file_count; i++) {
        struct node *first = &p->wanted[i], *w = first;
        size_t length = 0;

        for (; w != NULL && !w->is_visited; w = next_in_chain(w)) {
            w->is_visited = true;
            length++;
        }
        if (w == first && length > 2) {
            break_cycle(p, first);
        }
    }
}

static int survey(struct planner *p)
{
    const struct item_record *r = p->t->new;
    int rv = 0;

    p->unchosen_extras = item_unchosen_extras(r);
    p->wanted_count = r->manifest->file_count + r->manifest->extra_count;
    p->wanted = mem_calloc(p->wanted_count + 1, sizeof *p->wanted);
    for (size_t i = 0; (i = apply_next_node(p, i)) < p->wanted_count; i++) {
        p->wanted[i].f = planfile_describe(r, r->file_name, i);
        p->wanted[i].is_settled = apply_is_spared(p, &p->wanted[i].f);
        p->wanted[i].old = find_old(p, i);
    }
    apply_settle_databases(p);
    for (size_t i = 0; (i = apply_next_node(p, i)) < p->wanted_count && rv == 0;
         i++) {
        rv = p->wanted[i].is_settled ? 0 : settle_path(p, i);
    }
    for (size_t i = p->held_count; i-- > 0;) {
        struct node *h = &p->held[i];

        if (h->fate == FATE_OPEN && h->f.size > 0) {
            push_twin(p->movable, h);
        }
    }
    for (size_t i = 0;
         (i = apply_next_node(p, i)) < r->manifest->file_count && rv == 0;
         i++) {
        adopt_kept(p, i);
        rv = find_content(p, i);
    }
    if (rv == 0) {
        break_cycles(p);
    }
    if (rv == 0 && apply_updates_original(p)) {
        rv = apply_keep_private(p);
    }
    return rv;
}

/* ---- Steps -------------------------------------------------------------- */

static void add_directories(struct map *to, const char *path, void *value)
{
    size_t length = strlen(path);

    while (length-- > 0) {
        if (path[length] == '/') {
            map_put(to, path, length, value);
        }
    }
}

/* Whether the held file `h` and another one exchange their names. */
static bool swaps(const struct node *h)
{
    const struct node *other = h->to != NULL ? h->to->old : NULL;

    return other != NULL && other->to != NULL && other->to->old == h;
}

static void take_name(struct planner *p, struct node *w)
{
    char *key = spelling_key(w->f.path);

    add_directories(p->taken, key, p);
    map_put(p->taken, key, strlen(key), p);
    map_put(p->taken, key, strlen(key) + !w->f.is_directory, w);
    free(key);
}

static void find_needed_directories(struct planner *p)
{
    bool has_any = false;

    for (const struct node *h = p->held; h < p->held + p->held_count; h++) {
        has_any |= h->fate == FATE_OPEN || h->fate == FATE_MOVES;
    }
    for (size_t i = 0; i < p->wanted_count && has_any; i++) {
        const struct planfile f =
            planfile_describe(p->t->new, p->t->new->file_name, i);

        add_directories(p->needed, f.path, p);
        if (f.is_directory) {
            map_put_text(p->needed, f.path, p);
        }
        planfile_close(&f);
    }
}

/* Returns the `stays` of the step that removes `h`. */
static uint32_t find_staying_part(const struct planner *p, const struct node *h)
{
    const char *path = h->f.path;
    uint32_t stays = 0;

    if (h->was_stray && h->to == NULL) { /* its directory is not selected */
        return (uint32_t)strcspn(path, "/");
    }
    for (uint32_t k = 0; path[k] != '\0'; k++) {
        if (path[k] == '/' && map_get(p->needed, path, k) != NULL) {
            stays = k;
        }
    }
    return stays;
}

/* Whether the directory that is removed with `h` comes back in another letter
 * case. If so it must go first, or a case-insensitive disk would keep its old
 * spelling. */
static bool is_respelled(const struct planner *p, const struct node *h)
{
    const char *end = strchrnul(h->f.path + find_staying_part(p, h) + 1, '/');
    char *directory = mem_strndup(h->f.path, (size_t)(end - h->f.path));
    const bool result = apply_find_conflict(p, directory) > 0;

    free(directory);
    return result;
}

/* A file that is open for writing cannot be parked in the trash. So if its new
 * name is free, it moves there before another file needs its old one. */
static bool moves_early(const struct planner *p, const struct node *w)
{
    const struct node *h = w->from;
    struct stat status;

    return w->old == NULL &&
           (apply_find_conflict(p, h->f.path) > 0 || is_respelled(p, h)) &&
           open_writers_find(p->home.fd, h->f.path) == OPEN_WRITERS_EXISTS &&
           beneath_stat(p->home.fd, w->f.path, &status) < 0 && errno == ENOENT;
}

/* Decide how the held file at the path of `w` makes way, if it moves. */
static void plan_departure(const struct node *w)
{
    struct node *h = w->old;

    if (h != NULL && h->to != NULL) {
        h->is_exchanged =
            is_file(&w->f) && !h->is_parked && !swaps(h) && !h->to->moves_early;
    }
}

static bool replaces_link(const struct node *w)
{
    return w->f.link != NULL && w->old != NULL && w->old->f.link != NULL;
}

/* With --keep, a file that is moved onto a name does not count as an edit of
 * the old file there, so it does not replace that file. */
static bool replaces_file(const struct planner *p, const struct node *w)
{
    return is_file(&w->f) && w->old != NULL && is_file(&w->old->f) &&
           (w->from == NULL || !p->keeps || !apply_may_keep(p, &w->old->f));
}

/* Plan the step that puts `w` at its path. */
static void add_arrival(struct planner *p, struct node *w)
{
    const size_t i = (size_t)(w - p->wanted);
    struct plan_step s = {.action = PLAN_MAKE, .replaces_any = is_repair(p)};
    struct planfile staged = {0};
    struct stat status;

    if (w->from != NULL) {
        s.action = PLAN_MOVE;
        s.from = w->from->f.path;
    } else if (is_trashed(p, i)) {
        s.action = PLAN_PLACE;
        s.from = p->t->trashed_at[i];
        s.sets_date = w->f.has_mtime;
        w->f.stamp = (struct storage_stamp){0}; /* only its hash tells */
    } else if (is_file(&w->f)) {
        staged = planfile_describe(p->t->new, p->t->new->staging, i);
        s.action = PLAN_PLACE;
        s.from = staged.path;
        w->f.stamp = p->built[i];
    }
    s.is_private = s.action == PLAN_PLACE && apply_restores_deleted(p, w);
    if ((replaces_file(p, w) || replaces_link(w)) &&
        w->old->fate == FATE_OPEN) {
        w->old->fate = FATE_REPLACED;
        s.old = w->old->f;
    } else if (w->old != NULL && (w->old->is_exchanged || swaps(w->old))) {
        s.old = w->old->f;
    }
    w->is_free = w->old == NULL && beneath_stat_next(p->home.cache, p->home.fd,
                                                     w->f.path, &status) < 0;
    if (w->old == NULL && !w->is_free) {
        provenance_note_arrival(p->t->db, p->t->old, p->home.fd, w->f.path);
    }
    add_step(p, s, w, w->from);
    planfile_close(&staged);
}

/* Plan the arrival of `w`, and then those of the files that it displaces. */
static void add_chain(struct planner *p, struct node *w)
{
    add_arrival(p, w);
    while (w->old != NULL && w->old->is_exchanged) {
        w = next_in_chain(w);
        add_arrival(p, w);
    }
}

/* The first entry from `i` on that needs a step, or a number beyond all. */
static size_t next_arrival(const struct planner *p, size_t i)
{
    while ((i = apply_next_node(p, i)) < p->wanted_count &&
           !needs_step(&p->wanted[i])) {
        i++;
    }
    return i;
}

/* Plan the steps of the first `count` wanted entries. Changed links come last,
 * so that their new targets exist. A file counts as missing until its step is
 * known to be done. */
static void add_arrivals(struct planner *p, size_t count)
{
    for (size_t i = 0; (i = next_arrival(p, i)) < count; i++) {
        take_name(p, &p->wanted[i]);
        if (is_file(&p->wanted[i].f)) {
            (void)bitfield_set(p->out->missing, (uint32_t)i);
        }
    }
    for (size_t i = 0; (i = next_arrival(p, i)) < count; i++) {
        struct node *w = &p->wanted[i];

        w->moves_early = w->from != NULL && moves_early(p, w);
    }
    for (size_t i = 0; (i = next_arrival(p, i)) < count; i++) {
        plan_departure(&p->wanted[i]);
    }
    for (size_t i = 0; (i = next_arrival(p, i)) < count; i++) {
        struct node *w = &p->wanted[i];

        if (!replaces_link(w) && (w->from == NULL || !w->from->is_exchanged)) {
            add_chain(p, w);
        }
    }
    for (size_t i = 0; (i = next_arrival(p, i)) < count; i++) {
        if (replaces_link(&p->wanted[i])) {
            add_arrival(p, &p->wanted[i]);
        }
    }
}

/* Whether `h` moves onto the name of a file that then goes to the trash. */
static bool moves_onto_file(const struct node *h)
{
    const struct node *other = h->to != NULL ? h->to->old : NULL;

    return other != NULL &&
           (other->fate == FATE_REPLACED || other->is_exchanged);
}

static bool needs_removal(const struct planner *p, const struct node *h,
                          bool is_whole)
{
    if (h->fate == FATE_STAYS || h->fate == FATE_REPLACED ||
        (h->f.is_directory && map_get_text(p->needed, h->f.path) != NULL)) {
        return false;
    }
    return is_whole || h->to != NULL || apply_find_conflict(p, h->f.path) > 0;
}

/* Plan the removal of `h`. If it must free a name it goes to `first`, and else
 * after all other steps. A moved file that neither replaces a file nor is in
 * the way is gone by then, so its step only deletes empty directories. */
static void add_removal(struct planner *p, const struct node *h,
                        struct buf *first)
{
    struct plan_step s = {
        .action = PLAN_REMOVE, .old = h->f, .stays = find_staying_part(p, h)};
    struct storage_stamp now;
    /* The survey has just examined the files that move. */
    const int state =
        h->to != NULL
            ? PLANFILE_FITS
            : planfile_examine(&p->home, h->f.path, &h->f, STAMP_ASSUMED, &now);

    s.is_reported = h->to == NULL && is_file(&h->f) && state == PLANFILE_FITS &&
                    !apply_is_revert(p);
    if (h->to != NULL && h->to->moves_early) {
        /* After the move, this step deletes the emptied directories. */
        planfile_pack(&p->early, &s);
    } else if (moves_onto_file(h) || apply_find_conflict(p, h->f.path) > 0) {
        s.action = h->is_exchanged || swaps(h) ? PLAN_LEAVE : PLAN_REMOVE;
        planfile_pack(first, &s);
    } else {
        if (state == PLANFILE_OTHER ||
            (h->to == NULL && open_writers_is_active(p->home.fd, h->f.path))) {
            s.is_reported = false;
            p->stay++;
            provenance_note_edit(p->t->db, p->t->old, h->f.path);
        }
        if (is_respelled(p, h)) {
            planfile_pack(first, &s);
        } else {
            s.follows_move = h->to != NULL && h->to->is_free;
            planfile_pack(&p->steps, &s);
        }
    }
}

/* Create the item's folder if it is missing. A plan never does that, since a
 * missing folder may just have been renamed. Nothing records who could read an
 * original, so it comes back for its owner alone. */
static int make_top(const struct planner *p)
{
    const struct item_record *r = p->t->new;
    const mode_t mode = r->is_original ? 0700 : 0777;

    if (!p->lacks_top || !r->manifest->is_directory) {
        return 0;
    }
    return (mkdirat(p->home.fd, r->file_name, mode) < 0 && errno != EEXIST) ||
                   fd_sync_dir(r->directory) < 0
               ? err_set_errno(p->e, errno, _("cannot make %s/%s"),
                               r->directory, r->file_name)
               : 0;
}

/* Append all steps to `all`, in their order. */
static int build_plan(struct planner *p, struct buf *all, bool is_whole)
{
    const struct update_patterns_task task = {p->t->db, p->t->old->manifest,
                                              p->t->new};
    int rv;

    if (!is_whole) {
        apply_hold_back_databases(p);
    }
    find_needed_directories(p);
    add_arrivals(p,
                 is_whole ? p->wanted_count : p->t->new->manifest->file_count);
    apply_keep_databases(p, all);
    apply_keep_deleted(p, all, is_whole);
    for (const struct node *h = p->held; h < p->held + p->held_count; h++) {
        if (needs_removal(p, h, is_whole)) {
            add_removal(p, h, all);
        }
    }
    rv = buf_append(all, buf_head(&p->early), buf_length(&p->early));
    rv = rv < 0 ? rv
                : buf_append(all, buf_head(&p->steps), buf_length(&p->steps));
    return rv < 0 ? rv : update_patterns_note_plan(&task, &p->home, all, p->e);
}

/* Build the plan and run it. */
static int run_plan(struct planner *p)
{
    const bool is_whole = bitfield_count(p->out->missing) == 0;
    struct beneath_cache cache = {0};
    struct buf all;
    int rv;

    if (p->busy != NULL) {
        return err_set(
            p->e, P2P_EBUSY,
            _("the database %s/%s is open; close its program, then try again"),
            p->t->new->directory, p->busy);
    }
    buf_init(&all, PACK_MAX);
    p->home.cache = &cache;
    rv = build_plan(p, &all, is_whole);
    beneath_cache_close(&cache);
    p->home.cache = NULL;
    /* A copy with no selected file needs its folder too, or it would count as
     * lost. */
    if (rv == 0 && (buf_length(&all) > 0 || (is_whole && p->brings_back))) {
        rv = make_top(p);
    }
    if (rv == 0 && buf_length(&all) > 0) {
        struct map *restored = apply_make_private(p);

        rv = plan_run(p->t->db, p->t->old, &all, p->e);
        apply_end_private(p, restored);
        update_patterns_end_plan(p->t->db, p->t->new);
    } else if (rv == 0 && map_count(p->kept) > 0) {
        /* No plan commits the list of kept files, so do it here. The list must
         * be on disk before the folder gets its new mark. */
        rv = profiledb_flush(p->t->db, p->e);
    }
    buf_close(&all);
    return rv;
}

/* ---- Results ------------------------------------------------------------ */

static char *make_notice(const struct planner *p, unsigned kept,
                         const char *first)
{
    const char *directory = p->t->new->directory;

    if (kept > 0 && apply_is_kept(p, first, NULL)) {
        return mem_printf(
            ngettext("%u kept file was in the way, and is now %s/%s",
                     "%u kept files were in the way, and have new names such "
                     "as %s/%s",
                     kept),
            kept, directory, first);
    }
    if (kept == 1) {
        return mem_printf(_("your own version is kept as %s/%s"), directory,
                          first);
    }
    if (kept > 1) {
        return mem_printf(_("%u of your own files are kept under other names, "
                            "such as %s/%s"),
                          kept, directory, first);
    }
    return p->stay == 0
               ? NULL
               : mem_printf(ngettext("%u file that you changed in %s/%s stays "
                                     "as it is",
                                     "%u files that you changed in %s/%s stay "
                                     "as they are",
                                     p->stay),
                            p->stay, directory, p->t->new->file_name);
}

static void note_set_aside(const struct planner *p, const char *relative)
{
    const struct item_record *r = p->t->new;
    char *path = mem_join(r->directory, relative);

    set_aside_add(p->t->db, &(struct set_aside_file){path, r->group, r->name});
    free(path);
}

/* Fill in the result from the steps that were carried out. PLAN_KEPT steps are
 * then dropped from the stored ones, so that the user is told only once. */
static int take_results(struct planner *p)
{
    size_t earlier = buf_length(&p->done);
    const char *first = NULL;
    unsigned kept = 0;
    struct plan_step s;
    struct unpack u;
    int rv;

    buf_clear(&p->done);
    buf_clear(&p->steps);
    rv = plan_load_done(p->t->db, p->t->old, &p->done, p->e);
    u = (struct unpack){buf_head(&p->done), buf_length(&p->done), false};
    while (planfile_unpack(&u, &s)) {
        if (s.action == PLAN_KEPT) {
            const bool is_journal = s.from[sidecar_stem(s.from)] != '\0';

            /* A database with its journals counts as one file. Its own step
             * comes after theirs. */
            if (kept == 0 || apply_is_kept(p, first, NULL)) {
                first = s.from;
            }
            kept += !is_journal;
            if (!is_journal && !apply_is_kept(p, s.from, NULL)) {
                note_set_aside(p, s.from);
            }
            continue;
        }
        if (s.new.path != NULL && buf_length(&p->done) - u.left > earlier) {
            apply_put_in_place(p, s.file, &s.new.stamp);
        }
        p->out->removed += s.is_reported;
        planfile_pack(&p->steps, &s);
    }
    if (first != NULL) {
        kept += kept == 0;
        plan_save_done(p->t->db, p->t->old, &p->steps);
    }
    p->out->notice = make_notice(p, kept, first);
    p->out->is_conflict = p->stay > 0;
    apply_update_kept(p);
    return rv;
}

/* Delete the staging. Usually it holds only the empty directories of the built
 * files by now. */
static void clean_up(const struct planner *p)
{
    const struct item_record *r = p->t->new;

    for (size_t i = 0; i < r->manifest->file_count; i++) {
        if (is_built(p, i)) {
            struct planfile f = planfile_describe(r, r->staging, i);

            beneath_remove_parents(p->home.fd, f.own_path);
            planfile_close(&f);
        }
    }
    p->out->trashed = leftovers_clear(p->t->db, r, p->home.fd, NULL, NULL);
    (void)fd_sync_dir(r->directory); /* or a power cut brings it back */
}

static int refuse_missing(const struct planner *p)
{
    return err_set_errno(p->e, errno, _("cannot examine %s/%s"),
                         p->t->old->directory, p->t->old->file_name);
}

/* Open the directory that contains the item. A missing folder counts as
 * unavailable, not as a folder whose files were all deleted. So it is an error,
 * unless the update restores deleted files or replaces the folder by a file. */
static int open_home(struct planner *p)
{
    const struct item_record *r = p->t->old;
    struct stat status;

    p->home.fd = open(r->directory, O_PATH | O_DIRECTORY | O_CLOEXEC);
    if (p->home.fd < 0) {
        return err_set_errno(p->e, errno, _("cannot open %s"), r->directory);
    }
    p->home.has_ctimes = guard_works_at(r->directory, r->file_name);
    p->lacks_top = beneath_stat(p->home.fd, r->file_name, &status) < 0;
    if (!r->manifest->is_directory) {
        return 0;
    }
    if (p->lacks_top) {
        return p->brings_back || (buf_length(&p->done) > 0 &&
                                  !p->t->new->manifest->is_directory)
                   ? 0
                   : refuse_missing(p);
    }
    return S_ISLNK(status.st_mode)
               ? err_set(p->e, P2P_EINVAL,
                         _("%s/%s is a link; nothing is updated through one"),
                         r->directory, r->file_name)
               : 0;
}

/* Fail if the folder was renamed during the survey, since its files would have
 * looked deleted. */
static int check_still_here(const struct planner *p)
{
    struct stat status;

    return p->lacks_top || !p->t->old->manifest->is_directory ||
                   beneath_stat(p->home.fd, p->t->old->file_name, &status) == 0
               ? 0
               : refuse_missing(p);
}

static int begin(struct planner *p)
{
    const struct apply_task *t = p->t;
    uint32_t files = (uint32_t)t->new->manifest->file_count;
    struct beneath_cache cache = {0};
    int rv = plan_resume(t->db, t->old, p->e);

    *p->out = (struct apply_result){
        .missing = bitfield_new(files),
        .in_place = bitfield_new(files),
        .added = bitfield_new(files),
        .stamps = mem_calloc(files + 1, sizeof *p->out->stamps)};
    p->home.fd = -1;
    p->brings_back = t->new->mode != ITEM_MEND &&
                     (t->new->mode != ITEM_FOLLOW || !t->old->complete);
    p->unchanged =
        bitfield_new(files + (uint32_t)t->new->manifest->extra_count);
    p->paths = map_new();
    p->taken = map_new();
    p->needed = map_new();
    p->databases = map_new();
    p->movable = map_new();
    p->deleted = map_new();
    p->kept = map_new();
    buf_init(&p->done, PACK_MAX);
    buf_init(&p->early, PACK_MAX);
    buf_init(&p->steps, PACK_MAX);
    rv = rv == 0 ? plan_load_done(t->db, t->old, &p->done, p->e) : rv;
    rv = rv == 0 ? open_home(p) : rv;
    p->home.cache = &cache;
    apply_load_held(p);
    rv = rv == 0 ? apply_load_kept(p) : rv;
    rv = rv == 0 ? apply_check_top(p) : rv;
    rv = rv == 0 ? survey(p) : rv;
    rv = rv == 0 ? check_still_here(p) : rv;
    rv = rv == 0 && apply_updates_original(p) ? apply_check_ignored(p) : rv;
    beneath_cache_close(&cache);
    p->home.cache = NULL;
    return rv;
}

static int end(struct planner *p, int rv)
{
    const struct manifest *m = p->t->new->manifest;

    if (rv < 0) {
        apply_result_free(p->out);
    } else if (bitfield_count(p->out->in_place) < m->file_count) {
        p->out->good = bitfield_new(m->piece_count);
        for (uint32_t i = 0; i < m->file_count; i++) {
            choice_put_pieces(&m->files[i], p->out->good,
                              bitfield_test(p->out->in_place, i));
        }
    }
    for (size_t i = 0; i < p->held_count; i++) {
        planfile_close(&p->held[i].f);
    }
    for (size_t i = 0; (i = apply_next_node(p, i)) < p->wanted_count; i++) {
        planfile_close(&p->wanted[i].f);
    }
    bitfield_free(p->unchanged);
    bitfield_free(p->vouched);
    bitfield_free(p->unchosen_extras);
    free(p->held);
    free(p->wanted);
    map_free(p->paths, NULL);
    map_free(p->taken, NULL);
    map_free(p->needed, NULL);
    map_free(p->databases, NULL);
    map_free(p->movable, NULL);
    map_free(p->deleted, NULL);
    map_free(p->kept, free);
    free(p->busy);
    buf_close(&p->done);
    buf_close(&p->early);
    buf_close(&p->steps);
    fd_close(p->home.fd);
    return rv;
}

int apply_survey(const struct apply_task *t, struct apply_result *out,
                 struct err *e)
{
    struct planner p = {.t = t, .out = out, .e = e};

    return end(&p, begin(&p));
}

int apply_update(const struct apply_task *t, const struct storage_stamp *built,
                 struct apply_result *out, struct err *e)
{
    struct planner p = {.t = t, .built = built, .out = out, .e = e};
    int rv = begin(&p);

    rv = rv == 0 ? run_plan(&p) : rv;
    rv = rv == 0 ? take_results(&p) : rv;
    /* An original gets no mark. But if it still has one from its time as a
     * download, that is kept up to date. */
    if (rv == 0 && t->new->manifest->is_directory &&
        (!t->new->is_original || xattr_tag_read(p.home.fd, t->new->file_name,
                                                &(struct xattr_tag){0}))) {
        struct xattr_tag mark;

        item_mark(t->new, &mark);
        if (bitfield_count(out->missing) > 0) { /* no complete version yet */
            memset(mark.version, 0, sizeof mark.version);
        }
        base_write_mark(t->db, t->new, p.home.fd, &mark);
    }
    if (rv == 0 && bitfield_count(out->missing) == 0) {
        clean_up(&p);
    }
    return end(&p, rv);
}

void apply_result_free(struct apply_result *r)
{
    bitfield_free(r->missing);
    bitfield_free(r->in_place);
    bitfield_free(r->added);
    bitfield_free(r->good);
    free(r->stamps);
    free(r->notice);
    *r = (struct apply_result){0};
}

/* SPDX-License-Identifier: MIT */
/* The held entries: what we have put on disk, and what the planner compares the
 * new version with. Usually they are those of the old version. When an original
 * is updated to a version from its author's other computer, they are those of
 * the last version that both descend from, as in a three-way merge. */
#include "config.h"

#include <stdlib.h>
#include <string.h>

#include "engine/local/disk/beneath.h"
#include "engine/local/disk/layout.h"
#include "engine/local/disk/sidecar.h"
#include "engine/local/index/kept.h"
#include "engine/local/index/pack.h"
#include "engine/local/scan/unchanged.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/item.h"
#include "engine/local/store/item_base.h"
#include "engine/local/store/storage_stamp.h"
#include "engine/local/update/apply_internal.h"
#include "engine/local/update/diff.h"
#include "engine/local/update/merged_additions.h"
#include "engine/local/update/planfile.h"
#include "engine/local/update/versions.h"
#include "util/bitfield.h"
#include "util/buf.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/name_escape.h"
#include "wire/manifest.h"

/* ---- The common ancestor ------------------------------------------------- */

static struct manifest *load_common(struct profiledb *db,
                                    const struct item_record *held,
                                    const struct manifest *wanted)
{
    const struct versions list = versions_list(db, &held->listing);
    const uint8_t *best = NULL;
    size_t least = SIZE_MAX;
    struct manifest *m = NULL;

    for (size_t i = 0; i < list.count; i++) {
        const uint8_t *hash = list.all[i].hash;
        const size_t distance = manifest_distance(wanted, hash);

        if (distance < least &&
            manifest_distance(held->manifest, hash) != SIZE_MAX) {
            least = distance;
            best = hash;
        }
    }
    if (best != NULL) {
        (void)versions_load(db, &held->listing, best, held->manifest, &m, NULL);
    }
    free(list.all);
    return m;
}

/* Choose the local names for `m`. Files that `held` has too keep the names that
 * they have there, since the disk may accept no others. */
static struct item_layout *find_names(const struct manifest *m,
                                      const struct item_record *held,
                                      const struct diff *d)
{
    struct map *names = map_new();

    for (size_t i = 0; m->is_directory && i < m->file_count; i++) {
        const uint32_t k = d->new_files[i].at_path;

        name_escape_collect(names, m->files[i].path,
                            k != DIFF_NONE
                                ? layout_file(held->layout, held->manifest, k)
                                : m->files[i].true_path);
    }
    for (size_t i = 0; i < m->extra_count; i++) {
        name_escape_collect(names, m->extras[i].path, m->extras[i].true_path);
        name_escape_collect(names, m->extras[i].target,
                            m->extras[i].true_target);
    }
    return layout_new(m, names, layout_omits_links(held->layout));
}

/* Carry names and stamps over from `held`, so that the files that are the same
 * in both need no hashing. */
static void take_same(struct item_record *r, const struct item_record *held)
{
    struct diff *d = diff_new(held->manifest, r->manifest);

    r->layout = find_names(r->manifest, held, d);

    for (uint32_t i = 0; i < r->manifest->file_count; i++) {
        const uint32_t k = d->new_files[i].content;

        if (d->new_files[i].kind != DIFF_SAME) {
            continue;
        }
        if (r->chosen != NULL) {
            (void)bitfield_set(r->chosen, i);
        }
        if (held->stamps != NULL &&
            (held->good == NULL || held->stamps[k].inode == 0 ||
             choice_is_whole(&held->manifest->files[k], held->good))) {
            r->stamps[i] = held->stamps[k];
        }
    }
    diff_free(d);
}

/* Returns a record that describes the local copy `held` as the last common
 * ancestor of `held` and `wanted`, so that every difference since then counts
 * as a change by the user. If the history has no such version, the record
 * selects only the files that are the same in both, so that the update removes
 * and replaces nothing.
 *
 * Returns NULL if `held` itself is that ancestor. Free the result with
 * item_record_free().
 */
static struct item_record *find_ancestor(struct profiledb *db,
                                         const struct item_record *held,
                                         const struct manifest *wanted)
{
    struct item_record *r;

    if (manifest_distance(wanted, held->manifest->hash) != SIZE_MAX) {
        return NULL;
    }
    r = mem_calloc(1, sizeof *r);
    r->file_name = mem_strdup(held->file_name);
    r->manifest = load_common(db, held, wanted);
    /* No common ancestor. The selection has one spare bit, so that it never
     * counts as "all files", which would include the links. */
    if (r->manifest == NULL) {
        r->manifest = manifest_ref(wanted);
        r->chosen = bitfield_new((uint32_t)wanted->file_count + 1);
    }

    r->stamps = mem_calloc(r->manifest->file_count + 1, sizeof *r->stamps);
    take_same(r, held);
    return r;
}

/* ---- Entries ------------------------------------------------------------ */

bool apply_is_chosen(const struct item_record *r,
                     const struct bitfield *unchosen, const struct planfile *f,
                     size_t i)
{
    return i < r->manifest->file_count
               ? choice_has(r->chosen, i)
               : !bitfield_test(unchosen,
                                (uint32_t)(i - r->manifest->file_count)) &&
                     (f->is_directory || !layout_omits_links(r->layout));
}

bool apply_is_spared(const struct planner *p, const struct planfile *f)
{
    return p->t->spared != NULL && map_get_text(p->t->spared, f->path) != NULL;
}

static void hold(struct planner *p, const struct planfile *f)
{
    struct node *h = &p->held[p->held_count++];

    apply_let_go(p, f->path);
    h->f = *f;
    map_put_text(p->paths, f->path, h);
}

void apply_put_in_place(struct planner *p, size_t i,
                        const struct storage_stamp *stamp)
{
    if (i < p->t->new->manifest->file_count) {
        bitfield_clear(p->out->missing, (uint32_t)i);
        (void)bitfield_set(p->out->in_place, (uint32_t)i);
        p->out->stamps[i] = *stamp;
    }
}

/* Whether the stored stamp of file `i` vouches for its content. Stamps are
 * taken again after a file has changed, so its pieces must also be `good`. */
static bool has_proof(const struct item_record *r, size_t i)
{
    return r->stamps != NULL && r->stamps[i].ctime_ns != 0 &&
           r->stamps[i].inode != 0 && choice_has(r->chosen, i) &&
           r->stamps[i].size == r->manifest->files[i].size &&
           (r->good == NULL ||
            choice_is_whole(&r->manifest->files[i], r->good));
}

static bool has_stamp(const struct planner *p, const struct item_record *r,
                      size_t i, struct storage_stamp *now)
{
    const bool is_vouched = bitfield_test(p->vouched, (uint32_t)i);
    struct planfile f = planfile_describe(r, r->file_name, i);
    bool has;

    *now = f.stamp = r->stamps[i];
    has = map_get_text(p->paths, f.path) == NULL &&
          (is_vouched || planfile_has_stamp(&p->home, &f, now));
    planfile_close(&f);
    return has;
}

static bool is_same_entry(const struct manifest_file *a,
                          const struct manifest_file *b)
{
    return a->size == b->size && a->mtime == b->mtime &&
           a->is_executable == b->is_executable &&
           memcmp(a->root, b->root, sizeof a->root) == 0;
}

/* The fast path for a file that is the same in both versions and unchanged on
 * disk, as most are. It counts as in place at once, and gets no nodes. Returns
 * false if file `i` of `old` is no such file. */
static bool take_unchanged(struct planner *p, const struct item_record *old,
                           size_t i)
{
    const struct item_record *r = p->t->new;
    const struct manifest *m = r->manifest;
    const struct manifest_file *f = &old->manifest->files[i];
    const char *local = layout_file(old->layout, old->manifest, i);
    struct storage_stamp now;

    while (p->next < m->file_count &&
           strcmp(m->files[p->next].path, f->path) != 0 &&
           manifest_compare_paths(m->files[p->next].path, f->path) < 0) {
        p->next++;
    }
    if (p->next == m->file_count || buf_length(&p->done) > 0 ||
        !m->is_directory || !old->manifest->is_directory ||
        !is_same_entry(f, &m->files[p->next]) || !has_proof(old, i) ||
        !choice_has(r->chosen, p->next) ||
        map_get(p->databases, local, sidecar_stem(local)) != NULL ||
        strcmp(local, layout_file(r->layout, m, p->next)) != 0) {
        return false;
    }
    if (!has_stamp(p, old, i, &now)) {
        return false;
    }
    (void)bitfield_set(p->unchanged, (uint32_t)p->next);
    apply_put_in_place(p, p->next++, &now);
    return true;
}

/* The path of a stored step under the folder's present name, since the folder
 * may have been renamed after that step. The caller frees it. */
static char *present_path(const struct planner *p, const char *path)
{
    return mem_printf("%s%s", p->t->old->file_name, strchrnul(path, '/'));
}

/* Whether inotify's events may stand in for a stat() of each file. That is done
 * only when a follow rule updates a large download, and only for the files that
 * the update leaves alone. */
static bool may_trust_events(const struct planner *p)
{
    const struct apply_task *t = p->t;
    const bool is_large =
        t->old->complete && t->old->manifest->file_count >= UNCHANGED_FILES_MIN;

    return t->new->mode == ITEM_FOLLOW &&
           !t->new->is_original &&is_large &&buf_length(&p->done) == 0 &&
           p->home.has_ctimes;
}

/* Returns the set of the paths at which a lost word may have left an outdated
 * file. */
static struct map *list_outdated(const struct item_record *r)
{
    struct map *paths = map_new();

    selection_list_strays(r->filter, SELECT_OUTDATED, paths);
    selection_list_strays(r->filter, SELECT_FORMER_PATH, paths);
    return paths;
}

static size_t count_outdated(const struct item_record *r)
{
    struct map *outdated = list_outdated(r);
    const size_t count = map_count(outdated);

    map_free(outdated, NULL);
    return count;
}

void apply_load_held(struct planner *p)
{
    struct item_record *ancestor =
        apply_updates_original(p)
            ? find_ancestor(p->t->db, p->t->old, p->t->new->manifest)
            : NULL;
    const struct item_record *r = ancestor != NULL ? ancestor : p->t->old;
    const struct manifest *m = r->manifest;
    struct unpack u = {buf_head(&p->done), buf_length(&p->done), false};
    struct planfile *own;
    const size_t own_count = merged_additions_find(
        &(struct merged_additions_update){p->t->db, r, p->t->new}, &p->home,
        &own);
    size_t count = m->file_count + m->extra_count + own_count;
    struct bitfield *unchosen = item_unchosen_extras(r);
    struct plan_step s;

    for (struct unpack all = u; planfile_unpack(&all, &s);) {
        count++;
    }
    count += count_outdated(r); /* for hold_outdated() */
    apply_find_databases(p, r);
    apply_find_databases(p, p->t->new);
    p->held = mem_calloc(count + 1, sizeof *p->held);
    for (size_t i = 0; i < own_count; i++) {
        hold(p, &own[i]);
    }
    free(own);
    p->own_count = own_count;
    p->vouched = bitfield_new((uint32_t)m->file_count);
    if (may_trust_events(p)) {
        (void)unchanged_find(r, p->vouched);
    }
    for (size_t i = 0; i < m->file_count + m->extra_count; i++) {
        struct planfile f;

        if (i < m->file_count && take_unchanged(p, r, i)) {
            continue;
        }
        f = planfile_describe(r, r->file_name, i);
        if (i < m->file_count && r->stamps != NULL &&
            (r->good == NULL || r->stamps[i].inode == 0 ||
             choice_is_whole(&m->files[i], r->good))) {
            f.stamp = r->stamps[i];
        } else if (i < m->file_count && r->stamps != NULL &&
                   r->stamps[i].inode != 0 && p->t->new->mode == ITEM_MEND) {
            f.stamp = r->stamps[i];
            /* A corrupt file is to be replaced. With a stamp and no root, it
             * counts as an older content of ours. */
            memset(f.root, 0, sizeof f.root);
        }
        if (apply_is_chosen(r, unchosen, &f, i) && !apply_is_spared(p, &f)) {
            hold(p, &f);
        } else {
            planfile_close(&f);
        }
    }
    while (planfile_unpack(&u, &s)) {
        if (s.action == PLAN_REMOVE || s.action == PLAN_LEAVE ||
            s.action == PLAN_KEEP) {
            char *path = present_path(p, s.old.path);

            apply_let_go(p, path);
            free(path);
        } else if (s.action != PLAN_KEPT) {
            s.new.path = s.new.own_path = present_path(p, s.new.path);
            s.new.link = s.new.own_link = mem_strdup(s.new.link);
            hold(p, &s.new);
        }
    }
    bitfield_free(unchosen);
    item_record_free(ancestor);
}

/* Hold `listed`, which may be NULL, if it is a leftover that has not been
 * edited. It stays listed until a plan has dealt with it. */
static void hold_leftover(struct planner *p, const struct kept_file *listed)
{
    struct planfile f = {.has_mtime = true};
    struct storage_stamp now;
    struct stat status;

    if (listed == NULL || !listed->leftover.is_set) {
        return;
    }
    f.path = f.own_path = mem_join(p->t->old->file_name, listed->path);
    f.size = listed->leftover.size;
    memcpy(f.root, listed->root, sizeof f.root);
    if (beneath_stat(p->home.fd, f.path, &status) < 0 ||
        planfile_examine(&p->home, f.path, &f, STAMP_PROVEN, &now) !=
            PLANFILE_FITS) {
        planfile_close(&f);
        return;
    }
    f.mtime = status.st_mtime;
    f.is_executable = (status.st_mode & S_IXUSR) != 0;
    f.stamp = now;
    hold(p, &f);
    p->held[p->held_count - 1].was_stray = true;
}

/* Hold the leftovers at `paths`, which no longer are in the manifest. So their
 * local names are escaped again for the comparison. */
static void hold_former(struct planner *p, struct map *paths)
{
    const struct kept_file *f;
    size_t at = 0;

    while (map_count(paths) > 0 &&
           (f = map_next(p->kept, &at, NULL, NULL)) != NULL) {
        const char *local = f->path;
        char *escaped = NULL;

        name_escape_paths(&local, 1, 1, &escaped);
        if (map_remove_text(paths, escaped != NULL ? escaped : local) != NULL) {
            hold_leftover(p, f);
        }
        free(escaped);
    }
}

/* The outdated paths of the old version that the new one no longer marks. */
static struct map *list_released(const struct planner *p)
{
    struct map *paths = list_outdated(p->t->old);
    struct map *marked = list_outdated(p->t->new);
    size_t at = 0, length;
    const void *path;

    while (map_next(marked, &at, &path, &length) != NULL) {
        (void)map_remove(paths, path, length);
    }
    map_free(marked, NULL);
    return paths;
}

/* A file that the author has changed stays outdated while its --only pattern
 * matches nothing, or its new name is hidden. Once neither holds, the update
 * replaces or removes it. */
static void hold_outdated(struct planner *p)
{
    const struct item_record *old = p->t->old;
    const struct manifest *m = old->manifest;
    struct map *paths;

    if (!m->is_directory || apply_is_revert(p) || apply_updates_original(p) ||
        selection_has(p->t->new->filter, SELECT_LOST, NULL)) {
        return;
    }
    paths = list_released(p);
    for (size_t i = 0; map_count(paths) > 0 && i < m->file_count; i++) {
        if (map_remove_text(paths, m->files[i].path) != NULL) {
            hold_leftover(
                p, map_get_text(p->kept, layout_file(old->layout, m, i)));
        }
    }
    hold_former(p, paths);
    map_free(paths, NULL);
}

int apply_load_kept(struct planner *p)
{
    item_copy_key(p->t->old, p->copy);
    p->keeps = !apply_is_revert(p) && kept_choice(p->t->db, p->copy) == KEEP_ON;
    if (kept_load(p->t->db, p->copy, p->kept) < 0) {
        return err_set(p->e, P2P_EIO, _("cannot read %s"), "profile.db");
    }
    for (const struct node *h = p->held; h < p->held + p->held_count; h++) {
        if (h->fate == FATE_OPEN && apply_is_kept(p, h->f.path, h->f.root)) {
            apply_let_go(p, h->f.path);
        } else if (h->fate == FATE_OPEN) {
            apply_unkeep(p, h->f.path);
        }
    }
    apply_let_go_excluded(p, p->t->old);
    hold_outdated(p);
    return 0;
}

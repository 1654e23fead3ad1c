/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/update/storage_update.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>

#include "engine/local/disk/beneath.h"
#include "engine/local/disk/layout.h"
#include "engine/local/disk/xattr_tag.h"
#include "engine/local/disk/naming.h"
#include "engine/local/disk/staging.h"
#include "engine/local/index/kept.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/filejob.h"
#include "engine/local/store/item.h"
#include "engine/local/store/item_base.h"
#include "engine/local/store/provenance.h"
#include "engine/local/store/storage.h"
#include "engine/local/store/storage_files.h"
#include "engine/local/update/apply.h"
#include "engine/local/update/base.h"
#include "engine/local/update/diff.h"
#include "engine/local/update/masschange.h"
#include "engine/local/update/plan.h"
#include "engine/local/update/planfile.h"
#include "engine/local/update/reselect.h"
#include "engine/local/update/sources.h"
#include "engine/local/update/storage_update_internal.h"
#include "engine/local/update/merged_additions.h"
#include "engine/local/update/versions.h"
#include "util/bitfield.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "wire/manifest.h"

/* The state of one call of storage_update_open(). */
struct opener {
    struct profiledb *db;
    struct item_record *r;
    struct filejob_wish *w;
    struct err *e;
    int dir;
    struct stat there;          /* of what lies at the download's path */
    bool is_new;                /* the copy's row did not have this version */
    struct item_record **known; /* the item's other copies */
    size_t known_count;
    /* Another copy, of a version that `r` may not replace; or NULL. */
    struct item_record *newer;
    struct item_record *base;
    /* The copy in `known` that seems to have been moved here, if a follow rule
     * has found it; or NULL. A rule names no files, so the new copy gets that
     * copy's selection. */
    const struct item_record *moved;
    /* What `r` came with as its filter and its chosen files. */
    struct file_selection *filter_changes;
    struct bitfield *asked;
    bool had_base; /* a stored base of another version was passed over */
    /* is_found: base_find() has identified the base on disk. is_sure: as in
     * struct apply_task. */
    bool is_found, is_sure;
    struct apply_result survey;
};

/* ---- The choice --------------------------------------------------------- */

/* Unselect the missing files that are not `asked` for now, so that files which
 * the user has deleted do not come back. */
static void drop_deleted(struct item_record *r, struct bitfield *missing,
                         const struct bitfield *asked)
{
    for (uint32_t i = bitfield_next_missing(asked, missing, 0);
         i != BITFIELD_NONE; i = bitfield_next_missing(asked, missing, i + 1)) {
        if (r->chosen == NULL) {
            r->chosen = bitfield_new(bitfield_size(missing));
            bitfield_set_all(r->chosen);
        }
        bitfield_clear(r->chosen, i);
        bitfield_clear(missing, i);
    }
}

/* ---- The base ----------------------------------------------------------- */

/* Whether the download may replace the copy `old`: it must be the same version,
 * or a later one that is signed by its author. */
static bool may_replace(const struct opener *o, const struct item_record *old)
{
    return item_is_one_version(old, o->r) ||
           (o->w->is_by_author && old->listing.serial < o->r->listing.serial);
}

static void add_known(void *opener, struct item_record *r)
{
    struct opener *o = opener;

    if (!may_replace(o, r)) {
        item_record_free(o->newer);
        o->newer = r;
        return;
    }
    o->known =
        mem_resize(o->known, o->known_count + 1, sizeof(struct item_record *));
    o->known[o->known_count++] = r;
}

/* Load the item's other copies and bases. Afterwards w->others has only the
 * rows whose path is missing. */
static void load_known(struct opener *o)
{
    size_t missing = 0;

    for (size_t i = 0; i < o->w->other_count; i++) {
        struct item_record *r;

        if (item_load(o->db, o->w->others[i], &r, NULL) < 0) {
            continue;
        }
        if (!r->is_original &&
            place_is_missing(o->db, r->directory, r->file_name, r->staging)) {
            o->w->others[missing++] = o->w->others[i];
        }
        add_known(o, r);
    }
    o->w->other_count = missing;
    item_base_each(o->db, o->r, add_known, o);
    if (o->r->role == INDEX_FURTHER && o->w->previous != NULL &&
        o->w->previous->complete) {
        /* The base of the disk that was here before. */
        struct item_record *other;

        if (item_base_load(o->db, o->r->copy, &other) == 0) {
            add_known(o, other);
        }
    }
}

/* A base of the same version, found by a request for all files, is filled. */
static enum reselect_origin classify_origin(const struct opener *o,
                                            const struct item_record *old)
{
    if (old == NULL) {
        return RESELECT_FILES;
    }
    if (old == o->w->previous) {
        return RESELECT_RECORD;
    }
    if (old == o->moved) {
        return RESELECT_FOUND;
    }
    if (!old->complete ||
        (item_is_one_version(old, o->r) && o->asked == NULL)) {
        return RESELECT_FILES;
    }
    return RESELECT_FOUND;
}

static int survey(struct opener *o)
{
    const struct item_record *previous = o->w->previous;
    const struct item_record *old = previous != NULL   ? previous
                                    : o->moved != NULL ? o->moved
                                                       : o->base;
    const struct apply_task task = {o->db, o->base, o->r, o->is_sure,
                                    NULL,  NULL,    NULL};

    reselect_record(o->r, &(struct reselect_task){old, classify_origin(o, old),
                                                  o->filter_changes, o->asked});
    return o->base != NULL ? apply_survey(&task, &o->survey, o->e) : 0;
}

/* Whether a row vouches for what is at the path. The row of a secondary copy is
 * only a hint, since another disk may be mounted there. */
static bool has_row(const struct opener *o)
{
    return o->w->previous != NULL && o->r->role == INDEX_MAIN;
}

/* Whether an --adopt was begun here. Its staging shows that this is still the
 * disk for which that option was given. */
static bool is_adoption_begun(const struct opener *o,
                              const struct item_record *base)
{
    return o->w->previous != NULL && !o->w->previous->complete &&
           !base->complete &&
           (base->is_adopted || !plan_was_begun(o->db, base)) &&
           place_exists(o->r->directory, o->r->staging);
}

/* Whether whatever is at the path may be taken for the copy unchecked. A row
 * vouches for its path, but a follow rule must not write into another directory
 * that has replaced the folder. A single file cannot be checked by its mark,
 * since editors drop that. */
static bool is_sure_of(const struct opener *o, const struct item_record *base)
{
    const bool is_folder = base->manifest->is_directory;

    if (!has_row(o) && is_adoption_begun(o, base)) {
        return true;
    }
    if (!has_row(o)) {
        return base->role == INDEX_FURTHER && !is_folder &&
               S_ISREG(o->there.st_mode);
    }
    if (is_folder && base->is_original) {
        return o->r->mode != ITEM_FOLLOW || o->r->is_adopted;
    }
    return !is_folder ||
           (base->complete ? o->r->mode != ITEM_FOLLOW : base->is_adopted);
}

/* Whether the mark on disk names another version than the base does, as when
 * two disks are used in turn, or an older backup was restored. */
static bool is_other_version(const struct opener *o)
{
    static const uint8_t unfinished[XATTR_TAG_VERSION];
    struct xattr_tag found, own;

    item_mark(o->base, &own);
    return o->base->complete && !o->base->is_original &&
           base_read_mark(o->db, o->r, o->dir, &found) &&
           memcmp(found.item, own.item, XATTR_TAG_ITEM) == 0 &&
           memcmp(found.version, own.version, XATTR_TAG_VERSION) != 0 &&
           memcmp(found.version, unfinished, XATTR_TAG_VERSION) != 0 &&
           (!has_row(o) ||
            (o->w->previous->complete && o->base->manifest->is_directory)) &&
           !plan_was_begun(o->db, o->base);
}

static void identify_base(struct opener *o)
{
    struct item_record *found = base_identify(o->db, o->base);

    if (found != NULL) {
        item_base_save(o->db, found);
        add_known(o, o->base);
        o->base = found;
    }
}

/* Start from the stored base, if it still describes what is at the path.
 * Returns 0 with o->base NULL if there is none, or something else is there
 * now. */
static int try_stored_base(struct opener *o, bool is_absent)
{
    struct item_record *previous = o->w->previous;
    uint8_t key[ITEM_COPY_KEY];
    int rv = 0;

    item_copy_key(o->r, key);
    if (previous != NULL && previous->complete) {
        o->base = item_record_copy(previous);
    } else if ((rv = item_base_load(o->db, key, &o->base)) < 0) {
        return rv == P2P_ENOENT
                   ? 0
                   : err_set(o->e, rv, _("cannot read %s"), "profile.db");
    }
    if (o->r->role == INDEX_FURTHER && o->base->complete &&
        (previous == NULL || !previous->complete)) {
        identify_base(o);
    }
    if ((o->r->entry != ITEM_ENTER_COPY && !is_absent) || is_other_version(o) ||
        (!has_row(o) && (is_absent || !may_replace(o, o->base)))) {
        rv = plan_resume(o->db, o->base, o->e);
        if (rv == 0 && is_absent) {
            item_base_drop(o->db, o->base);
        }
    } else {
        o->is_sure = is_sure_of(o, o->base);
        rv = survey(o);
        if (rv != P2P_EOCCUPIED || has_row(o)) {
            return rv;
        }
        rv = 0;
    }
    o->had_base = !item_is_one_version(o->base, o->r);
    add_known(o, o->base);
    o->base = NULL;
    if (previous != NULL) {
        previous->complete = false; /* so that it does not become the base */
    }
    return rv;
}

/* A copy that the user has moved or copied here brings --keep along. */
static void take_over_kept(struct opener *o, struct map *kept)
{
    const struct kept_file *f;
    bool is_archive = false;

    for (size_t i = 0; i < o->known_count; i++) {
        const struct item_record *r = o->known[i];

        if (!place_is_missing(o->db, r->directory, r->file_name, r->staging)) {
            continue;
        }
        if (kept_choice(o->db, r->copy) != KEEP_UNSET &&
            kept_totals(o->db, o->r->copy).files == 0) {
            kept_move(o->db, r->copy, o->r->copy);
        }
        if (o->r->mode == ITEM_FOLLOW && r->role == INDEX_MAIN &&
            !r->is_original &&
            (o->moved == NULL ||
             r->listing.serial > o->moved->listing.serial)) {
            o->moved = r;
        }
    }
    for (size_t at = 0; (f = map_next(kept, &at, NULL, NULL)) != NULL;) {
        is_archive |= !f->leftover.is_set;
    }
    /* The files that stayed here after --no-keep do not bring --keep back. */
    if (kept_end_time(o->db, o->r->copy) != 0 &&
        kept_totals(o->db, o->r->copy).files > 0) {
        is_archive = false;
    }
    if (map_count(kept) > 0 && kept_load(o->db, o->r->copy, kept) == 0) {
        kept_save(o->db, o->r->copy, kept);
        if (is_archive && kept_choice(o->db, o->r->copy) == KEEP_UNSET) {
            kept_set_choice(o->db, o->r->copy, KEEP_ON);
        }
    }
}

/* Add to `found` the kept files of the copy `other` that lie here too. */
static void find_kept(const struct opener *o, const struct item_record *other,
                      struct map *found)
{
    const struct plan_top top = {.fd = o->dir};
    struct map *list = map_new();
    const struct kept_file *f;

    (void)kept_load(o->db, other->copy, list);
    for (size_t at = 0; (f = map_next(list, &at, NULL, NULL)) != NULL;) {
        char *path = mem_join(o->r->file_name, f->path);
        struct storage_stamp now;
        struct stat status;

        if (map_get_text(found, f->path) == NULL &&
            beneath_stat(o->dir, path, &status) == 0) {
            struct planfile here = {.size = (uint64_t)status.st_size};

            memcpy(here.root, f->root, sizeof here.root);
            if (planfile_examine(&top, path, &here, STAMP_PROVEN, &now) ==
                PLANFILE_FITS) {
                kept_add(found, f->path, f->root)->leftover = f->leftover;
            }
        }
        free(path);
    }
    map_free(list, free);
}

/* Returns the list of other copies' kept files that a new copy has too. If
 * there are any, it is the same archive on a new disk. */
static struct map *find_archive(const struct opener *o)
{
    const bool is_new = o->w->previous == NULL && !o->had_base &&
                        kept_choice(o->db, o->r->copy) != KEEP_OFF;
    struct map *found = map_new();

    for (size_t i = 0; is_new && i < o->known_count; i++) {
        find_kept(o, o->known[i], found);
    }
    return found;
}

static int search_base(struct opener *o)
{
    struct map *kept = find_archive(o);
    const struct base_search search = {.db = o->db,
                                       .wanted = o->r,
                                       .dir = o->dir,
                                       .known = o->known,
                                       .known_count = o->known_count,
                                       .kept = kept,
                                       .is_by_author = o->w->is_by_author,
                                       .replaces_any = o->w->is_by_author &&
                                                       o->newer == NULL,
                                       .had_base = o->had_base};
    bool is_ours;
    int rv = base_find(&search, &o->base, &is_ours, o->e);

    if (rv == 0) {
        take_over_kept(o, kept);
    }
    map_free(kept, free);
    if (rv < 0) {
        return rv;
    }
    o->is_found = o->is_sure = true;
    o->r->is_original |= o->r->entry == ITEM_ENTER_WHOLE && !is_ours;
    /* The last run was killed right after the download's final rename. */
    if (is_ours && !o->is_new) {
        o->base->is_adopted = o->r->is_adopted;
    }
    return survey(o);
}

static int find_base(struct opener *o)
{
    const bool is_absent = beneath_stat(o->dir, o->r->file_name, &o->there) < 0;
    int rv = try_stored_base(o, is_absent);

    if (rv == 0 && o->base == NULL) {
        rv = is_absent ? survey(o) : search_base(o);
    }
    if (rv == 0 && o->base != NULL &&
        !(o->r->is_original && o->r->mode == ITEM_FOLLOW)) {
        o->r->is_adopted = o->base->is_adopted ||
                           merged_additions_is_possible(o->db, o->r) ||
                           (o->w->previous == NULL && !o->is_found);
    }
    if (o->w->previous != NULL) {
        o->r->is_shared |= o->w->previous->is_shared;
    }
    o->r->entry = ITEM_ENTER_COPY; /* for the next opening */
    o->w->has_moved = o->is_found;
    return rv;
}

/* ---- Opening ------------------------------------------------------------ */

static int check_name(const char *name, struct err *e)
{
    return layout_is_name(name)
               ? 0
               : err_set(e, P2P_EINVAL, _("this cannot be the name of a file"));
}

/* Derive the copy's key from its name, which is final now. Fails if a row has
 * that key, since a new copy must not take over another version's row. */
static int claim_key(struct opener *o, const char *asked)
{
    struct item_record *r = o->r;

    if (strcmp(r->file_name, asked) != 0) {
        const struct index_key before = item_key(r);

        item_set_key(r);
        kept_move(o->db, before.copy, r->copy);
    }
    return profiledb_get(o->db, PROFILEDB_ITEMS, r->copy, sizeof r->copy, NULL,
                         NULL) == 0
               ? err_set(
                     o->e, P2P_EEXIST,
                     _("%s/%s exists already, and is shared as something else"),
                     r->directory, r->file_name)
               : 0;
}

/* Choose the staging. An earlier one beside the item is used again, unless it
 * was never created and the staging now belongs inside the folder. One inside
 * the folder has moved with it, so its path is derived anew. */
static char *choose_staging(const struct item_record *r,
                            const struct item_record *previous)
{
    const char *before = previous != NULL ? previous->staging : NULL;
    char *path =
        staging_choose(r->directory, r->file_name, r->manifest->is_directory,
                       r->listing.group, r->listing.by, r->name);

    if (before != NULL && strchr(before, '/') == NULL &&
        (strchr(path, '/') == NULL || place_exists(r->directory, before))) {
        mem_set_string(&path, before);
    }
    return path;
}

static int open_directory(struct opener *o)
{
    struct item_record *r = o->r;
    const struct item_record *previous = o->w->previous;
    char *asked = mem_strdup(r->file_name);
    /* The item's own name needs no check here, since it can be escaped. */
    int rv = strcmp(asked, naming_usual(r->manifest)) == 0
                 ? 0
                 : check_name(asked, o->e);

    if (rv == 0 && o->is_new) {
        char *disk = r->manifest->is_directory
                         ? staging_parent(r->directory, asked)
                         : mem_strdup(r->directory);

        layout_unref(r->layout);
        r->layout = NULL;
        rv = naming_choose_in(r->manifest, disk, r->is_original ? NULL : asked,
                              &r->layout, o->e);
        free(disk);
    }
    rv = rv == 0 && previous == NULL
             ? storage_make_directory(r->directory, o->e)
             : rv;
    o->dir = rv < 0 ? -1 : open(r->directory, O_PATH | O_DIRECTORY | O_CLOEXEC);
    if (rv == 0 && o->dir < 0) {
        rv = err_set_errno(o->e, errno, _("cannot open %s"), r->directory);
    }
    if (rv == 0 && previous == NULL) {
        base_choose_names(r, o->dir, asked);
        rv = claim_key(o, asked);
    }
    rv = rv == 0 ? check_name(r->file_name, o->e) : rv;
    free(r->staging);
    r->staging = choose_staging(r, previous);
    free(asked);
    return rv;
}

static bool has_staging(const struct storage *s, int dir)
{
    struct stat status;

    return beneath_stat(dir, s->part, &status) == 0 &&
           (s->m->is_directory
                ? S_ISDIR(status.st_mode)
                : S_ISREG(status.st_mode) && status.st_nlink == 1);
}

/* Whether `revert --local` has put the files of another version at the path. */
static bool is_reverted(const struct opener *o)
{
    return o->r->mode == ITEM_FOLLOW && o->base->complete &&
           plan_was_begun(o->db, o->base);
}

static struct storage *make_storage(struct opener *o)
{
    const struct item_record *r = o->r;
    struct storage *s = storage_new(ITEM_SITE(r));
    const struct storage_update u = {
        .db = o->db,
        .wanted = item_record_copy(r),
        .base = o->base,
        .is_sure = o->is_sure,
        /* A row that replaces an earlier one is stored only after the staging
         * is set up, so always flush. */
        .changes = o->w->previous != NULL ? UINT64_MAX : 0};

    s->ops = &storage_update_ops;
    s->update = mem_dup(&u, sizeof u);
    s->has_base = o->base != NULL;
    s->is_update =
        s->has_base && (!item_is_one_version(o->base, r) || is_reverted(o));
    /* A repair must not clone, or the new file would share the bad extents. */
    s->may_clone = r->mode < ITEM_REPAIR;
    item_mark(r, &s->mark);
    s->was_begun = has_staging(s, o->dir);
    s->chosen = bitfield_new((uint32_t)r->manifest->file_count);
    s->placed = bitfield_new((uint32_t)r->manifest->file_count);
    s->skipped = bitfield_new(r->manifest->piece_count);
    s->stamps = mem_calloc(r->manifest->file_count + 1, sizeof *s->stamps);
    s->wanted_bytes = 0;
    if (s->has_base) {
        storage_update_take(s, &o->survey);
    }
    /* The program that wrote the files that we found may not have synced
     * them. */
    if (o->is_found) {
        bitfield_copy(s->dirty, s->placed);
    }
    for (uint32_t i = 0; i < r->manifest->file_count; i++) {
        if (choice_has(s->has_base ? o->survey.missing : r->chosen, i)) {
            (void)bitfield_set(s->chosen, i);
            s->wanted_bytes += s->m->files[i].size;
        } else {
            choice_put_pieces(&s->m->files[i], s->skipped, true);
        }
    }
    choice_add(s->chosen, s->placed);
    return s;
}

/* List the copies that may be sources, in order of preference. A copy of
 * another version that the user has stopped is left out, so that it supplies
 * nothing that was not asked for. */
static void find_sources(const struct opener *o, struct storage *s)
{
    const struct item_record **copies =
        mem_calloc(o->known_count + 2, sizeof(const struct item_record *));
    size_t count = 0;

    for (size_t i = 0; i < o->known_count; i++) {
        if (item_is_one_version(o->known[i], o->r)) {
            copies[count++] = o->known[i];
        }
    }
    if (o->base != NULL) {
        copies[count++] = o->base;
    }
    for (size_t i = 0; i < o->known_count; i++) {
        const struct item_record *r = o->known[i];

        if (!item_is_one_version(r, o->r) && (!r->is_paused || r->is_retired)) {
            copies[count++] = r;
        }
    }
    /* The repair of an old backup may also use a newer copy. */
    if (o->newer != NULL && o->r->mode == ITEM_REPAIR) {
        copies[count++] = o->newer;
    }
    sources_find(s, o->dir, o->db, o->r, o->w, o->base, copies, count);
    free(copies);
}

static void keep_version(const struct opener *o, const struct item_record *old)
{
    const struct signed_manifest new = {&o->r->listing, o->r->manifest};

    if (old != NULL && old->listing.serial < new.listing->serial) {
        const bool keeps = o->r->role == INDEX_MAIN &&
                           kept_choice(o->db, o->r->copy) == KEEP_ON;

        masschange_judge(o->db, old->manifest, new,
                         keeps ? MASS_ARCHIVED : MASS_RECEIVED, NULL);
        masschange_count_file(o->db, old->manifest, new);
        versions_add(
            o->db, (struct signed_manifest){&old->listing, old->manifest}, new);
    }
}

static struct mass_loss measure_loss(const struct manifest *good,
                                     const struct manifest *m)
{
    const struct diff_counts counts = masschange_count(good, m, NULL);

    return masschange_loss(&counts);
}

/* If this computer has published a mass change, record whether this update of
 * the original `old` undoes it. */
static void note_undoing(const struct opener *o, const struct item_record *old)
{
    const struct listing *item = &old->listing;
    struct manifest *good = NULL;
    struct mass_loss here = {0};
    uint8_t hash[MANIFEST_HASH];

    if (provenance_get_damage(o->db, item, hash) != PROVENANCE_DAMAGED) {
        return;
    }
    if (versions_load(o->db, item, hash, old->manifest, &good, NULL) == 0) {
        here = measure_loss(good, old->manifest);
    }
    if (!masschange_is_most(here)) {
        provenance_set_damage(o->db, item, PROVENANCE_NO_DAMAGE, NULL);
    } else if (2 * measure_loss(good, o->r->manifest).lost < here.lost) {
        provenance_set_damage(o->db, item, PROVENANCE_UNDONE, NULL);
    }
    manifest_free(good);
}

/* Add the earlier versions to the history, before their rows and bases are
 * dropped. */
static void keep_versions(const struct opener *o)
{
    const struct item_record *old =
        o->w->previous != NULL ? o->w->previous : o->base;

    if (o->r->is_original && old != NULL) {
        note_undoing(o, old);
    }
    keep_version(o, o->w->previous);
    keep_version(o, o->base);
    for (size_t i = 0; i < o->known_count; i++) {
        keep_version(o, o->known[i]);
    }
}

int storage_update_open(struct profiledb *db, struct item_record *r,
                        struct filejob_wish *w, struct storage **out,
                        struct err *e)
{
    struct opener o = {.db = db,
                       .r = r,
                       .w = w,
                       .e = e,
                       .filter_changes = selection_copy(r->filter),
                       .asked = choice_copy(r->chosen)};
    int rv;

    o.is_new = w->previous == NULL || !item_is_one_version(w->previous, r);
    rv = open_directory(&o);
    if (rv == 0) {
        load_known(&o);
        rv = find_base(&o);
    }
    if (rv == 0 && r->chosen != NULL && o.base != NULL) {
        choice_add(r->chosen, o.survey.added);
    }
    if (rv == 0 && w->asked != NULL && o.base != NULL) {
        drop_deleted(r, o.survey.missing, w->asked);
    }
    if (rv == 0) {
        keep_versions(&o);
        *out = make_storage(&o);
        find_sources(&o, *out);
    } else {
        item_record_free(o.base);
    }
    while (o.known_count > 0) {
        item_record_free(o.known[--o.known_count]);
    }
    free(o.known);
    selection_clear(&o.filter_changes);
    bitfield_free(o.asked);
    item_record_free(o.newer);
    apply_result_free(&o.survey);
    fd_close(o.dir);
    return rv;
}

uint64_t storage_update_dropped_bytes(const struct storage *s)
{
    const struct item_record *old = s->is_update ? s->update->base : NULL;
    uint64_t bytes = 0;
    struct diff *d = old != NULL ? diff_new(old->manifest, s->m) : NULL;

    for (size_t i = 0; old != NULL && i < old->manifest->file_count; i++) {
        if (d->old_files[i].content == DIFF_NONE &&
            choice_has(old->chosen, i)) {
            bytes += old->manifest->files[i].size;
        }
    }
    diff_free(d);
    return bytes;
}

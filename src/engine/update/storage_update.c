/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/update/storage_update.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "engine/disk/attributes.h"
#include "engine/disk/beneath.h"
#include "engine/disk/filecache.h"
#include "engine/disk/layout.h"
#include "engine/disk/naming.h"
#include "engine/disk/staging.h"
#include "engine/store/choice.h"
#include "engine/store/filejob.h"
#include "engine/store/item.h"
#include "engine/store/item_base.h"
#include "engine/store/storage.h"
#include "engine/store/storage_files.h"
#include "engine/store/storage_room.h"
#include "engine/update/apply.h"
#include "engine/update/base.h"
#include "engine/update/diff.h"
#include "engine/update/leftovers.h"
#include "engine/update/plan.h"
#include "engine/update/sources.h"
#include "util/bitfield.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/mem.h"
#include "wire/manifest.h"

struct storage_update {
    struct profiledb *db;
    struct item_record *wanted, *base; /* the latter: NULL for nothing */
    char *notice;                      /* these two under the storage's lock */
    unsigned trashed;
    bool is_sure; /* as in struct apply_task */
    bool is_done;
};

/* One opening. */
struct opener {
    struct profiledb *db;
    struct item_record *r;
    struct filejob_wish *w;
    struct err *e;
    int dir;
    struct stat there;          /* what has its name */
    bool is_new;                /* no row was about this version */
    struct item_record **known; /* the item's other copies */
    size_t known_count;
    bool has_main; /* one of them has a row, and is at its place */
    struct item_record *base;
    bool knows_newer;
    bool is_found, is_sure; /* of the base */
    struct apply_result survey;
};

/* ---- The choice --------------------------------------------------------- */

/* Was all wanted in the nearest directory above `path` that `old` has? */
static bool is_in_choice(const struct manifest *old,
                         const struct bitfield *wanted, const char *path)
{
    for (size_t length = strlen(path); length-- > 0;) {
        size_t first, count = path[length] == '/'
                                  ? choice_find(old, path, length, &first)
                                  : 0;

        if (count > 0) {
            return bitfield_count_range(wanted, (uint32_t)first,
                                        (uint32_t)(first + count)) == count;
        }
    }
    return false;
}

static bool was_wanted(const struct bitfield *wanted, uint32_t file)
{
    return file != DIFF_NONE && bitfield_test(wanted, file);
}

/* Choices add up, as they do for one version. */
static void inherit_choice(struct item_record *r, const struct item_record *old)
{
    const struct bitfield *wanted = old->chosen;
    struct diff *d;

    if (wanted == NULL || bitfield_is_full(wanted) ||
        !r->manifest->is_directory) {
        bitfield_free(r->chosen);
        r->chosen = NULL;
        return;
    }
    if (r->chosen == NULL) {
        r->chosen = bitfield_new((uint32_t)r->manifest->file_count);
    }
    d = diff_new(old->manifest, r->manifest);
    for (uint32_t i = 0; i < r->manifest->file_count; i++) {
        const struct diff_file *f = &d->new_files[i];

        if (was_wanted(wanted, f->at_path) || was_wanted(wanted, f->content) ||
            is_in_choice(old->manifest, wanted, r->manifest->files[i].path)) {
            (void)bitfield_set(r->chosen, i);
        }
    }
    diff_free(d);
}

/* Files that the user has deleted, and does not ask for now, leave the choice.
 */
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

/* ---- What the storage asks for ------------------------------------------ */

static void take_result(struct storage *s, const struct apply_result *result)
{
    struct storage_update *u = s->update;

    pthread_mutex_lock(&s->lock);
    for (uint32_t i = 0; i < s->m->file_count; i++) {
        if (bitfield_test(result->in_place, i)) {
            s->stamps[i] = result->stamps[i];
            (void)bitfield_set(s->placed, i);
        } else if (u->is_done || bitfield_test(s->placed, i)) {
            s->stamps[i] =
                u->is_done ? result->stamps[i] : (struct storage_stamp){0};
            bitfield_clear(s->placed, i);
        }
    }
    if (result->notice != NULL) {
        mem_set_string(&u->notice, result->notice);
    }
    u->trashed += result->trashed;
    pthread_mutex_unlock(&s->lock);
}

static int stage(struct storage *s, int dir,
                 const struct item_record *overtaken, struct err *e)
{
    struct storage_update *u = s->update;
    struct bitfield *needed = choice_copy(s->chosen);
    bool is_needed;
    int rv;

    bitfield_subtract(needed, s->placed);
    is_needed = bitfield_count(needed) > 0 || !s->has_base;
    u->trashed += leftovers_clear(u->db, u->wanted, dir, overtaken,
                                  is_needed ? needed : NULL);
    bitfield_free(needed);
    if (!is_needed) {
        return 0;
    }
    rv = storage_stage(s, dir, e);
    if (rv == 0 && s->has_base &&
        (s->m->is_directory || access(s->path, F_OK) == 0)) {
        attributes_make_private(dir, s->part); /* the copy may be */
    }
    return rv == 0 ? storage_check_size(s, dir, e) : rv;
}

static int apply_to_base(struct storage *s, struct err *e)
{
    struct storage_update *u = s->update;
    const struct apply_task task = {u->db, u->base, u->wanted, u->is_sure};
    struct storage_stamp *built = storage_expected(s);
    struct apply_result result = {0};
    int rv;

    for (size_t i = 0; i < s->m->file_count; i++) {
        if (!storage_is_pending(s, i)) {
            built[i] = (struct storage_stamp){0};
        }
    }
    filecache_forget(s); /* open for writing */
    rv = apply_update(&task, built, &result, e);
    if (rv == 0) {
        u->is_done = bitfield_count(result.missing) == 0;
        take_result(s, &result);
    }
    filecache_forget(s);
    apply_result_free(&result);
    free(built);
    return rv;
}

static int apply(struct storage *s, struct err *e)
{
    struct storage_update *u = s->update;
    struct stat status;

    if (u->base == NULL && bitfield_is_full(s->chosen)) {
        return 1;
    }
    if (u->base == NULL && lstat(s->path, &status) == 0) {
        return err_set(e, P2P_EEXIST, _("%s exists already"), s->path);
    }
    if (u->base == NULL) { /* the plan commits it */
        u->base = base_empty(u->wanted);
        item_base_save(u->db, u->base);
    }
    return apply_to_base(s, e);
}

static int rescue(struct storage *s, const char *path)
{
    int rv = leftovers_rescue(s->update->db, s->update->wanted, path);

    pthread_mutex_lock(&s->lock);
    s->update->trashed += rv == 0;
    pthread_mutex_unlock(&s->lock);
    return rv;
}

static void free_update(struct storage *s)
{
    item_record_free(s->update->wanted);
    item_record_free(s->update->base);
    free(s->update->notice);
    free(s->update);
}

bool storage_update_is_done(const struct storage *s)
{
    return s->update == NULL || s->update->is_done ||
           (storage_is_complete(s) && s->update->base == NULL);
}

bool storage_update_has_base(const struct storage *s)
{
    return s->update != NULL && s->update->base != NULL;
}

char *storage_update_take_notice(struct storage *s)
{
    struct storage_update *u = s->update;
    char *notice, *both;
    unsigned trashed;

    if (u == NULL) {
        return NULL;
    }
    pthread_mutex_lock(&s->lock);
    notice = u->notice;
    trashed = u->trashed;
    u->notice = NULL;
    u->trashed = 0;
    pthread_mutex_unlock(&s->lock);
    if (trashed > 0) {
        char *text =
            mem_printf(ngettext("%u file in %s/%s that may be yours went to "
                                "the trash; 'restore' it to another place",
                                "%u files in %s/%s that may be yours went to "
                                "the trash; 'restore' them to another place",
                                trashed),
                       trashed, s->directory, s->part);

        both = notice != NULL ? mem_printf("%s; %s", notice, text)
                              : mem_strdup(text);
        free(text);
        free(notice);
        notice = both;
    }
    return notice;
}

/* ---- The base ----------------------------------------------------------- */

/* Only its author's later version changes a copy. */
static bool may_replace(const struct opener *o, const struct item_record *old)
{
    return item_is_one_version(old, o->r) ||
           (o->w->is_by_author && old->listing.serial < o->r->listing.serial);
}

static void add_known(void *opener, struct item_record *r)
{
    struct opener *o = opener;

    if (!may_replace(o, r)) {
        o->knows_newer = true;
        item_record_free(r);
        return;
    }
    o->known =
        mem_resize(o->known, o->known_count + 1, sizeof(struct item_record *));
    o->known[o->known_count++] = r;
}

/* Leaves those in w->others whose place is missing. */
static void load_known(struct opener *o)
{
    size_t missing = 0;

    for (size_t i = 0; i < o->w->other_count; i++) {
        struct item_record *r;

        if (item_load(o->db, o->w->others[i], &r, NULL) < 0) {
            continue;
        }
        if (!r->is_original && place_look(o->db, r->directory, r->file_name,
                                          r->staging, NULL) == PLACE_MISSING) {
            memmove(o->w->others[missing++], o->w->others[i], MANIFEST_HASH);
        } else {
            o->has_main |= !r->is_original && !r->is_further;
        }
        add_known(o, r);
    }
    o->w->other_count = missing;
    item_base_each(o->db, o->r, add_known, o);
}

static int survey(struct opener *o)
{
    const struct item_record *previous = o->w->previous;
    const struct item_record *old = previous != NULL ? previous : o->base;
    const struct apply_task task = {o->db, o->base, o->r, o->is_sure};

    if (old != NULL && !item_is_one_version(old, o->r) &&
        (old == previous || old->complete)) {
        inherit_choice(o->r, old);
    }
    return o->base != NULL ? apply_survey(&task, &o->survey, o->e) : 0;
}

/* A row vouches for its place, and so does a further copy; but `follow` enters
 * no directory that has taken the place of a folder. */
static bool is_sure_of(const struct opener *o, const struct item_record *base)
{
    const bool is_folder = base->manifest->is_directory;

    if (o->w->previous == NULL) {
        return base->is_further && is_folder == S_ISDIR(o->there.st_mode);
    }
    return !is_folder ||
           (base->complete ? o->r->mode != ITEM_FOLLOW : base->is_adopted);
}

/* 0 also when it has none, or something else lies there now. */
static int try_stored_base(struct opener *o, bool is_absent)
{
    const struct item_record *previous = o->w->previous;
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
    if (previous == NULL && (is_absent || o->r->entry != ITEM_ENTER_COPY ||
                             !may_replace(o, o->base))) {
        rv = plan_resume(o->db, o->base, o->e);
        if (rv == 0 && is_absent) {
            item_base_drop(o->db, o->base);
        }
    } else {
        o->is_sure = is_sure_of(o, o->base);
        rv = survey(o);
        if (rv != P2P_EOCCUPIED || previous != NULL) {
            return rv;
        }
        rv = 0;
    }
    add_known(o, o->base);
    o->base = NULL;
    return rv;
}

static int search_base(struct opener *o)
{
    const struct base_search search = {
        o->db,    o->r,           o->dir,
        o->known, o->known_count, o->w->is_by_author && !o->knows_newer};
    bool is_ours;
    int rv = base_find(&search, &o->base, &is_ours, o->e);

    if (rv < 0) {
        return rv;
    }
    o->is_found = o->is_sure = true;
    o->r->is_original |= o->r->entry == ITEM_ENTER_WHOLE && !is_ours;
    if (is_ours && !o->is_new) { /* a kill came right after the rename */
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
    if (rv == 0 && o->base != NULL) {
        o->r->is_adopted = o->base->is_adopted;
        o->r->is_further |= o->w->previous == NULL && o->has_main;
    }
    if (!o->is_found || o->r->is_further) {
        o->w->other_count = 0; /* none has moved here */
    }
    return rv;
}

/* ---- Opening ------------------------------------------------------------ */

static int open_directory(struct opener *o)
{
    struct item_record *r = o->r;
    const struct item_record *previous = o->w->previous;
    char *asked = mem_strdup(r->file_name);
    int rv =
        layout_is_name(asked)
            ? 0
            : err_set(o->e, P2P_EINVAL, _("this cannot be the name of a file"));

    if (rv == 0 && o->is_new) {
        layout_unref(r->layout);
        r->layout = NULL;
        rv = naming_choose_in(r->manifest, r->directory, asked, &r->layout,
                              o->e);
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
    }
    free(r->staging);
    r->staging = previous != NULL && previous->staging != NULL
                     ? mem_strdup(previous->staging)
                     : staging_name(r->file_name, r->listing.group, r->name);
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

static struct storage *make_storage(struct opener *o)
{
    static const struct storage_ops ops = {stage, apply, rescue, free_update};
    const struct item_record *r = o->r;
    struct storage *s = storage_new(ITEM_SITE(r));
    const struct storage_update u = {.db = o->db,
                                     .wanted = item_record_copy(r),
                                     .base = o->base,
                                     .is_sure = o->is_sure};

    s->ops = &ops;
    s->update = mem_dup(&u, sizeof u);
    s->has_base = o->base != NULL;
    s->is_update = s->has_base && !item_is_one_version(o->base, r);
    s->may_clone = r->mode < ITEM_REPAIR; /* or it shares the bad extents */
    item_mark(r, &s->mark);
    s->was_begun = has_staging(s, o->dir);
    s->chosen = bitfield_new((uint32_t)r->manifest->file_count);
    s->placed = bitfield_new((uint32_t)r->manifest->file_count);
    s->skipped = bitfield_new(r->manifest->piece_count);
    s->stamps = mem_calloc(r->manifest->file_count + 1, sizeof *s->stamps);
    s->wanted_bytes = 0;
    if (s->has_base) {
        take_result(s, &o->survey);
    }
    if (o->is_found) { /* whoever made them may not have synced */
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

/* What the user has stopped gives nothing that he has not asked for. */
static void find_sources(const struct opener *o, struct storage *s)
{
    const struct item_record **copies =
        mem_calloc(o->known_count + 1, sizeof(const struct item_record *));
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

        if (!item_is_one_version(r, o->r) &&
            (r->wish == ITEM_RUN || r->is_withdrawn)) {
            copies[count++] = r;
        }
    }
    sources_find(s, o->dir, copies, count);
    free(copies);
}

int storage_update_open(struct profiledb *db, struct item_record *r,
                        struct filejob_wish *w, struct storage **out,
                        struct err *e)
{
    struct opener o = {.db = db, .r = r, .w = w, .e = e};
    int rv;

    o.is_new = w->previous == NULL || !item_is_one_version(w->previous, r);
    rv = open_directory(&o);
    if (rv == 0) {
        load_known(&o);
        rv = find_base(&o);
    }
    if (rv == 0 && w->asked != NULL && o.base != NULL) {
        drop_deleted(r, o.survey.missing, w->asked);
    }
    if (rv == 0) {
        *out = make_storage(&o);
        find_sources(&o, *out);
    } else {
        item_record_free(o.base);
    }
    while (o.known_count > 0) {
        item_record_free(o.known[--o.known_count]);
    }
    free(o.known);
    apply_result_free(&o.survey);
    fd_close(o.dir);
    return rv;
}

/* ---- A further copy ----------------------------------------------------- */

/* 1, 0 when its source lacks it, or a code. */
static int copy_piece(struct storage *s, uint32_t piece, uint8_t (*leaves)[32],
                      struct err *e)
{
    uint64_t offset;
    uint32_t length;
    const struct manifest_file *f =
        manifest_piece(s->m, piece, &offset, &length);
    struct bitfield *blocks = bitfield_new((length - 1) / MANIFEST_BLOCK + 1);
    int rv = storage_has_source(s, (size_t)(f - s->m->files))
                 ? storage_reuse_piece(s, piece, leaves, false, blocks, e)
                 : 0;

    rv = rv < 0 ? rv : bitfield_is_full(blocks);
    bitfield_free(blocks);
    return rv;
}

static int copy_pieces(struct storage *s, const atomic_bool *is_cancelled,
                       struct err *e)
{
    uint8_t(*leaves)[32] =
        mem_calloc(s->m->piece_length / MANIFEST_BLOCK, sizeof *leaves);
    int rv = 1;

    for (uint32_t i = bitfield_next_clear(s->skipped, 0);
         i != BITFIELD_NONE && rv > 0;
         i = bitfield_next_clear(s->skipped, i + 1)) {
        rv = atomic_load(is_cancelled)
                 ? err_set(e, P2P_ECANCELED, "%s", _(err_text(P2P_ECANCELED)))
                 : copy_piece(s, i, leaves, e);
    }
    free(leaves);
    return rv != 0
               ? rv
               : err_set(e, P2P_EVERIFY,
                         _("%s is no longer what was published; 'verify' it"),
                         s->update->wanted->name);
}

/* False when a file that the user has changed stays. */
static bool store_copy(struct profiledb *db, struct item_record *r,
                       struct storage *s)
{
    bool is_whole = true;

    r->complete = true;
    mem_set_string(&r->staging, NULL);
    r->stamps = storage_expected(s);
    r->good = bitfield_new(s->m->piece_count);
    for (uint32_t i = 0; i < s->m->file_count; i++) {
        choice_put_pieces(&s->m->files[i], r->good,
                          bitfield_test(s->placed, i));
        is_whole &= bitfield_test(s->placed, i) || !choice_has(r->chosen, i);
    }
    if (!r->is_original) {
        item_base_save(db, r);
    }
    plan_save_done(db, r, NULL);
    return is_whole;
}

int storage_update_copy(struct profiledb *db, struct item_record *r,
                        struct filejob_wish *w, const atomic_bool *is_cancelled,
                        struct storage **out, struct err *e)
{
    int rv = storage_update_open(db, r, w, out, e);
    struct storage *s = *out;

    rv = rv == 0 ? storage_begin(s, NULL, e) : rv;
    if (rv < 0) {
        return rv;
    }
    rv = copy_pieces(s, is_cancelled, e);
    rv = rv < 0 ? rv : storage_finish(s, e);
    if (rv == 0 && !storage_update_is_done(s)) {
        rv = err_set(e, P2P_EVERIFY, _("%s has changed on disk"), s->path);
    }
    if (rv < 0) {
        int dir = storage_open_directory(s, NULL);

        filecache_forget(s);
        if (plan_resume(db, r, NULL) == 0) { /* else it needs the staging */
            (void)leftovers_clear(db, r, dir, NULL, NULL);
        }
        fd_close(dir);
        return rv;
    }
    return store_copy(db, r, s) || s->is_update
               ? 0
               : err_set(
                     e, P2P_EEXIST,
                     _("%s has changed on disk; --adopt brings it back, and "
                       "keeps your version beside it"),
                     s->path);
}

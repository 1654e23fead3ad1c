/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/update/revert.h"

#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "engine/local/disk/beneath.h"
#include "engine/local/disk/filecache.h"
#include "engine/local/disk/guard.h"
#include "engine/local/disk/sidecar.h"
#include "engine/local/disk/staging.h"
#include "engine/local/scan/hash_reuse.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/item.h"
#include "engine/local/store/place.h"
#include "engine/local/store/storage.h"
#include "engine/local/store/storage_room.h"
#include "engine/local/update/apply.h"
#include "engine/local/update/base.h"
#include "engine/local/update/checkout.h"
#include "engine/local/update/leftovers.h"
#include "engine/local/update/plan.h"
#include "engine/local/update/planfile.h"
#include "engine/local/update/storage_update.h"
#include "engine/local/update/storage_update_internal.h"
#include "engine/local/trash/trash.h"
#include "engine/local/update/versionfiles.h"
#include "util/bitfield.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "wire/manifest.h"

enum {
    RESERVE = 256 << 20, /* bytes that copies from the trash leave free */
    FILE_SLACK = 4096,   /* a file takes whole blocks */
};

static struct storage *open_storage(const struct apply_task *t,
                                    const struct apply_result *survey)
{
    struct storage *s = storage_new(ITEM_SITE(t->new));
    const struct storage_update u = {.db = t->db,
                                     .wanted = item_record_copy(t->new),
                                     .base = item_record_copy(t->old),
                                     .is_sure = true,
                                     .omitted = t->omitted,
                                     .spared = t->spared};

    s->ops = &storage_update_ops;
    s->update = mem_dup(&u, sizeof u);
    s->has_base = s->may_clone = true;
    s->chosen = choice_copy(survey->missing);
    s->placed = bitfield_new((uint32_t)s->m->file_count);
    s->stamps = mem_calloc(s->m->file_count + 1, sizeof *s->stamps);
    s->sources = mem_calloc(s->m->file_count + 1, sizeof *s->sources);
    s->wanted_bytes = choice_tally(NULL, s->m, s->chosen, NULL, false).bytes;
    storage_update_take(s, survey);
    choice_add(s->chosen, s->placed);
    return s;
}

/* Unlock the staging explicitly, since a swarm that is stopping may still have
 * a reference to the storage. */
static void release(struct storage *s)
{
    staging_unlock(s->staging_lock);
    s->staging_lock = NULL;
    storage_unref(s);
}

/* Set in `out` the pieces of `to` that correspond to the pieces of `from` in
 * `have`. An incomplete file counts only if both versions have the same piece
 * length (`is_cut_alike`). */
static void copy_pieces(const struct manifest_file *from,
                        const struct bitfield *have,
                        const struct manifest_file *to, struct bitfield *out,
                        bool is_cut_alike)
{
    choice_put_pieces(to, out, choice_is_whole(from, have));
    for (uint32_t n = 0; is_cut_alike && n < from->piece_count; n++) {
        if (bitfield_test(have, from->first_piece + n)) {
            (void)bitfield_set(out, to->first_piece + n);
        }
    }
}

static void end_loan(struct revert_loan *l)
{
    if (l->storage != NULL) {
        filecache_forget(l->storage); /* close its writable descriptors */
    }
    storage_unref(l->storage);
    manifest_free(l->source);
    bitfield_free(l->arrived);
    free(l->targets);
    *l = (struct revert_loan){0};
}

/* End the loan, and mark the fetched pieces as staged. Each content is fetched
 * only once, so a complete file also becomes a source for others with the same
 * content. */
static void take_arrivals(struct revert *r, struct versionfiles *files)
{
    const struct revert_loan *l = &r->loan;

    for (size_t k = 0; l->source != NULL && k < l->source->file_count; k++) {
        const struct manifest *m = r->storage->m;
        const struct manifest_file *f = &l->source->files[k];
        const char *path = l->storage->aliases[k];

        if (path != NULL) {
            copy_pieces(f, l->arrived, &m->files[l->targets[k]], r->staged,
                        m->piece_length == l->source->piece_length);
        }
        if (path != NULL && choice_is_whole(f, l->arrived)) {
            versionfiles_add(files, f->root,
                             (struct versionfile){r->storage->directory, path});
        }
    }
    end_loan(&r->loan);
}

static void find_staged(struct revert *r, const struct checkout *k)
{
    struct storage *s = r->storage;
    uint8_t(*leaves)[32] =
        mem_calloc(s->m->piece_length / MANIFEST_BLOCK, sizeof *leaves);

    s->is_cancelled = k->is_canceled;
    for (uint32_t i = 0; i < s->m->file_count; i++) {
        const struct manifest_file *f = &s->m->files[i];

        for (uint32_t n = 0; storage_is_pending(s, i) && n < f->piece_count;
             n++) {
            bool fits;

            if (storage_hash_piece(s, f->first_piece + n, leaves, &fits,
                                   NULL) == 0 &&
                fits) {
                (void)bitfield_set(r->staged, f->first_piece + n);
            }
        }
    }
    s->is_cancelled = NULL; /* a swarm's reference may outlive the flag */
    free(leaves);
}

/* Make `s` the revert's storage. Pieces from an earlier revert_open() stay
 * verified, unless the staging has vanished since. */
static int stage(struct revert *r, struct checkout *k, struct storage *s,
                 struct err *e)
{
    const bool is_first = r->storage == NULL;
    const int rv = storage_begin(s, NULL, e);

    if (!is_first) {
        filecache_forget(r->storage); /* close its writable descriptors */
        release(r->storage);
    }
    r->storage = s;
    if (is_first || !s->was_begun) {
        bitfield_free(r->staged);
        r->staged = bitfield_new(s->m->piece_count);
    }
    if (rv == 0 && is_first && s->was_begun) {
        find_staged(r, k);
    }
    for (uint32_t i = 0; i < s->m->file_count; i++) {
        if (storage_is_pending(s, i) && s->m->files[i].size > 0 &&
            !choice_is_whole(&s->m->files[i], r->staged)) {
            (void)bitfield_set(k->missing, i);
        }
    }
    return rv;
}

char *revert_choose_staging(const struct item_record *r)
{
    return staging_choose(r->directory, r->file_name, r->manifest->is_directory,
                          r->listing.group, r->listing.by, r->name);
}

/* Finish any interrupted plan, and forget the steps of earlier runs: those of a
 * killed run may refer to a record that has been replaced since. */
static int prepare(const struct apply_task *t, const char *path, struct err *e)
{
    int rv = place_check_mounted(t->db, path, e);

    rv = rv < 0 ? rv : storage_make_directory(t->new->directory, e);
    rv = rv < 0 ? rv : plan_resume(t->db, t->old, e);
    if (rv == 0) {
        plan_save_done(t->db, t->old, NULL);
    }
    return rv;
}

/* The whole folder is published after a revert, which would include any damage
 * to the files that were not reverted. */
int revert_check_unchosen(const struct item_record *old,
                          const struct map *spared, struct err *e)
{
    const struct plan_top top = {
        .fd = open(old->directory, O_PATH | O_DIRECTORY | O_CLOEXEC),
        .has_ctimes = guard_works(old->directory)};
    const struct manifest *m = old->manifest;
    struct storage_stamp now;
    int rv = 0;

    for (size_t i = 0; i < m->file_count && rv == 0; i++) {
        struct planfile f = planfile_describe(old, old->file_name, i);

        if (old->stamps != NULL &&
            (old->good == NULL || choice_is_whole(&m->files[i], old->good))) {
            f.stamp = old->stamps[i];
        }
        if (!choice_has(old->chosen, i) &&
            map_get_text(spared, f.path) == NULL &&
            planfile_examine(&top, f.path, &f, STAMP_ASSUMED, &now) !=
                PLANFILE_FITS) {
            char *name =
                choice_shown(&m->files[i], 0, strlen(m->files[i].path));

            rv = err_set(e, P2P_EINVAL,
                         _("this would publish that %s is changed or gone; "
                           "name it with --only too, publish first, or use "
                           "'get --version'"),
                         name);
            free(name);
        }
        planfile_close(&f);
    }
    fd_close(top.fd);
    return rv;
}

bool revert_has_vanished(const struct item_record *old)
{
    const int dir = open(old->directory, O_PATH | O_DIRECTORY | O_CLOEXEC);
    struct beneath_cache cache = {0};
    struct stat status;
    const bool is_there = beneath_stat(dir, old->file_name, &status) == 0;
    size_t vanished = 0;

    for (size_t i = 0; is_there && i < old->manifest->file_count; i++) {
        const struct planfile f = planfile_describe(old, old->file_name, i);

        vanished += beneath_stat_next(&cache, dir, f.path, &status) < 0;
        planfile_close(&f);
    }
    beneath_cache_close(&cache);
    fd_close(dir);
    return vanished > HASH_REUSE_VANISHED_MIN &&
           vanished > old->manifest->file_count / 2;
}

int revert_open(struct revert *r, struct checkout *k,
                const struct item_record *old, const struct map *spared,
                struct err *e)
{
    struct item_record *new = k->record;
    struct item_record *empty = old == NULL ? base_empty(new) : NULL;
    const struct apply_task task = {
        k->db, old != NULL ? old : empty, new, true, NULL, spared, NULL};
    char *path = mem_join(new->directory, new->file_name);
    struct apply_result survey = {0};
    struct stat status;
    int rv = prepare(&task, path, e);

    take_arrivals(r, k->files);
    if (new->staging == NULL) {
        new->staging = revert_choose_staging(new);
    }
    k->missing = bitfield_new((uint32_t) new->manifest->file_count);
    rv = rv < 0 ? rv : apply_survey(&task, &survey, e);
    if (rv == 0 && old == NULL && lstat(path, &status) == 0 &&
        bitfield_count(survey.missing) > 0) {
        rv = err_set(e, P2P_EEXIST, _("%s exists already"), path);
    }
    rv = rv < 0 ? rv : stage(r, k, open_storage(&task, &survey), e);
    apply_result_free(&survey);
    item_record_free(empty);
    free(path);
    return rv;
}

void revert_lend(struct revert *r, const struct manifest *source,
                 const struct bitfield *files, const uint32_t *targets)
{
    const struct storage *own = r->storage;
    struct storage *s = storage_new(&(struct storage_site){
        source, NULL, own->directory, own->name, own->part});
    const struct storage_update u = {
        .db = own->update->db, .wanted = item_record_copy(own->update->wanted)};

    r->loan = (struct revert_loan){
        manifest_ref(source), s, bitfield_new(source->piece_count),
        mem_dup(targets, source->file_count * sizeof *targets)};
    s->ops = &storage_update_ops; /* to rescue what the user writes there */
    s->update = mem_dup(&u, sizeof u);
    s->is_scratch = s->has_base = true;
    s->aliases = mem_calloc(source->file_count, sizeof *s->aliases);
    s->skipped = bitfield_new(source->piece_count);
    s->wanted_bytes = 0;
    for (uint32_t k = 0; k < source->file_count; k++) {
        const struct manifest_file *f = &source->files[k];

        choice_put_pieces(f, s->skipped, !bitfield_test(files, k));
        if (bitfield_test(files, k)) {
            s->aliases[k] = storage_relative_path(own, targets[k]);
            s->wanted_bytes += f->size;
            copy_pieces(&own->m->files[targets[k]], r->staged, f,
                        r->loan.arrived,
                        own->m->piece_length == source->piece_length);
        }
    }
}

/* If copies of `files` would fill the disk, those that the trash on this disk
 * has are not staged: the plan moves them back instead. */
static void spare_room(const struct checkout *k, struct storage *s,
                       const struct bitfield *files)
{
    uint64_t reserve = RESERVE;
    const uint64_t room = storage_free_space(s->disk, &reserve);
    const uint64_t bytes = choice_tally(NULL, s->m, files, NULL, false).bytes +
                           (uint64_t)bitfield_count(files) * FILE_SLACK;
    struct stat disk;

    if (room >= bytes + reserve || stat(s->disk, &disk) < 0) {
        return;
    }
    s->update->trashed_at = mem_calloc(s->m->file_count, sizeof(char *));
    for (uint32_t i = bitfield_next_set(files, 0);
         i != BITFIELD_NONE && !atomic_load(k->is_canceled);
         i = bitfield_next_set(files, i + 1)) {
        s->update->trashed_at[i] =
            versionfiles_take_trashed(k->files, &s->m->files[i], disk.st_dev);
        if (s->update->trashed_at[i] != NULL) {
            bitfield_clear(s->chosen, i);
        }
    }
}

/* Copy the missing files into the staging. Nothing is copied as long as one of
 * them has no source at all. */
static int copy_missing(struct checkout *k, struct storage *s, struct err *e)
{
    struct bitfield *files = choice_copy(k->missing);
    int rv = 0;

    for (uint32_t i = 0; i < s->m->file_count; i++) {
        if (bitfield_test(files, i) &&
            versionfiles_find(k->files, &s->m->files[i]) != NULL) {
            bitfield_clear(k->missing, i);
        }
    }
    if (bitfield_count(k->missing) == 0) {
        spare_room(k, s, files);
    }
    for (uint32_t i = 0;
         i < s->m->file_count && rv >= 0 && bitfield_count(k->missing) == 0;
         i++) {
        rv = bitfield_test(files, i) && storage_is_pending(s, i)
                 ? checkout_copy_file(k, s, i, e)
                 : 1;
        if (rv == 0) {
            (void)bitfield_set(k->missing, i);
        }
    }
    bitfield_free(files);
    return rv < 0 ? rv : 0;
}

static int refuse_changed(const struct storage *s, struct err *e)
{
    return err_set(e, P2P_EVERIFY, _("%s has changed on disk"), s->path);
}

static int apply_staged(struct storage *s, struct err *e)
{
    const int rv = storage_finish(s, e);

    if (s->update->trashed_at != NULL) {
        trash_recount(s->update->db, s->path);
    }
    return rv == 0 && !storage_update_is_done(s) ? refuse_changed(s, e) : rv;
}

int revert_finish(struct revert *r, struct checkout *k, char **notice,
                  struct err *e)
{
    struct storage *s = r->storage;
    int rv = copy_missing(k, s, e);

    if (rv == 0 && bitfield_count(k->missing) == 0) {
        rv = atomic_load(k->is_canceled)
                 ? err_set(e, P2P_ECANCELED, _("canceled"))
                 : apply_staged(s, e);
    }
    filecache_forget(s);
    /* Clean up, unless a plan that cannot be finished still needs the staging
     * and the stored steps. */
    if (plan_resume(k->db, k->record, NULL) == 0) {
        const int dir = storage_open_directory(s, NULL);

        if (bitfield_count(r->staged) == 0) {
            (void)leftovers_clear(k->db, k->record, dir, NULL, NULL);
        }
        plan_save_done(k->db, k->record, NULL);
        fd_close(dir);
    }
    *notice = storage_update_take_notice(s, NULL);
    return rv;
}

struct map *revert_omit_databases(struct checkout *k)
{
    const struct item_record *r = k->record;
    struct map *stems = map_new();

    for (uint32_t i = bitfield_next_set(k->missing, 0); i != BITFIELD_NONE;
         i = bitfield_next_set(k->missing, i + 1)) {
        const struct planfile f = planfile_describe(r, r->file_name, i);

        if (!sidecar_is_mapped(f.path)) { /* SQLite builds a -shm file again */
            (void)map_put(stems, f.path, sidecar_stem(f.path), stems);
        }
        planfile_close(&f);
    }
    for (uint32_t i = 0; i < r->manifest->file_count; i++) {
        const struct planfile f = planfile_describe(r, r->file_name, i);

        if (choice_has(r->chosen, i) &&
            map_get(stems, f.path, sidecar_stem(f.path)) != NULL) {
            (void)bitfield_set(k->missing, i);
        }
        planfile_close(&f);
    }
    return stems;
}

void revert_close(struct revert *r)
{
    end_loan(&r->loan);
    if (r->storage != NULL) {
        release(r->storage);
    }
    bitfield_free(r->staged);
    *r = (struct revert){0};
}

/* ---- A download ---------------------------------------------------------- */

static void omit_unkept(struct checkout *k, struct bitfield *needed)
{
    const struct manifest *m = k->record->manifest;

    for (uint32_t i = 0; i < m->file_count && !atomic_load(k->is_canceled);
         i++) {
        if (bitfield_test(needed, i) && m->files[i].size > 0 &&
            !versionfiles_verify(k->files, &m->files[i])) {
            (void)bitfield_set(k->missing, i);
        }
    }
    map_free(revert_omit_databases(k), NULL);
    bitfield_subtract(needed, k->missing);
}

static int copy_pending(const struct checkout *k, struct storage *s,
                        struct err *e)
{
    int rv = 1;

    for (uint32_t i = 0; i < s->m->file_count && rv > 0; i++) {
        rv = storage_is_pending(s, i) ? checkout_copy_file(k, s, i, e) : 1;
    }
    return rv == 0 ? refuse_changed(s, e) : rv;
}

/* Fill the staging and apply it. After a failure the staging is cleared now:
 * the update that uses it next would take the files for the user's. */
static int restore_pending(const struct checkout *k, struct storage *s,
                           struct err *e)
{
    int rv = copy_pending(k, s, e);

    rv = rv < 0 ? rv : apply_staged(s, e);
    filecache_forget(s);
    if (rv < 0 && plan_resume(k->db, k->record, NULL) == 0) {
        const int dir = storage_open_directory(s, NULL);

        (void)leftovers_clear(k->db, k->record, dir, NULL, NULL);
        fd_close(dir);
    }
    return rv;
}

int revert_download(struct checkout *k, const struct item_record *update,
                    const struct item_record *base, char **notice,
                    struct err *e)
{
    struct apply_task task = {k->db, base, k->record, true, NULL, NULL, NULL};
    struct apply_result survey;
    struct storage *s;
    int rv;

    k->record->staging = revert_choose_staging(k->record);
    k->missing = bitfield_new((uint32_t)k->record->manifest->file_count);
    rv = apply_survey(&task, &survey, e);
    if (rv < 0) {
        return rv;
    }
    omit_unkept(k, survey.missing);
    task.omitted = k->missing;
    s = open_storage(&task, &survey);
    spare_room(k, s, survey.missing);
    apply_result_free(&survey);
    rv = storage_begin(s, update->staging != NULL ? update : NULL, e);
    rv = rv < 0 ? rv : restore_pending(k, s, e);
    *notice = storage_update_take_notice(s, NULL);
    release(s);
    return rv;
}

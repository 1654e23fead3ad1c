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
#include "engine/index/profiledb.h"
#include "engine/store/choice.h"
#include "engine/store/item.h"
#include "engine/store/storage.h"
#include "engine/store/storage_files.h"
#include "engine/store/storage_room.h"
#include "engine/update/apply.h"
#include "engine/update/diff.h"
#include "engine/update/leftovers.h"
#include "util/bitfield.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/mem.h"
#include "wire/manifest.h"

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
static void inherit_choice(struct item_record *r, const struct item_record *old,
                           const struct diff *d)
{
    struct bitfield *wanted = choice_copy(old->chosen);

    if (wanted != NULL && old->blocked != NULL) {
        choice_add(wanted, old->blocked);
    }
    if (wanted != NULL && !bitfield_is_full(wanted) &&
        r->manifest->is_directory && r->chosen == NULL) {
        r->chosen = bitfield_new((uint32_t)r->manifest->file_count);
    }
    for (uint32_t i = 0; r->chosen != NULL && i < r->manifest->file_count;
         i++) {
        const struct diff_file *f = &d->new_files[i];

        if (wanted == NULL || bitfield_is_full(wanted) ||
            was_wanted(wanted, f->at_path) || was_wanted(wanted, f->content) ||
            is_in_choice(old->manifest, wanted, r->manifest->files[i].path)) {
            (void)bitfield_set(r->chosen, i);
        }
    }
    bitfield_free(wanted);
}

/* ---- NAME.part ---------------------------------------------------------- */

/* What another version has left there may be in the way, or too long. Only if
 * it `is_checked` is every file with a needed name taken for a download. */
static void take_over(struct storage *s, const struct item_record *r, int dir,
                      bool is_checked)
{
    const struct item_record *old = s->base->record;
    struct leftovers *l = leftovers_new(s->update.db, r, dir, s->part);

    leftovers_find(l, s->m, s->layout);
    leftovers_find(l, old->manifest, old->layout);
    if (r->skipped != NULL) {
        leftovers_find(l, r->skipped->manifest, r->skipped->layout);
    }
    for (size_t i = 0; i < s->m->file_count; i++) {
        char *path = storage_relative_path(s, i);
        struct stat status;

        if (storage_is_pending(s, i) &&
            (is_checked || !s->m->is_directory
                 ? beneath_stat(dir, path, &status) == 0
                 : leftovers_is_downloaded(l, path))) {
            fd_close(storage_open_beneath(s, dir, i, true, path));
            leftovers_keep(l, path);
        }
        free(path);
    }
    s->update.notice = leftovers_clear(l);
    s->was_begun = true;
}

/* What is there may never have been synced. */
static void mark_dirty(struct storage *s)
{
    for (uint32_t i = 0; i < s->m->file_count; i++) {
        if (storage_is_pending(s, i)) {
            (void)bitfield_set(s->dirty, i);
        }
    }
}

static bool is_own_base(const struct storage *s)
{
    return memcmp(s->base->record->manifest->hash, s->m->hash, MANIFEST_HASH) ==
           0;
}

/* It must not vouch for a new NAME.part, also after a power cut. */
static int drop_journal(const struct storage *s, struct err *e)
{
    char *path = item_file(profiledb_dir(s->update.db), s->m->hash, "journal");
    int rv = unlink(path) == 0 ? 1
             : errno == ENOENT ? 0
                               : err_from_errno(errno);

    *strrchr(path, '/') = '\0';
    rv = rv > 0 ? fd_sync_dir(path) : rv;
    if (rv < 0) {
        (void)err_set(e, rv, _("cannot write %s%s: %s"), path, "",
                      _(err_text(rv)));
    }
    free(path);
    return rv;
}

/* Is something there, without another item's mark? */
static bool has_free_part(const struct storage *s, int dir)
{
    int fd = part_open(s->m, dir, s->part);
    bool is_free = fd >= 0 && part_owner(s->m, fd) != PART_FOREIGN;

    fd_close(fd);
    return is_free;
}

/* What a finished choice of an older release has left of the base's files. */
static bool is_leftover(const struct storage *s, int dir)
{
    const struct item_record *old = s->base->record;

    return old->chosen != NULL && part_is_copy(old->manifest, dir, s->part) &&
           storage_check_part(old, dir, NULL, NULL) == 0;
}

static int make_part(struct storage *s, struct item_record *r, bool is_new,
                     struct err *e)
{
    struct manifest mark = {.is_directory = s->m->is_directory,
                            .size = s->m->size};
    int dir = storage_open_directory(s, e);
    int rv = dir < 0 ? dir : 0;

    memcpy(mark.hash, r->base, sizeof mark.hash);
    if (rv == 0 && (part_is_unfinished(&mark, dir, s->part, r->has_part) ||
                    part_adopt(&mark, dir, s->part, PART_UNFINISHED) ||
                    is_leftover(s, dir))) {
        part_set_stage(&mark, dir, s->part, PART_UNFINISHED);
        if (is_new) {
            take_over(s, r, dir, false);
        }
        mark_dirty(s);
    } else if (rv == 0 && (rv = drop_journal(s, e)) == 0 &&
               has_free_part(s, dir) &&
               (rv = storage_check_part(r, dir, s->chosen, e)) == 0) {
        part_mark(&mark, dir, s->part, PART_UNFINISHED);
        take_over(s, r, dir, true);
        mark_dirty(s);
    } else if (rv == 0 && part_make(&mark, dir, s->part, PART_UNFINISHED) < 0) {
        rv = errno == EEXIST ? err_set(e, P2P_EEXIST, _("%s%s exists already"),
                                       s->path, PART_SUFFIX)
                             : storage_refuse_top(s, s->part, e);
    }
    if (rv == 0 && (s->m->is_directory || access(s->path, F_OK) == 0)) {
        attributes_make_private(dir, s->part); /* the copy may be */
    }
    if (rv == 0 && !r->has_part) { /* stored before anything is in it */
        r->has_part = s->update.has_part = true;
        if (!is_new) {
            item_update(s->update.db, r);
            (void)profiledb_flush(s->update.db, NULL);
        }
    }
    rv = rv == 0 ? storage_check_size(s, dir, e) : rv;
    fd_close(dir);
    return rv;
}

/* An update with nothing to download finds a skipped version's files there. */
static void clear_part(struct storage *s, const struct item_record *r)
{
    struct manifest mark = {.is_directory = true};
    int dir = s->m->is_directory ? storage_open_directory(s, NULL) : -1;

    memcpy(mark.hash, r->base, sizeof mark.hash);
    if (dir >= 0 && part_is_unfinished(&mark, dir, s->part, r->has_part)) {
        take_over(s, r, dir, false);
    }
    fd_close(dir);
}

/* ---- Applying ----------------------------------------------------------- */

/* `new` is filled with borrowed members. */
static struct apply_task task_of(const struct storage *s,
                                 struct item_record *new)
{
    const struct item_record *old = s->base->record;

    *new = (struct item_record){.group = old->group,
                                .name = old->name,
                                .directory = s->directory,
                                .file_name = s->name,
                                .listing = old->listing,
                                .manifest = s->update.manifest,
                                .layout = s->layout,
                                .has_part = s->update.has_part,
                                .chosen = s->update.wanted};
    return (struct apply_task){.db = s->update.db,
                               .old = old,
                               .new = new,
                               .brings_back = s->update.brings_back,
                               .is_repair =
                                   s->update.brings_back &&is_own_base(s)};
}

static void take_result(struct storage *s, struct apply_result *result)
{
    pthread_mutex_lock(&s->lock);
    for (uint32_t i = 0; i < s->m->file_count; i++) {
        if (bitfield_test(result->in_place, i)) {
            s->stamps[i] = result->stamps[i];
            (void)bitfield_set(s->placed, i);
        } else if (s->update.is_done || bitfield_test(s->placed, i)) {
            s->stamps[i] = s->update.is_done ? result->stamps[i]
                                             : (struct storage_stamp){0};
            bitfield_clear(s->placed, i);
        }
    }
    if (result->notice != NULL) {
        mem_set_string(&s->update.notice, result->notice);
    }
    pthread_mutex_unlock(&s->lock);
}

static int apply(struct storage *s, struct err *e)
{
    struct storage_stamp *built = storage_expected(s);
    struct apply_result result = {0};
    struct item_record new;
    const struct apply_task task = task_of(s, &new);
    int rv;

    for (size_t i = 0; i < s->m->file_count; i++) {
        if (!storage_is_pending(s, i)) {
            built[i] = (struct storage_stamp){0};
        }
    }
    filecache_forget(s); /* open for writing */
    rv = apply_update(&task, built, &result, e);
    if (rv == 0) {
        s->update.is_done = bitfield_count(result.missing) == 0;
        take_result(s, &result);
    }
    filecache_forget(s);
    apply_result_free(&result);
    free(built);
    return rv;
}

bool storage_update_is_done(const struct storage *s)
{
    return s->update.is_done;
}

char *storage_update_take_notice(struct storage *s)
{
    char *notice;

    pthread_mutex_lock(&s->lock);
    notice = s->update.notice;
    s->update.notice = NULL;
    pthread_mutex_unlock(&s->lock);
    return notice;
}

/* ---- Opening ------------------------------------------------------------ */

static int survey(struct storage *s, const struct diff *d, struct err *e)
{
    struct apply_result result = {0};
    struct item_record new;
    const struct apply_task task = task_of(s, &new);
    int rv = apply_survey(&task, &result, e);

    if (rv == 0) {
        take_result(s, &result);
        s->chosen = choice_copy(result.missing);
        choice_add(s->chosen, s->placed);
    }
    for (uint32_t i = 0; rv == 0 && i < s->m->file_count; i++) {
        bool is_pending = storage_is_pending(s, i);

        s->base->files[i] = is_pending ? d->new_files[i].at_path : DIFF_NONE;
        s->wanted_bytes += is_pending ? s->m->files[i].size : 0;
        choice_put_pieces(&s->m->files[i], s->skipped, !is_pending);
    }
    apply_result_free(&result);
    return rv;
}

/* `old` is taken. */
static struct storage *make_storage(struct profiledb *db,
                                    const struct item_record *r,
                                    struct item_record *old)
{
    struct storage *s = storage_new(ITEM_SITE(r));
    size_t count = r->manifest->file_count;

    s->base = mem_alloc(sizeof *s->base);
    *s->base =
        (struct storage_base){old, mem_calloc(count + 1, sizeof(uint32_t))};
    s->update.apply = apply;
    s->update.db = db;
    s->update.has_part = r->has_part;
    s->update.manifest = r->manifest;
    s->update.wanted = choice_copy(r->chosen);
    s->update.brings_back =
        !r->keeps_deleted || (!old->complete && !is_own_base(s));
    s->placed = bitfield_new((uint32_t)count);
    s->skipped = bitfield_new(r->manifest->piece_count);
    s->stamps = mem_calloc(count + 1, sizeof *s->stamps);
    s->wanted_bytes = 0;
    return s;
}

static int load_base(struct profiledb *db, const struct item_record *r,
                     struct item_record **out, struct err *e)
{
    int rv = !item_exists(db, r->base) ? P2P_ENOENT
             : r->base_manifest != NULL
                 ? item_load_with(db, r->base_manifest, out, e)
                 : item_load(db, r->base, out, e);

    if (rv == 0 && (strcmp((*out)->directory, r->directory) != 0 ||
                    strcmp((*out)->file_name, r->file_name) != 0)) {
        item_record_free(*out);
        rv = P2P_ENOENT;
    }
    if (rv == P2P_ENOENT) {
        (void)err_set(e, P2P_EINVAL,
                      _("the copy that it was to update is no longer known; "
                        "'remove' it and download it again"));
        return P2P_EINVAL;
    }
    return rv;
}

int storage_update_open(struct profiledb *db, struct item_record *r,
                        bool is_new, struct storage **out, struct err *e)
{
    struct item_record *old;
    struct diff *d;
    int rv = is_new ? naming_choose_in(r->manifest, r->directory, r->file_name,
                                       &r->layout, e)
                    : 0;

    rv = rv == 0 ? load_base(db, r, &old, e) : rv;
    if (rv != 0) {
        return rv;
    }
    d = diff_new(old->manifest, r->manifest);
    if (is_new) {
        inherit_choice(r, old, d);
    }
    *out = make_storage(db, r, old);
    rv = survey(*out, d, e);
    diff_free(d);
    if (rv == 0 &&
        bitfield_count((*out)->chosen) > bitfield_count((*out)->placed)) {
        return make_part(*out, r, is_new, e);
    }
    if (rv == 0 && is_new) {
        clear_part(*out, r);
    }
    return rv;
}

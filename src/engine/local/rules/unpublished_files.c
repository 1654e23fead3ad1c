/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/rules/unpublished_files.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "engine/local/disk/treewalk.h"
#include "engine/local/rules/directories.h"
#include "engine/local/rules/moved_evidence.h"
#include "engine/local/rules/plain.h"
#include "engine/local/rules/state.h"
#include "engine/local/store/storage_stamp.h"
#include "engine/local/store/unpublished.h"
#include "util/fd.h"
#include "util/map.h"
#include "util/mem.h"

static bool is_served(const struct rules *r)
{
    return r->setup.hidden == HIDDEN_NONE;
}

/* free() the result. */
static char *directory_of(const struct unpublished_file *f)
{
    return mem_strndup(f->path, plain_last_name(f->path) - f->path - 1);
}

/* Returns false only if the path certainly has no file. */
static bool may_exist(const char *path, struct stat *status)
{
    if (lstat(path, status) == 0) {
        return S_ISREG(status->st_mode);
    }
    status->st_mode = 0;
    return errno != ENOENT && errno != ENOTDIR;
}

/* ---- Loading ------------------------------------------------------------- */

/* Sample a newly unpublished file before the walk, which may meet a copy of it.
 * If it has left its path, only its size and mtime are known. */
static void take_first_sample(const struct rules *r,
                              const struct unpublished_file *f,
                              struct private_entry *h)
{
    struct private_record *record = h->record;
    const int dir = directories_open_at(r, record->path);

    sample_add_stamp(h->name, f->size, f->mtime_ns, &h->sample.files);
    if (sample_has_any(dir, &h->sample.files)) {
        sample_take_entry(dir, h->name, &h->sample.files);
        private_record_sample(record, dir, false);
    }
    fd_close(dir);
}

/* Returns the entry as it was before it left `directory`, or NULL. */
static const struct private_entry *
find_departed(const struct private_records *all, const char *directory,
              const char *name)
{
    const struct private_entry *h = map_get_text(all->names, name);

    while (h != NULL && !(h->record->has_departed &&
                          strcmp(h->record->path, directory) == 0)) {
        h = h->next_namesake;
    }
    return h;
}

/* A missing file is sought until its served directory has been read as a whole.
 */
static void add_listed(const struct rules *r, struct unpublished_file *f)
{
    const int64_t stamp[] = {(int64_t)f->size, f->mtime_ns};
    const struct private_entry h = {.name = plain_last_name(f->path),
                                    .ties = &(struct private_tie){0}};
    char *directory = directory_of(f);
    struct stat status;

    if (!f->is_missing || is_served(r) || may_exist(f->path, &status)) {
        struct private_records *all = r->unpublished->records;
        const struct private_entry *last =
            f->is_missing ? find_departed(all, directory, h.name) : NULL;
        struct private_entry *added =
            private_records_add(all, directory, last != NULL ? last : &h);

        /* It departs again, and its samples then replace the stored ones. */
        if (last != NULL && added->record->key == NULL) {
            private_record_copy_samples(added->record, last->record);
        }
        if (buf_length(&added->sample.files) == 0) {
            take_first_sample(r, f, added);
        }
    }
    f->next_of_stamp = map_put(r->unpublished->stamps, stamp, sizeof stamp, f);
    free(directory);
}

/* An entry whose row is gone has been shared again. Entries with an origin lie
 * in shared folders, and never had a row. */
static void end_unlisted(const struct unpublished *list,
                         const struct private_record *record)
{
    struct private_entry *h;
    size_t cursor = 0;

    while ((h = map_next(record->entries, &cursor, NULL, NULL)) != NULL) {
        char *path = mem_join(record->path, h->name);

        for (struct private_tie *t = h->ties; t != NULL; t = t->next) {
            t->has_ended =
                t->origin == NULL && map_get_text(list->files, path) == NULL;
        }
        free(path);
    }
}

int unpublished_files_open(struct rules *r)
{
    struct unpublished_files *u = mem_calloc(1, sizeof *u);
    const int rv =
        private_records_load(r->setup.db, r->setup.group, &u->records);
    const struct private_record *record;
    struct unpublished_file *f;
    size_t cursor = 0;

    r->unpublished = u;
    u->list = unpublished_load(r->setup.db, r->setup.group);
    u->stamps = map_new();
    while ((f = map_next(u->list->files, &cursor, NULL, NULL)) != NULL) {
        add_listed(r, f);
    }
    for (cursor = 0; (record = map_next(u->records->present, &cursor, NULL,
                                        NULL)) != NULL;) {
        end_unlisted(u->list, record);
    }
    return rv < 0 ? rv : u->list->code;
}

void unpublished_files_free(struct unpublished_files *u)
{
    if (u != NULL) {
        unpublished_free(u->list);
        private_records_free(u->records);
        map_free(u->stamps, NULL);
        free(u);
    }
}

/* ---- Matching ------------------------------------------------------------ */

/* Whether an entry with the size and mtime of `f` is that file. Unlike an
 * ignored one, it stays private when it is renamed. */
static bool is_unchanged_form(const struct unpublished_files *u,
                              const struct unpublished_file *f,
                              const struct treewalk_entry *x)
{
    char *directory = directory_of(f);
    const struct private_entry *h =
        private_records_find(u->records, directory, plain_last_name(f->path));
    struct stat status;

    free(directory);
    return h != NULL && !may_exist(f->path, &status) &&
           sample_has_file(x->parent->fd, x->name, &h->sample.files);
}

/* A file that left before its neighbours were sampled counts as gone with its
 * directory, but that directory is still published. */
static bool has_returned_alone(struct rules *r, const struct private_entry *h,
                               const char *path)
{
    const struct rules_directory *d = directories_parent(r, path);

    return h->next_match == NULL && !directories_is_new(r, d) &&
           buf_length(&h->record->neighbours.files) == 0 &&
           strcmp(d->absolute, h->record->path) == 0;
}

static bool has_evidence(struct rules *r, const struct treewalk_entry *x,
                         const struct storage_stamp *stamp)
{
    const struct unpublished_files *u = r->unpublished;
    const int64_t key[] = {(int64_t)stamp->size, stamp->mtime_ns};
    const struct unpublished_file *f = map_get(u->stamps, key, sizeof key);
    const struct private_entry *own = private_records_find(
        u->records, directories_parent(r, x->path)->absolute, x->name);
    const struct private_entry *h;

    r->needs_previous |= f != NULL;
    /* Only a shared folder can hold back the changes of a published path. */
    if (is_served(r) && state_is_published(r, x->path)) {
        return false;
    }
    while (f != NULL && !is_unchanged_form(u, f, x)) {
        f = f->next_of_stamp;
    }
    if (f != NULL ||
        (own != NULL && private_tie_find_earlier(own->ties) != NULL)) {
        return true;
    }
    h = moved_evidence_find(r, u->records, x->path, false, &(bool){false});
    return h != NULL && !has_returned_alone(r, h, x->path);
}

enum unpublished_match unpublished_files_match(struct rules *r,
                                               const struct treewalk_entry *x,
                                               bool is_left_out)
{
    struct unpublished_files *u = r->unpublished;
    struct private_tie tie = {0};
    const struct private_entry h = {.name = x->name, .ties = &tie};
    struct unpublished_file *f;
    struct storage_stamp stamp;
    bool is_inferred;
    char *path;

    if (u == NULL || map_count(u->records->names) == 0 ||
        !S_ISREG(x->status.st_mode)) {
        return UNPUBLISHED_NONE;
    }
    storage_make_stamp(&x->status, &stamp);
    path = mem_join(r->top, x->path);
    f = map_get_text(u->list->files, path);
    is_inferred = f == NULL && !is_left_out && has_evidence(r, x, &stamp);
    if (is_inferred && is_served(r)) {
        f = unpublished_add(u->list, path, stamp.size, stamp.mtime_ns);
        f->is_inferred = true;
    }
    free(path);
    if (f == NULL && !is_inferred) {
        return UNPUBLISHED_NONE;
    }
    tie.origin = f == NULL ? "" : NULL;
    (void)private_records_note(u->records,
                               directories_parent(r, x->path)->absolute, &h);
    return f == NULL || f->is_inferred ? UNPUBLISHED_INFERRED
                                       : UNPUBLISHED_NAMED;
}

/* ---- Storing ------------------------------------------------------------- */

static void update_row(const struct rules *r, struct unpublished_file *f,
                       bool is_search)
{
    const struct unpublished_file before = *f;
    struct storage_stamp stamp = {.size = f->size, .mtime_ns = f->mtime_ns};
    struct stat status;
    const bool exists = may_exist(f->path, &status);

    if (S_ISREG(status.st_mode)) {
        storage_make_stamp(&status, &stamp);
    }
    f->size = stamp.size;
    f->mtime_ns = stamp.mtime_ns;
    f->is_missing = !exists && (is_search || f->is_missing);
    f->is_new &= !is_served(r);
    unpublished_update(r->unpublished->list, f, &before);
}

void unpublished_files_store(struct rules *r, bool is_search)
{
    struct unpublished_file *f;
    size_t cursor = 0;

    while ((f = map_next(r->unpublished->list->files, &cursor, NULL, NULL)) !=
           NULL) {
        if (directories_inside(r, f->path) != NULL) {
            update_row(r, f, is_search);
        }
    }
}

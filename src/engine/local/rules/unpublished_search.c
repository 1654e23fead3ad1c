/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/rules/unpublished_search.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "engine/local/disk/treewalk.h"
#include "engine/local/rules/directories.h"
#include "engine/local/rules/plain.h"
#include "engine/local/rules/private_records.h"
#include "engine/local/rules/sample.h"
#include "engine/local/rules/state.h"
#include "engine/local/store/storage_stamp.h"
#include "engine/local/store/unpublished.h"
#include "util/fd.h"
#include "util/map.h"
#include "util/mem.h"

/* A file as it was before the walk. */
struct sought_file {
    struct unpublished_file *file;
    struct sought_file *next_namesake, *next_of_stamp;
    enum unpublished_state state;
    bool is_replaced; /* its directory may be another one of the same name */
    bool is_found;    /* unchanged, at another path */
};

struct unpublished_search {
    struct unpublished *stored;
    struct sought_file *sought;
    size_t count;
    struct map *names, *stamps; /* -> list of struct sought_file */
    struct map *inferred;       /* path -> the files that this walk has added */
    /* The files that have such a name, but are published to this group. */
    struct private_records *public;
    char *public_prefix;
};

static bool is_served(const struct rules *r)
{
    return r->setup.hidden == HIDDEN_NONE;
}

static int open_parent(const struct rules *r, const struct unpublished_file *f)
{
    char *parent = mem_strndup(f->path, plain_last_name(f->path) - f->path - 1);
    const int dir = directories_open_at(r, *parent != '\0' ? parent : "/");

    free(parent);
    return dir;
}

static bool is_unpublished(const struct unpublished_search *all,
                           const struct private_entry *h)
{
    char *path = mem_join(h->record->path, h->name);
    const bool is = map_get_text(all->stored->files, path) != NULL;

    free(path);
    return is;
}

/* ---- The old place ------------------------------------------------------- */

static bool is_missing(const struct unpublished_file *f)
{
    struct stat status;

    if (lstat(f->path, &status) < 0) {
        return errno == ENOENT || errno == ENOTDIR;
    }
    return !S_ISREG(status.st_mode);
}

/* Whether `dir` is known to be the directory in which `f` was sampled. */
static bool is_own_directory(const struct rules *r, int dir,
                             const struct unpublished_file *f)
{
    const char *inside = directories_inside(r, f->path);

    return (inside != NULL && strchr(inside, '/') == NULL) ||
           sample_has_any(dir, &f->neighbours);
}

static bool is_replaced(const struct rules *r, int dir,
                        const struct unpublished_file *f)
{
    return buf_length(&f->own) > 0 && !sample_has_any(dir, &f->own) &&
           !is_own_directory(r, dir, f);
}

static void examine_place(const struct rules *r, struct sought_file *s)
{
    const int dir = open_parent(r, s->file);

    if (is_missing(s->file)) {
        s->state = is_own_directory(r, dir, s->file) ? UNPUBLISHED_LEFT
                                                     : UNPUBLISHED_VANISHED;
    } else {
        s->state = UNPUBLISHED_PRESENT;
        s->is_replaced = is_replaced(r, dir, s->file);
    }
    fd_close(dir);
}

/* Whether this walk is a scan of the served directory that has the file. */
static bool is_tracked(const struct rules *r, const struct unpublished_file *f)
{
    return is_served(r) && f->state != UNPUBLISHED_DEPARTED &&
           directories_inside(r, f->path) != NULL;
}

int unpublished_search_open(struct rules *r)
{
    struct unpublished *u = unpublished_load(r->setup.db, r->setup.group);
    struct unpublished_search *all;
    struct unpublished_file *f;
    const int code = u->code;
    size_t cursor = 0;

    if (map_count(u->files) == 0) {
        unpublished_free(u);
        return code;
    }
    all = r->unpublished = mem_alloc(sizeof *all);
    *all = (struct unpublished_search){
        .stored = u,
        .sought = mem_calloc(map_count(u->files), sizeof *all->sought),
        .names = map_new(),
        .stamps = map_new(),
        .inferred = map_new(),
        .public_prefix = mem_printf("listed namesake %s\n", r->setup.group)};
    /* A failed read only holds more back. */
    (void)private_records_load(r->setup.db, all->public_prefix, &all->public);
    while ((f = map_next(u->files, &cursor, NULL, NULL)) != NULL) {
        struct sought_file *s = &all->sought[all->count++];
        const int64_t stamp[] = {(int64_t)f->size, f->mtime_ns};

        *s = (struct sought_file){.file = f, .state = f->state};
        s->next_namesake =
            map_put_text(all->names, plain_last_name(f->path), s);
        s->next_of_stamp = map_put(all->stamps, stamp, sizeof stamp, s);
        if (is_tracked(r, f)) {
            examine_place(r, s);
        }
    }
    return code;
}

void unpublished_search_free(struct unpublished_search *s)
{
    if (s != NULL) {
        unpublished_free(s->stored);
        map_free(s->names, NULL);
        map_free(s->stamps, NULL);
        map_free(s->inferred, NULL);
        private_records_free(s->public);
        free(s->public_prefix);
        free(s->sought);
        free(s);
    }
}

/* ---- The new place ------------------------------------------------------- */

static bool has_gone(const struct sought_file *s)
{
    return s->file->state == UNPUBLISHED_DEPARTED || is_missing(s->file);
}

/* Whether an entry with the size and mtime of the file is that file. It may
 * have been renamed. */
static bool fits_unchanged(const struct sought_file *s,
                           const struct treewalk_entry *x)
{
    const struct unpublished_file *f = s->file;

    if (strcmp(plain_last_name(f->path), x->name) != 0 && !has_gone(s)) {
        return false;
    }
    if (buf_length(&f->own) == 0) {
        return f->size > 0 || f->state != UNPUBLISHED_DEPARTED;
    }
    return sample_has_file(x->parent->fd, x->name, &f->own);
}

/* A link that was left at the old path leads to the new one. */
static bool is_linked(const struct unpublished_file *f,
                      const struct treewalk_entry *x)
{
    struct stat old;

    return f->state != UNPUBLISHED_DEPARTED && lstat(f->path, &old) == 0 &&
           old.st_dev == x->status.st_dev && old.st_ino == x->status.st_ino;
}

/* Whether the directory of a namesake is a moved or copied form of the file's.
 */
static bool fits_namesake(struct rules *r, const struct sought_file *s,
                          const struct treewalk_entry *x)
{
    const struct unpublished_file *f = s->file;
    const bool is_new = directories_is_new(r, directories_parent(r, x->path));
    const bool has_own = sample_has_any(x->parent->fd, &f->own);
    const struct sample_match n =
        sample_compare_at(x->parent->fd, &f->neighbours);
    const bool has_names = 2 * n.present >= n.all;

    if (is_linked(f, x) || (has_own && (n.equal > 0 || has_gone(s)))) {
        return true;
    }
    if (is_new && has_names && (has_own || n.equal > 0)) {
        return true;
    }
    /* It may have been moved and edited since the last scan. */
    return is_tracked(r, f) &&
           (s->state != UNPUBLISHED_PRESENT || (s->is_replaced && is_new));
}

/* Whether this group has been given a file of this name and content. */
static bool has_published_content(const struct unpublished_search *all,
                                  const struct treewalk_entry *x)
{
    const struct private_entry *h = map_get_text(all->public->names, x->name);

    while (h != NULL && (is_unpublished(all, h) ||
                         !sample_has_any(x->parent->fd, &h->sample))) {
        h = h->next_namesake;
    }
    return h != NULL;
}

static bool has_evidence(struct rules *r, const struct treewalk_entry *x,
                         const struct storage_stamp *stamp)
{
    const int64_t key[] = {(int64_t)stamp->size, stamp->mtime_ns};
    struct sought_file *same = map_get(r->unpublished->stamps, key, sizeof key);
    const struct sought_file *s = map_get_text(r->unpublished->names, x->name);

    if (same == NULL && s == NULL) {
        return false;
    }
    r->needs_previous = true;
    while (same != NULL && !fits_unchanged(same, x)) {
        same = same->next_of_stamp;
    }
    /* A shared folder can hold back the changes of a published path. */
    if (state_is_published(r, x->path)) {
        return same != NULL && !is_served(r);
    }
    while (same == NULL && s != NULL && !fits_namesake(r, s, x)) {
        s = s->next_namesake;
    }
    /* The file itself stays private, even if a copy of it is published. */
    if (same != NULL && has_gone(same)) {
        same->is_found = true;
        return true;
    }
    return (same != NULL || s != NULL) &&
           !has_published_content(r->unpublished, x);
}

const struct unpublished_file *
unpublished_search_match(struct rules *r, const struct treewalk_entry *x,
                         bool is_left_out)
{
    struct unpublished_file *f;
    struct storage_stamp stamp;
    char *path;

    if (r->unpublished == NULL || !S_ISREG(x->status.st_mode)) {
        return NULL;
    }
    path = mem_join(r->top, x->path);
    f = map_get_text(r->unpublished->stored->files, path);
    if (f != NULL || is_left_out) {
        free(path);
        return f;
    }
    storage_make_stamp(&x->status, &stamp);
    if (has_evidence(r, x, &stamp)) {
        f = unpublished_add(r->unpublished->stored, path, stamp.size,
                            stamp.mtime_ns);
        f->is_inferred = true;
        (void)map_put_text(r->unpublished->inferred, path, f);
    } else if (map_get_text(r->unpublished->names, x->name) != NULL) {
        private_records_add(r->unpublished->public,
                            directories_parent(r, x->path)->absolute,
                            &(struct private_entry){
                                .name = x->name, .owner = "", .inside = ""});
    }
    free(path);
    return f;
}

/* ---- Storing ------------------------------------------------------------- */

static void store_public(const struct rules *r, struct private_record *record)
{
    const int dir = directories_open_at(r, record->path);
    struct private_entry *h;
    size_t cursor = 0;

    while ((h = map_next(record->entries, &cursor, NULL, NULL)) != NULL) {
        if (!private_entry_exists(h, dir) ||
            is_unpublished(r->unpublished, h)) {
            private_record_remove(record, h);
        }
    }
    private_record_sample_entries(record, dir);
    private_record_store(r->batch, r->unpublished->public_prefix, record,
                         record);
    fd_close(dir);
}

/* Returns whether the samples were out of date. */
static bool resample(const struct rules *r, int dir, struct unpublished_file *f)
{
    const char *name = plain_last_name(f->path);
    struct storage_stamp own, parent;
    struct stat status, parent_status;
    struct map *skipped;
    bool may_gain_neighbours;

    if (fstat(dir, &parent_status) < 0 ||
        fstatat(dir, name, &status, AT_SYMLINK_NOFOLLOW) < 0) {
        return false;
    }
    storage_make_stamp(&status, &own);
    storage_make_stamp(&parent_status, &parent);
    may_gain_neighbours = parent.mtime_ns != f->directory_mtime_ns &&
                          !sample_is_full(&f->neighbours);
    if (!may_gain_neighbours && own.mtime_ns == f->mtime_ns &&
        sample_is_current(dir, &f->own) &&
        sample_is_current(dir, &f->neighbours)) {
        return false;
    }
    if (is_replaced(r, dir, f)) {
        unpublished_store_departed(r->unpublished->stored, f);
    }
    f->size = own.size;
    f->mtime_ns = own.mtime_ns;
    f->directory_mtime_ns = parent.mtime_ns;
    skipped = map_new();
    (void)map_put_text(skipped, name, skipped);
    buf_clear(&f->own);
    buf_clear(&f->neighbours);
    sample_take_entry(dir, name, &f->own);
    sample_take_others(dir, skipped, &f->neighbours);
    map_free(skipped, NULL);
    return true;
}

static bool was_visited(const struct rules *r, const char *path)
{
    const size_t prefix = plain_last_name(path) - path;

    return map_get(r->directories, path, prefix > 0 ? prefix - 1 : 0) != NULL;
}

static void update(struct rules *r, const struct sought_file *s, bool is_whole)
{
    struct unpublished_file *f = s->file;
    const char *path = directories_inside(r, f->path);
    const enum unpublished_state before = f->state;
    bool has_changed = false;

    if (path == NULL) {
        return;
    }
    if (is_tracked(r, f)) {
        const bool has_moved = s->is_found && s->state == UNPUBLISHED_VANISHED;

        f->state = has_moved ? UNPUBLISHED_LEFT : s->state;
    }
    if (is_whole || before == UNPUBLISHED_NEW || was_visited(r, path)) {
        const int dir = open_parent(r, f);

        has_changed = resample(r, dir, f);
        fd_close(dir);
    }
    if ((has_changed || f->state != before) &&
        unpublished_is_stored(r->unpublished->stored, f)) {
        unpublished_store(r->unpublished->stored, f);
    }
}

void unpublished_search_store(struct rules *r, bool is_whole)
{
    struct unpublished_search *all = r->unpublished;
    struct private_record *record;
    struct unpublished_file *f;
    size_t cursor = 0;

    if (all == NULL) {
        return;
    }
    while ((record = map_next(all->public->present, &cursor, NULL, NULL)) !=
           NULL) {
        const char *path = directories_inside(r, record->path);

        if (path != NULL &&
            (is_whole || map_get_text(r->directories, path) != NULL)) {
            store_public(r, record);
        }
    }
    /* Entries have been freed, so a later question must not follow the lists.
     */
    map_free(all->public->names, NULL);
    all->public->names = map_new();
    for (cursor = 0;
         (f = map_next(all->inferred, &cursor, NULL, NULL)) != NULL;) {
        const int dir = open_parent(r, f);

        f->state = UNPUBLISHED_PRESENT;
        (void)resample(r, dir, f);
        unpublished_store(all->stored, f);
        fd_close(dir);
    }
    for (const struct sought_file *s = all->sought;
         s < all->sought + all->count; s++) {
        if (s->file->state != UNPUBLISHED_DEPARTED) {
            update(r, s, is_whole);
        } else if (s->is_found && is_served(r)) {
            /* The lists still point to it, for later questions. */
            unpublished_delete_row(all->stored, s->file);
        }
    }
}

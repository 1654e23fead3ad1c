/* SPDX-License-Identifier: MIT */
/* A row is packed (pack.h) as the text, followed by the sample. */
#include "config.h"

#include "engine/local/rules/lastnested.h"

#include <dirent.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "engine/local/disk/crc32c.h"
#include "engine/local/disk/treewalk.h"
#include "engine/local/index/metarow.h"
#include "engine/local/rules/directories.h"
#include "engine/local/rules/lastignore.h"
#include "engine/local/rules/rows.h"
#include "engine/local/rules/sample.h"
#include "engine/local/rules/state.h"
#include "util/fd.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"
#include "wire/ignore.h"
#include "wire/manifest.h"

struct last_patterns {
    char *key;          /* without LASTNESTED_PREFIX */
    char *departed_key; /* the one that it gets when it leaves its path */
    char *text;
    struct buf sample;
};

/* A list of the rows whose samples have a certain name. */
struct sample_user {
    struct sample_user *next;
    const struct last_patterns *row;
};

/* ---- Loading ------------------------------------------------------------- */

static void index_names(struct rules *r, const struct last_patterns *row)
{
    struct unpack u = sample_unpack(&row->sample);
    const char *path;

    while ((path = sample_next_path(&u)) != NULL) {
        const size_t length = strcspn(path, "/");
        struct sample_user *first = map_get(r->nested_names, path, length);

        if (first == NULL || first->row != row) {
            (void)map_put(
                r->nested_names, path, length,
                mem_dup(&(struct sample_user){first, row}, sizeof *first));
        }
    }
}

static void on_row(void *rules, const struct profiledb_row *stored)
{
    struct rules *r = rules;
    struct last_patterns *row = mem_calloc(1, sizeof *row);
    struct unpack u = {stored->value, stored->is_damaged ? 0 : stored->size,
                       false};
    const char *text = unpack_text(&u);

    row->key =
        mem_strdup((const char *)stored->key + strlen(LASTNESTED_PREFIX));
    row->text = mem_strdup(text != NULL ? text : ROW_UNKNOWN);
    row->departed_key =
        mem_printf("%s//%08x", row->key,
                   (unsigned)crc32c(0, row->text, strlen(row->text)));
    buf_init(&row->sample, PACK_MAX);
    (void)buf_append(&row->sample, u.at, text != NULL ? u.left : 0);
    (void)map_put_text(r->nested, row->key, row);
    index_names(r, row);
}

static const struct map *load_rows(struct rules *r)
{
    if (r->nested == NULL) {
        r->nested = map_new();
        r->nested_names = map_new();
        if (r->setup.db != NULL &&
            profiledb_each(r->setup.db, PROFILEDB_META, LASTNESTED_PREFIX,
                           strlen(LASTNESTED_PREFIX), on_row, r) < 0) {
            (void)lastignore_fail_read(&r->err);
        }
    }
    return r->nested;
}

static void free_row(void *patterns)
{
    struct last_patterns *row = patterns;

    buf_close(&row->sample);
    free(row->text);
    free(row->departed_key);
    free(row->key);
    free(row);
}

static void free_users(void *first)
{
    for (struct sample_user *u = first, *next; u != NULL; u = next) {
        next = u->next;
        free(u);
    }
}

void lastnested_close(struct rules *r)
{
    map_free(r->new_files, free);
    map_free(r->nested_names, free_users);
    map_free(r->nested, free_row);
}

/* ---- Recognizing --------------------------------------------------------- */

static struct sample_match compare(const struct rules *r, const char *path,
                                   const struct last_patterns *row)
{
    const int dir = directories_open_at(r, path);
    const struct sample_match n = sample_compare_at(dir, &row->sample);

    fd_close(dir);
    return n;
}

static bool resembles(const struct sample_match *n)
{
    return n->equal > 0 && 2 * n->present > n->all;
}

/* A subdirectory that has moved out may have most of the sampled files. */
static enum kinship find_kinship(const struct rules *r,
                                 const struct last_patterns *row,
                                 const char *path)
{
    const struct sample_match n = compare(r, path, row);

    if (!resembles(&n) || sample_lacks_top_files(&n)) {
        return KIN_NONE;
    }
    return n.same_inode > 0 ? KIN_MOVED : KIN_COPY;
}

enum kinship lastnested_find_kinship(struct rules *r, const char *path,
                                     const struct rules_directory *d)
{
    const struct last_patterns *row = map_get_text(load_rows(r), path);

    return row != NULL ? find_kinship(r, row, d->absolute) : KIN_NONE;
}

bool lastnested_is_in_place(struct rules *r, const char *path)
{
    const struct last_patterns *row = map_get_text(load_rows(r), path);

    if (row == NULL || buf_length(&row->sample) == 0) {
        return directories_exists(r, path);
    }
    return compare(r, path, row).present > 0;
}

const char *lastnested_departed_name(struct rules *r, const char *path)
{
    const struct last_patterns *row = map_get_text(load_rows(r), path);

    return row != NULL ? row->departed_key : "";
}

static bool has_departed(const struct last_patterns *row)
{
    return strstr(row->key, "//") != NULL;
}

static size_t path_length(const struct last_patterns *row)
{
    return has_departed(row) ? (size_t)(strstr(row->key, "//") - row->key)
                             : strlen(row->key);
}

struct owner_walk {
    struct treewalk walk;
    struct rules *r;
};

static enum leftout_cause take_directories(void *arg,
                                           const struct treewalk_entry *x)
{
    (void)arg;
    return S_ISDIR(x->status.st_mode) ? LEFTOUT_NONE : LEFTOUT_IGNORED;
}

static int note_owner(void *arg, struct treewalk_dir *dir)
{
    const struct owner_walk *w = arg;

    if (dir->depth > 1 && !state_is_in_previous(w->r, dir->path) &&
        faccessat(dir->fd, IGNORE_FILE, F_OK, 0) == 0) {
        (void)map_put_text(w->r->new_files, dir->path,
                           mem_join(w->r->top, dir->path));
    }
    return dir->depth <= MANIFEST_DEPTH_MAX ? treewalk_read(&w->walk, dir) : 0;
}

/* Returns the new directories that have a .p2pignore. The running walk may not
 * have reached them yet. */
static const struct map *list_new_files(struct rules *r)
{
    static const atomic_bool never;
    struct owner_walk w = {.walk = {.cancel = &never,
                                    .judge = take_directories,
                                    .on_directory = note_owner,
                                    .arg = &w},
                           .r = r};

    if (r->new_files == NULL) {
        const int fd = open(r->top, O_RDONLY | O_DIRECTORY | O_CLOEXEC);

        r->new_files = map_new();
        if (fd >= 0) {
            (void)treewalk_run(&w.walk, fd);
        }
    }
    return r->new_files;
}

/* Returns the path to which the directory of `row` has moved together with its
 * .p2pignore, or NULL. */
static const char *find_moved_file(struct rules *r,
                                   const struct last_patterns *row)
{
    const char *path;
    size_t cursor = 0;

    if (lastnested_is_in_place(r, row->key)) {
        return NULL;
    }
    do {
        path = map_next(list_new_files(r), &cursor, NULL, NULL);
    } while (path != NULL && find_kinship(r, row, path) != KIN_MOVED);
    r->needs_previous |= path != NULL;
    return path;
}

static bool has_lost_its_file(struct rules *r, const struct last_patterns *row)
{
    return has_departed(row) || (!fd_exists_in(row->key, IGNORE_FILE) &&
                                 find_moved_file(r, row) == NULL);
}

/* Returns how closely `d` resembles the directory of `row`; 0 if it has not
 * come from there. Only the paths in `among` count. If that is NULL, the source
 * must have lost its file; otherwise the user has left it out of a copy on
 * purpose.
 */
static unsigned rate_source(struct rules *r, const struct rules_directory *d,
                            const struct last_patterns *row,
                            const struct map *among)
{
    struct sample_match n;

    if (among != NULL && map_get(among, row->key, path_length(row)) == NULL) {
        return 0;
    }
    n = compare(r, d->absolute, row);
    if (!resembles(&n) || (among == NULL && !has_lost_its_file(r, row))) {
        return 0;
    }
    /* The directory itself goes before its copies. Of its rows, that of a
     * present path is the newest. */
    return 1 + 2 * (n.same_inode > 0) + !has_departed(row);
}

/* Returns the row of the directory that `d` was moved or copied from, or NULL.
 */
static const struct last_patterns *find_source(struct rules *r,
                                               const struct rules_directory *d,
                                               const struct map *among)
{
    DIR *list = map_count(r->nested_names) > 0 ? opendir(d->absolute) : NULL;
    const struct last_patterns *found = NULL;
    const struct dirent *entry;
    unsigned best = 0;

    while (list != NULL && (entry = readdir(list)) != NULL) {
        const struct sample_user *u =
            map_get_text(r->nested_names, entry->d_name);

        for (; u != NULL; u = u->next) {
            const unsigned rating = rate_source(r, d, u->row, among);

            if (rating > best) {
                best = rating;
                found = u->row;
            }
        }
    }
    if (list != NULL) {
        closedir(list);
    }
    return found;
}

char *lastnested_find_origin(struct rules *r, const struct rules_directory *d,
                             const struct map *among)
{
    const struct last_patterns *row;

    (void)load_rows(r);
    row = find_source(r, d, among);
    return row != NULL ? mem_strndup(row->key, path_length(row)) : NULL;
}

const char *lastnested_text_at(struct rules *r, const char *path)
{
    const struct last_patterns *row = map_get_text(load_rows(r), path);

    return row != NULL && strcmp(row->text, ROW_UNKNOWN) != 0 ? row->text
                                                              : NULL;
}

char *lastnested_recall(struct rules *r, const struct rules_directory *d)
{
    const struct last_patterns *row = map_get_text(load_rows(r), d->absolute);
    const bool is_new = directories_is_new(r, d);
    const char *moved = row != NULL && !is_new ? find_moved_file(r, row) : NULL;
    /* The file may have been edited before it left with its directory. */
    char *text = moved != NULL ? rules_read_patterns(moved) : NULL;

    if (text != NULL) {
        return text;
    }
    /* Patterns do not pass to unrelated files at the same path. */
    if (row != NULL && is_new && !lastnested_is_in_place(r, d->absolute)) {
        r->needs_previous = true;
        row = NULL;
    }
    if (row == NULL && (is_new || !rules_were_stored(r))) {
        row = find_source(r, d, NULL);
        r->needs_previous |= row != NULL;
    }
    return row != NULL ? mem_strdup(row->text) : NULL;
}

/* ---- Storing ------------------------------------------------------------- */

/* Takes `key`. */
static void store(struct profiledb *db, char *key, const char *text,
                  const struct buf *sample)
{
    struct buf value;

    buf_init(&value, PACK_MAX);
    pack_text(&value, text);
    (void)buf_append(&value, buf_head(sample), buf_length(sample));
    profiledb_put(db, PROFILEDB_META, key, strlen(key), buf_head(&value),
                  buf_length(&value));
    buf_close(&value);
    free(key);
}

void lastnested_store_text_of(struct profiledb *db, const char *path,
                              const char *text, const char *files)
{
    struct buf sample;

    buf_init(&sample, PACK_MAX);
    sample_take(files, &sample);
    store(db, mem_printf(LASTNESTED_PREFIX "%s", path), text, &sample);
    buf_close(&sample);
}

void lastnested_store_text(struct profiledb *db, const char *path,
                           const char *text)
{
    lastnested_store_text_of(db, path, text, path);
}

/* Keep the row of a directory that has left its path, since it may come back
 * without its file. */
static void store_departed(const struct rules *r,
                           const struct last_patterns *row)
{
    if (buf_length(&row->sample) > 0) {
        store(r->setup.db,
              mem_printf(LASTNESTED_PREFIX "%s", row->departed_key), row->text,
              &row->sample);
    }
    metarow_set(r->setup.db, mem_printf(LASTNESTED_PREFIX "%s", row->key),
                NULL);
}

/* The lost patterns of a top come from its own last share, or from a folder
 * that it resembles. A scan of an enclosing folder may have read newer ones. */
static const char *choose_text(struct rules *r, const struct rules_directory *d)
{
    const char *last = lastnested_text_at(r, d->absolute);

    if (d == r->root && d->is_remembered && last != NULL &&
        lastnested_is_in_place(r, d->absolute)) {
        return last;
    }
    return d->text != NULL ? d->text : "";
}

void lastnested_store_directory(struct rules *r,
                                const struct rules_directory *d, bool is_search)
{
    const char *text = choose_text(r, d);
    const struct last_patterns *old = map_get_text(load_rows(r), d->absolute);
    const int dir = directories_open_at(r, d->absolute);
    const bool is_sampled = old != NULL && buf_length(&old->sample) > 0;

    /* A later walk may still need the old sample, to find a moved directory. */
    if (is_sampled && (!is_search || sample_is_current(dir, &old->sample))) {
        if (!text_equal(old->text, text)) {
            store(r->setup.db, mem_printf(LASTNESTED_PREFIX "%s", d->absolute),
                  text, &old->sample);
        }
    } else if (dir >= 0) {
        lastnested_store_text(r->setup.db, d->absolute, text);
    }
    fd_close(dir);
}

/* A scan of the folder around it decides whether the top has left. A
 * directory whose .p2pignore is unchanged has only lost files. */
static bool has_left(struct rules *r, const struct last_patterns *row)
{
    const char *inside = directories_inside(r, row->key);
    const struct rules_directory *d;

    if (inside == NULL || *inside == '\0' || has_departed(row)) {
        return false;
    }
    d = map_get_text(r->directories, inside);
    if (d == NULL) { /* not visited */
        return !directories_exists(r, row->key);
    }
    return (d->is_remembered || !text_equal(d->text, row->text)) &&
           !lastnested_is_in_place(r, row->key);
}

void lastnested_store(struct rules *r, bool is_search)
{
    const struct map *rows = load_rows(r);
    const struct last_patterns *row;
    const struct rules_directory *d;
    size_t cursor = 0;

    while (is_search && (row = map_next(rows, &cursor, NULL, NULL)) != NULL) {
        if (has_left(r, row)) {
            store_departed(r, row);
        }
    }
    for (cursor = 0;
         (d = map_next(r->directories, &cursor, NULL, NULL)) != NULL;) {
        if (d->text != NULL || d->replaced != NULL) {
            lastnested_store_directory(r, d, is_search);
        }
    }
}

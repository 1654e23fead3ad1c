/* SPDX-License-Identifier: MIT */
/* Key in the table "follows":
 *
 *   "seen PATH"   the directory that --once last found at PATH: its birth time
 *                 and real path, and when it replaced another one (pack.h)
 */
#include "config.h"

#include "engine/sync/path_check/path_survey.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <sys/stat.h>

#include "engine/local/disk/disk.h"
#include "engine/local/disk/mounts.h"
#include "engine/local/index/indexrow.h"
#include "engine/local/index/pack.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/store/place.h"
#include "engine/sync/path_check/path_directory.h"
#include "engine/sync/path_check/path_root.h"
#include "util/buf.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"

struct known_directory {
    struct path_directory facts;
    bool is_item; /* it is the folder of a copy */
    char path[];
};

struct path_survey {
    char *root;
    struct known_directory *own; /* the entry of `root`, after the scan */
    struct map *known;           /* path -> struct known_directory */
    struct map *files;           /* a set of paths that exist */
    struct tracked_copy *tracked;
    size_t tracked_count;
};

struct path_survey *path_survey_new(const char *root)
{
    const struct path_survey s = {
        .root = mem_strdup(root), .known = map_new(), .files = map_new()};

    return mem_dup(&s, sizeof s);
}

void path_survey_free(struct path_survey *s)
{
    if (s == NULL) {
        return;
    }
    for (size_t n = 0; n < s->tracked_count; n++) {
        path_search_close(&s->tracked[n].search);
    }
    free(s->tracked);
    map_free(s->known, free);
    map_free(s->files, NULL);
    free(s->root);
    free(s);
}

static struct known_directory *add(struct path_survey *s, const char *path)
{
    struct known_directory *k = map_get_text(s->known, path);

    if (k == NULL) {
        k = mem_calloc(1, sizeof *k + strlen(path) + 1);
        memcpy(k->path, path, strlen(path) + 1);
        (void)map_put_text(s->known, path, k);
    }
    return k;
}

/* The copy's own folder, or the directory of a single file; free(). */
static char *directory_of(const struct index_row *row)
{
    return row->is_directory ? mem_join(row->directory, row->file_name)
                             : mem_strdup(row->directory);
}

void path_survey_add_copy(struct path_survey *s, const struct index_row *row)
{
    char *path = directory_of(row);

    add(s, path)->is_item |= row->is_directory && !row->is_original;
    free(path);
}

void path_survey_add_directory(struct path_survey *s, const char *path)
{
    (void)add(s, path);
}

void path_survey_track(struct path_survey *s, const struct index_row *row,
                       bool is_sought, bool may_be_lost)
{
    struct tracked_copy *copy;

    s->tracked = mem_resize(s->tracked, s->tracked_count + 1, sizeof *copy);
    copy = &s->tracked[s->tracked_count++];
    *copy =
        (struct tracked_copy){.is_sought = is_sought,
                              .may_be_lost = may_be_lost,
                              .is_unfinished = row->state == INDEX_INCOMPLETE,
                              .arrival_ns = path_directory_arrival_ns(row)};
    path_search_init(&copy->search, row);
}

/* The verdict on a missing copy that came to the directory `k` at `ns`. */
static enum path_verdict judge(const struct known_directory *k, int64_t ns)
{
    struct path_evidence facts = {.presence = PRESENCE_MISSING,
                                  .arrival_ns = ns};

    if (k != NULL) {
        facts.directory = k->facts;
    }
    return path_verdict(&facts);
}

/* ---- On a worker --------------------------------------------------------- */

/* Returns the part of `path` that leads to `root`, or NULL; free(). Paths in
 * the set `tried` are skipped, and new ones are added to it. */
static char *find_alias(const char *path, const char *root, struct map *tried)
{
    char *alias = mem_strdup(path);

    while (alias[0] != '\0' && map_put_text(tried, alias, tried) == NULL) {
        if (place_is_same(alias, root)) {
            return alias;
        }
        *strrchr(alias, '/') = '\0';
    }
    free(alias);
    return NULL;
}

/* Copies are found by the text of their paths, and a script may reach its
 * directory through a symbolic link. */
static void respell_root(struct path_survey *s)
{
    const struct known_directory *k;
    struct map *tried;
    char *alias = NULL;

    for (size_t at = 0; (k = map_next(s->known, &at, NULL, NULL)) != NULL;) {
        if (mounts_is_below(k->path, s->root)) {
            return;
        }
    }
    tried = map_new();
    for (size_t at = 0;
         alias == NULL && (k = map_next(s->known, &at, NULL, NULL)) != NULL;) {
        alias = find_alias(k->path, s->root, tried);
    }
    map_free(tried, NULL);
    if (alias != NULL) {
        free(s->root);
        s->root = alias;
    }
}

/* When the directory `real` replaced the one stored under `key`, or 0. */
static int64_t find_swap_ns(struct profiledb *db, const char *key,
                            const char *real, int64_t birth_ns)
{
    uint8_t *value = NULL;
    size_t size = 0;
    int64_t ns = 0;

    if (profiledb_get(db, PROFILEDB_FOLLOWS, key, strlen(key), &value, &size) ==
        0) {
        struct unpack u = {.at = value, .left = size};
        const bool has_same_birth = unpack_number(&u) == (uint64_t)birth_ns;
        const bool has_same_path = text_equal(unpack_text(&u), real);

        /* If the disk has no birth times, a stored one proves nothing, and
         * neither does the swap that was inferred from it. */
        if (has_same_path && has_same_birth) {
            ns = (int64_t)unpack_number(&u);
        } else if (!has_same_path || birth_ns != 0) {
            ns = clock_wall_ms() * 1000000;
        }
    }
    free(value);
    return ns;
}

/* A changed link or a rename can put an older directory at the path. It counts
 * as created when it was first seen there. */
static void note_swap(struct known_directory *root, struct profiledb *db)
{
    char *key = mem_printf("seen %s", root->path);
    char *real = realpath(root->path, NULL);

    if (real == NULL) {
        profiledb_delete(db, PROFILEDB_FOLLOWS, key, strlen(key));
    } else {
        const int64_t birth_ns = mounts_birth_ns(AT_FDCWD, real);
        const int64_t swap_ns = find_swap_ns(db, key, real, birth_ns);
        struct buf value;

        buf_init(&value, PACK_MAX);
        pack_number(&value, (uint64_t)birth_ns);
        pack_text(&value, real);
        pack_number(&value, (uint64_t)swap_ns);
        profiledb_put(db, PROFILEDB_FOLLOWS, key, strlen(key), buf_head(&value),
                      buf_length(&value));
        buf_close(&value);
        root->facts.created_ns = MAX(root->facts.created_ns, swap_ns);
    }
    free(real);
    free(key);
}

void path_survey_run(struct path_survey *s, struct profiledb *db)
{
    struct known_directory *k;

    respell_root(s);
    s->own = add(s, s->root);
    if (path_root_check_disk(db, s->root, &(struct err){0}) < 0) {
        return;
    }
    for (size_t at = 0; (k = map_next(s->known, &at, NULL, NULL)) != NULL;) {
        if (mounts_is_below(k->path, s->root)) {
            k->facts = path_directory_examine(k->path, k->is_item);
        }
    }
    note_swap(s->own, db);
}

static bool is_missing(const struct tracked_copy *copy, struct profiledb *db)
{
    const struct path_search *at = &copy->search;

    return place_is_missing(db, at->directory, at->name,
                            copy->is_unfinished ? at->staging : NULL);
}

static bool is_lost(struct path_survey *s, const struct tracked_copy *copy,
                    struct profiledb *db)
{
    struct known_directory *k;

    if (mounts_is_below(copy->search.directory, s->root)) {
        return path_verdict_is_lost(judge(s->own, copy->arrival_ns)) &&
               is_missing(copy, db);
    }
    if (!is_missing(copy, db)) {
        return false; /* its disk may hang */
    }
    k = add(s, copy->search.directory);
    k->facts = path_directory_examine(k->path, false);
    return path_verdict_is_lost(judge(k, copy->arrival_ns));
}

void path_survey_run_tracked(struct path_survey *s, struct profiledb *db,
                             bool adopts)
{
    const bool has_disk =
        path_root_check_disk(db, s->root, &(struct err){0}) == 0;

    s->own = add(s, s->root);
    if (has_disk) {
        s->own->facts = path_directory_examine(s->root, false);
    }
    for (size_t n = 0; n < s->tracked_count && !disk_is_ending(); n++) {
        struct tracked_copy *copy = &s->tracked[n];

        copy->is_lost = has_disk && copy->may_be_lost && is_lost(s, copy, db);
        if (copy->is_sought) {
            path_search_run(&copy->search, db, s->root, adopts);
        }
    }
}

void path_survey_find_file(struct path_survey *s, const char *path)
{
    struct stat st;

    if (!mounts_is_below(path, s->root)) {
        return;
    }
    if (lstat(path, &st) == 0 || (errno != ENOENT && errno != ENOTDIR)) {
        path_survey_note_file(s, path, true);
    }
}

/* ---- On the loop --------------------------------------------------------- */

const char *path_survey_root(const struct path_survey *s)
{
    return s->root;
}

const struct tracked_copy *path_survey_tracked(const struct path_survey *s,
                                               size_t n)
{
    return n < s->tracked_count ? &s->tracked[n] : NULL;
}

void path_survey_note_file(struct path_survey *s, const char *path, bool exists)
{
    if (exists) {
        (void)map_put_text(s->files, path, s);
    } else {
        (void)map_remove_text(s->files, path);
    }
}

enum path_verdict path_survey_judge_file(const struct path_survey *s,
                                         const char *path, int64_t ns)
{
    return map_get_text(s->files, path) != NULL ? PATH_HERE : judge(s->own, ns);
}

enum path_verdict path_survey_judge(const struct path_survey *s,
                                    const struct index_row *row, bool or_inner)
{
    char *path = directory_of(row);
    const int64_t ns = path_directory_arrival_ns(row);
    enum path_verdict verdict =
        judge(mounts_is_below(path, s->root) ? s->own : NULL, ns);

    if (or_inner && !path_verdict_is_lost(verdict)) {
        verdict = judge(map_get_text(s->known, path), ns);
    }
    free(path);
    return verdict;
}

/* SPDX-License-Identifier: MIT */
/* Key in the table "follows":
 *
 *   "seen PATH"   the directory that --once last found at PATH: its birth time
 *                 and real path, and when it replaced another one (pack.h)
 */
#include "config.h"

#include "engine/sync/follow/follow_directory.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <sys/stat.h>

#include "engine/local/disk/mounts.h"
#include "engine/local/disk/xattr_tag.h"
#include "engine/local/index/indexrow.h"
#include "engine/local/index/pack.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/store/place.h"
#include "engine/sync/follow/follow_place.h"
#include "util/buf.h"
#include "util/clock.h"
#include "util/fd.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"

#define SECOND_NS INT64_C(1000000000)

struct known_directory {
    /* INT64_MAX if it does not exist; 0 if the time is unknown. */
    int64_t created_ns;
    bool is_item; /* it is the folder of a copy */
    char path[];
};

struct follow_directory {
    char *top;
    struct known_directory *own; /* the entry of `top`, after the scan */
    struct map *known;           /* path -> struct known_directory */
};

struct follow_directory *follow_directory_new(const char *top)
{
    const struct follow_directory d = {.top = mem_strdup(top),
                                       .known = map_new()};

    return mem_dup(&d, sizeof d);
}

void follow_directory_free(struct follow_directory *d)
{
    if (d != NULL) {
        map_free(d->known, free);
        free(d->top);
        free(d);
    }
}

static struct known_directory *add(struct follow_directory *d, const char *path)
{
    struct known_directory *k = map_get_text(d->known, path);

    if (k == NULL) {
        k = mem_calloc(1, sizeof *k + strlen(path) + 1);
        memcpy(k->path, path, strlen(path) + 1);
        (void)map_put_text(d->known, path, k);
    }
    return k;
}

/* The copy's own folder, or the directory of a single file; free(). */
static char *directory_of(const struct index_row *row)
{
    return row->is_directory ? mem_join(row->directory, row->file_name)
                             : mem_strdup(row->directory);
}

void follow_directory_add_copy(struct follow_directory *d,
                               const struct index_row *row)
{
    char *path = directory_of(row);

    add(d, path)->is_item |= row->is_directory && !row->is_original;
    free(path);
}

void follow_directory_add_rule(struct follow_directory *d, const char *path)
{
    (void)add(d, path);
}

/* ---- On a worker --------------------------------------------------------- */

/* Returns the part of `path` that leads to `top`, or NULL; free(). Paths in the
 * set `tried` are skipped, and new ones are added to it. */
static char *find_alias(const char *path, const char *top, struct map *tried)
{
    char *alias = mem_strdup(path);

    while (alias[0] != '\0' && map_put_text(tried, alias, tried) == NULL) {
        if (place_is_same(alias, top)) {
            return alias;
        }
        *strrchr(alias, '/') = '\0';
    }
    free(alias);
    return NULL;
}

/* Copies are found by the text of their paths, and a script may reach its
 * directory through a symbolic link. */
static void respell_top(struct follow_directory *d)
{
    const struct known_directory *k;
    struct map *tried;
    char *alias = NULL;

    for (size_t at = 0; (k = map_next(d->known, &at, NULL, NULL)) != NULL;) {
        if (mounts_is_below(k->path, d->top)) {
            return;
        }
    }
    tried = map_new();
    for (size_t at = 0;
         alias == NULL && (k = map_next(d->known, &at, NULL, NULL)) != NULL;) {
        alias = find_alias(k->path, d->top, tried);
    }
    map_free(tried, NULL);
    if (alias != NULL) {
        free(d->top);
        d->top = alias;
    }
}

static bool lacks_mark(int dir)
{
    return !xattr_tag_read(dir, ".", &(struct xattr_tag){0}) &&
           xattr_tag_is_possible(dir, ".");
}

/* A folder without our mark was not made by the download, but replaces it. */
static int64_t find_creation_ns(const char *path, bool is_item)
{
    const int dir = open(path, O_PATH | O_DIRECTORY | O_CLOEXEC);
    int64_t ns;

    if (dir < 0) {
        return errno == ENOENT || errno == ENOTDIR ? INT64_MAX : 0;
    }
    ns = is_item && lacks_mark(dir) ? INT64_MAX : mounts_birth_ns(dir, ".");
    fd_close(dir);
    return ns;
}

int64_t follow_directory_creation_ns(const char *path)
{
    return find_creation_ns(path, false);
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

        ns = has_same_birth && has_same_path ? (int64_t)unpack_number(&u)
                                             : clock_wall_ms() * 1000000;
    }
    free(value);
    return ns;
}

/* A changed link or a rename can put an older directory at the path. It counts
 * as created when it was first seen there. */
static void note_swap(struct known_directory *top, struct profiledb *db)
{
    char *key = mem_printf("seen %s", top->path);
    char *real = realpath(top->path, NULL);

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
        top->created_ns = MAX(top->created_ns, swap_ns);
    }
    free(real);
    free(key);
}

void follow_directory_scan(struct follow_directory *d, struct profiledb *db)
{
    struct known_directory *k;

    respell_top(d);
    d->own = add(d, d->top);
    if (follow_place_check_top(db, d->top, NULL, &(struct err){0}) ==
        P2P_ENOENT) {
        return;
    }
    for (size_t at = 0; (k = map_next(d->known, &at, NULL, NULL)) != NULL;) {
        if (mounts_is_below(k->path, d->top)) {
            k->created_ns = find_creation_ns(k->path, k->is_item);
        }
    }
    note_swap(d->own, db);
}

/* ---- On the loop --------------------------------------------------------- */

const char *follow_directory_top(const struct follow_directory *d)
{
    return d->top;
}

static bool is_newer(const struct known_directory *k, int64_t ns)
{
    return k != NULL && k->created_ns > ns;
}

bool follow_directory_is_gone(const struct follow_directory *d, int64_t ns)
{
    return is_newer(d->own, ns);
}

int64_t follow_directory_arrival_ns(const struct index_row *row)
{
    if (row->stamp.ctime_ns > 0) {
        return row->stamp.ctime_ns;
    }
    return row->finished > 0 && row->finished < INT64_MAX / SECOND_NS - 1
               ? (row->finished + 1) * SECOND_NS
               : INT64_MAX - 1;
}

bool follow_directory_has_lost(const struct follow_directory *d,
                               const struct index_row *row, bool or_inner)
{
    char *path = directory_of(row);
    const int64_t ns = follow_directory_arrival_ns(row);
    const bool has_lost =
        mounts_is_below(path, d->top) &&
        (is_newer(d->own, ns) ||
         (or_inner && is_newer(map_get_text(d->known, path), ns)));

    free(path);
    return has_lost;
}

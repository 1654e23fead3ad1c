/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/mirror/serve_unpublished.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/local/disk/mounts.h"
#include "engine/local/index/indexrow.h"
#include "engine/local/profile/profile.h"
#include "engine/local/store/place.h"
#include "engine/local/store/unpublished.h"
#include "engine/sync/location/location_row.h"
#include "engine/sync/mirror/mirror_parts.h"
#include "engine/sync/pending/original.h"
#include "msgq/command.h"
#include "util/map.h"
#include "util/mem.h"

/* A directory that is renamed during a scan can escape that scan. */
enum { MISSES_WHEN_GONE = 2 };

void serve_unpublished_note_scan(struct mirror *s, const struct dirscan *found)
{
    if (found->paths == NULL) {
        map_free(s->inodes, free);
        s->inodes = map_new();
    }
    for (size_t i = 0; i < found->dir_count; i++) {
        const struct dirscan_dir *d = &found->dirs[i];

        free(map_put_text(s->inodes, d->path,
                          mem_dup(&d->inode, sizeof d->inode)));
    }
}

/* The inode of the parent of `path`; 0 if the scans did not find that. */
static uint64_t directory_of(const struct mirror *s, const char *path)
{
    const char *slash = strrchr(path, '/');
    const uint64_t *inode =
        map_get(s->inodes, path, slash != NULL ? (size_t)(slash - path) : 0);

    return inode != NULL ? *inode : 0;
}

void serve_unpublished_add(struct mirror *s, const char *path,
                           const struct storage_stamp *stamp)
{
    char *absolute = mem_join(s->directory, path);

    unpublished_put(s->unpublished, absolute, stamp, directory_of(s, path));
    free(absolute);
}

bool serve_unpublished_has(const struct mirror *s, const char *path)
{
    char *absolute = mem_join(s->directory, path);
    const bool has = unpublished_has(s->unpublished, absolute, NULL);

    free(absolute);
    return has;
}

bool serve_unpublished_take(struct mirror *s, const char *path)
{
    char *absolute = mem_join(s->directory, path);
    const bool has = unpublished_has(s->unpublished, absolute, NULL);

    unpublished_remove(s->unpublished, absolute);
    free(absolute);
    return has;
}

void serve_unpublished_forget(struct core *c, const struct command *command)
{
    if (command->path != NULL && command->group != NULL) {
        unpublished_forget(profile_db(c->profile), command->group,
                           command->path);
    }
}

static const char *relative(const struct mirror *s,
                            const struct unpublished_file *f)
{
    const char *path = f->path + strlen(s->directory);

    return path + (*path == '/');
}

static bool is_missed(const struct mirror *s, const struct dirscan *found,
                      const struct unpublished_file *f)
{
    const char *path;

    if (!mounts_is_below(f->path, s->directory)) {
        return false;
    }
    path = relative(s, f);
    return dirscan_find(found, path) == NULL &&
           !dirscan_may_hold(found, path) &&
           !place_served_is_away(s->disks, path);
}

bool serve_unpublished_is_missed(const struct mirror *s,
                                 const struct dirscan *found)
{
    const struct unpublished_file *f;
    size_t cursor = 0;

    do {
        f = unpublished_next(s->unpublished, &cursor);
    } while (f != NULL && (f->misses > 0 || !is_missed(s, found, f)));
    return f != NULL;
}

/* Has a slash, so that it equals no file's name. */
static char *stamp_key(uint64_t size, int64_t mtime_ns)
{
    return mem_printf("%" PRIu64 "/%" PRId64, size, mtime_ns);
}

static void note_missed(struct mirror *s, const struct unpublished_file *f)
{
    char *key = stamp_key(f->size, f->mtime_ns);

    (void)map_put_text(s->missed, key, s);
    (void)map_put_text(s->missed, strrchr(f->path, '/') + 1, s);
    free(key);
}

void serve_unpublished_begin(struct mirror *s, const struct dirscan *found)
{
    struct unpublished_file *f;
    size_t cursor = 0;

    while ((f = unpublished_next(s->unpublished, &cursor)) != NULL) {
        f->misses = is_missed(s, found, f) ? f->misses + 1 : 0;
        if (f->misses > 0) {
            note_missed(s, f);
        }
    }
}

/* Whether the file's directory is still at its path. Another directory of that
 * name does not count. */
static bool has_directory(const struct mirror *s,
                          const struct unpublished_file *f)
{
    const char *path = relative(s, f);
    const uint64_t now = directory_of(s, path);

    if (strchr(path, '/') == NULL) {
        return true;
    }
    return now != 0 && (f->directory == 0 || f->directory == now);
}

/* A file whose directory is missing too may lie where scans do not look: below
 * a hidden or ignored name, or behind a link. */
static bool has_left(const struct mirror *s, const struct dirscan *found,
                     const struct unpublished_file *f)
{
    return f->misses >= MISSES_WHEN_GONE &&
           (!found->has_skipped || has_directory(s, f));
}

/* Whether the file was found, and stored, under another path. */
static bool has_moved(const struct mirror *s, const struct unpublished_file *f)
{
    const struct unpublished_file *twin =
        unpublished_find_twin(s->unpublished, f);

    return f->misses > 0 && twin != NULL && twin->misses == 0;
}

bool serve_unpublished_end(struct mirror *s, const struct dirscan *found)
{
    const struct unpublished_file *f;
    size_t cursor = 0;
    bool is_unsure = false;

    map_free(s->missed, NULL);
    s->missed = map_new();
    while ((f = unpublished_next(s->unpublished, &cursor)) != NULL) {
        if (has_left(s, found, f) || has_moved(s, f)) {
            unpublished_remove(s->unpublished, f->path);
        } else if (f->misses > 0) {
            note_missed(s, f);
            is_unsure |= f->misses < MISSES_WHEN_GONE;
        }
    }
    return is_unsure;
}

void serve_unpublished_note_row(struct mirror *s, const char *path,
                                const struct index_row *row)
{
    if (!row->is_withdrawn) {
        (void)serve_unpublished_take(s, path);
    } else if (!row->is_retired && original_newer(s->core, row) == NULL &&
               !serve_unpublished_has(s, path)) {
        const struct storage_stamp stamp = location_row_stamp(row);

        serve_unpublished_add(s, path, &stamp);
    }
}

/* Whether `file` may be a missed one that was moved and edited, or renamed. */
static bool resembles_missed(const struct mirror *s, const char *absolute,
                             const struct dirscan_file *file)
{
    char *key = stamp_key(file->stamp.size, file->stamp.mtime_ns);
    const bool does =
        map_get_text(s->missed, key) != NULL ||
        map_get_text(s->missed, strrchr(absolute, '/') + 1) != NULL;

    free(key);
    return does;
}

/* If a new directory has taken the name of the parent of `f`, `file` is
 * probably another file than `f`. Before it takes the row, keep `f` as a missed
 * file, under a hidden path that no scan finds. */
static void keep_displaced(struct mirror *s, const struct unpublished_file *f,
                           const struct dirscan_file *file)
{
    const struct storage_stamp stamp = {.size = f->size,
                                        .mtime_ns = f->mtime_ns};
    char *hidden;

    if (has_directory(s, f) ||
        unpublished_find_twin(s->unpublished, f) != NULL ||
        (f->size == file->stamp.size && f->mtime_ns == file->stamp.mtime_ns)) {
        return;
    }
    hidden = mem_printf("%s/.%" PRIu64 "/%s", s->directory, f->directory,
                        file->path);
    unpublished_put(s->unpublished, hidden, &stamp, f->directory);
    unpublished_find(s->unpublished, hidden)->misses = 1;
    note_missed(s, f);
    free(hidden);
}

bool serve_unpublished_judge(struct mirror *s, const struct dirscan_file *file,
                             const struct index_row *row)
{
    char *absolute = mem_join(s->directory, file->path);
    const bool is_published = row != NULL && !row->is_withdrawn;
    const bool is = !is_published &&
                    (unpublished_has(s->unpublished, absolute, &file->stamp) ||
                     resembles_missed(s, absolute, file));
    const struct unpublished_file *before =
        unpublished_find(s->unpublished, absolute);

    if (is && before != NULL) {
        keep_displaced(s, before, file);
    }
    if (is) {
        serve_unpublished_add(s, file->path, &file->stamp);
    }
    free(absolute);
    return is;
}

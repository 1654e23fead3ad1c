/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/path_check/path_search.h"

#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "engine/local/disk/diskping.h"
#include "engine/local/disk/staging.h"
#include "engine/local/disk/xattr_tag.h"
#include "engine/local/index/kept.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/item.h"
#include "engine/local/store/place.h"
#include "engine/local/update/planfile.h"
#include "util/fd.h"
#include "util/map.h"
#include "util/mem.h"
#include "wire/manifest.h"

/* Most files that are hashed to recognise a copy that has no mark. */
enum { SAMPLES_MAX = 8 };

/* The directories that contain the two copies. `old` is -1 if it cannot be
 * reached. */
struct places {
    int old, new;
};

/* The selected files of the old copy, by what the new place has of them. */
struct census {
    size_t alike, different; /* by their size */
    size_t lacking;          /* missing, although the old copy has them */
    unsigned samples;
    bool has_content; /* a sample has the published content */
};

void path_search_init(struct path_search *s, const struct index_row *row)
{
    *s = (struct path_search){
        .key = row->key,
        .directory = mem_strdup(row->directory),
        .name = mem_strdup(row->file_name),
        .staging =
            staging_name(row->file_name, row->group_id, row->by, row->name),
        .was_whole =
            row->is_away && row->is_unmounted && row->state == INDEX_COMPLETE};
}

void path_search_close(struct path_search *s)
{
    free(s->directory);
    free(s->name);
    free(s->staging);
    free(s->found);
    free(s->lacking_kept);
}

/* Links on the way are followed, since a link at the old place may lead to the
 * files. */
static bool stat_file(int dir, const char *path, struct stat *out)
{
    return dir >= 0 && fstatat(dir, path, out, AT_SYMLINK_NOFOLLOW) == 0 &&
           S_ISREG(out->st_mode);
}

static bool has_content(int dir, const char *path, uint64_t size,
                        const uint8_t root[KEPT_ROOT])
{
    struct planfile f = {.size = size};

    memcpy(f.root, root, sizeof f.root);
    return planfile_examine(&(struct plan_top){.fd = dir}, path, &f,
                            STAMP_PROVEN,
                            &(struct storage_stamp){0}) == PLANFILE_FITS;
}

static void count_file(const struct path_search *s, struct places at,
                       const struct planfile *f, struct census *n)
{
    struct stat status;

    if (!stat_file(at.new, f->path, &status)) {
        n->lacking += s->was_whole || stat_file(at.old, f->path, &status);
    } else if ((uint64_t)status.st_size != f->size) {
        n->different++;
    } else {
        n->alike++;
        if (!n->has_content && f->size > 0 && n->samples++ < SAMPLES_MAX) {
            n->has_content = has_content(at.new, f->path, f->size, f->root);
        }
    }
}

/* A copy has the item's mark, or else most of its files. A marked folder
 * without any of them is only what a move has left behind. */
static bool is_copy(struct path_search *s, const struct item_record *old,
                    struct places at)
{
    struct xattr_tag mark;
    const bool is_marked = xattr_tag_read(at.new, s->name, &mark) &&
                           memcmp(mark.item, s->key.copy, XATTR_TAG_ITEM) == 0;
    struct census n = {.has_content = is_marked};

    for (size_t i = 0; i < old->manifest->file_count; i++) {
        if (choice_has(old->chosen, i)) {
            const struct planfile f = planfile_describe(old, s->name, i);

            count_file(s, at, &f, &n);
            planfile_close(&f);
        }
    }
    s->lacks_files = n.lacking > 0;
    if (is_marked) {
        return n.alike + n.different > 0 || n.lacking == 0;
    }
    return n.alike > n.different + n.lacking &&
           (n.has_content || n.samples == 0);
}

/* Equal sizes and dates spare the hashing, as they do for rsync. */
static bool lacks_kept_file(struct places at, const char *path,
                            const struct kept_file *f)
{
    struct stat old, new;

    if (!stat_file(at.old, path, &old)) {
        return false;
    }
    if (!stat_file(at.new, path, &new) || new.st_size != old.st_size) {
        return true;
    }
    return new.st_mtime != old.st_mtime &&
           !has_content(at.new, path, (uint64_t) new.st_size, f->root) &&
           has_content(at.old, path, (uint64_t)old.st_size, f->root);
}

static void compare_kept(struct path_search *s, struct profiledb *db,
                         struct places at)
{
    struct map *list = map_new();
    const struct kept_file *f;
    size_t cursor = 0;

    s->is_kept_unknown = kept_load(db, s->key.copy, list) < 0;
    while (s->lacking_kept == NULL &&
           (f = map_next(list, &cursor, NULL, NULL)) != NULL) {
        char *path = mem_join(s->name, f->path);

        if (!f->leftover.is_set && lacks_kept_file(at, path, f)) {
            s->lacking_kept = mem_strdup(f->path);
        }
        free(path);
    }
    map_free(list, free);
}

static int open_directory(const char *path)
{
    return diskping_answers(path, DISKPING_SPIN_UP)
               ? open(path, O_PATH | O_DIRECTORY | O_CLOEXEC)
               : -1;
}

/* Whether `directory` has the copy, or its unfinished download. */
static bool examine(struct path_search *s, struct profiledb *db,
                    const char *directory, bool adopts)
{
    const struct places at = {.old = open_directory(s->directory),
                              .new = open_directory(directory)};
    struct item_record *old = NULL;
    struct stat status;
    bool has_copy = false;

    if (fstatat(at.new, s->name, &status, AT_SYMLINK_NOFOLLOW) < 0) {
        has_copy = place_exists(directory, s->staging);
    } else if (!S_ISLNK(status.st_mode) &&
               item_load(db, s->key, &old, NULL) == 0) {
        has_copy = is_copy(s, old, at) || adopts;
    }
    if (has_copy) {
        compare_kept(s, db, at);
    }
    item_record_free(old);
    fd_close(at.old);
    fd_close(at.new);
    return has_copy;
}

/* A served file may be in a subdirectory, so each suffix of the old directory's
 * path is tried below the rule's directory, the longest first. */
void path_search_run(struct path_search *s, struct profiledb *db,
                     const char *top, bool adopts)
{
    if (!diskping_answers(top, DISKPING_SPIN_UP)) {
        return;
    }
    for (const char *end = s->directory; s->found == NULL && end != NULL;
         end = *end != '\0' ? strchrnul(end + 1, '/') : NULL) {
        char *directory = mem_printf("%s%s", top, end);
        const bool has_name = place_exists(directory, s->name) ||
                              place_exists(directory, s->staging);

        if (has_name && strcmp(directory, s->directory) != 0 &&
            examine(s, db, directory, adopts)) {
            s->found = mem_strdup(directory);
        }
        free(directory);
    }
}

/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/rules/arrived_files.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "engine/local/disk/diskping.h"
#include "engine/local/disk/layout.h"
#include "engine/local/disk/xattr_tag.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/store/leaves.h"
#include "engine/local/rules/downloads.h"
#include "engine/local/rules/state.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/item.h"
#include "util/fd.h"
#include "util/hex.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"
#include "wire/manifest.h"

enum { ITEM_DIGITS = 2 * XATTR_TAG_ITEM };

char *arrived_files_encode(const struct rules_directory *d,
                           const struct item_record *copy)
{
    char digits[ITEM_DIGITS + 1];
    unsigned depth = 0;

    for (; d->parent != NULL; d = d->parent) {
        depth++;
    }
    hex_encode(copy->copy, XATTR_TAG_ITEM, digits);
    return mem_printf("%s %u %s", digits, depth, copy->group);
}

void arrived_files_decode(const struct rules_directory *d, const char *text,
                          struct arrival_item *out)
{
    unsigned long depth = strtoul(strchrnul(text, ' '), NULL, 10);

    out->text = mem_strdup(text);
    out->top = mem_strdup(d->absolute);
    for (; depth > 0 && strchr(out->top, '/') != NULL; depth--) {
        *strrchr(out->top, '/') = '\0';
    }
}

void arrived_files_close(struct arrival_item *item)
{
    free(item->top);
    free(item->text);
}

/* One set describes all copies of an item. It has their paths, and these keys,
 * each of which begins with the path of a file. */
#define KEY_HERE "%s//here"       /* the copy that is being scanned has it */
#define KEY_MISSING "%s//missing" /* a copy that may have moved here has it */
#define KEY_SIZE "%s//%" PRIu64
#define KEY_CONTENT KEY_SIZE " %s"
/* This key says that the scanned folder is itself a listed copy. */
#define KEY_IS_LISTED "//"

struct path_collection {
    struct profiledb *db;
    struct stat top;
    struct map *set;
};

/* These two take `key`. */
static void add_key(struct map *set, char *key)
{
    (void)map_put_text(set, key, set);
    free(key);
}

static bool has_key(const struct map *set, char *key)
{
    const bool has = map_get_text(set, key) != NULL;

    free(key);
    return has;
}

static char *content_key(const char *path, uint64_t size,
                         const uint8_t root[MANIFEST_HASH])
{
    char digits[2 * MANIFEST_HASH + 1];

    hex_encode(root, MANIFEST_HASH, digits);
    return mem_printf(KEY_CONTENT, path, size, digits);
}

enum copy_place { COPY_HERE, COPY_MISSING, COPY_ELSEWHERE };

static enum copy_place locate(const struct item_record *copy,
                              const struct stat *top)
{
    char *path = mem_join(copy->directory, copy->file_name);
    enum copy_place place = COPY_ELSEWHERE;
    struct stat status;

    if (diskping_answers(path, DISKPING_BRIEF)) {
        if (stat(path, &status) < 0) {
            place = errno == ENOENT ? COPY_MISSING : COPY_ELSEWHERE;
        } else if (status.st_dev == top->st_dev &&
                   status.st_ino == top->st_ino) {
            place = COPY_HERE;
        }
    }
    free(path);
    return place;
}

static void add_files(struct map *set, const struct item_record *copy,
                      enum copy_place place)
{
    const struct manifest *m = copy->manifest;

    for (size_t i = 0; i < m->file_count; i++) {
        const char *path = layout_file(copy->layout, m, i);
        const struct manifest_file *f = &m->files[i];

        if (place == COPY_HERE) {
            add_key(set, mem_printf(KEY_HERE, path));
            continue;
        }
        if (place == COPY_MISSING) {
            add_key(set, mem_printf(KEY_MISSING, path));
        }
        add_key(set, mem_printf(KEY_SIZE, path, f->size));
        add_key(set, content_key(path, f->size, f->root));
    }
}

static void add_copy(void *arg, const struct profiledb_row *row)
{
    const struct path_collection *c = arg;
    struct item_record *copy = row->key_size == INDEX_HASH
                                   ? item_load_at(c->db, row->key, NULL)
                                   : NULL;
    enum copy_place place;

    if (copy == NULL) {
        return;
    }
    place = locate(copy, &c->top);
    if (place == COPY_HERE) {
        add_key(c->set, mem_strdup(KEY_IS_LISTED));
    }
    /* In an unfinished copy, a file of the user's may still be at a new path.
     */
    if (copy->complete) {
        downloads_collect_paths(copy, c->set);
        add_files(c->set, copy, place);
    }
    item_record_free(copy);
}

/* The key of a copy changes when it moves, so all copies of the item are read.
 */
static const struct map *load_copies(struct rules *r,
                                     const struct arrival_item *item)
{
    char *digits = mem_strndup(item->text, ITEM_DIGITS);
    char *key = mem_printf("%s%s", digits, item->top);
    struct path_collection c = {.db = r->setup.db,
                                .set = map_get_text(r->arrived, key)};
    uint8_t prefix[XATTR_TAG_ITEM];

    if (c.set == NULL) {
        c.set = map_new();
        (void)map_put_text(r->arrived, key, c.set);
        if (hex_decode(digits, prefix, sizeof prefix) == 0 &&
            stat(item->top, &c.top) == 0) {
            (void)profiledb_each(c.db, PROFILEDB_ITEMS, prefix, sizeof prefix,
                                 add_copy, &c);
        }
    }
    free(key);
    free(digits);
    return c.set;
}

static bool has_content(const struct map *set, const char *path,
                        const char *absolute, uint64_t size)
{
    uint8_t root[MANIFEST_HASH];
    bool has = has_key(set, mem_printf(KEY_SIZE, path, size));

    if (has && size > 0) {
        const int fd = open(absolute, O_RDONLY | O_NONBLOCK | O_CLOEXEC);

        has = fd >= 0 && leaves_hash_file(fd, size, root) &&
              has_key(set, content_key(path, size, root));
        fd_close(fd);
    }
    return has;
}

/* Another copy may have a newer version, with a namesake of a file that was
 * made here. So only its content counts, unless it may have moved here. */
static bool is_in_copy(const struct map *set, const char *path,
                       const char *absolute)
{
    const bool may_have_moved = map_get_text(set, KEY_IS_LISTED) == NULL;
    struct stat status;

    if (map_get_text(set, path) == NULL) {
        return false;
    }
    if (has_key(set, mem_printf(KEY_HERE, path)) ||
        (may_have_moved && has_key(set, mem_printf(KEY_MISSING, path)))) {
        return true;
    }
    return lstat(absolute, &status) == 0 &&
           (!S_ISREG(status.st_mode) ||
            has_content(set, path, absolute, (uint64_t)status.st_size));
}

/* Whether the previous version of this scan is a version of that item. Loading
 * it once more would slow down each scan of a watch. */
static bool is_previous(const struct rules *r, const struct arrival_item *item)
{
    const char *group = strchr(item->text + ITEM_DIGITS + 1, ' ');

    return r->setup.previous != NULL && group != NULL &&
           text_equal(group + 1, r->setup.group) &&
           strcmp(item->top, r->top) == 0;
}

bool arrived_files_has(struct rules *r, const struct arrival_item *item,
                       const char *path)
{
    const size_t top = strlen(item->top);
    char *full;
    bool has;

    if (state_is_published(r, path) || state_has_moved(r, path)) {
        return true;
    }
    if (strlen(item->text) <= ITEM_DIGITS) {
        return false;
    }
    if (is_previous(r, item)) {
        return choice_find(r->setup.previous, path, strlen(path),
                           &(size_t){0}) > 0;
    }
    full = mem_join(r->top, path);
    has = strncmp(full, item->top, top) == 0 && full[top] == '/' &&
          is_in_copy(load_copies(r, item), full + top + 1, full);
    free(full);
    return has;
}

/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/rules/arrived_files.h"

#include <stdlib.h>
#include <string.h>

#include "engine/local/disk/xattr_tag.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/rules/downloads.h"
#include "engine/local/rules/state.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/item.h"
#include "util/hex.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"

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
                          struct arrival_source *out)
{
    unsigned long depth = strtoul(strchrnul(text, ' '), NULL, 10);

    out->text = mem_strdup(text);
    out->top = mem_strdup(d->absolute);
    for (; depth > 0 && strchr(out->top, '/') != NULL; depth--) {
        *strrchr(out->top, '/') = '\0';
    }
}

void arrived_files_close(struct arrival_source *source)
{
    free(source->top);
    free(source->text);
}

struct path_collection {
    struct profiledb *db;
    struct map *paths;
};

/* In an unfinished copy, a file of the user's may still be at a new path. */
static void add_copy(void *arg, const struct profiledb_row *row)
{
    const struct path_collection *c = arg;
    struct item_record *copy = row->key_size == INDEX_HASH
                                   ? item_load_at(c->db, row->key, NULL)
                                   : NULL;

    if (copy != NULL && copy->complete) {
        downloads_collect_paths(copy, c->paths);
    }
    item_record_free(copy);
}

/* The key of a copy changes when it moves, so all copies of the item count. */
static const struct map *load_paths(struct rules *r, const char *text)
{
    struct path_collection c = {r->setup.db,
                                map_get(r->arrived, text, ITEM_DIGITS)};
    char *digits = c.paths == NULL ? mem_strndup(text, ITEM_DIGITS) : NULL;
    uint8_t item[XATTR_TAG_ITEM];

    if (digits != NULL) {
        c.paths = map_new();
        (void)map_put_text(r->arrived, digits, c.paths);
        if (hex_decode(digits, item, sizeof item) == 0) {
            (void)profiledb_each(c.db, PROFILEDB_ITEMS, item, sizeof item,
                                 add_copy, &c);
        }
    }
    free(digits);
    return c.paths;
}

/* Whether the previous version of this scan is a version of that item. Loading
 * it once more would slow down each scan of a watch. */
static bool is_previous(const struct rules *r,
                        const struct arrival_source *source)
{
    const char *group = strchr(source->text + ITEM_DIGITS + 1, ' ');

    return r->setup.previous != NULL && group != NULL &&
           text_equal(group + 1, r->setup.group) &&
           strcmp(source->top, r->top) == 0;
}

bool arrived_files_has(struct rules *r, const struct arrival_source *source,
                       const char *path)
{
    const size_t top = strlen(source->top);
    char *full;
    bool has;

    if (state_is_published(r, path) || state_has_moved(r, path)) {
        return true;
    }
    if (strlen(source->text) <= ITEM_DIGITS) {
        return false;
    }
    if (is_previous(r, source)) {
        return choice_find(r->setup.previous, path, strlen(path),
                           &(size_t){0}) > 0;
    }
    full = mem_join(r->top, path);
    has = strncmp(full, source->top, top) == 0 && full[top] == '/' &&
          map_get_text(load_paths(r, source->text), full + top + 1) != NULL;
    free(full);
    return has;
}

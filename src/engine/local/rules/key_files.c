/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/rules/key_files.h"

#include <stdlib.h>
#include <sys/stat.h>

#include "engine/local/disk/beneath.h"
#include "engine/local/index/metarow.h"
#include "engine/local/rules/published_content.h"
#include "engine/local/rules/rows.h"
#include "engine/local/rules/state.h"
#include "util/hex.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"
#include "wire/manifest.h"

/* The rest of a key is a path, or CHECKED. The value is WITHHELD, the Merkle
 * root of a published key that has moved there, or empty. */
#define KEY_FILE_PREFIX "key file %s\n%s//" /* group, top */
#define WITHHELD "withheld" /* no key has been published at this path */
/* This row exists once a whole scan has checked the published files. Releases
 * up to 0.10 published keys like other files. */
#define CHECKED "/"

/* If the rows cannot be read, the published files are just checked again. */
void key_files_open(struct rules *r)
{
    const char *group = r->setup.group;

    if (rules_rows_load(&r->keys, group != NULL ? r->setup.db : NULL,
                        mem_printf(KEY_FILE_PREFIX, group != NULL ? group : "",
                                   r->top)) < 0) {
        free(map_remove_text(r->keys.values, CHECKED));
    }
    r->has_checked_keys = key_files_has(r, CHECKED);
}

bool key_files_has(const struct rules *r, const char *path)
{
    return map_get_text(r->keys.values, path) != NULL;
}

bool key_files_is_withheld(const struct rules *r, const char *path)
{
    return text_equal(map_get_text(r->keys.values, path), WITHHELD);
}

static void set_row(struct rules *r, const char *path, const char *value)
{
    (void)rules_rows_set(&r->keys, path, value);
    free(map_put_text(r->keys.values, path, mem_strdup(value)));
}

void key_files_add(struct rules *r, const char *path, bool is_included)
{
    if (is_included) {
        set_row(r, path, "");
    } else if (!key_files_has(r, path)) {
        const bool may_be_published =
            !r->has_checked_keys && state_is_published(r, path);

        set_row(r, path, may_be_published ? "" : WITHHELD);
    }
}

/* A copy that was withheld does not take the place of a deleted key. */
bool key_files_accept_move(struct rules *r, const char *path)
{
    uint8_t root[MANIFEST_HASH];
    char hex[2 * MANIFEST_HASH + 1];

    if (key_files_is_withheld(r, path) ||
        !published_content_has_moved(r, path, root)) {
        return false;
    }
    hex_encode(root, sizeof root, hex);
    set_row(r, path, hex);
    return true;
}

bool rules_have_moved_key(struct profiledb *db, const char *group,
                          const char *top, const char *path,
                          const uint8_t root[32])
{
    char *value =
        metarow_get(db, mem_printf(KEY_FILE_PREFIX "%s", group, top, path));
    char hex[2 * MANIFEST_HASH + 1];
    bool has;

    hex_encode(root, MANIFEST_HASH, hex);
    has = text_equal(value, hex);
    free(value);
    return has;
}

static bool has_any(const struct rules *r)
{
    return map_count(r->keys.values) > (r->has_checked_keys ? 1 : 0);
}

static bool is_check_due(const struct rules *r)
{
    return r->setup.remembers && !r->has_checked_keys;
}

bool rules_may_have_published_key(const struct rules *r, const char *path)
{
    return is_check_due(r) || (has_any(r) && key_files_has(r, path));
}

static bool must_read(const struct rules *r, const char *path)
{
    if (has_any(r) && key_files_has(r, path)) {
        return true;
    }
    if (r->setup.must_read != NULL) {
        return r->setup.must_read(r->setup.arg, path);
    }
    return is_check_due(r) || !state_is_published(r, path);
}

bool key_files_match(const struct rules *r, const char *path)
{
    return must_read(r, path) && rules_holds_key(r->fd, path);
}

/* A published key that is missing may turn up under another path. */
static bool has_ended(const struct rules *r, const char *path)
{
    struct stat status;

    if (beneath_stat(r->fd, path, &status) < 0) {
        return !state_is_published(r, path);
    }
    return !rules_holds_key(r->fd, path);
}

void rules_store_key_check(struct rules *r)
{
    size_t cursor = 0;
    char *path = NULL;

    /* Forget former keys, unless the walk has met files that it cannot read. */
    while (!r->has_gaps &&
           rules_rows_next(r->keys.values, &cursor, &path) != NULL) {
        if (*path != '/' && has_ended(r, path)) {
            (void)rules_rows_set(&r->keys, path, NULL);
        }
    }
    (void)rules_rows_set(&r->keys, CHECKED, "");
}

bool rules_have_key_check(struct profiledb *db, const char *group,
                          const char *top)
{
    return metarow_has(db, mem_printf(KEY_FILE_PREFIX CHECKED, group, top));
}

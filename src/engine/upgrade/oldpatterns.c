/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/upgrade/oldpatterns.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "engine/local/index/indexrow.h"
#include "engine/local/index/metarow.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/profile/profile.h"
#include "engine/local/store/item.h"
#include "engine/upgrade/upgrade_step.h"
#include "util/mem.h"
#include "util/name_escape.h"

#define TOP_PATTERNS "patterns "
#define NESTED_PATTERNS "nested patterns "

enum { STATE_PENDING = 2, STATE_LOST = 3 };

struct pattern_conversion {
    struct profiledb *db;
    const struct index_row *item;
    bool has_failed;
};

/* Patterns whose file looked deleted were about to end. Now they stay. */
static void convert_top(void *db, const struct profiledb_row *row)
{
    if (!row->is_damaged && row->size > 0 &&
        *(const uint8_t *)row->value == STATE_PENDING) {
        uint8_t *value = mem_dup(row->value, row->size);

        value[0] = STATE_LOST;
        profiledb_put(db, PROFILEDB_META, row->key, row->key_size, value,
                      row->size);
        free(value);
    }
}

/* Nested patterns were stored under "GROUP/NAME/ID", and are now stored under
 * "TOP//ID". The old key has the item's true name, and its row the listed
 * one. */
static void convert_nested(void *conversion, const struct profiledb_row *row)
{
    const struct pattern_conversion *v = conversion;
    const char *name = strchr((const char *)row->key, '/') + 1;
    const char *id = strrchr((const char *)row->key, '/') + 1;
    char *true_name =
        mem_strndup(name, id > name ? (size_t)(id - name) - 1 : 0);
    char *listed = name_escape_name(true_name);

    if (!row->is_damaged && strcmp(listed, v->item->name) == 0) {
        const char *directory = v->item->directory;

        metarow_set(v->db,
                    mem_printf(NESTED_PATTERNS "%s/%s//%s",
                               directory[1] != '\0' ? directory : "",
                               v->item->file_name, id),
                    (const char *)row->value);
        profiledb_delete(v->db, PROFILEDB_META, row->key, row->key_size);
    }
    free(listed);
    free(true_name);
}

static void convert_item(void *conversion, const struct index_row *item)
{
    struct pattern_conversion *v = conversion;

    if (item->is_original && item->is_directory) {
        char *prefix = mem_printf(NESTED_PATTERNS "%s/", item->group);

        v->item = item;
        v->has_failed |= profiledb_each(v->db, PROFILEDB_META, prefix,
                                        strlen(prefix), convert_nested, v) < 0;
        free(prefix);
    }
}

/* These files recorded the default of share.nested-ignore, and when it was
 * turned on. Nothing reads them, so one that stays does no harm. */
static void delete_marks(const char *dir)
{
    static const char *const names[] = {"nested-ignore-default",
                                        "nested-ignore-since"};

    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        char *path = mem_join(dir, names[i]);

        (void)unlink(path);
        free(path);
    }
}

int oldpatterns_convert(struct profile *p, struct err *e)
{
    struct pattern_conversion v = {.db = profile_db(p)};

    if (profiledb_each(v.db, PROFILEDB_META, TOP_PATTERNS, strlen(TOP_PATTERNS),
                       convert_top, v.db) < 0 ||
        item_each_row(v.db, convert_item, &v, NULL) < 0 || v.has_failed) {
        return upgrade_step_unreadable(v.db, e);
    }
    delete_marks(profile_dir(p));
    return 0;
}

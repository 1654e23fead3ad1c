/* SPDX-License-Identifier: MIT */
/* rows: the rows in which the rules of a folder remember things. */
#include "config.h"

#include "engine/local/rules/rows.h"

#include <stdlib.h>
#include <string.h>

#include "engine/local/disk/mounts.h"
#include "engine/local/index/metarow.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"

static void on_row(void *arg, const struct profiledb_row *row)
{
    const struct rules_rows *rows = arg;
    const char *value =
        row->is_damaged ? ROW_UNKNOWN : (const char *)row->value;

    if (row->key_size >= strlen(rows->prefix)) {
        free(map_put_text(rows->values,
                          (const char *)row->key + strlen(rows->prefix),
                          mem_strdup(value)));
    }
}

int rules_rows_load(struct rules_rows *rows, struct profiledb *db, char *prefix)
{
    *rows = (struct rules_rows){db, prefix, map_new()};
    return db == NULL ? 0
                      : profiledb_each(db, PROFILEDB_META, prefix,
                                       strlen(prefix), on_row, rows);
}

void rules_rows_close(struct rules_rows *rows)
{
    map_free(rows->values, free);
    free(rows->prefix);
}

bool rules_rows_set(const struct rules_rows *rows, const char *key,
                    const char *value)
{
    const char *old = map_get_text(rows->values, key);

    if (rows->db == NULL || old == value || text_equal(old, value)) {
        return false;
    }
    metarow_set(rows->db, mem_printf("%s%s", rows->prefix, key), value);
    return true;
}

const char *rules_rows_next(const struct map *values, size_t *cursor,
                            char **key)
{
    const void *bytes;
    size_t size;
    const char *value = map_next(values, cursor, &bytes, &size);

    free(*key);
    *key = value != NULL ? mem_strndup(bytes, size) : NULL;
    return value;
}

struct prefixed_move {
    const struct rows_move *move;
    const char *prefix;
};

static void move_row(void *arg, const struct profiledb_row *row)
{
    const struct prefixed_move *p = arg;
    const struct rows_move *m = p->move;
    const char *path = (const char *)row->key + strlen(p->prefix);
    char *key;

    if (!mounts_is_below(path, m->from)) {
        return;
    }
    key = mem_printf("%s%s%s", p->prefix, m->to, path + strlen(m->from));
    if (!metarow_has(m->db, mem_strdup(key))) {
        profiledb_put(m->db, PROFILEDB_META, key, strlen(key),
                      row->is_damaged ? ROW_UNKNOWN : (const char *)row->value,
                      row->is_damaged ? strlen(ROW_UNKNOWN) : row->size);
    }
    if (!m->is_copy) {
        profiledb_delete(m->db, PROFILEDB_META, row->key, row->key_size);
    }
    free(key);
}

int rules_rows_move(const struct rows_move *m, const char *prefix)
{
    return profiledb_each(m->db, PROFILEDB_META, prefix, strlen(prefix),
                          move_row, &(struct prefixed_move){m, prefix});
}

/* SPDX-License-Identifier: MIT */
/* Key in the table "meta":
 *
 *   "set aside PATH"   the group and the name of the item (pack.h)
 */
#include "config.h"

#include "engine/local/update/set_aside.h"

#include <stdlib.h>
#include <string.h>

#include "engine/local/index/pack.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/store/place.h"
#include "util/buf.h"
#include "util/mem.h"

#define PREFIX "set aside "

void set_aside_add(struct profiledb *db, const struct set_aside_file *f)
{
    char *key = mem_printf(PREFIX "%s", f->path);
    struct buf value;

    buf_init(&value, PACK_MAX);
    pack_text(&value, f->group);
    pack_text(&value, f->name);
    profiledb_put(db, PROFILEDB_META, key, strlen(key), buf_head(&value),
                  buf_length(&value));
    buf_close(&value);
    free(key);
}

void set_aside_drop(struct profiledb *db, const char *path)
{
    char *key = mem_printf(PREFIX "%s", path);

    profiledb_delete(db, PROFILEDB_META, key, strlen(key));
    free(key);
}

struct set_aside_walk {
    set_aside_visit_fn *visit;
    void *arg;
};

static void read_row(void *visitor, const struct profiledb_row *row)
{
    const struct set_aside_walk *v = visitor;
    struct unpack u = {.at = row->value, .left = row->size};
    struct set_aside_file f = {.path = (const char *)row->key + strlen(PREFIX)};

    if (row->is_damaged) {
        return;
    }
    f.group = unpack_text(&u);
    f.name = unpack_text(&u);
    if (f.path[0] == '/' && f.group != NULL && f.name != NULL) {
        v->visit(v->arg, &f);
    }
}

void set_aside_each(struct profiledb *db, set_aside_visit_fn *visit, void *arg)
{
    (void)profiledb_each(db, PROFILEDB_META, PREFIX, strlen(PREFIX), read_row,
                         &(struct set_aside_walk){visit, arg});
}

static void drop_if_missing(void *db, const struct set_aside_file *f)
{
    const char *name = strrchr(f->path, '/') + 1;
    char *directory = mem_strndup(f->path, (size_t)(name - f->path));

    if (place_is_missing(db, directory, name, NULL)) {
        set_aside_drop(db, f->path);
    }
    free(directory);
}

void set_aside_drop_missing(struct profiledb *db)
{
    set_aside_each(db, drop_if_missing, db);
}

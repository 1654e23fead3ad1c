/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/upgrade/upgrade_unpublished.h"

#include <stdlib.h>
#include <string.h>

#include "engine/local/index/metarow.h"
#include "engine/local/profile/profile.h"
#include "engine/local/store/unpublished.h"
#include "engine/upgrade/upgrade_step.h"
#include "util/map.h"
#include "util/mem.h"

/* "GROUP/PATH" -> "SIZE MTIME DIRECTORY_INODE" */
#define OLD_PREFIX "unpublished "

struct unpublished_conversion {
    struct profiledb *db;
    struct map *groups; /* name -> struct unpublished */
};

static void free_group(void *unpublished)
{
    unpublished_free(unpublished);
}

static void convert_row(void *conversion, const struct profiledb_row *row)
{
    const struct unpublished_conversion *v = conversion;
    const char *key = (const char *)row->key + strlen(OLD_PREFIX);
    const char *slashes = strstr(key, "//");
    char *group, *rest;
    const uint64_t size =
        strtoull(row->is_damaged ? "" : (const char *)row->value, &rest, 10);
    struct unpublished_file *f;
    struct unpublished *u;

    if (slashes == NULL) { /* the mark of a step */
        return;
    }
    group = mem_strndup(key, (size_t)(slashes - key));
    u = map_get_text(v->groups, group);
    if (u == NULL) {
        u = unpublished_load(v->db, group);
        (void)map_put_text(v->groups, group, u);
    }
    f = unpublished_add(u, slashes + 1, size, strtoll(rest, NULL, 10));
    /* Only a path that was once published has the record of a withdrawal. */
    f->is_inferred = !metarow_has(v->db, mem_printf("original %s", f->path));
    unpublished_store(u, f);
    profiledb_delete(v->db, PROFILEDB_META, row->key, row->key_size);
    free(group);
}

int upgrade_unpublished_convert(struct profile *p, struct err *e)
{
    struct unpublished_conversion v = {profile_db(p), map_new()};
    const int rv = profiledb_each(v.db, PROFILEDB_META, OLD_PREFIX,
                                  strlen(OLD_PREFIX), convert_row, &v);

    map_free(v.groups, free_group);
    return rv < 0 ? upgrade_step_unreadable(v.db, e) : 0;
}

/* SPDX-License-Identifier: MIT */
/* carried: keeps an ignored entry private when its directory is moved out of
 * the folder, and then published by itself or with another one. Each directory
 * in which a pattern from above hides something is remembered by its id. If it
 * turns up elsewhere, former.c asks its former folder about its entries. */
#include "config.h"

#include "engine/local/rules/carried.h"

#include <inttypes.h>
#include <stdlib.h>

#include "engine/local/index/metarow.h"
#include "engine/local/rules/directories.h"
#include "engine/local/rules/rows.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"

void carried_open(struct rules *r)
{
    r->carried.rows = map_new();
    r->carried.places = map_new();
    r->carried.origins = map_new();
}

static void free_places(void *first)
{
    for (struct former_place *p = first, *next; p != NULL; p = next) {
        next = p->next;
        free(p->path);
        free(p);
    }
}

void carried_close(struct rules *r)
{
    map_free(r->carried.origins, free);
    map_free(r->carried.places, free_places);
    map_free(r->carried.rows, free);
}

void carried_remember(struct rules *r, struct rules_directory *owner,
                      const char *path)
{
    struct rules_directory *d = directories_parent(r, path);
    char *key;

    /* A directory's own .p2pignore moves with it. */
    if (r->setup.db == NULL || d == owner || directories_id(r, d) == 0) {
        return;
    }
    key = mem_printf(CARRIED_PREFIX "%" PRIx64, directories_id(r, d),
                     directories_id(r, owner));
    if (map_get_text(r->carried.rows, key) == NULL) {
        (void)map_put_text(r->carried.rows, key,
                           mem_printf("%" PRIx64 " %zu %s//%s",
                                      directories_id(r, r->root), owner->prefix,
                                      r->top, d->path));
    }
    free(key);
}

void carried_store(const struct rules *r)
{
    const char *value;
    size_t cursor = 0;
    char *key = NULL;

    while ((value = rules_rows_next(r->carried.rows, &cursor, &key)) != NULL) {
        char *old = metarow_get(r->setup.db, mem_strdup(key));

        if (!text_equal(old, value)) {
            metarow_set(r->setup.db, mem_strdup(key), value);
        }
        free(old);
    }
}

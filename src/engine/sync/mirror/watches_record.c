/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/mirror/watches_record.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/profile/profile.h"
#include "engine/sync/mirror/watches_parts.h"
#include "util/mem.h"

void watches_record_save(const struct item_watch *w)
{
    char *value =
        mem_printf("%d%d%d%c%" PRIx64 " %" PRIx64 " %s", w->is_directory,
                   w->keeps_litter, w->block != BLOCK_NONE,
                   w->block != BLOCK_NONE ? (int)w->block
                   : w->is_empty          ? 'e'
                                          : ' ',
                   w->disk, w->top_id, w->path);

    profiledb_put(profile_db(w->core->profile), PROFILEDB_WATCHED, w->key,
                  strlen(w->key), value, strlen(value));
    free(value);
}

bool watches_record_read(const struct profiledb_row *row,
                         struct item_watch *out)
{
    const char *key = (const char *)row->key, *value = (const char *)row->value;
    const char *group = strchr(key, '/'), *name = strrchr(key, '/');
    struct item_watch w = {.path = strchr(value, '/')};
    char *rest;

    if (row->is_damaged || group == name || w.path == NULL || row->size < 4) {
        return false;
    }
    w.key = mem_strdup(key);
    w.group = mem_strndup(group + 1, (size_t)(name - group) - 1);
    w.is_directory = value[0] == '1';
    w.keeps_litter = value[1] == '1';
    w.block = value[2] == '1' ? (enum watch_block)value[3] : BLOCK_NONE;
    w.is_empty = value[3] == 'e';
    w.disk = strtoull(value + 4, &rest, 16);
    w.top_id = strtoull(rest, NULL, 16); /* release 0.2 stored none */
    *out = w;
    return true;
}

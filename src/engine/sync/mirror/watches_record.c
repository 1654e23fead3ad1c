/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/mirror/watches_record.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "engine/core/diary/updatenews.h"
#include "engine/core/state/core.h"
#include "engine/local/index/metarow.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/profile/profile.h"
#include "engine/local/store/provenance.h"
#include "engine/sync/mirror/watches_parts.h"
#include "engine/sync/share/sharing_version.h"
#include "trust/listing.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/name_escape.h"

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
    const char *path = strchr(value, '/');
    struct item_watch w = {0};
    char *rest;

    if (row->is_damaged || group == name || path == NULL || row->size < 4) {
        return false;
    }
    w.key = mem_strdup(key);
    w.path = mem_strdup(path);
    w.group = mem_strndup(group + 1, (size_t)(name - group) - 1);
    w.is_directory = value[0] == '1';
    w.keeps_litter = value[1] == '1';
    w.block = value[2] == '1' ? (enum watch_block)value[3] : BLOCK_NONE;
    w.is_empty = value[3] == 'e';
    w.disk = strtoull(value + 4, &rest, 16);
    w.top_id = strtoull(rest, NULL, 16); /* 0 if unknown */
    *out = w;
    return true;
}

void watches_record_report_damage(struct core *c,
                                  const struct profiledb_row *row)
{
    const char *why = _("the record of a watch is damaged; repeat "
                        "'share --watch'");
    char *key = name_escape_printable((const char *)row->key, row->key_size);
    char *group = strchr(key, '/'), *name = strrchr(key, '/');

    profiledb_report(profile_db(c->profile), "%s", why);
    if (group == name) { /* the key is damaged too */
        updatenews_end_sharing(c, "?", "?", why);
    } else {
        *name = '\0';
        updatenews_end_sharing(c, group + 1, name + 1, why);
    }
    free(key);
}

bool watches_record_may_expose(const struct item_watch *w)
{
    return metarow_has(profile_db(w->core->profile),
                       mem_printf(WATCHES_PRIVATE_KEY, w->path));
}

static struct listing item_of(const struct item_watch *w)
{
    const struct index_row *row =
        sharing_find_own(w->core, w->group, name_of(w), w->path);
    struct listing l = {0};

    if (row != NULL) {
        indexrow_listing(row, &l);
    }
    return l;
}

bool watches_record_is_undone(const struct item_watch *w)
{
    const struct listing item = item_of(w);

    return provenance_get_damage(profile_db(w->core->profile), &item, NULL) ==
           PROVENANCE_UNDONE;
}

static void forget_undone(struct profiledb *db, const struct listing *item)
{
    if (provenance_get_damage(db, item, NULL) == PROVENANCE_UNDONE) {
        provenance_set_damage(db, item, PROVENANCE_NO_DAMAGE, NULL);
    }
}

void watches_record_forget_undone(const struct item_watch *w)
{
    const struct listing item = item_of(w);

    forget_undone(profile_db(w->core->profile), &item);
}

void watches_record_trust(struct profiledb *db, const struct listing *item,
                          const char *path)
{
    metarow_set(db, mem_printf(WATCHES_PRIVATE_KEY, path), NULL);
    forget_undone(db, item);
}

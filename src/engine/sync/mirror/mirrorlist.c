/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/mirror/mirrorlist.h"

#include <stdlib.h>
#include <string.h>

#include <jansson.h>

#include "engine/local/index/profiledb.h"
#include "util/intl.h"
#include "util/log.h"
#include "util/mem.h"

struct mirrorlist_reader {
    struct profiledb *db;
    mirrorlist_found_cb found, damaged;
    void *arg;
};

static char *key_of(const struct mirrorlist_entry *entry, size_t *size)
{
    size_t user_end = strlen(entry->user_id);
    char *key =
        mem_printf("%s %s %s", entry->user_id, entry->group, entry->directory);

    *size = strlen(key);
    key[user_end] = key[user_end + 1 + strlen(entry->group)] = '\0';
    return key;
}

static const char *next_part(const struct profiledb_row *row, const char *part)
{
    const char *end = part + strlen(part);

    return end < (const char *)row->key + row->key_size ? end + 1 : end;
}

static void read_row(void *arg, const struct profiledb_row *row)
{
    const struct mirrorlist_reader *r = arg;
    json_t *value = json_loads((const char *)row->value, 0, NULL);
    struct mirrorlist_entry entry = {
        .user_id = (const char *)row->key,
        .keeps_litter = json_is_true(json_object_get(value, "all"))};

    entry.group = next_part(row, entry.user_id);
    entry.directory = next_part(row, entry.group);
    if (row->is_damaged || value == NULL || entry.directory[0] != '/') {
        log_warn(
            "mirror",
            _("the record that %s is served to %s is damaged; serve it again"),
            entry.directory, entry.group);
        if (r->damaged != NULL) {
            r->damaged(r->arg, &entry);
        }
        profiledb_delete(r->db, PROFILEDB_SERVED, row->key, row->key_size);
    } else {
        r->found(r->arg, &entry);
    }
    json_decref(value);
}

void mirrorlist_load(struct profiledb *db, mirrorlist_found_cb found,
                     mirrorlist_found_cb damaged, void *arg)
{
    struct mirrorlist_reader r = {db, found, damaged, arg};

    if (profiledb_each(db, PROFILEDB_SERVED, NULL, 0, read_row, &r) < 0) {
        log_warn("mirror", "%s",
                 _("the list of served directories cannot be read; serve them "
                   "again"));
    }
}

void mirrorlist_put(struct profiledb *db, const struct mirrorlist_entry *entry)
{
    json_t *value = json_pack("{s:b}", "all", entry->keeps_litter);
    char *text = json_dumps(value, JSON_COMPACT);
    size_t size;
    char *key = key_of(entry, &size);

    profiledb_put(db, PROFILEDB_SERVED, key, size, text, strlen(text));
    free(key);
    free(text);
    json_decref(value);
}

void mirrorlist_delete(struct profiledb *db,
                       const struct mirrorlist_entry *entry)
{
    size_t size;
    char *key = key_of(entry, &size);

    profiledb_delete(db, PROFILEDB_SERVED, key, size);
    free(key);
}

bool mirrorlist_has(struct profiledb *db, const struct mirrorlist_entry *entry)
{
    size_t size;
    char *key = key_of(entry, &size);
    int rv = profiledb_get(db, PROFILEDB_SERVED, key, size, NULL, NULL);

    free(key);
    return rv == 0;
}

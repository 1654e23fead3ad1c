/* SPDX-License-Identifier: MIT */
/* Keys in the table "follows":
 *
 *   "group GROUP_ID"             no value; the group was followed at some time
 *   "removed GROUP_ID BY NAME"   the user has removed the item; empty, or the
 *                                path of its copy, and the time
 *   "removed GROUP_ID BY NAME/INTO"   the same for the secondary copy of the
 * job with that --into
 */
#include "config.h"

#include "engine/sync/placement/removed_items.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/group/history/group.h"
#include "engine/local/index/dbrow.h"
#include "engine/local/index/indexrow.h"
#include "engine/local/index/pack.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/profile/profile.h"
#include "engine/sync/path_check/path_survey.h"
#include "engine/sync/placement/job_mark.h"
#include "trust/listing.h"
#include "util/buf.h"
#include "util/clock.h"
#include "util/mem.h"

/* Store `value`, or delete the row if it is NULL. Frees `key`. */
static void set(struct core *c, char *key, const void *value, size_t size)
{
    if (value != NULL) {
        profiledb_put(profile_db(c->profile), PROFILEDB_FOLLOWS, key,
                      strlen(key), value, size);
    } else {
        profiledb_delete(profile_db(c->profile), PROFILEDB_FOLLOWS, key,
                         strlen(key));
    }
    free(key);
}

static bool has(struct core *c, char *key)
{
    int rv = profiledb_get(profile_db(c->profile), PROFILEDB_FOLLOWS, key,
                           strlen(key), NULL, NULL);

    free(key);
    return rv == 0;
}

void removed_items_note_group(struct core *c, const char *group_id)
{
    set(c, mem_printf("group %s", group_id), "", 0);
}

static char *removal_key(const char *group_id, const char *by, const char *name)
{
    return mem_printf("removed %s %s %s", group_id, by, name);
}

static char *job_key(const struct listing *l, const char *into)
{
    return mem_printf("removed %s %s %s/%s", l->group, l->by, l->name, into);
}

/* Frees `key`. */
static void store_path(struct core *c, char *key, const struct index_row *row)
{
    char *path = mem_join(row->directory, row->file_name);
    struct buf value;

    buf_init(&value, PACK_MAX);
    pack_text(&value, path);
    pack_number(&value, (uint64_t)clock_wall_ms());
    set(c, key, buf_head(&value), buf_length(&value));
    buf_close(&value);
    free(path);
}

static void add_secondary(struct core *c, const struct index_row *row)
{
    const struct group *g = group_find(c, row->group);
    const struct job_copy copy = {g != NULL ? group_key(g) : "", row->by,
                                  row->directory, row->file_name};
    char *into = job_mark_find_into(profile_db(c->profile), copy);
    struct listing l;

    if (into != NULL) {
        indexrow_listing(row, &l);
        store_path(c, job_key(&l, into), row);
    }
    free(into);
}

void removed_items_add_copy(struct core *c, const struct index_row *row)
{
    if (row->role == INDEX_FURTHER && row->pending == NULL) {
        add_secondary(c, row);
    } else if (!row->is_directory && row->state == INDEX_INCOMPLETE) {
        removed_items_set(c, row->group_id, row->by, row->name, true);
    } else if (has(c, mem_printf("group %s", row->group_id))) {
        store_path(c, removal_key(row->group_id, row->by, row->name), row);
    }
}

/* Frees `key`. */
static char *load_path(struct core *c, char *key, int64_t *wall_ms)
{
    char *path = NULL;
    uint8_t *value = NULL;
    size_t size = 0;

    if (profiledb_get(profile_db(c->profile), PROFILEDB_FOLLOWS, key,
                      strlen(key), &value, &size) == 0) {
        struct unpack u = {.at = value, .left = size};

        path = mem_strdup(unpack_text(&u));
        *wall_ms = (int64_t)unpack_number(&u);
    }
    free(value);
    free(key);
    return path;
}

char *removed_items_find_path(struct core *c, const struct listing *l,
                              const char *into, int64_t *wall_ms)
{
    char *path = into != NULL ? load_path(c, job_key(l, into), wall_ms) : NULL;

    return path != NULL
               ? path
               : load_path(c, removal_key(l->group, l->by, l->name), wall_ms);
}

static void survey_file(void *survey, const struct profiledb_row *row)
{
    struct unpack u = {.at = row->value, .left = row->size};
    const char *path = row->is_damaged ? NULL : unpack_text(&u);

    if (path != NULL) {
        path_survey_find_file(survey, path);
    }
}

void removed_items_survey(struct profiledb *db, struct path_survey *survey)
{
    (void)profiledb_each(db, PROFILEDB_FOLLOWS, "removed ", strlen("removed "),
                         survey_file, survey);
}

void removed_items_set(struct core *c, const char *group_id, const char *by,
                       const char *name, bool is_removed)
{
    if (has(c, mem_printf("group %s", group_id))) {
        set(c, removal_key(group_id, by, name), is_removed ? "" : NULL, 0);
    }
}

bool removed_items_has(struct core *c, const char *group_id, const char *by,
                       const char *name)
{
    return has(c, removal_key(group_id, by, name));
}

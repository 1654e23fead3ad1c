/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/upgrade/oldclocks.h"

#include <stdlib.h>
#include <string.h>

#include "engine/local/index/jsonrow.h"
#include "engine/local/index/pack.h"
#include "engine/local/profile/profile.h"
#include "engine/sync/obstacle/obstacle_entry.h"
#include "engine/sync/follow/follow_waits.h"
#include "engine/upgrade/upgrade_step.h"
#include "msgq/status.h"
#include "util/err.h"
#include "util/map.h"

/* In the table "meta": {"GROUP_ID BY NAME": [waited_ms, entry]}, with today's
 * keys and entries. */
#define OLD_KEY "follow clocks"
#define RULE_PREFIX "rule "

struct clock_conversion {
    struct follow_waits waits;
    struct rows entries; /* the stored list of `status` */
};

static void take_time(struct follow_waits *waits, const char *key,
                      int64_t waited_ms, unsigned entry)
{
    struct follow_wait *w = follow_waits_get(waits, key);

    if (waited_ms > w->clock.waited_ms && entry <= RULE_ENTRY_LAST) {
        w->clock.waited_ms = waited_ms;
        w->entry = entry;
    }
}

static void convert_row(struct follow_waits *waits, json_t *row)
{
    const char *key;
    json_t *value;

    json_object_foreach(row, key, value)
    {
        json_int_t waited_ms;
        int entry;

        if (json_unpack(value, "[Ii]", &waited_ms, &entry) == 0) {
            take_time(waits, key, waited_ms, (unsigned)entry);
        }
    }
}

static void convert_entries_of_rule(void *arg, const struct profiledb_row *rule)
{
    struct clock_conversion *c = arg;
    struct unpack u = {.at = rule->value, .left = rule->size};
    const char *group_key = unpack_text(&u), *group = unpack_text(&u);
    const char *by = unpack_text(&u), *name = unpack_text(&u);
    const char *slash = group_key != NULL ? strchr(group_key, '/') : NULL;
    char *key;

    if (rule->is_damaged || slash == NULL || (by == NULL) != (name == NULL)) {
        return; /* follow_rule.c reports it */
    }
    key = follow_waits_key(slash + 1, by, name);
    for (enum rule_entry kind = 1; kind <= RULE_ENTRY_LAST; kind++) {
        char *id = obstacle_entry_id(kind, group, by, name);
        const struct row_status *entry = status_find(&c->entries, id);

        if (entry != NULL && entry->is_temporary && !entry->has_ended) {
            take_time(&c->waits, key, entry->lasted_ms, kind);
        }
        free(id);
    }
    free(key);
}

int oldclocks_convert(struct profile *p, struct err *e)
{
    struct profiledb *db = profile_db(p);
    struct clock_conversion c;
    int rv;
    json_t *row = jsonrow_get(db, PROFILEDB_META, OLD_KEY, &rv);
    const bool has_row = rv != P2P_ENOENT;

    if (rv == P2P_EIO) {
        return upgrade_step_unreadable(db, e);
    }
    follow_waits_open(&c.waits, db);
    (void)status_load(profile_dir(p), &c.entries); /* the engine reports it */
    convert_row(&c.waits, row);
    rv = profiledb_each(db, PROFILEDB_FOLLOWS, RULE_PREFIX, strlen(RULE_PREFIX),
                        convert_entries_of_rule, &c);
    if (rv == 0 && map_count(c.waits.by_key) > 0) {
        follow_waits_store(&c.waits);
    }
    if (rv == 0 && has_row) {
        profiledb_delete(db, PROFILEDB_META, OLD_KEY, strlen(OLD_KEY));
    }
    rows_close(&c.entries);
    follow_waits_close(&c.waits);
    json_decref(row);
    return rv < 0 ? upgrade_step_unreadable(db, e) : 0;
}

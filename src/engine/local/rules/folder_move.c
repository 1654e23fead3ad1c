/* SPDX-License-Identifier: MIT */
/* folder_move: when an item is published from a new path, gives that path what
 * the profile remembers about the old one. A scan then sees a folder that has
 * not moved. Declared in rules.h. */
#include "config.h"

#include "engine/local/rules/rules_internal.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "engine/local/disk/mounts.h"
#include "engine/local/index/metarow.h"
#include "engine/local/rules/lastignore.h"
#include "engine/local/rules/lastnested.h"
#include "engine/local/rules/oldlines.h"
#include "engine/local/rules/private_records.h"
#include "engine/local/rules/replaced_lines.h"
#include "engine/local/rules/rows.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"

/* The value is the top from which the item was last published. */
#define ORIGINAL_KEY "published from %s/%s" /* group, name */

struct folder_move {
    struct rows_move rows;
    bool has_left; /* the folder's files are at the new path, and only there */
    struct private_records *all;
    struct profiledb_batch *batch;
};

/* Returns what `path` is called now; free(). */
static char *rebase(const struct rows_move *m, const char *path)
{
    return mounts_is_below(path, m->from)
               ? mem_printf("%s%s", m->to, path + strlen(m->from))
               : mem_strdup(path);
}

/* An entry that moves without its pattern leaves its origin. */
static void add_tie(const struct rows_move *m, struct private_entry *now,
                    const struct private_entry *old, struct private_tie tie)
{
    char *owner = rebase(m, tie.owner), *origin = NULL;
    const bool has_owner_moved = strcmp(owner, tie.owner) != 0;
    const bool has_moved = strcmp(now->record->path, old->record->path) != 0;

    if (has_owner_moved && tie.origin != NULL) {
        tie.origin = origin = rebase(m, tie.origin);
    } else if (has_moved && !has_owner_moved && tie.origin == NULL) {
        tie.origin = origin = mem_join(old->record->path, old->name);
    }
    tie.owner = owner;
    (void)private_entry_add_tie(now, &tie);
    free(origin);
    free(owner);
}

/* Store the record for `path`, with the new paths of its patterns. */
static void store_at(const struct folder_move *m,
                     const struct private_record *old, const char *path,
                     bool keeps_old)
{
    struct private_record *now = private_record_new(path);
    const struct private_record *there = map_get_text(m->all->present, path);
    const struct private_entry *h;
    size_t cursor = 0;

    now->has_departed = old->has_departed;
    now->sought_levels = old->sought_levels;
    now->is_damaged = old->is_damaged;
    private_record_copy_samples(now, old);
    while ((h = map_next(old->entries, &cursor, NULL, NULL)) != NULL) {
        struct private_entry bare = *h, *copy;

        bare.ties = NULL;
        copy = private_record_add(now, &bare);
        for (const struct private_tie *t = h->ties; t != NULL; t = t->next) {
            add_tie(&m->rows, copy, h, *t);
        }
    }
    if (there != NULL && there != old && !old->has_departed) {
        now->is_damaged |= there->is_damaged;
        for (cursor = 0;
             (h = map_next(there->entries, &cursor, NULL, NULL)) != NULL;) {
            (void)private_record_add(now, h);
        }
    }
    private_record_store(m->batch, m->all, now, keeps_old ? NULL : old);
    private_record_free(now);
}

/* A record that stays where it is may have its pattern in the folder. */
static void move_records(const struct folder_move *m, const struct map *records)
{
    const struct private_record *old;
    size_t cursor = 0;

    while ((old = map_next(records, &cursor, NULL, NULL)) != NULL) {
        char *path = rebase(&m->rows, old->path);
        const bool is_inside = strcmp(path, old->path) != 0;
        const bool stays = !is_inside || m->rows.is_copy;

        if (is_inside) {
            store_at(m, old, path, stays);
        }
        if (stays && m->has_left && !mounts_is_below(old->path, m->rows.to)) {
            store_at(m, old, old->path, false);
        }
        free(path);
    }
}

static bool leads_to(const char *from, const char *top)
{
    char *real = realpath(from, NULL);
    const bool leads = text_equal(real, top);

    free(real);
    return leads;
}

static bool has_left(struct profiledb *db, const char *from, const char *top)
{
    const bool is_vacant = access(from, F_OK) < 0 || leads_to(from, top) ||
                           lastignore_is_reused(db, from);

    return is_vacant && !lastignore_is_unrelated(db, from, top);
}

/* The old path may only be on a disk that is unplugged, so it keeps its rows
 * for other groups. A subfolder may also be shared through a link there. */
static int move_rows(struct profiledb *db, const char *group, const char *from,
                     const char *top)
{
    struct folder_move m = {.rows = {db, from, top, false},
                            .has_left = has_left(db, from, top)};
    int rv = private_records_load(db, NULL, &m.all);

    m.rows.is_copy = !m.has_left || leads_to(from, top) ||
                     oldlines_has_other_group(db, group, from);
    if (rv == 0) {
        m.batch = profiledb_batch_new();
        move_records(&m, m.all->present);
        move_records(&m, m.all->departed);
        profiledb_submit(db, m.batch);
    }
    private_records_free(m.all);
    if (rv < 0 || rules_rows_move(&m.rows, LASTNESTED_PREFIX) < 0 ||
        rules_rows_move(&m.rows, REPLACED_PREFIX) < 0) {
        return P2P_EIO;
    }
    m.rows.is_copy = !m.has_left;
    return oldlines_move(&m.rows, group);
}

int rules_follow_move(struct profiledb *db, const char *group, const char *name,
                      const char *top, struct err *e)
{
    char *key = mem_printf(ORIGINAL_KEY, group, name);
    uint8_t *last = NULL;
    int rv = profiledb_get(db, PROFILEDB_META, key, strlen(key), &last, NULL);
    const bool has_moved = rv == 0 && strcmp((const char *)last, top) != 0;

    if (has_moved) {
        rv = move_rows(db, group, (const char *)last, top);
    }
    free(last);
    free(key);
    return rv == P2P_EIO ? lastignore_fail_read(e) : has_moved;
}

void rules_note_original(struct profiledb *db, const char *group,
                         const char *name, const char *top)
{
    char *last = metarow_get(db, mem_printf(ORIGINAL_KEY, group, name));

    if (!text_equal(last, top)) {
        metarow_set(db, mem_printf(ORIGINAL_KEY, group, name), top);
    }
    free(last);
}

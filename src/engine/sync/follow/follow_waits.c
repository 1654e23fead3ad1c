/* SPDX-License-Identifier: MIT */
/* All waits share the row "clocks" of the table "follows", so that a start
 * needs one read. For each it has the key, `entry`, `is_dismissed`,
 * `absence` and the clock, encoded with pack.h. */
#include "config.h"

#include "engine/sync/follow/follow_waits.h"

#include <stdlib.h>
#include <string.h>

#include "engine/local/index/pack.h"
#include "engine/local/index/profiledb.h"
#include "util/buf.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"

#define ROW_KEY "clocks"

enum {
    ID_CHARS = 10, /* of an id in a key; long keys slow down start and stop */
    STORED_MIN_MS = 60000,
};

char *follow_waits_key(const char *group_id, const char *by, const char *name)
{
    if (name == NULL) {
        return mem_printf("%.*s", ID_CHARS, group_id);
    }
    return mem_printf("%.*s %.*s %s", ID_CHARS, group_id, ID_CHARS, by, name);
}

bool follow_waits_is_of_group(const struct follow_wait *w, const char *group_id)
{
    return strncmp(w->key, group_id, strnlen(group_id, ID_CHARS)) == 0;
}

static struct follow_wait *add(struct follow_waits *all, const char *key)
{
    const size_t size = strlen(key) + 1;
    struct follow_wait *w = mem_calloc(1, sizeof *w + size);

    memcpy(w->key, key, size);
    (void)map_put_text(all->by_key, key, w);
    all->unused++;
    return w;
}

struct follow_wait *follow_waits_get(struct follow_waits *all, const char *key)
{
    struct follow_wait *w = map_get_text(all->by_key, key);

    return w != NULL ? w : add(all, key);
}

struct follow_wait *follow_waits_find(const struct follow_waits *all,
                                      const char *group_id, const char *by,
                                      const char *name)
{
    char *key = follow_waits_key(group_id, by, name);
    struct follow_wait *w = map_get_text(all->by_key, key);

    free(key);
    return w;
}

struct follow_wait *follow_waits_acquire(struct follow_waits *all,
                                         const char *group_id, const char *by,
                                         const char *name)
{
    char *key = follow_waits_key(group_id, by, name);
    struct follow_wait *w = map_get_text(all->by_key, key);

    if (w == NULL) {
        const struct follow_wait *of_group =
            map_get(all->by_key, key, strcspn(key, " "));

        w = add(all, key);
        if (of_group != NULL) {
            w->clock.waited_ms = of_group->clock.waited_ms;
            w->entry = of_group->entry;
        }
    }
    all->unused -= w->users++ == 0;
    free(key);
    return w;
}

void follow_waits_release(struct follow_waits *all, struct follow_wait *w)
{
    if (--w->users > 0) {
        return;
    }
    all->unused++;
    w->clock.seen_ms = 0; /* no time passes until the next user */
    if (!follow_clock_has_begun(&w->clock) &&
        !follow_waits_is_worth_storing(w)) {
        follow_waits_delete(all, w);
    }
}

void follow_waits_end(struct follow_waits *all, struct follow_wait *w)
{
    follow_clock_reset(&w->clock);
    all->is_outdated |= w->is_stored;
    w->entry = RULE_ENTRY_NONE;
    w->absence = ABSENCE_UNKNOWN;
    w->download = 0;
    w->is_dismissed = w->is_stored = false;
    w->stored_ms = 0;
}

void follow_waits_delete(struct follow_waits *all, struct follow_wait *w)
{
    follow_waits_end(all, w);
    (void)map_remove_text(all->by_key, w->key);
    all->unused--;
    free(w);
}

/* ---- In the profile ----------------------------------------------------- */

bool follow_waits_is_worth_storing(const struct follow_wait *w)
{
    return w->clock.waited_ms >= STORED_MIN_MS || w->clock.version != 0 ||
           w->is_dismissed || w->absence != ABSENCE_UNKNOWN;
}

void follow_waits_store(struct follow_waits *all)
{
    struct follow_wait *w;
    struct buf value;
    size_t cursor = 0;

    buf_init(&value, PACK_MAX);
    while ((w = map_next(all->by_key, &cursor, NULL, NULL)) != NULL) {
        w->is_stored = follow_waits_is_worth_storing(w);
        w->stored_ms = w->clock.waited_ms;
        if (w->is_stored) {
            pack_text(&value, w->key);
            pack_number(&value, w->entry);
            pack_number(&value, w->is_dismissed);
            pack_number(&value, w->absence);
            follow_clock_pack(&w->clock, &value);
        }
    }
    if (buf_length(&value) > 0) {
        profiledb_put(all->db, PROFILEDB_FOLLOWS, ROW_KEY, strlen(ROW_KEY),
                      buf_head(&value), buf_length(&value));
    } else {
        profiledb_delete(all->db, PROFILEDB_FOLLOWS, ROW_KEY, strlen(ROW_KEY));
    }
    buf_close(&value);
    all->is_outdated = false;
}

/* Returns false if the next wait in `u` is malformed. */
static bool read_wait(struct follow_waits *all, struct unpack *u)
{
    const char *key = unpack_text(u);
    const uint64_t entry = unpack_number(u);
    const bool is_dismissed = unpack_number(u) != 0;
    const uint64_t absence = unpack_number(u);
    struct follow_wait *w;

    if (key == NULL || entry > RULE_ENTRY_LAST || absence > ABSENCE_OF_ACCESS ||
        map_get_text(all->by_key, key) != NULL) {
        return false;
    }
    w = add(all, key);
    w->entry = (enum rule_entry)entry;
    w->is_dismissed = is_dismissed;
    w->absence = (enum copy_absence)absence;
    follow_clock_unpack(&w->clock, u);
    w->is_stored = true;
    w->stored_ms = w->clock.waited_ms;
    return !u->has_failed;
}

void follow_waits_open(struct follow_waits *all, struct profiledb *db)
{
    uint8_t *value = NULL;
    size_t size = 0;
    const int rv = profiledb_get(db, PROFILEDB_FOLLOWS, ROW_KEY,
                                 strlen(ROW_KEY), &value, &size);
    struct unpack u = {.at = value, .left = size};
    bool is_intact = rv == 0 || rv == P2P_ENOENT;

    *all = (struct follow_waits){.db = db, .by_key = map_new()};
    while (is_intact && u.left > 0) {
        is_intact = read_wait(all, &u);
    }
    if (!is_intact) {
        profiledb_report(db, "%s",
                         _("The record of how long each auto-download has been "
                           "behind was damaged, so 'status' may report a stuck "
                           "one up to three days late"));
        all->is_outdated = true;
    }
    free(value);
}

static void free_wait(void *wait)
{
    struct follow_wait *w = wait;

    follow_clock_reset(&w->clock);
    free(w);
}

void follow_waits_close(struct follow_waits *all)
{
    map_free(all->by_key, free_wait);
}

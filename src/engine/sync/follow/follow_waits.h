/* SPDX-License-Identifier: MIT */
/* follow_waits: the table of the followed items that are behind, and its row in
 * profile.db. A wait belongs to the item, not to a rule or a version, so that
 * it outlasts both. follow_timing.c advances the clocks. */
#ifndef P2P_ENGINE_FOLLOW_WAITS_H
#define P2P_ENGINE_FOLLOW_WAITS_H

#include "engine/sync/follow/follow_clock.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/obstacle/obstacle_entry.h"

struct map;
struct profiledb;

struct follow_wait {
    struct follow_clock clock;
    /* The entry of `status` that has the item, and whether the user has
     * dismissed it. */
    enum rule_entry entry;
    bool is_dismissed;
    bool has_restarted; /* by a piece, since the clock was last advanced */
    enum copy_absence absence;
    unsigned users;    /* the follow_items that point to it */
    uint64_t download; /* transfer_queue_serial() of the clock's pieces */
    bool is_stored;    /* the row in profile.db has it, */
    int64_t stored_ms; /* with this `waited_ms` */
    char key[];
};

struct follow_waits {
    struct profiledb *db;
    struct map *by_key;
    size_t unused;    /* waits without a user */
    bool is_outdated; /* the row must be written soon */
};

/* Read the table from `db`. Closing does not write it. */
void follow_waits_open(struct follow_waits *all, struct profiledb *db);
void follow_waits_close(struct follow_waits *all);
void follow_waits_store(struct follow_waits *all);

/* The key of an item's wait; free() it. With `name` NULL it is the key of a
 * wait that the group's items inherit if they have none (upgrade/oldclocks.h).
 */
char *follow_waits_key(const char *group_id, const char *by, const char *name);
bool follow_waits_is_of_group(const struct follow_wait *w,
                              const char *group_id);

/* The wait with this key. A missing one is added, without a user. */
struct follow_wait *follow_waits_get(struct follow_waits *all, const char *key);
/* The item's wait, or NULL if it has none. */
struct follow_wait *follow_waits_find(const struct follow_waits *all,
                                      const char *group_id, const char *by,
                                      const char *name);

/* Become a user of the item's wait, or cease to be one. A wait that has a
 * history stays without a user, until follow_waits_delete(). */
struct follow_wait *follow_waits_acquire(struct follow_waits *all,
                                         const char *group_id, const char *by,
                                         const char *name);
void follow_waits_release(struct follow_waits *all, struct follow_wait *w);

/* The item is no longer behind: reset its clock, and forget its entry. */
void follow_waits_end(struct follow_waits *all, struct follow_wait *w);
/* Free a wait that has no user. */
void follow_waits_delete(struct follow_waits *all, struct follow_wait *w);

/* Whether the wait has enough history to be stored. */
bool follow_waits_is_worth_storing(const struct follow_wait *w);

#endif /* P2P_ENGINE_FOLLOW_WAITS_H */

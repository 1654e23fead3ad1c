/* SPDX-License-Identifier: MIT */
/* groupfiles: the catalog that goes with a group's name: loaded when first
 * needed, stored as it changes, and filled by neighbours while the tracker is
 * away. Shared by catalog_sync.c and filelist.c only.
 */
#ifndef P2P_ENGINE_GROUPFILES_H
#define P2P_ENGINE_GROUPFILES_H

#include <jansson.h>
#include <stdbool.h>

#include "engine/group/catalog/catalog_store.h"

struct core;
struct group;

enum {
    GROUPFILES_SAVE_MS = 5000, /* that changed counts wait to be stored */
    GROUPFILES_LARGE = 5000,   /* stored files that a worker loads */
};

/* Members stand in for a tracker that is away. */
struct groupfiles_neighbours {
    /* Look for some; false when there cannot be any. */
    bool (*seek)(void *arg, const struct group *g);
    /* Call them while the tracker is silent, but not yet given up. This is
     * repeated as long as that lasts; false when none are called. */
    bool (*seek_early)(void *arg, const struct group *g);
    bool (*knows_any)(const struct group *g); /* who can be called */
    /* Are calls under way that take longer than CATALOG_SYNC_SEEK_MS? With
     * `has_stored`: are they worth a wait although a stored list would do? */
    bool (*expects_any)(void *arg, const struct group *g, bool has_stored);
    bool (*has_any)(void *arg, const struct group *g);
    /* catalog_put_offer() of all that they and this computer hold. */
    void (*list)(void *arg, const struct group *g, struct catalog *k);
};

struct groupfiles_lan {
    const struct groupfiles_neighbours *ops; /* NULL: none */
    void *arg;
};

struct groupfiles {
    struct core *core;
    const struct groupfiles_lan *lan;
    char *group;
    char *key; /* group_key() of what follows, or NULL */
    struct serials *seen;
    struct visit *visit;
    struct catalog_store *store; /* NULL while the history is damaged */
    struct catalog_head head;
    struct catalog *catalog; /* NULL: not loaded */
    unsigned catalog_number; /* changes with what the revision refers to */
    bool is_confirmed;       /* by the tracker, with its counts of holders */
    bool has_gap;            /* notices may have been missed since */
    bool is_nearby;          /* the offers of the LAN are in it */
    bool has_checked_held;   /* no list has brought files since */
    bool may_have_older;     /* than versions that were seen */
    bool is_shown;           /* screens need only the changes */
    bool has_told_cut;
    json_t *holders;
    struct timer *saving;
    struct timer *loaded; /* the owner's; runs when a worker has loaded it */
    struct groupfiles_job *loading;
};

void groupfiles_init(struct groupfiles *s, struct core *c, const char *group,
                     const struct groupfiles_lan *lan);
void groupfiles_close(struct groupfiles *s);

/* Make all fit the group as it is now; NULL when we are not in it. Only the
 * second loads the catalog. */
struct group *groupfiles_open(struct groupfiles *s);
struct group *groupfiles_load(struct groupfiles *s);

/* Is the catalog large, and not loaded? The second also has a worker load it,
 * for which groupfiles_load() would wait. */
bool groupfiles_is_slow(struct groupfiles *s);
bool groupfiles_must_wait(struct groupfiles *s);

/* Was a whole list ever taken, in this run or before? */
bool groupfiles_has_list(struct groupfiles *s);

void groupfiles_save(struct groupfiles *s);
void groupfiles_save_soon(struct groupfiles *s);

/* Pass on what has changed in the catalog. */
void groupfiles_tell(struct groupfiles *s);

void groupfiles_warn_if_cut(const struct groupfiles *s, uint64_t request);
void groupfiles_set_confirmed(struct groupfiles *s, bool is_confirmed);

/* Empty an object whose keys are hashes of files that it says something of. */
void groupfiles_clear(struct groupfiles *s, json_t *by_hash);

/* NULL unless neighbours may stand in for its tracker now. */
const struct group *groupfiles_away(const struct groupfiles *s);
bool groupfiles_has_neighbours(const struct groupfiles *s);
bool groupfiles_seek(const struct groupfiles *s, int code);
void groupfiles_take_offers(struct groupfiles *s);

#endif /* P2P_ENGINE_GROUPFILES_H */

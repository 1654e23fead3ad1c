/* SPDX-License-Identifier: MIT */
/* groupfiles: the catalog (file list) of the group with a given label. It is
 * loaded when first needed and stored as it changes. While the tracker is
 * offline, directly connected members ("neighbours") supply its files. Only
 * catalog_sync.c and filelist.c use the struct; lan.c implements
 * groupfiles_neighbours. */
#ifndef P2P_ENGINE_GROUPFILES_H
#define P2P_ENGINE_GROUPFILES_H

#include <jansson.h>
#include <stdbool.h>

#include "engine/group/catalog/catalog_store.h"

struct core;
struct group;

enum {
    GROUPFILES_SAVE_MS = 5000, /* delay of groupfiles_save_soon() */
    GROUPFILES_LARGE = 5000,   /* a worker loads this many files or more */
};

/* Access to the members that replace an offline tracker. */
struct groupfiles_neighbours {
    /* Start looking for neighbours. Returns false if there cannot be any. */
    bool (*seek)(void *arg, const struct group *g);
    /* Start connecting to members while the tracker is silent but does not yet
     * count as offline. Called repeatedly during that time. Returns false if no
     * member is contacted. */
    bool (*seek_early)(void *arg, const struct group *g);
    /* Whether we know the address of any member. */
    bool (*knows_any)(const struct group *g);
    /* Whether connection attempts are running that take longer than
     * CATALOG_SYNC_SEEK_MS. With `has_stored`: whether they are worth waiting
     * for although the stored list would do. */
    bool (*expects_any)(void *arg, const struct group *g, bool has_stored);
    /* Whether the tracker has failed and a neighbour is connected. */
    bool (*has_any)(void *arg, const struct group *g);
    /* Whether a neighbour offers this version, or a part of it. */
    bool (*offers)(void *arg, const struct group *g, const char *hash);
    /* Call catalog_put_offer() for all files of the neighbours and this
     * computer. */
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
    char *key; /* group_key() of the data below, or NULL */
    struct serials *seen;
    struct visit *visit;
    struct catalog_store *store; /* NULL while the history is damaged */
    struct catalog_head head;
    struct catalog *catalog; /* NULL: not loaded */
    /* Changes whenever `head.revision` starts to refer to another list. */
    unsigned catalog_number;
    /* Whether the tracker has confirmed the list, with its counts of
     * seeders. */
    bool is_confirmed;
    bool has_gap;   /* change notices may have been missed */
    bool is_nearby; /* the list has the neighbours' offers */
    /* Whether the signatures of our own files have been queued for checking
     * since the tracker's list last brought files. */
    bool has_checked_held;
    /* Whether the list may have a version older than one seen before. */
    bool may_have_older;
    bool is_shown; /* TUIs have the list; send only changes */
    /* Whether the user has been warned that the list exceeds the limit. */
    bool has_told_cut;
    /* By file hash: {online, off, own?}, the names that keepers.c has got, and
     * `asked`. That is missing if they are out of date, and null if the
     * question has failed. */
    json_t *holders;
    struct timer *saving;
    /* Owned by the caller; fires when a worker has loaded the catalog. */
    struct timer *loaded;
    struct groupfiles_job *loading;
};

void groupfiles_init(struct groupfiles *s, struct core *c, const char *group,
                     const struct groupfiles_lan *lan);
void groupfiles_close(struct groupfiles *s);

/* Bring `s` in line with the group's current identity, tracker and members.
 * Return the group, or NULL if we are not in it. groupfiles_load() also loads
 * the catalog, and blocks until that is done. */
struct group *groupfiles_open(struct groupfiles *s);
struct group *groupfiles_load(struct groupfiles *s);

/* Whether the catalog is large and not yet loaded, so that groupfiles_load()
 * would block. groupfiles_must_wait() also starts a worker to load it, but
 * returns false while the engine stops. */
bool groupfiles_is_slow(struct groupfiles *s);
bool groupfiles_must_wait(struct groupfiles *s);

/* Whether a complete list was ever received, in this run or an earlier one.
 * Loads the catalog. */
bool groupfiles_has_list(struct groupfiles *s);

void groupfiles_save(struct groupfiles *s);
void groupfiles_save_soon(struct groupfiles *s);

/* Pass the catalog's changes on to the front ends and the pending downloads. */
void groupfiles_tell(struct groupfiles *s);

/* Warn if the group has more than CATALOG_FILES_MAX files. */
void groupfiles_warn_if_cut(const struct groupfiles *s, uint64_t request);
void groupfiles_set_confirmed(struct groupfiles *s, bool is_confirmed);

/* Empty `by_hash`, a JSON object keyed by file hash, and mark those files as
 * changed for the front ends. */
void groupfiles_clear(struct groupfiles *s, json_t *by_hash);

/* Mark the holders of the files that the tracker mentions as out of date. Their
 * names stay in sight until keepers.c has new ones. */
void groupfiles_expire_holders(struct groupfiles *s, json_t *page_or_notice);

/* Forget the holders of files that are gone, and the questions that failed. */
void groupfiles_prune_holders(struct groupfiles *s);

/* Returns the group if neighbours may replace its tracker now, because that is
 * offline or read-only. Otherwise NULL. */
const struct group *groupfiles_away(const struct groupfiles *s);
bool groupfiles_has_neighbours(const struct groupfiles *s);
/* Start looking for neighbours if `code`, the error of a call to the tracker,
 * justifies that. Returns whether there may be any. */
bool groupfiles_seek(const struct groupfiles *s, int code);
/* Put the neighbours' files into the catalog, if groupfiles_away(). */
void groupfiles_take_offers(struct groupfiles *s);

#endif /* P2P_ENGINE_GROUPFILES_H */

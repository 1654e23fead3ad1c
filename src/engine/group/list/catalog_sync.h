/* SPDX-License-Identifier: MIT */
/* catalog_sync: updates a group's membership log and file list (catalog) for
 * the requests that need them. The list is fetched in pages, and workers verify
 * its signatures. One update, a "round", answers all requests made before it
 * began. While the tracker is offline, the list can come from directly
 * connected members ("neighbours"). */
#ifndef P2P_ENGINE_CATALOG_SYNC_H
#define P2P_ENGINE_CATALOG_SYNC_H

#include <stdbool.h>

struct catalog;
struct groupfiles;
struct catalog_sync;

enum {
    CATALOG_SYNC_BATCH = 128, /* signatures per worker job */
    /* How long a request waits for neighbours to be found. */
    CATALOG_SYNC_SEEK_MS = 3000,
    /* How long to wait for a silent tracker before using the stored list. */
    CATALOG_SYNC_SILENT_MS = 2000,
    /* The shorter wait for neighbours, as when the stored list would do. */
    CATALOG_SYNC_GLANCE_MS = 1000,
    /* Background requests put off a large list in steps of this length, so that
     * our announces go first. */
    CATALOG_SYNC_YIELD_MS = 1000,
    /* That delay ends after this many steps in a row without a successful
     * announce. */
    CATALOG_SYNC_STALLS = 10,
};

enum catalog_sync_need {
    CATALOG_SYNC_ENGINE, /* the tracker's list, without a log sync */
    CATALOG_SYNC_SCREEN, /* as ENGINE, or else the stored list */
    CATALOG_SYNC_FRESH,  /* log and list, or the neighbours' files */
    CATALOG_SYNC_KNOWN,  /* as FRESH, or else the stored list */
    CATALOG_SYNC_STORED, /* only the stored list */
};

/* Passed as `name`: the files that this computer has. */
#define CATALOG_SYNC_HELD ""

/* `k` is borrowed, and NULL unless the code is 0. */
typedef void (*catalog_sync_cb)(void *arg, int code, const char *text,
                                const struct catalog *k);

struct catalog_sync *catalog_sync_new(struct groupfiles *s);
/* Answer all requests with P2P_ECANCELED. */
void catalog_sync_cancel(struct catalog_sync *r);
void catalog_sync_free(struct catalog_sync *r);

/* Request the catalog, with verified signatures for the files called `name`, or
 * for all files if `name` is NULL. `cb` may be NULL, and may run before this
 * call returns. */
void catalog_sync_ask(struct catalog_sync *r, enum catalog_sync_need need,
                      const char *name, catalog_sync_cb cb, void *arg);
/* Cancel the callbacks of all requests that were made with `arg`. */
void catalog_sync_forget(struct catalog_sync *r, const void *arg);

/* Continue the requests that waited for a worker to load the catalog. */
void catalog_sync_resume(struct catalog_sync *r);

/* Whether a request made with `arg` is waiting for a round to begin. */
bool catalog_sync_has_waiting(const struct catalog_sync *r, const void *arg);
bool catalog_sync_is_idle(const struct catalog_sync *r);

/* Pass on the catalog's changes, and verify the signatures that catalog_want()
 * has asked for. Then answer the requests that waited for that. */
void catalog_sync_check(struct catalog_sync *r);
bool catalog_sync_is_checking(const struct catalog_sync *r);

/* Call when neighbours have connected or left. Returns true if their files were
 * taken into the catalog, because the tracker is read-only or a round was
 * waiting for an offline tracker. */
bool catalog_sync_turn_to_neighbours(struct catalog_sync *r);
/* End a round's wait for neighbours, if it is in one. */
void catalog_sync_stop_seeking(struct catalog_sync *r);

#endif /* P2P_ENGINE_CATALOG_SYNC_H */

/* SPDX-License-Identifier: MIT */
/* catalog_sync: updates a group's membership log and file list, in pages, for
 * the requests that need them. Workers verify the signatures. */
#ifndef P2P_ENGINE_CATALOG_SYNC_H
#define P2P_ENGINE_CATALOG_SYNC_H

#include <stdbool.h>

struct catalog;
struct groupfiles;
struct catalog_sync;

enum {
    CATALOG_SYNC_BATCH = 128,    /* signatures in one job */
    CATALOG_SYNC_SEEK_MS = 3000, /* that a question waits for neighbours */
    CATALOG_SYNC_SILENT_MS =
        2000, /* that a stored list waits for the tracker, */
    CATALOG_SYNC_GLANCE_MS = 1000, /* or once for neighbours */
    CATALOG_SYNC_YIELD_MS =
        1000,                 /* that the engine leaves a large list unread */
    CATALOG_SYNC_STALLS = 10, /* of those, while no announce gets through */
};

enum catalog_sync_need {
    CATALOG_SYNC_ENGINE, /* the tracker's list; the history is not synced */
    CATALOG_SYNC_SCREEN, /* the same, or else the stored list */
    CATALOG_SYNC_FRESH,  /* history and list, or the offers of neighbours */
    CATALOG_SYNC_KNOWN,  /* the same, or else the stored list */
    CATALOG_SYNC_STORED, /* only that */
};

/* In place of a name: the files that this computer has. */
#define CATALOG_SYNC_HELD ""

/* `k` is borrowed, and NULL unless the code is 0. */
typedef void (*catalog_sync_cb)(void *arg, int code, const char *text,
                                const struct catalog *k);

struct catalog_sync *catalog_sync_new(struct groupfiles *s);
void catalog_sync_cancel(struct catalog_sync *r); /* all get P2P_ECANCELED */
void catalog_sync_free(struct catalog_sync *r);

/* Check the files of one name, or all with NULL. `cb` may be NULL, or run
 * inside this call. */
void catalog_sync_ask(struct catalog_sync *r, enum catalog_sync_need need,
                      const char *name, catalog_sync_cb cb, void *arg);
void catalog_sync_forget(struct catalog_sync *r, const void *arg);

/* Go on with the questions that waited for a worker to load the catalog. */
void catalog_sync_resume(struct catalog_sync *r);

/* Has `arg` asked for a round that has not begun? */
bool catalog_sync_has_waiting(const struct catalog_sync *r, const void *arg);
bool catalog_sync_is_idle(const struct catalog_sync *r);

/* Check what is wanted. */
void catalog_sync_check(struct catalog_sync *r);
bool catalog_sync_is_checking(const struct catalog_sync *r);

/* Neighbours have come or gone. True when they now stand in for the tracker
 * that a round was waiting for. */
bool catalog_sync_turn_to_neighbours(struct catalog_sync *r);
void catalog_sync_stop_seeking(struct catalog_sync *r);

#endif /* P2P_ENGINE_CATALOG_SYNC_H */

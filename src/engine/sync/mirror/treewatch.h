/* SPDX-License-Identifier: MIT */
/* treewatch: watches a directory tree for changes. inotify events (dirwatch.h)
 * are collected for a moment, then a worker scans only the paths that they name
 * (dirscan.h). The whole tree is scanned at the start, after a mount, and when
 * events were lost. While the top directory cannot be read, the scan is retried
 * with backoff.
 *
 * inotify misses two things, which are polled for: the move of a directory
 * above the top, and changes that other hosts make on a file system such as
 * NFS.
 */
#ifndef P2P_ENGINE_TREEWATCH_H
#define P2P_ENGINE_TREEWATCH_H

#include <stdbool.h>
#include <stdint.h>

struct dirscan;
struct dirscan_request;
struct disk_port;
struct err;
struct loop;
struct map;
struct profiledb;
struct treewatch;
struct treewatch_hub;

enum {
    /* Delay from an event to its scan, so that one scan covers many events. */
    TREEWATCH_GATHER_MS = 100,
    /* Interval between full scans when inotify is unavailable or out of
     * watches, and between checks that the top has not moved. */
    TREEWATCH_LOOK_MS = 60000,
    TREEWATCH_AWAY_MS = 8000, /* upper limit of the backoff for a missing top */
};

/* The hub is the one inotify instance that all treewatches share, since a user
 * may have only 128 by default. Free it after the treewatches. */
struct treewatch_hub *treewatch_hub_new(void);
void treewatch_hub_free(struct treewatch_hub *hub);
/* Request a full scan of every tree. */
void treewatch_hub_scan(struct treewatch_hub *hub);

struct treewatch_setup {
    struct treewatch_hub *hub;
    struct loop *loop;
    struct disk_port *port;
    const char *top;       /* absolute and without links; borrowed */
    const char *state_dir; /* borrowed */
    /* A scan has finished. `found` stays valid, and no other scan starts, until
     * treewatch_go_on() is called. */
    void (*on_scan)(void *arg, struct dirscan *found);
    /* The top, or its .p2pignore, cannot be read. */
    void (*on_failure)(void *arg, const struct err *e);
    /* If set, it is called for each path that changes, including hidden ones:
     * at once, or when a running scan ends. Creating, closing or removing a
     * .p2pignore causes a full scan instead. If it is set, scans find only
     * directories, or with `is_flat` only the top. */
    void (*on_change)(void *arg, const char *path);
    /* Called before on_change when a directory appears, by a rename or newly
     * made. May be NULL. */
    void (*on_directory)(void *arg, const char *path, bool is_renamed);
    bool is_flat;
    /* Sets `published` and `served` in `out`, which the scan frees. If `files`
     * is not NULL, the scan is only of that set of files. May be NULL. */
    void (*list_published)(void *arg, const struct map *files,
                           struct dirscan_request *out);
    struct profiledb *db; /* as in struct dirscan_request */
    const char *group;    /* likewise; borrowed */
    bool is_new;          /* likewise */
    void *arg;
};

/* Do not call these from a treewatch callback. Nothing is scanned or watched
 * until the first treewatch_scan(). */
struct treewatch *treewatch_new(const struct treewatch_setup *setup);
void treewatch_free(struct treewatch *w); /* NULL is allowed */

/* Returns 0, or the error code that made inotify unavailable. Changes are then
 * seen only every TREEWATCH_LOOK_MS. */
int treewatch_problem(const struct treewatch *w);

/* Whether the scans have found a directory whose changes may produce no
 * event. */
bool treewatch_has_unwatched(const struct treewatch *w);

/* Set whether later scans include junk files (litter). */
void treewatch_keep_litter(struct treewatch *w, bool keeps_litter);

/* Request a scan of the relative `path`, or with NULL of the whole tree. It
 * starts within `delay_ms`, or once the current scan has been released. */
void treewatch_scan(struct treewatch *w, const char *path, int64_t delay_ms);
/* Release the scan that was passed to on_scan, so that the next one can
 * start. */
void treewatch_go_on(struct treewatch *w);

/* Whether a scan is scheduled, running, or not yet released. */
bool treewatch_is_busy(const struct treewatch *w);

/* The start time of the last full scan that has ended, or 0 if none has. */
int64_t treewatch_scanned_ms(const struct treewatch *w);

/* Whether events show that the file at `path`, or one of its sidecars
 * (sidecar.h), was written and not yet closed, or keeps changing. A file that
 * was created, but not yet written or closed, counts only if `size` is 0. */
bool treewatch_is_in_use(const struct treewatch *w, const char *path,
                         uint64_t size);

#endif /* P2P_ENGINE_TREEWATCH_H */

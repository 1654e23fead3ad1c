/* SPDX-License-Identifier: MIT */
/* treewatch: follows a directory tree. Changes (dirwatch.h) are gathered, then
 * a worker scans only the paths that they name (dirscan.h). The whole tree is
 * scanned at first, after a mount, and when changes were lost. While the top
 * cannot be read, it is tried again at growing pauses.
 *
 * inotify misses two things, which are polled: that a directory above the top
 * has moved, and changes that others make on a file system such as NFS.
 */
#ifndef P2P_ENGINE_TREEWATCH_H
#define P2P_ENGINE_TREEWATCH_H

#include <stdbool.h>
#include <stdint.h>

struct dirscan;
struct disk_port;
struct err;
struct loop;
struct profiledb;
struct treewatch;
struct treewatch_hub;

enum {
    TREEWATCH_GATHER_MS = 100, /* between an event and the scan; more come */
    TREEWATCH_LOOK_MS =
        60000,                /* between scans where the system tells nothing */
    TREEWATCH_AWAY_MS = 8000, /* the longest pause for a missing top */
    TREEWATCH_DELETION_MS = 60000, /* see treewatch_note_pending() */
};

/* The one inotify instance of all watches, since a user has only 128. It is
 * freed after them. */
struct treewatch_hub *treewatch_hub_new(void);
void treewatch_hub_free(struct treewatch_hub *hub);
void treewatch_hub_scan(struct treewatch_hub *hub); /* every tree, wholly */

struct treewatch_setup {
    struct treewatch_hub *hub;
    struct loop *loop;
    struct disk_port *port;
    const char *top;       /* absolute and without links; borrowed */
    const char *state_dir; /* borrowed */
    /* `found` is valid, and no other scan comes, until treewatch_go_on(). */
    void (*on_scan)(void *arg, struct dirscan *found);
    /* The top, or its .p2pignore, cannot be read. */
    void (*on_failure)(void *arg, const struct err *e);
    /* If set, each path that changes comes here at once, hidden ones too, and a
     * scan finds only directories; with `is_flat` only the top. */
    void (*on_change)(void *arg, const char *path);
    bool is_flat;
    /* If set, a scan stores this item's nested patterns (scan/lastnested.h). */
    struct profiledb *nested_db;
    const char *group, *name; /* borrowed */
    /* Makes `published` of struct dirscan_request. Or NULL. */
    struct map *(*list_published)(void *arg, bool is_whole_scan);
    struct profiledb *ignore_db; /* as in struct dirscan_request */
    bool is_new;                 /* the same */
    void *arg;
};

/* Not inside a callback. The first scan follows treewatch_scan(). */
struct treewatch *treewatch_new(const struct treewatch_setup *setup);
void treewatch_free(struct treewatch *w); /* NULL is allowed */

/* Why changes are only seen each TREEWATCH_LOOK_MS: a code, or 0. */
int treewatch_problem(const struct treewatch *w);

/* Have the scans found a directory whose changes may give no event? */
bool treewatch_has_unwatched(const struct treewatch *w);

void treewatch_keep_litter(struct treewatch *w, bool keeps_litter);

/* The litter at this relative path is scanned from now on. */
void treewatch_keep_path(struct treewatch *w, const char *path);

/* Scan the file at the relative `path` (NULL: all) at most `delay_ms` later. */
void treewatch_scan(struct treewatch *w, const char *path, int64_t delay_ms);
void treewatch_go_on(struct treewatch *w);

/* After a scan by others: does .p2pignore look deleted (scan/lastignore.h)? All
 * files may be about to go. So the deletion is confirmed, and all is scanned,
 * only when nothing has been removed for TREEWATCH_DELETION_MS. */
void treewatch_note_pending(struct treewatch *w, bool is_pending);
bool treewatch_is_deletion_confirmed(const struct treewatch *w);

/* The user has asked for the next scan, which confirms such a deletion. */
void treewatch_confirm_deletion(struct treewatch *w);

/* Is a scan due, under way or in use? */
bool treewatch_is_busy(const struct treewatch *w);

/* When the last scan of all began that has ended; 0: none has. */
int64_t treewatch_scanned_ms(const struct treewatch *w);

/* Is the file, or one that belongs to it (sidecar.h), open for writing or
 * changing again and again? One of this `size` that was only created counts
 * when it is empty. */
bool treewatch_is_in_use(const struct treewatch *w, const char *path,
                         uint64_t size);

#endif /* P2P_ENGINE_TREEWATCH_H */

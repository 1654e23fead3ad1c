/* SPDX-License-Identifier: MIT */
/* oldrecords: the small files of release 0.1: limits, served, diary, and below
 * groups/ notes, serials and visit. What the database has already stays.
 */
#ifndef P2P_ENGINE_OLDRECORDS_H
#define P2P_ENGINE_OLDRECORDS_H

struct mirrorlist_entry;
struct profiledb;

/* Queue a served directory whose disks were never noted. */
void oldrecords_add_served(struct profiledb *db,
                           const struct mirrorlist_entry *entry);

/* Queue their rows; no file is changed. `done` gets the path of each, and why
 * it could not be read whole, or NULL. */
typedef void (*oldrecords_done_cb)(void *arg, const char *path,
                                   const char *why);
void oldrecords_import(struct profiledb *db, oldrecords_done_cb done,
                       void *arg);

#endif /* P2P_ENGINE_OLDRECORDS_H */

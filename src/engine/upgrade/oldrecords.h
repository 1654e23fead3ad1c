/* SPDX-License-Identifier: MIT */
/* oldrecords: imports the small files of release 0.1 into the database:
 * `limits`, `served` and `diary`, and below groups/ the files `notes`,
 * `serials` and `visit`. What the database already has is kept. */
#ifndef P2P_ENGINE_OLDRECORDS_H
#define P2P_ENGINE_OLDRECORDS_H

struct mirrorlist_entry;
struct profiledb;

/* Queue the rows of a served directory from a release that did not record its
 * disks. Does nothing if the database has that directory. */
void oldrecords_add_served(struct profiledb *db,
                           const struct mirrorlist_entry *entry);

/* Called for each old file. `why` says why it could not be read completely, or
 * is NULL. */
typedef void (*oldrecords_done_cb)(void *arg, const char *path,
                                   const char *why);
/* Queue the database rows of all these files; no file is changed. */
void oldrecords_import(struct profiledb *db, oldrecords_done_cb done,
                       void *arg);

#endif /* P2P_ENGINE_OLDRECORDS_H */

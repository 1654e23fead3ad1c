/* SPDX-License-Identifier: MIT */
/* backup: a copy of a tracker's database, keys and counted copies, whether it
 * runs or not. The copy is a directory of data like the original, as it was at
 * one moment.
 */
#ifndef P2P_TRACKER_BACKUP_H
#define P2P_TRACKER_BACKUP_H

struct err;

/* `to` must not exist. It is there whole, or not at all. */
int backup_make(const char *data_dir, const char *to, struct err *e);

/* The way back, into a directory that has no tracker's data. */
int backup_restore(const char *from, const char *data_dir, struct err *e);

/* Move a database that is closed into a new folder beside it. */
int backup_put_aside(const char *data_dir, struct err *e);

#endif /* P2P_TRACKER_BACKUP_H */

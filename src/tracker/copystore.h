/* SPDX-License-Identifier: MIT */
/* copystore: keeps copydb over a restart, in DIR/copies. Each member of a
 * cluster stores what it has heard itself, so nothing goes through the log.
 *
 * A file USER_ID.SLOT has the computer's id and when it was heard (8 bytes
 * each, big-endian), then its hashes. Files are not synced: a loss or damage
 * only lowers the counts, until that computer is online again.
 */
#ifndef P2P_TRACKER_COPYSTORE_H
#define P2P_TRACKER_COPYSTORE_H

#define COPYSTORE_DIR "copies"

struct copydb;
struct copystore;
struct loop;
struct registry;

/* Load `db`, without what the registry does not allow. Both are borrowed. */
struct copystore *copystore_open(struct loop *l, const char *data_dir,
                                 struct copydb *db, struct registry *r);
void copystore_close(struct copystore *s); /* Stores all; NULL is allowed. */

void copystore_tick(struct copystore *s); /* once a second */

/* Write every change now, and wait for it: a backup follows. */
void copystore_flush(struct copystore *s);

/* The registry has been replaced by a snapshot. */
void copystore_prune(struct copystore *s);

#endif /* P2P_TRACKER_COPYSTORE_H */

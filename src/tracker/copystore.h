/* SPDX-License-Identifier: MIT */
/* copystore: saves copydb (which computer has which items) in DIR/copies, so
 * that it survives a restart. Each member of a cluster saves what it has seen
 * itself; nothing goes through the Raft log.
 *
 * Each computer has a file USER_ID.SLOT with its id and the time it was last
 * seen (8 bytes each, big-endian), then the hashes of its items. Files are not
 * synced: a lost or damaged one only lowers the copy counts until that computer
 * is online again.
 */
#ifndef P2P_TRACKER_COPYSTORE_H
#define P2P_TRACKER_COPYSTORE_H

#define COPYSTORE_DIR "copies"

struct copydb;
struct copystore;
struct loop;
struct registry;

/* Load the saved files into `db`, skipping items that the registry does not
 * list or that the computer's user may not read. `db` and `r` are borrowed. */
struct copystore *copystore_open(struct loop *l, const char *data_dir,
                                 struct copydb *db, struct registry *r);
/* Write the pending changes and free `s`, which may be NULL. Blocks. */
void copystore_close(struct copystore *s);

/* Call once a second. Advances copydb's clock and writes changes on a
 * worker. */
void copystore_tick(struct copystore *s);

/* Write all pending changes now, before a backup. Blocks. */
void copystore_flush(struct copystore *s);

/* Drop the copies that the registry no longer allows. Call it after a snapshot
 * has replaced the registry. */
void copystore_prune(struct copystore *s);

#endif /* P2P_TRACKER_COPYSTORE_H */

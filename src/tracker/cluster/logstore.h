/* SPDX-License-Identifier: MIT */
/* logstore: a raftlog in the tracker's database, in the tables raft and log.
 *
 * Every row has a checksum. A tracker that stands alone has neither table. Only
 * on the thread that has the store.
 */
#ifndef P2P_TRACKER_LOGSTORE_H
#define P2P_TRACKER_LOGSTORE_H

#include "tracker/cluster/raftlog.h"

struct err;
struct store;

/* What makes a member's database that of a tracker which stands alone. */
#define LOGSTORE_DROP "DROP TABLE IF EXISTS log; DROP TABLE IF EXISTS raft;"

/* Release `out` with raftlog_close() after 0. P2P_ENOENT: this is no member;
 * P2P_EVERIFY: something is damaged, and `out` has an address if that is not.
 */
int logstore_load(struct store *s, struct raftlog *out, struct err *e);

/* Empty tables, in place of those that were there. The state gets checksums. */
int logstore_create(struct store *s, const struct raftlog_head *head,
                    struct err *e);

/* Inside a transaction. */
int logstore_put(struct store *s, const struct raftlog_write *w, struct err *e);

#endif /* P2P_TRACKER_LOGSTORE_H */

/* SPDX-License-Identifier: MIT */
/* rowsum: checksums on the rows of a database; SQLite has none.
 *
 * A member of a cluster keeps them in the column "checksum" of log and state:
 * with a flipped bit it would decide unlike the others, and hand that on in
 * images. A tracker that stands alone neither writes nor reads them.
 */
#ifndef P2P_TRACKER_ROWSUM_H
#define P2P_TRACKER_ROWSUM_H

struct err;
struct sqlite3;

/* Give this connection the SQL function rowsum(VALUE, ...). */
void rowsum_define(struct sqlite3 *db);

/* Give all rows of the state a checksum, as they are now. SQLite's code. */
int rowsum_stamp(struct sqlite3 *db);

/* Read all of the state. P2P_EVERIFY: something is damaged. */
int rowsum_check_state(struct sqlite3 *db, struct err *e);

/* State and log in DIR/tracker.db, from any thread, while that is written. */
int rowsum_check_dir(const char *dir, struct err *e);

#endif /* P2P_TRACKER_ROWSUM_H */

/* SPDX-License-Identifier: MIT */
/* watches_record: stores watches in the profile's database, and reads two flags
 * there that a revert can leave to stop a watch from publishing. */
#ifndef P2P_ENGINE_WATCHES_RECORD_H
#define P2P_ENGINE_WATCHES_RECORD_H

#include <stdbool.h>

struct item_watch;
struct listing;
struct profiledb;
struct profiledb_row;

void watches_record_save(const struct item_watch *w);

/* Parse a database row into `out`; the fields that are not stored become zero.
 * Returns false if the row is damaged. The caller frees `key`, `group` and
 * `path`. */
bool watches_record_read(const struct profiledb_row *row,
                         struct item_watch *out);

struct core;
/* Report a row that cannot be parsed, and leave a note for the user that its
 * watch has ended. */
void watches_record_report_damage(struct core *c,
                                  const struct profiledb_row *row);

/* Format of a key in the table meta; the argument is a folder's path. While the
 * key exists, a revert publishes no new files from the folder, and its watch
 * does not publish. Sharing the whole folder deletes the key. */
#define WATCHES_PRIVATE_KEY "kept private %s"

/* Whether that key exists for the watch. Publishing could then expose private
 * files, since a revert that failed or is still running may have changed
 * .p2pignore. */
bool watches_record_may_expose(const struct item_watch *w);

/* Whether another computer has undone a mass change that this one published. If
 * so, any other change here may be damage too. */
bool watches_record_is_undone(const struct item_watch *w);
void watches_record_forget_undone(const struct item_watch *w);

/* Clear both flags, because the user has shared the whole item at `path`. */
void watches_record_trust(struct profiledb *db, const struct listing *item,
                          const char *path);

#endif /* P2P_ENGINE_WATCHES_RECORD_H */

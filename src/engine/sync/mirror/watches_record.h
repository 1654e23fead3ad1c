/* SPDX-License-Identifier: MIT */
/* watches_record: the stored form of a watch, and what reverts have noted
 * for it, in the profile's database. */
#ifndef P2P_ENGINE_WATCHES_RECORD_H
#define P2P_ENGINE_WATCHES_RECORD_H

#include <stdbool.h>

struct item_watch;
struct listing;
struct profiledb;
struct profiledb_row;

void watches_record_save(const struct item_watch *w);

/* Set the stored members of `out`; false if the row is damaged. The caller
 * frees `key`, `group` and `path`. */
bool watches_record_read(const struct profiledb_row *row,
                         struct item_watch *out);

/* Warn of a row that cannot be read, and leave a note that its watch ended. */
struct core;
void watches_record_report_damage(struct core *c,
                                  const struct profiledb_row *row);

/* A key in the table meta, with a folder's path: until that is shared whole,
 * a revert publishes no new files from it, and its watch waits. */
#define WATCHES_PRIVATE_KEY "kept private %s"

/* A revert may have failed, or still run, after it changed .p2pignore. */
bool watches_record_may_expose(const struct item_watch *w);

/* Has another computer undone its mass change? Then what else has changed here
 * may be damage too. */
bool watches_record_is_undone(const struct item_watch *w);
void watches_record_forget_undone(const struct item_watch *w);

/* The user has shared all of the item at `path`, which ends both doubts. */
void watches_record_trust(struct profiledb *db, const struct listing *item,
                          const char *path);

#endif /* P2P_ENGINE_WATCHES_RECORD_H */

/* SPDX-License-Identifier: MIT */
/* itemlog: which items of a group have changed since when. Memory only.
 *
 * Each change of a list gives it a new revision, so that who has an old list
 * asks for the difference. Revisions begin anew, and higher, with each start of
 * a tracker: one of another tracker, or of an earlier run, is not known.
 */
#ifndef P2P_TRACKER_ITEMLOG_H
#define P2P_TRACKER_ITEMLOG_H

#include <stdbool.h>
#include <stdint.h>

struct itemlog;

enum { ITEMLOG_MAX = 4096 /* changed items of a group that are remembered */ };

/* `first` is the revision of every list at the start. */
struct itemlog *itemlog_new(uint64_t first);
void itemlog_free(struct itemlog *l); /* NULL is allowed. */

uint64_t itemlog_revision(const struct itemlog *l, const char *group_id);

/* An item has changed, or is gone. Returns the new revision. */
uint64_t itemlog_note(struct itemlog *l, const char *group_id,
                      const char *hash);
void itemlog_drop_group(struct itemlog *l, const char *group_id);

/* Show the hashes of all that changed after `since`, each once. False when that
 * is too long ago or never was: the whole list is needed. */
bool itemlog_since(const struct itemlog *l, const char *group_id,
                   uint64_t since, void (*cb)(void *arg, const char *hash),
                   void *arg);

#endif /* P2P_TRACKER_ITEMLOG_H */

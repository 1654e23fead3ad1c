/* SPDX-License-Identifier: MIT */
/* itemlog: the items of each group in the order of their last change. Memory
 * only.
 *
 * Each change of a list gives it a new revision. A whole list and a difference
 * are the same walk from different revisions, in pages: what changes meanwhile
 * moves to the end and is met there. Revisions begin anew with each start of a
 * tracker: one of another tracker, or of an earlier run, is not known.
 */
#ifndef P2P_TRACKER_ITEMLOG_H
#define P2P_TRACKER_ITEMLOG_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct itemlog;

/* Removals that a group remembers beyond one for each of its items. After more,
 * the whole list is shorter than the difference. */
enum { ITEMLOG_REMOVED = 256 };

enum itemlog_change { ITEMLOG_ROW, ITEMLOG_COUNTS, ITEMLOG_GONE };

/* All revisions are higher than `first`. */
struct itemlog *itemlog_new(uint64_t first);
void itemlog_free(struct itemlog *l); /* NULL is allowed. */

/* True when the group is new here: the caller then notes all its items. The
 * functions below need that to have happened. */
bool itemlog_add_group(struct itemlog *l, const char *group_id);
void itemlog_drop_group(struct itemlog *l, const char *group_id);

uint64_t itemlog_revision(const struct itemlog *l, const char *group_id);

/* `hash` is 64 hexadecimal digits. Returns the new revision. */
uint64_t itemlog_note(struct itemlog *l, const char *group_id, const char *hash,
                      enum itemlog_change change);

struct itemlog_cursor {
    uint64_t at;   /* all changes up to here were shown */
    uint64_t base; /* the revision that the reader had, */
    bool is_whole; /* or the one at which its whole list began */
};

/* Make the cursor one that can be followed. False: it was too old or never
 * valid, and now stands at the start of the whole list. */
bool itemlog_resume(const struct itemlog *l, const char *group_id,
                    struct itemlog_cursor *c);

/* Show up to `limit` changed items and advance. True when more follow. */
typedef void itemlog_cb(void *arg, const char *hash,
                        enum itemlog_change change);
bool itemlog_page(const struct itemlog *l, const char *group_id,
                  struct itemlog_cursor *c, size_t limit, itemlog_cb *cb,
                  void *arg);

#endif /* P2P_TRACKER_ITEMLOG_H */

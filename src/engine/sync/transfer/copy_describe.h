/* SPDX-License-Identifier: MIT */
/* copy_describe: the state of a row of the index, and what holds it back. The
 * row may be idle, open, or a download that has not begun. No function here
 * opens a copy. */
#ifndef P2P_ENGINE_COPY_DESCRIBE_H
#define P2P_ENGINE_COPY_DESCRIBE_H

#include "engine/sync/obstacle/obstacle.h"

struct core;
struct index_row;
struct transfer;

/* These build no text, so they are cheap enough for decisions. The second also
 * shows a running download as waiting if it has no peer, or as queued. */
enum transfer_state copy_state(struct core *c, const struct index_row *row);
enum transfer_state copy_shown_state(struct core *c,
                                     const struct index_row *row);
enum obstacle copy_obstacle(struct core *c, const struct index_row *row);

struct copy_description copy_describe(struct core *c,
                                      const struct index_row *row);

/* The bytes of this version that have been received, and sent. */
struct copy_traffic {
    uint64_t down, up;
};
struct copy_traffic copy_traffic(const struct index_row *row);

/* Whether the item's record could not be read. The user can then forget the
 * item, or add it again. */
bool copy_is_unreadable(const struct index_row *row);

/* The transfer to describe, or NULL to use the row. While an idle item is being
 * opened, its row knows more than its transfer. */
const struct transfer *copy_shown_transfer(const struct index_row *row);

/* The message for a download that waits for the tracker of `group`, which may
 * be NULL: `why`, and what happens next. The caller frees it. */
char *copy_describe_tracker_wait(struct core *c, const char *group,
                                 const char *why);

#endif /* P2P_ENGINE_COPY_DESCRIBE_H */

/* SPDX-License-Identifier: MIT */
/* pending_older: finds the older version that a download updates. No I/O. */
#ifndef P2P_ENGINE_PENDING_OLDER_H
#define P2P_ENGINE_PENDING_OLDER_H

#include <stdbool.h>

struct group;
struct index_row;
struct pending_item;
struct transfer;

/* Whether `row` is in the target directory of `o`, and has the file name that
 * `o` asks for, if any. */
bool pending_is_at_target(const struct pending_item *o,
                          const struct index_row *row);

/* Returns the main copy of another version that `o` would update: one at the
 * target, or anywhere if `o` names no destination and wants the newest version.
 * It prefers an original for which pending_updates_original() holds, then a
 * download, then the higher serial. Returns NULL if there is none, or if `o` is
 * pinned to a version that is not newer than that copy. */
struct index_row *pending_older(const struct pending_item *o);

/* Checks that the attempt's version may replace `older`: its author must have
 * signed it, and `older` must not be a version that the author signed with the
 * same or a higher serial. Returns 0, or P2P_EVERIFY and sets the attempt's
 * error. On success, `o` inherits the copy's consent to dotfiles. */
int pending_older_check(struct pending_item *o, const struct transfer *older,
                        const struct group *g);

/* Whether `row` is the user's own original, is present and is older, and `o`
 * may update originals. Among the copies that pending_older() considers, it is
 * then preferred to downloads. */
bool pending_updates_original(const struct pending_item *o,
                              const struct index_row *row);

#endif /* P2P_ENGINE_PENDING_OLDER_H */

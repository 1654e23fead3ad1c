/* SPDX-License-Identifier: MIT */
/* ancestor: finds the base of a three-way merge. When an original (the copy
 * that its author shares from) is updated to a version from the author's other
 * computer, it is compared with the last version that both descend from. For
 * workers. */
#ifndef P2P_ENGINE_ANCESTOR_H
#define P2P_ENGINE_ANCESTOR_H

struct item_record;
struct manifest;
struct profiledb;

/* Returns a record that describes the local copy `held` as the last common
 * ancestor of `held` and `wanted`, so that every difference since then counts
 * as a change by the user. If the history has no such version, the record
 * selects only the files that are the same in both, so that the update removes
 * and replaces nothing.
 *
 * Returns NULL if `held` itself is that ancestor. Free the result with
 * item_record_free().
 */
struct item_record *ancestor_find(struct profiledb *db,
                                  const struct item_record *held,
                                  const struct manifest *wanted);

#endif /* P2P_ENGINE_ANCESTOR_H */

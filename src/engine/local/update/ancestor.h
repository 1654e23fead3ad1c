/* SPDX-License-Identifier: MIT */
/* ancestor: what an original is compared with when it takes a version of its
 * author's other computer. For workers.
 */
#ifndef P2P_ENGINE_ANCESTOR_H
#define P2P_ENGINE_ANCESTOR_H

struct item_record;
struct manifest;
struct profiledb;

/* `held` as the last version that both descend from, so that all since then
 * counts as the user's changes. If none is kept, only the files that both have
 * are chosen: nothing is removed or replaced. NULL when it is `held` itself. */
struct item_record *ancestor_find(struct profiledb *db,
                                  const struct item_record *held,
                                  const struct manifest *wanted);

#endif /* P2P_ENGINE_ANCESTOR_H */

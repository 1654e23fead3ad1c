/* SPDX-License-Identifier: MIT */
/* leftovers: what lies in a staging and is not needed. Downloaded files are
 * deleted. The others may be the user's, and go to the trash. `dir` is the
 * directory of `r`. For workers.
 */
#ifndef P2P_ENGINE_LEFTOVERS_H
#define P2P_ENGINE_LEFTOVERS_H

struct bitfield;
struct item_record;
struct profiledb;

/* Only the `needed` files stay (NULL: not even the staging), and what cannot be
 * moved. `overtaken` (may be NULL) was downloaded there before. Returns how
 * many files went to the trash. */
unsigned leftovers_clear(struct profiledb *db, const struct item_record *r,
                         int dir, const struct item_record *overtaken,
                         const struct bitfield *needed);

/* Put a copy of the file at `path` into the trash; -1 with errno. */
int leftovers_rescue(struct profiledb *db, const struct item_record *r,
                     const char *path);

#endif /* P2P_ENGINE_LEFTOVERS_H */

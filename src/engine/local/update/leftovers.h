/* SPDX-License-Identifier: MIT */
/* leftovers: clears a download's staging (disk/staging.h) of files that are not
 * needed. Files that we downloaded are deleted. Any others may be the user's,
 * and go to the trash. These are not the leftovers of index/kept.h. For
 * workers. */
#ifndef P2P_ENGINE_LEFTOVERS_H
#define P2P_ENGINE_LEFTOVERS_H

struct bitfield;
struct item_record;
struct profiledb;

/* Clear the staging of `r`; `dir` is the open r->directory. Only the `needed`
 * files stay, and any that cannot be moved. If `needed` is NULL, the staging
 * itself is removed too. `overtaken` (may be NULL) is a version that was being
 * downloaded there before; files that `r` has renamed since get their new
 * names. Returns how many files went to the trash. */
unsigned leftovers_clear(struct profiledb *db, const struct item_record *r,
                         int dir, const struct item_record *overtaken,
                         const struct bitfield *needed);

/* Put a copy of the file at `path`, relative to r->directory, into the trash.
 * Returns 0, or -1 with errno. */
int leftovers_rescue(struct profiledb *db, const struct item_record *r,
                     const char *path);

#endif /* P2P_ENGINE_LEFTOVERS_H */

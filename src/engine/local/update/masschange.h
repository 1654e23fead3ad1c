/* SPDX-License-Identifier: MIT */
/* masschange: has a folder lost most of its files within a day? Ransomware
 * works file by file, so no single version need show that.
 *
 * The way back is the version of that day, or the one before them, that has
 * lost most files since. If most of those were old, the change stays open until
 * they are back or the user answers, and that version stays in the trash.
 * Otherwise it is noted until they are back or the trash expires.
 * Many old files are noted also if they are not most. For workers.
 */
#ifndef P2P_ENGINE_MASSCHANGE_H
#define P2P_ENGINE_MASSCHANGE_H

#include "engine/local/index/masschange_store.h"
#include "engine/local/update/versions.h"

/* As long as a trash keeps files by default. */
enum { MASSCHANGE_NOTE_S = 30 * 86400 };

/* So many lost files are worth a note, and are never taken for work. */
enum { MASSCHANGE_MANY = 20 };

/* In seconds; a file with an earlier date is old. */
enum { MASSCHANGE_OLD_S = 7 * 86400 };

struct bitfield;
struct item_layout;

/* Of one step from a version to another; its hash is left out. No I/O. */
struct mass_loss masschange_loss(const struct diff_counts *changes);
bool masschange_is_most(struct mass_loss loss);

/* How this computer has got the new version. For a copy with --keep, files that
 * are only removed are no reason to open a change. */
enum mass_source { MASS_PUBLISHED, MASS_RECEIVED, MASS_ARCHIVED };

/* Before versions_add() of the same pair. The second stores its verdict. */
struct mass_verdict masschange_preview(struct profiledb *db,
                                       const struct manifest *old,
                                       struct signed_manifest new);
void masschange_judge(struct profiledb *db, const struct manifest *old,
                      struct signed_manifest new, enum mass_source source);

/* When the files of `new` lie at `top`: a change of a few files is closed if
 * they were only edited. `layout` may be NULL, and so may `chosen` for a copy
 * of all files. */
void masschange_review(struct profiledb *db, struct signed_manifest new,
                       const char *top, const struct item_layout *layout,
                       const struct bitfield *chosen);

/* Count an item that is one file, in its author's row without a name. */
void masschange_count_file(struct profiledb *db, const struct manifest *old,
                           struct signed_manifest new);

#endif /* P2P_ENGINE_MASSCHANGE_H */

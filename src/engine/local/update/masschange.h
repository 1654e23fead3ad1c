/* SPDX-License-Identifier: MIT */
/* masschange: detects that most files of a folder were changed or removed
 * ("lost") within a day, as by ransomware. That works file by file, so no
 * single version need show it.
 *
 * The "way back" is the last good version: among the versions of that day and
 * the one before them, the one that has lost the most files since.
 *
 * If most of the lost files were old, the mass change is "open" until they are
 * back or the user answers, and the files of the way back are held in the
 * trash. Otherwise it is only "noted", until they are back or the trash
 * expires. The loss of many old files is also noted if they are not the
 * majority. For workers.
 */
#ifndef P2P_ENGINE_MASSCHANGE_H
#define P2P_ENGINE_MASSCHANGE_H

#include "engine/local/index/masschange_store.h"
#include "engine/local/update/versions.h"

/* Losses count together if they happen within this many seconds. */
enum { MASSCHANGE_DAY_S = 86400 };

/* How long a note lasts, in seconds: the default period of the trash. */
enum { MASSCHANGE_NOTE_S = 30 * 86400 };

/* Losing this many old files is worth a note, and a change of this many files
 * is never taken for ordinary work. */
enum { MASSCHANGE_MANY = 20 };

/* Identifies a file that is an item by itself. If a new item has the same
 * identity, the file was moved and not lost. Usable as the key of a map. */
struct mass_identity {
    uint64_t size;
    int64_t mtime_ns;
};

struct bitfield;
struct item_layout;

/* Whether a file with this date was old at the time `when`: unchanged for over
 * a week. Both are in seconds since 1970. No I/O. */
bool masschange_is_old(int64_t mtime, int64_t when);

/* The loss in one step from a version to another. The hash in the result is not
 * set. No I/O. */
struct mass_loss masschange_loss(const struct diff_counts *changes);
/* Whether more than half of the files are lost, and more than a few. No I/O. */
bool masschange_is_most(struct mass_loss loss);

/* How this computer got the new version. MASS_ARCHIVED: it was received into a
 * copy with --keep, where files that are only removed are no reason to open a
 * mass change. */
enum mass_source { MASS_PUBLISHED, MASS_RECEIVED, MASS_ARCHIVED };

/* Judge the step from `old` to `new`; call these before versions_add() of the
 * same pair. masschange_preview() only returns the verdict, and
 * masschange_judge() stores it. `top` is the folder for MASS_PUBLISHED, else
 * NULL. A removed file that is still there was withdrawn by a pattern, and is
 * not lost. */
struct mass_verdict masschange_preview(struct profiledb *db,
                                       const struct manifest *old,
                                       struct signed_manifest new);
void masschange_judge(struct profiledb *db, const struct manifest *old,
                      struct signed_manifest new, enum mass_source source,
                      const char *top);

/* The changes from `old` to `m` that count toward a mass change. The data of
 * tools (hidden_names.h) counts only if it is new. Unless `top` is NULL, a
 * removed file that is still in that folder was only withdrawn, and does not
 * count. */
struct diff_counts masschange_count(const struct manifest *old,
                                    const struct manifest *m, const char *top);

/* Call it once the files of `new` are on disk at `top`. A mass change of a few
 * files is closed if their contents show that they were only edited. `layout`
 * may be NULL, and so may `chosen` for a copy of all files. */
void masschange_review(struct profiledb *db, struct signed_manifest new,
                       const char *top, const struct item_layout *layout,
                       const struct bitfield *chosen);

/* Count the replacement of an old file that is an item by itself, and note it
 * when there are many within a day. All such items of an author share one row,
 * which has an empty name. */
void masschange_count_file(struct profiledb *db, const struct manifest *old,
                           struct signed_manifest new);

#endif /* P2P_ENGINE_MASSCHANGE_H */

/* SPDX-License-Identifier: MIT */
/* sharing_version: the parts of a share that concern the next version of one of
 * the user's items: finding the previous version, keeping the history, and
 * recovering from a crash.
 *
 * A "note" records a version's hash and path in the profile. It is written
 * before the version goes to the tracker (except for a served file), and before
 * its row is stored beside an older one. After a crash, the note distinguishes
 * a version that this computer sent from another computer's, and shows what is
 * left to do.
 */
#ifndef P2P_ENGINE_SHARING_VERSION_H
#define P2P_ENGINE_SHARING_VERSION_H

#include <stdbool.h>
#include <stdint.h>

#include "engine/local/update/diff.h"

struct core;
struct index_row;
struct listing;
struct manifest;
struct sharecmd;

/* Whether the row belongs to the current group of its name, and not to an
 * earlier group that had the same name. */
bool sharing_is_of_group(struct core *c, const struct index_row *row);

/* Whether `hash` is a local or listed item whose author has left the group. */
bool sharing_is_orphan(struct core *c, const char *group,
                       const uint8_t hash[32]);

/* The id of the former member whose item `s` continues: that item has the same
 * name and path, or is s->parent. Else NULL. Borrowed from the index or
 * catalog. */
const char *sharing_find_continued(const struct sharecmd *s);

/* The newest complete version of the user's item with this true name at `path`,
 * or at any path if that is NULL. Returns NULL if there is none. */
struct index_row *sharing_find_own(struct core *c, const char *group,
                                   const char *name, const char *path);

/* The user's original at `path`, if it lacks a version from another computer or
 * is downloading one; else NULL. */
struct index_row *sharing_find_behind(struct core *c, const char *group,
                                      const char *name, const char *path);

/* Whether a share is running at the path of `row`. */
bool sharing_is_at(const struct core *c, const struct index_row *row);

/* An alias is the item name that --as gave to a path. Sharing the path again
 * continues that item, unless an item with the path's own name lies there too.
 * Returns the alias to use, or NULL for the path's own name; free(). */
char *sharing_find_alias(const struct sharecmd *s, const char *path);
/* Store the alias of `s`, if it has one. With s->only (additions, or a revert
 * of some files), records the row instead (merged_additions.h). */
void sharing_save_alias(const struct sharecmd *s);
void sharing_put_alias(struct core *c, const char *group, const char *path,
                       const char *name);

/* The manifest of the version that `s` builds on, or NULL. */
const struct manifest *sharing_base(const struct sharecmd *s);
/* Count the files that differ from sharing_base(). */
struct diff_counts sharing_count_changes(const struct sharecmd *s);

/* Whether the files equal sharing_base() in content and executable bits.
 * Modification times alone are not worth a new version. */
bool sharing_is_unchanged(const struct sharecmd *s);

/* Write the note for s->listing, and call `then` once it is on disk. If `s` was
 * canceled meanwhile, it ends instead. */
void sharing_note(struct sharecmd *s, void (*then)(struct sharecmd *s));
void sharing_put_note(const struct sharecmd *s); /* without waiting */
/* Whether the version `hash` (hex) has a note with the path of `s`. */
bool sharing_is_noted(const struct sharecmd *s, const char *hash);
/* The row's files have moved to the path `to`. Without its note, a version that
 * was sent from the old path would look like one from another computer. */
void sharing_move_notes(struct core *c, const struct index_row *row,
                        const char *to);
void sharing_forget_note(const struct sharecmd *s);

/* Call `cb` for each note whose path no running share has. Only the group, name
 * and hash of `l` are set. */
typedef void (*sharing_note_cb)(void *arg, const struct listing *l,
                                const char *path);
void sharing_each_note(struct core *c, sharing_note_cb cb, void *arg);

/* Finish an interrupted share: if the noted version has a complete row, forget
 * the earlier versions and the note, and return true. */
bool sharing_settle_note(struct core *c, const struct listing *l,
                         const char *path);

/* The row of a later version that has overtaken s->manifest at its path, or
 * NULL. */
struct index_row *sharing_find_later(const struct sharecmd *s);

/* Once the row of s->listing is stored, forget the rows of the versions that it
 * replaces, and the notes that are no longer needed. */
void sharing_retire(const struct sharecmd *s);

/* If a command finds the user's item listed under another member's signature,
 * sign it as the author and tell the tracker. Then call `then`, or end `s` if
 * the tracker request fails. */
void sharing_sign_again(struct sharecmd *s, void (*then)(struct sharecmd *s));

/* The copy at `path`, in any state, of an item with the true name `name`; or
 * NULL. */
struct index_row *sharing_find_copy_at(struct core *c, const char *group,
                                       const char *name, const char *path);

/* Whether a running share is replacing the version `hash`. */
bool sharing_is_replaced(const struct core *c, const uint8_t hash[32]);

/* Whether a running share is publishing the version `hash` (hex, or NULL). */
bool sharing_is_publishing(const struct core *c, const char *hash);

/* On a worker, add the replaced version to the history (update/versions.h), and
 * then call `then`. Returns false, without calling it, if that is already done
 * or there is no earlier version. */
bool sharing_keep_history(struct sharecmd *s, void (*then)(struct sharecmd *s));

#endif /* P2P_ENGINE_SHARING_VERSION_H */

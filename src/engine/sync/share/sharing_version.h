/* SPDX-License-Identifier: MIT */
/* sharing_version: what is shared as the next version of an item of mine.
 *
 * Each hash is noted in the profile before it goes to the tracker, and before
 * its row is stored beside an older one. After a crash the note tells a version
 * that this computer sent from one of another, and what is left to do.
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

/* False for a row of an earlier group of the same name. */
bool sharing_is_of_group(struct core *c, const struct index_row *row);

/* Is it an item, held or listed, whose author has left the group? */
bool sharing_is_orphan(struct core *c, const char *group,
                       const uint8_t hash[32]);

/* The id of the former member whose item of this name lies at its path, or is
 * s->parent; else NULL. Borrowed from the index or the catalog. */
const char *sharing_find_continued(const struct sharecmd *s);

/* The newest complete version of my item with this true name, at `path` or
 * (NULL) anywhere; or NULL. */
struct index_row *sharing_find_own(struct core *c, const char *group,
                                   const char *name, const char *path);

/* My original there if it lacks a version of another computer, or is taking
 * one; else NULL. */
struct index_row *sharing_find_behind(struct core *c, const char *group,
                                      const char *name, const char *path);

/* Is the place of `row` being shared just now? */
bool sharing_is_at(const struct core *c, const struct index_row *row);

/* Sharing a path again continues the item that --as has named, unless one with
 * the path's own name lies there too. NULL: that name; free(). */
char *sharing_find_alias(const struct sharecmd *s, const char *path);
void sharing_save_alias(const struct sharecmd *s);
void sharing_put_alias(struct core *c, const char *group, const char *path,
                       const char *name);

/* The version that it follows, or NULL. */
const struct manifest *sharing_base(const struct sharecmd *s);
struct diff_counts sharing_count_changes(const struct sharecmd *s); /* since */

/* Is there no change that is worth a version? Dates are none. */
bool sharing_is_unchanged(const struct sharecmd *s);

/* `then` follows when the note is durable, unless `s` was canceled. */
void sharing_note(struct sharecmd *s, void (*then)(struct sharecmd *s));
void sharing_put_note(const struct sharecmd *s); /* without waiting */
bool sharing_is_noted(const struct sharecmd *s, const char *hash);
bool sharing_has_notes(struct core *c, const struct index_row *row);
void sharing_forget_note(const struct sharecmd *s);

/* The notes that no share is working on. `l` has group, name and hash. */
typedef void (*sharing_note_cb)(void *arg, const struct listing *l,
                                const char *path);
void sharing_each_note(struct core *c, sharing_note_cb cb, void *arg);

/* If its version has a row: forget those before it and the note. Else false. */
bool sharing_settle_note(struct core *c, const struct listing *l,
                         const char *path);

/* The version that has overtaken s->manifest at its path, or NULL. */
struct index_row *sharing_find_later(const struct sharecmd *s);

/* s->listing is stored: forget the versions before it, and all notes. */
void sharing_retire(const struct sharecmd *s);

/* If s->listing names me as its author but a holder has signed it, sign it
 * myself. Then call `then`, unless `s` has ended. */
void sharing_sign_again(struct sharecmd *s, void (*then)(struct sharecmd *s));

/* Is this computer putting another version in its place? */
bool sharing_is_replaced(const struct core *c, const uint8_t hash[32]);

/* Is this computer sharing the version `hash` (hex, or NULL) just now? */
bool sharing_is_publishing(const struct core *c, const char *hash);

/* Store the version that it replaces (update/versions.h), and call `then`.
 * False when there is nothing left to do. */
bool sharing_keep_history(struct sharecmd *s, void (*then)(struct sharecmd *s));

#endif /* P2P_ENGINE_SHARING_VERSION_H */

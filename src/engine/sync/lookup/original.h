/* SPDX-License-Identifier: MIT */
/* original: an original is the copy from which the user shared an item. This
 * module finds it, and detects when it is "behind": another of the user's
 * computers has published a later version. See docs/internals/versions.md. */
#ifndef P2P_ENGINE_ORIGINAL_H
#define P2P_ENGINE_ORIGINAL_H

#include <stdbool.h>

struct catalog_file;
struct core;
struct index_row;
struct listing;

/* Keys in the table "meta". Each marks a version that this computer is
 * publishing, until that version has a row. */
#define SENT_PREFIX "sent "
#define SENT_KEY SENT_PREFIX "%s/%s/%s" /* group id, name, hash */

/* Whether `row` is an original of which the user is the author. False for NULL,
 * for a file of a served directory, and for additions (additions_name.h). */
bool original_is_mine(const struct core *c, const struct index_row *row);

/* Returns the user's original of the item of `l`, even while it is being
 * updated. NULL if there is none, or it is being removed. */
struct index_row *original_of(const struct core *c, const struct listing *l);

/* Like original_of(), but only if `l` is a later version that the user
 * published from another computer. */
struct index_row *original_behind(struct core *c, const struct listing *l);

/* Returns the catalog's entry for the version that the original `row` is
 * behind, or NULL. */
const struct catalog_file *original_newer(struct core *c,
                                          const struct index_row *row);

/* For a row whose version is no longer listed: whether another version has or
 * may have replaced it. False only if the current file list shows that the
 * whole item was withdrawn. */
bool original_may_be_replaced(struct core *c, const struct index_row *row);

/* True if it is certain that neither another computer nor the trash has any
 * version of the item of `row`, so that a revert cannot work. */
bool original_has_no_copy(struct core *c, const struct index_row *row);

/* Returns a version's name for messages, such as "3fa9c1d2, from laptop".
 * `computer` may be NULL. The caller frees the result. */
char *original_name_version(const char *hash, const char *computer);
/* Likewise, the message that this computer is behind that version. */
char *original_describe_behind(const char *hash, const char *computer);

#endif /* P2P_ENGINE_ORIGINAL_H */

/* SPDX-License-Identifier: MIT */
/* additions_name: the name that marks a member's additions to a folder
 * (share/additions.h).
 */
#ifndef P2P_ENGINE_ADDITIONS_NAME_H
#define P2P_ENGINE_ADDITIONS_NAME_H

#include <stdbool.h>

struct index;
struct index_row;

#define ADDITIONS_NAME "%s (+%s)" /* the folder's listed name, the member */

/* The folder to which this item of `user` adds, or NULL; free(). */
char *additions_folder(const char *name, const char *user);

/* Is that so for an item which is shared from `path`? NULLs are allowed. */
bool additions_lie_in(const char *name, const char *user, const char *path);

/* Such a row lies at the place of the copy, and does not own it. */
bool additions_is_row(const struct index_row *row);
struct index_row *additions_find_owner(struct index *x, const char *directory,
                                       const char *file_name); /* any other */

/* Is all of this downloaded folder shared in its group as an item of `by`? */
bool additions_is_continued(struct index *x, const struct index_row *copy,
                            const char *by);

#endif /* P2P_ENGINE_ADDITIONS_NAME_H */

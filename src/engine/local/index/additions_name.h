/* SPDX-License-Identifier: MIT */
/* additions_name: recognises a member's additions by their name. Additions are
 * files that a member has put into a copy of somebody else's folder, and shares
 * as a separate item such as "photos (+bob)" (share/additions.h). */
#ifndef P2P_ENGINE_ADDITIONS_NAME_H
#define P2P_ENGINE_ADDITIONS_NAME_H

#include <stdbool.h>

struct index;
struct index_row;

#define ADDITIONS_NAME "%s (+%s)" /* the folder's listed name, the member */

/* Returns "photos" for the name "photos (+bob)" and the user bob; free().
 * Returns NULL if `name` does not have that form for `user`, or either is
 * NULL. */
char *additions_folder(const char *name, const char *user);

/* Whether the item `name`, which `user` shares from `path`, is additions. A
 * folder that is itself called "photos (+bob)" on disk is an ordinary share.
 * `name` and `user` may be NULL. */
bool additions_lie_in(const char *name, const char *user, const char *path);

/* Whether `row` is the original from which additions are shared. Such a row has
 * the same path as the copy of the folder that contains them. */
bool additions_is_row(const struct index_row *row);
/* Returns the main copy at this path, skipping rows of additions; or NULL. */
struct index_row *additions_find_owner(struct index *x, const char *directory,
                                       const char *file_name);

/* Whether the user id `by` has continued the downloaded folder `copy`: shares
 * its path as a whole item of their own, in the same group. */
bool additions_is_continued(struct index *x, const struct index_row *copy,
                            const char *by);

#endif /* P2P_ENGINE_ADDITIONS_NAME_H */

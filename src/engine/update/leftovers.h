/* SPDX-License-Identifier: MIT */
/* leftovers: what lies in the NAME.part of a folder's update and is not needed.
 * Downloaded files are deleted. The others may be the user's, and go to the
 * trash. For workers.
 */
#ifndef P2P_ENGINE_LEFTOVERS_H
#define P2P_ENGINE_LEFTOVERS_H

#include <stdbool.h>

struct item_layout;
struct item_record;
struct leftovers;
struct manifest;
struct profiledb;

/* `dir` is the directory of `r`. All arguments are borrowed. */
struct leftovers *leftovers_new(struct profiledb *db,
                                const struct item_record *r, int dir,
                                const char *part);

/* Find what a download of this version has written there. */
void leftovers_find(struct leftovers *l, const struct manifest *m,
                    const struct item_layout *layout);

/* `path` is "NAME.part/...". */
bool leftovers_is_downloaded(const struct leftovers *l, const char *path);
void leftovers_keep(struct leftovers *l, const char *path);

/* Empty NAME.part but for what is kept or cannot be moved, and free `l`.
 * Returns a notice about the trash, to be freed; or NULL. */
char *leftovers_clear(struct leftovers *l);

#endif /* P2P_ENGINE_LEFTOVERS_H */

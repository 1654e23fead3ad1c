/* SPDX-License-Identifier: MIT */
/* webtree: folds the flat entries of a group's link into directories
 * (util/name_fold.h). A URL names an entry by its flat name, with a slash in
 * place of any separator. No I/O. */
#ifndef P2P_ENGINE_WEBTREE_H
#define P2P_ENGINE_WEBTREE_H

#include <stdbool.h>
#include <stddef.h>

struct webpage_entry;
struct webpath;
struct webroute;
struct websearch;

/* Returns the name of the route's directory, or at the top that of its group;
 * free(). */
char *webtree_name(const struct webroute *r);

/* Returns the name under which a guest saves the file `p`; free(). A served
 * file is called as its directory's page lists it. */
char *webtree_file_name(const struct webroute *r, const struct webpath *p);

/* Returns the `*count` entries of the route's directory. Without `folds`, they
 * are all items below it. Free them with webpath_free_list(). */
struct webpage_entry *webtree_list(const struct webroute *r, bool folds,
                                   size_t *count);

/* Search all that the pages at and below the route's directory list. */
void webtree_search(const struct webroute *r, struct websearch *search);

#endif /* P2P_ENGINE_WEBTREE_H */

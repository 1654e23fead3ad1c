/* SPDX-License-Identifier: MIT */
/* webtree: lists the entries of a group's link, whose names are paths, one
 * directory at a time (util/path_tree.h). No I/O. */
#ifndef P2P_ENGINE_WEBTREE_H
#define P2P_ENGINE_WEBTREE_H

#include <stdbool.h>
#include <stddef.h>

struct webpage_entry;
struct webroute;
struct websearch;

/* Returns the name of the route's directory, or at the top that of its group;
 * free(). */
char *webtree_name(const struct webroute *r);

/* Returns the `*count` entries of the route's directory. Free them with
 * webpath_free_list(). */
struct webpage_entry *webtree_list(const struct webroute *r, size_t *count);

/* Search all that the pages at and below the route's directory list. */
void webtree_search(const struct webroute *r, struct websearch *search);

#endif /* P2P_ENGINE_WEBTREE_H */

/* SPDX-License-Identifier: MIT */
/* webempty: the folders of a manifest that have no file below them. A link that
 * takes uploads shows them, so that guests can add files there. No I/O. */
#ifndef P2P_ENGINE_WEBEMPTY_H
#define P2P_ENGINE_WEBEMPTY_H

#include <stddef.h>

struct webpage_entry;
struct webroute;

/* Both functions take a route that was answered with WEBROUTE_ITEM. They find
 * nothing if its link takes no uploads. */

/* If `rest`, a path like the route's, is an empty folder or has one below it,
 * returns that path relative to the link's folder, as it is spelled on the
 * disk; else NULL. It is "" for the link's folder itself. The caller frees it.
 */
char *webempty_find(const struct webroute *r, const char *rest);

/* Add the empty folders in the route's folder to the `*count` entries of
 * `*entries`, which is a result of webpath_list(), or NULL. */
void webempty_list(const struct webroute *r, struct webpage_entry **entries,
                   size_t *count);

#endif /* P2P_ENGINE_WEBEMPTY_H */

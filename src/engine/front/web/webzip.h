/* SPDX-License-Identifier: MIT */
/* webzip: which entries the ZIP of a route has, and their names. No I/O. */
#ifndef P2P_ENGINE_WEBZIP_H
#define P2P_ENGINE_WEBZIP_H

#include <stdbool.h>
#include <stddef.h>

struct webpath;
struct webroute;
struct webzip;
struct zip;

/* Of `folder` in the route's item, or with NULL of all its items. Borrows `r`.
 */
struct webzip *webzip_new(const struct webroute *r,
                          const struct webpath *folder, bool is_for_windows);
void webzip_free(struct webzip *z); /* NULL is allowed. */

/* A writer of these entries, which borrows `z`; zip_free(). */
struct zip *webzip_start(struct webzip *z);

/* For an entry with content: the number of its item, and of its file in that.
 */
size_t webzip_locate(const struct webzip *z, size_t entry, size_t *file);

/* The part of an item that is packed. */
const struct webpath *webzip_scope(const struct webzip *z, size_t item);

#endif /* P2P_ENGINE_WEBZIP_H */

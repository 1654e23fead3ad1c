/* SPDX-License-Identifier: MIT */
/* webzip: chooses and names the entries of the ZIP archive that answers a
 * request (webroute.h). No I/O. */
#ifndef P2P_ENGINE_WEBZIP_H
#define P2P_ENGINE_WEBZIP_H

#include <stdbool.h>
#include <stddef.h>

struct webpath;
struct webroute;
struct webzip;
struct zip;

/* List the entries for `folder` in the route's item, or for all of the route's
 * items if `folder` is NULL. `is_for_windows` escapes names that Windows
 * forbids. `r` must outlive the result. */
struct webzip *webzip_new(const struct webroute *r,
                          const struct webpath *folder, bool is_for_windows);
void webzip_free(struct webzip *z); /* NULL is allowed. */

/* Returns a ZIP writer for these entries. Free it with zip_free(), before
 * `z`. */
struct zip *webzip_start(struct webzip *z);

/* For an entry that is a file: returns the index of its item in the route, and
 * sets `*file` to its index in that item's manifest. */
size_t webzip_locate(const struct webzip *z, size_t entry, size_t *file);

/* Returns the part of item number `item` that goes into the archive. */
const struct webpath *webzip_scope(const struct webzip *z, size_t item);

#endif /* P2P_ENGINE_WEBZIP_H */

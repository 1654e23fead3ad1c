/* SPDX-License-Identifier: MIT */
/* webcontents: gathers what the page of a folder or a group shows, from the
 * answer to a guest's request (webroute.h): its entries or the matches of a
 * search, its title and its upload form. No I/O. */
#ifndef P2P_ENGINE_WEBCONTENTS_H
#define P2P_ENGINE_WEBCONTENTS_H

#include "engine/front/web/webpage.h"

struct buf;
struct httpreq;
struct webpath;
struct webroute;
struct websearch;
struct webviewer;

struct webcontents {
    struct webpage page;
    /* Private: the memory that `page` points to. */
    char *title, *path, *form;
    struct webpage_entry *entries;
    size_t count;
};

/* Returns the page for `folder` in the route's item, or for the group's top if
 * that is NULL. `search` may be NULL. The result borrows from `r`, `request`
 * and `search`. */
struct webcontents *webcontents_new(const struct webroute *r,
                                    const struct httpreq *request,
                                    const struct webpath *folder,
                                    struct websearch *search);
void webcontents_free(struct webcontents *c); /* NULL is allowed. */

/* Fill in the name and `mtime` of `v` for file number `file` of the route's
 * item, and write its page among its neighbours, as webviewer_write() does. */
bool webcontents_write_viewer(const struct webroute *r,
                              const struct httpreq *request, size_t file,
                              struct webviewer *v, struct buf *out);

#endif /* P2P_ENGINE_WEBCONTENTS_H */

/* SPDX-License-Identifier: MIT */
/* link_query: tells from a guest's request what the answer has to provide.
 * No I/O. */
#ifndef P2P_ENGINE_LINK_QUERY_H
#define P2P_ENGINE_LINK_QUERY_H

#include <stdbool.h>

struct httpreq;
struct webpath;
struct webroute;

/* Set `wants_zip`, `wants_view` and `omits_changed` of a new route. The path of
 * `r` must contain a slash. */
void link_query_read(const struct httpreq *r, struct webroute *route);

/* Whether the request is for the viewer or a scaled copy of `file`, and not for
 * the file itself. `route` is answered. */
bool link_query_is_for_gallery(const struct httpreq *r,
                               const struct webroute *route,
                               const struct webpath *file);

#endif /* P2P_ENGINE_LINK_QUERY_H */

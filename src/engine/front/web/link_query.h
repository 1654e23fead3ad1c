/* SPDX-License-Identifier: MIT */
/* link_query: tells from a guest's request what its route has to provide.
 * No I/O. */
#ifndef P2P_ENGINE_LINK_QUERY_H
#define P2P_ENGINE_LINK_QUERY_H

struct httpreq;
struct webroute;

/* Set `wants_zip`, `wants_view` and `omits_changed` of a new route. The path of
 * `r` must contain a slash. */
void link_query_read(const struct httpreq *r, struct webroute *route);

#endif /* P2P_ENGINE_LINK_QUERY_H */

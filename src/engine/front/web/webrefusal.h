/* SPDX-License-Identifier: MIT */
/* webrefusal: answers a guest's request that cannot be served: with its status,
 * and a page that has the reason and a way back. Runs on the thread p2p-web. */
#ifndef P2P_ENGINE_WEBREFUSAL_H
#define P2P_ENGINE_WEBREFUSAL_H

#include "engine/front/web/webpage.h"

struct httpd_exchange;
struct httpreq;
struct webroute;

/* Answer `x` completely. `route` has been answered; it may be NULL for
 * WEBPAGE_NO_LINK. */
void webrefusal_send(struct httpd_exchange *x, const struct httpreq *request,
                     const struct webroute *route,
                     enum webpage_problem problem);

/* Answer with a transparent picture. Browsers draw it whatever the status, so a
 * tile shows its name and no sign of a broken picture. */
void webrefusal_send_blank(struct httpd_exchange *x,
                           const struct httpreq *request,
                           enum webpage_problem problem);

#endif /* P2P_ENGINE_WEBREFUSAL_H */

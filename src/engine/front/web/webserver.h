/* SPDX-License-Identifier: MIT */
/* webserver: one HTTP or HTTPS listener for browser links. It has a thread of
 * its own (p2p-web), so that transfers between members never wait for a guest.
 *
 * It serves /TOKEN/ and /TOKEN/PATH; a link to a file is /TOKEN/NAME. For each
 * request the engine's thread p2p-dl decides what may be served (webroute.h).
 * All functions here, and the callbacks of the setup, run on p2p-dl.
 */
#ifndef P2P_ENGINE_WEBSERVER_H
#define P2P_ENGINE_WEBSERVER_H

#include <stdint.h>

#include "engine/front/web/webscope.h"

struct err;
struct webserver;

/* Listen and start the thread. Returns 0, or a negative error code with a
 * message in `e`: P2P_EBUSY if the port is in use. */
int webserver_new(const struct webserver_setup *setup, struct webserver **out,
                  struct err *e);

/* Close all connections, and block until the thread has ended. Call it outside
 * the server's callbacks, and before the core's file lists and transfers are
 * freed. NULL is allowed. */
void webserver_free(struct webserver *s);

uint16_t webserver_port(const struct webserver *s);

/* Make the thumbnails of this link's first page in the background. */
void webserver_warm(struct webserver *s, const char *token);

/* Use another certificate for new connections. The server takes its own
 * reference to `tls`. */
void webserver_set_tls(struct webserver *s, struct tlsctx *tls);

/* Call resolve() and covers() again for the running responses, and abort those
 * that are no longer allowed. This happens each second anyway; call it so that
 * the end of a link takes effect at once. */
void webserver_recheck(struct webserver *s);

#endif /* P2P_ENGINE_WEBSERVER_H */

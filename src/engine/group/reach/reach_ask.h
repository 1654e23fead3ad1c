/* SPDX-License-Identifier: MIT */
/* reach_ask: get a connection to a computer that does not answer calls. */
#ifndef P2P_ENGINE_REACH_ASK_H
#define P2P_ENGINE_REACH_ASK_H

#include <stdbool.h>

struct endpoint;
struct reach;
struct reach_ask;

enum reach_way {
    REACH_MEET,  /* both call at the same moment, or the other calls our port */
    REACH_RELAY, /* both call a third one */
    REACH_UDP,   /* see reach_udp.h */
};

/* `fd` >= 0: connected, non-blocking, taken; begin TLS as the client. `via` is
 * the name of who relays, "" for the tracker, NULL after a meeting. Else `fd`
 * is a code; P2P_EAGAIN when the routers are not to blame (no tracker, or the
 * other did not come), so that another try may follow soon. */
typedef void (*reach_done_cb)(void *arg, int fd, const char *via);

/* `key` (endpoint.h) is a computer of a member of `group`. `cb` comes once,
 * never inside this call, and the ask is gone then. Never NULL. All ways may
 * run side by side. Who asks for a relay again soon gets another one. */
struct reach_ask *reach_ask(struct reach *r, enum reach_way way,
                            const char *group, const char *key,
                            reach_done_cb cb, void *arg);
void reach_cancel(struct reach_ask *a); /* no callback; NULL is allowed */

/* Will a meeting probably fail, so that the relay need not wait for it? */
bool reach_is_hard(const struct reach *r, const char *group,
                   const struct endpoint *p);

/* For reach.c: somebody calls back with this ticket; `fd` is taken. */
void reach_called_back(struct reach *r, int fd, const char *ticket);

#endif /* P2P_ENGINE_REACH_ASK_H */

/* SPDX-License-Identifier: MIT */
/* dial: resolve a name and connect, within one time limit. Of several addresses
 * the first that answers is taken. A name that ends in .dht.invalid goes to the
 * hook of the loop instead, and never to the resolver.
 */
#ifndef P2P_NET_DIAL_H
#define P2P_NET_DIAL_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct dial;
struct err;
struct loop;

enum {
    DIAL_HEAD_START_MS = 250, /* of an address before the next one */
    DIAL_ADDRESSES_MAX = 16,  /* more are ignored */
};

/* `fd` >= 0: connected and non-blocking, owned by the callee. Otherwise `fd`
 * is a P2P_E... code and `why` a sentence ("connect to 127.0.0.1:99: connection
 * refused"). Called once, never inside dial_start(). The dial is released
 * after the callback. */
typedef void (*dial_done_cb)(void *arg, int fd, const char *why);

/* Call `host`. `from` (NULL or "": any) is the local address to be seen with,
 * without port; it is left out where nobody is reached with it. */
struct dial *dial_start(struct loop *l, const char *host, uint16_t port,
                        const char *from, dial_done_cb cb, void *arg);

/* The same for one computer with several addresses "ip:port", best first. */
struct dial *dial_start_any(struct loop *l, const char *const *addresses,
                            size_t count, const char *from, dial_done_cb cb,
                            void *arg);

/* No packet has gone to the host yet: its name is being looked up. */
bool dial_is_resolving(const struct dial *d);

/* Give up without a callback. */
void dial_cancel(struct dial *d);

bool dial_is_dht_name(const char *host);

/* Connects to such names, within a time limit of its own. */
struct dial_hook {
    /* Returns the call, whose `cb` comes later; or NULL, with the reason. */
    void *(*start)(void *arg, const char *name, dial_done_cb cb, void *cb_arg,
                   struct err *e);
    void (*cancel)(void *call);
    void *arg;
};

/* `hook` is borrowed. With NULL, as at first, such dials fail. */
void dial_set_hook(struct loop *l, const struct dial_hook *hook);

#endif /* P2P_NET_DIAL_H */

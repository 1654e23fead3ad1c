/* SPDX-License-Identifier: MIT */
/* dhtname: the DHT name through which clients connect to a tracker behind NAT
 * (tunnel/tunnel.h). The name is published only while it is needed.
 *
 * It is saved in DHTNAME_FILE as soon as publishing begins, so an invitation
 * made before the DHT answers starts to work once it does. Removing the file
 * gives the tracker a new name.
 */
#ifndef P2P_TRACKER_DHTNAME_H
#define P2P_TRACKER_DHTNAME_H

#include <stdbool.h>
#include <stddef.h>

#include "net/listener.h"

#define DHTNAME_FILE "dht-name"

struct dhtname;
struct loop;

struct dhtname_setup {
    const char *setting;        /* see tunnel/name.h */
    const char *data_dir, *pin; /* borrowed */
    listener_accept_cb accept;  /* receives each incoming connection */
    void *accept_arg;
};

/* `on_change` is called when the publication's state, as the getters below
 * report it, may have changed in the background. */
struct dhtname *dhtname_new(struct loop *l, const struct dhtname_setup *setup,
                            void (*on_change)(void *arg), void *arg);
void dhtname_free(struct dhtname *d);

/* Start publishing the name, or withdraw it. */
void dhtname_set_needed(struct dhtname *d, bool is_needed);

/* Read DHTNAME_FILE again. If the name has changed, the old one is
 * withdrawn. */
void dhtname_reload(struct dhtname *d);

/* Tell the publisher that a connection may come soon, because an invitation was
 * just made. */
void dhtname_expect_calls(struct dhtname *d);

/* The name; "" until it has been saved, or if the DHT is off. */
const char *dhtname_get(const struct dhtname *d);

/* Whether the name is saved and stored in the DHT, so that clients can
 * connect. */
bool dhtname_is_published(const struct dhtname *d);

/* Write the "dht..." lines of the status bulletin (signpost.h) into `out`. */
void dhtname_format(const struct dhtname *d, char *out, size_t size);

#endif /* P2P_TRACKER_DHTNAME_H */

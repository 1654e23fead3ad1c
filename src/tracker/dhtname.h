/* SPDX-License-Identifier: MIT */
/* dhtname: the name by which a tracker behind a closed router is called
 * (tunnel/tunnel.h). It is published only while it is needed.
 *
 * The file DHTNAME_FILE keeps it, from the moment when publishing begins. So an
 * invitation that is made before the DHT answers starts to work when it does.
 * Removing the file gives the tracker a new name.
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
    listener_accept_cb accept;  /* takes each caller's stream */
    void *accept_arg;
};

/* `on_change` runs when one of the answers below may have changed by itself. */
struct dhtname *dhtname_new(struct loop *l, const struct dhtname_setup *setup,
                            void (*on_change)(void *arg), void *arg);
void dhtname_free(struct dhtname *d);

void dhtname_set_needed(struct dhtname *d, bool is_needed);

/* Read the file again. A name that has changed is withdrawn. */
void dhtname_reload(struct dhtname *d);

/* An invitation was made, so a call may come soon. */
void dhtname_expect_calls(struct dhtname *d);

/* "" while there is none, or the DHT is off. */
const char *dhtname_get(const struct dhtname *d);

/* Do calls get through now? */
bool dhtname_is_published(const struct dhtname *d);

/* The lines "dht..." of the bulletin (signpost.h). */
void dhtname_format(const struct dhtname *d, char *out, size_t size);

#endif /* P2P_TRACKER_DHTNAME_H */

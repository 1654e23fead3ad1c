/* SPDX-License-Identifier: MIT */
/* tracker: the whole of it on one loop: listening, sessions, state, HTTP.
 *
 * Create, run, free; everything between happens on the thread that runs it,
 * except what takes long. Ends on SIGTERM and SIGINT.
 */
#ifndef P2P_TRACKER_TRACKER_H
#define P2P_TRACKER_TRACKER_H

#include <stdbool.h>
#include <stdint.h>

#include "tracker/client.h"
#include "tracker/cluster/charter.h"
#include "tracker/state/record.h"
#include "util/contact.h"

struct err;
struct tracker;

struct gate;

enum {
    TRACKER_HTTP_PORT = 16667,
    TRACKER_DHT_MAX = 4096, /* bytes of the setting with its NUL */
};

struct tracker_setup {
    const char *data_dir;
    struct contact
        listen; /* host "" for all addresses, port 0 for a free one */
    const char *listen_config; /* the file that sets it, for advice; or NULL */
    struct contact address;    /* by which others know it; host "": not named */
    bool asks_router; /* for its port; main() must call router_take_over() */
    char dht[TRACKER_DHT_MAX]; /* "", on, off, or the DHT's first nodes */
    bool has_http;
    struct contact http;
    uint64_t min_free;    /* bytes that writes leave on the disk */
    uint64_t relay;       /* bytes a second that it carries for members */
    uint64_t owner_relay; /* without `relay`: for the owner's groups only */
    const struct gate *owner_gate; /* paces that relay; or NULL */
    char owner[RECORD_ID]; /* id of the account whose computer this is, or "" */
    bool is_hosted;        /* by p2ptui: strangers get no list of groups */
    bool is_sign_up_closed; /* new accounts need an invitation */
    struct client_limits clients;
    struct charter charter; /* its secret is borrowed */
    bool has_listen;      /* else a member of a cluster takes its own address */
    unsigned log_entries; /* that a member keeps for those who were away */
};

/* Defaults for everything but data_dir. */
void tracker_setup_init(struct tracker_setup *s);

/* Open the state and listen. A code with a sentence in `e`. */
int tracker_new(const struct tracker_setup *setup, struct tracker **out,
                struct err *e);

/* Called on SIGHUP, on the loop's thread. */
void tracker_on_reload(struct tracker *t, void (*cb)(void *arg), void *arg);

/* Called once a second in a cluster, on the loop's thread. */
void tracker_on_members(struct tracker *t,
                        void (*cb)(void *arg, const struct replica_status *s),
                        void *arg);

/* Take what may change while running: HTTP, min_free, sign-up and the limits.
 */
void tracker_reload(struct tracker *t, const struct tracker_setup *setup);

/* Where it listens ("host:port"; http: "off" without), and its pin. */
void tracker_address(const struct tracker *t, char *out, size_t size);
void tracker_http_address(const struct tracker *t, char *out, size_t size);
const char *tracker_pin(const struct tracker *t);

/* True when it has ended only to be made anew, which repairs its database. */
bool tracker_run(struct tracker *t);
void tracker_free(struct tracker *t); /* NULL is allowed. */

#endif /* P2P_TRACKER_TRACKER_H */

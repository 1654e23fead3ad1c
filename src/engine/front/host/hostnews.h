/* SPDX-License-Identifier: MIT */
/* hostnews: what the tracker at this computer says of itself, and what people
 * are told of that.
 */
#ifndef P2P_ENGINE_HOSTNEWS_H
#define P2P_ENGINE_HOSTNEWS_H

#include <stdbool.h>

#include "engine/front/host/hostdht.h"
#include "net/address.h"
#include "net/portmap.h"
#include "trust/invitation.h"

struct rows;

enum { HOSTNEWS_VPNS = 3 /* that are offered */ };

enum hostnews_reach {
    HOSTNEWS_COMPUTER,
    HOSTNEWS_HOME,
    HOSTNEWS_VPN,
    HOSTNEWS_EVERYWHERE
};

struct hostnews {
    struct invitation line; /* for friends */
    struct contact local;   /* for us, with the whole pin */
    enum portmap_result router;
    enum hostnews_reach reach;
    bool is_direct;    /* by a mapped port or a public address that it found */
    bool is_under_vpn; /* as in net/ownaddress.h */
    struct hostdht dht;
    uint64_t relay; /* bytes a second at most; 0: it does not relay */
    unsigned relay_links;
    bool relays_for_all; /* else only for the owner's groups */
    bool is_confined, cannot_confine, is_on_ecryptfs;
    char inside[sizeof "255.255.255.255"];      /* or "" */
    char vpns[HOSTNEWS_VPNS][ADDRESS_TEXT_MAX]; /* at which it listens */
    size_t vpn_count;
};

/* From a bulletin of the tracker. `dht` is the setting of struct core. */
bool hostnews_read(const char *text, const char *dht, struct hostnews *out);

/* The name in its line for the DHT, or NULL. */
const char *hostnews_name(const struct hostnews *n);

/* Whether friends elsewhere come through the DHT, and have no other route. */
bool hostnews_relies_on_dht(const struct hostnews *n);

/* A sentence about its relay; free() it. */
char *hostnews_relay(const struct hostnews *n);

/* Make ROWS_FIELDS. `n` is NULL when no tracker runs. */
void hostnews_describe(const struct hostnews *n, const char *dir,
                       struct rows *rows);

/* Make ROWS_FIELDS with "news" and "line", after 'host rename'. */
void hostnews_describe_renamed(const struct hostnews *n, struct rows *rows);

/* Add "addresses": those of its line, with blanks between them. The name for
 * the DHT is left out, since nobody can call it without the pin. */
void hostnews_add_addresses(const struct hostnews *n, const char *label,
                            struct rows *rows);

/* Add the fields that say whom an invitation to this tracker can reach. */
void hostnews_add_reach(const struct hostnews *n, const char *dir,
                        struct rows *rows);

#endif /* P2P_ENGINE_HOSTNEWS_H */

/* SPDX-License-Identifier: MIT */
/* name: DHT names (LETTERS.dht.invalid, see tunnel.h), the secret derived from
 * a name, and the setting that controls the DHT (net.dht). No I/O. */
#ifndef P2P_TUNNEL_NAME_H
#define P2P_TUNNEL_NAME_H

#include "util/contact.h"

/* Names. */

#define TUNNEL_NAME_SUFFIX ".dht.invalid"

enum {
    TUNNEL_LETTERS = 16, /* lower-case base32 characters in a name */
    TUNNEL_NAME_SIZE = TUNNEL_LETTERS + sizeof TUNNEL_NAME_SUFFIX,
    /* The bytes of a tracker's fingerprint ("pin") that an invitation
     * contains. */
    TUNNEL_HALF_PIN = 16,
    /* The most DHT names of members' computers that a group stores. */
    TUNNEL_GROUP_NAMES = 64,
};

/* Make a random name, or derive one from `bytes`. */
void tunnel_name_new(char out[TUNNEL_NAME_SIZE]);
void tunnel_name_from(const uint8_t bytes[TUNNEL_LETTERS],
                      char out[TUNNEL_NAME_SIZE]);

/* Whether `host`, which has no port, is a well-formed DHT name. Case is
 * ignored. */
bool tunnel_is_name(const char *host);

/* The setting is "on", "off", "HOST:PORT,..." or "always[,HOST:PORT...]". A
 * list names the bootstrap nodes. With "always", a tracker publishes its name
 * even if it has a forwarded port. */

enum { TUNNEL_FIRST_NODES_MAX = 16 };

/* Validate the setting. Returns 0, or P2P_EINVAL with the reason in `e`, which
 * may be NULL. */
int tunnel_setting_check(const char *value, struct err *e);

/* False for "off", NULL, "" and a value that is not valid. */
bool tunnel_setting_is_on(const char *value);
bool tunnel_setting_is_always(const char *value); /* NULL is allowed */

enum { TUNNEL_SECRET_SIZE = 32 };

/* Derive the rendezvous secret, which everyone who knows the name and the pin
 * shares. `name` must be well-formed. */
void tunnel_secret(const char *name, const uint8_t half_pin[TUNNEL_HALF_PIN],
                   uint8_t out[TUNNEL_SECRET_SIZE]);

/* Parse the bootstrap nodes that `value` lists. Returns their number, or 0 if
 * it has no valid list. */
size_t tunnel_setting_nodes(const char *value,
                            struct contact out[TUNNEL_FIRST_NODES_MAX]);

#endif /* P2P_TUNNEL_NAME_H */

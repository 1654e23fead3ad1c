/* SPDX-License-Identifier: MIT */
/* name: names in the DHT, their secrets, and the setting. No I/O. */
#ifndef P2P_TUNNEL_NAME_H
#define P2P_TUNNEL_NAME_H

#include "util/contact.h"

/* Names. */

#define TUNNEL_NAME_SUFFIX ".dht.invalid"

enum {
    TUNNEL_LETTERS = 16, /* of base32, in lower case */
    TUNNEL_NAME_SIZE = TUNNEL_LETTERS + sizeof TUNNEL_NAME_SUFFIX,
    TUNNEL_HALF_PIN = 16,    /* the bytes of a pin that an invitation holds */
    TUNNEL_GROUP_NAMES = 64, /* of members' computers, that a group keeps */
};

void tunnel_name_new(char out[TUNNEL_NAME_SIZE]);
void tunnel_name_from(const uint8_t bytes[TUNNEL_LETTERS],
                      char out[TUNNEL_NAME_SIZE]);

/* Is this host, without a port, a well-formed name? Case does not matter. */
bool tunnel_is_name(const char *host);

/* The setting "on", "off", "HOST:PORT,..." or "always[,HOST:PORT...]". */

enum { TUNNEL_FIRST_NODES_MAX = 16 };

/* 0, or P2P_EINVAL with the reason in `e`, which may be NULL. */
int tunnel_setting_check(const char *value, struct err *e);

/* False for "off", NULL, "" and a value that is not valid. */
bool tunnel_setting_is_on(const char *value);
bool tunnel_setting_is_always(const char *value); /* NULL is allowed */

enum { TUNNEL_SECRET_SIZE = 32 };

/* What all who know the well-formed `name` and the pin have in common. */
void tunnel_secret(const char *name, const uint8_t half_pin[TUNNEL_HALF_PIN],
                   uint8_t out[TUNNEL_SECRET_SIZE]);

/* The nodes that `value` lists, and how many; 0 when it is no list. */
size_t tunnel_setting_nodes(const char *value,
                            struct contact out[TUNNEL_FIRST_NODES_MAX]);

#endif /* P2P_TUNNEL_NAME_H */

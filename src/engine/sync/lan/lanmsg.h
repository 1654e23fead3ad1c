/* SPDX-License-Identifier: MIT */
/* lanmsg: histories, files and addresses as neighbours tell them, in JSON. No
 * I/O. */
#ifndef P2P_ENGINE_LANMSG_H
#define P2P_ENGINE_LANMSG_H

#include <jansson.h>
#include <stdbool.h>
#include <stdint.h>

#include "crypto/pubkey.h"
#include "engine/group/catalog/catalog.h"
#include "engine/peers/member/endpoint.h"

struct peermsg_history;

/* Most seeders that a hub names for one file; peer exchange finds more. */
enum { LANMSG_HOLDERS = 8 };

struct lanmsg_holder {
    char user_id[CARD_ID_SIZE];
    char id[ENDPOINT_ID];
    bool has_all;
};

/* A file that others hold, as their hub tells it. */
struct lanmsg_forwarded {
    struct catalog_offer offer;
    uint16_t seeders, leechers; /* without the hub and the reader */
    size_t count;
    struct lanmsg_holder holders[LANMSG_HOLDERS];
};

/* "I can be called here." */
struct lanmsg_address {
    char address[ENDPOINT_ADDRESS];
    int64_t time;             /* seconds since 1970 */
    char signer[PUBKEY_SIZE]; /* "": it is not signed */
};

json_t *lanmsg_write_history(const char *group_id,
                             const struct peermsg_history *h);
bool lanmsg_read_history(json_t *params, struct peermsg_history *out);

/* Reading does not check the signature. */
json_t *lanmsg_write_offer(const struct catalog_offer *o);
bool lanmsg_read_offer(json_t *row, struct catalog_offer *out);
json_t *lanmsg_write_forwarded(const struct lanmsg_forwarded *f);
bool lanmsg_read_forwarded(json_t *row, struct lanmsg_forwarded *out);

/* `k` may be NULL. Reading checks the signature, if there is one. */
json_t *lanmsg_write_address(const char *address, int64_t time,
                             const struct key *k);
bool lanmsg_read_address(json_t *params, struct lanmsg_address *out);

/* A member of an object; "" when it is no text. */
const char *lanmsg_text(json_t *object, const char *name);

#endif /* P2P_ENGINE_LANMSG_H */

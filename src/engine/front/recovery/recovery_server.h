/* SPDX-License-Identifier: MIT */
/* recovery_server: helps an owner or admin recover their account and groups
 * while their tracker is offline. It answers the requests that the tracker
 * hosted here forwards (recovery.* in p2p-protocol(7)). */
#ifndef P2P_ENGINE_RECOVERY_SERVER_H
#define P2P_ENGINE_RECOVERY_SERVER_H

#include <jansson.h>
#include <stdbool.h>

struct core;
struct rows;

enum {
    /* Most groups listed for one user, so that the ids fit in one message. */
    RECOVERY_SERVER_GROUPS_MAX = 1000,
    /* Most members whose addresses are passed on. */
    RECOVERY_SERVER_PEERS_MAX = 48,
};

/* Tell the tracker that this computer answers recovery requests. Here and
 * below, `pin` must be that of the tracker hosted here, because it is trusted
 * to report the callers' keys. */
void recovery_server_serve(struct core *c, const char *pin);
/* Answer a forwarded recovery.groups, recovery.entries or recovery.escrow. */
void recovery_server_answer(struct core *c, const char *pin, const char *method,
                            json_t *params);

/* Whether `signature` proves that the member with `key` has served, through the
 * tracker `pin`, the membership log that ends with `head`. */
bool recovery_server_has_signed(const char *key, const char *pin,
                                const char *head, const char *signature);

/* Add the field "can_help", naming the people whose recovery data (escrow.h)
 * this computer keeps. Adds nothing if there are none. */
void recovery_server_describe(struct core *c, struct rows *rows);

#endif /* P2P_ENGINE_RECOVERY_SERVER_H */

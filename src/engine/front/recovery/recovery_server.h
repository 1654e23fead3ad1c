/* SPDX-License-Identifier: MIT */
/* recovery_server: helps another member recover an account, by answering the
 * requests that our tracker forwards (recovery.* in p2p-protocol(7)). */
#ifndef P2P_ENGINE_RECOVERY_SERVER_H
#define P2P_ENGINE_RECOVERY_SERVER_H

#include <jansson.h>
#include <stdbool.h>

struct core;
struct rows;

enum {
    RECOVERY_SERVER_GROUPS_MAX = 1000, /* of one person; their ids fit a line */
    RECOVERY_SERVER_PEERS_MAX = 48, /* members whose addresses are passed on */
};

/* `pin` must be that of our own tracker: it is believed about callers' keys. */
void recovery_server_serve(struct core *c, const char *pin);
void recovery_server_answer(struct core *c, const char *pin, const char *method,
                            json_t *params);

/* Has this member key shown the history that ends with `head`, at that tracker?
 */
bool recovery_server_has_signed(const char *key, const char *pin,
                                const char *head, const char *signature);

/* Add the field "can_help", if we keep somebody's escrow. */
void recovery_server_describe(struct core *c, struct rows *rows);

#endif /* P2P_ENGINE_RECOVERY_SERVER_H */

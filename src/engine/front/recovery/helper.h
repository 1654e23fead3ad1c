/* SPDX-License-Identifier: MIT */
/* helper: a member's side of a recovery: answers to the questions that our own
 * tracker forwards (recovery.* in p2p-protocol(7)).
 */
#ifndef P2P_ENGINE_HELPER_H
#define P2P_ENGINE_HELPER_H

#include <jansson.h>
#include <stdbool.h>

struct core;
struct rows;

enum {
    HELPER_GROUPS_MAX = 1000, /* of one person; their ids fit a line */
    HELPER_PEERS_MAX = 48,    /* members whose addresses are passed on */
};

/* `pin` must be that of our own tracker: it is believed about callers' keys. */
void helper_serve(struct core *c, const char *pin);
void helper_answer(struct core *c, const char *pin, const char *method,
                   json_t *params);

/* Has this member key shown the history that ends with `head`, at that tracker?
 */
bool helper_has_signed(const char *key, const char *pin, const char *head,
                       const char *signature);

/* Add the field "can_help", if we keep somebody's escrow. */
void helper_describe(struct core *c, struct rows *rows);

#endif /* P2P_ENGINE_HELPER_H */

/* SPDX-License-Identifier: MIT */
/* logout: ends the login of this computer, at its user's command or on the
 * signed order of another one. docs/security.md has the design.
 */
#ifndef P2P_ENGINE_LOGOUT_H
#define P2P_ENGINE_LOGOUT_H

#include <jansson.h>
#include <stddef.h>

#include "crypto/pubkey.h"

struct core;
struct err;
struct logout;

enum { LOGOUT_ID_SIZE = 33 /* of a login id in hex, with its NUL */ };

struct logout *logout_new(struct core *c);
void logout_free(struct logout *l); /* after the session */

/* Tell tracker `n` this computer's name and login id; its answer may bring an
 * order. */
void logout_register(struct core *c, size_t n);

/* The setting computer.name has changed. */
void logout_rename(struct core *c, const char *name);

/* The order that ends this login of this computer. */
void logout_sign(const struct core *c, const char *computer, const char *login,
                 char out[PUBKEY_SIGNATURE_MAX]);

/* A tracker passes an order on; any but ours is ignored. */
void logout_ordered(struct core *c, json_t *params);

/* The obstacle to an order may be gone. */
void logout_retry(struct core *c);

int logout_now(struct core *c, struct err *e);

/* Tell the trackers of a new login id, or of the last logout. */
void logout_report(struct core *c);

#endif /* P2P_ENGINE_LOGOUT_H */

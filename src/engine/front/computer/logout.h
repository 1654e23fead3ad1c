/* SPDX-License-Identifier: MIT */
/* logout: ends this computer's login, either at its user's command or on a
 * signed order from another computer of the same account (`sessions revoke`).
 *
 * The order is signed with the member key and names one login, so it cannot be
 * replayed. It does not stop a thief: all computers of an account share that
 * key, and a modified client ignores the order. An obeying computer deletes its
 * keys and keeps its files, and a tracker that it hosts keeps running.
 *
 * Only the trackers that are online at the time store the order, and a restore
 * from a backup loses it. A cluster node that was down meanwhile keeps listing
 * the computer as logged in. */
#ifndef P2P_ENGINE_LOGOUT_H
#define P2P_ENGINE_LOGOUT_H

#include <jansson.h>
#include <stddef.h>

#include "crypto/pubkey.h"

struct core;
struct err;
struct logout;

enum { LOGOUT_ID_SIZE = 33 /* a login id in hex, with its NUL */ };

struct logout *logout_new(struct core *c);
void logout_free(struct logout *l); /* call after the session is freed */

/* Send this computer's name and login id to tracker `n` of the session. The
 * reply may carry a logout order. */
void logout_register(struct core *c, size_t n);

/* Apply a new value of the setting computer.name, and tell the trackers. */
void logout_rename(struct core *c, const char *name);

/* Sign, with the user's key, the order that ends the login `login` of the
 * computer with the id `computer`. */
void logout_sign(const struct core *c, const char *computer, const char *login,
                 char out[PUBKEY_SIGNATURE_MAX]);

/* Handle a logout order that a tracker passes on. It is ignored unless it names
 * this computer's current login and is signed with the user's key. */
void logout_ordered(struct core *c, json_t *params);

/* Try again to obey an order that had to be refused, for example after the user
 * has written down the recovery note. */
void logout_retry(struct core *c);

/* Log out, and queue receipts for the trackers. Returns 0, or an error code
 * with `e` set. */
int logout_now(struct core *c, struct err *e);

/* Register the login id with the trackers if it is new, and send the queued
 * receipts, which report a logout or a refusal to log out. */
void logout_report(struct core *c);

#endif /* P2P_ENGINE_LOGOUT_H */

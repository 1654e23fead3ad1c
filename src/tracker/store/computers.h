/* SPDX-License-Identifier: MIT */
/* computers: the names of each account's computers, and the logout orders that
 * wait for them, in DIR/computers/USER_ID.
 *
 * Clients call every member of a cluster, so nothing goes through the log. The
 * tracker only carries an order: the computer checks its signature.
 */
#ifndef P2P_TRACKER_COMPUTERS_H
#define P2P_TRACKER_COMPUTERS_H

#include <stddef.h>
#include <stdint.h>

#include "crypto/pubkey.h"
#include "tunnel/name.h"
#include "util/text.h"

struct computers;
struct loop;
struct registry;

enum {
    COMPUTERS_MAX = 32, /* of an account */
    COMPUTER_ID_SIZE = 17,
    COMPUTER_LOGIN_SIZE = 33,
};

struct computer {
    char id[COMPUTER_ID_SIZE];
    char name[TEXT_NAME_MAX + 1];
    char login[COMPUTER_LOGIN_SIZE];
    char key[PUBKEY_SIZE];            /* of that login; "": logged out */
    char order[PUBKEY_SIGNATURE_MAX]; /* to end that login, or "" */
    char dht[TUNNEL_NAME_SIZE];       /* its name in the DHT, or "" */
    int64_t heard;                    /* seconds since 1970 */
};

struct computers *computers_open(struct loop *l, const char *data_dir);
void computers_close(struct computers *t); /* NULL is allowed. */

/* These return NULL for none; a pointer holds until the next computers_add().
 */
struct computer *computers_at(const struct computers *t, const char *user_id,
                              size_t n);
struct computer *computers_find(const struct computers *t, const char *user_id,
                                const char *id);

/* An empty record. A full account loses the one that was heard first, but one
 * with an order last. */
struct computer *computers_add(struct computers *t, const char *user_id);

/* Forget the accounts that were deleted; a tick removes their files. */
void computers_prune(struct computers *t, const struct registry *r);

/* A record has changed; one of the next ticks stores it. */
void computers_touch(struct computers *t, const char *user_id);
void computers_tick(struct computers *t);

/* Store an account's records now. `done` may be called inside this call. */
typedef void computers_done_cb(void *arg, int code);
void computers_save(struct computers *t, const char *user_id,
                    computers_done_cb *done, void *arg);

#endif /* P2P_TRACKER_COMPUTERS_H */

/* SPDX-License-Identifier: MIT */
/* computers: the names of each account's computers, and the remote logout
 * orders that wait for them, stored in DIR/computers/USER_ID.
 *
 * Clients send these to every member of a cluster, so nothing goes through the
 * Raft log. The tracker only delivers an order; the computer that it is for
 * checks the signature.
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
    /* Most computers of one account; the least recently seen is dropped. */
    COMPUTERS_MAX = 32,
    COMPUTER_ID_SIZE = 17,
    COMPUTER_LOGIN_SIZE = 33,
};

struct computer {
    char id[COMPUTER_ID_SIZE];
    char name[TEXT_NAME_MAX + 1];
    char login[COMPUTER_LOGIN_SIZE];
    char key[PUBKEY_SIZE];            /* of that login; "" once logged out */
    char order[PUBKEY_SIGNATURE_MAX]; /* signed logout order, or "" */
    char dht[TUNNEL_NAME_SIZE];       /* its name in the DHT, or "" */
    int64_t heard;                    /* last seen, seconds since 1970 */
};

/* Load the stored records. Blocks. */
struct computers *computers_open(struct loop *l, const char *data_dir);
void computers_close(struct computers *t); /* NULL is allowed. */

/* An account's computer by index or by id; NULL if there is none. The pointer
 * is valid until the next computers_add(). */
struct computer *computers_at(const struct computers *t, const char *user_id,
                              size_t n);
struct computer *computers_find(const struct computers *t, const char *user_id,
                                const char *id);

/* Add a zeroed record to the account and return it. If the account is full,
 * this reuses the record that was seen longest ago, preferring those without a
 * pending logout order. */
struct computer *computers_add(struct computers *t, const char *user_id);

/* Forget the computers of deleted accounts; later ticks remove their files. */
void computers_prune(struct computers *t, const struct registry *r);

/* Mark an account's records as changed. A later computers_tick() writes them on
 * a worker. */
void computers_touch(struct computers *t, const char *user_id);
void computers_tick(struct computers *t);

/* Write an account's records without waiting for a tick. `done` receives 0 or a
 * negative error code, and may be called before this function returns. */
typedef void computers_done_cb(void *arg, int code);
void computers_save(struct computers *t, const char *user_id,
                    computers_done_cb *done, void *arg);

#endif /* P2P_TRACKER_COMPUTERS_H */

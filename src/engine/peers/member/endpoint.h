/* SPDX-License-Identifier: MIT */
/* endpoint: one computer of a member in a swarm, as a tracker names it: the
 * user, the id of its run, and addresses that lead to it. Two computers behind
 * one router have the same public address, and one computer has several.
 */
#ifndef P2P_ENGINE_ENDPOINT_H
#define P2P_ENGINE_ENDPOINT_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "util/callable.h"

enum {
    ENDPOINT_ADDRESSES = 10, /* more are ignored */
    ENDPOINT_ADDRESS = 64,   /* bytes of "[v6]:port" with its NUL */
    ENDPOINT_ID = 17,        /* 16 digits and NUL */
    ENDPOINT_KEY = 96,       /* "USER_ID/ID" with its NUL */
};

struct endpoint {
    char key[ENDPOINT_KEY];
    char id[ENDPOINT_ID];
    bool has_all; /* it only waits for calls */
    char addresses[ENDPOINT_ADDRESSES][ENDPOINT_ADDRESS]; /* best first */
    size_t count;
    enum callable callable;
};

/* The id is in the peer id that every connection begins with (BEP 3), so both
 * tell of the same computer: its last 8 bytes in hexadecimal. */
void endpoint_id(const uint8_t peer_id[20], char out[ENDPOINT_ID]);

/* What tells a computer from all others; nobody can take another user's. False
 * when one of the two is too long. */
bool endpoint_key(const char *user_id, const char *id, char out[ENDPOINT_KEY]);

#endif /* P2P_ENGINE_ENDPOINT_H */

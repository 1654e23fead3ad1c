/* SPDX-License-Identifier: MIT */
/* keyring: my secret with each member of my groups, myself among them. */
#ifndef P2P_ENGINE_KEYRING_H
#define P2P_ENGINE_KEYRING_H

#include <stdbool.h>

#include "crypto/pubkey.h"
#include "trust/pair.h"

struct core;
struct map;

enum {
    KEYRING_MAX = 4096, /* people; more are not found in a LAN */
    KEYRING_STEP = 32,  /* secrets that are made in one turn of the loop */
};

struct keyring_person {
    char key[PUBKEY_SIZE];
    struct pair pair;
};

struct keyring {
    char own[PUBKEY_SIZE];
    struct map *people; /* key -> struct keyring_person */
};

void keyring_init(struct keyring *r);
void keyring_close(struct keyring *r);

/* Follow the groups. Returns how many people are new; with KEYRING_STEP there
 * may be more for another call. */
unsigned keyring_update(struct keyring *r, const struct core *c);

#endif /* P2P_ENGINE_KEYRING_H */

/* SPDX-License-Identifier: MIT */
/* keylock: a mutex for each key, between workers. It may be held across disk
 * work, since a disk that hangs blocks only those who need the same key. */
#ifndef P2P_ENGINE_KEYLOCK_H
#define P2P_ENGINE_KEYLOCK_H

#include <stdint.h>
#include <sys/queue.h>

enum { KEYLOCK_KEY = 32 };

/* The holder's, usually on its stack. Private. */
struct keylock {
    LIST_ENTRY(keylock) link;
    uint8_t key[KEYLOCK_KEY];
};

/* A thread holds one at a time. */
void keylock_take(struct keylock *l, const uint8_t key[KEYLOCK_KEY]);
void keylock_release(struct keylock *l);

#endif /* P2P_ENGINE_KEYLOCK_H */

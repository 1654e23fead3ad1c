/* SPDX-License-Identifier: MIT */
/* keylock: one mutex for each 32-byte key, for worker threads. It may be held
 * during disk I/O, since a hung disk then blocks only the threads that need the
 * same key. */
#ifndef P2P_ENGINE_KEYLOCK_H
#define P2P_ENGINE_KEYLOCK_H

#include <stdint.h>
#include <sys/queue.h>

enum { KEYLOCK_KEY = 32 };

/* A held lock. The holder provides the memory, usually on its stack. The fields
 * are private. */
struct keylock {
    LIST_ENTRY(keylock) link;
    uint8_t key[KEYLOCK_KEY];
};

/* Block until `key` is free, then lock it. A thread may hold only one key at a
 * time. */
void keylock_take(struct keylock *l, const uint8_t key[KEYLOCK_KEY]);
void keylock_release(struct keylock *l);

#endif /* P2P_ENGINE_KEYLOCK_H */

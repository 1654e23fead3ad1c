/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/disk/keylock.h"

#include <pthread.h>
#include <string.h>

#include "engine/local/disk/disk.h"

static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
static pthread_cond_t released = PTHREAD_COND_INITIALIZER;
static LIST_HEAD(, keylock) held;

static bool is_held(const uint8_t *key)
{
    const struct keylock *l = LIST_FIRST(&held);

    while (l != NULL && memcmp(l->key, key, KEYLOCK_KEY) != 0) {
        l = LIST_NEXT(l, link);
    }
    return l != NULL;
}

void keylock_take(struct keylock *l, const uint8_t key[KEYLOCK_KEY])
{
    memcpy(l->key, key, KEYLOCK_KEY);
    pthread_mutex_lock(&mutex);
    while (is_held(key)) {
        disk_step_aside();
        pthread_cond_wait(&released, &mutex);
        disk_step_back();
    }
    LIST_INSERT_HEAD(&held, l, link);
    pthread_mutex_unlock(&mutex);
}

void keylock_release(struct keylock *l)
{
    pthread_mutex_lock(&mutex);
    LIST_REMOVE(l, link);
    pthread_cond_broadcast(&released);
    pthread_mutex_unlock(&mutex);
}

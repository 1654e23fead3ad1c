/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/disk/copyowner.h"

#include <pthread.h>

#include "engine/local/disk/disk.h"
#include "util/map.h"

enum { KEY = 32 };

static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
static struct map *owners;

void copyowner_set(const uint8_t copy[KEY], void *job)
{
    pthread_mutex_lock(&mutex);
    if (owners == NULL) {
        owners = map_new();
    }
    if (job != NULL) {
        (void)map_put(owners, copy, KEY, job);
    } else {
        (void)map_remove(owners, copy, KEY);
    }
    pthread_mutex_unlock(&mutex);
}

bool copyowner_may_write(const uint8_t copy[KEY])
{
    const void *owner;

    pthread_mutex_lock(&mutex);
    owner = owners != NULL ? map_get(owners, copy, KEY) : NULL;
    pthread_mutex_unlock(&mutex);
    return owner == NULL || owner == disk_current_job();
}

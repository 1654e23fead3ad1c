/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/disk/dirsync.h"

#include <pthread.h>
#include <stdbool.h>
#include <string.h>
#include <sys/queue.h>

#include "util/fd.h"

/* One dirsync() call in progress. It lives on the caller's stack. */
struct dirsync_call {
    LIST_ENTRY(dirsync_call) link;
    const char *path;
    /* The call whose running sync covers this one, or NULL. */
    const struct dirsync_call *leader;
    bool is_done;
    int result;
};

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static pthread_cond_t ended = PTHREAD_COND_INITIALIZER;
static LIST_HEAD(, dirsync_call) calls;

static bool is_running(const char *path)
{
    const struct dirsync_call *k;

    LIST_FOREACH(k, &calls, link)
    {
        if (k->leader == k && strcmp(k->path, path) == 0) {
            return true;
        }
    }
    return false;
}

/* Run one sync for all calls that are waiting for this directory. Call it with
 * the lock held; the lock is released during the sync. */
static void lead(struct dirsync_call *own)
{
    struct dirsync_call *k;
    int result;

    LIST_FOREACH(k, &calls, link)
    {
        if (!k->is_done && strcmp(k->path, own->path) == 0) {
            k->leader = own;
        }
    }
    pthread_mutex_unlock(&lock);
    result = fd_sync_dir(own->path);
    pthread_mutex_lock(&lock);
    LIST_FOREACH(k, &calls, link)
    {
        if (k->leader == own) {
            k->leader = NULL;
            k->is_done = true;
            k->result = result;
        }
    }
    pthread_cond_broadcast(&ended);
}

int dirsync(const char *path)
{
    struct dirsync_call own = {.path = path};

    pthread_mutex_lock(&lock);
    LIST_INSERT_HEAD(&calls, &own, link);
    while (!own.is_done) {
        if (is_running(path)) {
            pthread_cond_wait(&ended, &lock);
        } else {
            lead(&own);
        }
    }
    LIST_REMOVE(&own, link);
    pthread_mutex_unlock(&lock);
    return own.result;
}

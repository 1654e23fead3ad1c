/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/disk/filecache.h"

#include <errno.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <unistd.h>

#include "util/child.h"
#include "util/clock.h"
#include "util/mem.h"

/* A list with the last used in front: with 128 entries a walk is cheaper than
 * a map, and what is used often is found at once. Dead files are not in it. */
static struct {
    pthread_mutex_t lock;
    struct filecache_file *first, *last;
    unsigned count;
    struct filecache_file *closing; /* writable ones, also after a failure */
    pthread_cond_t closed;
} cache = {.lock = PTHREAD_MUTEX_INITIALIZER,
           .closed = PTHREAD_COND_INITIALIZER};

static void unlink_file(struct filecache_file *f)
{
    if (f->previous != NULL) {
        f->previous->next = f->next;
    } else {
        cache.first = f->next;
    }
    if (f->next != NULL) {
        f->next->previous = f->previous;
    } else {
        cache.last = f->previous;
    }
    f->next = NULL;
    f->previous = NULL;
    cache.count--;
}

static void link_first(struct filecache_file *f)
{
    f->previous = NULL;
    f->next = cache.first;
    if (cache.first != NULL) {
        cache.first->previous = f;
    } else {
        cache.last = f;
    }
    cache.first = f;
    cache.count++;
}

/* Under the lock; close_file() follows without it. */
static void begin_close(struct filecache_file *f)
{
    if (f->is_writable) {
        f->next_closing = cache.closing;
        cache.closing = f;
    }
}

static void close_file(struct filecache_file *f)
{
    int number = close(f->fd) < 0 ? errno : 0;
    struct filecache_file **at = &cache.closing;

    if (!f->is_writable) {
        free(f);
        return;
    }
    pthread_mutex_lock(&cache.lock);
    f->close_errno = number;
    if (number == 0) {
        while (*at != f) {
            at = &(*at)->next_closing;
        }
        *at = f->next_closing;
        free(f);
    }
    pthread_cond_broadcast(&cache.closed);
    pthread_mutex_unlock(&cache.lock);
}

int filecache_take_error(const void *owner)
{
    struct filecache_file **at = &cache.closing;
    int number = 0;

    pthread_mutex_lock(&cache.lock);
    while (*at != NULL) {
        struct filecache_file *f = *at;

        if (f->owner != owner) {
            at = &f->next_closing;
        } else if (f->close_errno == 0) {
            pthread_cond_wait(&cache.closed, &cache.lock);
            at = &cache.closing;
        } else {
            number = f->close_errno;
            *at = f->next_closing;
            free(f);
        }
    }
    pthread_mutex_unlock(&cache.lock);
    return number;
}

/* Take files out of the cache from the end while `more` says so; the caller
 * closes the returned chain without the lock, because close() can block. */
static struct filecache_file *evict(unsigned max, int64_t used_before)
{
    struct filecache_file *chain = NULL;
    struct filecache_file *f = cache.last;

    while (f != NULL && (cache.count > max || f->used_ms < used_before)) {
        struct filecache_file *previous = f->previous;

        if (f->users == 0) {
            unlink_file(f);
            begin_close(f);
            f->next = chain;
            chain = f;
        }
        f = previous;
    }
    return chain;
}

static void close_chain(struct filecache_file *chain)
{
    while (chain != NULL) {
        struct filecache_file *next = chain->next;

        close_file(chain);
        chain = next;
    }
}

static void *close_remote(void *file)
{
    pthread_setname_np(pthread_self(), "p2p-close");
    close_file(file);
    return NULL;
}

/* These may be of other items, so the caller waits for no network disk. */
static void close_evicted(struct filecache_file *chain)
{
    for (struct filecache_file *next; chain != NULL; chain = next) {
        pthread_t thread;

        next = chain->next;
        if (chain->is_remote &&
            child_thread(&thread, close_remote, chain) == 0) {
            pthread_detach(thread);
        } else {
            close_file(chain);
        }
    }
}

/* Under the lock. */
static struct filecache_file *find(const void *owner, size_t number,
                                   bool writable)
{
    struct filecache_file *f;

    for (f = cache.first; f != NULL; f = f->next) {
        if (f->owner == owner && f->number == number &&
            (f->is_writable || !writable)) {
            unlink_file(f);
            link_first(f);
            f->users++;
            f->used_ms = clock_now_ms();
            return f;
        }
    }
    return NULL;
}

struct filecache_file *filecache_find(const void *owner, size_t number,
                                      bool writable)
{
    struct filecache_file *f;

    pthread_mutex_lock(&cache.lock);
    f = find(owner, number, writable);
    pthread_mutex_unlock(&cache.lock);
    return f;
}

struct filecache_file *filecache_add(const void *owner, size_t number,
                                     bool writable, int fd)
{
    struct filecache_file *own = mem_calloc(1, sizeof *own);
    struct filecache_file *chain = own;
    struct filecache_file *f;

    own->fd = fd;
    own->is_writable = writable;
    own->owner = owner;
    own->number = number;
    pthread_mutex_lock(&cache.lock);
    f = find(owner, number, writable);
    if (f == NULL) {
        f = own;
        f->users = 1;
        f->used_ms = clock_now_ms();
        atomic_init(&f->checked_ms, f->used_ms); /* it was found by its name */
        link_first(f);
        chain = evict(FILECACHE_MAX, INT64_MIN);
    } else {
        begin_close(own); /* its close() may report the other's failed writes */
    }
    pthread_mutex_unlock(&cache.lock);
    close_evicted(chain);
    return f;
}

void filecache_release(struct filecache_file *f)
{
    bool is_last;

    pthread_mutex_lock(&cache.lock);
    f->users--;
    is_last = f->is_dead && f->users == 0;
    if (is_last) {
        begin_close(f);
    }
    pthread_mutex_unlock(&cache.lock);
    if (is_last) {
        close_file(f);
    }
}

/* Returns the chain of those that are not in use, for the caller to close. */
static struct filecache_file *take_files(const void *owner, bool with_writable)
{
    struct filecache_file *chain = NULL;
    struct filecache_file *next;
    struct filecache_file *f;

    pthread_mutex_lock(&cache.lock);
    for (f = cache.first; f != NULL; f = next) {
        next = f->next;
        if (f->owner != owner || (f->is_writable && !with_writable)) {
            continue;
        }
        unlink_file(f);
        f->is_dead = true;
        if (f->users == 0) {
            begin_close(f);
            f->next = chain;
            chain = f;
        }
    }
    pthread_mutex_unlock(&cache.lock);
    return chain;
}

void filecache_forget(const void *owner)
{
    close_chain(take_files(owner, true));
}

void filecache_forget_readers(const void *owner)
{
    close_evicted(take_files(owner, false));
}

void filecache_close_idle(int64_t idle_ms)
{
    struct filecache_file *chain;

    pthread_mutex_lock(&cache.lock);
    chain = idle_ms == 0 ? evict(0, INT64_MIN)
                         : evict(FILECACHE_MAX, clock_now_ms() - idle_ms);
    pthread_mutex_unlock(&cache.lock);
    close_evicted(chain);
}

unsigned filecache_count(void)
{
    unsigned count;

    pthread_mutex_lock(&cache.lock);
    count = cache.count;
    pthread_mutex_unlock(&cache.lock);
    return count;
}

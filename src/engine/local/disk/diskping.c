/* SPDX-License-Identifier: MIT */
/* Each ping is a thread that opens the components of a path one by one, from
 * the root. The component at which it hangs is where the unresponsive disk
 * begins, even if a symbolic link leads there. */
#include "config.h"

#include "engine/local/disk/diskping.h"

#include <fcntl.h>
#include <poll.h>
#include <pthread.h>
#include <stdlib.h>
#include <string.h>
#include <sys/eventfd.h>
#include <sys/queue.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/sysmacros.h>
#include <unistd.h>

#ifdef HAVE_LINUX_OPENAT2_H
#include <linux/openat2.h>
#endif

#include "engine/local/disk/disk.h"
#include "engine/local/disk/mounts.h"
#include "util/child.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/log.h"
#include "util/mem.h"

enum { STEP_MS = 100, LOCAL_DEVICES = 256 };

struct diskping {
    LIST_ENTRY(diskping) link;
    char *path;
    int done_fd;

    /* Protected by the mutex. */
    char *asked; /* prefix of `path` being opened, or NULL */
    unsigned waited_ms;
    unsigned references;
    bool is_done;
};

static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
static LIST_HEAD(, diskping) pings;
/* The minor numbers of devices that are known to be local although they are no
 * block devices (major 0), as with Btrfs. */
static _Atomic unsigned local_minors[LOCAL_DEVICES];

bool diskping_is_local(const char *path)
{
#if defined RESOLVE_CACHED && defined SYS_openat2
    const struct open_how how = {.flags = O_PATH | O_CLOEXEC,
                                 .resolve = RESOLVE_CACHED};
    const int fd = (int)syscall(SYS_openat2, AT_FDCWD, path, &how, sizeof how);
    struct statx x;
    const bool is_known =
        fd >= 0 &&
        statx(fd, "", AT_EMPTY_PATH | AT_STATX_DONT_SYNC, 0, &x) == 0;

    fd_close(fd);
    return is_known &&
           (x.stx_dev_major != 0 ||
            local_minors[x.stx_dev_minor % LOCAL_DEVICES] == x.stx_dev_minor);
#else
    (void)path;
    return false;
#endif
}

uint64_t diskping_remote_device(const char *directory)
{
    const int fd = open(directory, O_PATH | O_CLOEXEC);
    struct stat status;
    const bool is_remote = fd >= 0 && fstat(fd, &status) == 0 &&
                           major(status.st_dev) == 0 && mounts_has_server(fd);

    fd_close(fd);
    return is_remote ? status.st_dev : 0;
}

void diskping_note_mount(void)
{
    for (size_t i = 0; i < LOCAL_DEVICES; i++) {
        local_minors[i] = 0;
    }
}

/* Call with the mutex held. */
static void unref(struct diskping *p)
{
    if (--p->references == 0) {
        LIST_REMOVE(p, link);
        fd_close(p->done_fd);
        free(p->path);
        free(p);
    }
}

/* Open one component, and note whether its device is local. Returns false if it
 * cannot be opened. `*device` is the last device noted, which need not be
 * examined again. */
static bool ask(const char *directory, dev_t *device)
{
    const int fd = open(directory, O_PATH | O_CLOEXEC);
    struct stat status;
    const bool exists = fd >= 0 && fstat(fd, &status) == 0;

    if (exists && status.st_dev != *device && major(status.st_dev) == 0) {
        const unsigned number = minor(status.st_dev);

        local_minors[number % LOCAL_DEVICES] =
            mounts_has_server(fd) ? 0 : number;
        *device = status.st_dev;
    }
    fd_close(fd);
    return exists;
}

static void *run(void *ping)
{
    struct diskping *p = ping;
    size_t length = 0;
    dev_t device = 0;

    pthread_setname_np(pthread_self(), "p2p-ping");
    do {
        length += strspn(p->path + length, "/");
        length += strcspn(p->path + length, "/");
        pthread_mutex_lock(&mutex);
        free(p->asked);
        p->asked = mem_strndup(p->path, length);
        pthread_mutex_unlock(&mutex);
    } while (ask(p->asked, &device) && p->path[length] != '\0');
    pthread_mutex_lock(&mutex);
    mem_set_string(&p->asked, NULL);
    p->is_done = true;
    (void)eventfd_write(p->done_fd, 1);
    unref(p);
    pthread_mutex_unlock(&mutex);
    return NULL;
}

/* Returns the ping that has hung longest at `path` or at a directory above it,
 * or NULL. Call with the mutex held. */
static struct diskping *find_stuck(const char *path)
{
    struct diskping *p, *longest = NULL;

    LIST_FOREACH(p, &pings, link)
    {
        if (p->waited_ms > (longest != NULL ? longest->waited_ms : 0) &&
            p->asked != NULL && mounts_is_below(path, p->asked)) {
            longest = p;
        }
    }
    return longest;
}

/* Start a ping; returns NULL on failure. Call with the mutex held. */
static struct diskping *start(const char *path)
{
    struct diskping *p = mem_calloc(1, sizeof *p);
    pthread_t thread;

    p->path = mem_strdup(path);
    p->done_fd = eventfd(0, EFD_CLOEXEC);
    p->references = 1;
    LIST_INSERT_HEAD(&pings, p, link);
    if (p->done_fd < 0 || child_thread(&thread, run, p) != 0) {
        unref(p);
        return NULL;
    }
    pthread_detach(thread);
    return p;
}

/* Add one step to the time waited, and warn once for each hung disk. Steps are
 * counted because a clock would include time during which the process was
 * stopped. */
static void count_step(struct diskping *p)
{
    const struct diskping *longest = find_stuck(p->asked);
    const bool is_told =
        longest != NULL && longest->waited_ms >= DISKPING_SPIN_UP;

    p->waited_ms += STEP_MS;
    if (p->waited_ms == DISKPING_SPIN_UP && !is_told) {
        log_warn("disk", _("%s does not answer; going on without its files"),
                 p->asked);
    }
}

/* Wait until `p` has ended, or has moved on to a component that is not part of
 * `path`. Returns true then, or if `p` is NULL; false on timeout or shutdown.
 * Call with the mutex held; it is released during the wait. */
static bool await(struct diskping *p, const char *path, unsigned timeout_ms)
{
    bool has_passed = false;

    if (p == NULL) {
        return true;
    }
    p->references++;
    while (p->waited_ms < timeout_ms) {
        const unsigned before_ms = p->waited_ms;
        int ready;

        pthread_mutex_unlock(&mutex);
        disk_step_aside();
        ready = poll(&(struct pollfd){p->done_fd, POLLIN, 0}, 1, STEP_MS);
        disk_step_back();
        pthread_mutex_lock(&mutex);
        has_passed = p->is_done ||
                     (p->asked != NULL && !mounts_is_below(path, p->asked));
        if (has_passed || disk_is_ending()) {
            break;
        }
        if (ready == 0 && p->asked != NULL && p->waited_ms == before_ms) {
            count_step(p);
        }
    }
    unref(p);
    return has_passed;
}

bool diskping_answers(const char *path, enum diskping_timeout timeout)
{
    bool answers;

    if (diskping_is_local(path)) {
        return true;
    }
    pthread_mutex_lock(&mutex);
    answers = await(find_stuck(path), path, timeout) &&
              await(start(path), path, timeout);
    pthread_mutex_unlock(&mutex);
    return answers;
}

int diskping_open(const char *directory, const char *file)
{
    char *path = mem_join(directory, file);
    const bool answers = diskping_answers(path, DISKPING_SPIN_UP);

    free(path);
    return answers ? open(directory, O_PATH | O_DIRECTORY | O_CLOEXEC) : -1;
}

bool diskping_find_silent(enum diskping_timeout timeout, char **path)
{
    const struct diskping *p;

    pthread_mutex_lock(&mutex);
    p = LIST_FIRST(&pings);
    while (p != NULL && (p->asked == NULL || p->waited_ms < timeout)) {
        p = LIST_NEXT(p, link);
    }
    if (p != NULL && path != NULL) {
        *path = mem_strdup(p->asked);
    }
    pthread_mutex_unlock(&mutex);
    return p != NULL;
}

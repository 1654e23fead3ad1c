/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/disk/dirwatch.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>

#include "util/err.h"

size_t dirwatch_limit(void)
{
    FILE *f = fopen("/proc/sys/fs/inotify/max_user_watches", "re");
    char line[32];
    size_t limit = 8192; /* the default before Linux 5.11 */

    if (f != NULL) {
        if (fgets(line, sizeof line, f) != NULL) {
            limit = strtoul(line, NULL, 10);
        }
        (void)fclose(f);
    }
    return limit;
}

#ifdef HAVE_SYS_INOTIFY_H

#include <stddef.h>
#include <stdint.h>
#include <sys/inotify.h>
#include <unistd.h>

enum {
    EVENTS = IN_CREATE | IN_MODIFY | IN_CLOSE_WRITE | IN_MOVED_FROM |
             IN_MOVED_TO | IN_DELETE | IN_ATTRIB | IN_DELETE_SELF |
             IN_MOVE_SELF | IN_EXCL_UNLINK,
};

int dirwatch_open(void)
{
    int notify = inotify_init1(IN_NONBLOCK | IN_CLOEXEC);

    return notify >= 0 ? notify : err_from_errno(errno);
}

/* By the open descriptor: a path could lead elsewhere meanwhile. */
int dirwatch_add(int notify, int directory)
{
    char link[40];

    (void)snprintf(link, sizeof link, "/proc/self/fd/%d", directory);
    return inotify_add_watch(notify, link, EVENTS | IN_ONLYDIR);
}

void dirwatch_add_names(int notify, const char *directory)
{
    (void)inotify_add_watch(notify, directory,
                            IN_CREATE | IN_DELETE | IN_MOVE | IN_ONLYDIR);
}

void dirwatch_remove(int notify, int watch)
{
    (void)inotify_rm_watch(notify, watch);
}

static enum dirwatch_change change_of(uint32_t mask)
{
    static const struct {
        uint32_t mask;
        enum dirwatch_change change;
    } changes[] = {
        {IN_Q_OVERFLOW, DIRWATCH_LOST},
        {IN_UNMOUNT, DIRWATCH_UNMOUNTED},
        {IN_IGNORED, DIRWATCH_ENDED},
        {IN_MODIFY, DIRWATCH_WRITTEN},
        {IN_CREATE, DIRWATCH_CREATED},
        {IN_CLOSE_WRITE | IN_MOVED_TO, DIRWATCH_CLOSED},
        {IN_MOVED_FROM | IN_DELETE, DIRWATCH_GONE},
    };

    for (size_t i = 0; i < sizeof changes / sizeof changes[0]; i++) {
        if ((mask & changes[i].mask) != 0) {
            return changes[i].change;
        }
    }
    return DIRWATCH_TOUCHED;
}

void dirwatch_read(int notify,
                   void (*on_event)(void *arg, const struct dirwatch_event *e),
                   void *arg)
{
    char buffer[16384]
        __attribute__((aligned(__alignof__(struct inotify_event))));
    ssize_t got = read(notify, buffer, sizeof buffer);

    while (got > 0) {
        ssize_t at = 0;

        while (at < got) {
            const struct inotify_event *e = (const void *)(buffer + at);
            struct dirwatch_event out = {.change = change_of(e->mask),
                                         .watch = e->wd,
                                         .name = e->len > 0 ? e->name : NULL,
                                         .is_directory = e->mask & IN_ISDIR};

            at += (ssize_t)(sizeof *e + e->len);
            on_event(arg, &out);
        }
        got = read(notify, buffer, sizeof buffer);
    }
}

#else

int dirwatch_open(void)
{
    return P2P_ENOTSUP;
}

int dirwatch_add(int notify, int directory)
{
    (void)notify, (void)directory;
    errno = ENOSYS;
    return -1;
}

void dirwatch_add_names(int notify, const char *directory)
{
    (void)notify, (void)directory;
}

void dirwatch_remove(int notify, int watch)
{
    (void)notify, (void)watch;
}

void dirwatch_read(int notify,
                   void (*on_event)(void *arg, const struct dirwatch_event *e),
                   void *arg)
{
    (void)notify, (void)on_event, (void)arg;
}

#endif

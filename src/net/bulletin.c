/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "net/bulletin.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include "net/listener.h"
#include "net/loop.h"
#include "net/readable.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/mem.h"

#define BULLETIN_NAME "bulletin"

enum { BULLETIN_PAUSE_MS = 1000 };

struct bulletin {
    int fd;
    char *path;
    struct readable *callers;
    struct timer *pause; /* without descriptors the loop would spin */
    int readers[BULLETIN_READERS];
    size_t count;
    char *text; /* NULL before the first */
};

/* By way of a descriptor, since the path of a socket has only 107 bytes. */
static int open_socket(const char *dir, bool listens)
{
    struct sockaddr_un at = {.sun_family = AF_UNIX};
    int place = open(dir, O_PATH | O_DIRECTORY | O_CLOEXEC);
    int fd;
    bool is_open;

    snprintf(at.sun_path, sizeof at.sun_path, "/proc/self/fd/%d/" BULLETIN_NAME,
             place);
    if (listens) {
        fd = listener_bind_local(&at, SOCK_SEQPACKET);
        is_open = fd >= 0;
    } else {
        fd = socket(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
        is_open =
            fd >= 0 && connect(fd, (struct sockaddr *)&at, sizeof at) == 0;
    }
    fd_close(place);
    if (!is_open) {
        fd_close(fd);
        return listens ? err_from_errno(errno) : P2P_ECONNECT;
    }
    return fd;
}

static void show(const struct bulletin *b, int fd)
{
    if (b->text != NULL) {
        send(fd, b->text, strlen(b->text), MSG_DONTWAIT | MSG_NOSIGNAL);
    }
}

static void forget_who_left(struct bulletin *b)
{
    for (size_t i = b->count; i-- > 0;) {
        if (poll(&(struct pollfd){.fd = b->readers[i]}, 1, 0) > 0) {
            close(b->readers[i]);
            b->readers[i] = b->readers[--b->count];
        }
    }
}

static void on_caller(void *arg)
{
    struct bulletin *b = arg;
    int fd;

    forget_who_left(b);
    fd = accept4(b->fd, NULL, NULL, SOCK_CLOEXEC);
    if (fd < 0) {
        readable_set(b->callers, false);
        timer_start(b->pause, BULLETIN_PAUSE_MS);
        return;
    }
    show(b, fd);
    if (b->count < BULLETIN_READERS) {
        b->readers[b->count++] = fd;
    } else {
        close(fd);
    }
}

static void on_rested(void *arg)
{
    struct bulletin *b = arg;

    readable_set(b->callers, true);
}

int bulletin_new(struct loop *l, const char *dir, struct bulletin **out)
{
    struct bulletin *b = mem_calloc(1, sizeof *b);
    int rv;

    b->pause = timer_new(l, on_rested, b);
    b->path = mem_printf("%s/" BULLETIN_NAME, dir);
    b->fd = open_socket(dir, true);
    rv = b->fd < 0 ? b->fd : readable_new(l, b->fd, on_caller, b, &b->callers);
    if (rv < 0) {
        bulletin_free(b);
        return rv;
    }
    *out = b;
    return 0;
}

void bulletin_free(struct bulletin *b)
{
    if (b == NULL) {
        return;
    }
    readable_free(b->callers);
    timer_free(b->pause);
    /* A socket is in the way of who copies the directory. */
    listener_unlink_local(b->path);
    free(b->path);
    fd_close(b->fd);
    while (b->count > 0) {
        close(b->readers[--b->count]);
    }
    free(b->text);
    free(b);
}

void bulletin_post(struct bulletin *b, const char *text)
{
    mem_set_string(&b->text, text);
    for (size_t i = 0; i < b->count; i++) {
        show(b, b->readers[i]);
    }
}

int bulletin_open(const char *dir)
{
    return open_socket(dir, false);
}

bool bulletin_exists(const char *dir)
{
    return fd_exists_in(dir, BULLETIN_NAME);
}

int bulletin_read(int fd, int ms, char out[BULLETIN_MAX])
{
    ssize_t size;

    poll(&(struct pollfd){.fd = fd, .events = POLLIN}, 1, ms);
    size = recv(fd, out, BULLETIN_MAX - 1, 0);
    if (size <= 0) {
        return size < 0 && errno == EAGAIN ? P2P_EAGAIN : P2P_ECLOSED;
    }
    out[size] = '\0';
    return 0;
}

pid_t bulletin_author(int fd)
{
    struct ucred who;
    socklen_t size = sizeof who;

    return getsockopt(fd, SOL_SOCKET, SO_PEERCRED, &who, &size) == 0 ? who.pid
                                                                     : 0;
}

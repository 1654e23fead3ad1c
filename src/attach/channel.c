/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "attach/channel.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>

#include "msgq/tape.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/mem.h"

enum { CHANNEL_READ = 64 * 1024 /* bytes at once */ };

/* On Linux the file gets the mode that the socket had before. */
static bool bind_private(int fd, int dir, const struct sockaddr_un *address)
{
    unlinkat(dir, CHANNEL_SOCKET, 0);
    return fchmod(fd, 0600) == 0 &&
           bind(fd, (const struct sockaddr *)address, sizeof *address) == 0 &&
           listen(fd, SOMAXCONN) == 0;
}

/* An address has 107 bytes at most; a longer path is named by a descriptor. */
static int open_socket(const char *state_dir, bool listens)
{
    struct sockaddr_un address = {.sun_family = AF_UNIX};
    int dir = open(state_dir, O_PATH | O_DIRECTORY | O_CLOEXEC);
    int fd;

    if (dir < 0) {
        return err_from_errno(errno);
    }
    if (snprintf(address.sun_path, sizeof address.sun_path,
                 "%s/" CHANNEL_SOCKET,
                 state_dir) >= (int)sizeof address.sun_path) {
        snprintf(address.sun_path, sizeof address.sun_path,
                 "/proc/self/fd/%d/" CHANNEL_SOCKET, dir);
    }
    fd = socket(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
    if (fd < 0 || (listens ? !bind_private(fd, dir, &address)
                           : connect(fd, (struct sockaddr *)&address,
                                     sizeof address) != 0)) {
        fd_close(fd);
        fd = err_from_errno(errno);
    }
    close(dir);
    return fd;
}

int channel_listen(const char *state_dir)
{
    return open_socket(state_dir, true);
}

void channel_unlisten(const char *state_dir, int listener)
{
    char *path = mem_printf("%s/" CHANNEL_SOCKET, state_dir);

    unlink(path);
    close(listener);
    free(path);
}

/* Both sides check: passwords go one way, and all rights come back. */
static int adopt(struct channel *c, int fd, size_t max)
{
    struct ucred peer;
    socklen_t size = sizeof peer;

    if (getsockopt(fd, SOL_SOCKET, SO_PEERCRED, &peer, &size) != 0 ||
        peer.uid != geteuid()) {
        close(fd);
        return P2P_EACCES;
    }
    *c = (struct channel){.fd = fd, .pid = peer.pid};
    buf_init(&c->in, max + CHANNEL_READ);
    buf_init(&c->out, (size_t)2 * TAPE_MESSAGE_MAX);
    return 0;
}

int channel_accept(struct channel *c, int listener)
{
    int fd = accept4(listener, NULL, NULL, SOCK_NONBLOCK | SOCK_CLOEXEC);

    return fd < 0 ? err_from_errno(errno) : adopt(c, fd, CHANNEL_COMMAND_MAX);
}

int channel_connect(struct channel *c, const char *state_dir)
{
    int fd = open_socket(state_dir, false);

    return fd < 0 ? fd : adopt(c, fd, TAPE_MESSAGE_MAX);
}

/* Neither a password stays in memory nor the room of one long list. */
static void consume(struct buf *b, size_t size)
{
    mem_wipe(buf_head(b), size);
    buf_consume(b, size);
    if (buf_length(b) == 0) {
        buf_close(b);
    }
}

void channel_close(struct channel *c)
{
    consume(&c->in, buf_length(&c->in));
    consume(&c->out, buf_length(&c->out));
    close(c->fd);
}

void channel_send(struct channel *c, char *text)
{
    if (text == NULL || buf_append(&c->out, text, strlen(text) + 1) < 0) {
        shutdown(c->fd, SHUT_RDWR); /* nobody shall wait for it */
    }
    mem_free_secret(text);
}

bool channel_flush(struct channel *c)
{
    while (buf_length(&c->out) > 0) {
        ssize_t sent =
            send(c->fd, buf_head(&c->out), buf_length(&c->out), MSG_NOSIGNAL);

        if (sent < 0 && errno == EAGAIN) {
            return false;
        }
        consume(&c->out, sent < 0 ? buf_length(&c->out) : (size_t)sent);
    }
    return true;
}

int channel_receive(struct channel *c, char **text)
{
    while (memchr(buf_head(&c->in) + c->scanned, '\0',
                  buf_length(&c->in) - c->scanned) == NULL) {
        uint8_t *room = buf_reserve(&c->in, CHANNEL_READ);
        ssize_t got;

        c->scanned = buf_length(&c->in);
        if (room == NULL) {
            return P2P_ETOOBIG;
        }
        got = read(c->fd, room, CHANNEL_READ);
        if (got <= 0) {
            return got < 0 && errno == EAGAIN ? P2P_EAGAIN : P2P_ECLOSED;
        }
        buf_commit(&c->in, (size_t)got);
    }
    *text = mem_strdup((const char *)buf_head(&c->in));
    consume(&c->in, strlen(*text) + 1);
    c->scanned = 0;
    return 0;
}

/* SPDX-License-Identifier: MIT */
/* channel: a connection through the socket in a profile, between two processes
 * of one user. It carries texts, each with its NUL. Nothing blocks.
 */
#ifndef P2P_ATTACH_CHANNEL_H
#define P2P_ATTACH_CHANNEL_H

#include <stdbool.h>
#include <sys/types.h>

#include "util/buf.h"

#define CHANNEL_SOCKET "socket" /* its name in the profile */

enum { CHANNEL_COMMAND_MAX = 16 * 1024 * 1024 /* bytes; may list a folder */ };

struct channel {
    int fd;
    pid_t pid; /* at the other end; 0: it cannot be seen from here */
    struct buf in, out;
    size_t scanned; /* bytes of `in` that are no NUL */
};

/* Only for who has locked the profile: a socket that is there is stale then.
 * A descriptor or a code. */
int channel_listen(const char *state_dir);
void channel_unlisten(const char *state_dir, int listener);

/* 0, or a code: P2P_EACCES when the other side is another user. */
int channel_accept(struct channel *c, int listener);
int channel_connect(struct channel *c, const char *state_dir);
void channel_close(struct channel *c);

/* Takes `text`. What goes to somebody who has hung up is dropped: what he sent
 * before can still be read. */
void channel_send(struct channel *c, char *text);
bool channel_flush(struct channel *c); /* true: nothing waits any more */

/* The next text, for mem_free_secret(); or P2P_EAGAIN, P2P_ECLOSED,
 * P2P_ETOOBIG. */
int channel_receive(struct channel *c, char **text);

#endif /* P2P_ATTACH_CHANNEL_H */

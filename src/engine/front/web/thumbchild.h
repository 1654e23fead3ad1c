/* SPDX-License-Identifier: MIT */
/* thumbchild: starts and reaps p2p-thumbnail, the sandboxed child process that
 * scales one photo. wire/thumbmsg.h describes its input and output. */
#ifndef P2P_ENGINE_THUMBCHILD_H
#define P2P_ENGINE_THUMBCHILD_H

#include <stdbool.h>
#include <sys/types.h>

struct thumbchild {
    pid_t pid;
    int input, output; /* our ends of its pipes; non-blocking */
};

/* Whether the child can enter its sandbox on this system. The first call starts
 * a child to find out, and blocks for some milliseconds. Any thread. */
bool thumbchild_works(void);

/* Start a child whose argument is `word`, such as THUMBMSG_TILE. Returns 0, or
 * a negative error code. */
int thumbchild_start(struct thumbchild *c, const char *word);

/* Kill the child if it still runs, and wait for it. Returns 0 if it succeeded,
 * P2P_EINVAL if the picture is at fault (rejected, crashed the decoder or took
 * too much CPU time), else P2P_EIO. The caller closes the pipes. */
int thumbchild_end(pid_t pid);

#endif /* P2P_ENGINE_THUMBCHILD_H */

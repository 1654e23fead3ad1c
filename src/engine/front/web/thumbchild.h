/* SPDX-License-Identifier: MIT */
/* thumbchild: starts and ends p2p-thumbnail (wire/thumbmsg.h). */
#ifndef P2P_ENGINE_THUMBCHILD_H
#define P2P_ENGINE_THUMBCHILD_H

#include <stdbool.h>
#include <sys/types.h>

struct thumbchild {
    pid_t pid;
    int input, output; /* our ends of its pipes, which do not block */
};

/* Has this system the sandbox? The first call tries it, which takes some
 * milliseconds. Any thread. */
bool thumbchild_works(void);

int thumbchild_start(struct thumbchild *c, const char *word); /* 0 or a code */

/* Kill it, unless it has ended, and wait. 0 if it did its work, P2P_EINVAL if
 * the picture is at fault, else P2P_EIO. The pipes are the caller's. */
int thumbchild_end(pid_t pid);

#endif /* P2P_ENGINE_THUMBCHILD_H */

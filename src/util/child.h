/* SPDX-License-Identifier: MIT */
/* child: another program, started from any thread. It has a session of its own,
 * so that no key of the terminal ends it, and no signal is blocked or ignored.
 */
#ifndef P2P_UTIL_CHILD_H
#define P2P_UTIL_CHILD_H

#include <pthread.h>
#include <stdbool.h>
#include <stddef.h>
#include <sys/types.h>

#define CHILD_SELF "/proc/self/exe"

enum { CHILD_SAID_MAX = 400 /* bytes that are kept of its output */ };

struct child {
    pid_t pid; /* 0: there is none */
    int fd;    /* its input and both outputs; each write is one message */
    char said[CHILD_SAID_MAX];
};

/* A `program` without a slash is looked for in PATH. 0 or a code. */
int child_start(struct child *c, const char *program, const char *const *argv);

/* The same for argv[0], whose output is discarded. The caller reaps it. */
int child_start_with_input(pid_t *pid, const char *const *argv,
                           const char *input);

/* The same for a user's program, with `fds` as its standard descriptors and no
 * password in its environment. `variables` are NAME=VALUE up to a NULL, or
 * NULL, and override those of this process. 0 or an errno. */
int child_spawn(pid_t *pid, const char *program, const char *const *argv,
                char *const *variables, const int fds[3]);

/* Add to `said` what it wrote. P2P_ECLOSED when it has ended, else 0. */
int child_read(struct child *c);

/* Copy a line of a child's log into our trace, without its time and level. */
void child_trace(const char *module, const char *line, size_t length);

/* Wait for its end, and kill it after `ms`. Returns its exit status, or
 * P2P_ETIMEDOUT when it did not end by itself. */
int child_end(struct child *c, int ms);

/* Whether child_start() would find an executable file for `program`. */
bool child_is_executable(const char *program);

/* The path of `name` in the directory of this program, or `name` itself when it
 * is not there; free() it. */
char *child_beside(const char *name);

/* pthread_create() with all signals blocked in the new thread: they are for the
 * thread that watches them. */
int child_thread(pthread_t *thread, void *(*run)(void *), void *arg);

#endif /* P2P_UTIL_CHILD_H */

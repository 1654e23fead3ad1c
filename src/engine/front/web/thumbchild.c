/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/web/thumbchild.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <spawn.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <sys/wait.h>
#include <unistd.h>

#include "util/child.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/mem.h"
#include "wire/thumbmsg.h"

enum { PROBE_MS = 10000 };

bool thumbchild_works(void)
{
    static const char *const argv[] = {THUMBMSG_PROGRAM, THUMBMSG_PROBE, NULL};
    static atomic_int status = -1;
    struct child c;

    if (atomic_load(&status) == -1 && child_start(&c, CHILD_SELF, argv) == 0) {
        atomic_store(&status, child_end(&c, PROBE_MS) == THUMBMSG_DONE);
    }
    return atomic_load(&status) == 1;
}

/* The rest of the environment may hold a password. */
static char *library_path(void)
{
    const char *path = getenv("LD_LIBRARY_PATH");

    return path != NULL ? mem_printf("LD_LIBRARY_PATH=%s", path) : NULL;
}

/* It stays in our session, outside of which its nice value would not count. */
static int spawn(pid_t *pid, const char *word, int input, int output)
{
    char program[] = THUMBMSG_PROGRAM;
    char *const argv[] = {program, mem_strdup(word), NULL};
    char *const environment[] = {library_path(), NULL};
    posix_spawn_file_actions_t files;
    posix_spawnattr_t how;
    sigset_t none;
    int number;

    posix_spawn_file_actions_init(&files);
    posix_spawn_file_actions_adddup2(&files, input, STDIN_FILENO);
    posix_spawn_file_actions_adddup2(&files, output, STDOUT_FILENO);
    posix_spawnattr_init(&how);
    sigemptyset(&none);
    posix_spawnattr_setsigmask(&how, &none);
    posix_spawnattr_setflags(&how,
                             POSIX_SPAWN_SETPGROUP | POSIX_SPAWN_SETSIGMASK);
    number = posix_spawn(pid, CHILD_SELF, &files, &how, argv, environment);
    posix_spawnattr_destroy(&how);
    posix_spawn_file_actions_destroy(&files);
    free(argv[1]);
    free(environment[0]);
    return number == 0 ? 0 : err_from_errno(number);
}

int thumbchild_start(struct thumbchild *c, const char *word)
{
    int in[2] = {-1, -1}, out[2] = {-1, -1};
    pid_t pid = 0;
    int rv = pipe2(in, O_CLOEXEC) == 0 && pipe2(out, O_CLOEXEC) == 0 &&
                     fd_set_nonblocking(in[1]) == 0 &&
                     fd_set_nonblocking(out[0]) == 0
                 ? spawn(&pid, word, in[0], out[1])
                 : err_from_errno(errno);

    fd_close(in[0]);
    fd_close(out[1]);
    if (rv < 0) {
        fd_close(in[1]);
        fd_close(out[0]);
        return rv;
    }
    *c = (struct thumbchild){pid, in[1], out[0]};
    return 0;
}

int thumbchild_end(pid_t pid)
{
    int status;

    (void)kill(pid, SIGKILL);
    while (waitpid(pid, &status, 0) < 0) {
        if (errno != EINTR) {
            return P2P_EIO;
        }
    }
    if (WIFSIGNALED(status)) {
        return WTERMSIG(status) == SIGXCPU || WTERMSIG(status) == SIGSEGV
                   ? P2P_EINVAL
                   : P2P_EIO;
    }
    return WEXITSTATUS(status) == THUMBMSG_DONE          ? 0
           : WEXITSTATUS(status) == THUMBMSG_BAD_PICTURE ? P2P_EINVAL
                                                         : P2P_EIO;
}

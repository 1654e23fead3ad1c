/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "util/child.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <poll.h>
#include <signal.h>
#include <spawn.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>
#include <stdio.h>

#include "util/clock.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/mem.h"
#include "util/log.h"

/* 0 or an errno. */
static int spawn(pid_t *pid, const char *program, const char *const *argv,
                 char *const *envp, const int fds[3])
{
    union {
        const char *const *given;
        char *const *wanted; /* for old programs' sake; nothing is changed */
    } words = {argv};
    posix_spawn_file_actions_t files;
    posix_spawnattr_t how;
    sigset_t set;
    int number;

    posix_spawn_file_actions_init(&files);
    for (int i = STDIN_FILENO; i <= STDERR_FILENO; i++) {
        posix_spawn_file_actions_adddup2(&files, fds[i], i);
    }
    posix_spawnattr_init(&how);
    sigemptyset(&set);
    posix_spawnattr_setsigmask(&how, &set);
    sigfillset(&set);
    posix_spawnattr_setsigdefault(&how, &set);
    posix_spawnattr_setflags(&how, POSIX_SPAWN_SETSID | POSIX_SPAWN_SETSIGMASK |
                                       POSIX_SPAWN_SETSIGDEF);
    number = posix_spawnp(pid, program, &files, &how, words.wanted, envp);
    posix_spawnattr_destroy(&how);
    posix_spawn_file_actions_destroy(&files);
    return number;
}

static int spawn_plain(pid_t *pid, const char *program, const char *const *argv,
                       int input, int output)
{
    const int number =
        spawn(pid, program, argv, environ, (int[]){input, output, output});

    return number == 0 ? 0 : err_from_errno(number);
}

int child_start(struct child *c, const char *program, const char *const *argv)
{
    int pair[2];
    int rv;

    memset(c, 0, sizeof *c);
    if (socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, pair) != 0) {
        return err_from_errno(errno);
    }
    rv = spawn_plain(&c->pid, program, argv, pair[1], pair[1]);
    close(pair[1]);
    if (rv < 0) {
        close(pair[0]);
        c->pid = 0;
        return rv;
    }
    c->fd = pair[0];
    return 0;
}

int child_start_with_input(pid_t *pid, const char *const *argv,
                           const char *input)
{
    const int in = memfd_create("input", MFD_CLOEXEC);
    const int out = in >= 0 ? open("/dev/null", O_WRONLY | O_CLOEXEC) : -1;
    int rv = out >= 0 ? fd_pwrite_all(in, input, strlen(input), 0)
                      : err_from_errno(errno);

    rv = rv < 0 ? rv : spawn_plain(pid, argv[0], argv, in, out);
    fd_close(out);
    fd_close(in);
    return rv;
}

int child_spawn(pid_t *pid, const char *program, const char *const *argv,
                char *const *variables, const int fds[3])
{
    /* P2PTUI_PASSWORD is removed when the options are read. */
    static const char secret[] = "P2PTUI_NEW_PASSWORD=";
    char *const *const lists[] = {environ, variables};
    char **all = mem_calloc(1, sizeof *all);
    size_t count = 0;
    int number;

    for (size_t n = 0; n < 2; n++) {
        for (char *const *v = lists[n]; v != NULL && *v != NULL; v++) {
            size_t i = 0;

            if (strncmp(*v, secret, strlen(secret)) == 0) {
                continue;
            }
            while (i < count &&
                   strncmp(all[i], *v, strcspn(*v, "=") + 1) != 0) {
                i++;
            }
            count += i == count;
            all = mem_resize(all, count + 1, sizeof *all);
            all[i] = *v;
            all[count] = NULL;
        }
    }
    number = spawn(pid, program, argv, all, fds);
    free(all);
    return number;
}

int child_read(struct child *c)
{
    size_t length = strlen(c->said);
    ssize_t got = recv(c->fd, c->said + length, sizeof c->said - length - 1,
                       MSG_DONTWAIT | MSG_TRUNC);

    return got > 0 || (got < 0 && errno == EAGAIN) ? 0 : P2P_ECLOSED;
}

void child_trace(const char *module, const char *line, size_t length)
{
    const char *end = memchr(line, '\n', length);
    char prefix[48];
    const size_t size =
        (size_t)snprintf(prefix, sizeof prefix, "Z debug %.32s: ", module);
    const char *found;

    end = end != NULL ? end : line + length;
    found = memmem(line, (size_t)(end - line), prefix, size);
    line = found != NULL ? found + size : line;
    log_trace(module, "%.*s", (int)(end - line), line);
}

int child_end(struct child *c, int ms)
{
    struct pollfd p = {.fd = c->fd, .events = POLLIN};
    int64_t end = clock_now_ms() + ms;
    int status = 0;
    pid_t ended;

    shutdown(c->fd, SHUT_WR);
    while (child_read(c) == 0) {
        int64_t left = end - clock_now_ms();

        if (left <= 0) {
            kill(c->pid, SIGKILL);
            break;
        }
        poll(&p, 1, (int)left);
    }
    do {
        ended = waitpid(c->pid, &status, 0);
    } while (ended < 0 && errno == EINTR);
    close(c->fd);
    c->pid = 0;
    return WIFEXITED(status) ? WEXITSTATUS(status) : P2P_ETIMEDOUT;
}

static bool is_executable_file(const char *path)
{
    struct stat status;

    return stat(path, &status) == 0 && S_ISREG(status.st_mode) &&
           access(path, X_OK) == 0;
}

bool child_is_executable(const char *program)
{
    const char *set = getenv("PATH");
    char *all, *rest;
    bool is_found = false;

    if (strchr(program, '/') != NULL) {
        return is_executable_file(program);
    }
    rest = all = mem_strdup(set != NULL ? set : "/bin:/usr/bin");
    while (rest != NULL && !is_found) {
        const char *directory = strsep(&rest, ":");
        char *path = mem_join(*directory != '\0' ? directory : ".", program);

        is_found = is_executable_file(path);
        free(path);
    }
    free(all);
    return is_found;
}

char *child_beside(const char *name)
{
    char self[PATH_MAX];
    ssize_t length = readlink(CHILD_SELF, self, sizeof self);
    const char *slash = length > 0 ? memrchr(self, '/', (size_t)length) : NULL;
    char *path;

    if (slash == NULL) {
        return mem_strdup(name);
    }
    path = mem_printf("%.*s/%s", (int)(slash - self), self, name);
    if (access(path, X_OK) != 0) {
        mem_set_string(&path, name);
    }
    return path;
}

int child_thread(pthread_t *thread, void *(*run)(void *), void *arg)
{
    sigset_t all, before;
    int rv;

    sigfillset(&all);
    pthread_sigmask(SIG_SETMASK, &all, &before);
    rv = pthread_create(thread, NULL, run, arg);
    pthread_sigmask(SIG_SETMASK, &before, NULL);
    return rv;
}

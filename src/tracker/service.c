/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/service.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/un.h>
#include <termios.h>
#include <unistd.h>

#include "net/bulletin.h"
#include "net/portmap.h"
#include "util/conf.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/text.h"
#include "util/userunit.h"

#define UNIT                                                               \
    .name = "p2p-tracker", .description = "Tracker of your p2ptui groups", \
    .service = "Type=notify\nRestart=on-failure\nKillMode=mixed\n",        \
    .now = true, .forbids_setuid = true

static const struct userunit unit = {UNIT};
/* A confined tracker must not be able to rewrite its own unit. */
static const struct userunit confined_unit = {UNIT, .is_outside = true};

enum { SERVICE_WAIT_MS = 30000 };

static int starter = -1; /* the pipe on which it waits */

/* Starts and stops on the same data take turns. Close the result. */
static int wait_for_turn(const char *data_dir)
{
    int fd = open(data_dir, O_RDONLY | O_DIRECTORY | O_CLOEXEC);

    if (fd >= 0) {
        flock(fd, LOCK_EX);
    }
    return fd;
}

static void redirect(int to, const char *path, int flags)
{
    int fd = open(path, flags, 0600);

    if (fd < 0) {
        fd = open("/dev/null", O_RDWR);
    }
    if (fd >= 0 && fd != to) {
        dup2(fd, to);
        close(fd);
    }
}

bool service_is_in_foreground(void)
{
    return isatty(STDOUT_FILENO) && tcgetpgrp(STDIN_FILENO) == getpgrp();
}

bool service_is_started_by_hand(void)
{
    const pid_t session = getsid(0);

    return service_is_in_foreground() ||
           (getpgrp() == getpid() && session != getpid() &&
            tcgetsid(STDIN_FILENO) == session &&
            tcgetsid(STDOUT_FILENO) == session);
}

bool service_has_lost_terminal(void)
{
    return tcgetpgrp(STDIN_FILENO) < 0;
}

void service_leave_terminal(const char *data_dir)
{
    setsid();
    if (chdir(data_dir) != 0) {
        _exit(EXIT_FAILURE);
    }
    unsetenv("NOTIFY_SOCKET");
    rename("log", "log.old");
    redirect(STDIN_FILENO, "/dev/null", O_RDONLY);
    redirect(STDOUT_FILENO, "log", O_WRONLY | O_CREAT | O_APPEND);
    dup2(STDOUT_FILENO, STDERR_FILENO);
}

static int detach(const char *data_dir, struct err *e)
{
    int ends[2];
    pid_t pid;

    if (pipe2(ends, O_CLOEXEC) != 0) {
        return err_set_errno(e, errno, "pipe");
    }
    pid = fork();
    if (pid == 0) {
        close(ends[0]);
        starter = ends[1];
        service_leave_terminal(data_dir);
        return SERVICE_IS_ME;
    }
    fd_close(ends[1]);
    if (pid < 0) {
        err_set_errno(e, errno, "fork");
    } else if (read(ends[0], e, sizeof *e) != (ssize_t)sizeof *e) {
        err_set(e, P2P_EIO, _("it ended at once; see %s/log"), data_dir);
    }
    close(ends[0]);
    return e->code;
}

int service_start(const char *data_dir, const char *const *argv,
                  bool is_confined, struct err *e)
{
    int turn, running;
    int rv = 0;

#ifdef SYS_close_range /* somebody may wait for the end of what we inherited \
                        */
    syscall(SYS_close_range, STDERR_FILENO + 1, ~0U, 0);
#endif
    turn = wait_for_turn(data_dir);
    if (is_confined) {
        userunit_remove(&unit, data_dir); /* as releases before 0.5 made it */
    }
    running = bulletin_open(data_dir);
    if (running < 0 &&
        !userunit_add(is_confined ? &confined_unit : &unit, data_dir, argv)) {
        rv = detach(data_dir, e);
    }
    fd_close(running);
    fd_close(turn);
    return rv;
}

void service_report(const struct err *e)
{
    static const struct err fine;

    if (starter >= 0) {
        fd_write_all(starter, e != NULL ? e : &fine, sizeof fine);
        close(starter);
        starter = -1;
    }
}

void service_notify(const char *text)
{
    const char *path = getenv("NOTIFY_SOCKET");
    struct sockaddr_un to = {.sun_family = AF_UNIX};
    size_t length;
    int fd;

    if (path == NULL || (path[0] != '/' && path[0] != '@')) {
        return;
    }
    length = strlen(path);
    if (length >= sizeof(to.sun_path)) {
        return;
    }
    memcpy(to.sun_path, path, length);
    if (path[0] == '@') {
        to.sun_path[0] = '\0'; /* an abstract socket */
    }
    fd = socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0);
    if (fd >= 0) {
        sendto(fd, text, strlen(text), MSG_NOSIGNAL, (struct sockaddr *)&to,
               (socklen_t)(offsetof(struct sockaddr_un, sun_path) + length));
        close(fd);
    }
}

static int end_author(int fd, struct err *e)
{
    char text[BULLETIN_MAX];
    pid_t pid = bulletin_author(fd);
    int rv =
        pid > 0 && (kill(pid, SIGTERM) == 0 || errno == ESRCH) ? 0 : P2P_EACCES;

    while (rv == 0) {
        rv = bulletin_read(fd, SERVICE_WAIT_MS, text);
    }
    return rv == P2P_ECLOSED
               ? 0
               : err_set(e, P2P_EBUSY, _("process %ld does not end"),
                         (long)pid);
}

int service_stop(const char *data_dir, struct err *e)
{
    int turn = wait_for_turn(data_dir);
    int fd, rv;

    userunit_remove(&unit, data_dir);
    userunit_remove(&confined_unit, data_dir);
    fd = bulletin_open(data_dir);
    rv = fd < 0 ? 0 : end_author(fd, e);
    fd_close(fd);
    fd_close(turn);
    return rv;
}

int service_print_line(const char *data_dir, FILE *out, struct err *e)
{
    char text[BULLETIN_MAX];
    int fd = bulletin_open(data_dir);
    struct conf *c = NULL;
    bool is_known = false;

    while (fd >= 0 && !is_known &&
           bulletin_read(fd, SERVICE_WAIT_MS, text) == 0 &&
           conf_parse(data_dir, text, &c, NULL) == 0) {
        is_known =
            conf_get(c, "line") != NULL &&
            !text_equal(conf_get(c, "dht"), "trying") &&
            !text_equal(conf_get(c, "router"), portmap_word(PORTMAP_ASKING));
        if (is_known) {
            fprintf(out, "%s\n", conf_get(c, "line"));
        }
        conf_free(c);
    }
    fd_close(fd);
    return is_known
               ? 0
               : err_set(e, P2P_ECONNECT,
                         _("no tracker runs on %s; start it, then try again"),
                         data_dir);
}

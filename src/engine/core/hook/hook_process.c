/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/core/hook/hook_process.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <poll.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include "net/loop.h"
#include "net/readable.h"
#include "util/child.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/log.h"
#include "util/mem.h"
#include "util/text.h"

enum {
    LOGGED_LINES = 40, /* of a run; its last line is logged too */
    LINE_BYTES = 300,
    PIPE_BYTES = 65536,
};

static const char helper_name[] = "p2ptui-stderr";

struct hook_process {
    struct hook_setup setup;
    pid_t pid;
    int errors; /* reads its standard error */
    int link;   /* receives its wait status; closing it wakes the helper */
    struct readable *on_errors, *on_link;
    struct timer *limit;
    bool is_killed;
    char line[LINE_BYTES];
    size_t length, lines;
    char *last_line; /* safe text, or NULL */
};

/* A program, or what it has started, may outlive its run and the engine. With
 * no reader its next message would raise SIGPIPE. So a helper process holds the
 * pipe, and discards what comes once the engine has let go. */
void hook_process_take_over(int argc, char **argv)
{
    struct pollfd errors = {.fd = STDIN_FILENO, .events = POLLIN};
    char discarded[PIPE_BUF];

    if (argc == 1 && strcmp(argv[0], helper_name) == 0) {
        (void)poll(&(struct pollfd){.fd = STDOUT_FILENO}, 1, -1);
        while (poll(&errors, 1, -1) > 0 &&
               read(errors.fd, discarded, sizeof discarded) != 0) {
        }
        _exit(0);
    }
}

/* A thread waits for both processes, since Linux before 5.3 has no descriptor
 * that tells of their end. */
struct waiter {
    pid_t program, helper; /* the helper is 0 if it could not start */
    int link;
};

static void *wait_for_both(void *waiter)
{
    struct waiter *w = waiter;
    int status = 0;

    (void)waitpid(w->program, &status, 0);
    (void)send(w->link, &status, sizeof status, MSG_NOSIGNAL);
    fd_close(w->link);
    if (w->helper != 0) {
        (void)waitpid(w->helper, NULL, 0);
    }
    free(w);
    return NULL;
}

static void end_line(struct hook_process *p)
{
    if (p->length > 0) {
        free(p->last_line);
        p->last_line = text_safe(p->line, p->length);
        p->length = 0;
        if (++p->lines <= LOGGED_LINES) {
            log_warn(p->setup.setting, "%s", p->last_line);
        }
    }
}

static void read_errors(void *process)
{
    struct hook_process *p = process;
    char bytes[PIPE_BYTES];
    const ssize_t got = read(p->errors, bytes, sizeof bytes);

    for (ssize_t i = 0; i < got; i++) {
        if (bytes[i] == '\n' || bytes[i] == '\r') {
            end_line(p);
        } else if (p->length < sizeof p->line) {
            p->line[p->length++] = bytes[i];
        }
    }
    readable_set(p->on_errors, got != 0);
}

/* free() */
static char *describe_failure(const struct hook_process *p, int status)
{
    char *how =
        WIFEXITED(status)
            ? mem_printf(_("it ended with status %d"), WEXITSTATUS(status))
        : p->is_killed ? mem_printf(_("it was killed; it may take %d seconds"),
                                    p->setup.limit_s)
                       : mem_strdup(strsignal(WTERMSIG(status)));
    char *text = p->last_line != NULL ? mem_printf("%s (%s)", how, p->last_line)
                                      : mem_strdup(how);

    free(how);
    return text;
}

static void on_exit_status(void *process)
{
    struct hook_process *p = process;
    const struct hook_setup setup = p->setup;
    char *failure;
    int status;

    if (recv(p->link, &status, sizeof status, 0) != sizeof status) {
        return;
    }
    read_errors(p);
    end_line(p);
    if (p->lines > LOGGED_LINES) {
        log_warn(setup.setting, "line %zu, the last: %s", p->lines,
                 p->last_line);
    }
    failure = status != 0 ? describe_failure(p, status) : NULL;
    hook_process_free(p);
    setup.on_end(setup.arg, failure);
    free(failure);
}

static void on_limit(void *process)
{
    struct hook_process *p = process;

    p->is_killed = true;
    (void)kill(-p->pid, SIGKILL);
}

static int start_program(const struct hook_setup *s, int errors, pid_t *pid,
                         struct err *e)
{
    const int input = memfd_create("input", MFD_CLOEXEC);
    const int null = input >= 0 ? open("/dev/null", O_WRONLY | O_CLOEXEC) : -1;
    int number = null < 0 ? errno : 0;

    if (number == 0) {
        number = fd_pwrite_all(input, s->input, strlen(s->input), 0) < 0
                     ? errno
                     : child_spawn(pid, s->argv[0], s->argv, s->variables,
                                   (int[]){input, null, errors});
    }
    fd_close(null);
    fd_close(input);
    if (number == ENOEXEC) {
        return err_set(e, P2P_EINVAL, "%s", _("a script must begin with #!"));
    }
    if (number == ENOENT && child_is_executable(s->argv[0])) {
        return err_set(e, P2P_ENOENT, "%s",
                       _("the interpreter after its #! is missing"));
    }
    return number == 0 ? 0
                       : err_set(e, err_from_errno(number), "%s",
                                 _(err_file_text(err_from_errno(number))));
}

struct hook_process *
hook_process_start(struct loop *l, const struct hook_setup *s, struct err *e)
{
    struct hook_process *p = mem_calloc(1, sizeof *p);
    struct waiter *w = mem_calloc(1, sizeof *w);
    int errors[2] = {-1, -1}, link[2] = {-1, -1};
    pthread_t thread;
    int rv =
        pipe2(errors, O_CLOEXEC) == 0 &&
                socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, link) == 0
            ? readable_new(l, errors[0], read_errors, p, &p->on_errors)
            : err_from_errno(errno);

    p->setup = *s;
    p->errors = errors[0];
    p->link = link[0];
    w->link = link[1];
    rv = rv < 0 ? rv : readable_new(l, p->link, on_exit_status, p, &p->on_link);
    if (rv < 0) {
        err_set(e, rv, "%s", _(err_text(rv)));
    } else if ((rv = start_program(s, errors[1], &w->program, e)) == 0) {
        (void)child_spawn(&w->helper, CHILD_SELF,
                          (const char *[]){helper_name, NULL}, NULL,
                          (int[]){p->errors, w->link, w->link});
    }
    fd_close(errors[1]);
    p->pid = w->program;
    if (rv == 0 && child_thread(&thread, wait_for_both, w) != 0) {
        (void)kill(-p->pid, SIGKILL);
        rv = P2P_EFULL;
        err_set(e, rv, "%s", strerror(EAGAIN));
    }
    if (rv != 0) {
        hook_process_free(p);
        fd_close(w->link);
        free(w);
        return NULL;
    }
    pthread_detach(thread);
    if (s->limit_s > 0) {
        p->limit = timer_new(l, on_limit, p);
        timer_start(p->limit, s->limit_s * INT64_C(1000));
    }
    return p;
}

pid_t hook_process_id(const struct hook_process *p)
{
    return p->pid;
}

void hook_process_free(struct hook_process *p)
{
    if (p != NULL) {
        timer_free(p->limit);
        readable_free(p->on_errors);
        readable_free(p->on_link);
        fd_close(p->errors);
        fd_close(p->link);
        free(p->last_line);
        free(p);
    }
}

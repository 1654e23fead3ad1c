/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "attach/background.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include "util/clock.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/mem.h"

enum {
    BACKGROUND_LOG_MAX = 8 * 1024 * 1024, /* bytes */
    BACKGROUND_TAIL = 4096,
    BACKGROUND_RECENT_S = 60, /* a core dump may come between */
};

static int status_of(pid_t pid, int fd)
{
    int status = 0;
    char ready;

    if (read(fd, &ready, 1) == 1) {
        return 0;
    }
    return waitpid(pid, &status, 0) == pid && WIFEXITED(status)
               ? WEXITSTATUS(status)
               : EXIT_FAILURE;
}

int background_enter(void)
{
    int ends[2];
    pid_t pid;

    /* Somebody may wait for the end of what was inherited, or unmount it. */
#ifdef SYS_close_range
    syscall(SYS_close_range, STDERR_FILENO + 1, ~0U, 0);
#endif
    if (chdir("/") != 0 || pipe2(ends, O_CLOEXEC) != 0) {
        return err_from_errno(errno);
    }
    pid = fork();
    if (pid > 0) {
        close(ends[1]);
        _exit(status_of(pid, ends[0]));
    }
    fd_close(ends[0]);
    if (pid < 0) {
        fd_close(ends[1]);
        return err_from_errno(errno);
    }
    setsid();
    prctl(PR_SET_NAME, "p2ptui"); /* not "exe" */
    return ends[1];
}

void background_trim_log(const char *state_dir)
{
    char *path = mem_printf("%s/log", state_dir);
    struct stat st;

    if (stat(path, &st) == 0 && st.st_size > BACKGROUND_LOG_MAX) {
        fd_close(open(path, O_WRONLY | O_TRUNC | O_CLOEXEC));
    }
    free(path);
}

char *background_find_exhaustion(const char *state_dir)
{
    char *path = mem_printf("%s/log", state_dir), tail[BACKGROUND_TAIL + 1];
    int fd = open(path, O_RDONLY | O_CLOEXEC);
    const char *line;
    struct stat st;
    ssize_t got = 0;

    if (fd >= 0 && fstat(fd, &st) == 0 &&
        clock_wall() - st.st_mtime < BACKGROUND_RECENT_S) {
        got = pread(fd, tail, BACKGROUND_TAIL,
                    st.st_size > BACKGROUND_TAIL ? st.st_size - BACKGROUND_TAIL
                                                 : 0);
    }
    fd_close(fd);
    free(path);
    tail[got > 0 ? got - 1 : 0] = '\0'; /* without the last line's end */
    line = strrchr(tail, '\n');
    line = line != NULL ? line + 1 : tail;
    return strncmp(line, MEM_EXHAUSTED, strlen(MEM_EXHAUSTED)) == 0
               ? mem_strdup(line)
               : NULL;
}

void background_ready(int fd, const char *state_dir)
{
    char *path = mem_printf("%s/log", state_dir);
    int null = open("/dev/null", O_RDWR | O_CLOEXEC);
    int log = open(path, O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600);

    background_trim_log(state_dir);
    dup2(null, STDIN_FILENO);
    dup2(null, STDOUT_FILENO);
    dup2(log >= 0 ? log : null, STDERR_FILENO);
    fd_close(null);
    fd_close(log);
    free(path);
    fd_write_all(fd, "", 1);
    close(fd);
}

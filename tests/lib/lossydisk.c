/* SPDX-License-Identifier: MIT */
/* lossydisk: preloaded into a program, it makes one call that writes or syncs
 * fail. The file $LOSSYDISK holds a struct plan, which a test changes in place,
 * under flock().
 *
 * As in Linux, a failed sync or close drops the file's unsynced data, is
 * reported once, and leaves the data readable. The real file stands for the
 * page cache; $LOSSYDISK.log tells the test which bytes the disk has lost:
 *
 *   new|write|sync|lose INODE OFFSET SIZE       inode 0: all files
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <pthread.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <unistd.h>

struct plan {
    int64_t countdown; /* the call that takes it to 0 fails; -1: each one */
    int64_t error;
    int64_t lasts; /* all later calls fail too */
    int64_t failures;
    char kind[24];  /* only calls whose name contains this are counted */
    char call[24];  /* the one that failed first */
    char area[256]; /* only paths that contain this are counted */
};

enum effect { WRITE, SYNC, OTHER };

static struct plan *plan;
static int plan_fd, log_fd;
static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;

__attribute__((constructor)) static void map_plan(void)
{
    const char *path = getenv("LOSSYDISK");
    char name[PATH_MAX];

    plan_fd = path == NULL ? -1 : open(path, O_RDWR | O_CLOEXEC);
    plan = mmap(NULL, sizeof *plan, PROT_READ | PROT_WRITE, MAP_SHARED, plan_fd,
                0);
    if (plan == MAP_FAILED) {
        abort();
    }
    snprintf(name, sizeof name, "%s.log", path);
    log_fd = open(name, O_WRONLY | O_APPEND | O_CREAT | O_CLOEXEC, 0600);
}

static void note(const char *what, ino_t inode, int64_t at, int64_t size)
{
    char line[128];
    int number = errno;
    int length = snprintf(line, sizeof line, "%s %ju %jd %jd\n", what,
                          (uintmax_t)inode, (intmax_t)at, (intmax_t)size);

    syscall(SYS_write, log_fd, line, length);
    errno = number;
}

static bool is_in_area(int fd, const char *path)
{
    char link[64], target[PATH_MAX] = "";

    snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
    return strstr(path, plan->area) != NULL ||
           (readlink(link, target, sizeof target - 1) > 0 &&
            strstr(target, plan->area) != NULL);
}

/* Count the call, and return its error number or 0. */
static int follow_plan(const char *call, int fd, const char *path)
{
    if (plan->countdown != 0 && strstr(call, plan->kind) != NULL &&
        is_in_area(fd, path) &&
        (plan->countdown < 0 || --plan->countdown == 0)) {
        snprintf(plan->call, sizeof plan->call, "%s", call);
    } else if (!plan->lasts || plan->failures == 0) {
        return 0;
    }
    plan->failures++;
    return (int)plan->error;
}

/* Called under `lock`. The file lock keeps the test out: if it cleared the
 * countdown between its test and its decrement, all later calls would fail. */
static bool fails(const char *call, int fd, const char *path)
{
    const int before = errno;
    int error;

    while (flock(plan_fd, LOCK_EX) < 0 && errno == EINTR) {
    }
    error = follow_plan(call, fd, path);
    flock(plan_fd, LOCK_UN);
    errno = error != 0 ? error : before;
    return error != 0;
}

/* Files and directories, but not the program's own output. */
static bool is_on_disk(int fd, struct stat *status)
{
    return plan != NULL && fd > STDERR_FILENO && fstat(fd, status) == 0 &&
           (S_ISREG(status->st_mode) || S_ISDIR(status->st_mode));
}

static bool path_call_fails(const char *call, int dir, const char *path)
{
    bool result;

    pthread_mutex_lock(&lock);
    result = plan != NULL && fails(call, dir, path);
    pthread_mutex_unlock(&lock);
    return result;
}

/* Declares `real`, the function that `name` hides. */
#define HIDDEN(name)                               \
    static _Thread_local __typeof__(name) *real;   \
    if (real == NULL) {                            \
        *(void **)&real = dlsym(RTLD_NEXT, #name); \
    }

/* `a` is the first path, relative to `dir`. */
#define PATH_CALL(name, dir, parameters, arguments)                  \
    int name parameters                                              \
    {                                                                \
        HIDDEN(name)                                                 \
        return path_call_fails(#name, dir, a) ? -1 : real arguments; \
    }

/* `offset` is evaluated after the call. An empty file may have the inode of a
 * deleted one. */
#define FD_CALL(type, name, parameters, arguments, effect, offset) \
    type name parameters                                           \
    {                                                              \
        struct stat status;                                        \
        type rv;                                                   \
                                                                   \
        HIDDEN(name)                                               \
        if (!is_on_disk(fd, &status)) {                            \
            return real arguments;                                 \
        }                                                          \
        pthread_mutex_lock(&lock);                                 \
        if (fstat(fd, &status) == 0 && status.st_size == 0) {      \
            note("new", status.st_ino, 0, 0);                      \
        }                                                          \
        rv = fails(#name, fd, "") ? -1 : real arguments;           \
        if (rv > 0 && (effect) == WRITE) {                         \
            note("write", status.st_ino, offset, rv);              \
        }                                                          \
        pthread_mutex_unlock(&lock);                               \
        return rv;                                                 \
    }

// clang-format off
PATH_CALL(rename, -1, (const char *a, const char *b), (a, b))
PATH_CALL(renameat, d, (int d, const char *a, int e, const char *b), (d, a, e, b))
PATH_CALL(renameat2, d, (int d, const char *a, int e, const char *b, unsigned f),
          (d, a, e, b, f))
PATH_CALL(mkdir, -1, (const char *a, mode_t m), (a, m))
PATH_CALL(mkdirat, d, (int d, const char *a, mode_t m), (d, a, m))
PATH_CALL(symlinkat, d, (const char *a, int d, const char *b), (a, d, b))
PATH_CALL(utimensat, d, (int d, const char *a, const struct timespec t[2], int f),
          (d, a, t, f))
FD_CALL(ssize_t, write, (int fd, const void *data, size_t size),
        (fd, data, size), WRITE, lseek(fd, 0, SEEK_CUR) - rv)
FD_CALL(ssize_t, pwrite64, (int fd, const void *data, size_t size, off64_t at),
        (fd, data, size, at), WRITE, at)
FD_CALL(ssize_t, pwrite, (int fd, const void *data, size_t size, off_t at),
        (fd, data, size, at), WRITE, at)
FD_CALL(ssize_t, pwritev, (int fd, const struct iovec *v, int n, off_t at),
        (fd, v, n, at), WRITE, at)
FD_CALL(ssize_t, pwritev64, (int fd, const struct iovec *v, int n, off64_t at),
        (fd, v, n, at), WRITE, at)
FD_CALL(ssize_t, copy_file_range,
        (int in, off64_t *from, int fd, off64_t *to, size_t size, unsigned f),
        (in, from, fd, to, size, f), WRITE, *to - rv)
FD_CALL(int, ftruncate, (int fd, off_t size), (fd, size), OTHER, 0)
FD_CALL(int, fallocate, (int fd, int mode, off_t at, off_t size),
        (fd, mode, at, size), OTHER, 0)
FD_CALL(int, ftruncate64, (int fd, off64_t size), (fd, size), OTHER, 0)
FD_CALL(int, fallocate64, (int fd, int mode, off64_t at, off64_t size),
        (fd, mode, at, size), OTHER, 0)
FD_CALL(int, futimens, (int fd, const struct timespec t[2]), (fd, t), OTHER, 0)
FD_CALL(int, fchmod, (int fd, mode_t mode), (fd, mode), OTHER, 0)
// clang-format on

/* The real disk is not waited for. */
static int flush(const char *call, enum effect effect, int fd, ino_t inode)
{
    bool is_lost;

    pthread_mutex_lock(&lock);
    is_lost = fails(call, fd, "");
    if (is_lost || effect == SYNC) {
        note(is_lost ? "lose" : "sync", inode, 0, 0);
    }
    pthread_mutex_unlock(&lock);
    return is_lost ? -1 : 0;
}

int fsync(int fd)
{
    struct stat status;

    return is_on_disk(fd, &status) ? flush("fsync", SYNC, fd, status.st_ino)
                                   : 0;
}

int fdatasync(int fd)
{
    struct stat status;

    return is_on_disk(fd, &status) ? flush("fdatasync", SYNC, fd, status.st_ino)
                                   : 0;
}

int syncfs(int fd)
{
    return flush("syncfs", SYNC, fd, 0);
}

int close(int fd)
{
    struct stat status;
    bool is_written =
        is_on_disk(fd, &status) && (fcntl(fd, F_GETFL) & O_ACCMODE) != O_RDONLY;
    int rv = is_written ? flush("close", OTHER, fd, status.st_ino) : 0;

    HIDDEN(close)
    return real(fd) < 0 ? -1 : rv;
}

/* SPDX-License-Identifier: MIT */
/* killat: preloaded into a program, it ends it by SIGKILL just before its
 * change number $KILLAT to a regular file or a directory, counted over all
 * threads. Or $KILLAT_FILE holds that number as a countdown of 64 bits, which a
 * test sets while the program runs; a second number there, unless 0, makes it
 * SIGSTOP.
 *
 * With $KILLAT_EXDEV no file can be renamed into another directory, as on
 * mergerfs at its worst.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <pthread.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/types.h>

/* Not from the C library's headers, which may rename or inline them. */
ssize_t killat_write(int fd, const void *data, size_t size) __asm__("write");
ssize_t killat_pwrite(int fd, const void *data, size_t size,
                      int64_t offset) __asm__("pwrite64");
int killat_ftruncate(int fd, int64_t size) __asm__("ftruncate64");
int killat_rename(const char *from, const char *to) __asm__("rename");
int killat_unlink(const char *path) __asm__("unlink");
int killat_unlinkat(int dir, const char *path, int flags) __asm__("unlinkat");
int killat_renameat2(int from_dir, const char *from, int to_dir, const char *to,
                     unsigned flags) __asm__("renameat2");
int killat_fsync(int fd) __asm__("fsync");
int killat_fdatasync(int fd) __asm__("fdatasync");

static _Atomic int64_t own_countdown[2];
static _Atomic int64_t *countdown = own_countdown;

__attribute__((constructor)) static void read_plan(void)
{
    const char *number = getenv("KILLAT"), *path = getenv("KILLAT_FILE");

    if (number != NULL) {
        own_countdown[0] = strtol(number, NULL, 10);
    } else if (path != NULL) {
        countdown = mmap(NULL, sizeof own_countdown, PROT_READ | PROT_WRITE,
                         MAP_SHARED, open(path, O_RDWR | O_CLOEXEC), 0);
    }
}

/* The lock keeps other threads from making changes before the signal. */
static void count_change(void)
{
    static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;

    pthread_mutex_lock(&lock);
    if (--*countdown == 0) {
        (void)raise(countdown[1] != 0 ? SIGSTOP : SIGKILL);
    }
    pthread_mutex_unlock(&lock);
}

/* A log on standard error is no data. */
static void count_if_file(int fd)
{
    struct stat status;

    if (fd > 2 && fstat(fd, &status) == 0 && S_ISREG(status.st_mode)) {
        count_change();
    }
}

ssize_t killat_write(int fd, const void *data, size_t size)
{
    ssize_t (*real)(int, const void *, size_t);

    *(void **)&real = dlsym(RTLD_NEXT, "write");
    count_if_file(fd);
    return real(fd, data, size);
}

ssize_t killat_pwrite(int fd, const void *data, size_t size, int64_t offset)
{
    ssize_t (*real)(int, const void *, size_t, int64_t);

    *(void **)&real = dlsym(RTLD_NEXT, "pwrite64");
    count_if_file(fd);
    return real(fd, data, size, offset);
}

int killat_ftruncate(int fd, int64_t size)
{
    int (*real)(int, int64_t);

    *(void **)&real = dlsym(RTLD_NEXT, "ftruncate64");
    count_if_file(fd);
    return real(fd, size);
}

int killat_rename(const char *from, const char *to)
{
    int (*real)(const char *, const char *);

    *(void **)&real = dlsym(RTLD_NEXT, "rename");
    count_change();
    return real(from, to);
}

int killat_unlink(const char *path)
{
    int (*real)(const char *);

    *(void **)&real = dlsym(RTLD_NEXT, "unlink");
    count_change();
    return real(path);
}

int killat_unlinkat(int dir, const char *path, int flags)
{
    int (*real)(int, const char *, int);

    *(void **)&real = dlsym(RTLD_NEXT, "unlinkat");
    count_change();
    return real(dir, path, flags);
}

static bool must_copy(int from_dir, const char *from, int to_dir)
{
    struct stat file, old, new;

    return getenv("KILLAT_EXDEV") != NULL &&
           fstatat(from_dir, from, &file, AT_SYMLINK_NOFOLLOW) == 0 &&
           !S_ISDIR(file.st_mode) && fstat(from_dir, &old) == 0 &&
           fstat(to_dir, &new) == 0 && old.st_ino != new.st_ino;
}

int killat_renameat2(int from_dir, const char *from, int to_dir, const char *to,
                     unsigned flags)
{
    int (*real)(int, const char *, int, const char *, unsigned);

    *(void **)&real = dlsym(RTLD_NEXT, "renameat2");
    if (must_copy(from_dir, from, to_dir)) {
        errno = EXDEV;
        return -1;
    }
    count_change();
    return real(from_dir, from, to_dir, to, flags);
}

static int sync_by(const char *name, int fd)
{
    int (*real)(int);

    *(void **)&real = dlsym(RTLD_NEXT, name);
    count_change();
    return real(fd);
}

int killat_fsync(int fd)
{
    return sync_by("fsync", fd);
}

int killat_fdatasync(int fd)
{
    return sync_by("fdatasync", fd);
}

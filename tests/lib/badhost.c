/* SPDX-License-Identifier: MIT */
/* badhost: preloaded into a program, it gives it a computer whose disk,
 * network and clock go wrong while it runs. The file $BADHOST holds a struct
 * trouble, which a test changes in place.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <time.h>
#include <unistd.h>

struct trouble {
    int64_t is_full;
    int64_t sync_ms;
    int64_t clock_seconds;
    int64_t is_over_quota;
    int64_t write_ms;
    int64_t is_walled; /* no new connection can be made */
    int64_t read_ms;
};

static const struct trouble none;
static const volatile struct trouble *trouble = &none;

/* Declares `real`, the function that `name` hides. */
#define HIDDEN(name)                               \
    static _Thread_local __typeof__(name) *real;   \
    if (real == NULL) {                            \
        *(void **)&real = dlsym(RTLD_NEXT, #name); \
    }

__attribute__((constructor)) static void map_trouble(void)
{
    const char *path = getenv("BADHOST");
    int fd = path == NULL ? -1 : open(path, O_RDONLY);

    trouble = mmap(NULL, sizeof(none), PROT_READ, MAP_SHARED, fd, 0);
    if (trouble == MAP_FAILED) {
        abort();
    }
    close(fd);
}

static void wait_for_disk(int64_t ms)
{
    if (ms > 0) {
        nanosleep(&(struct timespec){ms / 1000, ms % 1000 * 1000000}, NULL);
    }
}

int connect(int fd, __CONST_SOCKADDR_ARG to, socklen_t size)
{
    int type = 0;

    HIDDEN(connect)
    getsockopt(fd, SOL_SOCKET, SO_TYPE, &type, &(socklen_t){sizeof type});
    if (trouble->is_walled && type == SOCK_STREAM) {
        errno = ECONNREFUSED;
        return -1;
    }
    return real(fd, to, size);
}

ssize_t pread64(int fd, void *data, size_t size, off64_t at)
{
    HIDDEN(pread64);
    wait_for_disk(trouble->read_ms);
    return real(fd, data, size, at);
}

ssize_t pread(int fd, void *data, size_t size, off_t at)
{
    return pread64(fd, data, size, at);
}

ssize_t pwrite64(int fd, const void *data, size_t size, off64_t at)
{
    HIDDEN(pwrite64)
    wait_for_disk(trouble->write_ms);
    if (trouble->is_full || trouble->is_over_quota) {
        errno = trouble->is_full ? ENOSPC : EDQUOT;
        return -1;
    }
    return real(fd, data, size, at);
}

ssize_t pwrite(int fd, const void *data, size_t size, off_t at)
{
    return pwrite64(fd, data, size, at);
}

int fsync(int fd)
{
    HIDDEN(fsync)
    wait_for_disk(trouble->sync_ms);
    return real(fd);
}

int fdatasync(int fd)
{
    HIDDEN(fdatasync)
    wait_for_disk(trouble->sync_ms);
    return real(fd);
}

int clock_gettime(clockid_t id, struct timespec *out)
{
    HIDDEN(clock_gettime)
    if (real(id, out) < 0) {
        return -1;
    }
    if (id == CLOCK_REALTIME) {
        out->tv_sec += trouble->clock_seconds;
    }
    return 0;
}

time_t time(time_t *out)
{
    struct timespec now;

    clock_gettime(CLOCK_REALTIME, &now);
    if (out != NULL) {
        *out = now.tv_sec;
    }
    return now.tv_sec;
}

/* SPDX-License-Identifier: MIT */
/* spinning_disk DIRECTORY IMAGE COUNTS
 *
 * Shows IMAGE as DIRECTORY/disk through FUSE, as slow as a hard disk, until
 * DIRECTORY is unmounted. The file COUNTS always holds the milliseconds that
 * the disk has worked, and its seeks. Needs root.
 */
#include "config.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/fuse.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <sys/uio.h>
#include <unistd.h>

enum {
    BYTES_PER_US = 120,
    SEEK_US = 8000,
    SLEEP_LEAST_US = 2000, /* shorter sleeps take too long */
    TRANSFER_MOST = 1 << 20,
    PAGE = 4096,
    DISK_NODE = FUSE_ROOT_ID + 1,
    VALID_S = 9999,
};

static struct {
    int fuse, image, counts;
    uint64_t size, head, seeks;
    double busy_us, owed_us;
} disk;

static void die(const char *what)
{
    perror(what);
    exit(EXIT_FAILURE);
}

static void reply(const struct fuse_in_header *request, int error, void *data,
                  size_t size)
{
    struct fuse_out_header header = {.len = (uint32_t)(sizeof header + size),
                                     .error = -error,
                                     .unique = request->unique};
    const struct iovec parts[] = {{&header, sizeof header}, {data, size}};

    if (writev(disk.fuse, parts, 2) < 0 && errno != ENOENT) {
        die("reply");
    }
}

/* The head passes over a short gap, and seeks over a long one. */
static void spend_time(uint64_t offset, uint32_t size)
{
    const bool is_near =
        offset >= disk.head && offset - disk.head < SEEK_US * BYTES_PER_US;
    const uint64_t passed = size + (is_near ? offset - disk.head : 0);
    const double us = (double)passed / BYTES_PER_US + (is_near ? 0 : SEEK_US);
    char line[64];
    int length;

    disk.head = offset + size;
    disk.seeks += !is_near;
    disk.busy_us += us;
    disk.owed_us += us;
    length = snprintf(line, sizeof line, "%12.0f %12llu\n", disk.busy_us / 1000,
                      (unsigned long long)disk.seeks);
    if (pwrite(disk.counts, line, (size_t)length, 0) < 0) {
        die("counts");
    }
    if (disk.owed_us > SLEEP_LEAST_US) {
        (void)usleep((useconds_t)disk.owed_us);
        disk.owed_us = 0;
    }
}

static void answer_read(const struct fuse_in_header *request)
{
    static char data[TRANSFER_MOST];
    const struct fuse_read_in *in = (const void *)(request + 1);
    const ssize_t size = pread(disk.image, data, in->size, (off_t)in->offset);

    if (size < 0) {
        die("read");
    }
    spend_time(in->offset, in->size);
    reply(request, 0, data, (size_t)size);
}

static void answer_write(const struct fuse_in_header *request)
{
    const struct fuse_write_in *in = (const void *)(request + 1);
    struct fuse_write_out out = {.size = in->size};

    if (pwrite(disk.image, in + 1, in->size, (off_t)in->offset) < 0) {
        die("write");
    }
    spend_time(in->offset, in->size);
    reply(request, 0, &out, sizeof out);
}

static struct fuse_attr attributes(uint64_t node)
{
    if (node == FUSE_ROOT_ID) {
        return (struct fuse_attr){
            .ino = node, .nlink = 1, .mode = S_IFDIR | S_IRWXU};
    }
    return (struct fuse_attr){
        .ino = node, .size = disk.size, .nlink = 1, .mode = S_IFREG | S_IRWXU};
}

static void answer(const struct fuse_in_header *request)
{
    struct fuse_init_out init = {.major = FUSE_KERNEL_VERSION,
                                 .minor = FUSE_KERNEL_MINOR_VERSION,
                                 .flags = FUSE_BIG_WRITES | FUSE_MAX_PAGES,
                                 .max_write = TRANSFER_MOST,
                                 .max_pages = TRANSFER_MOST / PAGE};
    struct fuse_entry_out entry = {.nodeid = DISK_NODE,
                                   .entry_valid = VALID_S,
                                   .attr_valid = VALID_S,
                                   .attr = attributes(DISK_NODE)};
    struct fuse_attr_out status = {.attr_valid = VALID_S,
                                   .attr = attributes(request->nodeid)};
    struct fuse_open_out opened = {.open_flags = FOPEN_DIRECT_IO};

    switch (request->opcode) {
    case FUSE_INIT:
        reply(request, 0, &init, sizeof init);
        break;
    case FUSE_LOOKUP:
        reply(request, 0, &entry, sizeof entry);
        break;
    case FUSE_GETATTR:
        reply(request, 0, &status, sizeof status);
        break;
    case FUSE_OPEN:
        reply(request, 0, &opened, sizeof opened);
        break;
    case FUSE_READ:
        answer_read(request);
        break;
    case FUSE_WRITE:
        answer_write(request);
        break;
    case FUSE_FORGET:
    case FUSE_BATCH_FORGET:
    case FUSE_INTERRUPT:
        break; /* these get no reply */
    default:
        reply(request, ENOSYS, NULL, 0);
    }
}

static int open_or_die(const char *path, int flags)
{
    const int fd = open(path, O_RDWR | O_CLOEXEC | flags, S_IRUSR | S_IWUSR);

    if (fd < 0) {
        die(path);
    }
    return fd;
}

int main(int argc, char **argv)
{
    static union {
        struct fuse_in_header header;
        char room[TRANSFER_MOST + PAGE];
    } request;
    char options[80];

    if (argc != 4) {
        (void)fputs("usage: spinning_disk DIRECTORY IMAGE COUNTS\n", stderr);
        return EXIT_FAILURE;
    }
    disk.fuse = open_or_die("/dev/fuse", 0);
    disk.image = open_or_die(argv[2], 0);
    disk.counts = open_or_die(argv[3], O_CREAT);
    disk.size = (uint64_t)lseek(disk.image, 0, SEEK_END);
    (void)snprintf(options, sizeof options,
                   "fd=%d,rootmode=40000,user_id=0,group_id=0", disk.fuse);
    if (mount("spinning_disk", argv[1], "fuse", 0, options) < 0) {
        die(argv[1]);
    }
    for (;;) {
        if (read(disk.fuse, &request, sizeof request) > 0) {
            answer(&request.header);
        } else if (errno != EINTR && errno != ENOENT) {
            return errno == ENODEV ? EXIT_SUCCESS : EXIT_FAILURE;
        }
    }
}

/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/disk/staging.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <pthread.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/queue.h>
#include <sys/stat.h>

#include "engine/local/disk/xattr_tag.h"
#include "engine/local/disk/mounts.h"
#include "util/fd.h"
#include "util/hex.h"
#include "util/mem.h"
#include "util/name_escape.h"

#define SUFFIX ".part"
enum { DIGITS = 8, TAIL = 1 + DIGITS + sizeof SUFFIX - 1 };

/* Shared within the process: a peer may still read through the last opening. */
struct staging_lock {
    LIST_ENTRY(staging_lock) link;
    dev_t device;
    ino_t inode;
    int fd;
    unsigned refs;
};

static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
static LIST_HEAD(, staging_lock) locks;

static char *with_tail(const char *name, const char *tail)
{
    char *shorter = strlen(name) + strlen(tail) > NAME_MAX
                        ? name_escape_hashed(name)
                        : NULL;
    char *result = mem_printf("%s%s", shorter != NULL ? shorter : name, tail);

    free(shorter);
    return result;
}

char *staging_name(const char *name, const char *group_id, const char *by,
                   const char *item)
{
    uint8_t digest[XATTR_TAG_ITEM];
    char tail[TAIL + 1] = ".";

    xattr_tag_item(group_id, by, item, digest);
    hex_encode(digest, DIGITS / 2, tail + 1);
    memcpy(tail + 1 + DIGITS, SUFFIX, sizeof SUFFIX);
    return with_tail(name, tail);
}

char *staging_choose(const char *directory, const char *name,
                     const char *group_id, const char *by, const char *item)
{
    char *disk = mounts_disk_of(directory, name);
    const bool is_inside = strcmp(disk, directory) != 0;
    char *own = staging_name(is_inside ? ".p2ptui" : name, group_id, by, item);
    char *path = is_inside ? mem_join(name, own) : mem_strdup(own);

    free(own);
    free(disk);
    return path;
}

char *staging_plain_name(const char *name)
{
    return with_tail(name, SUFFIX);
}

bool staging_is_name(const char *name)
{
    const size_t length = strlen(name);
    const char *tail = length > TAIL ? name + length - TAIL : "";

    return tail[0] == '.' && strspn(tail + 1, "0123456789abcdef") == DIGITS &&
           strcmp(tail + 1 + DIGITS, SUFFIX) == 0;
}

struct staging_lock *staging_lock(int fd)
{
    struct stat status = {0};
    struct staging_lock *l;

    (void)fstat(fd, &status);
    pthread_mutex_lock(&mutex);
    LIST_FOREACH(l, &locks, link)
    {
        if (l->inode == status.st_ino && l->device == status.st_dev) {
            l->refs++;
            break;
        }
    }
    if (l == NULL &&
        (flock(fd, LOCK_EX | LOCK_NB) == 0 || errno != EWOULDBLOCK)) {
        l = mem_alloc(sizeof *l);
        *l = (struct staging_lock){.device = status.st_dev,
                                   .inode = status.st_ino,
                                   .fd = fcntl(fd, F_DUPFD_CLOEXEC, 0),
                                   .refs = 1};
        LIST_INSERT_HEAD(&locks, l, link);
    }
    pthread_mutex_unlock(&mutex);
    return l;
}

void staging_unlock(struct staging_lock *l)
{
    pthread_mutex_lock(&mutex);
    if (l != NULL && --l->refs == 0) {
        LIST_REMOVE(l, link);
        fd_close(l->fd);
        free(l);
    }
    pthread_mutex_unlock(&mutex);
}

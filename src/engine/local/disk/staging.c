/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/disk/staging.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <pthread.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/queue.h>
#include <sys/stat.h>
#include <unistd.h>

#include "engine/local/disk/xattr_tag.h"
#include "engine/local/disk/mounts.h"
#include "util/fd.h"
#include "util/hex.h"
#include "util/mem.h"
#include "util/name_escape.h"

#define SUFFIX ".part"
enum { DIGITS = 8, TAIL = 1 + DIGITS + sizeof SUFFIX - 1 };

/* A lock is shared within the process, because a download may be reopened while
 * a peer is still being served from its previous storage. */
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

static bool is_forbidden(const char *path)
{
    return access(path, W_OK) < 0 && (errno == EACCES || errno == EPERM);
}

char *staging_parent(const char *directory, const char *name)
{
    char *top = mem_join(directory, name);
    struct stat status;

    if (lstat(top, &status) == 0 && S_ISDIR(status.st_mode) &&
        (status.st_uid != geteuid() || is_forbidden(directory))) {
        return top;
    }
    free(top);
    return mounts_disk_of(directory, name);
}

/* Whether to use the name with our UID. Once that exists, it stays in use even
 * if the usual name is free again. */
static bool needs_personal(const char *parent, const char *usual,
                           const char *personal)
{
    char *path = mem_join(parent, usual);
    struct stat status;
    const bool is_taken = lstat(path, &status) == 0 &&
                          status.st_uid != geteuid() && is_forbidden(path);

    free(path);
    return is_taken || fd_exists_in(parent, personal);
}

static char *with_uid(const char *name)
{
    return mem_printf("%s-%lu", name, (unsigned long)geteuid());
}

char *staging_choose(const char *directory, const char *name, bool is_directory,
                     const char *group_id, const char *by, const char *item)
{
    char *parent =
        is_directory ? staging_parent(directory, name) : mem_strdup(directory);
    const bool is_inside = strcmp(parent, directory) != 0;
    const char *stem = is_inside ? ".p2ptui" : name;
    char *personal_stem = with_uid(stem);
    char *usual = staging_name(stem, group_id, by, item);
    char *personal = staging_name(personal_stem, group_id, by, item);
    const char *own =
        needs_personal(parent, usual, personal) ? personal : usual;
    char *path = is_inside ? mem_join(name, own) : mem_strdup(own);

    free(personal);
    free(usual);
    free(personal_stem);
    free(parent);
    return path;
}

char *staging_trash(const char *parent, const char *usual)
{
    char *personal = with_uid(usual);
    const bool is_personal = needs_personal(parent, usual, personal);
    char *path = mem_join(parent, is_personal ? personal : usual);

    free(personal);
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

/* Try to lock `fd`; returns true only if another process holds the lock.
 *
 * On SMB, locks are mandatory and flock() covers the whole file, which would
 * keep our other descriptors from writing (flock(2), "CIFS details"). So a
 * remote file is locked at a single byte beyond the end of any real file.
 */
static bool is_locked_by_other(int fd, bool is_remote_file)
{
    struct flock byte = {
        .l_type = F_WRLCK, .l_start = INT64_MAX - 1, .l_len = 1};

    if (is_remote_file) {
        return fcntl(fd, F_OFD_SETLK, &byte) < 0 &&
               (errno == EAGAIN || errno == EACCES);
    }
    return flock(fd, LOCK_EX | LOCK_NB) < 0 && errno == EWOULDBLOCK;
}

struct staging_lock *staging_lock(int fd, bool is_remote_file)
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
    if (l != NULL) {
        /* Lock again: on SMB both descriptors may share a handle, whose lock
         * ends at any close(). */
        close(fd);
        (void)is_locked_by_other(l->fd, is_remote_file);
    } else if (is_locked_by_other(fd, is_remote_file)) {
        close(fd);
    } else {
        l = mem_alloc(sizeof *l);
        *l = (struct staging_lock){.device = status.st_dev,
                                   .inode = status.st_ino,
                                   .fd = fd,
                                   .refs = 1};
        LIST_INSERT_HEAD(&locks, l, link);
    }
    pthread_mutex_unlock(&mutex);
    return l;
}

void staging_unlock(struct staging_lock *l)
{
    if (l == NULL) { /* skip the mutex: its holder may hang on a network disk */
        return;
    }
    pthread_mutex_lock(&mutex);
    if (--l->refs == 0) {
        LIST_REMOVE(l, link);
        fd_close(l->fd);
        free(l);
    }
    pthread_mutex_unlock(&mutex);
}

/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/disk/attributes.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/xattr.h>
#include <unistd.h>

#include "engine/local/disk/beneath.h"
#include "util/fd.h"
#include "util/mem.h"

#define ACCESS_ACL "system.posix_acl_access"
#define DEFAULT_ACL "system.posix_acl_default"

/* Whether to copy this extended attribute. Our own tags, file capabilities and
 * signatures describe the old content, so they are dropped. */
static bool is_carried(const char *name)
{
    return strncmp(name, "user.p2ptui.", strlen("user.p2ptui.")) != 0 &&
           (strncmp(name, "security.", strlen("security.")) != 0 ||
            strcmp(name, "security.selinux") == 0);
}

static void copy_one(int from, int to, const char *name, char *value)
{
    ssize_t size = fgetxattr(from, name, value, XATTR_SIZE_MAX);

    if (size >= 0) {
        (void)fsetxattr(to, name, value, (size_t)size, 0);
    }
}

/* The access ACL is copied last, since it may forbid setting the other
 * attributes. */
static void copy_extended(int from, int to)
{
    char *names = mem_alloc(XATTR_LIST_MAX + XATTR_SIZE_MAX);
    char *value = names + XATTR_LIST_MAX;
    ssize_t length = flistxattr(from, names, XATTR_LIST_MAX);

    (void)fremovexattr(to, ACCESS_ACL); /* drop inherited ACLs */
    (void)fremovexattr(to, DEFAULT_ACL);
    for (ssize_t at = 0; at < length; at += (ssize_t)strlen(names + at) + 1) {
        if (is_carried(names + at) && strcmp(names + at, ACCESS_ACL) != 0) {
            copy_one(from, to, names + at, value);
        }
    }
    copy_one(from, to, ACCESS_ACL, value);
    free(names);
}

/* Content from another member must never become setuid. If the file's group
 * cannot be preserved, the new group gets no permission that others lack. */
void attributes_copy(int from, int to)
{
    struct stat old;
    mode_t mode;

    if (fstat(from, &old) < 0) {
        return;
    }
    mode = S_ISDIR(old.st_mode) ? (old.st_mode & ALLPERMS) | S_IRWXU
                                : old.st_mode & ACCESSPERMS;
    if (fchown(to, old.st_uid, old.st_gid) < 0 &&
        fchown(to, (uid_t)-1, old.st_gid) < 0) {
        mode &= ~(mode_t)S_IRWXG | (mode & S_IRWXO) << 3;
    }
    copy_extended(from, to);
    (void)fchmod(to, mode);
}

static int open_parent(int dir, const char *path)
{
    int parent = beneath_open_parent(dir, path, true, &path);
    int fd = parent < 0 ? -1 : openat(parent, ".", O_RDONLY | O_CLOEXEC);

    fd_close(parent);
    return fd;
}

/* Whether new files in `dir` inherit its group or a default ACL. */
static bool bequeaths(int dir)
{
    struct stat status;

    return fstat(dir, &status) == 0 &&
           ((status.st_mode & S_ISGID) != 0 ||
            fgetxattr(dir, DEFAULT_ACL, NULL, 0) > 0);
}

/* Open an unnamed temporary file in the directory of `to`, to learn which
 * attributes a new file inherits there. Returns -1 on failure, or if neither
 * parent directory passes any on. */
static int open_template(int from_dir, const char *from, int to_dir,
                         const char *to)
{
    int old = open_parent(from_dir, from), new = open_parent(to_dir, to);
    int fd = bequeaths(old) || bequeaths(new)
                 ? openat(new, ".", O_TMPFILE | O_WRONLY | O_CLOEXEC, 0666)
                 : -1;

    fd_close(new);
    fd_close(old);
    return fd;
}

void attributes_set_executable(int fd, bool is_executable)
{
    const mode_t readers = S_IRUSR | S_IRGRP | S_IROTH;
    struct stat status;

    if (fstat(fd, &status) == 0) {
        (void)fchmod(fd,
                     (status.st_mode & DEFFILEMODE) |
                         (is_executable ? (status.st_mode & readers) >> 2 : 0));
    }
}

void attributes_prepare(int from_dir, const char *from, int to_dir,
                        const char *to, bool is_executable, bool keeps_bits)
{
    struct stat status;
    int old = beneath_open_file(to_dir, to, O_RDONLY, &status);
    int model = old >= 0 ? old : open_template(from_dir, from, to_dir, to);
    int staged =
        model < 0 ? -1 : beneath_open_file(from_dir, from, O_RDONLY, &status);

    if (staged >= 0) {
        attributes_copy(model, staged);
    }
    if (staged >= 0 && (old < 0 || !keeps_bits)) {
        attributes_set_executable(staged, is_executable);
    }
    fd_close(staged);
    fd_close(model);
}

static char *parent_of(const char *path)
{
    const char *slash = strrchr(path, '/');

    return slash != NULL ? mem_strndup(path, (size_t)(slash - path)) : NULL;
}

static void make_like(int from_dir, const char *from, int to_dir,
                      const char *to)
{
    const char *name;
    int old = beneath_open(from_dir, from, O_RDONLY | O_DIRECTORY, 0);
    int parent = old < 0 ? -1 : beneath_open_parent(to_dir, to, true, &name);
    int new = parent < 0 || mkdirat(parent, name, S_IRWXU) < 0
                  ? -1
                  : beneath_open(parent, name, O_RDONLY | O_DIRECTORY, 0);

    if (new >= 0) {
        attributes_copy(old, new);
    }
    fd_close(new);
    fd_close(parent);
    fd_close(old);
}

void attributes_make_parents(int from_dir, const char *from, int to_dir,
                             const char *to)
{
    char *old = parent_of(from), *new = parent_of(to);
    struct stat status;

    if (old != NULL && new != NULL && beneath_stat(to_dir, new, &status) < 0 &&
        errno == ENOENT) {
        attributes_make_parents(from_dir, old, to_dir, new);
        make_like(from_dir, old, to_dir, new);
    }
    free(new);
    free(old);
}

void attributes_make_private(int dir, const char *name)
{
    int fd = beneath_open(dir, name, O_RDONLY | O_NONBLOCK, 0);
    struct stat status;

    if (fd >= 0 && fstat(fd, &status) == 0 &&
        (status.st_mode & (S_IRWXG | S_IRWXO)) != 0) {
        (void)fchmod(fd, status.st_mode & (S_ISGID | S_IRWXU));
    }
    fd_close(fd);
}

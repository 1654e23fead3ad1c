/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/disk/part.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/xattr.h>
#include <unistd.h>

#include "engine/disk/beneath.h"
#include "engine/disk/guard.h"
#include "util/fd.h"
#include "util/hex.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/standin.h"
#include "wire/manifest.h"

/* The item's hash. Release 0.1 wrote it in hex, which does not fit into an
 * inode of ext4 and takes a block of its own. */
#define MARK "user.p2ptui.item"
enum {
    MARK_LENGTH = 2 * MANIFEST_HASH,
    UNFINISHED_LENGTH = MANIFEST_HASH + 1, /* the hash, and a zero */
};

char *part_name(const char *name)
{
    char *shorter = strlen(name) + strlen(PART_SUFFIX) > NAME_MAX
                        ? standin_hashed(name)
                        : NULL;
    char *part = mem_printf("%s" PART_SUFFIX, shorter != NULL ? shorter : name);

    free(shorter);
    return part;
}

int part_open(const struct manifest *m, int dir, const char *name)
{
    struct stat status;

    return m->is_directory ? beneath_open(dir, name, O_RDONLY | O_DIRECTORY, 0)
                           : beneath_open_file(dir, name, O_RDONLY, &status);
}

static void write_mark(const struct manifest *m, int fd, enum part_stage stage)
{
    uint8_t mark[UNFINISHED_LENGTH] = {0};
    size_t length = stage == PART_UNFINISHED ? sizeof mark : MANIFEST_HASH;

    memcpy(mark, m->hash, MANIFEST_HASH);
    (void)fsetxattr(fd, MARK, mark, length, 0); /* not everywhere */
}

static void put_mark(const struct manifest *m, int fd, enum part_stage stage)
{
    write_mark(m, fd, stage);
    guard_put(fd, GUARD_OURS);
}

static bool is_unfinished(int fd)
{
    return fgetxattr(fd, MARK, NULL, 0) == UNFINISHED_LENGTH;
}

enum part_owner part_owner(const struct manifest *m, int fd)
{
    char hex[MARK_LENGTH + 1];
    char found[MARK_LENGTH];
    ssize_t length = fgetxattr(fd, MARK, found, sizeof found);

    if (length < 0) {
        return errno == ERANGE ? PART_FOREIGN : PART_UNKNOWN;
    }
    hex_encode(m->hash, MANIFEST_HASH, hex);
    return ((length == MANIFEST_HASH || length == UNFINISHED_LENGTH) &&
            memcmp(found, m->hash, MANIFEST_HASH) == 0) ||
                   (length == MARK_LENGTH &&
                    memcmp(found, hex, MARK_LENGTH) == 0)
               ? PART_OURS
               : PART_FOREIGN;
}

static bool directory_is_empty(int fd)
{
    int copy = openat(fd, ".", O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    DIR *dir = copy < 0 ? NULL : fdopendir(copy);
    struct dirent *entry;
    bool is_empty = true;

    if (dir == NULL) {
        if (copy >= 0) {
            close(copy);
        }
        return false;
    }
    while (is_empty && (entry = readdir(dir)) != NULL) {
        is_empty =
            strcmp(entry->d_name, ".") == 0 || strcmp(entry->d_name, "..") == 0;
    }
    closedir(dir);
    return is_empty;
}

char *part_find_other(int dir, const char *path, const struct map *known,
                      unsigned depth)
{
    int fd = beneath_open(dir, path, O_RDONLY | O_DIRECTORY, 0);
    DIR *list = fd < 0 || depth > MANIFEST_DEPTH_MAX ? NULL : fdopendir(fd);
    const struct dirent *entry;
    char *other = NULL;

    if (list == NULL) {
        fd_close(fd);
        return mem_strdup(path);
    }
    while (other == NULL && (entry = readdir(list)) != NULL) {
        char *below = mem_join(path, entry->d_name);

        if (strcmp(entry->d_name, ".") != 0 &&
            strcmp(entry->d_name, "..") != 0 &&
            map_get_text(known, below) == NULL) {
            other = part_find_other(dir, below, known, depth + 1);
        }
        free(below);
    }
    closedir(list);
    return other;
}

static bool holds_nothing(const struct manifest *m, int fd)
{
    struct stat status;

    if (fstat(fd, &status) < 0) {
        return false;
    }
    if (m->is_directory) {
        return S_ISDIR(status.st_mode) && directory_is_empty(fd);
    }
    return status.st_nlink == 1 && status.st_blocks == 0;
}

static int make_file(const struct manifest *m, int dir, const char *part)
{
    int fd = openat(dir, part,
                    O_RDWR | O_CREAT | O_EXCL | O_NOFOLLOW | O_CLOEXEC, 0666);

    if (fd >= 0 && ftruncate(fd, (off_t)m->size) < 0) {
        int number = errno;

        close(fd);
        (void)unlinkat(dir, part, 0);
        errno = number;
        return -1;
    }
    return fd;
}

int part_make(const struct manifest *m, int dir, const char *part,
              enum part_stage stage)
{
    int fd;

    if (m->is_directory) {
        fd = mkdirat(dir, part, 0777) < 0 ? -1 : part_open(m, dir, part);
    } else {
        fd = make_file(m, dir, part);
    }
    if (fd < 0) {
        return -1;
    }
    put_mark(m, fd, stage);
    close(fd);
    return 0;
}

bool part_adopt(const struct manifest *m, int dir, const char *part,
                enum part_stage stage)
{
    int fd = part_open(m, dir, part);
    enum part_owner owner;
    bool is_taken;

    if (fd < 0) {
        return false;
    }
    owner = part_owner(m, fd);
    is_taken =
        (owner == PART_OURS && (stage == PART_FINAL || is_unfinished(fd))) ||
        (owner != PART_FOREIGN && holds_nothing(m, fd));
    if (is_taken) {
        put_mark(m, fd, stage);
    }
    close(fd);
    return is_taken;
}

/* Replacing a mark that is not there fails on any disk, but says why. */
bool part_is_ours(const struct manifest *m, int dir, const char *name,
                  bool is_expected)
{
    int fd = part_open(m, dir, name);
    enum part_owner owner = fd >= 0 ? part_owner(m, fd) : PART_FOREIGN;

    if (owner == PART_UNKNOWN && is_expected &&
        fsetxattr(fd, MARK, "", 0, XATTR_REPLACE) < 0 && errno != ENODATA) {
        owner = PART_OURS;
    }
    fd_close(fd);
    return owner == PART_OURS;
}

bool part_is_copy(const struct manifest *m, int dir, const char *part)
{
    int fd = part_open(m, dir, part);
    bool result =
        fd >= 0 && part_owner(m, fd) == PART_OURS && !is_unfinished(fd);

    fd_close(fd);
    return result;
}

bool part_is_unfinished(const struct manifest *m, int dir, const char *part,
                        bool is_expected)
{
    return part_is_ours(m, dir, part, is_expected) &&
           (is_expected || !part_is_copy(m, dir, part));
}

bool part_make_directory(const uint8_t hash[32], int dir, const char *part)
{
    struct manifest mark = {.is_directory = true};

    memcpy(mark.hash, hash, sizeof mark.hash);
    return part_make(&mark, dir, part, PART_UNFINISHED) == 0 ||
           !part_is_copy(&mark, dir, part);
}

void part_mark(const struct manifest *m, int dir, const char *name,
               enum part_stage stage)
{
    int fd = part_open(m, dir, name);

    if (fd >= 0) {
        put_mark(m, fd, stage);
        close(fd);
    }
}

void part_set_stage(const struct manifest *m, int dir, const char *part,
                    enum part_stage stage)
{
    int fd = part_open(m, dir, part);

    if (fd >= 0 && part_owner(m, fd) == PART_OURS &&
        is_unfinished(fd) != (stage == PART_UNFINISHED)) {
        write_mark(m, fd, stage);
    }
    fd_close(fd);
}

/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/disk/fs_names.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdbool.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "util/err.h"
#include "util/fd.h"
#include "util/mem.h"

struct fs_names {
    const char *directory;
    char *path; /* of the test directory; NULL before first use */
    int dir;    /* -1 if it could not be created */
    int code;   /* error from creating it; 0 for a mere refusal */
    bool accepts_all_names;
    char **reserved;
    size_t count, capacity;
};

struct fs_names *fs_names_new(const char *directory)
{
    struct fs_names *p = mem_calloc(1, sizeof *p);

    p->directory = directory;
    p->dir = -1;
    return p;
}

void fs_names_release(struct fs_names *p)
{
    while (p->count > 0) {
        char *name = p->reserved[--p->count];

        (void)unlinkat(p->dir, name, 0);
        free(name);
    }
}

void fs_names_free(struct fs_names *p)
{
    fs_names_release(p);
    if (p->dir >= 0) {
        close(p->dir);
        (void)rmdir(p->path);
    }
    free(p->reserved);
    free(p->path);
    free(p);
}

/* Returns a negative error code if this errno means a real failure, or 0 if it
 * may mean that the name was refused. Drivers refuse names with many different
 * errors (exfat-fuse uses ENOENT), so the failures are listed instead. */
static int refusal_or_failure(int number)
{
    return number == ENOSPC || number == EDQUOT || number == EIO ||
                   number == EMFILE || number == ENFILE || number == ENOMEM ||
                   number == EINTR || number == ENOTCONN || number == ESTALE
               ? err_from_errno(number)
               : 0;
}

static bool exists(const struct fs_names *p, const char *name)
{
    struct stat status;

    return fstatat(p->dir, name, &status, AT_SYMLINK_NOFOLLOW) == 0;
}

static int create(struct fs_names *p, const char *name)
{
    int fd =
        openat(p->dir, name, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);

    if (fd < 0) {
        return refusal_or_failure(errno);
    }
    close(fd);
    if (p->count == p->capacity) {
        p->capacity = 2 * p->capacity + 8;
        p->reserved = mem_resize(p->reserved, p->capacity, sizeof *p->reserved);
    }
    p->reserved[p->count++] = mem_strdup(name);
    return 1;
}

/* Returns 1 if the file was created under exactly this name, 0 if not, or a
 * negative error code. vfat and Windows accept a trailing dot or space but
 * silently drop it, which counts as a refusal. */
static int try_name(struct fs_names *p, const char *name)
{
    size_t length = strlen(name);
    char *bare;
    bool was_free;
    int rv;

    while (length > 0 && strchr(". ", name[length - 1]) != NULL) {
        length--;
    }
    bare = mem_strndup(name, length);
    was_free = name[length] != '\0' && !exists(p, bare);
    rv = create(p, name);
    if (rv > 0 && was_free && exists(p, bare)) {
        (void)unlinkat(p->dir, name, 0);
        free(p->reserved[--p->count]);
        rv = 0;
    }
    free(bare);
    return rv;
}

/* Most file systems accept any bytes in a name. If these few difficult names
 * work, no further name needs a test. */
static bool accepts_all_names(struct fs_names *p)
{
    static const char *const names[] = {
        "\xff:?*\"<>|\\", "CON", "con", "a.", "b ", "\xc3\xa9", "e\xcc\x81"};
    char longest[NAME_MAX + 1] = {0};
    bool result = try_name(p, memset(longest, 'x', NAME_MAX)) > 0;

    for (size_t i = 0; i < sizeof names / sizeof names[0] && result; i++) {
        result = try_name(p, names[i]) > 0;
    }
    fs_names_release(p);
    return result;
}

static int begin(struct fs_names *p)
{
    if (p->path != NULL) {
        return p->code;
    }
    p->path = mem_printf("%s/.p2ptui-probe-XXXXXX", p->directory);
    (void)fd_make_dirs(p->directory);
    if (mkdtemp(p->path) == NULL) {
        p->code = refusal_or_failure(errno);
    } else if ((p->dir = open(p->path, O_PATH | O_DIRECTORY | O_NOFOLLOW |
                                           O_CLOEXEC)) < 0) {
        p->code = err_from_errno(errno);
        (void)rmdir(p->path);
    }
    p->accepts_all_names = p->dir < 0 || accepts_all_names(p);
    return p->code;
}

int fs_names_reserve(struct fs_names *p, const char *name)
{
    int rv = begin(p);

    return rv < 0 ? rv : p->accepts_all_names ? 1 : try_name(p, name);
}

int fs_names_links(struct fs_names *p)
{
    int rv = begin(p);

    if (rv < 0 || p->dir < 0) {
        return rv < 0 ? rv : 1;
    }
    if (symlinkat("target", p->dir, "link") < 0) {
        return refusal_or_failure(errno);
    }
    (void)unlinkat(p->dir, "link", 0);
    return 1;
}

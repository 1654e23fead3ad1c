/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/web/webfolder.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "crypto/sha256.h"
#include "engine/local/disk/beneath.h"
#include "engine/local/disk/disk.h"
#include "engine/local/disk/exclusion.h"
#include "engine/local/disk/mounts.h"
#include "engine/local/rules/rules.h"
#include "engine/sync/mirror/dirscan.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/hex.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "wire/manifest.h"
#include "wire/uploadreq.h"

enum { DIRECTORY = O_RDONLY | O_DIRECTORY | O_CLOEXEC };

static int code_of(int result)
{
    return result < 0 ? err_from_errno(errno) : 0;
}

/* Renaming "." always fails, but with EXDEV across bind mounts. */
static bool can_move_files(int from, int to)
{
    struct stat a, b;

    return fstat(from, &a) == 0 && fstat(to, &b) == 0 && a.st_dev == b.st_dev &&
           faccessat(from, ".", W_OK, 0) == 0 &&
           renameat(from, ".", to, ".") < 0 && errno != EXDEV;
}

int webfolder_open(struct webfolder *f, const char *top, const char *inside,
                   const char *link_id)
{
    *f = (struct webfolder){
        .top = top,
        .base = top,
        .inside = inside,
        .path = inside != NULL ? mem_join(top, inside) : mem_strdup(top),
        .parts = mem_printf(EXCLUSION_UPLOAD "%s", link_id)};
    f->fd = f->base_fd = open(top, DIRECTORY);
    if (f->fd >= 0 && inside != NULL) {
        f->fd = beneath_open(f->base_fd, inside, DIRECTORY, 0);
        if (f->fd >= 0 && !can_move_files(f->base_fd, f->fd)) {
            fd_close(f->base_fd);
            f->base_fd = f->fd;
            f->base = f->path;
        }
    }
    return code_of(f->fd);
}

void webfolder_close(struct webfolder *f)
{
    if (f->base_fd != f->fd) {
        fd_close(f->base_fd);
    }
    fd_close(f->fd);
    free(f->path);
    free(f->parts);
}

static DIR *list(int parent, const char *path)
{
    int fd = path != NULL ? beneath_open(parent, path, DIRECTORY, 0)
                          : openat(parent, ".", DIRECTORY);
    DIR *dir = fd >= 0 ? fdopendir(fd) : NULL;

    if (dir == NULL) {
        fd_close(fd);
    }
    return dir;
}

/* ---- Names -------------------------------------------------------------- */

static bool is_too_deep(const char *path)
{
    unsigned depth = 1;

    for (; *path != '\0'; path++) {
        depth += *path == '/';
    }
    return depth > MANIFEST_DEPTH_MAX;
}

/* Of the paths that lead to an upload, all but the guest's directory and the
 * file are published. `upload` is the file's path. */
static bool is_above_guest(void *upload, const char *path)
{
    const char *below = (const char *)upload + strlen(path);

    return strchr(below, '/') != strrchr(below, '/');
}

/* Returns the code for what a watch would do with the new file `path`. */
static int ask_rules(const char *top, struct profiledb *db, char *path)
{
    struct rules *rules =
        rules_load(top, &(struct rules_setup){.db = db,
                                              .hidden = HIDDEN_KNOWN,
                                              .is_published = is_above_guest,
                                              .arg = path});
    const enum leftout_cause cause = rules_ask_path(rules, path);
    const bool is_unsure =
        cause == LEFTOUT_FROZEN || rules_check(rules, NULL) < 0;

    rules_free(rules);
    if (is_unsure) {
        return P2P_EIO;
    }
    return cause == LEFTOUT_NONE ? 0 : P2P_EINVAL;
}

int webfolder_check_names(const struct webfolder *f, struct profiledb *db,
                          const char *directory, const char *name)
{
    char *path = f->inside != NULL
                     ? mem_printf("%s/%s/%s", f->inside, directory, name)
                     : mem_join(directory, name);
    const bool fits = strlen(path) < MANIFEST_PATH_MAX && !is_too_deep(path);
    int rv = P2P_EINVAL;

    /* Two key names would make the guest's directory look like a profile, and
     * every later share would fail. */
    if (fits && !exclusion_is_key_name(name)) {
        rv = ask_rules(f->top, db, path);
    }
    free(path);
    return rv;
}

char *webfolder_numbered(const char *name, unsigned number, bool is_file)
{
    const char *dot = is_file ? strrchr(name, '.') : NULL;
    size_t stem = dot != NULL ? (size_t)(dot - name) : strlen(name);

    return number == 1 ? mem_strdup(name)
                       : mem_printf("%.*s (%u)%s", (int)stem, name, number,
                                    name + stem);
}

/* A twin in another case would give the owner's entry a stand-in. */
char *webfolder_free_name(const struct webfolder *f, const char *folder,
                          const char *guest)
{
    DIR *dir = list(f->fd, folder);
    const struct dirent *entry;
    struct map *taken = map_new();
    char *name = NULL, *key = NULL;
    unsigned number = 1;

    while (dir != NULL && (entry = readdir(dir)) != NULL) {
        free(key);
        key = spelling_key(entry->d_name);
        (void)map_put_text(taken, key, taken);
    }
    do {
        free(name);
        free(key);
        name = webfolder_numbered(guest, number++, false);
        key = spelling_key(name);
    } while (map_get_text(taken, key) != NULL);
    if (dir != NULL) {
        closedir(dir);
    }
    map_free(taken, NULL);
    free(key);
    return name;
}

/* Numbers of inodes are used again at once. */
static uint64_t birth_of(int fd)
{
    const uint64_t ns = (uint64_t)mounts_birth_ns(fd, ".");

    return ns / 1000000000 << 32 | ns % 1000000000;
}

static uint64_t stamp_at(int parent, const char *path)
{
    int fd = beneath_open(parent, path, O_PATH, 0);
    struct stat s;
    uint64_t stamp = 0;

    if (fd >= 0 && fstat(fd, &s) == 0 && !S_ISLNK(s.st_mode)) {
        stamp = S_ISDIR(s.st_mode)
                    ? birth_of(fd) + s.st_ino
                    : ((uint64_t)s.st_mtim.tv_sec << 32) +
                          (uint64_t)s.st_mtim.tv_nsec + (uint64_t)s.st_size;
        stamp += stamp == 0;
    }
    fd_close(fd);
    return stamp;
}

uint64_t webfolder_stamp(const struct webfolder *f, const char *path)
{
    return stamp_at(f->fd, path);
}

bool webfolder_is_directory(const struct webfolder *f, const char *path)
{
    struct stat s;

    return beneath_stat(f->fd, path, &s) == 0 && S_ISDIR(s.st_mode);
}

bool webfolder_takes_files(const struct webfolder *f, const char *path)
{
    const bool is_hidden = *path == '.' || strstr(path, "/.") != NULL;
    const int fd = is_hidden ? -1 : beneath_open(f->fd, path, DIRECTORY, 0);
    const bool does = fd >= 0 && can_move_files(f->base_fd, fd);

    fd_close(fd);
    return does;
}

int webfolder_make_directory(const struct webfolder *f, uint64_t *stamp)
{
    char *path = mem_join(f->parts, WEBFOLDER_NEW);
    int parts = beneath_open(f->base_fd, f->parts, DIRECTORY, 0);
    int rv = code_of(parts < 0 ? -1 : mkdirat(parts, WEBFOLDER_NEW, 0777));

    *stamp = stamp_at(f->base_fd, path);
    fd_close(parts);
    free(path);
    return rv == P2P_EEXIST ? 0 : rv;
}

/* ---- Parts -------------------------------------------------------------- */

int webfolder_create(const struct webfolder *f, const char *id)
{
    char *path = mem_join(f->parts, id);
    int fd =
        mkdirat(f->base_fd, f->parts, 0700) < 0 && errno != EEXIST
            ? -1
            : beneath_open(f->base_fd, path, O_WRONLY | O_CREAT | O_EXCL, 0666);
    int rv = code_of(fd);

    fd_close(fd);
    free(path);
    return rv;
}

/* A descriptor, or a code. */
static int open_part(const struct webfolder *f, const char *id, uint64_t size)
{
    char *path = mem_join(f->parts, id);
    struct stat status;
    int fd = beneath_open_file(f->base_fd, path, O_RDWR, &status);

    if (fd < 0) {
        fd = err_from_errno(errno);
    } else if ((uint64_t)status.st_size < size) {
        fd_close(fd);
        fd = P2P_ENOENT;
    }
    free(path);
    return fd;
}

int webfolder_check(const struct webfolder *f, const char *id, uint64_t size)
{
    int fd = open_part(f, id, size);

    fd_close(fd);
    return fd < 0 ? fd : 0;
}

int webfolder_write(const struct webfolder *f, const char *id, uint64_t offset,
                    const uint8_t *data, size_t size)
{
    int fd = open_part(f, id, offset), rv;

    if (fd < 0) {
        return fd;
    }
    rv = fd_pwrite_all(fd, data, size, offset);
    /* NFS reports a failed write only here. */
    return close(fd) < 0 ? err_from_errno(errno) : rv;
}

int webfolder_sync(const struct webfolder *f, const char *id, uint64_t size)
{
    int fd = open_part(f, id, size), rv;

    disk_step_aside();
    rv = fd < 0 ? fd : code_of(fsync(fd));
    disk_step_back();
    fd_close(fd);
    return rv;
}

int webfolder_hash(const struct webfolder *f, const char *id, uint64_t size,
                   struct sha256 *sum)
{
    int fd = open_part(f, id, size), rv = fd < 0 ? fd : 0;

    for (uint64_t at = 0; rv == 0 && at < size; at += DISK_BUFFER) {
        size_t length =
            size - at < DISK_BUFFER ? (size_t)(size - at) : DISK_BUFFER;

        rv = disk_is_ending() ? P2P_ECANCELED
                              : fd_pread_all(fd, disk_scratch(), length, at);
        sha256_add(sum, disk_scratch(), rv == 0 ? length : 0);
    }
    fd_close(fd);
    return rv;
}

int webfolder_rename(const struct webfolder *f, const char *id,
                     const char *path)
{
    const char *name = NULL;
    int from = beneath_open(f->base_fd, f->parts, DIRECTORY, 0);
    int to = from < 0 ? -1 : beneath_open_parent(f->fd, path, false, &name);
    int rv = code_of(to < 0 ? -1 : beneath_rename(from, id, to, name));

    fd_close(from);
    fd_close(to);
    return rv;
}

int webfolder_sync_name(const struct webfolder *f, const char *path)
{
    return code_of(beneath_sync_parents(f->fd, path, "") < 0
                       ? -1
                       : fd_sync_open_dir(f->fd));
}

void webfolder_remove(const struct webfolder *f, const char *id)
{
    int parts = beneath_open(f->base_fd, f->parts, DIRECTORY, 0);

    if (parts >= 0) {
        (void)unlinkat(parts, id, 0);
        (void)unlinkat(parts, WEBFOLDER_NEW, AT_REMOVEDIR);
        fd_close(parts);
        (void)unlinkat(f->base_fd, f->parts, AT_REMOVEDIR);
    }
}

int webfolder_remove_all(const struct webfolder *f)
{
    DIR *dir = list(f->base_fd, f->parts);
    const struct dirent *entry;
    uint8_t id[UPLOADREQ_ID_BYTES];

    if (dir == NULL) {
        return errno == ENOENT ? 0 : err_from_errno(errno);
    }
    while ((entry = readdir(dir)) != NULL) {
        if (hex_decode(entry->d_name, id, sizeof id) == 0) {
            (void)unlinkat(dirfd(dir), entry->d_name, 0);
        }
    }
    (void)unlinkat(dirfd(dir), WEBFOLDER_NEW, AT_REMOVEDIR);
    closedir(dir);
    return code_of(unlinkat(f->base_fd, f->parts, AT_REMOVEDIR));
}

/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/web/thumbcache.h"

#include <dirent.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "util/buf.h"
#include "util/fd.h"
#include "util/hex.h"
#include "util/mem.h"

/* Each shard is trimmed alone, so no count has to be kept or shared. */
enum { SHARDS = 16, DISK_BLOCK = 4096, HEX_SIZE = 2 * SHA256_SIZE + 1 };

struct cached_file {
    char name[HEX_SIZE];
    int64_t used;
    uint64_t size;
};

static char *shard_path(const char *state_dir, unsigned number)
{
    return mem_printf("%s/thumbnails/%x", state_dir, number % SHARDS);
}

static char *entry_path(const char *state_dir, const uint8_t key[SHA256_SIZE])
{
    char name[HEX_SIZE], *shard = shard_path(state_dir, key[0]), *path;

    hex_encode(key, SHA256_SIZE, name);
    path = mem_join(shard, name);
    free(shard);
    return path;
}

static uint64_t size_on_disk(uint64_t size)
{
    return (size / DISK_BLOCK + 1) * DISK_BLOCK;
}

static int newest_first(const void *left, const void *right)
{
    const struct cached_file *a = left, *b = right;

    return (a->used < b->used) - (a->used > b->used);
}

/* As an array of struct cached_file. */
static void list_shard(DIR *dir, struct buf *out)
{
    const struct dirent *d;

    while ((d = readdir(dir)) != NULL) {
        struct stat status;

        if (strlen(d->d_name) == HEX_SIZE - 1 &&
            fstatat(dirfd(dir), d->d_name, &status, AT_SYMLINK_NOFOLLOW) == 0) {
            struct cached_file f = {.used = status.st_mtime,
                                    .size =
                                        size_on_disk((uint64_t)status.st_size)};

            memcpy(f.name, d->d_name, HEX_SIZE);
            (void)buf_append(out, &f, sizeof f);
        }
    }
}

static void trim(const char *shard, uint64_t most)
{
    DIR *dir = opendir(shard);
    struct buf list;
    struct cached_file f;

    if (dir == NULL) {
        return;
    }
    buf_init(&list, THUMBCACHE_MAX / DISK_BLOCK * sizeof f);
    list_shard(dir, &list);
    if (buf_length(&list) > 0) {
        qsort(buf_head(&list), buf_length(&list) / sizeof f, sizeof f,
              newest_first);
    }
    for (uint64_t sum = 0; buf_length(&list) > 0;
         buf_consume(&list, sizeof f)) {
        memcpy(&f, buf_head(&list), sizeof f);
        sum += f.size;
        if (sum > most) {
            (void)unlinkat(dirfd(dir), f.name, 0);
        }
    }
    buf_close(&list);
    closedir(dir);
}

bool thumbcache_get(const char *state_dir, const uint8_t key[SHA256_SIZE],
                    struct buf *out)
{
    char *path = entry_path(state_dir, key);
    uint8_t *data = NULL, sum[SHA256_SIZE];
    size_t size;
    bool is_found = false;

    if (fd_read_file(path, out->max + sizeof sum, &data, &size) == 0 &&
        size >= sizeof sum) {
        size -= sizeof sum;
        sha256_digest(data, size, sum);
        is_found = memcmp(sum, data + size, sizeof sum) == 0 &&
                   buf_append(out, data, size) == 0;
        (void)utimensat(AT_FDCWD, path, NULL, 0);
    }
    free(data);
    free(path);
    return is_found;
}

/* Neither synced nor renamed: the checksum shows a torn file. */
static void write_entry(const char *path, const struct buf *entry)
{
    int fd =
        open(path, O_WRONLY | O_CREAT | O_TRUNC | O_NOFOLLOW | O_CLOEXEC, 0600);
    uint8_t sum[SHA256_SIZE];

    sha256_digest(buf_head(entry), buf_length(entry), sum);
    if (fd >= 0 && (fd_write_all(fd, buf_head(entry), buf_length(entry)) < 0 ||
                    fd_write_all(fd, sum, sizeof sum) < 0)) {
        (void)unlink(path);
    }
    fd_close(fd);
}

void thumbcache_put(const char *state_dir, const uint8_t key[SHA256_SIZE],
                    const struct buf *entry, uint64_t reserve)
{
    char *shard = shard_path(state_dir, key[0]);
    char *path = entry_path(state_dir, key);
    uint64_t size = size_on_disk(buf_length(entry) + SHA256_SIZE), room;

    if ((fd_free_space(state_dir, &room) < 0 || room >= reserve + size) &&
        fd_make_dirs(shard) == 0) {
        trim(shard, THUMBCACHE_MAX / SHARDS - size);
        write_entry(path, entry);
    }
    free(shard);
    free(path);
}

void thumbcache_clear(const char *state_dir)
{
    for (unsigned i = 0; i < SHARDS; i++) {
        char *shard = shard_path(state_dir, i);

        trim(shard, 0);
        free(shard);
    }
}

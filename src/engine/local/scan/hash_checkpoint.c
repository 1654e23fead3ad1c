/* SPDX-License-Identifier: MIT */
/* The file is a sequence of records, each followed by the hashes of its pieces.
 * It is only appended to, and never synced. Numbers are in this computer's byte
 * order, since inodes mean nothing elsewhere.
 */
#include "config.h"

#include "engine/local/scan/hash_checkpoint.h"

#include <dirent.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <pthread.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "crypto/merkle.h"
#include "crypto/sha256.h"
#include "engine/local/disk/crc32c.h"
#include "engine/local/disk/guard.h"
#include "engine/local/scan/tree.h"
#include "util/buf.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/hex.h"
#include "util/log.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/piece.h"

#define FILE_NAME(id) "hashes-" id ".checkpoint"

struct checkpoint_record {
    uint32_t checksum; /* of the rest, including the hashes */
    uint32_t piece_length, piece_count;
    uint8_t file_id[SHA256_SIZE];
};

/* Room for the largest item, hashed twice. A longer file is discarded. */
#define CHECKPOINT_BYTES_MAX           \
    (2 * (size_t)MANIFEST_PIECES_MAX * \
     (sizeof(struct checkpoint_record) + SHA256_SIZE))

struct hash_checkpoint {
    char *path;
    const struct tree *tree;
    uint32_t piece_length;
    uint8_t (*hashes)[32];
    bool has_inodes;

    pthread_mutex_t lock; /* for the rest */
    uint32_t *hashed;     /* for each file, the count of its hashed pieces */
    uint32_t *unsaved;    /* indexes of finished files */
    size_t unsaved_count;
    int64_t saved_ms;
};

static char *path_for(const char *state_dir, const char *folder)
{
    uint8_t digest[SHA256_SIZE];
    char id[SHA256_SIZE + 1];

    sha256_digest(folder, strlen(folder), digest);
    hex_encode(digest, SHA256_SIZE / 2, id);
    return mem_printf("%s/" FILE_NAME("%s"), state_dir, id);
}

/* The digest of a file's path and stamp. An edit changes the ctime even if it
 * keeps the size and the mtime. Device numbers may change at a reboot, and on
 * some disks inode numbers too. */
static void identify(const struct hash_checkpoint *c, const struct tree_file *f,
                     uint8_t id[SHA256_SIZE])
{
    struct storage_stamp stamp = f->stamp;
    uint8_t of_stamp[SHA256_SIZE];

    stamp.device = 0;
    stamp.inode = c->has_inodes ? stamp.inode : 0;
    sha256_digest(&stamp, sizeof stamp, of_stamp);
    sha256_digest(f->path, strlen(f->path), id);
    sha256_pair(id, of_stamp, id);
}

static size_t size_of(const struct checkpoint_record *r)
{
    return sizeof *r + (size_t)r->piece_count * SHA256_SIZE;
}

static uint32_t checksum_of(const struct checkpoint_record *r)
{
    return crc32c(0, (const uint8_t *)r + sizeof r->checksum,
                  size_of(r) - sizeof r->checksum);
}

/* ---- Reading ------------------------------------------------------------- */

static bool is_valid(const struct checkpoint_record *r, size_t available)
{
    return available >= sizeof *r &&
           r->piece_count <= (available - sizeof *r) / SHA256_SIZE &&
           r->piece_length >= MERKLE_BLOCK &&
           (r->piece_length & (r->piece_length - 1)) == 0 &&
           r->checksum == checksum_of(r);
}

/* Compute the hashes of `f` from its record. The piece length differs if the
 * folder's size has changed; longer pieces cannot be split. */
static bool restore(const struct hash_checkpoint *c, const struct tree_file *f,
                    const struct checkpoint_record *r)
{
    const merkle_hash *stored = (const void *)(r + 1);
    merkle_hash *hashes = c->hashes + f->first_piece;

    if (r->piece_count != piece_count_for(f->stamp.size, r->piece_length)) {
        return false;
    }
    if (f->piece_count == 1) {
        merkle_file_root(stored, r->piece_count, f->stamp.size, r->piece_length,
                         hashes[0]);
        return true;
    }
    if (r->piece_length > c->piece_length) {
        return false;
    }
    for (uint32_t i = 0; i < f->piece_count; i++) {
        merkle_node(
            stored, r->piece_count, merkle_log2(r->piece_length / MERKLE_BLOCK),
            merkle_log2(c->piece_length / r->piece_length), i, hashes[i]);
    }
    return true;
}

/* Returns the length of the valid records at the start of `data`. */
static size_t restore_all(const struct hash_checkpoint *c, struct tree *t,
                          uint8_t *data, size_t size)
{
    struct map *records = map_new();
    size_t at = 0;

    while (is_valid((const void *)(data + at), size - at)) {
        struct checkpoint_record *r = (void *)(data + at);

        (void)map_put(records, r->file_id, sizeof r->file_id, r);
        at += size_of(r);
    }
    for (size_t i = 0; i < t->count; i++) {
        struct tree_file *f = &t->files[i];

        if (f->piece_count > 0) {
            uint8_t id[SHA256_SIZE];
            const struct checkpoint_record *r;

            identify(c, f, id);
            r = map_get(records, id, sizeof id);
            f->is_restored = r != NULL && restore(c, f, r);
        }
    }
    map_free(records, NULL);
    return at;
}

/* New records must not follow a torn one, so the file is cut there. */
static void load(const struct hash_checkpoint *c, struct tree *t)
{
    uint8_t *data = NULL;
    size_t size = 0;
    const int rv = fd_read_file(c->path, CHECKPOINT_BYTES_MAX, &data, &size);
    const size_t valid = rv == 0 ? restore_all(c, t, data, size) : 0;

    if (rv == P2P_ETOOBIG ||
        (valid < size && truncate(c->path, (off_t)valid) < 0)) {
        (void)unlink(c->path);
    } else if (rv == 0) { /* it is in use, and must not expire */
        (void)utimensat(AT_FDCWD, c->path, NULL, 0);
    }
    free(data);
}

static bool needs_hashing(const struct tree *t)
{
    for (size_t i = 0; i < t->count; i++) {
        if (t->files[i].piece_count > 0) {
            return true;
        }
    }
    return false;
}

struct hash_checkpoint *hash_checkpoint_open(const char *state_dir,
                                             struct tree *t,
                                             uint32_t piece_length,
                                             uint8_t (*hashes)[32])
{
    struct hash_checkpoint *c;

    if (!t->is_directory || !needs_hashing(t)) {
        return NULL;
    }
    c = mem_alloc(sizeof *c);
    *c = (struct hash_checkpoint){
        .path = path_for(state_dir, t->path),
        .tree = t,
        .piece_length = piece_length,
        .hashes = hashes,
        .has_inodes = guard_is_native(t->path),
        .hashed = mem_calloc(t->count, sizeof *c->hashed),
        .unsaved = mem_calloc(t->count, sizeof *c->unsaved),
        .saved_ms = clock_now_ms()};
    pthread_mutex_init(&c->lock, NULL);
    load(c, t);
    return c;
}

/* ---- Writing ------------------------------------------------------------- */

static void add_record(const struct hash_checkpoint *c,
                       const struct tree_file *f, struct buf *out)
{
    const struct checkpoint_record head = {.piece_length = c->piece_length,
                                           .piece_count = f->piece_count};
    struct checkpoint_record *r = (void *)buf_reserve(out, size_of(&head));

    if (r != NULL) {
        *r = head;
        identify(c, f, r->file_id);
        memcpy(r + 1, c->hashes + f->first_piece, size_of(r) - sizeof *r);
        r->checksum = checksum_of(r);
        buf_commit(out, size_of(r));
    }
}

/* One write, since the folder may be shared in two groups at once. */
static void save_locked(struct hash_checkpoint *c)
{
    const int fd =
        open(c->path, O_WRONLY | O_APPEND | O_CREAT | O_CLOEXEC, 0600);
    struct buf records;

    buf_init(&records, CHECKPOINT_BYTES_MAX);
    for (size_t i = 0; i < c->unsaved_count; i++) {
        add_record(c, &c->tree->files[c->unsaved[i]], &records);
    }
    if (fd < 0 ||
        fd_write_all(fd, buf_head(&records), buf_length(&records)) < 0) {
        log_warn("share", "cannot write %s", c->path);
    }
    fd_close(fd);
    buf_close(&records);
    c->unsaved_count = 0;
    c->saved_ms = clock_now_ms();
}

void hash_checkpoint_add_piece(struct hash_checkpoint *c, size_t file)
{
    const struct tree_file *f;

    if (c == NULL) {
        return;
    }
    f = &c->tree->files[file];
    pthread_mutex_lock(&c->lock);
    /* Only hashing finds a private key, so such a file must be read again. */
    if (++c->hashed[file] == f->piece_count && !f->is_key) {
        c->unsaved[c->unsaved_count++] = (uint32_t)file;
        if (clock_now_ms() - c->saved_ms >= HASH_CHECKPOINT_INTERVAL_MS) {
            save_locked(c);
        }
    }
    pthread_mutex_unlock(&c->lock);
}

void hash_checkpoint_save(struct hash_checkpoint *c)
{
    if (c != NULL) {
        pthread_mutex_lock(&c->lock);
        if (c->unsaved_count > 0) {
            save_locked(c);
        }
        pthread_mutex_unlock(&c->lock);
    }
}

void hash_checkpoint_free(struct hash_checkpoint *c)
{
    if (c != NULL) {
        pthread_mutex_destroy(&c->lock);
        free(c->unsaved);
        free(c->hashed);
        free(c->path);
        free(c);
    }
}

/* ---- Deleting ------------------------------------------------------------ */

void hash_checkpoint_delete(const char *state_dir, const char *path)
{
    char *file = path_for(state_dir, path);

    (void)unlink(file);
    free(file);
}

void hash_checkpoint_expire(const char *state_dir)
{
    const int64_t oldest = clock_wall() - HASH_CHECKPOINT_KEEP_DAYS * 86400;
    DIR *dir = opendir(state_dir);
    const struct dirent *entry;
    struct stat status;

    if (dir == NULL) {
        return;
    }
    while ((entry = readdir(dir)) != NULL) {
        if (fnmatch(FILE_NAME("*"), entry->d_name, 0) == 0 &&
            fstatat(dirfd(dir), entry->d_name, &status, 0) == 0 &&
            status.st_mtime < oldest) {
            (void)unlinkat(dirfd(dir), entry->d_name, 0);
        }
    }
    closedir(dir);
}

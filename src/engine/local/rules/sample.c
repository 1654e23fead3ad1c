/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/rules/sample.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "engine/local/disk/beneath.h"
#include "engine/local/disk/crc32c.h"
#include "engine/local/disk/exclusion.h"
#include "engine/local/disk/mounts.h"
#include "engine/local/disk/treewalk.h"
#include "engine/local/rules/plain.h"
#include "engine/local/rules/rules.h"
#include "engine/local/store/storage_stamp.h"
#include "util/buf.h"
#include "util/fd.h"
#include "util/map.h"
#include "util/mem.h"
#include "wire/manifest.h"

enum {
    SAMPLE_FILES = 16,
    PART_FILES = 8,
    SUBDIRECTORY_FILES = 4, /* at most, from one subdirectory of the top */
    SAMPLE_DIRECTORIES = 64,
    HEAD_BYTES = 4096,
    TELLING_BYTES = 4, /* shorter files are often equal by chance */
    NS_PER_S = 1000000000,
};

struct sampler {
    struct treewalk walk;
    struct buf *packed;
    unsigned files, limit, directories;
    const struct map *entries; /* the only ones to sample; or NULL */
    sample_skip_cb skips;      /* or NULL */
    const void *arg;
    bool needs_content;
};

/* Returns a checksum of a file's size and first bytes, or 0 if it cannot be
 * read. */
static uint64_t checksum(int dir, const char *path)
{
    uint8_t head[HEAD_BYTES];
    struct stat status;
    const int fd = beneath_open_file(dir, path, O_RDONLY, &status);
    const ssize_t size = fd >= 0 ? pread(fd, head, sizeof head, 0) : -1;

    fd_close(fd);
    return size < 0 ? 0
                    : ((uint64_t)status.st_size + 1) << 32 |
                          crc32c(0, head, (size_t)size);
}

static void pack_file(struct buf *out, const char *path,
                      const struct storage_stamp *stamp, uint64_t sum)
{
    pack_text(out, path);
    pack_number(out, stamp->inode);
    pack_number(out, (uint64_t)stamp->ctime_ns);
    pack_number(out, sum);
}

/* Hidden files are not sampled: they stay behind when a folder is emptied with
 * "rm *", and so prove nothing. */
static enum leftout_cause judge(void *arg, const struct treewalk_entry *x)
{
    const struct sampler *s = arg;

    if (s->entries != NULL && map_get_text(s->entries, x->path) != NULL) {
        return LEFTOUT_NONE;
    }
    if (s->skips != NULL &&
        s->skips(s->arg, x->path, S_ISDIR(x->status.st_mode))) {
        return LEFTOUT_IGNORED;
    }
    return exclusion_is_temporary(x->name) ? LEFTOUT_TEMPORARY
                                           : rules_ask_plain(x);
}

static int on_file(void *arg, const struct treewalk_entry *x)
{
    struct sampler *s = arg;
    struct storage_stamp stamp;

    if (S_ISREG(x->status.st_mode) &&
        (x->status.st_size >= TELLING_BYTES || !s->needs_content)) {
        storage_make_stamp(&x->status, &stamp);
        pack_file(s->packed, x->path, &stamp, checksum(x->parent->fd, x->name));
        s->files++;
    }
    return s->files >= s->limit;
}

static int on_directory(void *arg, struct treewalk_dir *d)
{
    struct sampler *s = arg;
    const unsigned limit = s->limit;

    if (d->depth == 2 && s->files + SUBDIRECTORY_FILES < limit) {
        s->limit = s->files + SUBDIRECTORY_FILES;
    }
    if (++s->directories < SAMPLE_DIRECTORIES) {
        (void)treewalk_read(&s->walk, d);
    }
    s->limit = limit;
    return s->files >= limit || s->directories >= SAMPLE_DIRECTORIES;
}

static void take(struct sampler *s, int dir, const char *path)
{
    static const atomic_bool never;
    const int fd = openat(dir, path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);

    s->walk = (struct treewalk){.cancel = &never,
                                .paths = s->entries,
                                .judge = judge,
                                .on_file = on_file,
                                .on_directory = on_directory,
                                .arg = s};
    if (fd >= 0) {
        (void)treewalk_run(&s->walk, fd);
    }
}

void sample_take(const char *top, struct buf *out)
{
    take(&(struct sampler){.packed = out, .limit = SAMPLE_FILES}, AT_FDCWD,
         top);
}

static void take_entry(struct sampler *s, int dir, const char *name)
{
    struct map *names = map_new();

    (void)map_put_text(names, name, names);
    s->entries = names;
    take(s, dir, ".");
    map_free(names, NULL);
}

static int compare_names(const void *a, const void *b)
{
    return strcmp(*(char *const *)a, *(char *const *)b);
}

/* In the order of the names, since that of a map differs from run to run. */
void sample_take_entries(int dir, const struct map *names, struct buf *out)
{
    struct sampler s = {
        .packed = out, .limit = PART_FILES, .needs_content = true};
    char **sorted = mem_calloc(map_count(names) + 1, sizeof *sorted);
    size_t cursor = 0, count = 0, size;
    const void *name;

    while (map_next(names, &cursor, &name, &size) != NULL) {
        sorted[count++] = mem_strndup(name, size);
    }
    qsort(sorted, count, sizeof *sorted, compare_names);
    for (size_t i = 0; i < count; i++) {
        if (s.files < s.limit && s.directories < SAMPLE_DIRECTORIES) {
            take_entry(&s, dir, sorted[i]);
            s.directories -= s.directories > 0; /* each walk counts `dir` */
        }
        free(sorted[i]);
    }
    free(sorted);
}

void sample_take_entry(int dir, const char *name, struct buf *out)
{
    take_entry(&(struct sampler){.packed = out,
                                 .limit = PART_FILES,
                                 .needs_content = true},
               dir, name);
}

void sample_take_others(int dir, sample_skip_cb skips, const void *arg,
                        struct buf *out)
{
    take(&(struct sampler){.packed = out,
                           .limit = PART_FILES,
                           .skips = skips,
                           .arg = arg,
                           .needs_content = true},
         dir, ".");
}

/* Such a file has the inode 0, and its mtime in place of the ctime. */
void sample_add_stamp(const char *name, uint64_t size, int64_t mtime_ns,
                      struct buf *out)
{
    pack_file(out, name, &(struct storage_stamp){.ctime_ns = mtime_ns},
              (size + 1) << 32);
}

struct sampled_file {
    const char *path;
    uint64_t inode, sum;
    int64_t ctime_ns;
};

static bool unpack_file(struct unpack *sample, struct sampled_file *f)
{
    f->path = unpack_text(sample);
    f->inode = unpack_number(sample);
    f->ctime_ns = (int64_t)unpack_number(sample);
    f->sum = unpack_number(sample);
    return f->path != NULL;
}

struct unpack sample_unpack(const struct buf *sample)
{
    return (struct unpack){buf_head(sample), buf_length(sample), false};
}

const char *sample_next_path(struct unpack *sample)
{
    struct sampled_file f;

    return unpack_file(sample, &f) ? f.path : NULL;
}

static bool has_size(const struct stat *status, const struct sampled_file *f)
{
    return (uint32_t)status->st_size + 1 == f->sum >> 32;
}

static bool is_untouched(const struct stat *status,
                         const struct sampled_file *f)
{
    struct storage_stamp now;

    storage_make_stamp(status, &now);
    return now.inode == f->inode && now.ctime_ns == f->ctime_ns &&
           has_size(status, f);
}

/* An mtime that was taken from a manifest has only whole seconds. */
static bool has_mtime(const struct storage_stamp *now,
                      const struct sampled_file *f)
{
    return now->mtime_ns == f->ctime_ns ||
           now->mtime_ns - now->mtime_ns % NS_PER_S == f->ctime_ns;
}

/* Whether `path` is still the sampled file. Inode numbers are reused, so the
 * file must also have existed when it was sampled. */
static bool is_same_inode(int dir, const char *path, const struct stat *status,
                          const struct sampled_file *f)
{
    struct storage_stamp now;
    int64_t birth_ns;

    if (f->inode == 0) {
        storage_make_stamp(status, &now);
        return has_size(status, f) && has_mtime(&now, f);
    }
    if (status->st_ino != f->inode || is_untouched(status, f)) {
        return status->st_ino == f->inode;
    }
    birth_ns = mounts_birth_ns(dir, path);
    return birth_ns != 0 && birth_ns <= f->ctime_ns;
}

static void count_file(int dir, const struct stat *status,
                       const struct sampled_file *f, struct sample_match *n)
{
    const bool is_same = is_same_inode(dir, f->path, status, f);
    const bool is_as_sampled = is_untouched(status, f);
    const bool is_unchanged =
        is_as_sampled ||
        (has_size(status, f) && checksum(dir, f->path) == f->sum);

    n->present++;
    n->equal += is_same || is_unchanged;
    n->same_inode += is_same;
    n->unchanged += is_unchanged;
    n->renamed += status->st_ino == f->inode && is_unchanged && !is_as_sampled;
}

/* Add the entries of the directory that the first `length` bytes of `path`
 * name, with their slash. The directory's own key shows that it is listed. */
static void list_directory(int dir, const char *path, size_t length,
                           struct map *listing)
{
    char *prefix = mem_strndup(path, length);
    const int fd =
        beneath_open(dir, length > 0 ? prefix : ".", O_RDONLY | O_DIRECTORY, 0);
    DIR *list = fd >= 0 ? fdopendir(fd) : NULL;
    const struct dirent *entry;

    (void)map_put_text(listing, prefix, mem_calloc(1, sizeof(struct stat)));
    while (list != NULL && (entry = readdir(list)) != NULL) {
        char *inside = mem_printf("%s%s", prefix, entry->d_name);

        free(map_put_text(listing, inside, mem_calloc(1, sizeof(struct stat))));
        free(inside);
    }
    if (list != NULL) {
        closedir(list);
    } else {
        fd_close(fd);
    }
    free(prefix);
}

static bool look_up(int dir, const char *path, struct map *listing,
                    struct stat *status)
{
    const size_t length = (size_t)(plain_last_name(path) - path);
    struct stat *known;

    if (listing == NULL) {
        return beneath_stat(dir, path, status) == 0;
    }
    if (map_get(listing, path, length) == NULL) {
        list_directory(dir, path, length, listing);
    }
    known = map_get_text(listing, path);
    if (known == NULL ||
        (known->st_mode == 0 && beneath_stat(dir, path, known) < 0)) {
        return false;
    }
    *status = *known;
    return true;
}

/* Stops once `enough` files are equal. */
static struct sample_match compare(int dir, struct unpack sample,
                                   struct map *listing, unsigned enough)
{
    struct sample_match n = {0};
    struct sampled_file f;
    struct stat status;

    while (n.equal < enough && unpack_file(&sample, &f)) {
        const bool is_at_top = strchr(f.path, '/') == NULL;

        n.all++;
        n.top_all += is_at_top;
        n.newest_ns = f.ctime_ns > n.newest_ns ? f.ctime_ns : n.newest_ns;
        if (look_up(dir, f.path, listing, &status)) {
            n.top_present += is_at_top;
            count_file(dir, &status, &f, &n);
        }
    }
    return n;
}

bool sample_lacks_top_files(const struct sample_match *n)
{
    return n->top_all > 0 && n->top_present == 0;
}

struct sample_match sample_compare(const char *top, struct unpack sample)
{
    const int dir = open(top, O_PATH | O_DIRECTORY | O_CLOEXEC);
    const struct sample_match n = compare(dir, sample, NULL, UINT_MAX);

    fd_close(dir);
    return n;
}

struct sample_match sample_compare_at(int dir, const struct buf *sample)
{
    return compare(dir, sample_unpack(sample), NULL, UINT_MAX);
}

struct sample_match sample_compare_listed(int dir, const struct buf *sample,
                                          struct map *listing)
{
    return compare(dir, sample_unpack(sample), listing, UINT_MAX);
}

bool sample_has_any(int dir, const struct buf *sample)
{
    return compare(dir, sample_unpack(sample), NULL, 1).equal > 0;
}

bool sample_has_file(int dir, const char *name, const struct buf *sample)
{
    struct unpack u = sample_unpack(sample);
    struct sampled_file f;
    struct stat status;

    return unpack_file(&u, &f) && beneath_stat(dir, name, &status) == 0 &&
           (is_same_inode(dir, name, &status, &f) ||
            checksum(dir, name) == f.sum);
}

bool sample_is_current(int dir, const struct buf *sample)
{
    struct unpack u = sample_unpack(sample);
    struct sampled_file f;
    struct stat status;

    while (unpack_file(&u, &f)) {
        if (beneath_stat(dir, f.path, &status) < 0 ||
            !is_untouched(&status, &f)) {
            return false;
        }
    }
    return true;
}

/* A walk that ends with 1 at the first sampled file, or at a read error. */
struct sample_hunt {
    struct treewalk walk;
    struct unpack sample;
};

/* All empty files have the same checksum, so only their inodes count. */
static bool is_file_of(const struct treewalk_entry *x,
                       const struct sampled_file *f)
{
    if (is_same_inode(x->parent->fd, x->name, &x->status, f)) {
        return true;
    }
    return x->status.st_size > 0 && has_size(&x->status, f) &&
           checksum(x->parent->fd, x->name) == f->sum;
}

static int hunt_file(void *arg, const struct treewalk_entry *x)
{
    struct unpack sample = ((const struct sample_hunt *)arg)->sample;
    struct sampled_file f;

    while (S_ISREG(x->status.st_mode) && unpack_file(&sample, &f)) {
        if (is_file_of(x, &f)) {
            return 1;
        }
    }
    return 0;
}

static int hunt_directory(void *arg, struct treewalk_dir *d)
{
    const struct sample_hunt *h = arg;

    return d->depth <= MANIFEST_DEPTH_MAX ? treewalk_read(&h->walk, d) : 0;
}

static enum leftout_cause skip_junk(void *arg, const struct treewalk_entry *x)
{
    (void)arg;
    return rules_ask_plain(x);
}

static int hunt_left_out(void *arg, const char *path, enum leftout_cause cause)
{
    (void)arg;
    (void)path;
    return cause == LEFTOUT_NONE && errno != ENOENT;
}

bool sample_is_gone(const char *top, struct unpack sample)
{
    static const atomic_bool never;
    const struct sample_match n = sample_compare(top, sample);
    struct sample_hunt h = {.walk = {.cancel = &never,
                                     .judge = skip_junk,
                                     .on_left_out = hunt_left_out,
                                     .on_file = hunt_file,
                                     .on_directory = hunt_directory,
                                     .arg = &h},
                            .sample = sample};
    int fd;

    if (n.all == 0 || n.equal > 0) {
        return false;
    }
    fd = open(top, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    return fd >= 0 && treewalk_run(&h.walk, fd) == 0;
}

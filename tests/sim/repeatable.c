/* SPDX-License-Identifier: MIT */
/* repeatable: except with --turns, the course of a story depends neither on the
 * real time and chance, nor on where its files lie. The linker sends the
 * engine's calls here (--wrap). */
#include "config.h"

#include <dirent.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/queue.h>
#include <sys/stat.h>
#include <sys/xattr.h>
#include <unistd.h>

#include "crypto/pubkey.h"
#include "crypto/random.h"
#include "crypto/sha256.h"
#include "engine/local/disk/guard.h"
#include "engine/local/store/storage_stamp.h"
#include "sim/sim.h"
#include "util/clock.h"
#include "util/fd.h"
#include "util/hex.h"
#include "util/mem.h"

enum { EXIT_SKIP = 77, FIRST_SECOND = 2000000000 };

/* ---- The disk ----------------------------------------------------------- */

/* Without marks or exact dates the engine takes other paths. */
static bool is_fit(const char *directory)
{
    char *path = mem_join(directory, "p2p-sim-XXXXXX");
    const int fd = mkostemp(path, O_CLOEXEC);
    const bool is = fd >= 0 && fsetxattr(fd, "user.probe", "", 0, 0) == 0 &&
                    guard_works(directory);

    if (fd >= 0) {
        (void)unlink(path);
    }
    fd_close(fd);
    free(path);
    return is;
}

const char *repeatable_start(void)
{
    const char *const choices[] = {getenv("SIM_DIR"), "/dev/shm", "/tmp",
                                   "/var/tmp"};

    (void)umask(022);
    (void)setenv("TZ", "UTC0", 1);
    for (size_t i = 0; i < sizeof choices / sizeof *choices; i++) {
        if (choices[i] != NULL && is_fit(choices[i])) {
            return choices[i];
        }
    }
    puts("skipped: no directory with extended attributes; set SIM_DIR");
    exit(EXIT_SKIP);
}

/* The key of a copy is the hash of its path, and gives the order of rows. */
WRAP(sha256_digest);
void wrap_sha256_digest(const void *data, size_t size, uint8_t out[SHA256_SIZE])
{
    const size_t top = world->takes_turns ? 0 : strlen(world->top);
    const size_t skip =
        top > 0 && size > top && memcmp(data, world->top, top) == 0 ? top : 0;

    real_sha256_digest((const uint8_t *)data + skip, size - skip, out);
}

static struct renamed *find_renamed(uint64_t inode)
{
    for (uint64_t i = 0; i < SIM_RENAMED; i++) {
        struct renamed *r = &world->renamed[(inode + i) % SIM_RENAMED];

        if (r->inode == inode || r->inode == 0) {
            return r;
        }
    }
    sim_fail("too many files are renamed");
}

void repeatable_note_rename(int dir, const char *path)
{
    struct stat status;

    if (!world->takes_turns &&
        fstatat(dir, path, &status, AT_SYMLINK_NOFOLLOW) == 0) {
        struct renamed *r = find_renamed(status.st_ino);

        r->inode = status.st_ino;
        r->times++;
    }
}

/* Whether a real ctime changes depends on the kernel's tick. This one changes
 * with each rename, and with the date, which each edit sets. */
WRAP(storage_make_stamp);
void wrap_storage_make_stamp(const struct stat *status,
                             struct storage_stamp *out)
{
    real_storage_make_stamp(status, out);
    if (!world->takes_turns) {
        out->ctime_ns = out->mtime_ns + find_renamed(status->st_ino)->times;
    }
}

/* ---- Directories, read in the order of their names ---------------------- */

struct sorted {
    LIST_ENTRY(sorted) link;
    DIR *dir;
    struct dirent64 *entries;
    size_t count, next;
};
static LIST_HEAD(, sorted) directories;

WRAP(readdir64);
WRAP(rewinddir);
WRAP(closedir);

static int compare_names(const void *a, const void *b)
{
    return strcmp(((const struct dirent64 *)a)->d_name,
                  ((const struct dirent64 *)b)->d_name);
}

static struct sorted *find_sorted(const DIR *dir)
{
    struct sorted *s = LIST_FIRST(&directories);

    while (s != NULL && s->dir != dir) {
        s = LIST_NEXT(s, link);
    }
    return s;
}

static struct sorted *read_sorted(DIR *dir)
{
    struct sorted *s = mem_calloc(1, sizeof *s);
    const struct dirent64 *e;

    s->dir = dir;
    while ((e = real_readdir64(dir)) != NULL) {
        s->entries = mem_resize(s->entries, s->count + 1, sizeof *e);
        memcpy(&s->entries[s->count++], e,
               e->d_reclen < sizeof *e ? e->d_reclen : sizeof *e);
    }
    if (s->count > 0) {
        qsort(s->entries, s->count, sizeof *e, compare_names);
    }
    LIST_INSERT_HEAD(&directories, s, link);
    return s;
}

static void drop_sorted(const DIR *dir)
{
    struct sorted *s = find_sorted(dir);

    if (s != NULL) {
        LIST_REMOVE(s, link);
        free(s->entries);
        free(s);
    }
}

struct dirent64 *wrap_readdir64(DIR *dir)
{
    struct sorted *s;

    if (world->takes_turns) {
        return real_readdir64(dir);
    }
    s = find_sorted(dir);
    s = s != NULL ? s : read_sorted(dir);
    return s->next < s->count ? &s->entries[s->next++] : NULL;
}

/* Its name where the two kinds of entry are the same. */
struct dirent64 *wrap_readdir(DIR *dir) __asm__("__wrap_readdir");
struct dirent64 *wrap_readdir(DIR *dir)
{
    return wrap_readdir64(dir);
}

void wrap_rewinddir(DIR *dir)
{
    drop_sorted(dir);
    real_rewinddir(dir);
}

int wrap_closedir(DIR *dir)
{
    drop_sorted(dir);
    return real_closedir(dir);
}

/* ---- Time and chance ---------------------------------------------------- */

int64_t repeatable_wall_ms(void)
{
    return FIRST_SECOND * INT64_C(1000) + world->now_ms;
}

WRAP(clock_wall);
int64_t wrap_clock_wall(void)
{
    return world->takes_turns ? real_clock_wall() : repeatable_wall_ms() / 1000;
}

WRAP(clock_now_ms);
int64_t wrap_clock_now_ms(void)
{
    return world->takes_turns ? real_clock_now_ms() : world->now_ms;
}

WRAP(clock_boot_ms);
int64_t wrap_clock_boot_ms(void)
{
    return world->takes_turns ? real_clock_boot_ms() : world->now_ms;
}

/* A real signature is random, and so would be the group's id. */
WRAP(pubkey_sign);
void wrap_pubkey_sign(const struct key *k, const void *data, size_t size,
                      char out[PUBKEY_SIGNATURE_MAX])
{
    uint8_t digest[SHA256_SIZE];

    if (world->takes_turns) {
        real_pubkey_sign(k, data, size, out);
        return;
    }
    real_sha256_digest(data, size, digest);
    hex_encode(digest, sizeof digest, out);
}

WRAP(pubkey_check);
bool wrap_pubkey_check(const char *pubkey, const void *data, size_t size,
                       const char *signature)
{
    char expected[PUBKEY_SIGNATURE_MAX];

    if (world->takes_turns) {
        return real_pubkey_check(pubkey, data, size, signature);
    }
    wrap_pubkey_sign(NULL, data, size, expected);
    return strcmp(signature, expected) == 0;
}

WRAP(random_fill);
void wrap_random_fill(void *out, size_t size)
{
    if (world->takes_turns) {
        real_random_fill(out, size);
        return;
    }
    for (size_t i = 0; i < size; i++) {
        ((uint8_t *)out)[i] = (uint8_t)schedule_below(256);
    }
}

WRAP(random_below);
uint32_t wrap_random_below(uint32_t limit)
{
    return world->takes_turns ? real_random_below(limit)
                              : schedule_below(limit);
}

WRAP(random_hex);
void wrap_random_hex(size_t size, char *out)
{
    uint8_t *bytes = mem_alloc(size);

    wrap_random_fill(bytes, size);
    hex_encode(bytes, size, out);
    free(bytes);
}

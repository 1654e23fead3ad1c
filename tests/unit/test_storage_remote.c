/* SPDX-License-Identifier: MIT */
/* A call to a network disk may never return, so the loop must neither make one
 * nor need a lock that is held during one. */
#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <fcntl.h>
#include <pthread.h>
#include <sched.h>
#include <stdatomic.h>
#include <sys/stat.h>
#include <sys/uio.h>
#include <time.h>

#include "../lib/sample.h"
#include "engine/local/disk/staging.h"
#include "engine/local/store/storage_files.h"
#include "util/err.h"
#include "wire/manifest.h"

enum { PIECE = 16384, SIZE = 2 * PIECE, DEADLINE_S = 60 };

static struct storage *watched;
static unsigned stats, stats_under_lock;
static atomic_uint closes;
static _Thread_local unsigned own_closes;
static _Thread_local void (*during_close)(void);
static struct storage *idle;
static bool was_idle_freed, is_native_disk;
static unsigned remote_checks;

bool fake_guard_works(const char *directory) __asm__("__wrap_guard_works");
uint64_t fake_device(const char *path) __asm__("__wrap_diskping_remote_device");
bool counted_is_remote(int fd) __asm__("__wrap_mounts_is_remote");
int counted_fstat(int fd, struct stat *status) __asm__("__wrap_fstat");
int counted_close(int fd) __asm__("__wrap_close");
int real_close(int fd) __asm__("__real_close");

bool fake_guard_works(const char *directory)
{
    (void)directory;
    return is_native_disk;
}

bool counted_is_remote(int fd)
{
    (void)fd;
    remote_checks++;
    return !is_native_disk;
}

uint64_t fake_device(const char *path)
{
    (void)path;
    return 1;
}

int counted_fstat(int fd, struct stat *status)
{
    if (watched != NULL) {
        stats++;
        if (pthread_mutex_trylock(&watched->lock) == 0) {
            pthread_mutex_unlock(&watched->lock);
        } else {
            stats_under_lock++;
        }
    }
    return fstatat(fd, "", status, AT_EMPTY_PATH);
}

int counted_close(int fd)
{
    own_closes++;
    closes++;
    if (during_close != NULL) {
        during_close();
    }
    return real_close(fd);
}

static void storage_write_examines_its_file_without_the_lock(void **unused)
{
    struct manifest *m = sample_single("film", SIZE, PIECE);
    char *directory = sample_directory();
    uint8_t data[PIECE];
    struct storage *s;

    (void)unused;
    assert_int_equal(storage_create(m, directory, NULL, &s, NULL), 0);
    watched = s;
    for (uint32_t i = 0; i < m->piece_count; i++) {
        assert_int_equal(
            storage_write(s, i, 0, data, sample_piece(m, i, data), NULL), 0);
    }
    watched = NULL;
    assert_true(stats >= m->piece_count);
    assert_int_equal(stats_under_lock, 0);
    storage_unref(s);
    manifest_free(m);
    sample_remove(directory);
}

static void storage_unref_closes_a_read_file_on_another_thread(void **unused)
{
    struct manifest *m = sample_single("film", SIZE, PIECE);
    char *directory = sample_directory();
    uint8_t data[PIECE];
    struct storage *s;

    (void)unused;
    sample_write(directory, "film", SIZE);
    assert_int_equal(storage_open(m, directory, NULL, &s, NULL), 0);
    assert_int_equal(
        storage_read(s, 0, 0, &(struct iovec){data, PIECE}, 1, NULL), 0);
    closes = own_closes = 0;
    storage_unref(s);
    assert_int_equal(own_closes, 0);
    while (closes == 0) {
        sched_yield();
    }
    manifest_free(m);
    sample_remove(directory);
}

static void *free_idle(void *unused)
{
    storage_unref(idle);
    return unused;
}

static void free_idle_on_another_thread(void)
{
    const struct timespec deadline = {.tv_sec = time(NULL) + DEADLINE_S};
    pthread_t thread;

    during_close = NULL;
    was_idle_freed = pthread_create(&thread, NULL, free_idle, NULL) == 0 &&
                     pthread_timedjoin_np(thread, NULL, &deadline) == 0;
}

static void storage_unref_waits_for_no_lock_of_another_item(void **unused)
{
    struct manifest *m = sample_single("film", SIZE, PIECE);
    char *directory = sample_directory();
    struct staging_lock *other = staging_lock(open(directory, O_RDONLY), false);

    (void)unused;
    sample_write(directory, "film", SIZE);
    assert_int_equal(storage_open(m, directory, NULL, &idle, NULL), 0);
    during_close = free_idle_on_another_thread;
    staging_unlock(other);
    assert_true(was_idle_freed);
    manifest_free(m);
    sample_remove(directory);
}

static unsigned count_remote_checks_of_download(bool is_native)
{
    struct manifest *m = sample_single("film", PIECE, PIECE);
    char *directory = sample_directory();
    uint8_t data[PIECE];
    struct storage *s;

    is_native_disk = is_native;
    remote_checks = 0;
    assert_int_equal(storage_create(m, directory, NULL, &s, NULL), 0);
    assert_int_equal(
        storage_write(s, 0, 0, data, sample_piece(m, 0, data), NULL), 0);
    assert_int_equal(storage_finish(s, NULL), 0);
    storage_unref(s);
    manifest_free(m);
    sample_remove(directory);
    return remote_checks;
}

static void storage_never_asks_whether_a_native_disk_is_remote(void **unused)
{
    (void)unused;
    assert_int_equal(count_remote_checks_of_download(true), 0);
    assert_int_equal(count_remote_checks_of_download(false), 1);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(storage_write_examines_its_file_without_the_lock),
        cmocka_unit_test(storage_unref_closes_a_read_file_on_another_thread),
        cmocka_unit_test(storage_unref_waits_for_no_lock_of_another_item),
        cmocka_unit_test(storage_never_asks_whether_a_native_disk_is_remote),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}

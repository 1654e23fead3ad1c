/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <fcntl.h>
#include <signal.h>
#include <sqlite3.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include "../lib/faultyread.h"
#include "../lib/sample.h"
#include "engine/local/disk/crc32c.h"
#include "engine/local/index/dbfile.h"
#include "engine/local/index/profiledb.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/mem.h"

enum { KEYS = 3000 };

struct fixture {
    char *dir, *path;
    struct profiledb *db;
    int model[KEYS]; /* 0: no row */
    bool was_seen[KEYS];
    int seen, damaged;
};

static void reopen(struct fixture *f)
{
    profiledb_close(f->db);
    assert_int_equal(profiledb_open(f->dir, &f->db, NULL), 0);
}

static void shut(struct fixture *f)
{
    profiledb_close(f->db);
    f->db = NULL;
}

static int set_up(void **state)
{
    struct fixture *f = mem_calloc(1, sizeof *f);

    f->dir = sample_directory();
    f->path = mem_printf("%s/profile.db", f->dir);
    reopen(f);
    *state = f;
    return 0;
}

static int tear_down(void **state)
{
    struct fixture *f = *state;

    shut(f);
    sample_remove(f->dir);
    free(f->path);
    free(f);
    return 0;
}

static void put(struct fixture *f, enum profiledb_table table, int n, int value)
{
    char key[16], text[16];

    snprintf(key, sizeof key, "%04d", n);
    snprintf(text, sizeof text, "v%d", value);
    profiledb_put(f->db, table, key, 4, text, strlen(text));
    f->model[n] = value;
}

/* The value, 0 for none, or a code. */
static int get(const struct fixture *f, enum profiledb_table table, int n)
{
    uint8_t *value = NULL;
    char key[16];
    int code;

    snprintf(key, sizeof key, "%04d", n);
    code = profiledb_get(f->db, table, key, 4, &value, NULL);
    code = code == 0 ? (int)strtol((char *)value + 1, NULL, 10) : code;
    free(value);
    return code == P2P_ENOENT ? 0 : code;
}

static void check_row(void *arg, const struct profiledb_row *row)
{
    struct fixture *f = arg;
    int n = (int)strtol((const char *)row->key, NULL, 10);

    if (row->is_damaged) {
        f->damaged++;
        return;
    }
    assert_in_range(n, 0, KEYS - 1);
    assert_false(f->was_seen[n]);
    assert_int_equal(strtol((const char *)row->value + 1, NULL, 10),
                     f->model[n]);
    f->was_seen[n] = true;
    f->seen++;
}

static int count_rows(struct fixture *f, enum profiledb_table table,
                      const char *prefix)
{
    memset(f->was_seen, 0, sizeof f->was_seen);
    f->seen = f->damaged = 0;
    assert_int_equal(
        profiledb_each(f->db, table, prefix, strlen(prefix), check_row, f), 0);
    return f->seen;
}

static int count_model(const struct fixture *f, int from, int to)
{
    int count = 0;

    for (int n = from; n < to; n++) {
        count += f->model[n] != 0;
    }
    return count;
}

static void change_randomly(struct fixture *f, enum profiledb_table table,
                            unsigned *seed)
{
    int n = rand_r(seed) % KEYS;
    int what = rand_r(seed) % 100;
    char key[16];

    snprintf(key, sizeof key, "%04d", n);
    if (what < 85) {
        put(f, table, n, 1 + rand_r(seed) % 9999);
    } else if (what < 98) {
        profiledb_delete(f->db, table, key, 4);
        f->model[n] = 0;
    } else {
        profiledb_delete_prefix(f->db, table, key, 3);
        memset(&f->model[n - n % 10], 0, 10 * sizeof *f->model);
    }
    n = rand_r(seed) % KEYS;
    assert_int_equal(get(f, table, n), f->model[n]);
}

static void follows_model(struct fixture *f, enum profiledb_table table)
{
    unsigned seed = 21;

    memset(f->model, 0, sizeof f->model);
    for (int round = 0; round < 12; round++) {
        for (int i = 0; i < 500; i++) {
            change_randomly(f, table, &seed);
        }
        assert_int_equal(count_rows(f, table, ""), count_model(f, 0, KEYS));
        assert_int_equal(count_rows(f, table, "12"),
                         count_model(f, 1200, 1300));
        if (round % 3 == 1) {
            assert_int_equal(profiledb_flush(f->db, NULL), 0);
        } else if (round % 6 == 2) {
            reopen(f);
        }
    }
    profiledb_delete_prefix(f->db, table, "", 0);
    reopen(f);
    assert_int_equal(count_rows(f, table, ""), 0);
}

static void reads_follow_writes(void **state)
{
    follows_model(*state, PROFILEDB_ITEMS);
    follows_model(*state, PROFILEDB_DETAILS);
}

static void failed_commit_is_repeated(void **state)
{
    struct fixture *f = *state;
    struct rlimit old, small;
    struct err e = {0};
    int code;

    signal(SIGXFSZ, SIG_IGN);
    getrlimit(RLIMIT_FSIZE, &old);
    small = (struct rlimit){1, old.rlim_max};
    setrlimit(RLIMIT_FSIZE, &small);
    put(f, PROFILEDB_ITEMS, 7, 70);
    code = profiledb_flush(f->db, &e);
    setrlimit(RLIMIT_FSIZE, &old);
    assert_true(code < 0);
    assert_non_null(strstr(e.text, "profile.db"));
    assert_int_equal(get(f, PROFILEDB_ITEMS, 7), 70);
    assert_int_equal(profiledb_flush(f->db, &e), 0);
    assert_int_equal(profiledb_failure(f->db, &e), 0);
    reopen(f);
    assert_int_equal(get(f, PROFILEDB_ITEMS, 7), 70);
}

static void run_sql(struct fixture *f, const char *text)
{
    sqlite3 *sql;

    shut(f);
    assert_int_equal(sqlite3_open(f->path, &sql), SQLITE_OK);
    assert_int_equal(sqlite3_exec(sql, text, NULL, NULL, NULL), SQLITE_OK);
    sqlite3_close(sql);
}

static void changed_row_is_reported(void **state)
{
    struct fixture *f = *state;

    put(f, PROFILEDB_ITEMS, 1, 10);
    put(f, PROFILEDB_ITEMS, 2, 20);
    run_sql(f, "UPDATE items SET value = x'763131' WHERE value = x'763130'");
    reopen(f);
    assert_int_equal(get(f, PROFILEDB_ITEMS, 1), P2P_EVERIFY);
    assert_int_equal(count_rows(f, PROFILEDB_ITEMS, ""), 1);
    assert_int_equal(f->damaged, 1);
}

static void newer_version_is_untouched(void **state)
{
    struct fixture *f = *state;
    uint8_t *before, *after;
    size_t size, size_after;
    struct err e = {0};

    run_sql(f, "PRAGMA user_version = 2");
    assert_int_equal(fd_read_file(f->path, 1 << 20, &before, &size), 0);
    assert_int_equal(profiledb_open(f->dir, &f->db, &e), P2P_ENOTSUP);
    assert_non_null(strstr(e.text, "upgrade p2ptui"));
    assert_int_equal(fd_read_file(f->path, 1 << 20, &after, &size_after), 0);
    assert_int_equal(size, size_after);
    assert_memory_equal(before, after, size);
    free(before);
    free(after);
}

static void fill(struct fixture *f)
{
    for (int n = 0; n < KEYS; n++) {
        put(f, PROFILEDB_ITEMS, n, n + 1);
        put(f, PROFILEDB_DETAILS, n, n + 1);
    }
    shut(f);
}

/* Either all rows are there, or the loss is told; no row is ever wrong. */
static void check_damaged(struct fixture *f, const uint8_t *file, size_t size,
                          int least)
{
    int found, damaged;
    char *told;

    assert_int_equal(fd_replace_file(f->path, file, size, 0600), 0);
    reopen(f);
    found = count_rows(f, PROFILEDB_ITEMS, "");
    damaged = f->damaged;
    found += count_rows(f, PROFILEDB_DETAILS, "");
    damaged += f->damaged;
    if (found + damaged < 2 * KEYS) {
        (void)profiledb_check(f->db);
    }
    told = profiledb_take_damage(f->db);
    assert_true(told != NULL || found + damaged == 2 * KEYS);
    assert_in_range(found, least, 2 * KEYS);
    put(f, PROFILEDB_ITEMS, 1, 2);
    assert_int_equal(profiledb_flush(f->db, NULL), 0);
    free(told);
    shut(f);
}

static void damaged_file_is_recovered(void **state)
{
    enum { PAGE = 4096, ROWS_OF_A_PAGE = 400 };
    struct fixture *f = *state;
    unsigned seed = 21;
    uint8_t *file;
    size_t size;

    fill(f);
    assert_int_equal(fd_read_file(f->path, 1 << 20, &file, &size), 0);
    for (int round = 0; round < 25; round++) {
        size_t at = PAGE + (size_t)rand_r(&seed) % (size - PAGE);
        uint8_t bit = (uint8_t)(1 << rand_r(&seed) % 8);

        file[at] ^= bit;
        check_damaged(f, file, size, 2 * KEYS - ROWS_OF_A_PAGE);
        file[at] ^= bit;
    }
    memset(file, 0, PAGE); /* header and schema */
    check_damaged(f, file, size, 2 * KEYS);
    memset(file + size - (size_t)20 * PAGE, 0, PAGE);
    check_damaged(f, file, size, 2 * KEYS - ROWS_OF_A_PAGE);
    check_damaged(f, file, 0, 0);
    free(file);
}

static void salvage_without_descriptors_loses_nothing(void **state)
{
    struct fixture *f = *state;
    struct rlimit usual, few;
    uint64_t items;

    fill(f);
    assert_int_equal(getrlimit(RLIMIT_NOFILE, &usual), 0);
    for (int spare = 0; spare < 4; spare++) {
        int lowest = dup(STDERR_FILENO);

        close(lowest);
        few = (struct rlimit){(rlim_t)lowest + (rlim_t)spare, usual.rlim_max};
        assert_int_equal(setrlimit(RLIMIT_NOFILE, &few), 0);
        (void)dbfile_salvage(f->path, &items, NULL);
        assert_int_equal(setrlimit(RLIMIT_NOFILE, &usual), 0);
        reopen(f);
        assert_int_equal(count_rows(f, PROFILEDB_ITEMS, ""), KEYS);
        shut(f);
    }
}

static int renames_left = -1;

/* In place of the C library's, for a crash before any of them. */
int rename(const char *from, const char *to)
{
    if (renames_left >= 0 && renames_left-- == 0) {
        _exit(1);
    }
    return renameat(AT_FDCWD, from, AT_FDCWD, to);
}

/* True if it came to its end. Its last row is only in the WAL. */
static bool salvage_in_child(struct fixture *f, int renames)
{
    pid_t child = fork();
    uint64_t items;
    int status;

    if (child == 0) {
        reopen(f);
        put(f, PROFILEDB_ITEMS, renames, 1);
        _exit(profiledb_flush(f->db, NULL));
    }
    assert_int_equal(waitpid(child, &status, 0), child);
    child = fork();
    if (child == 0) {
        renames_left = renames;
        _exit(dbfile_salvage(f->path, &items, NULL) == 0 ? 0 : 2);
    }
    assert_int_equal(waitpid(child, &status, 0), child);
    assert_in_range(WEXITSTATUS(status), 0, 1);
    return status == 0;
}

static void crash_in_salvage_loses_nothing(void **state)
{
    struct fixture *f = *state;
    bool has_ended = false;

    for (int n = 0; !has_ended; n++) {
        shut(f);
        has_ended = salvage_in_child(f, n);
        reopen(f);
        assert_int_equal(get(f, PROFILEDB_ITEMS, n), 1);
        assert_true(n > 0 || !has_ended);
    }
}

static void failed_read_is_no_damage(void **state)
{
    struct fixture *f = *state;
    uint64_t items;

    fill(f);
    for (int n = 0; n < 12; n++) {
        reopen(f);
        faultyread_one_after(n);
        assert_int_equal(count_rows(f, PROFILEDB_ITEMS, ""), KEYS);
        assert_true(faultyread_stop());
        faultyread_one_after(n);
        assert_false(profiledb_check(f->db));
        assert_null(profiledb_take_damage(f->db));
        shut(f);
        faultyread_one_after(n);
        (void)dbfile_salvage(f->path, &items, NULL);
    }
    (void)faultyread_stop();
    reopen(f);
    assert_int_equal(count_rows(f, PROFILEDB_ITEMS, ""), KEYS);
}

enum { LARGE = 600000 };

/* Version `n` has n bytes more in its middle. */
static uint8_t *large_value(size_t n)
{
    uint8_t *value = mem_calloc(LARGE + n, 1);
    unsigned seed = 1;

    for (size_t i = 0; i < LARGE; i++) {
        value[i < LARGE / 2 ? i : i + n] = (uint8_t)(rand_r(&seed) >> 20);
    }
    return value;
}

static void put_large(struct fixture *f, const char *key, size_t n)
{
    uint8_t *value = large_value(n);

    profiledb_put(f->db, PROFILEDB_STAMPS, key, 1, value, LARGE + n);
    assert_int_equal(profiledb_flush(f->db, NULL), 0);
    free(value);
}

static int get_large(struct fixture *f, const char *key, size_t n)
{
    uint8_t *expected = large_value(n), *value = NULL;
    size_t size;
    int code = profiledb_get(f->db, PROFILEDB_STAMPS, key, 1, &value, &size);

    if (code == 0) {
        assert_int_equal(size, LARGE + n);
        assert_memory_equal(value, expected, size);
    }
    free(expected);
    free(value);
    return code;
}

static void add_size(void *sum, const struct profiledb_row *row)
{
    *(size_t *)sum += row->size;
}

static size_t chunk_bytes(struct fixture *f)
{
    size_t sum = 0;

    assert_int_equal(profiledb_flush(f->db, NULL), 0);
    assert_int_equal(
        profiledb_each(f->db, PROFILEDB_COPIES, "", 0, add_size, &sum), 0);
    return sum;
}

static void large_values_share_chunks(void **state)
{
    struct fixture *f = *state;
    uint64_t items;

    put_large(f, "a", 0);
    for (size_t n = 1; n < 10; n++) {
        put_large(f, "b", 7 * n);
        assert_in_range(chunk_bytes(f), LARGE, LARGE + LARGE / 10);
    }
    shut(f);
    assert_int_equal(dbfile_salvage(f->path, &items, NULL), 0);
    reopen(f);
    assert_int_equal(get_large(f, "a", 0), 0);
    profiledb_delete(f->db, PROFILEDB_STAMPS, "a", 1);
    reopen(f);
    faultyread_one_after(20);
    assert_int_equal(get_large(f, "b", 63), 0);
    assert_true(faultyread_stop());
    profiledb_put(f->db, PROFILEDB_STAMPS, "b", 1, "small", 5);
    assert_int_equal(chunk_bytes(f), 0);
}

static void damaged_chunk_is_reported_and_mended(void **state)
{
    static const char *const harms[] = {
        "UPDATE copies SET value = x'00' WHERE key < x'7840'",
        "DELETE FROM copies WHERE key < x'7840'",
        "UPDATE copies SET value = substr(value, 21) WHERE key > x'79'",
        "DELETE FROM copies WHERE key > x'79'",
        "UPDATE stamps SET checksum = checksum - (1 << 33)",
    };
    struct fixture *f = *state;

    put_large(f, "a", 0);
    for (size_t i = 0; i < sizeof harms / sizeof *harms; i++) {
        run_sql(f, harms[i]);
        reopen(f);
        assert_int_equal(get_large(f, "a", 0), P2P_EVERIFY);
        put_large(f, "a", 0);
        assert_int_equal(get_large(f, "a", 0), 0);
    }
}

static void lent_value_reads_as_one(void **state)
{
    struct fixture *f = *state;
    struct profiledb_batch *b = profiledb_batch_new();
    uint8_t *value = large_value(0);
    const uint8_t ends[] = {value[0], value[1], value[LARGE - 1]};

    profiledb_batch_lend(
        b, PROFILEDB_STAMPS,
        &(struct profiledb_row){(const uint8_t *)"a", ends, 1, sizeof ends,
                                false},
        (struct profiledb_insert){value + 2, LARGE - 3, 2, free, value});
    profiledb_submit(f->db, b);
    for (int round = 0; round < 2; round++) { /* queued, then stored */
        size_t size = 0;

        assert_int_equal(
            profiledb_each(f->db, PROFILEDB_STAMPS, "", 0, add_size, &size), 0);
        assert_int_equal(size, LARGE);
        assert_int_equal(get_large(f, "a", 0), 0);
        reopen(f);
    }
}

static void damage_leaves_no_chunks(void **state)
{
    static const char *const losses[] = {
        "DELETE FROM stamps WHERE key = x'61'",
        "UPDATE stamps SET checksum = 0 WHERE key = x'61'",
        "DELETE FROM copies WHERE key = x'790461'",
    };
    struct fixture *f = *state;
    uint64_t items;
    size_t alone;

    put_large(f, "b", 7);
    alone = chunk_bytes(f);
    for (size_t i = 0; i < sizeof losses / sizeof *losses; i++) {
        put_large(f, "a", 0);
        run_sql(f, losses[i]);
        assert_int_equal(dbfile_salvage(f->path, &items, NULL), 0);
        reopen(f);
        assert_int_equal(chunk_bytes(f), alone);
        assert_int_equal(get_large(f, "b", 7), 0);
    }
    run_sql(f, "UPDATE copies SET value = substr(value, 21) WHERE key > x'79'");
    reopen(f);
    profiledb_delete(f->db, PROFILEDB_STAMPS, "b", 1);
    assert_int_equal(chunk_bytes(f), 0);
}

static void large_row_of_0_2_is_read(void **state)
{
    struct fixture *f = *state;
    uint8_t *zeros = mem_calloc(LARGE, 1), *value;
    char *sql = mem_printf(
        "INSERT INTO stamps VALUES (x'61', %u, zeroblob(%d))",
        crc32c(crc32c(PROFILEDB_STAMPS << 24 ^ 1, "a", 1), zeros, LARGE),
        LARGE);
    size_t size;

    run_sql(f, sql);
    reopen(f);
    assert_int_equal(
        profiledb_get(f->db, PROFILEDB_STAMPS, "a", 1, &value, &size), 0);
    assert_int_equal(size, LARGE);
    put_large(f, "a", 0);
    assert_int_equal(get_large(f, "a", 0), 0);
    free(value);
    free(zeros);
    free(sql);
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)
    const struct CMUnitTest tests[] = {
        TEST(reads_follow_writes),
        TEST(failed_commit_is_repeated),
        TEST(changed_row_is_reported),
        TEST(newer_version_is_untouched),
        TEST(damaged_file_is_recovered),
        TEST(crash_in_salvage_loses_nothing),
        TEST(large_values_share_chunks),
        TEST(damaged_chunk_is_reported_and_mended),
        TEST(lent_value_reads_as_one),
        TEST(damage_leaves_no_chunks),
        TEST(large_row_of_0_2_is_read),
        TEST(failed_read_is_no_damage),
        TEST(salvage_without_descriptors_loses_nothing),
    };

    return cmocka_run_group_tests_name("engine/profiledb", tests, NULL, NULL);
}

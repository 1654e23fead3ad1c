/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "../lib/sample.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/store/item.h"
#include "engine/local/store/removal.h"
#include "util/bitfield.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/hex.h"
#include "util/mem.h"
#include "wire/manifest.h"

enum { PIECE = 65536 };

struct fixture {
    char *state, *home;
    struct profiledb *db;
    struct item_record *r;
    struct err e;
};

static int set_up(void **state)
{
    static struct fixture f;
    static const struct sample_file files[] = {
        {"a/one", PIECE + 7}, {"a/b/two", 5}, {"three", 2 * PIECE}};

    memset(&f, 0, sizeof f);
    f.state = sample_directory();
    assert_int_equal(profiledb_open(f.state, &f.db, NULL), 0);
    f.home = sample_directory();
    f.r = mem_calloc(1, sizeof *f.r);
    f.r->group = mem_strdup("club");
    f.r->name = mem_strdup("stuff");
    f.r->directory = mem_strdup(f.home);
    f.r->file_name = mem_strdup("mine");
    f.r->complete = true;
    f.r->manifest = sample_manifest("stuff", true, PIECE, files, 3);
    assert_int_equal(item_save(f.db, f.r, &f.e), 0);
    sample_write(f.home, "mine/a/one", PIECE + 7);
    sample_write(f.home, "mine/a/b/two", 5);
    sample_write(f.home, "mine/three", PIECE);
    *state = &f;
    return 0;
}

static int tear_down(void **state)
{
    struct fixture *f = *state;

    clock_thaw();
    item_record_free(f->r);
    sample_remove(f->home);
    profiledb_close(f->db);
    sample_remove(f->state);
    return 0;
}

static bool exists(const struct fixture *f, const char *path)
{
    char *whole = mem_printf("%s/%s", f->home, path);
    struct stat status;
    bool result = lstat(whole, &status) == 0;

    free(whole);
    return result;
}

static bool is_known(const struct fixture *f)
{
    return item_exists(f->db, item_key(f->r));
}

static void take(struct fixture *f)
{
    assert_int_equal(removal_take(f->db, f->r, NULL, NULL, &f->e), 0);
    assert_false(is_known(f));
    assert_false(exists(f, "mine/a"));
    assert_false(exists(f, "mine/three"));
}

static int undo_last(struct fixture *f, struct item_record **back)
{
    struct item_aside last;
    const int rv = removal_find_last(f->db, INT64_MAX, &last, &f->e);

    return rv < 0 ? rv : removal_undo(f->db, &last, NULL, back, &f->e);
}

/* What was removed comes back as it was, and only once. */
static void removal_undo_brings_all_back(void **state)
{
    struct fixture *f = *state;
    struct item_record *back = NULL;

    take(f);
    assert_false(exists(f, "mine"));
    assert_int_equal(undo_last(f, &back), 0);
    assert_true(is_known(f));
    assert_true(exists(f, "mine/a/one"));
    assert_true(exists(f, "mine/a/b/two"));
    assert_true(exists(f, "mine/three"));
    assert_string_equal(back->file_name, "mine");
    item_record_free(back);
    assert_int_equal(undo_last(f, &back), P2P_ENOENT);
}

/* Files that others put into the directory are not ours to take. */
static void removal_take_leaves_foreign_files(void **state)
{
    struct fixture *f = *state;

    sample_write(f->home, "mine/a/b/foreign", 3);
    assert_int_equal(removal_take(f->db, f->r, NULL, NULL, &f->e), 0);
    assert_true(exists(f, "mine/a/b/foreign"));
    assert_false(exists(f, "mine/a/b/two"));
    assert_false(exists(f, "mine/a/one"));
}

/* A download that is not finished goes with its staging, and comes back. */
static void removal_take_unfinished(void **state)
{
    struct fixture *f = *state;
    struct item_record *back = NULL;
    struct bitfield *placed = bitfield_new(3);

    f->r->complete = false;
    f->r->staging = mem_strdup("mine.part");
    item_update(f->db, f->r);
    sample_write(f->home, "mine.part/a/b/two", 5);
    assert_int_equal(removal_take(f->db, f->r, placed, NULL, &f->e), 0);
    assert_false(exists(f, "mine.part"));
    assert_true(exists(f, "mine/a/one"));
    assert_int_equal(undo_last(f, &back), 0);
    assert_true(exists(f, "mine.part/a/b/two"));
    bitfield_free(placed);
    item_record_free(back);
}

/* Nothing that has come to its place is overwritten; moved away, all is well.
 */
static void removal_undo_never_overwrites(void **state)
{
    struct fixture *f = *state;
    struct item_record *back = NULL;
    char *path = mem_printf("%s/mine/three", f->home);
    struct stat status;

    take(f);
    sample_write(f->home, "mine/three", 3);
    assert_int_equal(undo_last(f, &back), P2P_EEXIST);
    assert_int_equal(stat(path, &status), 0);
    assert_int_equal(status.st_size, 3);
    assert_false(exists(f, "mine/a")); /* no earlier file comes back alone */
    assert_false(is_known(f));
    assert_int_equal(unlink(path), 0);
    assert_int_equal(undo_last(f, &back), 0);
    assert_int_equal(stat(path, &status), 0);
    assert_int_equal(status.st_size, PIECE);
    assert_true(exists(f, "mine/a/one"));
    item_record_free(back);
    free(path);
}

/* After ten minutes it is gone for good, and nothing is left of it. */
static void removal_clear_deletes_after_ten_minutes(void **state)
{
    struct fixture *f = *state;
    struct item_record *back = NULL;
    char *aside;
    int64_t now = clock_wall();
    int64_t next;

    take(f);
    aside = item_aside_file(f->state, f->r->copy, "");
    next = removal_clear(f->db);
    assert_true(next > 0 && next <= REMOVAL_KEEP_S + 1);
    assert_int_equal(access(aside, F_OK), 0);
    clock_freeze(clock_now_us(), now + REMOVAL_KEEP_S + 5);
    assert_int_equal(undo_last(f, &back), P2P_ENOENT);
    assert_int_equal(removal_clear(f->db), -1);
    assert_int_not_equal(access(aside, F_OK), 0);
    free(aside);
}

/* Lose the manifest; the row and the details; all but the time. */
static void damage(const struct fixture *f, int round)
{
    static const unsigned lost[] = {1 << 4, 1 << 0 | 1 << 1, 0xff};

    for (uint8_t part = 0; part < 8; part++) {
        if (lost[round] & 1U << part) {
            profiledb_delete_prefix(f->db, PROFILEDB_ASIDE, &part, 1);
        }
    }
}

/* Without a good record nobody knows what the files are; they go all the same,
 * and nothing that a link leads to. */
static void removal_clear_with_damaged_record(void **state)
{
    struct fixture *f = *state;
    char *aside = item_aside_file(f->state, f->r->copy, "");
    char *link = item_aside_file(f->state, f->r->copy, "data/link");
    int i;

    sample_write(f->home, "others/original", 3);
    for (i = 0; i < 3; i++) {
        if (i > 0) {
            clock_thaw();
            assert_int_equal(item_save(f->db, f->r, &f->e), 0);
            sample_write(f->home, "mine/a/b/two", 5);
        }
        take(f);
        assert_int_equal(symlink(f->home, link), 0);
        damage(f, i);
        clock_freeze(clock_now_us(), clock_wall() + REMOVAL_KEEP_S + 5);
        assert_int_equal(removal_clear(f->db), -1);
        assert_int_not_equal(access(aside, F_OK), 0);
        assert_true(exists(f, "others/original"));
    }
    free(link);
    free(aside);
}

/* Somebody else has made the place, to get what will be put there. */
static void take_beside_strangers(struct fixture *f)
{
    char hash[17];
    char *place;
    char *inside;

    hex_encode(f->r->manifest->hash, 8, hash);
    place = mem_printf("%s/" REMOVAL_PLACE "%s", f->home, hash);
    inside = mem_printf("%s/mine", place);
    assert_int_equal(mkdir(place, 0777), 0);
    if (chown(place, 12345, 12345) == 0) { /* root may */
        assert_int_equal(item_save(f->db, f->r, &f->e), 0);
        sample_write(f->home, "mine/a/one", PIECE + 7);
        take(f);
        assert_false(exists(f, "mine"));
        assert_int_not_equal(access(inside, F_OK), 0);
    }
    assert_int_equal(rmdir(place), 0);
    free(inside);
    free(place);
}

static void unplug(const char *place, bool is_away)
{
    char *elsewhere = mem_printf("%s.away", place);

    assert_int_equal(
        is_away ? rename(place, elsewhere) : rename(elsewhere, place), 0);
    free(elsewhere);
}

/* A directory for temporary files that is not on the profile's file system. */
static const char *other_file_system(const struct fixture *f)
{
    static const char *const candidates[] = {"/dev/shm", "/var/tmp"};
    struct stat here, there;

    assert_int_equal(stat(f->state, &here), 0);
    for (size_t i = 0; i < sizeof candidates / sizeof *candidates; i++) {
        if (access(candidates[i], W_OK) == 0 &&
            stat(candidates[i], &there) == 0 && here.st_dev != there.st_dev) {
            return candidates[i];
        }
    }
    print_message("skipped: there is no second file system\n");
    skip();
    return NULL;
}

/* On another file system it lies beside its old place. */
static void removal_take_on_another_file_system(void **state)
{
    struct fixture *f = *state;
    struct item_record *back = NULL;
    char place[64];

    (void)snprintf(place, sizeof place, "%s/p2p-test.XXXXXX",
                   other_file_system(f));
    assert_non_null(mkdtemp(place));
    free(f->r->directory);
    f->r->directory = mem_strdup(place);
    sample_remove(f->home);
    f->home = mem_strdup(place);
    item_update(f->db, f->r);
    sample_write(place, "mine/a/one", PIECE + 7);
    take(f);
    assert_int_equal(undo_last(f, &back), 0);
    assert_true(exists(f, "mine/a/one"));
    item_record_free(back);
    take(f);
    clock_freeze(clock_now_us(), clock_wall() + REMOVAL_KEEP_S + 5);
    unplug(place, true); /* it is deleted when the disk is there again */
    assert_int_equal(removal_clear(f->db), -1);
    unplug(place, false);
    assert_int_equal(removal_clear(f->db), -1);
    take_beside_strangers(f);
    assert_int_equal(rmdir(place), 0); /* nothing is left there */
    assert_int_equal(mkdir(place, 0700), 0);
}

/* Only what lies on the full disk goes. */
static void removal_make_room_elsewhere(void **state)
{
    struct fixture *f = *state;
    struct item_record *back = NULL;

    take(f);
    removal_make_room(f->db, other_file_system(f));
    assert_int_equal(undo_last(f, &back), 0);
    item_record_free(back);
    take(f);
    removal_make_room(f->db, f->home);
    assert_int_equal(undo_last(f, &back), P2P_ENOENT);
}

/* The clock is set by a few seconds now and then. */
static void removal_clear_clock_corrected(void **state)
{
    struct fixture *f = *state;
    struct item_record *back = NULL;

    take(f);
    clock_freeze(clock_now_us(), clock_wall() - 30);
    assert_true(removal_clear(f->db) > 0);
    assert_int_equal(undo_last(f, &back), 0);
    item_record_free(back);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(removal_undo_brings_all_back),
        TEST(removal_take_leaves_foreign_files),
        TEST(removal_take_unfinished),
        TEST(removal_undo_never_overwrites),
        TEST(removal_clear_deletes_after_ten_minutes),
        TEST(removal_clear_with_damaged_record),
        TEST(removal_clear_clock_corrected),
        TEST(removal_take_on_another_file_system),
        TEST(removal_make_room_elsewhere),
    };

    return cmocka_run_group_tests_name("engine/removal", tests, NULL, NULL);
}

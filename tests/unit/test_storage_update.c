/* SPDX-License-Identifier: MIT */
/* Downloads on a real disk: their base, their sources and their staging. */
#include "config.h"

#include <fcntl.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cmocka.h>

#include "../lib/sample.h"
#include "crypto/merkle.h"
#include "crypto/sha256.h"
#include "engine/local/disk/guard.h"
#include "engine/local/disk/xattr_tag.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/store/filejob.h"
#include "engine/local/store/item.h"
#include "engine/local/store/item_base.h"
#include "engine/local/store/storage_files.h"
#include "engine/local/update/fill.h"
#include "engine/local/update/storage_update.h"
#include "engine/local/trash/trash.h"
#include "msgq/rows.h"
#include "util/bitfield.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/mem.h"
#include "wire/manifest.h"

enum { PIECE = 65536, BIG = 2 * PIECE, DATE = 1300000001 };
enum { A, B, C }; /* the files of a folder */

static char *state, *home;
static int dir;
static struct profiledb *db;
static struct item_record *r;
static struct filejob_wish wish;
static struct storage *s;

static void close_download(void)
{
    storage_unref(s);
    s = NULL;
    item_record_free(r);
    r = NULL;
    filejob_wish_close(&wish);
    wish = (struct filejob_wish){.is_by_author = true};
}

static void want(struct manifest *m, uint64_t serial, const char *name)
{
    close_download();
    r = mem_calloc(1, sizeof *r);
    *r = (struct item_record){.group = mem_strdup("club"),
                              .name = mem_strdup("top"),
                              .directory = mem_strdup(home),
                              .file_name = mem_strdup(name),
                              .listing.serial = serial,
                              .manifest = m};
    item_set_key(r);
}

/* Only "c" differs between versions: it has `serial` bytes. */
static void want_folder(uint64_t serial, const char *name)
{
    const struct sample_file files[] = {{"a", BIG}, {"b", 5}, {"c", serial}};

    want(sample_manifest("top", true, PIECE, files, 3), serial, name);
}

static void want_file(void)
{
    want(sample_single("top", BIG, PIECE), 1, "top");
}

static int set_up(void **unused)
{
    (void)unused;
    state = sample_directory();
    home = sample_directory();
    dir = open(home, O_RDONLY | O_DIRECTORY);
    return profiledb_open(state, &db, NULL);
}

static int tear_down(void **unused)
{
    (void)unused;
    close_download();
    close(dir);
    profiledb_close(db);
    sample_remove(state);
    sample_remove(home);
    return 0;
}

static int open_download(void)
{
    const struct item_record *previous = wish.previous;
    const bool overtakes = previous != NULL && !previous->complete &&
                           !item_is_one_version(previous, r);
    int rv;

    storage_unref(s);
    s = NULL;
    rv = storage_update_open(db, r, &wish, &s, NULL);
    return rv < 0 ? rv : storage_begin(s, overtakes ? previous : NULL, NULL);
}

static void write_piece(uint32_t piece)
{
    static uint8_t data[PIECE];
    const uint32_t size = sample_piece(r->manifest, piece, data);

    assert_int_equal(storage_write(s, piece, 0, data, size, NULL), 0);
}

static void write_all(void)
{
    for (uint32_t i = 0; i < r->manifest->piece_count; i++) {
        if (!bitfield_test(storage_skipped(s), i)) {
            write_piece(i);
        }
    }
}

static void finish(void)
{
    write_all();
    assert_int_equal(storage_finish(s, NULL), 0);
    assert_true(storage_update_is_done(s));
    assert_int_not_equal(faccessat(dir, r->staging, F_OK, 0), 0);
}

/* Nothing of it is stored. */
static void download(void)
{
    assert_int_equal(open_download(), 0);
    finish();
}

static void store(void)
{
    r->complete = true;
    r->stamps = storage_expected(s);
    assert_int_equal(item_save(db, r, NULL), 0);
}

/* A file as it is published, below `top`. */
static void put_file(const char *top, const char *name, uint64_t size)
{
    char *path = mem_join(home, top);

    sample_write(path, name, size);
    free(path);
}

static void scribble(const char *path, uint64_t offset, const void *data,
                     size_t size)
{
    const int fd = openat(dir, path, O_WRONLY | O_CREAT, 0644);

    assert_int_equal(fd_pwrite_all(fd, data, size, offset), 0);
    close(fd);
}

static int64_t size_of(const char *path)
{
    struct stat status;

    return fstatat(dir, path, &status, 0) == 0 ? status.st_size : -1;
}

static size_t count_trash(void)
{
    struct rows rows;
    size_t count;

    assert_int_equal(profiledb_flush(db, NULL), 0);
    trash_list(db, &rows);
    count = rows.count;
    rows_close(&rows);
    return count;
}

static void assert_rescued(uint64_t offset)
{
    char *from = mem_join(home, r->staging), *to = mem_join(home, "back");
    struct trash_choice c;
    char *notice = storage_update_take_notice(s, NULL);
    char text[5] = "";
    int fd;

    assert_int_equal(count_trash(), 1);
    assert_non_null(notice);
    assert_int_equal(trash_choose(db, from, to, &c, NULL), 0);
    assert_int_equal(trash_restore(db, c.files, c.count, NULL), 0);
    fd = open(to, O_RDONLY);
    assert_int_equal(pread(fd, text, 4, (off_t)offset), 4);
    assert_string_equal(text, "mine");
    close(fd);
    free(notice);
    trash_choice_close(&c);
    free(from);
    free(to);
}

/* ---- The base ----------------------------------------------------------- */

static void assert_refused(void)
{
    uint8_t key[ITEM_COPY_KEY];

    assert_int_equal(open_download(),
                     r->entry == ITEM_ENTER_WHOLE ? P2P_EEXIST : P2P_EOCCUPIED);
    assert_int_equal(size_of(r->staging), -1);
    item_copy_key(r, key);
    assert_int_equal(item_base_load(db, key, NULL), P2P_ENOENT);
}

static void open_refuses_a_foreign_file(void **unused)
{
    (void)unused;
    want_file();
    sample_write(home, "top", BIG - 1);
    assert_refused();
    assert_int_equal(size_of("top"), BIG - 1);
    sample_write(home, "top", BIG); /* the same content is no stranger */
    assert_int_equal(open_download(), 0);
    assert_int_equal(storage_wanted_bytes(s), 0);
    assert_true(r->is_adopted);
    finish();
}

static void open_refuses_bad_names(void **unused)
{
    static const char *const names[] = {"", ".", "..", "a/b"};

    (void)unused;
    for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
        want_folder(1, names[i]);
        assert_int_equal(open_download(), P2P_EINVAL);
    }
}

static void open_refuses_a_locked_staging(void **unused)
{
    int fd;

    (void)unused;
    want_folder(1, "top");
    assert_int_equal(open_download(), 0);
    put_file(r->staging, "theirs", 1);
    fd = openat(dir, r->staging, O_RDONLY);
    assert_int_equal(flock(fd, LOCK_EX | LOCK_NB), -1);
    want_folder(1, "top");
    assert_int_equal(flock(fd, LOCK_EX | LOCK_NB), 0);
    assert_int_equal(open_download(), P2P_EBUSY);
    assert_int_equal(count_trash(), 0);
    close(fd);
}

static void base_find_by_content(void **unused)
{
    (void)unused;
    want_folder(1, "top");
    put_file("top", "a", BIG);
    put_file("top", "stranger", 1);
    assert_refused();
    assert_int_equal(unlinkat(dir, "top/stranger", 0), 0);
    r->entry = ITEM_ENTER_WHOLE;
    assert_refused();
    r->entry = ITEM_ENTER_COPY;
    assert_int_equal(open_download(), 0);
    assert_int_equal(storage_wanted_bytes(s), 5 + 1);
    assert_true(r->is_adopted);
    finish();
}

static void base_find_with_adopt_keeps_all(void **unused)
{
    char *notice;

    (void)unused;
    want_folder(1, "top");
    put_file("top", "a", BIG);
    put_file("top", "b", 9);
    put_file("top", "stranger", 1);
    r->entry = ITEM_ENTER_ANY;
    download();
    assert_int_equal(storage_wanted_bytes(s), 5 + 1);
    assert_int_equal(size_of("top/b"), 5);
    assert_int_equal(size_of("top/stranger"), 1);
    assert_non_null(notice = storage_update_take_notice(s, NULL));
    assert_int_equal(size_of(strstr(notice, "top/b (my changes")), 9);
    free(notice);
}

/* An older version that is known at another place. */
static void base_find_by_a_known_version(void **unused)
{
    (void)unused;
    want_folder(1, "first");
    download();
    store();
    item_forget_row(db, item_key(r));
    put_file("top", "c", 1);
    want_folder(2, "top");
    wish.is_by_author = false;
    assert_refused();
    wish.is_by_author = true;
    download();
    assert_int_equal(size_of("top/c"), 2);
    assert_null(storage_update_take_notice(s, NULL));
    assert_int_equal(count_trash(), 1);
}

/* As after a lost profile: the old file looks like an edit. */
static void base_find_by_the_mark(void **unused)
{
    char *notice;

    (void)unused;
    want_folder(1, "top");
    download();
    if (!xattr_tag_is_possible(dir, "top")) {
        print_message("skipped: the disk has no extended attributes\n");
        skip();
    }
    want_folder(2, "top");
    r->listing.by[0] = 'b';
    assert_refused();
    r->listing.by[0] = '\0';
    download();
    assert_int_equal(storage_wanted_bytes(s), 2);
    assert_non_null(notice = storage_update_take_notice(s, NULL));
    assert_int_equal(size_of(strstr(notice, "top/c (my changes")), 1);
    free(notice);
}

/* The profile is lost when only "b" has its new content. */
static void base_find_after_half_an_update(void **unused)
{
    static const struct sample_file files[] = {{"a", BIG}, {"b", 6}, {"c", 2}};
    struct bitfield *verified;

    (void)unused;
    want_folder(1, "top");
    download();
    if (!xattr_tag_is_possible(dir, "top")) {
        print_message("skipped: the disk has no extended attributes\n");
        skip();
    }
    store();
    item_forget_row(db, item_key(r));
    want(sample_manifest("top", true, PIECE, files, 3), 2, "top");
    assert_int_equal(open_download(), 0);
    write_piece(2);
    verified = bitfield_new(4);
    (void)bitfield_set(verified, 2);
    assert_int_equal(storage_finish_some(s, verified, NULL), 1);
    bitfield_free(verified);
    item_base_drop(db, r);
    download();
    assert_int_equal(size_of("top/c"), 2);
}

static void base_find_never_goes_back(void **unused)
{
    (void)unused;
    want_folder(2, "top");
    download();
    store();
    item_forget_row(db, item_key(r));
    want_folder(1, "top");
    assert_int_equal(open_download(), P2P_EOCCUPIED);
    assert_int_equal(size_of("top/c"), 2);
}

/* ---- Sources ------------------------------------------------------------ */

static void sources_find_in_their_order(void **unused)
{
    (void)unused;
    want_folder(1, "first");
    download();
    store();
    item_forget_row(db, item_key(r));
    assert_int_equal(unlinkat(dir, "first/b", 0), 0);
    put_file("top.part", "a", BIG);
    put_file("top.part", "b", 5);
    put_file("top", "b", 4);
    put_file("top", "c", 1);
    want_folder(2, "top");
    assert_int_equal(open_download(), P2P_EOCCUPIED);
    r->entry = ITEM_ENTER_ANY;
    assert_int_equal(open_download(), 0);
    assert_string_equal(s->sources[A].path, "first/a");
    assert_string_equal(s->sources[B].path, "top.part/b");
    assert_string_equal(s->sources[C].path, "top/c");
    finish();
    assert_int_equal(size_of("top.part/a"), BIG);
}

static void sources_find_nothing_that_was_stopped(void **unused)
{
    (void)unused;
    want_folder(1, "first");
    download();
    r->is_paused = true;
    store();
    item_forget_row(db, item_key(r));
    want_folder(2, "top");
    assert_int_equal(open_download(), 0);
    assert_false(storage_has_source(s, A));
}

/* A plain NAME.part is somebody's own: it only gives the blocks that fit. */
static void storage_reuse_piece_of_a_plain_part(void **unused)
{
    struct bitfield *blocks = bitfield_new(PIECE / MANIFEST_BLOCK);
    uint8_t leaves[PIECE / MANIFEST_BLOCK][32];

    (void)unused;
    sample_write(home, "top", BIG);
    assert_int_equal(renameat(dir, "top", dir, "top.part"), 0);
    scribble("top.part", 5, "mine", 4);
    want_file();
    assert_int_equal(open_download(), 0);
    assert_true(storage_reuse_piece(s, 0, NULL, leaves, false, blocks, NULL) >=
                0);
    assert_int_equal(bitfield_count(blocks), 0);
    assert_int_equal(
        storage_reuse_piece(s, 1, NULL, leaves, false, blocks, NULL), 1);
    assert_true(bitfield_is_full(blocks));
    finish();
    assert_int_equal(size_of("top.part"), BIG);
    bitfield_free(blocks);
}

/* What fill_file() says of the file "b". */
static int copy_to(const char *name, struct index_key source, bool cancels)
{
    const atomic_bool is_cancelled = cancels;

    want_folder(1, name);
    for (size_t i = 0; i < 3; i++) {
        r->manifest->files[i].has_mtime = true;
        r->manifest->files[i].mtime = DATE;
    }
    wish.others = mem_dup(&source, sizeof source);
    wish.other_count = 1;
    assert_int_equal(open_download(), 0);
    return fill_file(s, B, &is_cancelled, NULL);
}

static void fill_takes_only_what_is_intact(void **unused)
{
    struct storage_stamp now[3];
    struct index_key top;

    (void)unused;
    want_folder(1, "top");
    download();
    store();
    top = item_key(r);
    assert_int_equal(copy_to("cancelled", top, true), P2P_ECANCELED);
    assert_int_equal(copy_to("copy", top, false), 1);
    finish();
    assert_int_equal(storage_stamp_all(s, r->manifest, now, NULL), 0);
    for (size_t i = 0; i < 3; i++) {
        assert_int_equal(now[i].mtime_ns, DATE * INT64_C(1000000000));
    }
    scribble("top/b", 0, "mine", 4);
    assert_int_equal(copy_to("third", top, false), 0);
    assert_int_equal(count_trash(), 0);
}

/* ---- What others put into the staging ----------------------------------- */

static void require_guard(void)
{
    if (!guard_works(home)) {
        print_message("skipped: the disk keeps no exact file times\n");
        skip();
    }
}

static void begin_file(void)
{
    require_guard();
    want_file();
    assert_int_equal(open_download(), 0);
    write_piece(0);
}

static void storage_claim_rescues_an_edit(void **unused)
{
    (void)unused;
    begin_file();
    scribble(r->staging, 5, "mine", 4);
    finish();
    assert_rescued(5);
}

static void storage_claim_rescues_what_was_appended(void **unused)
{
    (void)unused;
    begin_file();
    write_piece(1);
    scribble(r->staging, BIG, "mine", 4);
    if (storage_finish(s, NULL) != 0) {
        finish();
    }
    assert_int_equal(size_of("top"), BIG);
    assert_rescued(BIG);
}

/* Archives, databases and disk images have blocks of zeros. */
static void storage_claim_rescues_an_edit_beside_zeros(void **unused)
{
    static const uint8_t zeros[MANIFEST_BLOCK];

    (void)unused;
    begin_file();
    scribble(r->staging, 5, "mine", 4);
    scribble(r->staging, MANIFEST_BLOCK, zeros, sizeof zeros);
    finish();
    assert_rescued(5);
}

/* A kill within a write leaves our bytes without the sign. */
static void storage_claim_knows_our_own_bytes(void **unused)
{
    struct bitfield *damaged;

    (void)unused;
    begin_file();
    damaged = bitfield_new(r->manifest->piece_count);
    assert_int_equal(utimensat(dir, r->staging, NULL, 0), 0);
    assert_int_equal(open_download(), 0);
    assert_int_equal(
        storage_find_damaged(s, clock_wall_ms() * 1000000, damaged, NULL), 0);
    finish();
    assert_int_equal(count_trash(), 0);
    bitfield_free(damaged);
}

static void storage_rescue_all_before_a_removal(void **unused)
{
    (void)unused;
    begin_file();
    assert_int_equal(storage_rescue_all(s, NULL), 0);
    assert_int_equal(count_trash(), 0);
    scribble(r->staging, 5, "mine", 4);
    assert_int_equal(storage_rescue_all(s, NULL), 0);
    assert_rescued(5);
}

static void open_moves_strangers_to_the_trash(void **unused)
{
    (void)unused;
    want_folder(1, "top");
    assert_int_equal(open_download(), 0);
    write_all();
    put_file(r->staging, "d/stranger", 1);
    download();
    assert_int_equal(count_trash(), 1);
    assert_int_equal(size_of("top/d"), -1);
}

/* The next version overtakes the download, and calls its file "a" "a2". */
static void overtake_with_rename(void)
{
    static const struct manifest_hasher hasher = {sha256_digest,
                                                  merkle_file_root};
    struct item_record *previous = item_record_copy(r);
    const struct manifest_file *a = &previous->manifest->files[A];
    struct manifest_source_file file = {.path = "a2",
                                        .size = a->size,
                                        .layer = a->layer,
                                        .piece_count = a->piece_count};
    const struct manifest_source source = {.name = "top",
                                           .is_directory = true,
                                           .piece_length = PIECE,
                                           .files = &file,
                                           .file_count = 1};
    struct manifest *m;

    memcpy(file.root, a->root, sizeof file.root);
    assert_int_equal(manifest_build(&source, &hasher, &m, NULL), 0);
    want(m, 2, "top");
    wish.previous = previous;
    assert_int_equal(open_download(), 0);
}

static void begin_folder(void)
{
    require_guard();
    want_folder(1, "top");
    assert_int_equal(open_download(), 0);
    write_piece(0);
}

static void open_renames_a_staged_file(void **unused)
{
    uint8_t leaves[PIECE / MANIFEST_BLOCK][32];
    bool matches;

    (void)unused;
    begin_folder();
    overtake_with_rename();
    assert_int_equal(storage_hash_piece(s, 0, leaves, &matches, NULL), 0);
    assert_true(matches);
    /* As if a kill had come before the new version was stored. */
    want_folder(1, "top");
    download();
    assert_int_equal(size_of("top/a2"), -1);
    assert_int_equal(count_trash(), 0);
}

static void open_keeps_an_edit_of_a_renamed_file(void **unused)
{
    char *path;

    (void)unused;
    begin_folder();
    path = mem_join(r->staging, "a");
    scribble(path, 5, "mine", 4);
    overtake_with_rename();
    assert_int_equal(storage_rescue_all(s, NULL), 0);
    assert_int_equal(count_trash(), 1);
    free(path);
}

static void storage_finish_some_names_whole_files(void **unused)
{
    struct bitfield *verified = bitfield_new(4);

    (void)unused;
    want_folder(1, "top");
    assert_int_equal(open_download(), 0);
    assert_int_equal(storage_finish_some(s, verified, NULL), 0);
    for (uint32_t i = 1; i < 3; i++) {
        write_piece(i);
        (void)bitfield_set(verified, i);
    }
    assert_int_equal(storage_finish_some(s, verified, NULL), 1);
    assert_true(size_of("top/a") < 0 && size_of("top/b") == 5);
    assert_false(storage_update_is_done(s));
    finish();
    assert_int_equal(size_of("top/a"), BIG);
    bitfield_free(verified);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(open_refuses_a_foreign_file),
        TEST(open_refuses_bad_names),
        TEST(open_refuses_a_locked_staging),
        TEST(base_find_by_content),
        TEST(base_find_with_adopt_keeps_all),
        TEST(base_find_by_a_known_version),
        TEST(base_find_by_the_mark),
        TEST(base_find_after_half_an_update),
        TEST(base_find_never_goes_back),
        TEST(sources_find_in_their_order),
        TEST(sources_find_nothing_that_was_stopped),
        TEST(storage_reuse_piece_of_a_plain_part),
        TEST(fill_takes_only_what_is_intact),
        TEST(storage_claim_rescues_an_edit),
        TEST(storage_claim_rescues_what_was_appended),
        TEST(storage_claim_rescues_an_edit_beside_zeros),
        TEST(storage_claim_knows_our_own_bytes),
        TEST(storage_rescue_all_before_a_removal),
        TEST(open_moves_strangers_to_the_trash),
        TEST(open_renames_a_staged_file),
        TEST(open_keeps_an_edit_of_a_renamed_file),
        TEST(storage_finish_some_names_whole_files),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}

/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "../lib/faultyread.h"
#include "../lib/sample.h"
#include "engine/local/disk/layout.h"
#include "engine/local/index/indexrow.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/store/item.h"
#include "engine/local/store/storage.h"
#include "util/bitfield.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/hex.h"
#include "util/map.h"
#include "util/mem.h"
#include "wire/manifest.h"

enum { PIECE = 65536, FOUND_MAX = 8 };

struct fixture {
    char *state_dir;
    struct profiledb *db;
    struct item_record *r; /* a directory item with a layer */
    struct item_record *found[FOUND_MAX];
    int found_count;
    struct err e;
};

static struct item_record *make_record(void)
{
    static const struct sample_file files[] = {
        {"big", 5 * PIECE + 7}, {"empty", 0}, {"small", 100}};
    struct item_record *r = mem_calloc(1, sizeof *r);

    r->group = mem_strdup("our \"lab\" # 1 \\ x");
    r->name = mem_strdup("stuff");
    r->directory = mem_strdup("/home/anna/my \xff files");
    r->file_name = mem_strdup("stuff  \xc3\xa9 ");
    r->listing = (struct listing){.group = "1",
                                  .by = "2",
                                  .serial = INT64_MAX,
                                  .entries = 3,
                                  .signer = "4",
                                  .signature = "a+/="};
    memcpy(r->publisher, "b\"ob", 5);
    r->is_paused = true;
    r->manifest = sample_manifest("stuff", true, PIECE, files, 3);
    memcpy(r->listing.name, "stuff", 6);
    hex_encode(r->manifest->hash, MANIFEST_HASH, r->listing.hash);
    item_set_key(r);
    r->listing.size = r->manifest->size;
    return r;
}

static int set_up(void **state)
{
    static struct fixture f;

    memset(&f, 0, sizeof f);
    f.state_dir = sample_directory();
    assert_int_equal(profiledb_open(f.state_dir, &f.db, NULL), 0);
    f.r = make_record();
    *state = &f;
    return 0;
}

static void forget_found(struct fixture *f)
{
    while (f->found_count > 0) {
        item_record_free(f->found[--f->found_count]);
    }
}

static int tear_down(void **state)
{
    struct fixture *f = *state;

    forget_found(f);
    item_record_free(f->r);
    item_record_free(NULL);
    profiledb_close(f->db);
    sample_remove(f->state_dir);
    return 0;
}

static void on_found(void *arg, const struct index_row *row)
{
    struct fixture *f = arg;

    assert_true(f->found_count < FOUND_MAX);
    f->found_count +=
        item_load(f->db, row->key, &f->found[f->found_count], &f->e) == 0;
}

static void load_all(struct fixture *f, int expected)
{
    forget_found(f);
    assert_int_equal(item_each_row(f->db, on_found, f, &f->e), 0);
    assert_int_equal(f->found_count, expected);
}

static void check_equal(const struct item_record *a,
                        const struct item_record *b)
{
    assert_string_equal(a->group, b->group);
    assert_string_equal(a->name, b->name);
    assert_string_equal(a->directory, b->directory);
    assert_string_equal(a->file_name, b->file_name);
    assert_true(listing_equal(&a->listing, &b->listing));
    assert_string_equal(a->publisher, b->publisher);
    assert_int_equal(a->is_paused, b->is_paused);
    assert_int_equal(a->complete, b->complete);
    assert_memory_equal(a->manifest->hash, b->manifest->hash, MANIFEST_HASH);
    assert_int_equal(a->manifest->layers_size, b->manifest->layers_size);
    assert_non_null(b->manifest->files[0].layer);
}

static struct storage_stamp *make_stamps(size_t count)
{
    struct storage_stamp *stamps = mem_calloc(count, sizeof *stamps);
    size_t i;

    for (i = 0; i < count; i++) {
        stamps[i] = (struct storage_stamp){.size = i,
                                           .mtime_ns = -5 - (int64_t)i,
                                           .ctime_ns = 9,
                                           .inode = UINT64_MAX,
                                           .device = 7};
    }
    return stamps;
}

static void save(struct fixture *f)
{
    assert_int_equal(item_save(f->db, f->r, &f->e), 0);
}

static void make_complete(struct fixture *f)
{
    f->r->complete = true;
    f->r->stamps = make_stamps(f->r->manifest->file_count);
}

/* Put `value` in place of a row of the item. */
static void spoil(struct fixture *f, enum profiledb_table table, char letter,
                  const char *value)
{
    uint8_t key[MANIFEST_HASH + 1];

    memcpy(key, f->r->copy, MANIFEST_HASH);
    key[MANIFEST_HASH] = (uint8_t)letter;
    profiledb_put(f->db, table, key, MANIFEST_HASH + (letter != 0), value,
                  strlen(value));
}

static void assert_reported(struct fixture *f, bool is_reported)
{
    char *text = profiledb_take_damage(f->db);

    assert_int_equal(text != NULL, is_reported);
    assert_true(text == NULL || strstr(text, "stuff in group our") != NULL);
    free(text);
}

/* What is saved comes back, with names of every kind. */
static void item_save_round_trip(void **state)
{
    struct fixture *f = *state;

    load_all(f, 0);
    mem_set_string(&f->r->directory, "/home/new\nline");
    mem_set_string(&f->r->file_name, "Gr\xfc\xdf\r");
    save(f);
    profiledb_close(f->db);
    assert_int_equal(profiledb_open(f->state_dir, &f->db, NULL), 0);
    load_all(f, 1);
    check_equal(f->r, f->found[0]);
    assert_null(f->found[0]->stamps);
    assert_null(f->found[0]->layout);
    assert_reported(f, false);
}

/* Nothing of an earlier record with that hash stays. */
static void item_save_replaces(void **state)
{
    struct fixture *f = *state;

    save(f);
    f->r->chosen = bitfield_new(3);
    bitfield_set(f->r->chosen, 2);
    item_update(f->db, f->r);
    load_all(f, 1);
    assert_true(bitfield_test(f->found[0]->chosen, 2));
    bitfield_free(f->r->chosen);
    f->r->chosen = NULL;
    save(f);
    load_all(f, 1);
    assert_null(f->found[0]->chosen);
}

/* Local names come back; damaged ones must not pass for none. */
static void item_save_names(void **state)
{
    struct fixture *f = *state;
    const struct manifest *m = f->r->manifest;
    struct map *names = map_new();

    map_put_text(names, "small", mem_strdup("sm\xe4ll\n"));
    f->r->layout = layout_new(m, names, true);
    save(f);
    load_all(f, 1);
    assert_string_equal(layout_file(f->found[0]->layout, m, 0), "big");
    assert_string_equal(layout_file(f->found[0]->layout, m, 2), "sm\xe4ll\n");
    assert_true(layout_omits_links(f->found[0]->layout));
    spoil(f, PROFILEDB_MANIFESTS, 'n', "X");
    load_all(f, 0);
}

/* Wish, completeness, stamps and the pieces that fitted. */
static void item_update_changes(void **state)
{
    struct fixture *f = *state;

    save(f);
    f->r->is_paused = true;
    make_complete(f);
    f->r->good = bitfield_new(f->r->manifest->piece_count);
    bitfield_set(f->r->good, 1);
    item_update(f->db, f->r);
    load_all(f, 1);
    check_equal(f->r, f->found[0]);
    assert_memory_equal(f->found[0]->stamps, f->r->stamps,
                        3 * sizeof *f->r->stamps);
    assert_int_equal(bitfield_count(f->found[0]->good), 1);
    assert_true(bitfield_test(f->found[0]->good, 1));
    bitfield_free(f->r->good);
    f->r->good = NULL;
    item_update(f->db, f->r);
    load_all(f, 1);
    assert_null(f->found[0]->good);
}

/* Rows that are not written again stay spoiled. */
static void item_update_leaves_large_rows(void **state)
{
    enum { COUNT = 40 };
    struct fixture *f = *state;
    struct sample_file files[COUNT];
    char names[COUNT][8];
    uint64_t before;

    for (int i = 0; i < COUNT; i++) {
        snprintf(names[i], sizeof names[i], "f%02d", i);
        files[i] = (struct sample_file){names[i], 1};
    }
    manifest_free(f->r->manifest);
    f->r->manifest = sample_manifest("stuff", true, PIECE, files, COUNT);
    make_complete(f);
    save(f);
    before = profiledb_changes(f->db);
    f->r->is_paused = true;
    item_update(f->db, f->r);
    assert_int_equal(profiledb_changes(f->db) - before, 2); /* row, details */
    f->r->stamps[COUNT - 1].inode = 3;
    item_update(f->db, f->r);
    load_all(f, 1);
    assert_int_equal(f->found[0]->stamps[COUNT - 1].inode, 3);
}

/* Each is told once, by name, and the item stays what it was. */
static void item_load_heals(void **state)
{
    static const enum profiledb_table tables[] = {
        PROFILEDB_ITEMS, PROFILEDB_DETAILS, PROFILEDB_STAMPS};
    struct fixture *f = *state;

    make_complete(f);
    for (size_t i = 0; i < 3; i++) {
        save(f);
        spoil(f, tables[i], 0, "rubbish");
        for (int round = 0; round < 2; round++) {
            load_all(f, 1);
            assert_reported(f, round == 0);
            assert_true(f->found[0]->complete);
            assert_true(f->found[0]->is_paused);
            assert_string_equal(f->found[0]->directory, f->r->directory);
            assert_int_equal(f->found[0]->stamps == NULL,
                             tables[i] == PROFILEDB_STAMPS);
        }
    }
}

static void assert_retired(void *arg, const struct index_row *row)
{
    (void)arg;
    assert_int_equal(row->wish, INDEX_NOT_WANTED);
    assert_true(row->is_retired);
}

/* The repair of a paused download rewrites its row. */
static void item_load_heals_and_keeps_wish(void **state)
{
    struct fixture *f = *state;
    const struct index_row row = {.key = item_key(f->r),
                                  .is_paused = true,
                                  .is_retired = true,
                                  .wish = INDEX_NOT_WANTED};

    save(f);
    assert_true(item_save_wish(f->db, &row));
    spoil(f, PROFILEDB_DETAILS, 0, "rubbish");
    load_all(f, 1);
    assert_reported(f, true);
    assert_int_equal(item_each_row(f->db, assert_retired, NULL, &f->e), 0);
}

/* Whichever row the disk fails at, the item is whole afterwards. */
static void item_load_outlasts_failed_reads(void **state)
{
    struct fixture *f = *state;
    struct item_record *r = NULL;

    make_complete(f);
    save(f);
    for (int n = 0; r == NULL; n++) {
        int rv;

        profiledb_close(f->db);
        assert_int_equal(profiledb_open(f->state_dir, &f->db, NULL), 0);
        faultyread_all_after(n);
        rv = item_load(f->db, item_key(f->r), &r, &f->e);
        (void)faultyread_stop();
        assert_true(rv == P2P_EIO || (rv == 0 && n > 2));
        assert_reported(f, false);
    }
    assert_non_null(r->stamps);
    item_record_free(r);
}

static void item_load_names_a_lost_manifest(void **state)
{
    struct fixture *f = *state;

    save(f);
    spoil(f, PROFILEDB_MANIFESTS, 0, "rubbish");
    load_all(f, 0);
    assert_int_equal(f->e.code, P2P_EVERIFY);
    assert_non_null(strstr(f->e.text, "stuff in group our"));
}

static void item_forget_removes_all(void **state)
{
    struct fixture *f = *state;
    char *path = item_file(f->state_dir, f->r->copy, "journal");

    save(f);
    assert_int_equal(item_make_directory(f->state_dir, f->r->manifest, NULL),
                     0);
    assert_int_equal(fd_replace_file(path, "x", 1, 0600), 0);
    item_forget(f->db, item_key(f->r));
    load_all(f, 0);
    assert_int_equal(access(path, F_OK), -1);
    assert_int_equal(item_load(f->db, item_key(f->r), f->found, &f->e),
                     P2P_ENOENT);
    free(path);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(item_save_round_trip),
        TEST(item_save_replaces),
        TEST(item_save_names),
        TEST(item_update_changes),
        TEST(item_update_leaves_large_rows),
        TEST(item_load_heals),
        TEST(item_load_heals_and_keeps_wish),
        TEST(item_load_outlasts_failed_reads),
        TEST(item_load_names_a_lost_manifest),
        TEST(item_forget_removes_all),
    };

    return cmocka_run_group_tests_name("engine/item", tests, NULL, NULL);
}

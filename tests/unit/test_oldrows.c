/* SPDX-License-Identifier: MIT */
/* Rows in the layouts of releases 0.2 and 0.3, where no sample can keep them: a
 * removed copy expires after ten minutes, and a base after a month. */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdlib.h>
#include <string.h>

#include "engine/local/index/pack.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/profile/profile.h"
#include "engine/local/store/item.h"
#include "engine/local/store/item_base.h"
#include "engine/upgrade/oldorders.h"
#include "engine/upgrade/oldrows.h"
#include "lib/sample.h"
#include "util/bitfield.h"
#include "util/buf.h"
#include "util/err.h"
#include "util/hex.h"
#include "util/mem.h"
#include "wire/manifest.h"

enum { ROW, DETAILS, CHOSEN, BLOCKED, SINCE = 255 };
enum { HAS_CHOICE = 2, KEEPS_DELETED = 16, WAS_FURTHER = 256 };
enum { FILES = 3, STOPPED = 2, USUAL_ORDER = 1 };

struct fixture {
    char *dir;
    struct profile *profile;
    struct profiledb *db;
    struct item_record *r; /* unfinished, and stored under its hash */
};

static int set_up(void **state)
{
    static const struct sample_file files[FILES] = {
        {"a", 10}, {"b", 20}, {"c", 30}};
    struct fixture *f = mem_calloc(1, sizeof *f);
    struct item_record *r = mem_calloc(1, sizeof *r);

    f->dir = sample_directory();
    assert_int_equal(profile_open(f->dir, &f->profile, NULL), 0);
    f->db = profile_db(f->profile);
    r->group = mem_strdup("family");
    r->name = mem_strdup("album");
    r->directory = mem_strdup("/home/anna");
    r->file_name = mem_strdup("album");
    r->manifest = sample_manifest("album", true, 65536, files, FILES);
    r->listing = (struct listing){.group = "1", .by = "2", .name = "album"};
    hex_encode(r->manifest->hash, MANIFEST_HASH, r->listing.hash);
    memcpy(r->copy, r->manifest->hash, sizeof r->copy);
    f->r = r;
    *state = f;
    return 0;
}

static int tear_down(void **state)
{
    struct fixture *f = *state;

    item_record_free(f->r);
    profile_close(f->profile);
    sample_remove(f->dir);
    free(f);
    return 0;
}

/* Begins `out` with an index row that has no hash. */
static void pack_old_row(struct buf *out, uint64_t state, const char *directory)
{
    const uint64_t numbers[24] = {state, STOPPED};
    const char *const texts[] = {"family",  "1", "2", "album", "bob",
                                 directory, "",  "",  ""};

    buf_init(out, PACK_MAX);
    pack_numbers(out, numbers, sizeof numbers / sizeof *numbers);
    for (size_t i = 0; i < sizeof texts / sizeof *texts; i++) {
        assert_int_equal(buf_append(out, texts[i], strlen(texts[i]) + 1), 0);
    }
}

static void put_part(const struct fixture *f, enum profiledb_table shelf,
                     uint8_t part, const void *value, size_t size)
{
    uint8_t key[1 + INDEX_HASH] = {part};

    memcpy(key + 1, f->r->copy, INDEX_HASH);
    profiledb_put(f->db, shelf, key, sizeof key, value, size);
}

/* File 0 is selected, and file 2 is blocked. */
static void make_old(const struct fixture *f, enum profiledb_table shelf)
{
    struct buf row, details;

    pack_old_row(&row, INDEX_INCOMPLETE, "/home/anna");
    buf_init(&details, PACK_MAX);
    pack_bytes(&details, buf_head(&row), buf_length(&row));
    pack_number(&details, HAS_CHOICE | KEEPS_DELETED | WAS_FURTHER);
    pack_number(&details, 7);
    pack_text(&details, "signer");
    pack_text(&details, "signature");
    put_part(f, shelf, ROW, buf_head(&row), buf_length(&row));
    put_part(f, shelf, DETAILS, buf_head(&details), buf_length(&details));
    put_part(f, shelf, CHOSEN, "\x01\x80", 2);
    put_part(f, shelf, BLOCKED, "\x01\x20", 2);
    buf_close(&details);
    buf_close(&row);
}

static void convert_twice(const struct fixture *f)
{
    uint64_t changes;

    assert_int_equal(oldrows_convert(f->profile, NULL), 0);
    changes = profiledb_changes(f->db);
    assert_int_equal(oldrows_convert(f->profile, NULL), 0);
    assert_int_equal(profiledb_changes(f->db), changes);
}

/* Frees `r`. */
static void assert_converted(struct item_record *r)
{
    assert_string_equal(r->listing.signature, "signature");
    assert_int_equal(r->listing.entries, 7);
    assert_string_equal(r->staging, "album.part");
    assert_int_equal(r->mode, ITEM_FOLLOW);
    assert_int_equal(r->role, INDEX_FURTHER);
    assert_true(r->is_paused);
    assert_int_equal(bitfield_count(r->chosen), 2);
    assert_true(bitfield_test(r->chosen, 0) && bitfield_test(r->chosen, 2));
    item_record_free(r);
}

static void oldrows_convert_removed_copy(void **state)
{
    const struct fixture *f = *state;
    const struct index_key key = item_key(f->r);
    struct item_record *r;

    assert_int_equal(item_save(f->db, f->r, NULL), 0);
    item_put_aside(f->db, key, 1);
    make_old(f, PROFILEDB_ASIDE);
    put_part(f, PROFILEDB_ASIDE, SINCE, "\x01", 1); /* a time, and no hash */
    convert_twice(f);
    assert_int_equal(item_take_back(f->db, key, NULL), 0);
    assert_int_equal(item_load(f->db, key, &r, NULL), 0);
    assert_converted(r);
    assert_null(profiledb_take_damage(f->db));
}

static void oldrows_convert_base(void **state)
{
    const struct fixture *f = *state;
    struct item_record *r;

    item_base_save(f->db, f->r);
    item_set_key(f->r);
    make_old(f, PROFILEDB_COPIES);
    convert_twice(f);
    assert_int_equal(item_base_load(f->db, f->r->copy, &r), 0);
    assert_converted(r);
}

/* Returns the role of an order of release 0.2, after its conversion. */
static int convert_order(const struct fixture *f, uint64_t flags,
                         const char *directory)
{
    const uint8_t hash[INDEX_HASH] = {9};
    struct index_row row = {.group_id = "1",
                            .by = "2",
                            .name = "album",
                            .directory = directory,
                            .file_name = "album"};
    uint8_t copy[INDEX_HASH], *value;
    const uint8_t *encoded;
    struct buf old_row, order;
    struct unpack u = {0};
    size_t size;

    pack_old_row(&old_row, 0, directory);
    buf_init(&order, PACK_MAX);
    pack_numbers(&order, (const uint64_t[]){flags, 0, 0, 0}, 4); /* no texts */
    pack_bytes(&order, buf_head(&old_row), buf_length(&old_row));
    profiledb_put(f->db, PROFILEDB_ORDERS, hash, INDEX_HASH, buf_head(&order),
                  buf_length(&order));
    assert_int_equal(oldorders_convert(f->profile, NULL), 0);
    assert_int_equal(
        profiledb_get(f->db, PROFILEDB_ORDERS, hash, INDEX_HASH, NULL, NULL),
        P2P_ENOENT);
    indexrow_copy_key(&row, copy);
    assert_int_equal(profiledb_get(f->db, PROFILEDB_ORDERS, copy, INDEX_HASH,
                                   &value, &u.left),
                     0);
    u.at = value + 4;
    u.left -= 4;
    encoded = unpack_bytes(&u, &size);
    assert_true(indexrow_decode(copy, encoded, size, &row));
    assert_memory_equal(row.hash, hash, INDEX_HASH);
    assert_int_equal(row.state, INDEX_INCOMPLETE);
    assert_int_equal(u.left, 2); /* the two empty texts of today */
    free(value);
    buf_close(&order);
    buf_close(&old_row);
    return row.role;
}

static void oldorders_convert_gives_roles(void **state)
{
    const struct fixture *f = *state;

    assert_int_equal(convert_order(f, 0, "/first"), INDEX_MAIN);
    item_set_key(f->r);
    assert_int_equal(item_save(f->db, f->r, NULL), 0);
    assert_int_equal(convert_order(f, 0, "/backup"), INDEX_FURTHER);
    assert_int_equal(convert_order(f, 0, "/home/anna"), INDEX_MAIN);
    assert_int_equal(convert_order(f, USUAL_ORDER, "/usual"), INDEX_MAIN);
}

#define T(test) cmocka_unit_test_setup_teardown(test, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        T(oldrows_convert_removed_copy),
        T(oldrows_convert_base),
        T(oldorders_convert_gives_roles),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}

/* SPDX-License-Identifier: MIT */
/* With an argument, the large folder gets that many versions. */
#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "../lib/sample.h"
#include "crypto/merkle.h"
#include "crypto/sha256.h"
#include "engine/front/version/versionname.h"
#include "engine/local/index/kept.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/store/item.h"
#include "engine/local/update/masschange.h"
#include "engine/local/trash/trash.h"
#include "engine/sync/oldversion/oldversion_job.h"
#include "util/bitfield.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/hex.h"
#include "util/map.h"
#include "engine/local/update/versionfiles.h"
#include "util/mem.h"
#include "util/units.h"
#include "wire/manifest.h"

enum { NOON = 1700049600 /* 2023-11-15 */, DAY = 86400 };

static char *home;
static struct profiledb *db;
static unsigned large_versions = 10;

struct made {
    struct listing listing;
    struct manifest *manifest;
};

static void sign(struct made *v, unsigned number)
{
    v->listing = (struct listing){.name = "photos", .serial = NOON + number};
    memset(v->listing.group, 'a', sizeof v->listing.group - 1);
    memset(v->listing.by, 'b', sizeof v->listing.by - 1);
    memset(v->listing.signer, 'c', sizeof v->listing.signer - 1);
    memset(v->listing.signature, 'd', sizeof v->listing.signature - 1);
    hex_encode(v->manifest->hash, MANIFEST_HASH, v->listing.hash);
}

/* Its first `changed` files have contents of their own. */
static struct made make(unsigned number, unsigned count, unsigned changed)
{
    static const struct manifest_hasher hasher = {sha256_digest,
                                                  merkle_file_root};
    char(*paths)[32] = mem_calloc(count, sizeof *paths);
    struct manifest_source s = {.name = "photos",
                                .is_directory = true,
                                .piece_length = 65536,
                                .files = mem_calloc(count, sizeof *s.files),
                                .file_count = count};
    struct made v;

    for (unsigned i = 0; i < count; i++) {
        const unsigned seed[] = {i, i < changed ? number : 0};

        (void)snprintf(paths[i], sizeof *paths, "%03u/IMG_%06u.txt", i / 500,
                       i);
        s.files[i] = (struct manifest_source_file){
            .path = paths[i], .size = 1000 + i % 9000, .piece_count = 1};
        sha256_digest(seed, sizeof seed, s.files[i].root);
    }
    assert_int_equal(manifest_build(&s, &hasher, &v.manifest, NULL), 0);
    sign(&v, number);
    free(s.files);
    free(paths);
    return v;
}

static uint8_t held_copy[INDEX_HASH];

static void hold(struct made *v)
{
    char *name = v->listing.name;
    struct item_record r = {.group = name,
                            .name = name,
                            .directory = home,
                            .file_name = name,
                            .listing = v->listing,
                            .manifest = v->manifest};

    item_set_key(&r);
    memcpy(held_copy, r.copy, INDEX_HASH);
    assert_int_equal(item_save(db, &r, NULL), 0);
}

static void add(const struct made *old, const struct made *new)
{
    versions_add(db, (struct signed_manifest){&old->listing, old->manifest},
                 (struct signed_manifest){&new->listing, new->manifest});
}

/* `v` becomes `next`. */
static void update(struct made *v, struct made next)
{
    add(v, &next);

    hold(&next);
    manifest_free(v->manifest);
    *v = next;
}

static void load(const struct version *v)
{
    struct manifest *m;

    assert_int_equal(versions_load(db, &v->listing, v->hash, NULL, &m, NULL),
                     0);
    assert_memory_equal(m->hash, v->hash, MANIFEST_HASH);
    manifest_free(m);
}

/* The numbers of the listed ones as digits; each must load. */
static unsigned listed(const struct made *v)
{
    const struct versions list = versions_list(db, &v->listing);
    unsigned digits = 0;

    for (size_t i = 0; i < list.count; i++) {
        load(&list.all[i]);
        digits = 10 * digits + (unsigned)(list.all[i].listing.serial - NOON);
    }
    free(list.all);
    return digits;
}

static void start(int day)
{
    clock_freeze(clock_now_us(), NOON + (int64_t)day * DAY);
    trash_start(db, versions_exist(db));
    versions_expire(db);
}

static void add_after_an_update_that_was_given_up(void **state)
{
    struct made v = make(1, 50, 1), dropped = make(3, 50, 1);

    (void)state;
    hold(&v);
    add(&v, &v);
    assert_int_equal(listed(&v), 1);
    assert_false(versions_exist(db));
    update(&v, make(2, 50, 1));
    add(&v, &dropped);
    assert_int_equal(listed(&v), 21);
    update(&v, make(4, 5000, 1));
    update(&v, make(5, 50, 50));
    assert_int_equal(listed(&v), 5421);
    manifest_free(dropped.manifest);
    manifest_free(v.manifest);
}

static void add_a_hash_that_comes_again(void **state)
{
    struct made v = make(1, 50, 0);

    (void)state;
    update(&v, make(2, 50, 1));
    update(&v, make(3, 50, 0));
    update(&v, make(4, 50, 1));
    assert_int_equal(listed(&v), 432);
    manifest_free(v.manifest);
}

static void expire_by_the_clock_of_the_trash(void **state)
{
    struct made v = make(1, 50, 1);

    (void)state;
    update(&v, make(2, 50, 1));
    start(3650);
    start(20);
    update(&v, make(3, 50, 1));
    start(40);
    assert_int_equal(listed(&v), 321);
    start(40);
    assert_int_equal(listed(&v), 32);
    start(60);
    start(60);
    assert_int_equal(listed(&v), 3);
    manifest_free(v.manifest);
}

static void collect_contents_of_expired_versions(void **state)
{
    struct made first = make(1, 50, 1), v = make(1, 50, 1);
    struct map *set = map_new();

    (void)state;
    start(0);
    update(&v, make(2, 50, 1));
    start(40);
    start(40);
    assert_int_equal(listed(&v), 2);
    versions_collect_contents(db, &v.listing, v.manifest, set);
    assert_non_null(
        map_get(set, first.manifest->files[0].root, VERSIONFILES_SHORT_ROOT));
    map_free(set, NULL);
    manifest_free(first.manifest);
    manifest_free(v.manifest);
}

/* In place, since building it takes ten times as long as storing it. */
static void change_file(struct made *v, unsigned number)
{
    struct manifest *m = v->manifest;
    uint8_t *root = m->files[(size_t)number * 7919 % m->file_count].root;
    uint8_t *bytes = memmem(m->info, m->info_size, root, MANIFEST_HASH);

    sha256_digest(&number, sizeof number, root);
    memcpy(bytes, root, MANIFEST_HASH);
    sha256_digest(m->info, m->info_size, m->hash);
    sign(v, number);
}

static off_t size_on_disk(void)
{
    char *path = mem_join(home, "profile.db");
    struct stat status;

    profiledb_close(db);
    assert_int_equal(stat(path, &status), 0);
    assert_int_equal(profiledb_open(home, &db, NULL), 0);
    free(path);
    return status.st_size;
}

static void check_size(unsigned count, unsigned files)
{
    struct made old = make(0, files, 0), new = make(0, files, 0);
    off_t size = -size_on_disk();
    struct versions list;

    for (unsigned number = 1; number <= count; number++) {
        change_file(&new, number);
        add(&old, &new);
        change_file(&old, number);
    }
    size += size_on_disk();
    print_message("%u versions of %u files: %lld bytes\n", count, files,
                  (long long)size);
    assert_in_range(size, 1, count * 5000);
    hold(&new);
    list = versions_list(db, &new.listing);
    assert_int_equal(list.count, count + 1);
    load(&list.all[count]);
    free(list.all);
    manifest_free(old.manifest);
    manifest_free(new.manifest);
}

static void add_many_versions_in_little_room(void **state)
{
    (void)state;
    check_size(1000, 100);
}

static void add_many_files_in_little_room(void **state)
{
    (void)state;
    check_size(large_versions, 100000);
}

static void find_by_hash_and_time(void **state)
{
    struct version all[] = {
        {.listing = {.hash = "abcd1234", .serial = NOON + 30}},
        {.listing = {.hash = "abcd5678", .serial = NOON - 2 * DAY}}};
    static const struct {
        const char *word;
        int result;
    } cases[] = {{"ABCD5", 1},
                 {"abcd", P2P_EINVAL},
                 {"ffff", P2P_ENOENT},
                 {"9999999999", P2P_ENOENT},
                 {"", P2P_EUSAGE},
                 {"1700049629", 1},
                 {"2023-11-15Z", 0},
                 {"2023-11-14", 1},
                 {"2023-11-15 12:00Z", 0},
                 {"2023-11-15T12:00:29Z", 1},
                 {"2024-02-30", P2P_EUSAGE},
                 {"1h", 0},
                 {"2d", 1},
                 {"1w", P2P_ENOENT}};

    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        struct err e = {0};
        int64_t date;
        const bool is_date = units_parse_timestamp(cases[i].word, &date);
        const struct version *v =
            versionname_find((struct versions){all, 2}, cases[i].word,
                             is_date ? date : 0, NOON + DAY, &e);

        assert_int_equal(v != NULL ? (int)(v - all) : e.code, cases[i].result);
    }
}

/* Whether the alarm for `v` stays open after a look at the files in `home`. */
static bool stays_open(const struct made *old, const struct made *v,
                       const struct bitfield *chosen)
{
    struct masschange_row row;
    bool was_open;

    masschange_store_load(db, &v->listing, &row);
    was_open = row.is_open;
    row.item.serial = v->listing.serial;
    row.is_open = row.may_be_work = true;
    row.since = NOON;
    memcpy(row.held.hash, old->manifest->hash, MANIFEST_HASH);
    row.verdict.way_back = row.held;
    assert_true(masschange_store_save(db, &row, was_open));
    masschange_review(db, (struct signed_manifest){&v->listing, v->manifest},
                      home, NULL, chosen);
    masschange_store_load(db, &v->listing, &row);
    return row.is_open;
}

/* One changed file reads as text. Ransomware may have renamed the others. */
static void review_excuses_only_files_that_were_not_chosen(void **state)
{
    struct made old = make(1, 6, 6), v = make(2, 6, 6);
    struct bitfield *chosen = bitfield_new(6);
    char *dir = mem_join(home, "000");
    char *first = mem_join(home, v.manifest->files[0].true_path);

    (void)state;
    hold(&old);
    add(&old, &v);
    hold(&v);
    assert_int_equal(mkdir(dir, 0700), 0);
    assert_int_equal(fd_replace_file(first, "an essay\n", 9, 0600), 0);
    assert_true(stays_open(&old, &v, NULL));
    bitfield_set(chosen, 0);
    assert_false(stays_open(&old, &v, chosen));
    bitfield_set(chosen, 1);
    assert_true(stays_open(&old, &v, chosen));
    free(first);
    free(dir);
    bitfield_free(chosen);
    manifest_free(v.manifest);
    manifest_free(old.manifest);
}

/* The copy keeps the last file of `v`. */
static void keep_last_file(const struct made *v)
{
    const struct manifest_file *f =
        &v->manifest->files[v->manifest->file_count - 1];
    char *top = mem_join(home, "photos"), *path = mem_join(top, "kept");
    struct map *list = map_new();
    FILE *file;

    assert_int_equal(mkdir(top, 0700), 0);
    assert_non_null(file = fopen(path, "w"));
    assert_int_equal(fprintf(file, "%*s", (int)f->size, ""), f->size);
    assert_int_equal(fclose(file), 0);
    kept_add(list, "kept", f->root);
    kept_save(db, held_copy, list);
    map_free(list, free);
    free(path);
    free(top);
}

/* Each version changes a file, and the third is the last with a kept one. */
static void list_a_long_archive_for_its_author(void **state)
{
    struct oldversion_job job = {.db = db, .query.kind = OLDVERSION_MSG_LIST};
    struct made v = make(1, 51, 1);
    json_t *answer, *rows, *last;

    (void)state;
    hold(&v);
    kept_set_choice(db, held_copy, KEEP_ON);
    keep_last_file(&v);
    for (unsigned n = 2; n <= OLDVERSION_MSG_VERSIONS + 10; n++) {
        update(&v, make(n, n <= 3 ? 51 : 50, 1));
    }
    start(400);
    start(400);
    memcpy(job.held.copy, held_copy, INDEX_HASH);
    buf_init(&job.answer, OLDVERSION_MSG_JSON_MAX);
    oldversion_job_run(&job);
    answer =
        json_loadb((const char *)buf_head(&job.answer) + OLDVERSION_MSG_HEADER,
                   buf_length(&job.answer) - OLDVERSION_MSG_HEADER, 0, NULL);
    rows = json_object_get(answer, "versions");
    assert_int_equal(json_array_size(rows), OLDVERSION_MSG_VERSIONS);
    last = json_array_get(rows, OLDVERSION_MSG_VERSIONS - 1);
    assert_int_equal(
        json_integer_value(json_object_get(last, "previous_serial")), NOON + 2);
    json_decref(answer);
    oldversion_job_close(&job);
    manifest_free(v.manifest);
}

static int set_up(void **state)
{
    (void)state;
    home = sample_directory();
    assert_int_equal(profiledb_open(home, &db, NULL), 0);
    trash_set_days(30, false);
    start(0);
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    clock_thaw();
    profiledb_close(db);
    sample_remove(home);
    return 0;
}

int main(int argc, char **argv)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)
    const struct CMUnitTest tests[] = {
        TEST(add_after_an_update_that_was_given_up),
        TEST(add_a_hash_that_comes_again),
        TEST(collect_contents_of_expired_versions),
        TEST(expire_by_the_clock_of_the_trash),
        TEST(list_a_long_archive_for_its_author),
        TEST(add_many_versions_in_little_room),
        TEST(find_by_hash_and_time),
        TEST(add_many_files_in_little_room),
        TEST(review_excuses_only_files_that_were_not_chosen),
    };

    if (argc > 1) {
        large_versions = (unsigned)strtoul(argv[1], NULL, 10);
    }
    return cmocka_run_group_tests(tests, NULL, NULL);
}

/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <stdio.h>
#include <string.h>

#include "../lib/faultyread.h"
#include "../lib/sample.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/profile/profile.h"
#include "engine/local/store/item.h"
#include "engine/local/store/item_base.h"
#include "engine/upgrade/oldupdates.h"
#include "util/bitfield.h"
#include "util/err.h"
#include "util/hex.h"
#include "util/mem.h"
#include "wire/manifest.h"

static const struct item_record *old_base; /* of every other record */

// NOLINTNEXTLINE(*-reserved-identifier,cert-dcl*): the linker wants the name
int __real_oldrows_read_base(struct profiledb *db, struct index_key key,
                             uint8_t base[32]);
// NOLINTNEXTLINE(*-reserved-identifier,cert-dcl*): the linker wants the name
int __wrap_oldrows_read_base(struct profiledb *db, struct index_key key,
                             uint8_t base[32]);

/* Only release 0.2 stores the hash of a base in a record. */
int __wrap_oldrows_read_base(struct profiledb *db, struct index_key key,
                             uint8_t base[32])
{
    int rv = __real_oldrows_read_base(db, key, base);

    if (rv != P2P_ENOENT || old_base == NULL ||
        memcmp(key.hash, old_base->manifest->hash, MANIFEST_HASH) == 0) {
        return rv;
    }
    memcpy(base, old_base->manifest->hash, MANIFEST_HASH);
    return 0;
}

/* Unfinished. So many files that its manifest takes reads of its own. */
static struct item_record *make_album(uint64_t file_size)
{
    enum { FILES = 300 };
    struct item_record *r = mem_calloc(1, sizeof *r);
    struct sample_file files[FILES];
    char names[FILES][16];

    for (int i = 0; i < FILES; i++) {
        snprintf(names[i], sizeof names[i], "%03d", i);
        files[i] = (struct sample_file){names[i], file_size + i};
    }
    r->group = mem_strdup("family");
    r->name = mem_strdup("album");
    r->directory = mem_strdup("/home/anna");
    r->file_name = mem_strdup("album");
    r->manifest = sample_manifest("album", true, 65536, files, FILES);
    r->listing = (struct listing){
        .group = "1", .by = "2", .name = "album", .size = r->manifest->size};
    hex_encode(r->manifest->hash, MANIFEST_HASH, r->listing.hash);
    memcpy(r->copy, r->manifest->hash, sizeof r->copy);
    return r;
}

/* The result of the first conversion; a second one mends its failure. */
static int convert_with_error(const struct item_record *r, int good_reads)
{
    const struct item_record *expected = old_base != NULL ? old_base : r;
    char *state_dir = sample_directory();
    uint8_t key[ITEM_COPY_KEY];
    struct item_record *base;
    struct profiledb *db;
    struct profile *p;
    struct err e = {0};
    int rv;

    assert_int_equal(profile_open(state_dir, &p, &e), 0);
    db = profile_db(p);
    assert_int_equal(item_save(db, r, NULL), 0);
    if (old_base != NULL) {
        assert_int_equal(item_save(db, old_base, NULL), 0);
    }
    profile_close(p);
    assert_int_equal(profile_open(state_dir, &p, &e), 0);
    db = profile_db(p);
    faultyread_all_after(good_reads);
    rv = oldupdates_convert(p, &e);
    (void)faultyread_stop();
    assert_int_equal(oldupdates_convert(p, &e), 0);
    item_copy_key(r, key);
    assert_int_equal(item_base_load(db, key, &base), 0);
    assert_memory_equal(base->manifest->hash, expected->manifest->hash,
                        MANIFEST_HASH);
    item_record_free(base);
    profile_close(p);
    sample_remove(state_dir);
    return rv;
}

static void fail_at_each_read(const struct item_record *r)
{
    int reads = 0;

    while (convert_with_error(r, reads) == P2P_EIO) {
        reads++;
    }
    assert_true(reads > 2);
}

static void a_read_error_skips_no_choice(void **state)
{
    struct item_record *r = make_album(100);

    (void)state;
    r->chosen = bitfield_new((uint32_t)r->manifest->file_count);
    bitfield_set(r->chosen, 0);
    fail_at_each_read(r);
    item_record_free(r);
}

static void a_read_error_deletes_no_base(void **state)
{
    struct item_record *base = make_album(100), *update = make_album(200);

    (void)state;
    old_base = base;
    fail_at_each_read(update);
    old_base = NULL;
    item_record_free(base);
    item_record_free(update);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_read_error_skips_no_choice),
        cmocka_unit_test(a_read_error_deletes_no_base),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}

/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <errno.h>
#include <sqlite3.h>
#include <string.h>
#include <unistd.h>

#include "../lib/sample.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/store/item.h"
#include "engine/local/store/item_base.h"
#include "engine/upgrade/oldupdates.h"
#include "util/bitfield.h"
#include "util/err.h"
#include "util/hex.h"
#include "util/mem.h"
#include "wire/manifest.h"

static int reads_left = -1; /* before the one that fails; -1: none does */

static ssize_t failing_pread(int fd, void *to, size_t size, off_t offset)
{
    if (reads_left >= 0 && reads_left-- == 0) {
        errno = EIO;
        return -1;
    }
    return pread(fd, to, size, offset);
}

/* An unfinished download of one file of two. */
static struct item_record *make_choice(void)
{
    static const struct sample_file files[] = {{"a", 100}, {"b", 200}};
    struct item_record *r = mem_calloc(1, sizeof *r);

    r->group = mem_strdup("family");
    r->name = mem_strdup("album");
    r->directory = mem_strdup("/home/anna");
    r->file_name = mem_strdup("album");
    r->manifest = sample_manifest("album", true, 65536, files, 2);
    r->listing = (struct listing){
        .group = "1", .by = "2", .name = "album", .size = r->manifest->size};
    hex_encode(r->manifest->hash, MANIFEST_HASH, r->listing.hash);
    r->chosen = bitfield_new(2);
    bitfield_set(r->chosen, 0);
    return r;
}

/* False if the conversion needed fewer reads than that. */
static bool converts_after_failure(const struct item_record *r, int good_reads)
{
    char *state_dir = sample_directory();
    uint8_t key[ITEM_COPY_KEY];
    struct profiledb *db;
    bool has_failed;
    int rv;

    assert_int_equal(profiledb_open(state_dir, &db, NULL), 0);
    assert_int_equal(item_save(db, r, NULL), 0);
    profiledb_close(db);
    assert_int_equal(profiledb_open(state_dir, &db, NULL), 0);
    reads_left = good_reads;
    rv = oldupdates_convert(db);
    has_failed = reads_left < 0;
    reads_left = -1;
    if (rv < 0) {
        assert_int_equal(rv, P2P_EIO);
        assert_int_equal(oldupdates_convert(db), 0);
    }
    item_copy_key(r, key);
    assert_int_equal(item_base_load(db, key, NULL), 0);
    profiledb_close(db);
    sample_remove(state_dir);
    return has_failed;
}

static void a_read_error_skips_no_row(void **state)
{
    sqlite3_vfs *vfs = sqlite3_vfs_find(NULL);
    struct item_record *r = make_choice();
    int reads = 0;

    (void)state;
    vfs->xSetSystemCall(vfs, "pread", (sqlite3_syscall_ptr)failing_pread);
    vfs->xSetSystemCall(vfs, "pread64", (sqlite3_syscall_ptr)failing_pread);
    while (converts_after_failure(r, reads)) {
        reads++;
    }
    vfs->xSetSystemCall(vfs, NULL, NULL);
    assert_true(reads > 2);
    item_record_free(r);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_read_error_skips_no_row),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}

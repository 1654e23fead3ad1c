/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "../lib/sample.h"
#include "crypto/sha256.h"
#include "engine/local/store/item.h"
#include "engine/local/store/leaves.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/mem.h"
#include "wire/manifest.h"

enum { PIECE = 65536, ROOM = PIECE / SHA256_LEAF };

static uint32_t make_leaves(const struct manifest *m, uint32_t piece,
                            uint8_t (*leaves)[32])
{
    uint8_t *data = mem_alloc(PIECE);
    uint32_t size = sample_piece(m, piece, data);

    sha256_leaves(data, size, leaves);
    free(data);
    return (size - 1) / SHA256_LEAF + 1;
}

/* Leaves come back for the pieces they were stored for, in any order; damaged
 * ones count as never stored. */
static void leaves_read_what_was_written(void **state)
{
    static const struct sample_file files[] = {
        {"big", 5 * PIECE + 7}, {"empty", 0}, {"small", 100}};
    static const uint32_t order[] = {5, 0, 6, 2};
    struct manifest *m = sample_manifest("stuff", true, PIECE, files, 3);
    char *state_dir = sample_directory_on_disk();
    char *path = item_file(state_dir, m->hash, "leaves");
    uint8_t leaves[ROOM][32], back[ROOM][32];
    int fd = leaves_open(state_dir, m);

    (void)state;
    assert_int_equal(fd, P2P_ENOENT); /* there is no such item */
    *strrchr(path, '/') = '\0';
    assert_int_equal(fd_make_dirs(path), 0);
    fd = leaves_open(state_dir, m);
    assert_true(fd >= 0);
    assert_int_equal(leaves_read(fd, m, 0, back), P2P_ENOENT);
    for (size_t i = 0; i < 4; i++) {
        uint32_t count = make_leaves(m, order[i], leaves);

        assert_int_equal(
            leaves_write(fd, m, order[i], (const uint8_t(*)[32])leaves, count),
            0);
        assert_int_equal(leaves_read(fd, m, order[i], back), 0);
        assert_memory_equal(back, leaves, (size_t)count * 32);
        memset(back, 0, sizeof back);
        assert_int_equal(leaves_read_cached(fd, m, order[i], back), 0);
        assert_memory_equal(back, leaves, (size_t)count * 32);
    }
    assert_int_equal(leaves_read(fd, m, 1, back), P2P_ENOENT);
    assert_int_equal(leaves_read_cached(fd, m, 1, back), P2P_ENOENT);
    assert_int_equal(leaves_read(fd, m, 7, back), P2P_ERANGE);
    assert_int_equal(leaves_write(fd, m, 7, (const uint8_t(*)[32])leaves, 1),
                     P2P_ERANGE);
    assert_int_equal(leaves_write(fd, m, 0, (const uint8_t(*)[32])leaves, 3),
                     P2P_ERANGE);
    assert_int_equal(ftruncate(fd, 2 * 128 + 100), 0); /* inside piece 2 */
    assert_int_equal(leaves_read(fd, m, 2, back), P2P_ENOENT);
    assert_int_equal(leaves_read(fd, m, 0, back), 0);
    close(fd);
    free(path);
    sample_remove(state_dir);
    manifest_free(m);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(leaves_read_what_was_written),
    };

    return cmocka_run_group_tests_name("engine/leaves", tests, NULL, NULL);
}

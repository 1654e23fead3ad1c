/* SPDX-License-Identifier: MIT */
/* A version is written as "PATH=PIECES+BYTES ...". Each letter of PIECES stands
 * for the content of a full piece. BYTES more follow, which depend on their
 * number. Results are written as "NEW<OLD ...". */
#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "crypto/merkle.h"
#include "crypto/sha256.h"
#include "engine/local/store/hasher.h"
#include "engine/local/update/predecessor_search.h"
#include "util/bitfield.h"
#include "util/mem.h"
#include "wire/manifest.h"

enum { PIECE = 1 << 20, FILES_MAX = 8, PIECES_MAX = 8, TEXT_MAX = 256 };

static void describe(struct manifest_source_file *f, char *text,
                     merkle_hash *hashes)
{
    const char *pieces;
    uint64_t rest;

    f->path = strsep(&text, "=");
    pieces = strsep(&text, "+");
    rest = text != NULL ? strtoul(text, NULL, 10) : 0;
    f->size = strlen(pieces) * PIECE + rest;
    for (; *pieces != '\0'; pieces++) {
        sha256_digest(pieces, 1, hashes[f->piece_count++]);
    }
    if (rest > 0) {
        sha256_digest(text, strlen(text), hashes[f->piece_count++]);
    }
    merkle_file_root((const merkle_hash *)hashes, f->piece_count, f->size,
                     PIECE, f->root);
    f->layer = f->piece_count > 1 ? hashes[0] : NULL;
}

static struct manifest *version(const char *text)
{
    struct manifest_source_file files[FILES_MAX] = {0};
    merkle_hash hashes[FILES_MAX][PIECES_MAX];
    struct manifest_source source = {.name = "top",
                                     .is_directory = true,
                                     .piece_length = PIECE,
                                     .files = files};
    char *copy = mem_strdup(text), *rest = copy;
    struct manifest *m;

    for (; rest != NULL; source.file_count++) {
        describe(&files[source.file_count], strsep(&rest, " "),
                 hashes[source.file_count]);
    }
    assert_int_equal(manifest_build(&source, &engine_hasher, &m, NULL), 0);
    free(copy);
    return m;
}

static const char *pairs(uint32_t *(*search)(const struct predecessor_task *t),
                         const char *old_text, const char *new_text)
{
    static char text[TEXT_MAX];
    struct manifest *old = version(old_text), *new = version(new_text);
    struct bitfield *wanted = bitfield_new((uint32_t) new->file_count);
    size_t length = 0;
    uint32_t *found;

    bitfield_set_all(wanted);
    found = search(&(struct predecessor_task){old, new, NULL, wanted});
    text[0] = '\0';
    for (size_t i = 0; i < new->file_count; i++) {
        if (found[i] != DIFF_NONE) {
            length +=
                (size_t)snprintf(text + length, sizeof text - length, "%s%s<%s",
                                 length > 0 ? " " : "", new->files[i].path,
                                 old->files[found[i]].path);
        }
    }
    free(found);
    bitfield_free(wanted);
    manifest_free(new);
    manifest_free(old);
    return text;
}

#define assert_found(old, new, expected) \
    assert_string_equal(pairs(predecessor_find, old, new), expected)
#define assert_guessed(old, new, expected) \
    assert_string_equal(pairs(predecessor_guess, old, new), expected)

static void find_by_root(void **unused)
{
    (void)unused;
    assert_found("a=AB b=CD", "a=CD b=AB", "a<b b<a");
    assert_found("a=AB", "b=AB c=AB", "b<a");
}

static void find_by_pieces(void **unused)
{
    (void)unused;
    assert_found("a=ABC b=DEF", "x=DEX y=AYC z=PQR", "x<b y<a");
    assert_found("a=ABCD", "x=AX y=BCD", "y<a");
    /* Pieces of several files prove nothing. */
    assert_found("a=ABC b=ABD", "x=ABDX y=ABCY", "x<b y<a");
}

static void find_guesses_nothing(void **unused)
{
    (void)unused;
    assert_found("a=AB+5", "b=CD+6", "");
}

static void guess_rotated_logs(void **unused)
{
    (void)unused;
    assert_guessed("log=AB log.1=CD", "log=EF log.1=AB+9 log.2=CD",
                   "log<log log.1<log log.2<log.1");
    assert_guessed("log=AB log.1=CD", "log=EF log.1=AB+9", "log<log log.1<log");
    assert_guessed("log=+500000 log.1=+700000",
                   "log=+9 log.1=+500100 log.2=+700000",
                   "log.1<log log.2<log.1");
}

static void guess_by_name_before_size(void **unused)
{
    (void)unused;
    assert_guessed("d/a=+500000 d/b=+501000", "e/a=+502000 e/b=+499000",
                   "e/a<d/a e/b<d/b");
}

static void guess_files_that_all_grew(void **unused)
{
    (void)unused;
    assert_guessed("a=+500000 b=+501000 c=+502000",
                   "x=+502500 y=+503500 z=+504500", "x<a y<b z<c");
}

static void guess_among_unrelated_files(void **unused)
{
    (void)unused;
    assert_guessed("a=+100000 b=+500000", "x=+500100 y=+900000", "x<b");
    assert_guessed("a=+500000", "x=+499000 y=+500100 z=+501000", "y<a");
    assert_guessed("a=+499000 b=+500100 c=+501000", "x=+500000", "x<b");
}

static void guess_prefers_own_path(void **unused)
{
    (void)unused;
    assert_guessed("a=+500000 b=+600000", "a=+600001", "a<a");
    assert_guessed("a=+500000 b=+600000", "a=+500001 a.bak=+500000",
                   "a<a a.bak<a");
}

static void guess_skips_hopeless_files(void **unused)
{
    (void)unused;
    assert_guessed("a=+20000", "b=+900000", "");
    assert_guessed("a=+9000", "b=+9001", "");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(find_by_root),
        cmocka_unit_test(find_by_pieces),
        cmocka_unit_test(find_guesses_nothing),
        cmocka_unit_test(guess_rotated_logs),
        cmocka_unit_test(guess_by_name_before_size),
        cmocka_unit_test(guess_files_that_all_grew),
        cmocka_unit_test(guess_among_unrelated_files),
        cmocka_unit_test(guess_prefers_own_path),
        cmocka_unit_test(guess_skips_hopeless_files),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}

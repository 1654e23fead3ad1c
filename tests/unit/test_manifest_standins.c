/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>
#include <stdbool.h>
#include <stdlib.h>
#include <string.h>

#include "tests/lib/reference_hash.h"
#include "util/err.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/name_escape.h"
#include "util/text.h"
#include "wire/manifest.h"

enum { NAMES_MAX = 24 };

#define EMPTY "d0:d6:lengthi0eee"

static void assert_taken(char *made, const char *expected)
{
    assert_string_equal(made, expected);
    free(made);
}

/* These are a wire format: other versions compute the same. */
static void standin_name_known_forms(void **state)
{
    static const char *const forms[][2] = {
        {"Gr\xfc\xdf"
         "e.txt",
         "Gr%FC%DFe.txt"},
        {"Vol.", "Vol%2E"},
        {"notes ", "notes%20"},
        {"...", "..%2E"},
        {"50%20\\.txt", "50%2520%5C.txt"},
        {"a\xe2\x80\x8c"
         "b",
         "a%E2%80%8Cb"},
        {"a%20b.txt", "a%20b.txt"},
        {"%2F%5C", "%2F%5C"},
        {"%00%", "%00%"},
    };

    (void)state;
    for (size_t i = 0; i < sizeof forms / sizeof *forms; i++) {
        assert_taken(name_escape_name(forms[i][0]), forms[i][1]);
        assert_taken(name_escape_decode(forms[i][1]), forms[i][0]);
    }
    assert_taken(name_escape_hashed("readme.txt"), "readme~5cf9006777.txt");
    assert_taken(name_escape_hashed(".profile"), ".profile~ef2722cf53");
}

static void standin_name_long(void **state)
{
    char name[82 * 3 + 4];
    char *standin;

    (void)state;
    for (size_t i = 0; i < 82; i++) {
        text_encode(0x8a9e, name + 3 * i);
    }
    memcpy(name + sizeof name - 4, ".7z", 4);
    standin = name_escape_name(name);
    assert_memory_equal(standin, name, 225);
    assert_string_equal(standin + 225, "~ea26078952.7z");
    free(standin);
}

static void standin_is_harmless_kinds(void **state)
{
    (void)state;
    assert_true(
        name_escape_is_harmless("\xe2\x80\x8d\xe2\x80\x8f\xfc\x85\\. "));
    assert_false(name_escape_is_harmless("Icon\r"));
    assert_false(name_escape_is_harmless("a\xc2\x9b"));
    assert_false(name_escape_is_harmless(
        (const char[]){'a', '\xe2', '\x80', '\xae', 0}));
}

/* The first `entries` of `paths` are empty files; the rest are links' targets.
 */
static struct manifest *build(const char *const *paths, size_t entries,
                              size_t count)
{
    struct manifest_source_file files[NAMES_MAX] = {0};
    struct manifest_source source = {.name = "top%2E",
                                     .true_name = "top.",
                                     .is_directory = true,
                                     .piece_length = MANIFEST_PIECE_MIN,
                                     .files = files,
                                     .file_count = entries};
    char *standins[NAMES_MAX];
    struct manifest *m = NULL;
    struct err e = {0};

    name_escape_paths(paths, entries, count, standins);
    for (size_t i = 0; i < count; i++) {
        const char *path = standins[i] != NULL ? standins[i] : paths[i];

        if (i < entries) {
            files[i].path = path;
            files[i].true_path = paths[i];
        } else {
            files[i - entries].link = path;
            files[i - entries].true_link = paths[i];
        }
    }
    manifest_build(&source, &reference_hasher, &m, &e);
    assert_string_equal(e.text, "");
    for (size_t i = 0; i < count; i++) {
        free(standins[i]);
    }
    return m;
}

static uint32_t next_random(uint32_t *seed)
{
    *seed = *seed * 1664525 + 1013904223;
    return *seed >> 8;
}

/* Few different parts, so that twins and stand-ins of others are frequent. */
static char *make_name(uint32_t *seed)
{
    static const char *const parts[] = {
        "a",   "A",        ".",        " ",    "\\",           "%5C",
        "%2E", "\xc3\xa4", "\xc3\x84", "\xe4", "\xe2\x80\x8d", "\n",
        "~",
    };
    uint32_t kind = next_random(seed) % 16;
    uint32_t count = kind == 0 ? 100 + next_random(seed) % 150 : 1 + kind % 3;
    char *name = mem_strdup("");

    for (uint32_t i = 0;
         i < count || !name_escape_is_file_name(name, strlen(name)); i++) {
        char byte[2] = {(char)(0x30 + next_random(seed) % 0xd0), '\0'};
        char *longer = mem_printf(
            "%s%s", name,
            kind < 2
                ? byte
                : parts[next_random(seed) % (sizeof parts / sizeof *parts)]);

        free(name);
        name = longer;
    }
    return name;
}

static size_t make_tree(uint32_t seed, char *paths[NAMES_MAX])
{
    struct map *seen = map_new();
    size_t count = 0;

    while (count < NAMES_MAX) {
        char *name = make_name(&seed);
        char *path =
            next_random(&seed) % 4 == 0 && count > 0 &&
                    strchr(paths[count - 1], '/') == NULL
                ? name_escape_hashed(paths[count - 1])
                : mem_printf("%s%s",
                             (const char *[]){"", "", "d/", "D/",
                                              "d\\/"}[next_random(&seed) % 5],
                             name);

        if (strcmp(path, "d") != 0 && strcmp(path, "D") != 0 &&
            strcmp(path, "d\\") != 0 &&
            map_put_text(seen, path, seen) == NULL) {
            paths[count++] = path;
        } else {
            free(path);
        }
        free(name);
    }
    map_free(seen, NULL);
    return count;
}

/* Any names make a manifest, come back from it, and give the same one in any
 * order. */
static void manifest_build_any_names(void **state)
{
    (void)state;
    for (uint32_t seed = 1; seed <= 500; seed++) {
        char *paths[NAMES_MAX];
        const char *forward[NAMES_MAX], *backward[NAMES_MAX];
        size_t count = make_tree(seed, paths);
        struct map *left = map_new();
        struct manifest *m, *again;

        for (size_t i = 0; i < count; i++) {
            forward[i] = backward[count - 1 - i] = paths[i];
            map_put_text(left, paths[i], paths[i]);
        }
        m = build(forward, count, count);
        again = build(backward, count, count);
        assert_memory_equal(m->hash, again->hash, MANIFEST_HASH);
        assert_string_equal(m->true_name, "top.");
        assert_int_equal(m->file_count, count);
        for (size_t i = 0; i < count; i++) {
            char *path = map_remove_text(left, m->files[i].true_path);

            assert_non_null(path);
            free(path);
        }
        map_free(left, NULL);
        manifest_free(m);
        manifest_free(again);
    }
}

static void manifest_build_links_to_standins(void **state)
{
    static const char *const paths[] = {"1",    "2",
                                        "X/f.", "x/f.", /* targets: */
                                        "x/f.", "gone./g"};
    struct manifest *m = build(paths, 4, 6);

    (void)state;
    assert_string_equal(m->extras[0].target, m->files[1].path);
    assert_string_equal(m->extras[0].true_target, "x/f.");
    assert_string_equal(m->extras[1].true_target, "gone./g");
    manifest_free(m);
}

static int parse(const char *tree, const char *names, struct manifest **m)
{
    char *info = mem_printf("d9:file treed%se12:meta versioni2e4:name1:n"
                            "9:p2p names%s12:piece lengthi16384ee",
                            tree, names);
    struct err e = {0};
    int rv = manifest_parse((const uint8_t *)info, strlen(info), NULL, 0,
                            &reference_hasher, m, &e);

    free(info);
    return rv;
}

static void manifest_parse_forged_names(void **state)
{
    static const char *const forged[][2] = {
        {"11:holiday.jpg" EMPTY, "d11:holiday.jpg11:run.desktope"},
        {"4:.%2E" EMPTY, "d4:.%2E2:..e"},
        {"5:a%2Fb" EMPTY, "d5:a%2Fb3:a/be"},
        {"1:a" EMPTY, "d0:5:othere"},
        {"1:a" EMPTY, "d1:a0:e"},
        {"1:a" EMPTY, "d1:ai1ee"},
        {"1:a" EMPTY, "le"},
        {"10:readme.txt" EMPTY "21:readme~5cf9006777.txt" EMPTY,
         "d21:readme~5cf9006777.txt10:readme.txte"},
    };
    struct manifest *m = NULL;

    (void)state;
    for (size_t i = 0; i < sizeof forged / sizeof *forged; i++) {
        assert_int_equal(parse(forged[i][0], forged[i][1], &m), P2P_EINVAL);
    }
    assert_int_equal(parse("4:a%2E" EMPTY, "d4:a%2E2:a.e", &m), 0);
    assert_string_equal(m->files[0].true_path, "a.");
    manifest_free(m);
}

static struct manifest *build_dated(size_t count, int64_t mtime)
{
    struct manifest_source source = {
        .name = "top",
        .is_directory = true,
        .piece_length = MANIFEST_PIECE_MIN,
        .files = mem_calloc(count, sizeof *source.files),
        .file_count = count};
    char **paths = mem_calloc(count, sizeof *paths);
    struct manifest *m = NULL;
    struct err e = {0};

    for (size_t i = 0; i < count; i++) {
        paths[i] = mem_printf("%0230zu", i);
        source.files[i] = (struct manifest_source_file){
            .path = paths[i], .has_mtime = true, .mtime = mtime};
    }
    assert_int_equal(manifest_build(&source, &reference_hasher, &m, &e), 0);
    for (size_t i = 0; i < count; i++) {
        free(paths[i]);
    }
    free(paths);
    free(source.files);
    return m;
}

static void manifest_build_dates(void **state)
{
    struct manifest *old = build_dated(2, -86400);
    struct manifest *touched = build_dated(2, 1700000000);
    struct manifest *large = build_dated(40000, 1700000000);

    (void)state;
    assert_true(old->files[1].has_mtime);
    assert_true(old->files[1].mtime == -86400);
    assert_memory_not_equal(old->hash, touched->hash, MANIFEST_HASH);
    assert_true(manifest_same_content(old, touched));
    assert_false(manifest_same_content(old, large));
    assert_true(large->files[1].has_mtime);
    manifest_free(old);
    manifest_free(touched);
    manifest_free(large);
}

/* NULL when it is refused. */
static struct manifest *build_served(const char *true_name, const char *path,
                                     const uint8_t *base)
{
    char *name = name_escape_name(true_name);
    struct manifest_source_file file = {0};
    struct manifest_source source = {.name = name,
                                     .true_name = true_name,
                                     .piece_length = MANIFEST_PIECE_MIN,
                                     .base = base,
                                     .served_path = path,
                                     .files = &file,
                                     .file_count = 1};
    struct manifest *m = NULL;

    manifest_build(&source, &reference_hasher, &m, NULL);
    free(name);
    return m;
}

static void manifest_distance_up_to_the_limit(void **state)
{
    struct manifest *first = build_served("a", NULL, NULL);
    struct manifest *m = manifest_ref(first);

    (void)state;
    for (size_t i = 0; i <= MANIFEST_ANCESTORS_MAX + 1; i++) {
        struct manifest *parent = m;
        struct manifest_source_file file = {0};
        struct manifest_source source = {.name = "a",
                                         .piece_length = MANIFEST_PIECE_MIN,
                                         .base = parent->hash,
                                         .parent = parent,
                                         .computer =
                                             i % 2 == 0 ? "laptop" : "\033[2J",
                                         .files = &file,
                                         .file_count = 1};

        assert_int_equal(manifest_distance(m, first->hash), i);
        assert_int_equal(manifest_build(&source, &reference_hasher, &m, NULL),
                         0);
        assert_int_equal(m->computer != NULL, i % 2 == 0);
        manifest_free(parent);
    }
    assert_true(manifest_distance(m, first->hash) == SIZE_MAX);
    manifest_free(m);
    manifest_free(first);
}

static struct manifest *build_continuing(struct manifest *parent,
                                         const char *author)
{
    struct manifest_source_file file = {0};
    struct manifest_source source = {.name = "a",
                                     .piece_length = MANIFEST_PIECE_MIN,
                                     .base = parent->hash,
                                     .parent = parent,
                                     .continues = author,
                                     .files = &file,
                                     .file_count = 1};
    struct manifest *m;

    assert_int_equal(manifest_build(&source, &reference_hasher, &m, NULL), 0);
    manifest_free(parent);
    return m;
}

static void manifest_keeps_the_last_authors(void **state)
{
    struct manifest *m = build_served("a", NULL, NULL);
    char id[MANIFEST_AUTHOR + 1] = {0};

    (void)state;
    m = build_continuing(m, "abc");
    assert_null(m->continues);
    m = build_continuing(m, "0123456789abcdef0123456789abcde\033");
    assert_null(m->continues);
    for (size_t n = 1; n <= MANIFEST_AUTHORS_MAX + 1; n++) {
        memset(id, (int)('0' + n), MANIFEST_AUTHOR);
        m = build_continuing(build_continuing(m, id), id);
        m = build_continuing(m, NULL);
        assert_memory_equal(m->continues, id, MANIFEST_AUTHOR);
        assert_int_equal(strlen(m->continues) / MANIFEST_AUTHOR,
                         n < MANIFEST_AUTHORS_MAX ? n : MANIFEST_AUTHORS_MAX);
    }
    manifest_free(m);
}

static void manifest_build_base_and_path(void **state)
{
    char *second = manifest_served_name("a/b\xfc", true);
    struct manifest *one = build_served(second, NULL, NULL);
    struct manifest *two = build_served(second, "a/b\xfc", one->hash);

    (void)state;
    assert_true(!one->has_base && one->served_path == NULL);
    assert_true(two->has_base);
    assert_memory_equal(two->base, one->hash, MANIFEST_HASH);
    assert_string_equal(two->served_path, "a/b\xfc");
    assert_true(manifest_same_content(one, two));
    manifest_free(one);
    manifest_free(two);
    free(second);
}

static void manifest_parse_forged_path(void **state)
{
    static const char *const forged[][2] = {
        {"a--b.jpg", "a/b.desktop"},
        {"a--..--b", "a/../b"},
        {"--b", "/b"},
        {"a--.ssh--b", "a/.ssh/b"},
        {"a----b", "a//b"},
        {"a--", "a/"},
        {"a", ""},
    };

    (void)state;
    for (size_t i = 0; i < sizeof forged / sizeof *forged; i++) {
        struct manifest *plain = build_served(forged[i][0], NULL, NULL);

        assert_non_null(plain);
        assert_null(build_served(forged[i][0], forged[i][1], NULL));
        manifest_free(plain);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(standin_name_known_forms),
        cmocka_unit_test(standin_name_long),
        cmocka_unit_test(standin_is_harmless_kinds),
        cmocka_unit_test(manifest_build_any_names),
        cmocka_unit_test(manifest_build_links_to_standins),
        cmocka_unit_test(manifest_parse_forged_names),
        cmocka_unit_test(manifest_build_dates),
        cmocka_unit_test(manifest_build_base_and_path),
        cmocka_unit_test(manifest_distance_up_to_the_limit),
        cmocka_unit_test(manifest_keeps_the_last_authors),
        cmocka_unit_test(manifest_parse_forged_path),
    };
    return cmocka_run_group_tests_name("wire/manifest stand-ins", tests, NULL,
                                       NULL);
}

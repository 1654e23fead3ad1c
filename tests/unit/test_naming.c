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
#include <unistd.h>

#include "../lib/sample.h"
#include "engine/local/disk/layout.h"
#include "engine/local/disk/naming.h"
#include "engine/local/disk/staging.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/hasher.h"
#include "util/err.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/name_escape.h"
#include "util/text.h"
#include "wire/manifest.h"

enum { ENTRIES_MAX = 16, ROUNDS = 1500 };

/* The rules of a made-up file system. */
struct model {
    bool is_windows; /* its refused characters, and UTF-8 only */
    bool folds;      /* the case of ASCII, and all other bytes into one */
    bool has_links;
    size_t name_max;
    struct map *taken;
    unsigned trials, fails_at;
};

static bool can_hold(const struct model *d, const char *name)
{
    size_t length = strlen(name);

    return length <= d->name_max &&
           (!d->is_windows || (strpbrk(name, ":?*\"<>|\\") == NULL &&
                               text_is_utf8(name, length) &&
                               strchr(". ", name[length - 1]) == NULL &&
                               strcmp(name, "con") != 0));
}

static char *key_of(const struct model *d, const char *path)
{
    char *key = mem_strdup(path);

    for (char *c = key; d->folds && *c != '\0'; c++) {
        if ((unsigned char)*c >= 0x80) {
            *c = '\x80';
        } else if (*c >= 'A' && *c <= 'Z') {
            *c += 'a' - 'A';
        }
    }
    return key;
}

static int model_reserve(void *arg, const char *name)
{
    struct model *d = arg;
    char *key = key_of(d, name);
    int rv = can_hold(d, name) && map_put_text(d->taken, key, d) == NULL;

    free(key);
    return ++d->trials == d->fails_at ? P2P_EIO : rv;
}

static void model_release(void *arg)
{
    struct model *d = arg;

    map_free(d->taken, NULL);
    d->taken = map_new();
}

static int model_has_links(void *arg)
{
    return ((struct model *)arg)->has_links;
}

static int choose(const struct manifest *m, struct model *d,
                  struct item_layout **out)
{
    const struct naming_disk disk = {model_reserve, model_release,
                                     model_has_links, d};
    int rv;

    d->taken = map_new();
    rv = naming_choose(m, naming_usual(m), &disk, out);
    map_free(d->taken, NULL);
    return rv;
}

/* Empty files, and the link "link" to the first of them. */
static struct manifest *build(const char *name, char *const *files,
                              size_t count)
{
    struct manifest_source_file entries[ENTRIES_MAX + 1] = {0};
    char *standin = name_escape_name(name), *standins[ENTRIES_MAX];
    struct manifest_source source = {.name = standin,
                                     .true_name = name,
                                     .is_directory = true,
                                     .piece_length = MANIFEST_PIECE_MIN,
                                     .files = entries,
                                     .file_count = count + 1};
    const char *paths[ENTRIES_MAX];
    struct manifest *m = NULL;
    struct err e = {0};

    memcpy(paths, files, count * sizeof *paths);
    name_escape_paths(paths, count, count, standins);
    for (size_t i = 0; i < count; i++) {
        entries[i].path = standins[i] != NULL ? standins[i] : paths[i];
        entries[i].true_path = paths[i];
    }
    entries[count] = (struct manifest_source_file){
        .path = "link", .link = entries[0].path, .true_link = paths[0]};
    if (manifest_build(&source, &engine_hasher, &m, &e) < 0) {
        fail_msg("%s", e.text);
    }
    for (size_t i = 0; i < count; i++) {
        free(standins[i]);
    }
    free(standin);
    return m;
}

/* ---- Any bytes ---------------------------------------------------------- */

static uint32_t next_random(uint64_t *seed, uint32_t below)
{
    *seed = *seed * 6364136223846793005U + 1442695040888963407U;
    return (uint32_t)(*seed >> 33) % below;
}

/* Few parts, so that names often meet each other's substitutes. */
static char *random_name(uint64_t *seed)
{
    static const char *const parts[] = {
        "a",        "A",        ":",        "%3A",  "\\",           "%5C",
        ".",        " ",        "\n",       "%0A",  "con",          "~1",
        "\xc3\xa9", "\xc3\x89", "\xc3\xb6", "\xfc", "\xe2\x80\x8d", ".txt"};
    size_t length = next_random(seed, 10) == 0 ? 120 + next_random(seed, 133)
                                               : 1 + next_random(seed, 3);
    char *name = mem_calloc(length + 8, 1);

    while (strlen(name) < length || !layout_is_name(name)) {
        char byte[2] = {(char)(1 + next_random(seed, 255))};
        const char *part =
            next_random(seed, 8) == 0 && *byte != '/'
                ? byte
                : parts[next_random(seed, sizeof parts / sizeof *parts)];
        size_t used = strlen(name);

        memcpy(name + used, part, strnlen(part, 255 - used));
    }
    return name;
}

static size_t random_paths(uint64_t *seed, char **paths)
{
    struct map *seen = map_new();
    char *directory = random_name(seed);
    size_t count = 0;

    for (size_t i = 0; i < ENTRIES_MAX; i++) {
        char *name = random_name(seed);
        char *path = i % 3 == 0 ? mem_printf("%s/%s", directory, name)
                                : mem_strdup(name);

        if (strcmp(path, directory) != 0 &&
            map_put_text(seen, path, seen) == NULL) {
            paths[count++] = path;
        } else {
            free(path);
        }
        free(name);
    }
    free(directory);
    map_free(seen, NULL);
    return count;
}

/* A disk that takes all gets every harmless name as it is. */
static void check_name(const struct model *d, const char *name,
                       const char *true_name)
{
    assert_true(layout_is_name(name));
    assert_true(name_escape_is_harmless(name));
    assert_true(can_hold(d, name));
    assert_true(name[0] != '.' || true_name[0] == '.');
    if (!d->is_windows && !d->folds && can_hold(d, true_name) &&
        d->name_max == 255 && name_escape_is_harmless(true_name)) {
        assert_string_equal(name, true_name);
    }
}

/* `owners` has the true path of each local one. */
static void check_path(const struct model *d, const char *local,
                       const char *true_path, struct map *owners)
{
    for (size_t at = 0, true_at = 0, end = 0; local[end] != '\0';
         at = end + 1) {
        size_t true_end = true_at + strcspn(true_path + true_at, "/");
        char *owner = mem_strndup(true_path, true_end), *path, *key, *before;

        end = at + strcspn(local + at, "/");
        assert_int_equal(local[end], true_path[true_end]);
        path = mem_strndup(local, end);
        check_name(d, path + at, owner + true_at);
        key = key_of(d, path);
        before = map_put_text(owners, key, owner);
        assert_true(before == NULL || strcmp(before, owner) == 0);
        free(before);
        free(key);
        free(path);
        true_at = true_end + 1;
    }
}

/* What is shown can be typed, and so can the true path. */
static void check_typed(const struct manifest *m, const struct manifest_file *f)
{
    char *shown = choice_shown(f, 0, strlen(f->path));
    char *path = NULL, *from_true = NULL;

    assert_int_equal(choice_resolve(m, shown, strlen(shown), &path, NULL), 0);
    assert_int_equal(
        choice_resolve(m, f->true_path, strlen(f->true_path), &from_true, NULL),
        0);
    assert_true(text_is_utf8(shown, strlen(shown)));
    assert_string_equal(path, f->path);
    assert_string_equal(from_true, f->path);
    free(from_true);
    free(path);
    free(shown);
}

static void check_layout(const struct manifest *m, struct model *d)
{
    struct item_layout *l = NULL;
    struct map *owners = map_new();
    const char *own;
    char *part;

    assert_int_equal(choose(m, d, &l), 0);
    own = layout_own_name(l) != NULL ? layout_own_name(l) : m->true_name;
    part = staging_name(own, "group", "by", m->name);
    check_name(d, own, m->true_name);
    assert_true(can_hold(d, part));
    for (size_t i = 0; i < m->file_count; i++) {
        check_path(d, layout_file(l, m, i), m->files[i].true_path, owners);
        check_typed(m, &m->files[i]);
    }
    /* The link leads to the local path of its target. */
    assert_non_null(own = layout_target(l, m, 0));
    free(part);
    part = key_of(d, own);
    assert_string_equal(map_get_text(owners, part), m->extras[0].true_target);
    assert_int_equal(layout_omits_links(l), !d->has_links);
    free(part);
    map_free(owners, free);
    layout_unref(l);
}

static void naming_any_bytes(void **state)
{
    uint64_t seed = 18;

    (void)state;
    for (unsigned round = 0; round < ROUNDS; round++) {
        struct model d = {.is_windows = round & 1,
                          .folds = round & 2,
                          .has_links = round & 4,
                          .name_max = round & 8 ? 143 : 255};
        char *paths[ENTRIES_MAX], *name = random_name(&seed);
        size_t count = random_paths(&seed, paths);
        struct manifest *m = build(name, paths, count);

        check_layout(m, &d);
        manifest_free(m);
        while (count > 0) {
            free(paths[--count]);
        }
        free(name);
    }
}

/* ---- Examples ----------------------------------------------------------- */

static struct manifest *build_one(const char *name, const char *file)
{
    char *path = mem_strdup(file);
    struct manifest *m = build(name, &path, 1);

    free(path);
    return m;
}

static void naming_known_forms(void **state)
{
    static const char *const forms[][2] = {{"10:15.wav", "10%3A15.wav"},
                                           {"Vol./a?", "Vol%2E/a%3F"},
                                           {"Gr\xfc.txt", "Gr%FC.txt"},
                                           {"Icon\r", "Icon%0D"},
                                           {"caf\xc3\xa9", "caf\xc3\xa9"}};
    struct model d = {.is_windows = true, .name_max = 255};

    (void)state;
    for (size_t i = 0; i < sizeof forms / sizeof *forms; i++) {
        struct manifest *m = build_one("top", forms[i][0]);
        struct item_layout *l = NULL;

        assert_int_equal(choose(m, &d, &l), 0);
        assert_string_equal(layout_file(l, m, 0), forms[i][1]);
        layout_unref(l);
        manifest_free(m);
    }
}

static void naming_plain_names_cost_no_trial(void **state)
{
    struct manifest *m = build_one("Trip 2019", "raw/IMG_0001 (2).JPG");
    struct model d = {.has_links = true, .name_max = 255};
    struct item_layout *l = NULL;

    (void)state;
    assert_int_equal(choose(m, &d, &l), 0);
    assert_null(l);
    assert_int_equal(d.trials, 0);
    manifest_free(m);
}

static void naming_failure_is_no_refusal(void **state)
{
    struct manifest *m = build_one("top", "a:b");
    struct model d = {.name_max = 255, .fails_at = 1};
    struct item_layout *l = NULL;

    (void)state;
    assert_int_equal(choose(m, &d, &l), P2P_EIO);
    manifest_free(m);
}

static void naming_leaves_nothing_on_the_disk(void **state)
{
    struct manifest *m = build_one("a\tb", "Gr\xfc.txt");
    char *directory = sample_directory();
    struct item_layout *l = NULL;

    (void)state;
    assert_int_equal(naming_choose_in(m, directory, naming_usual(m), &l, NULL),
                     0);
    assert_string_equal(layout_own_name(l), "a%09b");
    assert_int_equal(rmdir(directory), 0);
    free(directory);
    layout_unref(l);
    manifest_free(m);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(naming_any_bytes),
        cmocka_unit_test(naming_known_forms),
        cmocka_unit_test(naming_plain_names_cost_no_trial),
        cmocka_unit_test(naming_failure_is_no_refusal),
        cmocka_unit_test(naming_leaves_nothing_on_the_disk),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}

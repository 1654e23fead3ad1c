/* SPDX-License-Identifier: MIT */
/* The name of a served file, however it was escaped, numbered or shortened,
 * counts as below each of its directories; `get` of a directory would skip it
 * otherwise. And any name folds into directories that a path cannot misread. */
#include "config.h"

#include <stdlib.h>
#include <string.h>

#include "engine/group/catalog/catalog_paths.h"
#include "tests/fuzz/fuzz.h"
#include "util/mem.h"
#include "util/name_escape.h"
#include "util/name_fold.h"
#include "util/text.h"
#include "wire/manifest.h"

static void check_folding(const char *name)
{
    char *path = name_fold_unfold(name), *flat = name_fold_flat(path);

    REQUIRE(strcmp(flat, name) == 0);
    for (const char *at = path, *end; (end = strchr(at, '/')) != NULL;
         at = end + 1) {
        REQUIRE(name_escape_is_file_name(at, (size_t)(end - at)));
    }
    free(flat);
    free(path);
}

static bool can_be_served(const char *path)
{
    for (const char *at = path;; at += strcspn(at, "/") + 1) {
        const size_t length = strcspn(at, "/");

        if (length == 0 || length > TEXT_COMPONENT_MAX || *at == '.') {
            return false;
        }
        if (at[length] == '\0') {
            return true;
        }
    }
}

static void check_directories(const char *path, bool is_second)
{
    char *name = catalog_paths_name(path, is_second);

    check_folding(name);
    for (const char *at = path; (at = strchr(at, '/')) != NULL; at++) {
        char *directory = mem_strndup(path, (size_t)(at + 1 - path));
        char *prefix = name_fold_flat(directory);

        REQUIRE(catalog_paths_may_be_below(name, prefix));
        free(prefix);
        free(directory);
    }
    free(name);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    char *text;

    if (size > MANIFEST_PATH_MAX) {
        return 0;
    }
    text = mem_strndup((const char *)data, size);
    if (strchr(text, '/') == NULL) {
        check_folding(text);
        (void)catalog_paths_may_be_below(text, "raw--");
    } else if (can_be_served(text)) {
        check_directories(text, false);
        check_directories(text, true);
    }
    free(text);
    return 0;
}

/* SPDX-License-Identifier: MIT */
/* The name of a served file, however it was escaped, numbered or shortened,
 * counts as below each of its directories; `get` of a directory would skip it
 * otherwise. Its listed path fits that name, and no path that could leave the
 * destination fits any. */
#include "config.h"

#include <stdlib.h>
#include <string.h>

#include "engine/group/catalog/catalog_paths.h"
#include "tests/fuzz/fuzz.h"
#include "util/mem.h"
#include "util/name_escape.h"
#include "util/text.h"
#include "wire/manifest.h"

static void check_listed(const char *path, const char *name)
{
    char *listed = name_escape_path(path);
    size_t depth = 0;

    for (const char *at = path; (at = strchr(at, '/')) != NULL; at++) {
        depth++;
    }
    /* A name that looks escaped is ambiguous beside one that is. */
    if (strchr(path, '%') == NULL && depth < MANIFEST_DEPTH_MAX &&
        strlen(listed) <= MANIFEST_PATH_MAX) {
        REQUIRE(manifest_listed_path_fits(listed, name));
        REQUIRE(!manifest_listed_path_fits(listed, "other"));
    }
    free(listed);
}

static void check_refused(const char *path)
{
    char *name = name_escape_flat(path);

    if (path[0] == '/' || path[0] == '.' || strstr(path, "/.") != NULL) {
        REQUIRE(!manifest_listed_path_fits(path, name));
    }
    free(name);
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

    check_listed(path, name);
    for (const char *at = path; (at = strchr(at, '/')) != NULL; at++) {
        char *directory = mem_strndup(path, (size_t)(at + 1 - path));
        char *prefix = name_escape_flat(directory);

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
    check_refused(text);
    if (strchr(text, '/') == NULL) {
        (void)catalog_paths_may_be_below(text, "raw--");
    } else if (can_be_served(text)) {
        check_directories(text, false);
        check_directories(text, true);
    }
    free(text);
    return 0;
}

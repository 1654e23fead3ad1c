/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/selection/hidden_path.h"

#include <stdlib.h>
#include <string.h>

#include "util/mem.h"
#include "wire/ignore.h"

static bool is_plain_data(const char *name)
{
    static const char *const names[] = {
        ".directory",    ".picasa.ini",   ".nomedia",       ".thumbnails",
        ".hidden",       ".localized",    ".gitignore",     ".gitkeep",
        ".editorconfig", ".clang-format", ".gitattributes", ".zarray",
        ".zattrs",       ".zgroup",       ".zmetadata",
    };

    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        if (strcmp(name, names[i]) == 0) {
            return true;
        }
    }
    return ignore_is_litter(name);
}

/* A link could lead a program anywhere, whatever its name. */
static bool needs_consent(const char *component, size_t length, bool is_link)
{
    char *name = mem_strndup(component, length);
    const bool needs =
        strcmp(name, IGNORE_FILE) != 0 && (is_link || !is_plain_data(name));

    free(name);
    return needs;
}

size_t hidden_path_length(const char *path, bool is_link)
{
    const char *name = path, *end;

    do {
        end = strchrnul(name, '/');
        if (name[0] == '.' && needs_consent(name, (size_t)(end - name),
                                            is_link && *end == '\0')) {
            return (size_t)(end - path);
        }
        name = end + 1;
    } while (*end != '\0');
    return 0;
}

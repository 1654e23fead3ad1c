/* SPDX-License-Identifier: MIT */
/* misnamed: finds a .p2pignore that was saved in other case, or with the suffix
 * that Notepad appends. Disregarding it would publish what it lists. */
#include "config.h"

#include "engine/local/rules/misnamed.h"

#include <dirent.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "util/intl.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "wire/ignore.h"

static bool is_any_spelling(const char *name)
{
    return spelling_is(name, IGNORE_FILE) ||
           spelling_is(name, IGNORE_FILE ".txt");
}

static bool is_misnamed(const char *name)
{
    return is_any_spelling(name) && strcmp(name, IGNORE_FILE) != 0;
}

static int refuse(const char *directory, const char *name, struct err *e)
{
    char *wrong = mem_join(directory, name);
    char *right = mem_join(directory, IGNORE_FILE);
    char *from = spelling_escaped(wrong), *to = spelling_escaped(right);
    const int rv = err_set(e, P2P_EINVAL,
                           _("%s must be named .p2pignore to keep files "
                             "private. Rename it: mv %s %s"),
                           name, from, to);

    free(to);
    free(from);
    free(right);
    free(wrong);
    return rv;
}

int misnamed_check(const char *directory, struct err *e)
{
    DIR *entries = opendir(directory);
    const struct dirent *entry;
    int rv = 0;

    if (entries == NULL) { /* then no walk finds its files either */
        return 0;
    }
    while (rv == 0 && (entry = readdir(entries)) != NULL) {
        if (is_misnamed(entry->d_name)) {
            rv = refuse(directory, entry->d_name, e);
        }
    }
    closedir(entries);
    return rv;
}

bool misnamed_finds_no_spelling(const char *directory)
{
    DIR *entries = opendir(directory);
    const struct dirent *entry;
    bool has_none;

    if (entries == NULL) {
        return false;
    }
    do {
        errno = 0;
        entry = readdir(entries);
    } while (entry != NULL && !is_any_spelling(entry->d_name));
    has_none = entry == NULL && errno == 0;
    closedir(entries);
    return has_none;
}

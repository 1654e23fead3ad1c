/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/index/additions_name.h"

#include <stdlib.h>
#include <string.h>

#include "engine/local/index/index.h"
#include "util/mem.h"

char *additions_folder(const char *name, const char *user)
{
    const char *mark = name != NULL && user != NULL ? strrchr(name, '(') : NULL;
    char *folder, *expected;

    if (mark == NULL || mark - name < 2) {
        return NULL;
    }
    folder = mem_strndup(name, (size_t)(mark - name) - 1);
    expected = mem_printf(ADDITIONS_NAME, folder, user);
    if (strcmp(expected, name) != 0) {
        mem_set_string(&folder, NULL);
    }
    free(expected);
    return folder;
}

bool additions_lie_in(const char *name, const char *user, const char *path)
{
    char *folder = additions_folder(name, user);
    const char *slash = strrchr(path, '/');
    const bool is_so =
        folder != NULL && strcmp(slash != NULL ? slash + 1 : path, name) != 0;

    free(folder);
    return is_so;
}

bool additions_is_row(const struct index_row *row)
{
    return row->is_original &&
           additions_lie_in(row->name, row->publisher, row->file_name);
}

struct index_row *additions_find_owner(struct index *x, const char *directory,
                                       const char *file_name)
{
    struct index_row *row = NULL;

    do {
        row = index_at(x, directory, file_name, row);
    } while (row != NULL && additions_is_row(row));
    return row;
}

bool additions_is_continued(struct index *x, const struct index_row *copy,
                            const char *by)
{
    const struct index_row *row = NULL;

    if (!copy->is_directory || by == NULL || strcmp(copy->by, by) == 0) {
        return false;
    }
    do {
        row = index_at(x, copy->directory, copy->file_name, row);
    } while (row != NULL &&
             (strcmp(row->by, by) != 0 || row->is_withdrawn ||
              additions_is_row(row) || strcmp(row->group, copy->group) != 0));
    return row != NULL;
}

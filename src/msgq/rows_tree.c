/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "msgq/rows_tree.h"

#include <stdlib.h>
#include <sys/param.h>

#include "util/mem.h"
#include "util/text.h"

const char *rows_tree_path(const struct row_file *f)
{
    if (f->served_path != NULL) {
        return f->served_path;
    }
    return f->item_name != NULL ? f->item_name : f->name;
}

void rows_tree(struct path_tree *out, const struct rows *files,
               const char *prefix)
{
    const char **paths = mem_calloc(files->count, sizeof(const char *));

    for (size_t i = 0; i < files->count; i++) {
        paths[i] = rows_tree_path(&files->files[i]);
    }
    path_tree_make(out, paths, files->count, prefix);
    free(paths);
}

static uint32_t count_here(const struct row_file *f)
{
    if (f->is_directory) {
        return f->files_here;
    }
    return f->have == f->size && !f->has_update &&
           (f->state == TRANSFER_SHARING || f->state == TRANSFER_STOPPED);
}

struct row_file rows_tree_sum(const struct rows *files,
                              const struct path_tree_entry *directory)
{
    const struct row_file *first = &files->files[directory->members[0]];
    struct row_file sum = {.group = first->group,
                           .publisher = first->publisher,
                           .credit = first->credit,
                           .state = TRANSFER_NONE,
                           .is_directory = true};

    for (size_t i = 0; i < directory->count; i++) {
        const struct row_file *f = &files->files[directory->members[i]];

        sum.size += f->size;
        sum.have += f->have;
        sum.files += f->is_directory ? f->files : 1;
        sum.files_here += count_here(f);
        sum.time = MAX(sum.time, f->time);
        if (!text_equal(rows_file_author(&sum), rows_file_author(f))) {
            sum.publisher = sum.credit = NULL;
        }
        if (f->state == TRANSFER_LOADING) {
            sum.state = TRANSFER_LOADING;
        }
    }
    if (sum.files_here == sum.files) {
        sum.state = TRANSFER_SHARING;
    }
    return sum;
}

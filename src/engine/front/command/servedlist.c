/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/command/servedlist.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/task.h"
#include "engine/group/catalog/catalog.h"
#include "engine/group/catalog/catalog_paths.h"
#include "engine/sync/transfer/filelist.h"
#include "msgq/rows_tree.h"
#include "util/mem.h"
#include "util/text.h"

static void add_directory(struct rows *out, const struct rows *items,
                          const struct path_tree_entry *e, size_t from)
{
    const char *name = rows_tree_path(&items->files[e->members[0]]);
    struct row_file *row = rows_add(out);

    *row = rows_tree_sum(items, e);
    row->group = mem_strdup(row->group);
    row->publisher = mem_strdup(row->publisher);
    row->credit = mem_strdup(row->credit);
    row->name = path_tree_label(name, from, e->end);
    row->served_path = mem_strndup(name, e->end - 1);
    row->item_name = catalog_paths_prefix(row->served_path);
}

/* Takes the row `item`. A namesake keeps the label that tells it apart. */
static void add_item(struct rows *out, struct row_file *item, size_t from)
{
    struct row_file *row = rows_add(out);
    char *name = item->name;

    *row = *item;
    *item = (struct row_file){0};
    if (text_equal(name, row->item_name)) {
        row->name = path_tree_label(row->served_path, from, 0);
        free(name);
    }
}

static void add_tree(struct rows *out, const struct task *t,
                     const struct catalog *k, const char *directory)
{
    char *prefix = mem_printf("%s/", directory);
    const struct catalog_file *f;
    struct path_tree tree;
    struct rows items;

    rows_init(&items, ROWS_FILES);
    for (size_t at = 0; (f = catalog_next(k, &at)) != NULL;) {
        if (f->publisher != NULL && f->path != NULL &&
            path_tree_is_below(f->path, prefix)) {
            filelist_fill_row(t->core->files, t->command->group, f,
                              rows_add(&items));
        }
    }
    rows_tree(&tree, &items, prefix);
    for (size_t i = 0; i < tree.count; i++) {
        const struct path_tree_entry *e = &tree.entries[i];

        if (e->end != 0) {
            add_directory(out, &items, e, strlen(prefix));
        } else {
            add_item(out, &items.files[e->members[0]], strlen(prefix));
        }
    }
    path_tree_close(&tree);
    rows_close(&items);
    free(prefix);
}

static void add_flat(struct rows *out, const struct task *t,
                     const struct catalog *k)
{
    const struct catalog_file *f;
    size_t at = 0;

    while ((f = catalog_paths_next_below(k, t->command->text, &at)) != NULL) {
        if (f->publisher != NULL) {
            filelist_fill_row(t->core->files, t->command->group, f,
                              rows_add(out));
        }
    }
}

static void on_list(void *arg, int code, const char *text,
                    const struct catalog *k)
{
    struct task *t = arg;
    struct rows rows;
    char *directory;

    if (!task_resume(t, code, text)) {
        return;
    }
    rows_init(&rows, ROWS_CONTENTS);
    directory = catalog_paths_directory(k, t->command->name);
    if (directory != NULL) {
        add_tree(&rows, t, k, directory);
    } else {
        add_flat(&rows, t, k);
    }
    free(directory);
    rows_sort(&rows, "name");
    filelist_warn_if_old(t->core->files, t->command->group,
                         t->command->request);
    task_end_rows(t, &rows);
}

void servedlist_run(struct core *c, const struct command *command,
                    const char *prefix)
{
    struct task *t = task_new(c, command, &task_stateless);

    mem_set_string(&t->command->text, prefix);
    filelist_ask_known(c->files, command->group, NULL, on_list, t);
}

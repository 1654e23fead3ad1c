/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/command/servedlist.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/task.h"
#include "engine/group/catalog/catalog.h"
#include "engine/sync/transfer/filelist.h"
#include "msgq/rows_fold.h"
#include "util/mem.h"
#include "util/text.h"

static void add_directory(struct rows *out, const struct rows *items,
                          const struct name_fold_entry *e, size_t from)
{
    const char *name = rows_fold_name(&items->files[e->members[0]]);
    struct row_file *row = rows_add(out);

    *row = rows_fold_sum(items, e);
    row->group = mem_strdup(row->group);
    row->publisher = mem_strdup(row->publisher);
    row->credit = mem_strdup(row->credit);
    row->name = name_fold_label(name, from, e->end);
    row->item_name = mem_strndup(name, e->end);
}

/* Takes the row `item`. A namesake keeps the label that tells it apart. */
static void add_item(struct rows *out, struct row_file *item, size_t from)
{
    struct row_file *row = rows_add(out);
    char *name = item->name;

    *row = *item;
    *item = (struct row_file){0};
    if (text_equal(name, rows_fold_name(row))) {
        row->name = name_fold_label(name, from, 0);
        free(name);
    }
}

static void on_list(void *arg, int code, const char *text,
                    const struct catalog *k)
{
    struct task *t = arg;
    const char *group = t->command->group, *prefix = t->command->text;
    const struct catalog_file *f;
    struct rows items, rows;
    struct name_fold fold;

    if (!task_resume(t, code, text)) {
        return;
    }
    rows_init(&items, ROWS_FILES);
    for (size_t at = 0; (f = catalog_next(k, &at)) != NULL;) {
        if (f->publisher != NULL && name_fold_is_below(f->name, prefix)) {
            filelist_fill_row(t->core->files, group, f, rows_add(&items));
        }
    }
    rows_fold(&fold, &items, prefix);
    rows_init(&rows, ROWS_CONTENTS);
    for (size_t i = 0; i < fold.count; i++) {
        const struct name_fold_entry *e = &fold.entries[i];

        if (e->end != 0) {
            add_directory(&rows, &items, e, strlen(prefix));
        } else {
            add_item(&rows, &items.files[e->members[0]], strlen(prefix));
        }
    }
    name_fold_close(&fold);
    rows_close(&items);
    rows_sort(&rows, "name");
    filelist_warn_if_old(t->core->files, group, t->command->request);
    task_end_rows(t, &rows);
}

void servedlist_run(struct core *c, const struct command *command,
                    const char *prefix)
{
    struct task *t = task_new(c, command, &task_stateless);

    mem_set_string(&t->command->text, prefix);
    filelist_ask_known(c->files, command->group, NULL, on_list, t);
}

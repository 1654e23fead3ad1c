/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/groupfinder.h"

#include <stdlib.h>

#include "engine/core/state/task.h"
#include "engine/group/history/group.h"
#include "engine/local/disk/diskping.h"
#include "engine/local/index/additions_name.h"
#include "engine/local/index/index.h"
#include "engine/sync/lookup/group_search.h"
#include "engine/sync/transfer/transfer_row.h"
#include "trust/listing.h"
#include "util/text.h"

static void reply(void *task, int code, const char *text, const char *group)
{
    struct rows rows;

    if (task_resume(task, code, text)) {
        rows_init(&rows, ROWS_FIELDS);
        core_add_field(&rows, "group", "", group);
        task_end_rows(task, &rows);
    }
}

/* A name alone is not enough: it could publish other files to the group. */
static void find_original(struct task *t, const char *path)
{
    char *real =
        diskping_answers(path, DISKPING_SPIN_UP) ? realpath(path, NULL) : NULL;
    const struct index_row *row;
    const char *group = NULL;
    size_t cursor = 0;
    int code = P2P_ENOENT;

    while (real != NULL && code != P2P_EINVAL &&
           (row = index_next(t->core->index, NULL, &cursor)) != NULL) {
        if (row->is_original && !row->is_withdrawn && !additions_is_row(row) &&
            (text_equal(row->file_name, listing_name_in(real)) ||
             text_equal(row->file_name, listing_name_in(path))) &&
            transfer_row_is_at(row, path)) {
            code =
                group == NULL || text_equal(group, row->group) ? 0 : P2P_EINVAL;
            group = row->group;
        }
    }
    free(real);
    reply(t, code, NULL, group);
}

void groupfinder_run(struct core *c, const struct command *command)
{
    struct task *t = task_new(c, command, &task_stateless);

    if (command->text != NULL) {
        reply(t, group_was_known(c, command->text) ? 0 : P2P_ENOENT, NULL,
              command->text);
    } else if (command->name == NULL) {
        find_original(t, command->name_as_path);
    } else if (command->group != NULL) { /* operands.c has found the copy */
        reply(t, 0, NULL, command->group);
    } else if (c->session == NULL) {
        reply(t, P2P_ENOTRACKER, NULL, NULL);
    } else {
        group_search_start(c, command->name, reply, t);
    }
}

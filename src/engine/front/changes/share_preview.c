/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/changes/share_preview.h"

#include <stdlib.h>

#include "engine/core/state/task.h"
#include "engine/local/scan/hidden_names.h"
#include "engine/local/scan/tree.h"
#include "msgq/command.h"
#include "util/err.h"
#include "util/mem.h"

struct share_preview {
    struct task task;
    char *secrets; /* their names, or "." for the path itself */
};

static void preview_clear(void *task)
{
    free(((struct share_preview *)task)->secrets);
}

/* The share itself reports errors. */
static void scan(void *task)
{
    struct share_preview *p = task;
    const struct tree_setup setup = {
        .path = p->task.command->path,
        .rules.keeps_litter = command_has(p->task.command, COMMAND_OPTION_ALL),
        .cancel = &p->task.is_stopped};
    struct tree tree;

    if (setup.path != NULL && tree_scan(&tree, &setup, &(struct err){0}) == 0) {
        p->secrets = hidden_names_is_secret(tree.path)
                         ? mem_strdup(".")
                         : hidden_names_new_secrets(&tree, NULL);
        tree_close(&tree);
    }
}

static void answer(void *task)
{
    struct share_preview *p = task;

    task_end(&p->task, 0, p->secrets);
}

void share_preview_run(struct core *c, const struct command *command)
{
    static const struct task_type type = {.size = sizeof(struct share_preview),
                                          .clear = preview_clear};

    task_read(task_new(c, command, &type), DISK_BULK, scan, answer);
}
